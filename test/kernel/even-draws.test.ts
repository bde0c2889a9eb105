import { expect, test } from "vitest";
import { GOLDEN, QuasiRandomDraws, SILVER } from "../../src/kernel/even-draws.ts";
import { openStream } from "../../src/kernel/random.ts";

const draws = (k: number, seed = "draws", step = GOLDEN) =>
  new QuasiRandomDraws(k, step, openStream(seed, "x"));

/** How far the counts of n draws in ten equal parts are from n / 10, at most. */
function unevenness(made: QuasiRandomDraws, n: number): number {
  const counts = new Array<number>(10).fill(0);
  for (let i = 0; i < n; i++) add(counts, Math.floor(10 * made.next()));
  return Math.max(...counts.map((count) => Math.abs(count - n / 10)));
}

test("draws are spread evenly at a coarse scale, and are independent at a fine one", () => {
  for (const n of [50, 500, 5000]) expect(unevenness(draws(320), n)).toBeLessThanOrEqual(2.5);
  expect(unevenness(draws(1), 5000)).toBeGreaterThan(10);
});

test("the first draws of many seeds have a mean of 0.5, as uniform draws do", () => {
  const firsts = Array.from({ length: 2000 }, (_, seed) => draws(320, `${seed}`).next());
  const mean = firsts.reduce((sum, u) => sum + u, 0) / 2000;
  // The standard error of the mean is 1 / sqrt(12 x 2000).
  expect(Math.abs(mean - 0.5)).toBeLessThan(4 / Math.sqrt(24_000));
});

test("two series of draws with different steps meet in all combinations almost equally often", () => {
  const a = draws(320, "a");
  const b = draws(320, "b", SILVER);
  const quarters = new Array<number>(16).fill(0);
  for (let i = 0; i < 1600; i++) add(quarters, 4 * Math.floor(4 * a.next()) + Math.floor(4 * b.next()));
  for (const count of quarters) expect(Math.abs(count - 100)).toBeLessThan(15);
});

function add(counts: number[], at: number): void {
  counts[at] = (counts[at] as number) + 1;
}
