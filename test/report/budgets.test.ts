import { expect, test } from "vitest";
import { goals } from "../../src/report/sections/budgets.ts";
import { viewOf } from "../../src/report/view.ts";
import type { Goal } from "../../src/result/result.ts";
import { fixtureResult } from "./fixture.ts";

const night = fixtureResult({ seconds: 60, setCount: 4 });
const goal: Goal = {
  id: "fast[sz]",
  figure: "latency",
  text: "p99 of the client latency of shake, sz",
  unit: "ms",
  value: 3000,
  max: 2000,
  min: null,
  severity: "error",
  isKept: false,
  worst: { value: 4000, atMs: 0, part: "sz" },
};

test.each([
  ["minute", {}],
  ["second", { slices: { each: 1000, bad: 1 } }],
  ["10 s", { slices: { each: 10_000, bad: 1 } }],
])("a missed goal has its worst %s, which is as long as a slice of its budget", (length, judged) => {
  const resolved = { budgets: [{ id: "other" }, { id: "fast", ...judged }] };
  const section = goals(viewOf({ ...night, scenario: { ...night.scenario, resolved }, goals: [goal] }));
  const words = section?.text.replace(/<[^>]+>/g, "").replaceAll("\u00a0", " ");
  expect(words).toContain(`shake, sz; worst ${length}: 4 s at 20:00:00`);
});
