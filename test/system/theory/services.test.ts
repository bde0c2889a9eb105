import { expect, test } from "vitest";
import { ENDING_OK, ENDING_REFUSED } from "../../../src/model/services/link.ts";
import { expectMean } from "../../kernel/expect-mean.ts";
import { served } from "../../model/services/served.ts";

/** Mean wait at c servers with this load and mean service, by Erlang C. */
function meanWaitMs(servers: number, load: number, serviceMs: number): number {
  const offered = servers * load;
  let b = 1;
  for (let n = 1; n <= servers; n++) b = (offered * b) / (n + offered * b);
  const waits = b / (1 - load * (1 - b));
  return (waits * serviceMs) / (servers * (1 - load));
}

const replications = <T>(count: number, run: (seed: string) => T): T[] =>
  Array.from({ length: count }, (_, i) => run(`replication ${i}`));

test.each([
  [4, 0.8, 10, 80, 0.1],
  [64, 0.9, 50, 30, 0.25],
])(
  "requests wait for one of %i threads at load %d as Erlang C says",
  (threads, load, serviceMs, seconds, tolerance) => {
    const waits = replications(50, (seed) => {
      const { sim, services, flow } = served(
        `a: {threads: ${threads}, queue: 100k, does: [logic: {exponential: ${serviceMs}ms}]}`,
        seed,
      );
      const warmMs = 3000;
      const endMs = warmMs + 1000 * seconds;
      flow("a", (1000 * threads * load) / serviceMs, 0, endMs);
      sim.runUntil(warmMs);
      const waitedMs = services.servers.waiting.sumMs(0, warmMs);
      const calls = services.links[0]?.calls ?? 0;
      sim.runUntil(endMs);
      return (
        (services.servers.waiting.sumMs(0, endMs) - waitedMs) / ((services.links[0]?.calls ?? 0) - calls)
      );
    });
    expectMean(waits, meanWaitMs(threads, load, serviceMs), tolerance);
  },
);

test.each([
  [4, 6, 0.9, 0.0672, 60, 0.05],
  [8, 4, 1.3, 0.2633, 12, 0.025],
])(
  "with %i threads and %i waiting places at load %d, a share of %d is rejected: M/M/c/K",
  (threads, queue, load, exact, seconds, tolerance) => {
    const refused = replications(50, (seed) => {
      const { sim, endings, flow } = served(
        `a: {threads: ${threads}, queue: ${queue}, does: [logic: {exponential: 10ms}]}`,
        seed,
      );
      flow("a", 100 * threads * load, 0, 1000 * seconds);
      sim.runUntil(1000 * seconds);
      return (
        (endings[ENDING_REFUSED] as number) /
        ((endings[ENDING_REFUSED] as number) + (endings[ENDING_OK] as number))
      );
    });
    expectMean(refused, exact, tolerance);
  },
);

/** Share refused where a request holds one of `threads` while it needs one of `behind` for its whole second half. */
function refusedOfTwo(
  rate: number,
  threads: number,
  queue: number,
  behind: number,
  first: number,
  second: number,
) {
  // States: n requests at the first service, of which j have gone on to the second.
  const inside = threads + queue;
  const index = (n: number, j: number) => n * (threads + 1) + j;
  let p = new Float64Array((inside + 1) * (threads + 1)).fill(0);
  p[0] = 1;
  const step = 1 / (rate + threads * first + behind * second);
  for (let round = 0; round < 20_000; round++) {
    const next = p.slice();
    for (let n = 0; n <= inside; n++)
      for (let j = 0; j <= Math.min(n, threads); j++) {
        const here = p[index(n, j)] as number;
        if (here === 0) continue;
        const move = (to: number, at: number) => {
          next[to] = (next[to] as number) + here * at * step;
          next[index(n, j)] = (next[index(n, j)] as number) - here * at * step;
        };
        if (n < inside) move(index(n + 1, j), rate);
        const thinking = Math.min(n, threads) - j;
        if (thinking > 0) move(index(n, j + 1), thinking * first);
        if (j > 0) move(index(n - 1, j - 1), Math.min(j, behind) * second);
      }
    p = next;
  }
  let refused = 0;
  for (let j = 0; j <= threads; j++) refused += p[index(inside, j)] as number;
  return refused;
}

