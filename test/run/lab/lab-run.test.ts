import { describe, expect, test } from "vitest";
import { csvText } from "../../../src/result/csv/table.ts";
import { labResultSchema } from "../../../src/result/lab/lab-result.ts";
import { knownValuesTable } from "../../../src/result/lab/lab-rows.ts";
import { labSummary } from "../../../src/result/lab/lab-summary.ts";
import { labTables } from "../../../src/result/lab/lab-tables.ts";
import { judgeExact, labTwin, runLab } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

const STORE = `
run: {requests: 500, warmup: 0, replications: 4}
sources: [{id: users, arrivals: {poisson: 1/s}, path: [store]}]
replicaGroups:
  - id: store
    replicas: 3
    write: 2
    read: 2
    readAfter: [0s, 1h]
    legs: {write: {exponential: 1s}, ack: 0s, read: {exponential: 1s}, reply: 10ms}
`;

const BUSY_LAB = lab(`
run: {requests: 3k, warmup: 500, replications: 3}
sources:
  - {id: users, arrivals: {poisson: 3/s}, path: [desk, till]}
  - {id: vips, arrivals: {renewal: {uniform: {min: 0s, max: 2s}}, batch: 3}, path: [desk]}
  - {id: staff, arrivals: {closed: {clients: 4, think: 1s}}, path: [till, desk]}
stations:
  - {id: desk, servers: 2, queueMax: 6, service: {exponential: 500ms}, patience: {exponential: 1s}}
  - {id: till, presentAt: [10s], discipline: lifo, queueMax: 3, service: {erlang: {k: 3, mean: 400ms}}}
`);

test("every counted request is done, refused, abandoned or in flight, at sources and at stations", async () => {
  const { sources, stations, requests, replications } = await runLab(BUSY_LAB);
  for (const { counts } of [...sources, ...stations])
    expect(counts.done + counts.refused + counts.abandoned + counts.inFlight).toBe(counts.offered);
  const sum = (pick: "offered" | "refused" | "abandoned", sourceList: typeof sources) =>
    sourceList.reduce((total, { counts }) => total + counts[pick], 0);
  expect(sum("offered", sources)).toBe(requests * replications);
  expect(sum("refused", sources)).toBe(sum("refused", stations));
  expect(sum("abandoned", sources)).toBe(sum("abandoned", stations));
  expect(sum("refused", stations)).toBeGreaterThan(0);
  expect(sum("abandoned", stations)).toBeGreaterThan(0);
});

test("Little's law holds at a station: mean number waiting = rate of accepted requests x mean wait", async () => {
  const [desk] = (await runLab(labTwin(BUSY_LAB, 1 / 20))).stations;
  const figure = (name: string) => desk?.figures[name]?.estimate ?? Number.NaN;
  const entering =
    (figure("throughput") * (1 - figure("refused"))) / (1 - figure("refused") - figure("abandoned"));
  expect((entering * figure("wait.mean")) / 1000 / figure("queue")).toBeCloseTo(1, 1);
});

test("the same lab gives the same result with the same seed, and another result with another seed", async () => {
  const a = await runLab(BUSY_LAB);
  const b = await runLab(BUSY_LAB);
  const c = await runLab(BUSY_LAB, { seed: "else" });
  expect(b).toEqual(a);
  expect(c.sources).not.toEqual(a.sources);
});

test("one more source and station do not change the random numbers of the others", async () => {
  const single = "sources: [{id: a, arrivals: {poisson: 1/s}, path: [x]}";
  const rest = "stations: [{id: x, service: {exponential: 500ms}}, {id: y, service: {exponential: 1s}}]";
  const alone = lab(`run: {requests: 100, warmup: 0, replications: 1}\n${single}]\n${rest}`);
  // While the first source sends 100 requests, the other one sends 3.
  const both = `${single}, {id: b, arrivals: {renewal: 30s}, path: [y]}]`;
  const beside = lab(`run: {requests: 103, warmup: 0, replications: 1}\n${both}\n${rest}`);
  const a = await runLab(alone);
  const b = await runLab(beside);
  expect(b.stations[1]?.counts.offered).toBe(3);
  for (const name of ["wait.mean", "response.mean", "wait.p99"])
    expect(b.stations[0]?.figures[name]).toEqual(a.stations[0]?.figures[name]);
});

