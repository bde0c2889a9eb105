import { expect, test } from "vitest";
import { warningsBeforeLimit } from "../../../src/analysis/capacity/budget-order.ts";
import { prove } from "../../../src/analysis/capacity/proof.ts";
import { breaksBetween, search, unexpectedValues } from "../../../src/analysis/capacity/search.ts";
import { bracketOf } from "../../../src/analysis/search/limit/bracket.ts";
import { capacityAnswer } from "../../../src/findings/capacity/capacity-answer.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { documentText } from "../../../src/result/json/canonical-json.ts";
import type { FinishedOutcome } from "../../../src/result/sweep/finished-run.ts";
import { lab } from "../../run/lab/lab-text.ts";
import { desk, exactRate, searched } from "./known-limit.ts";
import { madeUp, ratio, runOf } from "./made-up.ts";

const RATE = "sources.users.arrivals.poisson";
const few = (set: readonly string[]) => desk(3000, set);
/** A check proves little of short runs. */
const many = (set: readonly string[]) => desk(20_000, set);

test("the limit of M/M/40 is found within 2 % with fewer than 40 runs, and what is proven lies below it", async () => {
  const findings: string[] = [];
  const found = await searched(RATE, "20/s..39/s", many, { onFinding: (finding) => findings.push(finding) });
  const exact = exactRate();
  // What it tells meanwhile is right, too.
  const soFar = /^all budgets are met at .*poisson=([\d.]+)\/s, a budget is missed at .*poisson=([\d.]+)\/s$/;
  const [, met, missed] = soFar.exec(findings.at(-1) ?? "") ?? [];
  expect(Math.abs(Number(met) / exact - 1)).toBeLessThan(0.05);
  expect(Number(missed)).toBeGreaterThan(Number(met));
  expect(found).toMatchObject({ status: "found", find: "largest", first: "wait", next: "slow" });
  expect(found.runs).toBeLessThan(40);
  expect(Math.abs((found.limit?.at.number ?? 0) / exact - 1)).toBeLessThan(0.02);
  expect(found.limit?.low.number).toBeLessThan(exact);
  expect(found.limit?.high.number).toBeGreaterThan(exact);
  expect(found.proven?.at.number).toBeLessThan(exact);
  expect(found.proven?.at.number).toBeGreaterThan(0.92 * exact);
});

test("the fewest servers are found where more of something is better, and they are whole", async () => {
  // 33.8 customers a second take forty; a few more take one or two servers more.
  let soFar = "";
  const found = await searched(
    "stations.desk.servers",
    "30..60",
    (set) => desk(16_000, [`${RATE}=33.8/s`, ...set]),
    {
      onFinding: (finding) => {
        soFar = finding;
      },
    },
  );
  expect(soFar).toMatch(
    /^all budgets are met at stations\.desk\.servers=4\d, a budget is missed at .*=(39|4\d)$/,
  );
  expect(found).toMatchObject({ status: "found", find: "smallest", first: "wait" });
  const { number, text } = found.limit?.at ?? { number: 0, text: "" };
  expect(Math.abs(number - 40)).toBeLessThanOrEqual(1);
  expect(text).toBe(String(number));
  expect(found.proven?.at.number).toBeGreaterThanOrEqual(40);
  expect(found.proven?.at.number).toBeLessThanOrEqual(43);
});

test("if one server fewer would be overloaded, the answer is a single number of servers, which has been tested", async () => {
  for (const [rate, max, fewest] of [
    ["1/s", "8s", 2],
    ["2.5/s", "20s", 3],
  ] as const) {
    const found = await searched("stations.desk.servers", "1..8", (set) =>
      lab(
        `
run: {requests: 20k, warmup: 100, replications: 2}
sources: [{id: users, arrivals: {poisson: ${rate}}, path: [desk]}]
stations: [{id: desk, servers: 2, service: {exponential: 1s}}]
budgets: [{id: slow, of: desk, figure: response.p99, max: ${max}}]
`,
        [...set],
      ),
    );
    const place = { number: fewest, text: String(fewest) };
    expect(found).toMatchObject({
      find: "smallest",
      limit: { at: place, low: place, high: place },
      proven: { at: place },
      budgets: [{ id: "slow", breaks: { number: fewest - 1 } }],
    });
    expect(capacityAnswer(found).headline).toMatch(new RegExp(`^${fewest} servers of desk are enough for `));
  }
});

