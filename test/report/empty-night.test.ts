import { expect, test } from "vitest";
import { renderReport } from "../../src/report/report.ts";
import { fixtureResult } from "./fixture.ts";

test("without load the report names no bottleneck and no spare capacity", () => {
  const result = structuredClone(fixtureResult({ seconds: 300, setCount: 4 }));
  for (const parts of Object.values(result.series.parts))
    for (const metrics of Object.values(parts))
      for (const [metric, values] of Object.entries(metrics))
        if (/tilisation$/.test(metric)) metrics[metric] = values.map(() => 0);
  const page = renderReport(result).replaceAll(/<script[\s\S]*?<\/script>/g, "");
  expect(page).toContain("no component had any load");
  expect(page).not.toMatch(/\b(?:NaN|Infinity|undefined)\b/);
});
