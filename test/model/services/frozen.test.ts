import { expect, test } from "vitest";
import { ENDING_LOST, ENDING_OK, ENDING_TIMED_OUT } from "../../../src/model/services/link.ts";
import { type Served, served } from "./served.ts";

const STILL = { slower: 1, delayMs: 0, failShare: 0, silentShare: 0, frozen: true };

/** Freezes the only server of the last service between two times [ms]. */
function freeze({ sim, services }: Served, fromMs: number, toMs: number): void {
  const { servers } = services;
  const last = servers.count - 1;
  sim.callAt(fromMs, () => servers.impair(last, STILL));
  sim.callAt(toMs, () => servers.mend(last, STILL));
}

test("A frozen server keeps the tasks that arrive, and does them later.", () => {
  const system = served("a: {threads: 1, does: [wait: 10ms]}");
  freeze(system, 100, 1000);
  for (const atMs of [95, 200, 300]) system.sim.callAt(atMs, () => system.call("a", atMs));
  system.sim.runIdle();
  // The first task's wait is over before the server continues.
  expect([...system.endedMs]).toEqual([
    [95, 1000],
    [200, 1010],
    [300, 1020],
  ]);
  expect([system.services.tasks.size, system.services.audit()]).toEqual([0, []]);
});

test.each([
  ["threads: none, cores: 1", [1060, 1160]],
  ["threads: 9, cores: 1", [1160, 1160]],
  ["threads: 9", [1060, 1060]],
])("Work on a core goes on where it stood: %s.", (terms, ends) => {
  const system = served(`a: {${terms}, does: [logic: 100ms]}`);
  freeze(system, 40, 1000);
  for (const user of [0, 1]) system.call("a", user);
  system.sim.runIdle();
  expect([0, 1].map((user) => system.endedMs.get(user))).toEqual(ends);
});

test("A frozen server that is lost also loses the tasks that it kept.", () => {
  const system = served("a: {threads: 1, cores: 1, does: [logic: 10ms, wait: 10ms]}");
  freeze(system, 5, 1000);
  for (const user of [0, 1, 2]) system.call("a", user);
  system.sim.callAt(50, () => system.call("a", 3));
  system.sim.callAt(100, () => system.services.loseServer(0));
  system.sim.callAt(500, () => system.services.restoreServer(0));
  system.sim.callAt(2000, () => system.call("a", 4));
  system.sim.runIdle();
  expect([system.endings[ENDING_LOST], system.endings[ENDING_OK], system.endedMs.get(4)]).toEqual([
    4, 1, 2020,
  ]);
  expect([system.services.tasks.size, system.services.audit()]).toEqual([0, []]);
});

test("A frozen server later does the tasks whose callers have given up, too.", () => {
  const system = served(`
a: {threads: 99, does: [call: b], calls: {b: {timeout: 50ms}}}
b: {threads: 1, does: [wait: 10ms]}`);
  freeze(system, 0, 1000);
  for (let user = 0; user < 20; user++) system.sim.callAt(100 + user, () => system.call("a", user));
  system.sim.runUntil(1100);
  expect(system.services.servers.held.value[1]).toBe(1);
  system.sim.runUntil(1201);
  expect([system.services.servers.held.value[1], system.services.tasks.size]).toEqual([0, 0]);
});

test.each([
  ["50ms", 0],
  ["5s", 17],
])("After a freeze, a refusal counts only if its caller still waits: timeout %s.", (timeout, refused) => {
  const system = served(`
a: {threads: 99, does: [call: b], calls: {b: {timeout: ${timeout}}}}
b: {threads: 1, queue: 2, does: [wait: 10ms]}`);
  freeze(system, 0, 1000);
  for (let user = 0; user < 20; user++) system.sim.callAt(100 + user, () => system.call("a", user));
  system.sim.runIdle();
  expect(system.services.servers.refused[1]).toBe(refused);
});

test.each([
  ["cancel: true", 100],
  ["cancel: false", 10_000],
])(
  "With %s a query takes its connection for %d ms, when its caller gives up after 100 ms.",
  (cancel, heldMs) => {
    const system = served(`
a: {threads: 9, does: [call: b], calls: {b: {timeout: 100ms, ${cancel}}}}
b: {threads: 1, does: [wait: 10s]}`);
    system.call("a");
    system.sim.runIdle();
    expect(system.services.links.find(({ name }) => name === "a > b")?.endings[ENDING_TIMED_OUT]).toBe(1);
    expect(system.services.servers.held.sumMs(1, system.sim.now)).toBe(heldMs);
    expect([system.services.tasks.size, system.services.audit()]).toEqual([0, []]);
  },
);
