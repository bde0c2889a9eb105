/** The sets, items, database, external service and queue of a random system, with sizes that give each its load. */
import { diceOf } from "./dice.ts";
import type { Outline, Section } from "./outline.ts";
import { percent, perSecond, randomTime, whole } from "./values.ts";

export function setsOf({ number, sets, loads, buysOfSetRps }: Outline): Section {
  const { pick } = diceOf(number, "sets");
  return {
    count: sets,
    health: { window: pick("1s", "3s", "3s"), minCalls: pick(3, 5, 10) },
    storage: { commits: perSecond(buysOfSetRps / loads.sets), write: pick(1, 2, 2), recovery: "5s" },
  };
}

/** The longest time for which a purchase locks a row [ms]. */
const TURN_MS_MAX = 50;

export function itemOf({ number, loads, buysRps }: Outline): Section {
  const dice = diceOf(number, "item");
  const turnOf = (rows: number, share: number) =>
    randomTime(dice, Math.min(TURN_MS_MAX, (1000 * loads.item * rows) / (share * buysRps)));
  if (dice.chance(0.5)) {
    const count = dice.pick(4, 12, 60, 240);
    return { count, stock: "1M", turn: turnOf(count, 1) };
  }
  const hotRows = dice.pick(4, 20, 100);
  const share = dice.pick(0.1, 0.3);
  return {
    count: 2000,
    stock: "1M",
    hot: { count: hotRows, share: percent(share) },
    turn: turnOf(hotRows, share),
  };
}

export function databaseOf({ number, has, loads, looksRps, buysRps, dataCentres }: Outline): Section {
  const dice = diceOf(number, "db");
  const cores = dice.pick(64, 96, 128, 192);
  const workMs = (1000 * loads.db * cores) / (looksRps + buysRps);
  const near = { in: "e2", sync: dice.chance(0.4), lag: dice.pick("0s", "200ms") };
  const far: Section = { in: has.regions ? "w1" : `e${dataCentres}` };
  if (dice.chance(0.3)) far.applyRate = perSecond(buysRps * dice.pick(0.5, 3, 5));
  return {
    primary: "e1",
    replicas: [near, far],
    failover: "5s",
    ackTimeout: "2s",
    cores,
    maxConnections: 100_000,
    reads: { get: [{ logic: randomTime(dice, workMs) }] },
    writes: { put: [{ logic: randomTime(dice, workMs) }] },
  };
}

export function partnerOf({ number, loads, buysRps }: Outline): Section {
  const dice = diceOf(number, "partner");
  const meanMs = dice.pick(100, 200, 400);
  const capacityRps = buysRps / loads.partner;
  const limit = dice.pick(
    { connections: whole((capacityRps * meanMs) / 1000) },
    { limit: perSecond(capacityRps) },
    { limit: perSecond(capacityRps), whenFull: "refuse" },
  );
  return { serviceTime: randomTime(dice, meanMs), ...limit };
}

export function queueOf({ number, loads, buysOfSetRps }: Outline): Section {
  const dice = diceOf(number, "queue");
  const consumersFor = (meanMs: number, load: number): Section & { consumers: number } => ({
    consumers: Math.ceil((buysOfSetRps * meanMs) / 1000 / load),
    serviceTime: randomTime(dice, meanMs),
  });
  const isKafka = dice.chance(0.3);
  if (!isKafka)
    return { ...consumersFor(dice.pick(50, 100, 300), loads.queue), allowedLag: dice.pick("5s", "30s") };
  // Kafka's consumers usually have more room, because none can help another.
  const owners = consumersFor(dice.pick(5, 20), 0.6 * loads.queue);
  return { ...owners, partitions: dice.pick(1, 2) * owners.consumers, readBy: "owner", allowedLag: "30s" };
}
