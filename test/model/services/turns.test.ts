import { expect, test } from "vitest";
import { ENDING_FAILED, ENDING_OK } from "../../../src/model/services/link.ts";
import { served } from "./served.ts";

test.each([
  ["thread", "a: {threads: 1, queue: 9, does: [logic: 10ms]}"],
  ["core of an event loop", "a: {threads: none, cores: 1, does: [logic: 10ms]}"],
  [
    "connection",
    "a: {threads: 9, does: [call: b], calls: {b: {pool: 1, whenFull: wait}}}\nb: {threads: 9, does: [wait: 10ms]}",
  ],
])("The next free %s goes to the task that has waited longest.", (_, services) => {
  const system = served(services);
  for (let user = 0; user < 5; user++) system.call("a", user);
  system.sim.runIdle();
  expect([...system.endedMs]).toEqual([0, 1, 2, 3, 4].map((user) => [user, 10 * (user + 1)]));
});

test("With two choices, each request goes to the less busy server.", () => {
  const system = served("a: {servers: 2, threads: none, choose: twoChoices, does: [wait: 1h]}");
  const { busy } = system.services.servers;
  let apart = 0;
  for (let i = 0; i < 100; i++) {
    system.call("a");
    apart = Math.max(apart, Math.abs((busy[0] as number) - (busy[1] as number)));
  }
  expect(apart).toBe(1);
});

test("An answer without the part of a failed optional service is degraded.", () => {
  const system = served(`
a: {threads: 9, does: [call: b], calls: {b: {whenFailed: goOn}}}
b: {threads: 9, does: [logic: 1ms]}`);
  const { failShare } = system.services.servers;
  system.call("a", 1);
  system.sim.runIdle();
  failShare.fill(1, 1);
  system.call("a", 2);
  system.sim.runIdle();
  expect([...system.degraded]).toEqual([2]);
});

test("The factors of two simultaneous faults multiply.", () => {
  const system = served("a: {threads: 9, does: [logic: 10ms]}");
  const { servers } = system.services;
  const [twice, thrice] = [2, 3].map((slower) => ({ slower, delayMs: 0, failShare: 0, silentShare: 0 }));
  const took = (user: number) => {
    const fromMs = system.sim.now;
    system.call("a", user);
    system.sim.runIdle();
    return system.sim.now - fromMs;
  };
  servers.impair(0, twice as NonNullable<typeof twice>);
  servers.impair(0, thrice as NonNullable<typeof thrice>);
  expect(took(1)).toBe(60);
  servers.mend(0, twice as NonNullable<typeof twice>);
  expect(took(2)).toBe(30);
});

test("A server that is removed during its start and added again starts anew.", () => {
  const system = served("a: {servers: 1, threads: 9, start: {takes: 10s}, does: [logic: 1ms]}");
  const [fleet] = system.services.fleets;
  fleet?.resize(2);
  system.sim.runUntil(5000);
  fleet?.resize(1);
  system.sim.runUntil(6000);
  fleet?.resize(2);
  system.sim.runUntil(15_999);
  expect(fleet?.serving).toBe(1);
  system.sim.runUntil(16_000);
  expect(fleet?.serving).toBe(2);
});

test("With a pool for each server, calls go to a dead server when the living one is busy, and fail at once.", () => {
  const system = served(`
a: {threads: 99, does: [call: b], calls: {b: {pool: 2, poolTo: server, whenFull: wait}}}
b: {servers: 2, threads: 99, choose: inTurn, does: [wait: 100ms]}`);
  const [dead = -1] = system.services.someServers(1);
  for (let user = 0; user < 5; user++) system.call("a", user);
  system.sim.runIdle();
  // Two calls go to each server. The fifth waits for a free connection.
  expect([...system.endedMs.values()]).toEqual([100, 100, 100, 100, 200]);
  system.services.loseServer(dead);
  const fromMs = system.sim.now;
  for (let user = 10; user < 20; user++) system.call("a", user);
  system.sim.runIdle();
  expect([system.endings[ENDING_OK], system.endings[ENDING_FAILED], system.sim.now - fromMs]).toEqual([
    7, 8, 100,
  ]);
  expect([system.services.tasks.size, system.services.audit()]).toEqual([0, []]);
});

test.each([
  ["threads: 100, cores: 1", undefined],
  ["threads: none, cores: 1", undefined],
  ["threads: 100, cores: 1", "a/lookup"],
])(
  "Work that waits for a core while a server is slow takes its usual time after that: %s, slow part %s",
  (terms, part) => {
    const system = served(`a: {${terms}, does: [{part: lookup, does: [logic: 10ms]}]}`);
    const slow = { slower: 10, delayMs: 0, failShare: 0, silentShare: 0, part };
    const { servers } = system.services;
    servers.impair(0, slow);
    for (let user = 0; user < 20; user++) system.call("a", user);
    system.sim.callAt(1000, () => servers.mend(0, slow));
    system.sim.runIdle();
    // A second at a tenth of the speed is 100 of 200 ms of work.
    expect(Math.abs(Math.max(...system.endedMs.values()) - 1100)).toBeLessThan(1);
  },
);
