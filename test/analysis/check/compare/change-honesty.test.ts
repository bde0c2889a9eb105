import { expect, test } from "vitest";
import { BAD_RUNS, FEW_FAILURES, LEVEL, QUANTILE, SPELLS, tallyOfChanges } from "./known-change.ts";

const COMPARISONS = 100;

/** Short twins of test/study/changes.study.ts, which docs/evidence/commands.md sums up. */
test.each([
  ["a quantile of correlated requests", QUANTILE],
  ["a share of few failures", FEW_FAILURES],
  ["a share of failures of which every second run sees none", SPELLS],
  ["a share of failures that come in one run of five", BAD_RUNS],
  ["a level that differs from run to run", LEVEL],
])(
  "%s: grown 3 percent beyond its limit it does not pass, 3 percent inside it does not fail",
  (_, change) => {
    for (const common of [true, false]) {
      const options = { pairs: 5, common, comparisons: COMPARISONS };
      // Under 1 and 5 in 100; of 100 comparisons that is less than 5 and 13 in all but one of 250 suites.
      expect(tallyOfChanges(change, { ...options, growth: 1.08 }).pass).toBeLessThan(5);
      expect(tallyOfChanges(change, { ...options, growth: 1.02 }).fail).toBeLessThan(13);
    }
  },
);

test("Common random numbers decide comparisons that stay open without them.", () => {
  const passes = (common: boolean) =>
    tallyOfChanges(QUANTILE, { growth: 1.02, pairs: 5, common, comparisons: 50 }).pass;
  expect(passes(true)).toBeGreaterThan(15);
  expect(passes(false)).toBeLessThan(5);
});
