import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RetryBudget } from "../../../src/model/traffic/client.ts";

test("ten first attempts earn one retry at a share of 0.1", () => {
  const budget = new RetryBudget({ share: 0.1, burst: 1 });
  expect([budget.spend(), budget.spend()]).toEqual([true, false]);
  for (let i = 0; i < 9; i++) budget.earn();
  expect(budget.spend()).toBe(false);
  budget.earn();
  expect([budget.spend(), budget.spend()]).toEqual([true, false]);
});

test("Retries never exceed the burst plus a share of the first attempts.", async () => {
  const params = fc.record({ share: fc.double({ min: 0, max: 2, noNaN: true }), burst: fc.nat(20) });
  await fc.assert(
    fc.property(params, fc.array(fc.boolean(), { maxLength: 500 }), ({ share, burst }, steps) => {
      const budget = new RetryBudget({ share, burst });
      let earned = 0;
      let spent = 0;
      for (const isFirst of steps) {
        if (isFirst) {
          budget.earn();
          earned++;
        } else if (budget.spend()) spent++;
        expect(spent).toBeLessThanOrEqual(burst + share * earned + 1e-6);
      }
    }),
    { seed: 1 },
  );
});
