import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { summary } from "../../../src/findings/summary.ts";
import type { Result } from "../../../src/result/result.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

function run(name: string, ...set: string[]): Result {
  return runWorld(scenarioOf(readFileSync(`scenarios/${name}.yaml`, "utf8"), set)).result;
}

test.each(["ticket-sale", "sneaker-drop", "payday"])("%s takes 60 lines, and none of red packets", (name) => {
  const text = readFileSync(`scenarios/${name}.yaml`, "utf8");
  expect(text.trimEnd().split("\n").length).toBeLessThanOrEqual(60);
  expect(text).not.toMatch(/packet|shake|grab|wallet|gala/i);
});

test("in the ticket sale one of sixteen sets is down, and one reservation in sixteen is hurt", () => {
  const { series, totals } = run(
    "ticket-sale",
    "run.scale=1/1000",
    "run.begin=10:02:30",
    "run.to=10:04:00",
    "budgets=[]",
  );
  expect(totals).toHaveProperty("reserve");
  const { offered, refused, failed } = (series.steps as unknown as Record<string, typeof series.steps.shake>)
    .reserve ?? { offered: [], refused: [], failed: [] };
  // Half a minute from 10:03 on.
  const down = (180_000 - series.fromMs) / series.stepWindowMs;
  const sum = (values: readonly number[]) => values.slice(down, down + 30).reduce((total, n) => total + n, 0);
  const hurt = (sum(refused) + sum(failed)) / sum(offered);
  expect(hurt).toBeGreaterThan(0.03);
  expect(hurt).toBeLessThan(0.1);
});

test("the sneakers are sold out, no pair twice, and the summary never mentions red packets", () => {
  const result = run("sneaker-drop", "run.scale=1/200");
  expect(result.items?.sneaker?.soldOutAtMs).toBeLessThan(60_000);
  expect(result.items?.sneaker?.twice).toBe(0);
  expect(summary(result, { colour: false })).not.toMatch(/packet|shake|money|CNY/i);
  // Only a rung leaves out reviews.
  expect(result.totals).toHaveProperty("look.answered.degraded", result.ladder?.[0]?.requests);
});

test("a slow clearing house delays only wages to other banks", () => {
  const { books } = run("payday", "run.scale=1/40", "run.to=06:20", "budgets=[]");
  expect(books?.interbank?.late).toBeGreaterThan(0);
  expect((books?.wages?.late ?? 0) / (books?.wages?.published ?? 1)).toBeLessThan(0.01);
  expect(Object.keys(books ?? {})).toEqual(["wages", "interbank"]);
});
