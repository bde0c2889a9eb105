import { expect, test } from "vitest";
import { ENDING_NO_CONNECTION, ENDING_REFUSED, ENDING_TIMED_OUT } from "../../../src/model/services/link.ts";
import { type Served, served } from "./served.ts";

/** Servers that share a database, whose queries take 10 ms. */
function shop({
  servers = 5,
  db = "maxConnections: 12",
  calls = "pool: 4, whenFull: wait, timeout: 1s",
  start = "",
}) {
  return served(`web: {servers: ${servers}, threads: 50, start: {${start}}, does: [call: db], calls: {db: {${calls}}}}
db: {threads: none, ${db}, does: [wait: 10ms]}`);
}

/** Share of the requests answered between two times [s]. */
function answered(system: Served, fromS: number, toS: number): number {
  const users = [...system.endedMs.keys()];
  const before = { ...system.endings };
  system.flow("web", 500, 1000 * fromS, 1000 * toS);
  system.sim.runUntil(1000 * toS + 5000);
  const ended = system.endings.map((count, ending) => count - (before[ending] ?? 0));
  return (ended[0] ?? 0) / (system.endedMs.size - users.length);
}

test("A server opens its whole pool at its start, so the last servers get no connection, and their requests fail.", () => {
  expect(answered(shop({}), 0, 10)).toBeCloseTo(3 / 5, 2);
  expect(answered(shop({ calls: "pool: 2, whenFull: wait, timeout: 1s" }), 0, 10)).toBe(1);
  expect(answered(shop({ db: "maxConnections: 20" }), 0, 10)).toBe(1);
});

test("One connection is enough for a server that needs no more.", () => {
  expect(answered(shop({ db: "maxConnections: 17" }), 0, 1)).toBe(1);
});

test("A pool that keeps few idle connections opens more when it needs them, and closes them after 10 s.", () => {
  const system = shop({ calls: "pool: 4, poolMin: 0, whenFull: wait, timeout: 1s" });
  const [limit] = system.services.calls.limits;
  expect(answered(system, 0, 10)).toBe(1);
  expect(limit?.openTo(0)).toBeGreaterThan(0);
  expect(limit?.openTo(0)).toBeLessThanOrEqual(12);
  system.sim.runUntil(60_000);
  expect(limit?.openTo(0)).toBe(0);
});

test("A stopped server keeps its connections until its last request has ended. Then other servers get them.", () => {
  const system =
    served(`web: {servers: 2, threads: 50, does: [call: db, wait: 5s], calls: {db: {pool: 4, whenFull: wait}}}
db: {threads: none, maxConnections: 4, does: [wait: 10ms]}`);
  system.sim.runUntil(1000);
  system.call("web");
  system.call("web");
  system.sim.runUntil(2000);
  system.services.fleets[0]?.stop(0);
  system.sim.runIdle();
  const [first = 0, second = 0] = system.endedMs.values();
  expect(first).toBe(6010);
  // The stopped server is checked each second.
  expect(second).toBeGreaterThan(first + 5000);
  expect(second).toBeLessThan(first + 6100);
});

test("A server that waits for a connection gets the next connection that another server closes.", () => {
  const system =
    served(`web: {servers: 2, threads: 50, does: [call: db], calls: {db: {pool: 4, poolMin: 0, whenFull: wait}}}
db: {threads: none, maxConnections: 1, does: [wait: 1s]}`);
  system.call("web");
  system.call("web");
  system.sim.runIdle();
  const [first = 0, second = 0] = system.endedMs.values();
  expect(first).toBe(1000);
  // An idle connection is closed after 10 s to 20 s.
  expect(second).toBeGreaterThan(11_000 - 1);
  expect(second).toBeLessThan(21_001);
});

