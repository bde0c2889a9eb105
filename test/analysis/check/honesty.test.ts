import { expect, test } from "vitest";
import { badRuns, failures, levels, responses, slicesOf, spells, tallyOf } from "./honesty.ts";

const CHECKS = 100;

/** Short twins of test/study/verdicts.study.ts, which docs/evidence/commands.md sums up. */
test.each([
  ["a quantile of correlated requests", responses(0.5, 1000, 0.99)],
  ["a share of failures that come in clusters", failures(0.01, 100_000, 0.5)],
  ["a share of failures of which every second run sees none", spells(0.7, 10, 100_000)],
  ["a share of failures that come in one run of five", badRuns(5, 25, 100_000)],
  ["a share that is known closely", failures(0.01, 1_000_000, 0.02)],
  ["a level that differs from run to run", levels(0.05)],
  ["the worst of twenty slices", slicesOf(failures(0.01, 10_000, 0.05), 20)],
])(
  "%s: beyond its limit by 3 percent it does not pass, inside by 3 percent it does not fail, at the limit it is undecided",
  (_, known) => {
    // Under 1 and 5 in 100; of 100 checks that is less than 5 and 13 in all but one of 250 suites.
    expect(tallyOf(known, 0.03, CHECKS).pass).toBeLessThan(5);
    expect(tallyOf(known, -0.03, CHECKS).fail).toBeLessThan(13);
    // These take all the seeds there are: a few are enough.
    expect(tallyOf(known, 0, 20).undecided).toBeGreaterThan(10);
  },
);

test("a figure that varies little gets a correct pass or fail", () => {
  const close = levels(0.01);
  expect(tallyOf(close, 0.03, 50)).toMatchObject({ fail: 50 });
  expect(tallyOf(close, -0.03, 50)).toMatchObject({ pass: 50 });
});

test("five seeds pass a figure far within its limit, even if only a few runs have failures", () => {
  for (const rare of [spells(0.7, 10, 100_000), badRuns(5, 25, 100_000)]) {
    const { pass, replications } = tallyOf(rare, 1 / 100 - 1, CHECKS, 8);
    expect({ pass, replications }).toEqual({ pass: CHECKS, replications: expect.closeTo(5, 9) });
  }
});

test.each([
  ["a share of failures of which every second run sees none", spells(0.7, 10, 100_000)],
  ["a level that differs from run to run", levels(0.5)],
])("%s: the further looks of cheap runs do not pass it beyond its limit by 3 percent", (_, known) => {
  expect(tallyOf(known, 0.03, CHECKS, 1, 0).pass).toBeLessThan(5);
});

/** The converse promise. Lower these numbers of seeds when checks get better, but never raise them. */
test.each([
  ["a quantile of a busy queue", responses(0.8, 2000, 0.99), 10],
  ["a share of failures that come in clusters", failures(0.01, 100_000, 0.5), 7],
  ["a share of failures of which every second run sees none", spells(0.7, 10, 100_000), 15],
  ["a share of failures that come in one run of five", badRuns(5, 25, 100_000), 19],
  ["a level that differs from run to run", levels(0.5), 7],
  ["the worst of twenty slices", slicesOf(failures(0.01, 10_000, 0.05), 20), 5],
])(
  "%s: at a tenth of its limit it always passes, and the mean number of seeds does not grow",
  (_, known, seeds) => {
    const { pass, replications } = tallyOf(known, 1 / 10 - 1, 40, 1, 0);
    expect(pass).toBe(40);
    expect(replications).toBeLessThan(seeds + 1e-9);
  },
);
