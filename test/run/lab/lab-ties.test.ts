import { describe, expect, test } from "vitest";
import type { LabPart, LabResult } from "../../../src/result/lab/lab-result.ts";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

/** Both numbers are multiples of the batch sizes and numbers of servers below, so that no batch is cut short. */
const RUN = "run: {requests: 21k, warmup: 210, replications: 1}";

/** Runs a lab and returns a figure of one of its parts. */
async function figuresOf(text: string): Promise<(part: string, figure: string) => number | undefined> {
  const result = await runLab(lab(`${RUN}\n${text}`));
  return (part, figure) => partOf(result, part)?.figures[figure]?.estimate;
}

const partOf = ({ sources, stations, links }: LabResult, id: string): LabPart | undefined =>
  [...sources, ...stations, ...links].find((part) => part.id === id);

describe("a request that leaves makes room for one that arrives at the same instant", () => {
  const arrivals = (gap: string, more = "") =>
    `sources: [{id: users, arrivals: {renewal: ${gap}${more}}, path: [desk]}]`;

  test.each([
    ["10ms", "10ms"],
    ["0.1ms", "0.1ms"],
    ["0.7us", "0.7us"],
    ["333.3333333333333ms", "333.3333333333333ms"],
    ["1.1h", "1.1h"],
  ])("at one server, with an arrival every %s", async (gap, service) => {
    const figures = await figuresOf(
      `${arrivals(gap)}\nstations: [{id: desk, queueMax: 0, service: ${service}}]`,
    );
    expect([figures("desk", "refused"), figures("desk", "waited"), figures("desk", "utilisation")]).toEqual([
      0, 0, 1,
    ]);
  });

  test.each([
    ["0.1ms", 10, "1ms"],
    ["0.3s", 7, "2.1s"],
    ["333.3333333333333ms", 3, "1s"],
    ["333.3333333333333ms", 2, "666.6666666666667ms"],
    ["142.85714285714286ms", 7, "1s"],
  ])("with an arrival every %s at %d servers with a service time of %s", async (gap, servers, service) => {
    for (const discipline of ["fifo", "ps"]) {
      const desk = `{id: desk, servers: ${servers}, queueMax: 0, discipline: ${discipline}, service: ${service}}`;
      const figures = await figuresOf(`${arrivals(gap)}\nstations: [${desk}]`);
      expect([figures("desk", "refused"), figures("desk", "waited"), figures("desk", "utilisation")]).toEqual(
        [0, 0, 1],
      );
    }
  });

  test("if ten requests arrive at once and share the servers", async () => {
    const desk = "{id: desk, servers: 3, queueMax: 7, discipline: ps, service: 0.3s}";
    const figures = await figuresOf(`${arrivals("1s", ", batch: 10")}\nstations: [${desk}]`);
    expect([figures("desk", "refused"), figures("desk", "utilisation")]).toEqual([0, 1]);
    expect(figures("users", "response.p50")).toBe(1000);
  });

  test("at each stop of a path, in whatever order the file lists them", async () => {
    for (const order of [
      ["a", "b", "c"],
      ["c", "b", "a"],
    ]) {
      const stations = order.map((id) => `{id: ${id}, queueMax: 0, service: 0.1s}`).join(", ");
      const figures = await figuresOf(
        `sources: [{id: users, arrivals: {renewal: 0.1s}, path: [a, b, c]}]\nstations: [${stations}]`,
      );
      expect([figures("users", "refused"), figures("users", "response.mean")]).toEqual([0, 300]);
    }
  });

  test("on a link whose queue is limited by messages or by time", async () => {
    for (const room of ["queueMax: 2", "buffer: 200ms"]) {
      // Three messages of a third of a second.
      const line = `{id: line, bandwidth: 3Mbps, message: 37500B, ${room}}`;
      const figures = await figuresOf(
        `sources: [{id: users, arrivals: {renewal: 300ms, batch: 3}, path: [line]}]\nlinks: [${line}]`,
      );
      expect([figures("line", "refused"), figures("line", "utilisation")]).toEqual([0, 1]);
      expect(figures("line", "wait.mean")).toBeCloseTo(100, 9);
    }
  });

  test("if the leaving request is withdrawn by its client", async () => {
    const client = "client: {timeout: 0.3s, retries: 0, withdraw: true}";
    const figures = await figuresOf(
      `sources: [{id: users, arrivals: {renewal: 0.1s}, path: [desk], ${client}}]
stations: [{id: desk, queueMax: 3, service: 100h}]`,
    );
    expect([figures("desk", "refused"), figures("users", "timedOut")]).toEqual([0, 1]);
  });
});

