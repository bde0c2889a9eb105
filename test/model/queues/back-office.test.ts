import { expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { BackOffice } from "../../../src/model/queues/back-office.ts";
import { Book } from "../../../src/model/queues/book.ts";
import { ConsumerFleet } from "../../../src/model/queues/consumer-fleet.ts";
import { MessageCentre } from "../../../src/model/queues/message-centre.ts";
import { MessageQueue } from "../../../src/model/queues/queue.ts";
import { Reconciliation } from "../../../src/model/queues/reconciliation.ts";

function openWallet(simulation: Simulation, depthMax: number): Book {
  const centre = new MessageCentre({ name: "wallets", allowedLag: 5000, windowMs: 1000 });
  const queue = new MessageQueue({
    name: "wallet",
    simulation,
    k: 1,
    partitions: 4,
    consumers: 2,
    serviceMs: compileDistribution({ kind: "exponential", mean: 3 }),
    batchSize: 4,
    batchWait: 20,
    pollIdle: 200,
    retries: 2,
    retryPause: 100,
    loss: 0.02,
    failure: 0.1,
    depthMax,
    stream: openStream("office", "wallet"),
    consume: (claim, atMs) => centre.credit(claim, atMs),
  });
  const job = { name: "reconciliation", simulation, centre, queue, k: 1 };
  const passes = [new Reconciliation({ ...job, every: 1000, lag: 1000, rate: 1000 })];
  return new Book({
    name: "wallet",
    centre,
    queue,
    passes,
    refusesWhenFull: true,
    weight: 1,
    consumers: 1,
    fleet: new ConsumerFleet({ sim: simulation, firstSize: 1, startMs: 0, run: () => {} }),
    simulation,
  });
}

/** Ten seconds of 200 openings a second. The set reads its books every lookEveryMs. */
function evening(lookEveryMs: number) {
  const sim = new Simulation();
  const office = new BackOffice("office", sim, (clock) => [openWallet(clock, 40)]);
  office.books[0]?.passes[0]?.start(20_000);
  const stream = openStream("office", "openings");
  const open = sim.register(() => {
    office.opened(sim.now + 20 * stream.uniform(), 1 + stream.integer(100), stream.integer(50));
    const nextMs = sim.now + stream.exponential(5);
    if (nextMs < 10_000) sim.at(nextMs, open);
  });
  const look = sim.register(() => {
    office.catchUp();
    if (sim.now + lookEveryMs < 20_000) sim.after(lookEveryMs, look);
  });
  sim.at(0, open);
  sim.at(lookEveryMs, look);
  sim.runUntil(20_000);
  const { queue, centre } = office.books[0] as Book;
  const { acked, dead, lost, retried, spilled, batches, depthPeak, peakAtMs } = queue;
  const { claims, credits, creditedFen, repairs, lagSumMs, lagMaxMs } = centre;
  return {
    queue: { acked, dead, lost, retried, spilled, batches, depthPeak, peakAtMs },
    centre: { claims, credits, creditedFen, repairs, lagSumMs, lagMaxMs },
    events: office.sim.eventsFired,
  };
}

test("Reading the books does not change them, at any interval.", () => {
  const once = evening(19_999);
  expect(once.queue.acked).toBeGreaterThan(1000);
  expect(once.centre.repairs).toBeGreaterThan(0);
  expect(evening(1)).toEqual(once);
  expect(evening(777)).toEqual(once);
});

test("A book is always up to date when it is read.", () => {
  const sim = new Simulation();
  const office = new BackOffice("office", sim, (clock) => [openWallet(clock, 40)]);
  const credits = () => office.book("wallet")?.centre.credits;
  for (let i = 0; i < 100; i++) office.opened(10 + i, 1, i);
  expect(credits()).toBe(0);
  sim.runUntil(5000);
  expect(credits()).toBeGreaterThan(80);
  expect(office.sim.now).toBe(5000);
  expect(office.book("lists")).toBeUndefined();
});

test("A queue rejects openings only while it is full.", () => {
  const sim = new Simulation();
  const office = new BackOffice("office", sim, (clock) => [openWallet(clock, 40)]);
  for (let i = 0; i < 100; i++) office.opened(10, 1, i);
  expect(office.refusesPacket()).toBe(false);
  sim.runUntil(11);
  expect(office.refusesPacket()).toBe(true);
  sim.runUntil(5000);
  expect(office.refusesPacket()).toBe(false);
});
