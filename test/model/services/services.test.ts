import { expect, test } from "vitest";
import { CallContext } from "../../../src/model/services/call-context.ts";
import {
  ENDING_FAILED,
  ENDING_LOST,
  ENDING_NO_CONNECTION,
  ENDING_OK,
  ENDING_REFUSED,
  ENDING_STOPPED,
  ENDING_TIMED_OUT,
} from "../../../src/model/services/link.ts";
import { type Served, served } from "./served.ts";

const link = ({ services }: Served, name: string) => {
  const found = services.links.find((link) => link.name === name);
  if (found === undefined) throw new Error(`no link ${name}`);
  return found;
};
const serversOf = ({ services }: Served, name: string) =>
  services.servers.members[
    services.firstGroup[services.graph.services.findIndex((service) => service.name === name)] as number
  ] as number[];

test("A slow service makes its caller's other requests fail, because it blocks the caller's threads.", () => {
  const system = served(`
front: {threads: 4, queue: 0, does: {home: [logic: 10ms], report: [logic: 10ms, call: slow]}}
slow: {threads: none, does: [wait: 5s]}`);
  for (let i = 0; i < 4; i++) system.call("front/report", i);
  system.sim.runUntil(1000);
  system.call("front/home", 10);
  expect(system.endings[ENDING_REFUSED]).toBe(1);
  system.sim.runUntil(6000);
  system.call("front/home", 11);
  system.sim.runIdle();
  expect(system.endings).toEqual([5, 1, 0, 0, 0, 0, 0]);
});

test("A server without a thread limit answers other requests while it waits.", () => {
  const system = served(`
front: {threads: none, does: {home: [logic: 10ms], report: [call: slow]}}
slow: {threads: none, does: [wait: 5s]}`);
  for (let i = 0; i < 100; i++) system.call("front/report", i);
  system.call("front/home", 100);
  system.sim.runUntil(10);
  expect(system.endings[ENDING_OK]).toBe(1);
});

test("Threads share cores: 20 ms of work take 20 ms, and 40 ms for two tasks.", () => {
  const system = served("a: {threads: 100, cores: 1, does: [logic: 20ms, wait: 100ms]}");
  system.call("a", 1);
  system.sim.runIdle();
  system.call("a", 2);
  system.call("a", 3);
  system.sim.runIdle();
  expect([1, 2, 3].map((user) => system.endedMs.get(user))).toEqual([120, 260, 260]);
});

test("A request is rejected at once if the queue is full.", () => {
  const system = served("a: {threads: 2, queue: 3, does: [logic: 10ms]}");
  for (let i = 0; i < 7; i++) system.call("a", i);
  expect(system.endings[ENDING_REFUSED]).toBe(2);
  system.sim.runIdle();
  expect([...system.endedMs.values()]).toEqual([0, 0, 10, 10, 20, 20, 30]);
});

test("Parallel calls take as long as the slowest, and fail if one of them fails.", () => {
  const system = served(`
a: {threads: 9, does: [all: [{call: b}, {call: c}, {call: b, times: 2}], logic: 1ms]}
b: {threads: 9, does: [logic: 10ms]}
c: {threads: 9, does: [logic: 30ms]}`);
  system.call("a", 1);
  system.sim.runIdle();
  expect(system.endedMs.get(1)).toBe(31);
  expect(link(system, "a > b").calls).toBe(3);
  system.services.servers.failShare[serversOf(system, "b")[0] as number] = 1;
  system.call("a", 2);
  system.sim.runIdle();
  expect(system.endings[ENDING_FAILED]).toBe(1);
  expect(system.endedMs.get(2)).toBe(61);
});

test("An average of 2.9 calls is two or three consecutive calls.", () => {
  const system = served(`
a: {threads: none, does: [{call: b, times: 2.9}]}
b: {threads: none, does: [logic: 10ms]}`);
  for (let i = 0; i < 10_000; i++) system.call("a", i);
  system.sim.runIdle();
  expect(link(system, "a > b").calls / 10_000).toBeCloseTo(2.9, 1);
  expect(new Set(system.endedMs.values())).toEqual(new Set([20, 30]));
});

test("After a timeout the caller starts the call again, while the server continues with the first try.", () => {
  const system = served(`
a: {threads: 9, does: [call: b], calls: {b: {timeout: 100ms, retries: 2, retryPause: 0s}}}
b: {threads: 9, does: [logic: 250ms]}`);
  system.call("a", 1);
  system.sim.runIdle();
  expect(system.endedMs.get(1)).toBe(300);
  expect(link(system, "a > b").endings[ENDING_TIMED_OUT]).toBe(3);
  expect(system.services.servers.working.sumMs(1, 1000)).toBe(750);
  expect(system.services.tasks.size).toBe(0);
});

