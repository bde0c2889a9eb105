import { expect, test } from "vitest";
import { compileDistribution } from "../../../../src/kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../../../src/kernel/distribution.ts";
import { RandomStream } from "../../../../src/kernel/random.ts";
import type { ItemPlan } from "../../../../src/model/requests/custom/item-plan.ts";
import { Rows } from "../../../../src/model/requests/custom/rows.ts";

function row(changes: Partial<ItemPlan>, turn?: DistributionSpec): Rows {
  const plan: ItemPlan = {
    name: "seats",
    rows: 1,
    grain: 1,
    isSampled: false,
    feed: { peakRps: 0, together: 1 },
    stock: Number.POSITIVE_INFINITY,
    holdMs: Number.POSITIVE_INFINITY,
    turnMs: turn === undefined ? undefined : compileDistribution(turn),
    hot: undefined,
    placeOf: Int32Array.of(0),
    sets: [0],
    ...changes,
  };
  return new Rows(plan, 1, new RandomStream("turns"));
}

/** Calls `each` with the times of random arrivals at the given rate [ms]. */
function poisson(ratePerS: number, count: number, each: (atMs: number) => void): void {
  const stream = new RandomStream("arrivals");
  let atMs = 0;
  for (let i = 0; i < count; i++) {
    atMs += stream.exponential(1000 / ratePerS);
    each(atMs);
  }
}

test.each([
  { turn: { kind: "exponential", mean: 2 }, waitMs: 8, law: "M/M/1" },
  { turn: { kind: "constant", value: 2 }, waitMs: 4, law: "M/D/1" },
] as const)(
  "Requests wait $waitMs ms for a row that is locked 80 % of the time, as $law says.",
  ({ turn, waitMs }) => {
    const rows = row({}, turn);
    poisson(400, 1_000_000, (atMs) => rows.occupy(0, atMs, atMs, rows.drawTurnMs() ?? 0));
    expect(Math.abs(rows.waitedMs / rows.turns - waitMs)).toBeLessThan(0.02 * waitMs);
  },
);

test("If no unit is kept, the share of requests that find none left follows Erlang B.", () => {
  const rows = row({ stock: 100, holdMs: 1000 });
  let none = 0;
  poisson(100, 500_000, (atMs) => {
    if (rows.hasFree(0, atMs)) rows.take(0, atMs);
    else none++;
  });
  expect(none / 500_000).toBeCloseTo(0.0757, 3);
  expect(rows.audit()).toEqual([]);
});

test("Each unit is sold exactly once: 20 k units last 4 s at 5 k requests a second.", () => {
  const rows = row({ stock: 20_000 });
  let sold = 0;
  poisson(5000, 30_000, (atMs) => {
    if (!rows.hasFree(0, atMs)) return;
    rows.take(0, atMs);
    sold++;
  });
  expect(sold).toBe(20_000);
  // Four standard deviations of 28 ms each.
  expect(Math.abs(rows.soldOutAtMs - 4000)).toBeLessThan(113);
  expect(rows.audit()).toEqual([]);
});

test("A unit that is not kept in time is free again, and its first user cannot keep it.", () => {
  const rows = row({ stock: 1, holdMs: 1000 });
  const first = rows.take(0, 0);
  expect([rows.hasFree(0, 999), rows.hasOwner(first, 999)]).toEqual([false, true]);
  expect([rows.hasFree(0, 1000), rows.hasOwner(first, 1000)]).toEqual([true, false]);
  const second = rows.take(0, 1000);
  rows.keep(second);
  expect([rows.hasFree(0, 5000), rows.hasOwner(second, 5000), rows.heldAt(5000)]).toEqual([false, true, 0]);
  expect({ taken: rows.taken, kept: rows.kept, lapsed: rows.lapsed }).toEqual({
    taken: 2,
    kept: 1,
    lapsed: 1,
  });
});

test("The audit finds a unit that was taken twice.", () => {
  const rows = row({ stock: 1 });
  rows.take(0, 0);
  rows.take(0, 1);
  expect(rows.audit()).toEqual(["seats: row 0 of 1 units has -1 free and 2 with owners"]);
});