test("with R + W > N reads see every acknowledged write at once, otherwise only after a while", async () => {
  const [store] = (await runLab(lab(STORE))).replicaGroups;
  expect(store?.figures["fresh@0ms"]?.estimate).toBe(1);
  expect(store?.counts).toEqual({
    offered: 2000,
    done: 2000,
    refused: 0,
    shed: 0,
    lost: 0,
    abandoned: 0,
    timedOut: 0,
    inFlight: 0,
  });
  const weak = await runLab(lab(STORE, ["replicaGroups.store.read=1", "replicaGroups.store.write=1"]));
  const figures = weak.replicaGroups[0]?.figures;
  expect(figures?.["fresh@0ms"]?.estimate).toBeLessThan(0.95);
  expect(figures?.["fresh@1h"]?.estimate).toBe(1);
});

const CLIENTS = `
run: {requests: 4k, warmup: 200, replications: 3}
sources:
  - id: users
    arrivals: {poisson: 1/s}
    path: [desk]
    client: {timeout: 1s, retries: 3, pause: 100ms, jitter: 50%}
stations: [{id: desk, queueMax: 4, service: {exponential: 300ms}, outages: [{from: 100s, to: 110s}]}]
`;

test("a request with a timeout is done, refused or timed out; the server still serves attempts that timed out", async () => {
  const { sources, stations } = await runLab(lab(CLIENTS));
  const [{ counts, figures } = { counts: undefined, figures: undefined }] = sources;
  expect(counts?.offered).toBe(12_000);
  expect((counts?.done ?? 0) + (counts?.refused ?? 0) + (counts?.timedOut ?? 0)).toBe(12_000);
  for (const n of [counts?.done, counts?.refused, counts?.timedOut]) expect(n).toBeGreaterThan(0);
  expect(figures?.attempts?.estimate).toBeGreaterThan(1.01);
  expect(stations[0]?.counts.done).toBeGreaterThan(counts?.done ?? Number.NaN);
  // An answer in time belongs to one of four attempts, between which the client paused for at most 150, 300, 600 ms.
  expect(figures?.["response.p999"]?.estimate).toBeLessThan(4 * 1000 + 150 + 300 + 600);
});

test("clients with `retryWhenRefused` make more attempts, and fewer of their requests are refused in the end", async () => {
  const [once] = (await runLab(lab(CLIENTS))).sources;
  const again = lab(CLIENTS, ["sources.users.client.retryWhenRefused=true"]);
  const [often] = (await runLab(again)).sources;
  expect(often?.counts.refused).toBeLessThan(once?.counts.refused ?? 0);
  expect(often?.figures.attempts?.estimate).toBeGreaterThan(once?.figures.attempts?.estimate ?? Number.NaN);
});

test("among equal stations no request waits with `inTurn`, and `twoChoices` has less than a third of the wait of `random`", async () => {
  const copies = (choose: string) =>
    lab(`
run: {requests: 5k, warmup: 100, replications: 2}
sources: [{id: users, arrivals: {renewal: 1s}, path: [desks]}]
stations: [{id: desks, copies: 10, choose: ${choose}, service: 9.5s}]
`);
  const waits: number[] = [];
  for (const choose of ["inTurn", "twoChoices", "random"]) {
    const [desks] = (await runLab(copies(choose))).stations;
    waits.push(desks?.figures["wait.mean"]?.estimate ?? Number.NaN);
    expect(desks?.figures.utilisation?.estimate).toBeCloseTo(0.95, 1);
  }
  const [inTurn = 1, twoChoices = 0, random = 0] = waits;
  expect(inTurn).toBe(0);
  expect(twoChoices).toBeGreaterThan(0);
  expect(random).toBeGreaterThan(3 * twoChoices);
});

test("a request that repeats its path visits every station again, and its response time ends with the last visit", async () => {
  const twice = lab(`
run: {requests: 4k, warmup: 0, replications: 2}
sources: [{id: users, arrivals: {poisson: 1/min}, path: [a, b], again: 50%}]
stations: [{id: a, servers: 100, service: 1s}, {id: b, servers: 100, service: 2s}]
`);
  const { sources, stations } = await runLab(twice);
  for (const { counts } of stations) expect(counts.done / 8000).toBeCloseTo(2, 1);
  expect(sources[0]?.counts.done).toBe(8000);
  expect(Math.abs((sources[0]?.figures["response.mean"]?.estimate ?? 0) / 6000 - 1)).toBeLessThan(0.05);
});

test("a link sends one message after another, delays each, and rejects messages that do not fit into its buffer", async () => {
  const ten = lab(`
run: {requests: 10, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {renewal: 1min, batch: 10}, path: [line]}]
links: [{id: line, bandwidth: 10Mbps, delay: 20ms, buffer: 500ms, message: 125000B}]
`);
  const result = await runLab(ten);
  const [line] = result.links;
  expect(line?.counts).toMatchObject({ offered: 10, done: 6, refused: 4 });
  // The last of those taken waited 500 ms, was sent in 100 and arrived 20 later.
  expect(line?.figures["response.p999"]?.estimate).toBeCloseTo(620, 6);
  expect(line?.figures["wait.mean"]?.estimate).toBe(250);
  expect(labTables(result).map(({ file }) => file)).toContain("links.csv");
  expect(labSummary(result)).toContain("line response");
});

