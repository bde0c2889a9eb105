import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Background, Curve, rampsOf } from "../../../src/model/traffic/curve.ts";

/** Consecutive intervals of 60 s. */
function minutes(rates: readonly number[]): Background[] {
  return rates.map((rateRps, i) => ({ fromMs: 60_000 * i, toMs: 60_000 * (i + 1), rateRps }));
}

test("each measured interval keeps its total, and no rate lies beyond the means around it", async () => {
  const rates = fc.array(fc.double({ min: 0, max: 1e6, noNaN: true }), { minLength: 1, maxLength: 40 });
  await fc.assert(
    fc.property(rates, (means) => {
      const measured = minutes(means);
      const curve = new Curve({ backgrounds: [], rounds: [], measured: [measured] });
      rampsOf(measured).forEach(({ fromMs, toMs, fromRps, toRps }, i) => {
        expect(curve.integral(fromMs, toMs)).toBeCloseTo(60 * (means[i] ?? 0), 3);
        const around = means.slice(Math.max(0, i - 1), i + 2);
        for (const rps of [fromRps, toRps]) {
          expect(rps).toBeGreaterThanOrEqual(Math.min(...around) - 1e-6);
          expect(rps).toBeLessThanOrEqual(Math.max(...around) + 1e-6);
        }
      });
    }),
    { numRuns: 100, seed: 1 },
  );
});

test("a linear rise stays linear, and a burst that begins with an interval stays a jump", () => {
  const [, rise] = rampsOf(minutes([10, 20, 30]));
  expect(rise).toMatchObject({ fromRps: 15, toRps: 25 });
  const rates = rampsOf(minutes([10, 10, 1000, 900])).map(({ fromRps, toRps }) => [fromRps, toRps]);
  expect(rates.slice(0, 3)).toEqual([
    [10, 10],
    [10, 10],
    [1000, 1000],
  ]);
});