test("With cancel, a service stops at its next step, gives up its own calls, and skips cancelled tasks in its queue.", () => {
  const system = served(`
a: {threads: 9, does: [call: b], calls: {b: {timeout: 100ms, cancel: true}}}
b: {threads: 1, does: [logic: 60ms, call: c, logic: 60ms], calls: {c: {timeout: 10s}}}
c: {threads: none, does: [wait: 500ms]}`);
  system.call("a", 1);
  system.call("a", 2);
  system.sim.runUntil(99);
  expect(system.services.servers.held.value[1]).toBe(1);
  system.sim.runUntil(100);
  expect(system.services.servers.held.value[1]).toBe(0);
  expect(system.endings[ENDING_FAILED]).toBe(2);
  system.sim.runIdle();
  expect(system.services.servers.working.sumMs(1, 1000)).toBe(60);
  expect(system.services.tasks.size).toBe(0);
});

test("With a full pool, calls fail at once or wait, and the wait counts towards the timeout.", () => {
  const text = (whenFull: string) => `
a: {threads: 9, does: [call: b], calls: {b: {timeout: 150ms, pool: 1, whenFull: ${whenFull}}}}
b: {threads: 9, does: [logic: 100ms]}`;
  const ends = (whenFull: string) => {
    const system = served(text(whenFull));
    for (let i = 0; i < 3; i++) system.call("a", i);
    system.sim.runIdle();
    const { endings } = link(system, "a > b");
    return [
      endings[ENDING_OK],
      endings[ENDING_NO_CONNECTION],
      endings[ENDING_TIMED_OUT],
      system.endedMs.get(2),
    ];
  };
  expect(ends("fail")).toEqual([1, 2, 0, 0]);
  expect(ends("wait")).toEqual([1, 0, 2, 150]);
});

test("Each server has a pool for each shard, so a slow shard leaves the connections to other shards free.", () => {
  const system = served(`
a: {servers: 2, threads: 100, does: [call: b], calls: {b: {pool: 3, whenFull: fail}}}
b: {shards: 4, threads: 100, does: [logic: 100ms]}`);
  for (let i = 0; i < 400; i++) system.call("a", i);
  expect(system.services.servers.held.value.slice(1)).toEqual(Float64Array.of(6, 6, 6, 6));
});

test("A circuit breaker stops the calls to a shard when half of them fail, and lets one through after its pause.", () => {
  const system = served(`
a: {threads: none, does: [call: b], calls: {b: {breaker: {minCalls: 10, open: 5s}}}}
b: {shards: 2, threads: none, does: [logic: 1ms]}`);
  const [bad = -1] = serversOf(system, "b");
  system.services.servers.failShare[bad] = 1;
  for (let i = 0; i < 200; i++) system.call("a", i);
  system.sim.runUntil(100);
  const { endings } = link(system, "a > b");
  expect(endings[ENDING_FAILED]).toBe(10);
  expect(endings[ENDING_OK]).toBeGreaterThan(80);
  expect(endings[ENDING_STOPPED]).toBe(190 - (endings[ENDING_OK] as number));
  system.services.servers.failShare[bad] = 0;
  system.sim.runUntil(5001);
  const stopped = endings[ENDING_STOPPED];
  for (let i = 0; i < 50; i++) {
    system.call("a", i);
    system.sim.runUntil(system.sim.now + 10);
  }
  expect(endings[ENDING_STOPPED]).toBe(stopped);
});

test("A retry budget of 10 % allows one retry for ten calls, after an initial reserve of ten.", () => {
  const system = served(`
a: {threads: none, does: [call: b], calls: {b: {retries: 1, retryBudget: 10%}}}
b: {threads: none, does: [logic: 1ms]}`);
  system.services.servers.failShare[serversOf(system, "b")[0] as number] = 1;
  for (let i = 0; i < 1000; i++) system.call("a", i);
  expect(link(system, "a > b").tries).toBe(1000 + 110 - 1);
});

test("With whenFailed: goOn, a service answers after all tries of a call have failed.", () => {
  const system = served(`
a: {threads: 9, does: [call: b, logic: 1ms], calls: {b: {timeout: 10ms, whenFailed: goOn}}}
b: {threads: 9, does: [logic: 1s]}`);
  system.call("a", 1);
  system.sim.runIdle();
  expect(system.endings[ENDING_OK]).toBe(1);
  expect(system.endedMs.get(1)).toBe(11);
});