test("if the sources end before all requests have arrived, the result is incomplete and covers the requests that arrived", async () => {
  const short = lab(`
run: {requests: 1000, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {curve: [{from: 0s, to: 10s, rate: 10/s}]}, path: [desk]}]
stations: [{id: desk, servers: 100, service: 10ms, presentAt: [5s, 1h]}]
`);
  const { complete, incompleteBecause, stations, sources } = await runLab(short);
  expect(complete).toBe(false);
  expect(incompleteBecause[0]).toMatch(/^replication 1: the sources ended after \d+ requests$/);
  expect(sources[0]?.counts.done).toBe(sources[0]?.counts.offered);
  expect(stations[0]?.figures["present@1h"]?.estimate).toBe(0);
  // Rates refer to the ten seconds with arrivals, not to the hour until the last `presentAt`.
  const { done = 0 } = sources[0]?.counts ?? {};
  expect(sources[0]?.figures.throughput?.estimate).toBeGreaterThan(done / 10.01);
  expect(stations[0]?.figures.busy?.estimate).toBeGreaterThan((done * 0.01) / 10.01);
});

test("a server counts as busy while it serves requests that have timed out, even after the last arrival", async () => {
  const { sources, stations } = await runLab(
    lab(`
run: {requests: 1000, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {curve: [{from: 0s, to: 10s, rate: 10/s}]}, path: [desk], client: {timeout: 1s, retries: 0}}]
stations: [{id: desk, servers: 1, service: 10s}]
`),
  );
  expect(sources[0]?.counts.done).toBe(0);
  expect(stations[0]?.figures.utilisation?.estimate).toBeCloseTo(1, 2);
});

test("an overloaded lab whose requests never end is stopped, and reports the number of requests in flight", async () => {
  const full = lab(`
run: {requests: 200, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {poisson: 5/s}, path: [desk]}]
stations: [{id: desk, discipline: lifo, service: 1s}]
`);
  const result = await runLab(full);
  expect(result.complete).toBe(false);
  expect(result.incompleteBecause[0]).toMatch(/^replication 1: \d+ requests were still in flight$/);
  expect(result.sources[0]?.counts.inFlight).toBeGreaterThan(0);
});

test("a lab stops soon after its last request, even if requests take only nanoseconds", async () => {
  const nanoseconds = lab(`
run: {requests: 20k, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {closed: {clients: 1000, think: {exponential: 0.001us}}}, path: [desk]}]
stations: [{id: desk, servers: 1000, service: {exponential: 0.001us}}]
`);
  const { complete, events } = await runLab(nanoseconds);
  expect(complete).toBe(true);
  expect(events).toBeLessThan(2_000_000);
});

test("an interrupted run keeps its complete replications, and is marked incomplete", async () => {
  let asked = 0;
  const long = labTwin(BUSY_LAB, 1 / 20);
  const result = await runLab(long, { shouldStop: () => ++asked > 2 });
  expect(result.incompleteBecause).toEqual([expect.stringMatching(/^interrupted in replication [23] of 3$/)]);
});

test("the result of a lab matches its schema, and its summary and CSV tables contain every part", async () => {
  const single = { ...BUSY_LAB, run: { ...BUSY_LAB.run, replications: 1 } };
  for (const result of [await runLab(BUSY_LAB), await runLab(single), await runLab(lab(STORE))]) {
    expect(labResultSchema.parse(JSON.parse(JSON.stringify(result)))).toEqual(result);
    const text = labSummary(result);
    expect(text).not.toMatch(/NaN|undefined|Infinity|null/);
    for (const { id } of [...result.sources, ...result.stations]) expect(text).toContain(`${id} wait`);
    const { sources, stations, replicaGroups } = result;
    const rows = (parts: typeof sources) =>
      parts.reduce(
        (sum, part) => sum + Object.keys(part.counts).length + Object.keys(part.figures).length,
        2,
      );
    const files = labTables(result).map((table) => [table.file, csvText(table).split("\n").length]);
    const groups = replicaGroups.length > 0 ? [["replica-groups.csv", rows(replicaGroups)]] : [];
    const series = ["series.csv", 2 + (result.series?.parts.length ?? 0) * (result.series?.windows ?? 0)];
    expect(files).toEqual([
      ["sources.csv", rows(sources)],
      ["stations.csv", rows(stations)],
      ...groups,
      series,
    ]);
  }
});

