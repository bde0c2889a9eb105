import { expect, test } from "vitest";
import { ENDING_LOST, ENDING_OK } from "../../../src/model/services/link.ts";
import { timeWithLimit } from "../../../src/scenario/services/cpu-limit.ts";
import { type Served, served } from "./served.ts";

const FROZEN = { slower: 1, delayMs: 0, failShare: 0, silentShare: 0, frozen: true };

/** Makes a call at each of these times, and returns when they end, to the microsecond [ms]. */
function endsOf({ sim, call, endedMs }: Served, ...atMs: readonly number[]): number[] {
  for (const [user, ms] of atMs.entries()) sim.callAt(ms, () => call("a", user));
  sim.runIdle();
  return atMs.map((_, user) => Number(endedMs.get(user)?.toFixed(3)));
}

test("With cores: 130m, 30 ms of work run for 13 ms, stand still until the next 100 ms, twice, and run for 4 ms.", () => {
  const system = served("a: {threads: 9, cores: 130m, does: [logic: 30ms]}");
  expect(endsOf(system, 0)).toEqual([204]);
  expect([...system.services.servers.throttled]).toEqual([2]);
  expect([...system.services.servers.periods]).toEqual([3]);
  // Cores in use are those that work: a server that stands still uses none.
  expect(system.services.servers.working.sumMs(0, 1000)).toBeCloseTo(30, 3);
});

test.each([
  [30, 0.13],
  [10, 0.05],
  [45, 0.6],
  [61, 0.6],
])("The time of %d ms of work with a CPU limit of %d is estimated without a simulation.", (workMs, cores) => {
  const system = served(`a: {threads: 9, cores: ${cores}, does: [logic: ${workMs}ms]}`);
  // One request in each second, a millisecond later in its period each time.
  const atMs = Array.from({ length: 100 }, (_, i) => 1001 * i + 0.5);
  const times = endsOf(system, ...atMs).map((endMs, i) => endMs - (atMs[i] as number));
  expect(timeWithLimit(workMs, cores)).toBeCloseTo(times.reduce((sum, ms) => sum + ms, 0) / 100, 1);
});

test("Work that is shorter than the limit for a period runs at full speed.", () => {
  expect(endsOf(served("a: {threads: 9, cores: 0.2, does: [logic: 4ms]}"), 0, 50)).toEqual([4, 54]);
});

test("Requests that come while a server stands still wait for its next period.", () => {
  const terms = (threads: string) => served(`a: {threads: ${threads}, cores: 0.5, does: [logic: 40ms]}`);
  // At 50 ms, 10 ms of the second request are done. From 100 ms on, it takes turns with the third.
  expect(endsOf(terms("9"), 0, 40, 60)).toEqual([40, 210, 220]);
  expect(endsOf(terms("none"), 0, 40, 60)).toEqual([40, 130, 220]);
});

test("Two cores with a limit of 1.2 work for 60 ms, or one for the whole time.", () => {
  const system = () => served("a: {threads: 9, cores: 1.2, does: [logic: 70ms]}");
  expect(endsOf(system(), 0, 0)).toEqual([110, 110]);
  expect(endsOf(system(), 0, 70)).toEqual([70, 140]);
});

test("A frozen server uses nothing of its limit.", () => {
  const system = served("a: {threads: 9, cores: 0.5, does: [logic: 60ms]}");
  const { servers } = system.services;
  system.sim.callAt(10, () => servers.impair(0, FROZEN));
  system.sim.callAt(130, () => servers.mend(0, FROZEN));
  // 10 ms are done in the first period, and 50 ms in the second.
  expect(endsOf(system, 0)).toEqual([180]);
});

test("A server that is lost while it stands still loses all its tasks, and comes back with an unused limit.", () => {
  const system = served("a: {threads: 9, cores: 0.5, does: [logic: 60ms]}");
  system.sim.callAt(80, () => system.services.loseServer(0));
  system.sim.callAt(90, () => system.services.restoreServer(0));
  expect(endsOf(system, 0, 70, 90)).toEqual([80, 80, 150]);
  expect([system.endings[ENDING_LOST], system.endings[ENDING_OK]]).toEqual([2, 1]);
  expect([system.services.tasks.size, system.services.audit()]).toEqual([0, []]);
  expect(system.services.servers.working.value[0]).toBe(0);
});

test("With a CPU limit of 2 on a node of 8 cores, a burst uses all 8 until it has had 200 ms of core time.", () => {
  const burst = (nodeCores: string) =>
    endsOf(served(`a: {threads: 50, cores: 2, ${nodeCores} does: [logic: 25ms]}`), ...new Array(16).fill(0));
  // They need 400 ms of core time, half of which they get in the next 100 ms.
  expect(burst("nodeCores: 8,").sort((a, b) => a - b)).toEqual(new Array(16).fill(125));
  expect(Math.max(...burst(""))).toBe(200);
});