test("A starting server opens its pool before it serves requests.", () => {
  const system = shop({ servers: 2, start: "takes: 20s" });
  const [limit] = system.services.calls.limits;
  system.sim.runUntil(1000);
  expect(limit?.openTo(0)).toBe(8);
  system.services.fleets[0]?.resize(3);
  system.sim.runUntil(2000);
  expect(limit?.openTo(0)).toBe(12);
  expect(system.services.fleets[0]?.serving).toBe(2);
  system.services.fleets[0]?.resize(2);
  system.sim.runUntil(3000);
  expect(limit?.openTo(0)).toBe(8);
});

test("A lost server loses its connections, and opens its pool again when it starts.", () => {
  const system = shop({ servers: 2 });
  const [limit] = system.services.calls.limits;
  system.sim.runUntil(1000);
  system.services.loseServer(0);
  system.sim.runUntil(2000);
  expect(limit?.openTo(0)).toBe(4);
  system.services.restoreServer(0);
  system.sim.runUntil(3000);
  expect(limit?.openTo(0)).toBe(8);
});

test("If one of two called servers is lost, the other takes no more connections than before.", () => {
  const system = shop({ servers: 4, db: "servers: 2, maxConnections: 8" });
  const [limit] = system.services.calls.limits;
  const db = system.services.servers.members[1]?.[0] as number;
  system.sim.runUntil(1000);
  expect(limit?.openTo(0)).toBe(16);
  system.services.loseServer(db);
  system.sim.runUntil(2000);
  expect(limit?.openTo(0)).toBe(8);
  system.services.restoreServer(db);
  system.sim.runUntil(3000);
  expect(limit?.openTo(0)).toBe(16);
});

test("Callers without a pool hold a connection for each call, and fail if none is left.", () => {
  const system = served("db: {threads: none, maxConnections: 3, does: [wait: 10ms]}");
  for (let i = 0; i < 5; i++) system.call("db");
  system.sim.runUntil(20);
  for (let i = 0; i < 3; i++) system.call("db");
  system.sim.runUntil(40);
  expect([system.endings[0], system.endings[ENDING_NO_CONNECTION], system.endings[ENDING_REFUSED]]).toEqual([
    6, 2, 0,
  ]);
});

test("A pool for each called server counts against the limit, too.", () => {
  const calls = "pool: 2, poolTo: server, whenFull: fail";
  const fits = shop({ servers: 3, db: "servers: 2, maxConnections: 6", calls });
  fits.sim.runUntil(1000);
  expect(fits.services.calls.limits[0]?.openTo(0)).toBe(12);
  const lacks = shop({ servers: 3, db: "servers: 2, maxConnections: 4", calls });
  lacks.flow("web", 100, 1000, 11_000);
  lacks.sim.runUntil(20_000);
  expect(lacks.services.calls.limits[0]?.openTo(0)).toBe(8);
  expect(lacks.answeredShare("web")).toBeCloseTo(2 / 3, 1);
});

test("Calls that gave up leave the queue of a server without a connection.", () => {
  const system = shop({ servers: 2, db: "maxConnections: 4" });
  expect(answered(system, 0, 60)).toBeCloseTo(1 / 2, 1);
  expect(system.services.tasks.used).toBeLessThan(1000);
  expect(system.endings[ENDING_TIMED_OUT]).toBe(0);
  expect(system.services.audit()).toEqual([]);
});

test("A query whose caller has given up keeps its connection until it ends.", () => {
  const system =
    served(`web: {threads: 50, does: [call: db], calls: {db: {pool: 4, whenFull: wait, timeout: 100ms}}}
db: {threads: none, maxConnections: 6, does: [wait: 1s]}`);
  const { servers, calls } = system.services;
  system.flow("web", 100, 0, 10_000);
  for (let ms = 200; ms < 10_000; ms += 200) {
    system.sim.runUntil(ms);
    // The second server is the database.
    expect(servers.busy[1]).toBeLessThanOrEqual(6);
  }
  system.sim.runUntil(30_000);
  expect([calls.limits[0]?.openTo(0), system.services.audit()]).toEqual([4, []]);
});
