import { expect, test } from "vitest";
import { ENDING_LOST, ENDING_OK } from "../../../src/model/services/link.ts";
import { served } from "./served.ts";

const DB = `
web: {threads: 99, does: {read: [call: db/read], order: [call: db/order]}, calls: {db: {pool: 3, whenFull: wait}}}
db: {threads: none, does: {read: [wait: 10ms], order: [wait: 20ms]}}`;

/** Number of the kind db/order: kinds are numbered in the order of the file. */
const ORDER = 3;

function locked(fromMs: number, toMs: number) {
  const system = served(DB);
  system.sim.callAt(fromMs, () => system.services.setLock([ORDER], true));
  system.sim.callAt(toMs, () => system.services.setLock([ORDER], false));
  return system;
}

test("While a table is locked, queries that need it keep their connections, and those of other queries run out.", () => {
  const { sim, services, call, endedMs } = locked(100, 1000);
  // Two queries of the locked table leave one connection to the others, and a third takes that.
  for (const [user, atMs] of [90, 200, 300].entries()) sim.callAt(atMs, () => call("web/order", user));
  sim.callAt(350, () => call("web/read", 3));
  sim.callAt(400, () => call("web/order", 4));
  sim.callAt(450, () => call("web/read", 5));
  sim.runIdle();
  expect([...endedMs].sort(([a], [b]) => a - b)).toEqual([
    [0, 110],
    [1, 1020],
    [2, 1020],
    [3, 360],
    [4, 1020],
    [5, 1030],
  ]);
  expect([services.tasks.size, services.audit()]).toEqual([0, []]);
});

test("After two locks of a table, queries go on when both have ended.", () => {
  const { sim, services, call, endedMs } = locked(0, 500);
  sim.callAt(100, () => services.setLock([ORDER], true));
  sim.callAt(800, () => services.setLock([ORDER], false));
  sim.callAt(200, () => call("web/order", 0));
  sim.runIdle();
  expect(endedMs.get(0)).toBe(820);
});

test("A lost database loses the queries that wait for a lock.", () => {
  const { sim, services, call, endings } = locked(0, 500);
  sim.callAt(100, () => call("db/order"));
  sim.callAt(200, () => services.loseServer(1));
  sim.callAt(300, () => services.restoreServer(1));
  sim.callAt(400, () => call("db/order"));
  sim.runIdle();
  expect([endings[ENDING_LOST], endings[ENDING_OK], services.tasks.size, services.audit()]).toEqual([
    1,
    1,
    0,
    [],
  ]);
});

test("A query whose caller gives up with cancel: true waits no longer for a lock.", () => {
  const { sim, services, call } = served(`
web: {threads: 99, does: [call: db/order], calls: {db: {timeout: 100ms, cancel: true}}}
db: {threads: 5, does: {read: [wait: 10ms], order: [wait: 20ms]}}`);
  services.setLock([2], true);
  call("web");
  sim.runIdle();
  expect(services.servers.held.value[1]).toBe(0);
  services.setLock([2], false);
  sim.runIdle();
  expect([services.tasks.size, services.audit()]).toEqual([0, []]);
});
