/**
 * Compares random systems at 1/1 and at their coarsest accepted scale. docs/evidence/scale.md has the method.
 *
 *     HONGBAO_SYSTEMS=0-59,72    the numbers of the systems. Tune on other numbers than the default. Those from 10000 are tiers of small services,
 *                                those from 20000 have the settings of real software (random-scales/settings/families.ts), and
 *                                those from 40000 have autoscalers in sets and queues
 *     HONGBAO_RESULTS=FOLDER     keeps the runs at 1/1. Empty it after a change of results at 1/1
 *     HONGBAO_BUILD=FOLDER       tests the compiled modules of another clone
 *     HONGBAO_FILES=FOLDER       writes the systems as scenario files, and runs nothing
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { range } from "d3-array";
import { expect, test } from "vitest";
import { type Check, type Comparison, check, compare } from "./random-scales/compare.ts";
import {
  hasBias,
  hasExactRun,
  isHealthy,
  isScaled,
  isWrong,
  reportOf,
  verdictReportOf,
} from "./random-scales/report.ts";
import { buildIn, THIS_BUILD } from "./random-scales/runs.ts";
import { systemOf } from "./random-scales/system.ts";

const { HONGBAO_SYSTEMS = "31000-31199", HONGBAO_BUILD, HONGBAO_FILES } = process.env;
const SHARE_MAX = { unscaled: 0.05, optimistic: 0.03, pessimistic: 0.1, wrong: 0.002, exactRuns: 0.5 };

const systems = HONGBAO_SYSTEMS.split(",")
  .flatMap((span) => {
    const [first = 0, last = first] = span.split("-").map(Number);
    return range(first, last + 1);
  })
  .map(systemOf);

if (HONGBAO_FILES === undefined) {
  const all: Comparison[] = [];

  test("most systems can be scaled, and few of these clearly differ from 1/1 in some budget", async () => {
    const build = HONGBAO_BUILD === undefined ? THIS_BUILD : await buildIn(HONGBAO_BUILD);
    for (const system of systems) {
      const comparison = await compare(system, build);
      all.push(comparison);
      process.stderr.write(`system ${system.number}: 1/${comparison.k}\n`);
    }
    console.log(reportOf(all));
    const scaled = all.filter(isScaled);
    expect.soft(1 - scaled.length / all.length).toBeLessThanOrEqual(SHARE_MAX.unscaled);
    for (const bias of ["optimistic", "pessimistic"] as const) {
      const biased = scaled.filter((comparison) => hasBias(comparison, bias));
      expect.soft(biased.length / scaled.length, bias).toBeLessThanOrEqual(SHARE_MAX[bias]);
    }
  }, 7_200_000);

  // Another build may not know the rules of doubt.
  test.skipIf(HONGBAO_BUILD)(
    "no wrong pass escapes the exact run, and most healthy systems need none",
    async () => {
      const checks: Check[] = [];
      for (const comparison of all.filter(isScaled)) checks.push(await check(comparison, THIS_BUILD));
      console.log(verdictReportOf(checks));
      const verdicts = checks.flatMap(({ verdicts }) => verdicts);
      const wrong = verdicts.filter(isWrong);
      const healthy = checks.filter(isHealthy);
      expect(verdicts.length).toBeGreaterThan(0);
      expect.soft(wrong.length).toBeLessThanOrEqual(SHARE_MAX.wrong * verdicts.length);
      expect.soft(wrong.filter(({ outcome }) => outcome === "false pass")).toEqual([]);
      expect.soft(healthy.filter(hasExactRun).length).toBeLessThan(SHARE_MAX.exactRuns * healthy.length);
    },
    7_200_000,
  );
} else
  test("writes the systems as scenario files", () => {
    mkdirSync(HONGBAO_FILES, { recursive: true });
    for (const { number, text } of systems) writeFileSync(join(HONGBAO_FILES, `system-${number}.yaml`), text);
  });
