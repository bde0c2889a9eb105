import { range } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { Router } from "../../../src/model/masking/router.ts";

const SETS = 40;
const K = 500;
/** Each set has twelve simulated calls in a window. */
const GAP_MS = 1000 / 12;
const FAULT_MS = 5000;
const HEALTH = {
  ...{ window: 1000, minCalls: 20, failures: 0.5, open: 60_000, openMax: 60_000, probes: 1, successes: 3 },
  ...{ ramp: 0, rampFrom: 1, gray: { window: 30_000, minCalls: 200, failures: 0.1, peers: 3 } },
};

/** By set: how long after the fault's start it is masked; undefined if it is not [ms]. */
function masksOf(failShareOf: (set: number) => number, hitSets: readonly number[], seed = "1") {
  const random = openStream(seed, "calls");
  const hitMs = range(SETS).map((set) => (hitSets.includes(set) ? FAULT_MS : Number.POSITIVE_INFINITY));
  const router = new Router({
    ...{ partOf: String, sets: SETS, virtualNodes: 1, health: HEALTH, maskedMax: 1, grayMax: 1 },
    unseen: { k: K, hitMs, turnsMs: [FAULT_MS], random },
  });
  const masksMs: (number | undefined)[] = range(SETS).map(() => undefined);
  for (const nowMs of range(0, 20_000, GAP_MS))
    for (const set of range(SETS)) {
      router.report(set, nowMs < FAULT_MS || !random.chance(failShareOf(set)), false, nowMs);
      if (router.isMasked(set)) masksMs[set] ??= nowMs - FAULT_MS;
    }
  return masksMs;
}

test.each([
  ["a fault names", [7]],
  ["no fault names", []],
])("A dead set that %s is masked after half a window, and no other set is.", (_, hitSets) => {
  const masksMs = masksOf((set) => Number(set === 7), hitSets);
  expect(Math.abs((masksMs[7] as number) - 500)).toBeLessThan(150);
  expect(masksMs.filter((ms) => ms !== undefined)).toHaveLength(1);
});

test("A set that fails a third of its calls is masked when the long window has a tenth of failures.", () => {
  // 5 s without failures, and then 2.1 s with them.
  const times = range(9).map(
    (seed) => masksOf((set) => Number(set === 7) / 3, [7], String(seed))[7] as number,
  );
  const medianMs = times.toSorted((a, b) => a - b)[4] as number;
  expect(Math.abs(medianMs - 2140)).toBeLessThan(1000);
});

test("Chance masks no set if all sets fail 30 % of their calls.", () => {
  expect(masksOf(() => 0.3, []).filter((ms) => ms !== undefined)).toEqual([]);
});

test("Chance masks no set while the share of slow calls in all sets is still uncertain.", () => {
  for (const seed of range(30)) {
    const random = openStream(String(seed), "calls");
    const router = new Router({
      ...{ partOf: String, sets: SETS, virtualNodes: 1, health: HEALTH, maskedMax: 1, grayMax: 1 },
      unseen: { k: K, hitMs: range(SETS).map(() => Number.POSITIVE_INFINITY), turnsMs: [], random },
    });
    for (const nowMs of range(0, 2000, 10))
      router.report(random.integer(SETS), true, random.chance(0.07), nowMs);
    expect(range(SETS).filter((set) => router.isMasked(set))).toEqual([]);
  }
});
