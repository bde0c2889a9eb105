import { expect, test } from "vitest";
import { desk, exactRate, searched } from "../analysis/capacity/known-limit.ts";

const SEARCHES = 20;

/** Prints, for each search, its runs, how far off the limit is, and how far below it the proven value. */
test("the limit of M/M/40 is found within 2 % with fewer than 40 runs, whatever the seed", async () => {
  const exact = exactRate();
  const off: number[] = [];
  let covered = 0;
  for (let seed = 0; seed < SEARCHES; seed++) {
    const { limit, proven, runs } = await searched(
      "sources.users.arrivals.poisson",
      "20/s..39/s",
      (set) => desk(60_000, set),
      { seed: `search ${seed}` },
    );
    expect(runs).toBeLessThan(40);
    const { at, low, high } = limit ?? { at: { number: 0 }, low: { number: 0 }, high: { number: 0 } };
    off.push(at.number / exact - 1);
    if (low.number <= exact && exact <= high.number) covered++;
    const below = proven === null ? "-" : `${(100 * (proven.at.number / exact - 1)).toFixed(2)} %`;
    process.stdout.write(`| ${seed} | ${runs} | ${(100 * (off.at(-1) ?? 0)).toFixed(2)} % | ${below} |\n`);
    // What is proven is below the limit in 99 of 100 searches.
    if (proven !== null) expect(proven.at.number).toBeLessThan(1.005 * exact);
  }
  process.stdout.write(`the interval covers the limit in ${covered} of ${SEARCHES}\n`);
  expect(Math.max(...off.map(Math.abs))).toBeLessThan(0.02);
});
