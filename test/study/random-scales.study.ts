/**
 * Compares random systems at 1/1 and at their coarsest accepted scale. docs/explanation/accuracy-scale.md has the method.
 *
 *     HONGBAO_SYSTEMS=0-59,72    the numbers of the systems. Tune rules on 0 to 99, and measure with numbers from 1000
 *     HONGBAO_RESULTS=FOLDER     keeps the runs at 1/1. Empty it after a change of results at 1/1
 *     HONGBAO_BUILD=FOLDER       tests the compiled modules of another clone
 *     HONGBAO_FILES=FOLDER       writes the systems as scenario files, and runs nothing
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { range } from "d3-array";
import { expect, test } from "vitest";
import { type Check, type Comparison, check, compare } from "./random-scales/compare.ts";
import { hasBias, isScaled, reportOf, verdictReportOf } from "./random-scales/report.ts";
import { buildIn, THIS_BUILD } from "./random-scales/runs.ts";
import { systemOf } from "./random-scales/system.ts";

const { HONGBAO_SYSTEMS = "1000-1199", HONGBAO_BUILD, HONGBAO_FILES } = process.env;
const OPTIMISTIC_SHARE_MAX = 0.03;
const WRONG_SHARE_MAX = 0.001;

const systems = HONGBAO_SYSTEMS.split(",")
  .flatMap((span) => {
    const [first = 0, last = first] = span.split("-").map(Number);
    return range(first, last + 1);
  })
  .map(systemOf);

if (HONGBAO_FILES === undefined) {
  const all: Comparison[] = [];

  test("at most 3 % of the systems that can be scaled are clearly optimistic in some budget", async () => {
    const build = HONGBAO_BUILD === undefined ? THIS_BUILD : await buildIn(HONGBAO_BUILD);
    for (const system of systems) {
      const comparison = await compare(system, build);
      all.push(comparison);
      process.stderr.write(`system ${system.number}: 1/${comparison.k}\n`);
    }
    console.log(reportOf(all));
    const optimistic = all.filter((comparison) => hasBias(comparison, "optimistic"));
    expect(optimistic.length).toBeLessThanOrEqual(OPTIMISTIC_SHARE_MAX * all.filter(isScaled).length);
  }, 7_200_000);

  // Another build may not know the repeat.
  test.skipIf(HONGBAO_BUILD)(
    "with the repeat of close cases, at most one verdict in a thousand is wrong",
    async () => {
      const checks: Check[] = [];
      for (const comparison of all.filter(isScaled)) checks.push(await check(comparison, THIS_BUILD));
      console.log(verdictReportOf(checks));
      const verdicts = checks.flatMap(({ verdicts }) => verdicts);
      const wrong = verdicts.filter(({ outcome }) => outcome !== "right");
      expect(verdicts.length).toBeGreaterThan(0);
      expect(wrong.length).toBeLessThanOrEqual(WRONG_SHARE_MAX * verdicts.length);
    },
    7_200_000,
  );
} else
  test("writes the systems as scenario files", () => {
    mkdirSync(HONGBAO_FILES, { recursive: true });
    for (const { number, text } of systems) writeFileSync(join(HONGBAO_FILES, `system-${number}.yaml`), text);
  });
