import { percentText } from "../../result/number-text.ts";
import { timesText } from "../text/figure-text.ts";
import type { ReportTable } from "../text/report-table.ts";
import { clip } from "../text/terminal-text.ts";
import type { LabAdvice, LabResult } from "./lab-result.ts";

const NAME_COLUMNS_MAX = 24;

/** Whether a lab's run is long enough for its figures, with a sentence for each source that needs a longer run. */
export function adviceTable({ advice, warmup }: LabResult): ReportTable {
  return {
    caption: "Warm-up and precision, by source",
    columns: ["source", "warm-up ends after", "requests left out", "precision of the mean", "needed for 1 %"],
    rows: advice.map((advice) => [
      clip(advice.source, NAME_COLUMNS_MAX),
      hasNoWarmup(advice) ? "-" : advice.warmup === null ? "too short to tell" : `${advice.warmup} requests`,
      String(warmup),
      advice.precision === null ? "-" : percentText(advice.precision),
      hasNoWarmup(advice) ? "-" : lengthText(advice),
    ]),
    notes: advice.flatMap((advice) => (hasNoWarmup(advice) ? [] : sentences(advice, warmup))),
  };
}

/** Whether the first requests are part of the experiment, so that there is no advice on the warm-up. */
function hasNoWarmup({ warmup, tooShort }: LabAdvice): boolean {
  return warmup === null && tooShort === null;
}

function lengthText({ longer }: LabAdvice): string {
  if (longer === null) return "too short to tell";
  return longer <= 1 ? "long enough" : `${timesText(longer)} as many requests`;
}

function sentences(
  { source, warmup, change, precision, longer, tooShort }: LabAdvice,
  leftOut: number,
): string[] {
  const name = clip(source, NAME_COLUMNS_MAX);
  if (tooShort !== null) return [`${name}: the run is too short for advice on its warm-up: ${tooShort}`];
  if (longer === null) return [`${name}: advice on the length of the run needs at least 5 replications`];
  const matters = warmup !== null && warmup > leftOut && Math.abs(change ?? 0) > (precision ?? 0);
  if (!matters) return [];
  const by = percentText(Math.abs(change ?? 0));
  return [
    `${name}: the warm-up takes ${warmup} requests, not ${leftOut}, which changes the mean by ${by}: set run.warmup=${warmup}`,
  ];
}
