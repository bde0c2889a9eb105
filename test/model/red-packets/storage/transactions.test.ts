import { expect, test } from "vitest";
import { compileDistribution } from "../../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../../src/kernel/random.ts";
import { Simulation } from "../../../../src/kernel/simulation.ts";
import { NO_ROW } from "../../../../src/model/red-packets/storage/row-locks.ts";
import { Transactions } from "../../../../src/model/red-packets/storage/transactions.ts";

/** Transactions with 1 ms of work, acknowledged 2 ms later, and a log of what happens to them. */
function database(
  options: {
    connections?: number;
    lockWaitMaxMs?: number;
    k?: number;
    workMs?: number;
    deadlockCheckMs?: number;
  } = {},
) {
  const sim = new Simulation();
  const events: [ticket: number, what: string, atMs: number][] = [];
  const transactions = new Transactions(
    {
      sim,
      name: "database",
      k: options.k ?? 1,
      connections: options.connections ?? Number.POSITIVE_INFINITY,
      workMs: compileDistribution({ kind: "constant", value: options.workMs ?? 1 }),
      deadlockCheckMs: options.deadlockCheckMs ?? 0,
      lockWaitMaxMs: options.lockWaitMaxMs ?? 50_000,
      stream: openStream("transactions", "test"),
    },
    {
      worked: (ticket) => {
        events.push([ticket, "worked", sim.now]);
        return sim.now + 2;
      },
      failed: (ticket, why) => events.push([ticket, why, sim.now]),
    },
  );
  return { sim, transactions, events };
}

test("Transactions get a row one after another, in the order of arrival.", () => {
  const { sim, transactions, events } = database();
  for (let i = 0; i < 4; i++) transactions.begin(i / 10, 7);
  sim.runIdle();
  expect(events).toEqual([
    [0, "worked", 1],
    [1, "worked", 4],
    [2, "worked", 7],
    [3, "worked", 10],
  ]);
  expect(transactions.lockWaits).toBe(3);
  expect(transactions.lockWaitMs).toBeCloseTo(3 - 0.1 + (6 - 0.2) + (9 - 0.3), 9);
});

test("Transactions of different or new rows do not wait for each other.", () => {
  const { sim, transactions, events } = database();
  for (const row of [1, 2, NO_ROW, NO_ROW]) transactions.begin(0, row);
  sim.runIdle();
  expect(events.map(([, , atMs]) => atMs)).toEqual([1, 1, 1, 1]);
});

test("A transaction that met no other still blocks its row until it ends.", () => {
  const { sim, transactions, events } = database({ workMs: 0 });
  expect(transactions.idle(3, 0)).toBe(true);
  expect(transactions.idle(3, 4.9, 5)).toBe(false);
  expect(transactions.idle(3, 5, 5)).toBe(true);
  transactions.begin(2, 3, 5);
  sim.runIdle();
  expect(events).toEqual([[0, "worked", 5]]);
  expect(transactions.idle(3, sim.now)).toBe(true);
});

test("A deadlock check blocks all rows of the database, even free ones.", () => {
  const { sim, transactions, events } = database({ workMs: 0, deadlockCheckMs: 4 });
  transactions.begin(0, 1, 1);
  sim.runUntil(0.5);
  expect(transactions.idle(2, 0.5)).toBe(false);
  transactions.begin(0.5, 2);
  sim.runIdle();
  // The first waiting transaction checks a queue of one: 4 ms from 0 on.
  expect(events.map(([, , atMs]) => atMs)).toEqual([4, 4]);
  expect(transactions.idle(2, 10)).toBe(true);
});

test("Connections limit the transactions, including those that wait for a row.", () => {
  const { sim, transactions, events } = database({ connections: 2 });
  for (const row of [1, 1, 2]) transactions.begin(0, row);
  sim.runIdle();
  // The second transaction waits for row 1 and holds the second connection, so the third starts when the first has ended.
  expect(events).toEqual([
    [0, "worked", 1],
    [1, "worked", 4],
    [2, "worked", 4],
  ]);
  expect(transactions.connectionWaits).toBe(1);
});

test("A transaction that waits too long for its row gives up, and the others continue.", () => {
  const { sim, transactions, events } = database({ lockWaitMaxMs: 2.5 });
  for (let i = 0; i < 3; i++) transactions.begin(0, 1);
  transactions.begin(0.6, 1);
  sim.runIdle();
  expect(events).toEqual([
    [0, "worked", 1],
    [1, "lockWait", 2.5],
    [2, "lockWait", 2.5],
    [3, "worked", 4],
  ]);
  expect(transactions.lockTimeouts).toBe(2);
});

test("A failed database aborts everything uncommitted, and accepts transactions again when it is back.", () => {
  const { sim, transactions, events } = database({ connections: 3 });
  for (let i = 0; i < 5; i++) transactions.begin(0, 1);
  sim.runUntil(1.5);
  transactions.fail();
  expect(events.slice(1)).toEqual([1, 2, 3, 4].map((ticket) => [ticket, "database", 1.5]));
  transactions.begin(2, 1);
  sim.runIdle();
  // The first transaction had already committed, so its row is free after its acknowledgement.
  expect(events.at(-1)?.[2]).toBe(4);
  expect(transactions.presentAt(1)).toBe(0);
});

test("At a coarse scale a few transactions do not use up the connections.", () => {
  const { sim, transactions } = database({ connections: 100, k: 1000 });
  for (let row = 0; row < 12; row++) transactions.begin(0, row);
  sim.runIdle();
  expect(transactions.connectionWaits).toBe(0);
  for (let row = 0; row < 14; row++) transactions.begin(sim.now, row);
  sim.runIdle();
  expect(transactions.connectionWaits).toBe(1);
});
