import { expect, test } from "vitest";
import { ENDING_FAILED, ENDING_LOST, ENDING_OK } from "../../../src/model/services/link.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { type Served, served } from "./served.ts";

const answeredShare = ({ endings }: Served) =>
  (endings[ENDING_OK] as number) / endings.reduce((sum, count) => sum + count, 0);

test.each([
  ["random", "", 0.94, 0.96],
  ["twoChoices", "", 0, 0.91],
  ["twoChoices", "health: {every: 1s}, ", 0.99, 1],
  // With the default interval of 10 s, the server is detected later.
  ["twoChoices", "health: {}, ", 0.98, 1],
])(
  "If 1 of 20 servers rejects everything, then with the choice %s and {%s} between %d and %d of the requests are answered.",
  (choose, health, min, max) => {
    const system = served(
      `a: {servers: 20, threads: 10, ${health}choose: ${choose}, does: [logic: {exponential: 50ms}]}`,
    );
    system.services.servers.failShare[0] = 1;
    system.flow("a", 3000, 0, 300_000);
    system.sim.runUntil(300_000);
    expect(answeredShare(system)).toBeGreaterThan(min);
    expect(answeredShare(system)).toBeLessThan(max);
  },
);

test("A server is taken out after three failures in a row, and returns after one success.", () => {
  const system = served("a: {servers: 4, threads: 1, health: {every: 1s}, does: [logic: 1ms]}");
  const { servers } = system.services;
  const asked = () => (servers.open[0] as number[]).length;
  system.services.loseServer(2);
  system.sim.runUntil(2700);
  expect(asked()).toBe(4);
  system.sim.runUntil(2800);
  expect(servers.open[0]).toEqual([0, 1, 3]);
  system.services.restoreServer(2);
  system.sim.runUntil(3800);
  expect(asked()).toBe(4);
});

test("A success between failures keeps a server in service.", () => {
  const system = served("a: {servers: 4, threads: 1, health: {every: 1s}, does: [logic: 1ms]}");
  // Server 2 is checked at 0.75 s, 1.75 s and so on. It fails four of five checks, but never three in a row.
  system.services.loseServer(2);
  system.sim.runUntil(2000);
  system.services.restoreServer(2);
  system.sim.runUntil(3000);
  system.services.loseServer(2);
  system.sim.runUntil(5000);
  expect(system.services.servers.open[0]).toEqual([0, 1, 2, 3]);
  system.sim.runUntil(6000);
  expect(system.services.servers.open[0]).toEqual([0, 1, 3]);
});

test("Failed calls take a server out only after the configured number in a row.", () => {
  const system = served(
    "a: {servers: 2, threads: 9, choose: inTurn, health: {answeredBy: nobody, passive: {failures: 3}}, does: [logic: 1ms]}",
  );
  const { failShare, open } = system.services.servers;
  // Every second call goes to server 0.
  const callIt = (outcomes: readonly number[]) => {
    for (const fails of outcomes) {
      failShare[0] = fails;
      system.call("a");
      system.call("a");
      system.sim.runUntil(system.sim.now + 10);
    }
    return open[0];
  };
  expect(callIt([1, 1, 0, 1, 1])).toEqual([0, 1]);
  expect(callIt([1])).toEqual([1]);
});

test("Health checks that need a thread take busy servers out, which overloads the remaining servers.", () => {
  const out = (answeredBy: string) => {
    const system = served(
      `a: {servers: 10, threads: 4, queue: 1k, choose: random, health: {every: 1s, outMax: 50%, answeredBy: ${answeredBy}}, does: [logic: {exponential: 50ms}]}`,
    );
    system.flow("a", 850, 0, 60_000);
    system.services.servers.slower[0] = 4;
    system.services.servers.slower[1] = 4;
    system.sim.runUntil(60_000);
    return system.services.checks[0]?.outNow ?? 0;
  };
  expect(out("others")).toBe(0);
  expect(out("threads")).toBeGreaterThanOrEqual(5);
});

test.each([
  ["all get requests", "outMax: 50%", 3, [0, 1, 2, 3]],
  ["none does where the balancer is of that kind", "outMax: 50%, whenMore: askNone", 3, []],
  ["that is, when all fail", "", 4, [0, 1, 2, 3]],
  ["and no sooner", "", 3, [3]],
])("When more servers fail their checks than may be out, %s.", (_, terms, lost, open) => {
  const system = served(`a: {servers: 4, threads: 1, health: {every: 1s, ${terms}}, does: [logic: 1ms]}`);
  for (let server = 0; server < lost; server++) system.services.loseServer(server);
  system.sim.runUntil(10_000);
  expect(system.services.servers.open[0]).toEqual(open);
});

test("A server with a failed call gets no calls for 10 s, and then none again after its next failure.", () => {
  const system = served(
    "a: {servers: 20, threads: 10, health: {answeredBy: nobody, passive: {}}, does: [logic: 1ms]}",
  );
  system.services.servers.failShare[0] = 1;
  system.flow("a", 3000, 0, 100_000);
  system.sim.runIdle();
  // One failure every 10 s, plus the time until the server's next turn.
  expect(system.endings[ENDING_FAILED]).toBe(10);
});

test("A lost server gets no calls for a while after a call that fails on it.", () => {
  const system = served(
    "a: {servers: 20, threads: 10, health: {answeredBy: nobody, passive: {}}, does: [logic: 1ms]}",
  );
  system.services.loseServer(0);
  system.flow("a", 3000, 0, 100_000);
  system.sim.runUntil(100_000);
  expect(system.endings[ENDING_LOST]).toBe(10);
});

