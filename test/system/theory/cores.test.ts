import { expect, test } from "vitest";
import type { Step } from "../../../src/result/result.ts";
import { expectMean } from "../../kernel/expect-mean.ts";
import { type Served, served } from "../../model/services/served.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

const SECONDS = 100;

/** How long requests take on average, by Little's law, in each of some runs [ms]. */
function meansMs(service: string, flow: (served: Served) => void, runs = 50): number[] {
  return Array.from({ length: runs }, (_, seed) => {
    const system = served(`a: {queue: 0, ${service}}`, `${seed}`);
    flow(system);
    system.sim.runUntil(1000 * SECONDS);
    return system.services.servers.held.sumMs(0, 1000 * SECONDS) / (system.services.links[0]?.calls ?? 0);
  });
}

test.each(["10ms", "{exponential: 10ms}", "{mixture: [{weight: 90%, of: 1ms}, {weight: 10%, of: 91ms}]}"])(
  "Threads that share a core for %s take 10 ms / (1 - load), for any distribution: M/G/1-PS.",
  (logic) => {
    const means = meansMs(`threads: 100k, cores: 1, does: [logic: ${logic}]`, ({ flow }) =>
      flow("a", 70, 0, 1000 * SECONDS),
    );
    expectMean(means, 10 / 0.3, 0.1);
  },
);

test("A thread with x ms of work takes x / (1 - load) beside threads with 40 times as much work.", () => {
  const means = Array.from({ length: 50 }, (_, seed) => {
    const { sim, endedMs, call, flow } = served(
      "a: {threads: 100k, cores: 1, queue: 0, does: {page: [logic: 5ms], report: [logic: 200ms]}}",
      `${seed}`,
    );
    flow("a/report", 2.5, 0, 1000 * SECONDS);
    // Each five seconds one page, so that pages are no load of their own.
    const beganMs = Array.from({ length: SECONDS / 2 - 1 }, (_, i) => 2000 * (i + 1));
    for (const [i, atMs] of beganMs.entries()) sim.callAt(atMs, () => call("a/page", 1e6 + i));
    sim.runIdle();
    return beganMs.reduce((sum, atMs, i) => sum + (endedMs.get(1e6 + i) ?? 0) - atMs, 0) / beganMs.length;
  });
  expectMean(means, 5 / (1 - 0.5 - 0.0025), 0.1);
});

test("Four cores that are shared by threads have the same mean response time as first come, first served: M/M/4.", () => {
  const means = meansMs("threads: 100k, cores: 4, does: [logic: {exponential: 10ms}]", ({ flow }) =>
    flow("a", 320, 0, 1000 * SECONDS),
  );
  // Erlang C at load 0.8: a share of 0.596 waits, 10 ms / (4 x 0.2) on average.
  expectMean(means, 10 + 0.596 * 12.5, 0.05);
});

test("An event loop executes one task after another, which is faster than sharing a core: M/D/1.", () => {
  const means = meansMs("threads: none, cores: 1, does: [logic: 10ms]", ({ flow }) =>
    flow("a", 70, 0, 1000 * SECONDS),
  );
  expectMean(means, 10 + (0.7 * 10) / (2 * 0.3), 0.05);
});

test.each([
  // A simulation of processor sharing alone, made independently, has 21 ms and 530 to 580 ms.
  ["5 ms beside reports of 2 s", "5ms", 200, 1, [17, 23]],
  ["50 ms at 90 % of what the cores can do", "50ms", 72, 0, [510, 600]],
])(
  "The p99 of pages that share four cores agrees with processor sharing: %s.",
  (_, page, pages, reports, p99) => {
    const [least = 0, most = 0] = p99;
    const { latencyMs } = runWorld(
      scenarioOf(`
version: 1
name: Threads share cores
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10min}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 10min, rate: ${pages}/s}]}
  report: {background: [{from: 0s, to: 10min, rate: ${reports}/s}]}
requests: {page: {does: [call: app/page]}, report: {does: [call: app/report], timeout: 2min}}
services: {app: {threads: 200, cores: 4, does: {page: [logic: ${page}], report: [logic: 2s]}}}
`),
    ).result;
    const ms = latencyMs["page" as Step].service.p99 ?? 0;
    expect(ms).toBeGreaterThan(least);
    expect(ms).toBeLessThan(most);
  },
);

test.each([
  [1, 2],
  [1, 512],
  [4, 64],
])(
  "Requests on %i cores, %i at once, take longer by `crowding` for each doubling beyond one per core.",
  (cores, requests) => {
    const { sim, endedMs, call } = served(
      `a: {threads: 1000, cores: ${cores}, crowding: 5%, queue: 0, does: [logic: 10ms]}`,
    );
    for (let user = 0; user < requests; user++) call("a", user);
    sim.runIdle();
    const crowd = requests / cores;
    for (const ms of endedMs.values()) expect(ms).toBeCloseTo(10 * crowd * 1.05 ** Math.log2(crowd), 3);
  },
);

test.each([
  ["0%", 1],
  ["2%", 1.02],
  ["10%", 1.1],
])("Throughput over the number of clients follows the law of `crowding: %s`.", (crowding, slower) => {
  for (const clients of [4, 32, 256]) {
    const { latencyMs } = runWorld(
      scenarioOf(`
version: 1
name: Crowded cores
defaults: neutral
run: {from: 2026-01-01 09:00, to: 5min}
access: {serviceTime: 0ms}
traffic: {page: {closed: {clients: ${clients}, think: 0ms}}}
requests: {page: {does: [call: app], timeout: 1h}}
services: {app: {threads: 1000, cores: 4, crowding: ${crowding}, does: [logic: {exponential: 10ms}]}}
`),
    ).result;
    const perSecond = (1000 * clients) / (latencyMs["page" as Step].client.mean ?? 0);
    const formula = 400 * slower ** -Math.log2(clients / 4);
    expect(Math.abs(perSecond / formula - 1)).toBeLessThan(0.01);
  }
});