describe("a known value", () => {
  const estimate = { estimate: 10, standardError: 0.1, low: 9.8, high: 10.2, n: 50 };
  test.each([
    [10.3, 0.05, "holds"],
    // Its 95 % interval decides whether it is precise enough, and it has to be near itself.
    [10.1, 0.021, "holds"],
    [10.1, 0.019, "undecided"],
    [10.3, 0.029, "undecided"],
    [10.5, 0.05, "fails"],
    [9.5, 1, "fails"],
  ])("of %d with a tolerance of %d, estimated at 10 +- 0.1: %s", (exact, tolerance, verdict) => {
    expect(judgeExact(estimate, { exact, tolerance }).verdict).toBe(verdict);
  });

  test("is undecided without an estimate or without its error", () => {
    const known = { exact: 10, tolerance: 1 };
    expect(judgeExact(null, known).verdict).toBe("undecided");
    expect(judgeExact({ ...estimate, standardError: null }, known).verdict).toBe("undecided");
  });

  test("may be more standard errors away from the estimate with fewer replications, as Student's t allows", () => {
    const reach = (n: number) => {
      const { bounds } = judgeExact({ ...estimate, n }, { exact: 10, tolerance: 1 });
      return ((bounds?.high ?? Number.NaN) - 10) / 0.1;
    };
    // P(T > t) = P(Z > 4); with one degree of freedom T is Cauchy's.
    expect(reach(2)).toBeCloseTo(1 / Math.tan(Math.PI * 3.167124183311998e-5), 3);
    expect(reach(50)).toBeCloseTo(4.3753, 3);
    expect(reach(1e6)).toBeCloseTo(4, 3);
  });

  test("never fails if it is correct, and never holds if it is wrong, even with two replications", async () => {
    const verdicts = async (is: number, requests: number) => {
      const few = lab(`
run: {requests: ${requests}, warmup: 0, replications: 2}
sources: [{id: users, arrivals: {poisson: 1k/s}, path: [air]}]
links: [{id: air, bandwidth: 10Gbps, message: 1B, loss: 10%}]
exact: [{of: air, figure: lost, is: ${is}, tolerance: 10%}]
`);
      const seeds = Array.from({ length: 40 }, (_, seed) => runLab(few, { seed: `${seed}` }));
      return (await Promise.all(seeds)).map(({ exact }) => exact[0]?.verdict);
    };
    // With 50 requests, both replications often lose equally many, which gives a standard error of 0.
    for (const requests of [50, 400]) expect(await verdicts(0.1, requests)).not.toContain("fails");
    expect(await verdicts(0.3, 400)).not.toContain("holds");
  });

  test("lies within the interval that is shown beside it, unless it fails", async () => {
    const known = lab(`
run: {requests: 500, warmup: 0, replications: 4}
sources: [{id: users, arrivals: {renewal: 1s}, path: [desk]}]
stations: [{id: desk, service: {uniform: {min: 0s, max: 1s}}}]
exact:
  - {of: desk, figure: response.mean, is: 500ms, tolerance: 50%}
  - {of: desk, figure: response.mean, is: 700ms, tolerance: 50%}
  - {of: desk, figure: refused, is: 0}
`);
    const result = await runLab(known);
    const { exact } = result;
    expect(exact.map(({ verdict }) => verdict)).toEqual(["holds", "fails", "holds"]);
    for (const { bounds, exact: value, verdict } of exact) {
      const within = bounds != null && bounds.low <= value && value <= bounds.high;
      expect(within).toBe(verdict !== "fails");
    }
    expect(knownValuesTable([result]).columns).toContain("99.99 % confidence interval");
    // Results of older versions have only the interval of the mean.
    const old = { ...result, exact: exact.map(({ bounds: _, ...of }) => of) };
    expect(knownValuesTable([old]).columns).toContain("95 % confidence interval");
  });
});

test("the short version of a lab has fewer requests and wider tolerances, or fewer replications if it has no warm-up", () => {
  const known = { of: "desk", figure: "wait.mean" as const, is: { value: 1, isTime: true }, tolerance: 0.01 };
  const twin = labTwin({ ...BUSY_LAB, exact: [known] }, 4);
  expect([twin.run.requests, twin.run.replications, twin.exact[0]?.tolerance]).toEqual([750, 3, 0.02]);
  const cold = labTwin({ ...BUSY_LAB, run: { ...BUSY_LAB.run, warmup: 0, replications: 400 } }, 4);
  expect([cold.run.requests, cold.run.replications]).toEqual([3000, 100]);
});
