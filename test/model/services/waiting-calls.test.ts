import { range } from "d3-array";
import { expect, test } from "vitest";
import { ENDING_FAILED, ENDING_OK } from "../../../src/model/services/link.ts";
import { served } from "./served.ts";

const FAILING = { slower: 1, delayMs: 0, failShare: 1, silentShare: 0 };

/** Makes calls at once, through one connection to a service that takes 100 ms. */
function queued(calls: number, terms = "") {
  const system = served(`
web: {threads: none, does: [call: api], calls: {api: {pool: 1, whenFull: wait, ${terms}}}}
api: {servers: 1, threads: none, does: [wait: 100ms]}`);
  for (const user of range(calls)) system.call("web", user);
  const [server = 0] = system.services.someServers(1);
  return { ...system, server, pool: system.services.linkOf("web", "api")?.pool };
}

test.each(["", "retries: 1", "breaker: {inARow: 1}"])(
  "Any number of waiting calls can fail at one instant: {%s}.",
  (terms) => {
    const { sim, services, endings, server } = queued(10_000, terms);
    sim.runUntil(150);
    services.loseServer(server);
    expect([endings[ENDING_OK], endings[ENDING_FAILED]]).toEqual([1, 9999]);
    expect(services.audit()).toEqual([]);
  },
);

test("The retry of a call that fails as it wakes does not overtake waiting calls.", () => {
  const { sim, services, call, endedMs } = served(`
web: {threads: none, does: [call: api], calls: {api: {pool: 1, whenFull: wait, retries: 1}}}
api: {servers: 2, threads: none, does: [wait: 100ms]}`);
  services.servers.impair(services.someServers(1)[1] as number, FAILING);
  for (const user of range(3)) call("web", user);
  sim.runUntil(250);
  expect(endedMs.get(2)).toBe(200);
});

test.each([
  ["poolTimeout: 150ms", [100, 200, 150], 1],
  ["poolTimeout: 150ms, retries: 1", [100, 200, 300], 1],
  ["poolTimeout: 250ms", [100, 200, 300], 0],
])("`poolTimeout` ends only the attempts that still wait: {%s}.", (terms, endsMs, turnedAway) => {
  const { sim, services, endedMs, pool } = queued(3, terms);
  sim.runIdle();
  expect(range(3).map((user) => endedMs.get(user))).toEqual(endsMs);
  expect(pool?.turnedAway).toBe(turnedAway);
  expect(services.tasks.size).toBe(0);
});

test("A call leaves the pool's queue when its caller gives up.", () => {
  const { sim, services, call, pool } = queued(1);
  services.linkOf("web", "api")?.change({ timeoutMs: 10 });
  call("web", 1);
  expect(pool?.waiting.value[0]).toBe(1);
  sim.runUntil(20);
  expect(pool?.waiting.value[0]).toBe(0);
});

test.each([
  ["server", 110],
  ["shard", 200],
])("With a pool to each %s and a server added at 10 ms, a waiting call ends at %i ms.", (to, endMs) => {
  const { sim, services, endedMs } = queued(2, `poolTo: ${to}`);
  sim.callAt(10, () => services.resize(1, 2));
  sim.runIdle();
  expect(endedMs.get(1)).toBe(endMs);
});

test.each([
  { cancel: true, threads: 0, tries: 1 },
  { cancel: false, threads: 1, tries: 2 },
])("Only a known deadline ends the pause before a retry: %o.", ({ cancel, threads, tries }) => {
  const { sim, services, call } = served(`
web: {threads: 1, does: [call: api], calls: {api: {timeout: 500ms, cancel: ${cancel}}}}
api: {threads: 1, does: [call: store], calls: {store: {retries: 1, retryPause: 4s}}}
store: {threads: 1, does: [wait: 10ms]}`);
  services.servers.impair(services.someServers(2)[0] as number, FAILING);
  call("web");
  sim.runUntil(501);
  expect(services.servers.held.value[1]).toBe(threads);
  sim.runIdle();
  expect(services.linkOf("api", "store")?.tries).toBe(tries);
  expect(services.audit()).toEqual([]);
});