test("without a proven limit, the headline has the lower end of the limit's interval", () => {
  const place = (number: number) => ({ number, text: String(number) });
  const limit = { at: place(1.5), low: place(1.25), high: place(1.6) };
  const found = { axis: "traffic.load", from: place(0.5), to: place(8), status: "found", find: "largest" };
  const answer = (more: object) =>
    capacityAnswer({ ...found, limit, proven: null, first: null, budgets: [], ...more } as never);
  expect(answer({})).toMatchObject({
    tone: "warn",
    headline: "The budgets may be met up to 1.25 times the scenario’s traffic",
  });
  expect(answer({ proven: { at: place(1.45), seeds: 10 } })).toMatchObject({
    tone: "good",
    headline: "All budgets are met up to 1.45 times the scenario’s traffic",
  });
  const servers = { axis: "access.servers", find: "smallest" };
  expect(answer(servers).headline).toBe("1.6 access servers may be enough");
});

test("a range without a limit is reported after all seeds have run at both ends", async () => {
  const all = await searched(RATE, "10/s..20/s", few);
  expect(all).toMatchObject({ status: "all hold", limit: null, proven: null, first: null, runs: 10 });
  const none = await searched(RATE, "38/s..39/s", few);
  expect(none).toMatchObject({ status: "none holds", limit: null, runs: 13 });
});

test("a figure that leaps from nothing to too much is bracketed where no line can be drawn", async () => {
  // The queue is long enough for 40 customers a second. Above that rate it fills.
  const found = await searched(RATE, "20/s..60/s", (set) =>
    lab(
      `
run: {requests: 10k, warmup: 2k, replications: 1}
sources: [{id: users, arrivals: {poisson: 30/s}, path: [desk]}]
stations: [{id: desk, servers: 40, queueMax: 400, service: {exponential: 1s}}]
budgets: [{id: refused, of: desk, figure: refused, max: 0}]
`,
      [...set],
    ),
  );
  expect(found).toMatchObject({ status: "found", first: "refused" });
  const { low, high } = found.limit ?? { low: { number: 0 }, high: { number: 0 } };
  expect(low.number).toBeGreaterThan(36);
  expect(high.number).toBeLessThan(45);
});

test("the next budget to fail is met at the limit; a note names warnings that are missed there", async () => {
  // Of forty servers as many are busy as come a second.
  const found = await searched(RATE, "20/s..39/s", (set) =>
    lab(
      `
run: {requests: 2k, warmup: 200, replications: 1}
sources: [{id: users, arrivals: {poisson: 30/s}, path: [desk]}]
stations: [{id: desk, servers: 40, service: {exponential: 1s}}]
budgets:
  - {id: always, of: desk, figure: utilisation, max: 0.1, severity: warn}
  - {id: early, of: desk, figure: utilisation, max: 0.7, severity: warn}
  - {id: full, of: desk, figure: utilisation, max: 0.8}
  - {id: late, of: desk, figure: utilisation, max: 0.9, severity: warn}
`,
      [...set],
    ),
  );
  expect(found).toMatchObject({ status: "found", first: "full", next: "late" });
  expect(found.notes).toContain(
    "the search ignores budgets that only warn. Missed before the limit: budgets “always” and “early”",
  );
});

