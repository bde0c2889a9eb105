import { expect, test } from "vitest";
import { served } from "./served.ts";

const SLOW = { slower: 1, delayMs: 1000, failShare: 0, silentShare: 0 };

/** A service that calls one of two servers, the second of which takes a second longer. */
function shop(terms: string) {
  const system = served(`
web: {threads: none, does: [call: store], calls: {store: {${terms}}}}
store: {servers: 2, threads: none, does: [wait: 10ms]}
`);
  const { services, sim, call, endedMs } = system;
  const slow = services.servers.members[1]?.[1] as number;
  services.servers.impair(slow, SLOW);
  return {
    ...system,
    tookMs: (calls: number) => {
      for (let user = 0; user < calls; user++) sim.callAt(10_000 * user, () => call("web", user));
      sim.runIdle();
      return Array.from({ length: calls }, (_, user) => (endedMs.get(user) ?? 0) - 10_000 * user);
    },
  };
}

test("A hedged call has the first answer of two servers: min(slow, hedge + fast).", () => {
  expect(
    shop("")
      .tookMs(2)
      .sort((a, b) => a - b),
  ).toEqual([10, 1010]);
  const hedged = shop("hedge: 50ms");
  for (const ms of hedged.tookMs(20)) expect([10, 60]).toContain(ms);
  expect(hedged.services.audit()).toEqual([]);
});

test("A hedge that never comes changes nothing, and a call still ends at its timeout.", () => {
  expect(
    shop("hedge: 5s")
      .tookMs(2)
      .sort((a, b) => a - b),
  ).toEqual([10, 1010]);
  const { tookMs, services, endings } = shop("hedge: 50ms, timeout: 55ms");
  for (const ms of tookMs(20)) expect([10, 55]).toContain(ms);
  expect(endings.reduce((sum, count) => sum + (count ?? 0), 0)).toBe(20);
  expect(services.audit()).toEqual([]);
});

test.each([true, false])("Both attempts return their threads after a freeze, with cancel: %s.", (cancel) => {
  const { sim, services, call } = served(`
web: {threads: none, does: [call: db], calls: {db: {hedge: 20ms, timeout: 5s, cancel: ${cancel}}}}
db: {servers: 1, threads: 2, does: [wait: 100ms]}`);
  const freeze = { slower: 1, delayMs: 0, failShare: 0, silentShare: 0, frozen: true };
  call("web");
  sim.callAt(50, () => services.servers.impair(1, freeze));
  sim.callAt(500, () => services.servers.mend(1, freeze));
  sim.runIdle();
  expect([services.servers.busy[1], services.audit()]).toEqual([0, []]);
});
