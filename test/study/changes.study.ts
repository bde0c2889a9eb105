import { expect, test } from "vitest";
import { CHANGES, tallyOfChanges } from "../analysis/check/compare/known-change.ts";

const COMPARISONS = 1000;

/** Prints per cent that pass / fail / are undecided: beyond and inside, with common random numbers, then with others. */
test.each(CHANGES)(
  "grown 3 % beyond what it may it passes in under 1 of 100 comparisons, 3 % inside it fails in under 5: $name",
  (change) => {
    const cells = [true, false].flatMap((common) =>
      [1.08, 1.02].map((growth) => {
        const tally = tallyOfChanges(change, { growth, pairs: 5, common, comparisons: COMPARISONS });
        if (growth > 1.05) expect(tally.pass).toBeLessThan(0.01 * COMPARISONS);
        else expect(tally.fail).toBeLessThan(0.05 * COMPARISONS);
        return [tally.pass, tally.fail, tally.undecided]
          .map((count) => ((100 * count) / COMPARISONS).toFixed(1))
          .join(" / ");
      }),
    );
    process.stdout.write(`| ${change.name} | ${cells.join(" | ")} |\n`);
  },
);
