import { expect, test } from "vitest";
import { ENDING_LOST } from "../../../src/model/services/link.ts";
import { expectMean } from "../../kernel/expect-mean.ts";
import { served } from "./served.ts";

test("A lost server returns after its start time, and is slower at first.", () => {
  const system = served("a: {threads: 9, start: {takes: 3s, slower: 5, for: 10s}, does: [logic: 10ms]}");
  const callAt = (atMs: number) => {
    system.sim.runUntil(atMs);
    system.call("a", atMs);
  };
  callAt(0);
  system.sim.runUntil(100);
  system.services.loseServer(0);
  callAt(200);
  system.services.restoreServer(0);
  callAt(3199);
  expect(system.endings[ENDING_LOST]).toBe(2);
  callAt(3200);
  callAt(13_199);
  callAt(13_200);
  system.sim.runIdle();
  const tookMs = (atMs: number) => (system.endedMs.get(atMs) as number) - atMs;
  expect([0, 3200, 13_199, 13_200].map(tookMs)).toEqual([10, 50, 50, 10]);
});

test("Servers that were lost together return one by one, evenly over the spread of their start times.", () => {
  const system = served("a: {servers: 1k, threads: 9, start: {takes: 10s, spread: 20s}, does: [logic: 1ms]}");
  const { servers } = system.services;
  for (let server = 0; server < 1000; server++) system.services.loseServer(server);
  for (let server = 0; server < 1000; server++) system.services.restoreServer(server);
  const backAfter = (atMs: number) => {
    system.sim.runUntil(atMs);
    return servers.serving.value[0] ?? 0;
  };
  expect(backAfter(9999)).toBe(0);
  // Three standard deviations of a binomial count.
  expect(Math.abs(backAfter(15_000) - 250)).toBeLessThan(42);
  expect(Math.abs(backAfter(20_000) - 500)).toBeLessThan(48);
  expect(backAfter(30_000)).toBe(1000);
});

test("A fault that takes down all servers takes down servers that are added during it, too.", () => {
  const system = served("a: {servers: 2, threads: 9, does: [logic: 10ms]}");
  const outage = { effect: "outage", groups: system.services.groupsOf(0) } as const;
  system.services.faults.begin(outage);
  system.services.resize(0, 6);
  system.sim.runUntil(100);
  system.call("a", 100);
  expect(system.endings[ENDING_LOST]).toBe(1);
  system.services.faults.end(outage);
  system.sim.runUntil(200);
  expect(system.services.servers.serving.value[0]).toBe(6);
  system.call("a", 200);
  system.sim.runIdle();
  expect(system.endedMs.get(200)).toBe(210);
});

/** 20 servers with a core each, at 60 % load. A quarter of them at a time is restarted, for a minute each. */
function restarted(start: string): number {
  const system = served(
    `a: {servers: 20, threads: 1, queue: 5, start: {${start}}, does: [logic: {exponential: 10ms}]}`,
  );
  system.flow("a", 0.6 * 20 * 100, 0, 300_000);
  const [fleet] = system.services.fleets;
  for (let server = 0; server < 20; server++) {
    const atMs = 30_000 + 60_000 * Math.floor(server / 5);
    system.sim.callAt(atMs, () => fleet?.stop(server));
    system.sim.callAt(atMs + 60_000, () => fleet?.start(server));
  }
  system.sim.runIdle();
  return system.answeredShare("a");
}

test("At 60 % load, a quarter of the servers can be restarted at a time, unless they start slowly.", () => {
  expect(restarted("slower: 1")).toBeGreaterThan(0.97);
  const cold = restarted("slower: 3, for: 30s");
  expect(cold).toBeGreaterThan(0.85);
  expect(cold).toBeLessThan(0.97);
});

test("While a quarter of the servers is away, the queue grows at the rate by which the load exceeds the remaining capacity.", () => {
  const queued = Array.from({ length: 50 }, (_, i) => {
    const system = served(
      "a: {servers: 20, threads: 1, queue: 100k, does: [logic: 100ms]}",
      `deployment ${i}`,
    );
    system.flow("a", 180, 0, 60_000);
    system.sim.runUntil(10_000);
    for (let server = 0; server < 5; server++) system.services.fleets[0]?.stop(server);
    const { value } = system.services.servers.waiting;
    system.sim.runUntil(20_000);
    const before = value[0] as number;
    system.sim.runUntil(60_000);
    return ((value[0] as number) - before) / 40;
  });
  expectMean(queued, 180 - 0.75 * 200, 0.1);
});

const SCALED = "scaling: {by: threads, target: 50%, min: 2, max: 40, every: 10s, calm: 1min}";

