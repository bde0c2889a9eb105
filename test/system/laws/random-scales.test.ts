/** The first systems of `test/study/random-scales.study.ts`, and the way in which it compares them. */
import { range } from "d3-array";
import { expect, test } from "vitest";
import type { Budget } from "../../study/random-scales/budgets.ts";
import { compare } from "../../study/random-scales/compare.ts";
import { differenceOf } from "../../study/random-scales/difference.ts";
import { type Build, Runner, THIS_BUILD } from "../../study/random-scales/runs.ts";
import { systemOf } from "../../study/random-scales/system.ts";

test.each(range(10))("random system %i is not clearly optimistic at its coarsest scale", async (number) => {
  const { differences } = await compare(systemOf(number), THIS_BUILD);
  expect(differences.filter(({ bias }) => bias === "optimistic")).toEqual([]);
});

test("most random systems can be scaled, so the study compares something", () => {
  const scales = range(20).map((number) => new Runner(THIS_BUILD, systemOf(number)).coarsestScale());
  expect(scales.filter((k) => k > 1).length).toBeGreaterThan(10);
});

test.each<[string, Budget["figure"], number, number[], string | undefined]>([
  ["fewer errors", "availability", 0.99, [0.999, 0.998, 0.999], "optimistic"],
  ["a longer latency", "latency", 200, [300, 310, 305], "pessimistic"],
  ["a small factor", "latency", 1000, [900, 900, 900], "none"],
  ["a small amount", "latency", 40, [10, 10, 10], "none"],
  ["a difference within chance", "latency", 1000, [100, 200, 1500], "none"],
  ["two seeds", "latency", 1000, [100, 100], undefined],
])("the study judges %s of the %s", (_, figure, real, scaled, bias) => {
  const runs = scaled.map((value) => ({ it: value }));
  expect(differenceOf({ id: "it", figure }, [{ it: real }], runs)?.bias).toBe(bias);
});

test("the study compares nothing if only 1/1 is valid", async () => {
  const build: Build = { ...THIS_BUILD, coarsestScale: () => 1 };
  expect(await compare(systemOf(0), build)).toMatchObject({ k: 1, differences: [] });
});