test("a search never makes more runs than allowed, and a note says if they were too few", async () => {
  const found = await searched(RATE, "20/s..39/s", few, { runsMax: 12 });
  expect(found.runs).toBeLessThanOrEqual(12);
  expect(found.proven).toBeNull();
  expect(found.notes.join()).toMatch(/a larger --runs/);
  // What lies between two values that are not close is not known: the interval is all of it.
  const [budget] = found.budgets;
  expect([found.limit?.low, found.limit?.high]).toEqual(budget?.between);
});

const good = { id: "good", min: 0.9, severity: "error", confidence: 0.99 } as const;
const share = (value: number) => runOf({ good: ratio(1000 * value, 1000) });

test("A value near the limit is proven within the runs allowed, in nine of ten searches.", async () => {
  const luck = (...parts: unknown[]) => openStream(parts.join(), "luck");
  let proven = 0;
  for (let i = 0; i < 40; i++) {
    const limit = 0.6 + 1.3 * luck(i).uniform();
    // Runs of one seed are alike. One scatters as a load that is 1 % higher or lower.
    const tested = madeUp("0.5..2.0", good, (x, seed) => {
      const off = 0.008 * luck(i, seed).normal() + 0.006 * luck(i, seed, x).normal();
      const lost = 0.1 * Math.exp(15 * (x / limit - 1 + off));
      return runOf({ good: ratio(Math.round(1e6 * Math.max(0.5, 1 - lost)), 1e6) });
    });
    if ((await search(tested)).proven !== undefined) proven++;
  }
  expect(proven).toBeGreaterThanOrEqual(36);
});

test("Where a figure leaps, three seeds that agree are enough for the limit, which may be anywhere between two values.", async () => {
  const tested = madeUp("1.0..2.0", good, (x) => runOf({ good: ratio(x < 1.46 ? 99_999 : 50_000, 100_000) }));
  const { bracket, proven } = await search(tested);
  expect(bracket).toMatchObject({ good: 1.438, bad: 1.469, low: 1.438, high: 1.469 });
  expect(proven).toEqual({ x: 1.438, seeds: 10 });
  expect(tested.replications(1.469)).toHaveLength(3);
});

test("If a value before the limit misses a goal, too, the first such value is a gap.", async () => {
  const isGood = (x: number) => x < 1.8 && x !== 1.2 && x !== 1.4;
  const tested = madeUp("1.0..2.0", good, (x) =>
    runOf({ good: ratio(isGood(x) ? 99_999 : 50_000, 100_000) }),
  );
  await tested.test([1.1, 1.3, 1.78, 1.82], 3);
  const bracket = bracketOf(tested, 1.78, 1.82);
  expect(unexpectedValues(tested, bracket).gap).toBeUndefined();
  await tested.test([1.2, 1.4], 3);
  expect(unexpectedValues(tested, bracket).gap).toBe(1.2);
});

test("If runs are so short that even one without losses proves nothing, no run is made to prove a value.", async () => {
  const strict = { ...good, min: 0.999 };
  const tested = madeUp("1.0..2.0", strict, (x) => runOf({ good: ratio(x < 1.46 ? 200 : 100, 200) }));
  expect((await search(tested)).proven).toBeUndefined();
  expect(Math.max(...tested.values.map((x) => tested.replications(x).length))).toBe(3);
});

test("If only more than 20 seeds can prove a value without losses, its whole check decides.", async () => {
  const strict = { ...good, min: 0.999 };
  const tested = madeUp("1.0..2.0", strict, (x) => runOf({ good: ratio(x < 1.46 ? 2000 : 1000, 2000) }));
  tested.confirm = async () => ({ seeds: 160, open: [] });
  expect((await search(tested)).proven).toEqual({ x: 1.438, seeds: 160 });
});

test("the limit has an interval also where its seeds just have enough samples together", async () => {
  // A hundred are needed: five seeds have 120, four of them 96.
  const tested = madeUp("1.0..2.0", good, (x, seed) =>
    runOf({ good: ratio(24 - 4 * (x - 1) - (seed % 2), 24) }),
  );
  await tested.test([1, 2], 5);
  const { at, error } = bracketOf(tested, 1, 2);
  expect(at).toBeGreaterThan(1);
  expect(error).toBeGreaterThan(0.01);
});