describe("at exactly the limit", () => {
  const users = (path: string, client: string) =>
    `sources: [{id: users, arrivals: {poisson: 1/s}, path: ${path}, client: {${client}}}]`;
  const desks = `stations:
  - {id: a, servers: 1000, service: 0.1s}
  - {id: b, servers: 1000, discipline: ps, service: 0.2s}
  - {id: c, servers: 1000, service: 0s}
links: [{id: line, bandwidth: 1Gbps, delay: 0.3s, message: 1B}]
`;

  test.each([
    ["[a]", "100ms"],
    ["[a, b]", "300ms"],
    ["[b, a, a, c]", "400ms"],
    ["[{allOf: [[a], [b], [c]]}, a]", "300ms"],
    ["[a, line]", "400.000008ms"],
  ])("the path %s answers in time if it takes exactly the timeout of %s", async (path, timeout) => {
    const figures = await figuresOf(`${users(path, `timeout: ${timeout}, retries: 2`)}\n${desks}`);
    expect([figures("users", "timedOut"), figures("users", "attempts")]).toEqual([0, 1]);
    const late = `${Number.parseFloat(timeout) - 0.001}ms`;
    const tooLate = await figuresOf(`${users(path, `timeout: ${late}, retries: 0`)}\n${desks}`);
    expect(tooLate("users", "timedOut")).toBe(1);
  });

  test("a customer is served if a server gets free just when the customer's patience ends", async () => {
    const figures = await figuresOf(`
sources: [{id: users, arrivals: {renewal: 1s, batch: 3}, path: [desk]}]
stations: [{id: desk, service: 0.1s, patience: 0.2s}]`);
    expect([figures("desk", "abandoned"), figures("desk", "wait.mean")]).toEqual([0, 100]);
  });

  test("an answer that takes 100 ms counts as one of `slowerThan: 100ms`", async () => {
    const figures = await figuresOf(`
sources: [{id: users, arrivals: {poisson: 1/s}, path: [desk], slowerThan: [100ms]}]
stations: [{id: desk, servers: 1000, service: 0.1s}]`);
    expect(figures("users", "slower@100ms")).toBe(1);
  });
});

describe("of two requests that arrive at the same instant", () => {
  const station = "stations: [{id: desk, discipline: priority, queueMax: 1, service: 1s}]";
  const sources = [
    "{id: casual, arrivals: {renewal: 10s}, path: [desk], priority: 1}",
    "{id: urgent, arrivals: {renewal: 10s}, path: [desk]}",
    "{id: late, arrivals: {renewal: 5s}, path: [desk], priority: 2}",
  ];

  test("the more urgent request goes first, in whatever order the file lists the sources", async () => {
    const results = await Promise.all(
      [sources, [...sources].reverse()].map((figures) =>
        runLab(lab(`${RUN}\nsources: [${figures.join(", ")}]\n${station}`)),
      ),
    );
    for (const result of results) {
      expect(partOf(result, "urgent")?.figures["wait.mean"]?.estimate).toBe(0);
      expect(partOf(result, "casual")?.figures["wait.mean"]?.estimate).toBe(1000);
      // Every second time it is alone.
      expect(partOf(result, "late")?.figures.refused?.estimate).toBeCloseTo(0.5, 3);
    }
    const [first, second] = results.map((result) => sources.map((_, i) => result.sources.at(i)));
    const byName = (parts: typeof first) =>
      parts?.toSorted((a, b) => ((a?.id ?? "") < (b?.id ?? "") ? -1 : 1));
    expect(byName(second)).toEqual(byName(first));
  });

  test("the more urgent request goes first at a later stop, too", async () => {
    const figures = await figuresOf(`
sources:
  - {id: casual, arrivals: {renewal: 10s}, path: [a, desk], priority: 1}
  - {id: urgent, arrivals: {renewal: 10s}, path: [b, desk]}
stations: [{id: a, service: 1s}, {id: b, service: 1s}, {id: desk, discipline: priority, service: 1s}]`);
    expect([figures("urgent", "response.mean"), figures("casual", "response.mean")]).toEqual([2000, 3000]);
  });

  test("the request of the source whose name sorts first goes first if both are equally urgent", async () => {
    const both = ["a", "b"].map((id) => `{id: ${id}, arrivals: {renewal: 10s}, path: [desk]}`);
    for (const figures of [both, both.toReversed()]) {
      const figure = await figuresOf(`sources: [${figures.join(", ")}]\nstations: [{id: desk, service: 1s}]`);
      expect([figure("a", "wait.mean"), figure("b", "wait.mean")]).toEqual([0, 1000]);
    }
  });
});