test("The autoscaler keeps utilisation at its target, and removes servers only after a calm period.", () => {
  const system = served(
    `a: {servers: 2, threads: 10, start: {takes: 20s}, ${SCALED}, does: [wait: {exponential: 100ms}]}`,
  );
  const [fleet] = system.services.fleets;
  // On average 47 threads are in use, then 13: ten half-full servers, then three. With two samples, four servers seem necessary.
  system.flow("a", 470, 0, 200_000);
  system.flow("a", 130, 200_000, 400_000);
  const [members] = system.services.servers.members;
  const sizes = [15, 25, 35, 190, 255, 390].map((seconds) => {
    system.sim.runUntil(seconds * 1000);
    return [fleet?.size, members?.length];
  });
  expect(sizes).toEqual([
    [4, 2],
    [4, 2],
    [4, 4],
    [10, 10],
    [10, 10],
    [3, 3],
  ]);
});

test("An autoscaler that watches cores removes servers in an outage, because waiting tasks use only threads.", () => {
  const rule = (by: string) => `scaling: {by: ${by}, target: 60%, min: 2, max: 12, every: 10s, calm: 30s}`;
  const answered = ["cores", "threads"].map((by) => {
    const system = served(`
front: {servers: 12, threads: 10, cores: 1, queue: 5, ${rule(by)}, does: {home: [logic: 5ms], pay: [logic: 5ms, call: cards]}}
cards: {threads: none, does: [wait: 50ms]}`);
    const cards = system.services.graph.services.findIndex(({ name }) => name === "cards");
    const [server = -1] = system.services.someServers(cards);
    system.sim.callAt(30_000, () =>
      system.services.servers.impair(server, { slower: 40, delayMs: 0, failShare: 0, silentShare: 0 }),
    );
    system.flow("front/home", 500, 0, 200_000);
    system.flow("front/pay", 50, 0, 200_000);
    system.sim.runUntil(210_000);
    return system.answeredShare("front/home");
  });
  const [byCores = 1, byThreads = 0] = answered;
  expect(byCores).toBeLessThan(0.5);
  expect(byThreads).toBeGreaterThan(0.7);
});

test("The autoscaler stays between its minimum and maximum number of servers.", () => {
  const system = served(
    "a: {servers: 3, threads: 10, scaling: {by: threads, target: 50%, min: 2, max: 4, every: 10s, calm: 20s}, does: [wait: 100ms]}",
  );
  system.flow("a", 400, 0, 60_000);
  const sizes = [55, 200].map((seconds) => {
    system.sim.runUntil(seconds * 1000);
    return system.services.fleets[0]?.size;
  });
  expect(sizes).toEqual([4, 2]);
});

test.each([
  ["15s", [3, 7, 14, 28, 50]],
  // It grows at 5 s, 20 s, 35 s and 50 s.
  ["5s", [7, 14, 28, 50, 50]],
])(
  "With requested cores, a behavior and a check each %s, a service grows by at most 4 servers or twofold within 15 s.",
  (every, sizes) => {
    const { sim, services, flow } = served(
      `a: {servers: 3, threads: 50, cores: 1, scaling: {request: 500m, target: 60%, min: 3, max: 50, every: ${every}, up: {}}, does: [logic: 100ms]}`,
    );
    flow("a", 200, 0, 70_000);
    const seen = sizes.map((_, i) => {
      sim.runUntil(14_999 + 15_000 * i);
      return services.fleets[0]?.size;
    });
    // 60 % of 500m are 0.3 cores for each server, so that 20 cores in use need 67 servers.
    expect(seen).toEqual(sizes);
  },
);

test("An autoscaler with fixed steps adds servers at each check while the running servers are overloaded.", () => {
  const system = served(
    "a: {servers: 2, threads: 10, start: {takes: 25s}, scaling: {by: threads, target: 50%, min: 2, max: 40, add: 3, every: 10s, calm: 1min}, does: [wait: 100ms]}",
  );
  // 47 threads in use need ten servers. Five run after 35 s, eight after 45 s and eleven after 55 s.
  system.flow("a", 470, 0, 100_000);
  const sizes = [5, 15, 25, 35, 45, 55, 65, 75].map((seconds) => {
    system.sim.runUntil(seconds * 1000);
    return system.services.fleets[0]?.size;
  });
  expect(sizes).toEqual([2, 5, 8, 11, 14, 17, 17, 17]);
});

test("A fault of a whole service also affects servers added during it, and no server after it.", () => {
  const system = served("a: {servers: 2, threads: 9, does: [logic: 10ms]}");
  const { services, sim } = system;
  const effect = { slower: 5, delayMs: 0, failShare: 0, silentShare: 0 };
  const fault = { effect, groups: services.groupsOf(0) };
  services.faults.begin(fault);
  services.resize(0, 4);
  const times = () =>
    Array.from(services.servers.members[0] ?? [], (server) => services.servers.slower[server]);
  expect(times()).toEqual([5, 5, 5, 5]);
  services.faults.end(fault);
  expect(times()).toEqual([1, 1, 1, 1]);
  sim.runIdle();
});