test("Network time blocks a thread of the caller, but not of the called service.", () => {
  const system = served(`
a: {threads: 9, does: [{call: b, times: 30}], calls: {b: {network: 60ms}}}
b: {threads: 9, does: [logic: 1ms]}`);
  system.call("a", 1);
  system.sim.runIdle();
  expect(system.endedMs.get(1)).toBe(30 * 61);
  expect(system.services.servers.held.sumMs(1, 5000)).toBeCloseTo(30, 6);
});

test("A lost server fails all its tasks, rejects calls, and returns idle.", () => {
  const system = served(`
a: {threads: 9, does: [call: b], calls: {b: {timeout: 10s}}}
b: {threads: 2, cores: 1, does: [logic: 100ms, call: c]}
c: {threads: none, does: [wait: 1s]}`);
  const [server = -1] = serversOf(system, "b");
  for (let i = 0; i < 4; i++) system.call("a", i);
  system.sim.runUntil(150);
  system.services.loseServer(server);
  expect(link(system, "a > b").endings[ENDING_LOST]).toBe(4);
  system.call("a", 5);
  expect(link(system, "a > b").endings[ENDING_LOST]).toBe(5);
  system.services.restoreServer(server);
  system.call("a", 6);
  system.sim.runIdle();
  expect(system.endedMs.get(6)).toBe(1250);
  expect(system.endings).toEqual([1, 0, 0, 0, 0, 0, 5]);
  expect(system.services.servers.held.value).toEqual(Float64Array.of(0, 0, 0));
  expect(system.services.tasks.size).toBe(0);
});

test("A silent server never answers: callers wait for their timeout, or forever.", () => {
  const system = served(`
a: {threads: 9, does: {patient: [call: b], brisk: [call: c]}, calls: {c: {timeout: 50ms}}}
b: {threads: 9, does: [logic: 1ms]}
c: {threads: 9, does: [logic: 1ms]}`);
  for (const name of ["b", "c"])
    system.services.servers.silentShare[serversOf(system, name)[0] as number] = 1;
  system.call("a/patient", 1);
  system.call("a/brisk", 2);
  system.sim.runUntil(1e6);
  expect(system.endedMs).toEqual(new Map([[2, 50]]));
  expect(system.services.servers.held.value[0]).toBe(1);
});

test("A balancer chooses servers in turn, at random, or the less busy of two.", () => {
  const spread = (choose: string) => {
    const system = served(`a: {servers: 10, threads: none, choose: ${choose}, does: [logic: 1s]}`);
    for (let i = 0; i < 1000; i++) system.call("a", i);
    return Math.max(...system.services.servers.busy);
  };
  expect(spread("inTurn")).toBe(100);
  expect(spread("twoChoices")).toBeLessThan(105);
  expect(spread("random")).toBeGreaterThan(105);
});

test("Tasks that need no time do not cause deep recursion.", () => {
  const system = served(`
a: {threads: 1, queue: 1M, does: [logic: 1ms, {part: rare, share: 0%, does: [logic: 1ms]}]}
b: {threads: 1, queue: 1M, does: [{call: c, times: 1000}]}
c: {threads: 1, queue: 1M, does: [{part: rare, share: 0%, does: [logic: 1ms]}]}`);
  for (let i = 0; i < 100; i++) system.call("b", i);
  system.sim.runIdle();
  expect(system.endings[ENDING_OK]).toBe(100);
});

test("The deadline of an answered call does not end another call.", () => {
  const system = served(`
a: {threads: 9, does: [call: b], calls: {b: {timeout: 100ms, cancel: true}}}
b: {threads: 9, does: [call: c, logic: 10ms], calls: {c: {timeout: 1s, retries: 1, retryPause: 200ms}}}
c: {threads: none, does: [logic: 20ms]}`);
  system.call("a", 1);
  system.sim.runUntil(90);
  system.call("a", 2);
  system.sim.runIdle();
  expect(system.endings).toEqual([2, 0, 0, 0, 0, 0, 0]);
  expect([system.endedMs.get(1), system.endedMs.get(2), system.services.tasks.size]).toEqual([30, 120, 0]);
  expect(system.services.audit()).toEqual([]);
});

test("Two calls with the same deadline end once each.", () => {
  const system = served("a: {threads: none, does: [logic: 10ms]}");
  system.services.call(0, 1, 1, 0, { ...new CallContext(), untilMs: 15 });
  system.sim.runUntil(12);
  system.services.call(0, 1, 1, 0, { ...new CallContext(), untilMs: 15 });
  system.sim.runIdle();
  expect(system.endings).toEqual([1, 0, 1, 0, 0, 0, 0]);
  expect(system.services.audit()).toEqual([]);
});