describe("at the ends of an outage or a change of speed", () => {
  const at = (spell: string, more = "") => `
run: {requests: 5, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {renewal: 0.1s}, path: [desk]}${more}]
stations: [{id: desk, service: 0.1s, ${spell}}]`;
  const waits = async (text: string) => {
    const ended: number[] = [];
    await runLab(lab(text), {
      onRequest: ({ source, startMs, endMs }) => source === "users" && ended.push((endMs ?? 0) - startMs),
    });
    return ended.map((ms) => Math.round(ms * 1e6) / 1e6);
  };

  test("an outage delays a request that arrives at its start, but not a request that arrives at its end or finishes at its start", async () => {
    expect(await waits(at("outages: [{from: 0.3s, to: 0.5s}]"))).toEqual([100, 100, 300, 300, 300]);
    expect(await waits(at("servers: 9, outages: [{from: 0.3s, to: 0.5s}]"))).toEqual([
      100, 100, 300, 200, 100,
    ]);
  });

  test("no service begins between two outages if the second begins when the first ends", async () => {
    const two = "servers: 9, outages: [{from: 0.3s, to: 0.4s}, {from: 0.4s, to: 0.5s}]";
    expect(await waits(at(two))).toEqual([100, 100, 300, 200, 100]);
  });

  test("a speed of 0 does not hold back requests whose service ends as it begins", async () => {
    const still = "servers: 9, speed: [{from: 0.3s, to: 0.5s, factor: 0}]";
    expect(await waits(at(still))).toEqual([100, 100, 300, 200, 100]);
    expect(await waits(at(`discipline: ps, ${still}`))).toEqual([100, 100, 300, 200, 100]);
  });
});

test("a request that arrives at the boundary of two windows counts in the later window", async () => {
  const result = await runLab(
    lab(`
run: {requests: 100k, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {renewal: 0.1s}, path: [desk], sentAt: [1s, 2s, 1000s]}]
stations: [{id: desk, servers: 9, service: 0.3s, presentAt: [0.1s, 1s, 1000s]}]`),
  );
  const [users, desk] = ["users", "desk"].map((id) => partOf(result, id)?.figures);
  // The first comes after 0.1 s: nobody comes at 0.
  expect(["1s", "2s", "1000s"].map((s) => users?.[`attempts@${s}`]?.estimate)).toEqual([9, 10, 10]);
  expect(["100ms", "1s", "1000s"].map((s) => desk?.[`present@${s}`]?.estimate)).toEqual([1, 3, 3]);
  const { series } = result;
  const offered = series?.parts.find(({ of, quantity }) => of === "users" && quantity === "offered");
  expect(series?.windowMs).toBeGreaterThanOrEqual(1000);
  expect(new Set(offered?.values.slice(1))).toEqual(new Set([10]));
});