test("If a caller is lost before its retry, no server is taken out of service for this retry.", () => {
  const system = served(`
a: {threads: 10, health: {answeredBy: nobody}, does: [call: b], calls: {b: {timeout: 100ms, retries: 1, retryPause: 1s}}}
b: {threads: 10, health: {answeredBy: nobody, passive: {rest: 1min}}, does: [wait: 1s]}
c: {servers: 2, threads: 10, health: {answeredBy: nobody}, does: [wait: 50ms]}`);
  system.call("a");
  // This call reuses the record of the first one after its timeout.
  system.call("c");
  system.sim.callAt(200, () => system.services.loseServer(system.services.someServers(0)[0] as number));
  system.sim.runUntil(10_000);
  expect(system.services.links.find(({ name }) => name === "a > b")?.tries).toBe(1);
  expect(system.services.servers.open.map(({ length }) => length)).toEqual([1, 1, 2]);
});

test("A server that fails a liveness probe loses its tasks, and returns after its start time.", () => {
  const system = served(
    "a: {servers: 2, threads: 1, start: {takes: 5s}, health: {every: 1s, timeout: 100ms, failures: 2, answeredBy: threads, restart: true}, does: [wait: 1h]}",
  );
  system.call("a", 7);
  system.sim.runUntil(1599);
  expect(system.endings[ENDING_LOST]).toBe(0);
  system.sim.runUntil(1600);
  expect(system.endedMs.get(7)).toBe(1600);
  expect(system.endings[ENDING_LOST]).toBe(1);
  const { state } = system.services.servers;
  system.sim.runUntil(6599);
  expect(state).toEqual(["recovering", "running"]);
  system.sim.runUntil(6600);
  expect(state[0]).toBe("running");
});

test("If health checks depend on another service, an outage of that service takes all servers out.", () => {
  const system = served(`
store: {servers: 4, threads: 9, health: {every: 1s, timeout: 100ms, failures: 1, needs: members, whenMore: askNone}, does: [logic: 1ms]}
members: {threads: 9, does: [logic: 1ms]}`);
  const { servers, links } = system.services;
  system.sim.runUntil(10_050);
  expect(links.find(({ name }) => name === "store > members")?.calls).toBe(40);
  expect(servers.open[0]).toHaveLength(4);
  const [members = -1] = system.services.someServers(1);
  servers.silentShare[members] = 1;
  system.sim.runUntil(11_200);
  expect(servers.open[0]).toEqual([]);
  servers.silentShare[members] = 0;
  system.sim.runUntil(13_000);
  expect(servers.open[0]).toHaveLength(4);
});

test("A health check can need a service that writes into a database.", async () => {
  const { totals } = await run(
    scenarioOf(`
version: 1
name: checks that write
defaults: neutral
run: {to: 10s, scale: 1/1}
client: {retries: 0}
traffic: {look: {background: [{from: 0s, to: 10s, rate: 20/s}]}}
requests: {look: {does: [call: web]}}
services:
  web: {threads: 9, does: [logic: 1ms], health: {every: 1s, needs: db}}
  db: {threads: 9, does: [write: 1]}
`),
  );
  expect(totals.look?.answered.full).toBe(totals.look?.offered);
});

test.each([
  ["", 1],
  ["timeouts: false", 2],
])("A silent server gets no more calls if the balancer counts timeouts: passive {%s}.", (passive, open) => {
  const system = served(`
a: {threads: 100, does: [call: b], calls: {b: {timeout: 100ms}}}
b: {servers: 2, threads: 100, health: {answeredBy: nobody, passive: {${passive}}}, does: [logic: 1ms]}`);
  const [silent = -1] = system.services.someServers(1);
  system.services.servers.silentShare[silent] = 1;
  system.flow("a", 100, 0, 5000);
  system.sim.runUntil(5000);
  expect(system.services.servers.open[1]).toHaveLength(open);
});

test.each([
  ["askAll", 2],
  ["askNone", 10],
])(
  "With a pool to each server, a server that is out gets the calls that find no other connection, unless the balancer never fails open: %s.",
  (whenMore, answered) => {
    const system = served(`
a: {threads: 99, does: [call: b], calls: {b: {pool: 2, poolTo: server, whenFull: wait}}}
b: {servers: 2, threads: 99, health: {every: 1s, whenMore: ${whenMore}}, does: [wait: 100ms]}`);
    system.services.loseServer(system.services.someServers(1)[0] as number);
    system.sim.runUntil(5000);
    for (let user = 0; user < 10; user++) system.call("a");
    system.sim.runUntil(6000);
    expect(system.endings[ENDING_OK]).toBe(answered);
  },
);

test("While all servers are out, `askNone` also fails the calls that have a pool to each server.", () => {
  const system = served(`
a: {threads: 99, does: [call: b], calls: {b: {pool: 2, poolTo: server, whenFull: wait}}}
b: {servers: 2, threads: 99, health: {every: 1s, needs: c, whenMore: askNone}, does: [wait: 100ms]}
c: {threads: 99, does: [wait: 1ms]}`);
  system.services.loseServer(system.services.someServers(2)[0] as number);
  system.sim.runUntil(5000);
  system.call("a", 7);
  system.sim.runUntil(6000);
  expect([system.endings[ENDING_FAILED], system.endedMs.get(7)]).toEqual([1, 5000]);
});
