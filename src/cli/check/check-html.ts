import type { CheckReport } from "../../analysis/check/check-report.ts";
import {
  chosenScaleText,
  confidenceText,
  errorText,
  leftOutText,
  offeredLoadTexts,
  planText,
  runText,
} from "../../analysis/check/output/facts.ts";
import { renderCheck } from "../../report/check/check-page.ts";
import type { SeenRuns } from "./seen-misses.ts";

/** A check as an HTML page without scripts or network requests. */
export function checkHtml(report: CheckReport, runs: SeenRuns = new Map()): string {
  const { engine, scenarios } = report;
  return renderCheck({
    about: `hongbao ${engine.version}`,
    scenarios: scenarios.map((scenario) => {
      const results = [...new Set(scenario.verdicts.flatMap(({ seen }) => (seen && runs.get(seen)) ?? []))];
      return {
        ...scenario,
        results,
        about: runText(scenario),
        loadTexts: offeredLoadTexts(scenario),
        scaleText: chosenScaleText(scenario),
        confidence: confidenceText(scenario),
        errorText: errorText(scenario),
      };
    }),
    leftOut: [...leftOutText(report), ...new Set(scenarios.flatMap((scenario) => planText(scenario) ?? []))],
  });
}