test("If the queue is full, the server rejects a request, or drops it without an answer.", () => {
  const ended = (whenFull: string) => {
    const system = served(`
user: {threads: none, does: [call: a], calls: {a: {timeout: 1s}}}
a: {threads: 1, queue: 1, whenFull: ${whenFull}, does: [logic: 100ms]}`);
    for (let user = 0; user < 3; user++) system.call("user", user);
    system.sim.runIdle();
    expect(system.services.audit()).toEqual([]);
    return [0, 1, 2].map((user) => system.endedMs.get(user));
  };
  expect(ended("refuse")).toEqual([100, 200, 0]);
  expect(ended("drop")).toEqual([100, 200, 1000]);
});

test("If calls to a service are switched off, calls under way are not retried either.", () => {
  const system = served(`
user: {threads: none, does: [call: a], calls: {a: {timeout: 10ms, retries: 5}}}
a: {threads: 9, does: [logic: 1h]}`);
  system.call("user", 1);
  system.sim.runUntil(15);
  system.services.make("a", 0);
  system.sim.runUntil(100);
  expect(link(system, "user > a").tries).toBe(2);
  expect(system.endedMs.get(1)).toBe(20);
});

const POOLED = `
front: {threads: 10, does: [call: store], calls: {store: {pool: 2, whenFull: wait}}}
store: {threads: 10, does: [wait: 10ms]}`;

test("A lost server closes its connections, and has its whole pool when it returns.", () => {
  const system = served(POOLED);
  const { servers } = system.services;
  const [front = 0, store = 0] = [0, 1].flatMap((service) => system.services.someServers(service));
  servers.silentShare[store] = 1;
  for (let user = 0; user < 5; user++) system.call("front", user);
  system.sim.callAt(1000, () => system.services.loseServer(front));
  system.sim.callAt(2000, () => {
    servers.silentShare[store] = 0;
    system.services.restoreServer(front);
    for (let user = 5; user < 7; user++) system.call("front", user);
  });
  system.sim.runIdle();
  expect([...system.endedMs.values()]).toEqual([1000, 1000, 1000, 1000, 1000, 2010, 2010]);
  expect(system.services.links.find(({ name }) => name === "front > store")?.tries).toBe(7);
  expect(system.services.audit()).toEqual([]);
});

test("The caller of a silent server notices when that server is killed.", () => {
  const system = served(POOLED);
  const [store = 0] = system.services.someServers(1);
  system.services.servers.silentShare[store] = 1;
  system.call("front", 1);
  system.sim.callAt(1000, () => system.services.loseServer(store));
  system.sim.runIdle();
  expect(system.endedMs).toEqual(new Map([[1, 1000]]));
  expect(system.services.audit()).toEqual([]);
});

test("Callers of a lost server are notified even if its tasks waited for other tasks on the same server.", () => {
  const system = served(`shop: {threads: 2, does: {page: [call: shop/row], row: [wait: 100ms]}}`);
  const [shop = 0] = system.services.someServers(0);
  for (let user = 0; user < 2; user++) system.call("shop/page", user);
  system.sim.callAt(50, () => system.services.loseServer(shop));
  system.sim.runIdle();
  expect([...system.endedMs.values()]).toEqual([50, 50]);
  expect(system.services.audit()).toEqual([]);
});

test("Lost or switched-off calls to one service do not change the random numbers of other services.", () => {
  const ended = (disturb: (system: ReturnType<typeof served>) => void) => {
    const system = served(`
web: {threads: none, does: [call: db]}
db: {threads: none, does: [wait: 1ms]}
ads: {servers: 3, threads: 1, queue: 100, choose: random, does: [wait: 5ms]}`);
    disturb(system);
    for (let user = 0; user < 100; user++)
      system.sim.callAt(user, () => {
        system.call("web", 1000 + user);
        system.call("ads", user);
      });
    system.sim.runIdle();
    return [...system.endedMs].filter(([user]) => user < 1000);
  };
  const calm = ended(() => {});
  expect(calm).toHaveLength(100);
  expect(ended((system) => system.services.make("db", 0.5))).toEqual(calm);
  const lose = (system: ReturnType<typeof served>) =>
    system.services.linkOf("web", "db")?.impairments.add({ capacityShare: 1, extraLoss: 0.5, extraRttMs: 0 });
  expect(ended(lose)).toEqual(calm);
});