test("six threads that wait for four other threads reject as many requests as a Markov chain says", () => {
  const exact = refusedOfTwo(0.3, 6, 20, 4, 1 / 5, 1 / 14);
  const refused = replications(50, (seed) => {
    const { sim, endings, flow } = served(
      `
a: {threads: 6, queue: 20, does: [logic: {exponential: 5ms}, call: b]}
b: {threads: 4, does: [logic: {exponential: 14ms}]}`,
      seed,
    );
    flow("a", 300, 0, 100_000);
    sim.runUntil(100_000);
    return (
      (endings[ENDING_REFUSED] as number) /
      ((endings[ENDING_REFUSED] as number) + (endings[ENDING_OK] as number))
    );
  });
  expectMean(refused, exact, 0.05);
});

test("the number of busy threads is the rate of calls times their duration: Little's law", () => {
  const held = replications(50, (seed) => {
    const { sim, services, flow } = served(
      `
a: {threads: none, does: [logic: 10ms, call: b]}
b: {threads: none, does: [wait: {exponential: 490ms}]}`,
      seed,
    );
    flow("a", 100, 0, 60_000);
    sim.runUntil(10_000);
    const before = services.servers.held.sumMs(0, 10_000);
    sim.runUntil(60_000);
    return (services.servers.held.sumMs(0, 60_000) - before) / 50_000;
  });
  expectMean(held, 50, 0.02);
});

test("three attempts at each of five levels turn one request into 243 calls if the last service fails", () => {
  const levels = ["b", "c", "d", "e", "f"].map(
    (next, i) => `${"abcde"[i]}: {threads: 10, does: [call: ${next}], calls: {${next}: {retries: 2}}}`,
  );
  const { sim, services, endings, call } = served(
    `${levels.join("\n")}\nf: {threads: 10, does: [logic: 1ms]}`,
  );
  for (const server of services.servers.members.at(-1) ?? []) services.servers.failShare[server] = 1;
  call("a");
  sim.runIdle();
  const last = services.links.find(({ name }) => name === "e > f");
  expect(last?.tries).toBe(243);
  expect(endings[ENDING_OK]).toBe(0);
});

test.each([
  ["nobody is answered again when each call that times out is made again", 280, 0],
  ["all are answered again when both tries together fit", 140, 140],
])("after a burst of 10 s at a server of 300/s, %s", (_, rateRps, answeredRps) => {
  const { sim, services, flow } = served(`
users: {threads: none, does: [call: busy], calls: {busy: {timeout: 1s, retries: 1}}}
busy: {threads: 1, queue: 1M, does: [logic: 3.333ms]}`);
  flow("users", rateRps, 0, 400_000);
  flow("users", 300, 30_000, 40_000);
  const answered = () => services.links.find(({ name }) => name === "users > busy")?.endings[ENDING_OK] ?? 0;
  sim.runUntil(30_000);
  expect(answered() / 30).toBeGreaterThan(0.95 * rateRps);
  sim.runUntil(300_000);
  const before = answered();
  sim.runUntil(400_000);
  expect((answered() - before) / 100).toBeCloseTo(answeredRps, -1);
});

test.each([
  ["logic", 104, 10],
  ["logic", 77, 9],
  ["wait", 104, 10],
])(
  "at a scale without a whole number of servers, %s of %i servers at 1/%i is rejected as at 1/1",
  (verb, servers, k) => {
    const refusedAt = (scale: number) => {
      const { sim, endings, flow } = served(
        `a: {servers: ${servers}, threads: 20, queue: 0, does: [${verb}: {exponential: 1s}]}`,
        "1",
        scale,
      );
      flow("a", (18 * servers) / scale, 0, 100_000);
      sim.runUntil(100_000);
      return (
        (endings[ENDING_REFUSED] as number) /
        ((endings[ENDING_REFUSED] as number) + (endings[ENDING_OK] as number))
      );
    };
    expect(Math.abs(refusedAt(k) - refusedAt(1))).toBeLessThan(0.01);
  },
);