test("if the runs are used up, the answer agrees with all seeds so far", async () => {
  // The first seed alone holds up to 1.9.
  const tested = madeUp("1.0..2.0", good, (x, seed) => share(x < (seed === 0 ? 1.9 : 1.3) ? 0.95 : 0.5), 20);
  const { bracket } = await search(tested);
  expect([bracket?.good, bracket?.bad]).toEqual([1, 1.782]);
});

test("if a budget has no data at an end of the range, there is no limit, and a note names the budget", async () => {
  const seldom = madeUp("1..9", good, (x) => runOf({ good: ratio(x, x) }));
  expect(await search(seldom)).toEqual({
    status: "no data",
    notes: [1, 9].map((x) => ({ at: String(x), text: expect.stringContaining("good") })),
  });
  // What one seed sees too little of, five may tell.
  const enough = madeUp("1..9", good, (x) => runOf({ good: ratio(x < 5 ? 30 : 0, 30) }));
  expect(await search(enough)).toMatchObject({ status: "found", bracket: { good: 4, bad: 5 } });
});

test("a warning without data beyond the limit is neither the first budget to fail nor the next", async () => {
  const seldom = { ...good, id: "seldom", severity: "warn" } as const;
  const tested = madeUp("1.0..2.0", [good, seldom], (x) =>
    runOf({ good: ratio(x < 2 ? 1000 : 890, 1000), seldom: ratio(x < 2 ? 99 : 1, x < 2 ? 100 : 1) }),
  );
  await tested.test([1, 2], 5);
  expect(warningsBeforeLimit(tested, bracketOf(tested, 1, 2))).toEqual([]);
  expect(breaksBetween(tested, "seldom", 1, 2)).toBeUndefined();
});

test("a part that is there only at higher values is judged there", async () => {
  const sets = madeUp("1..9", good, (x) =>
    runOf(
      Object.fromEntries(Array.from({ length: x }, (_, i) => [`good[${i}]`, ratio(i < 6 ? 99 : 0, 100)])),
    ),
  );
  expect(await search(sets)).toMatchObject({
    status: "found",
    bracket: { good: 6, bad: 7, first: "good[6]" },
  });
});

test("the risk of a wrong proof is shared among all limits, of which a budget may have two", async () => {
  const bracket = { good: 1, bad: 2, at: 1.5, error: 0.1, low: 1, high: 2, first: "good", seeds: 5 };
  const proven = async (limit: { min?: number; confidence: number }) => {
    const tested = madeUp("1.0..2.0", { id: "good", severity: "error", max: 0.6, ...limit }, () =>
      share(0.5),
    );
    await tested.test([1, 2], 5);
    return prove(tested, bracket);
  };
  const one = await proven({ confidence: 0.995 });
  const two = await proven({ confidence: 0.99, min: 0.1 });
  expect(one).toBeDefined();
  expect(two).toEqual(one);
});

test("a search that is started again repeats no run, and has the same result to the byte", async () => {
  const kept = new Map<string, FinishedOutcome>();
  const once = await searched(RATE, "20/s..39/s", few, { kept, runsMax: 16 });
  const runs = kept.size;
  expect(runs).toBe(once.runs);
  for (const key of [...kept.keys()].slice(7)) kept.delete(key);
  const again = await searched(RATE, "20/s..39/s", few, { kept, runsMax: 16 });
  expect(kept.size).toBe(runs);
  expect(documentText(again)).toBe(documentText(once));
});

test("if goals are met at all of many loads, a second seed at the ends is not needed", async () => {
  const tested = madeUp("1..100", good, () => runOf({ good: ratio(1000, 1000) }));
  await tested.test([1, 2, 4, 8, 16, 100], 1);
  expect((await search(tested, 3)).status).toBe("all hold");
  expect(tested.runs).toBe(6);
});
