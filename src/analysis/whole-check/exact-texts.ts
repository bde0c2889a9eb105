/** What a check says before its runs at 1/1, and before longer runs. */

import { listText } from "../../result/text/listed.ts";
import { budgetWords } from "../../result/text/verdict-table.ts";
import { roughDurationText } from "../../scenario/reasoning/scale/run-cost.ts";
import type { Verdict } from "../check/check-report.ts";

/** Further runs are long from this processor time on [ms]. */
export const LONG_MS = 45_000;

const namesOf = (verdicts: readonly Verdict[]): string =>
  listText([...new Set(verdicts.map(({ id }) => `“${id}”`))]);

export function provisionalText(verdicts: readonly Verdict[], k: number): string {
  const lines = verdicts.map((verdict) => {
    const { state, name, estimate, needs } = budgetWords({ ...verdict, replay: null });
    return `  ${state}  ${name}: ${estimate} (limit: ${needs})`;
  });
  return [`provisional verdicts at 1/${k}:`, ...lines].join("\n");
}

/** The time of a long run, and how to do without it. */
export const costText = (durationMs: number, k: number): string =>
  durationMs < LONG_MS
    ? ""
    : `. Expect roughly ${roughDurationText(durationMs)}${k === 1 ? "" : `. To accept the estimate instead, use --scale 1/${k}`}`;

export function exactRunText(
  inDoubt: readonly Verdict[],
  isSmall: boolean,
  durationMs: number,
  k: number,
): string {
  const cause =
    isSmall && inDoubt.length === 0
      ? "the file is small enough"
      : `the error of the scale could decide ${namesOf(inDoubt)}`;
  return `One run at 1/1 confirms them, because ${cause}${costText(durationMs, k)}`;
}

export const disagreementText = (disputed: readonly Verdict[], seedsMax: number): string =>
  `the run at 1/1 does not settle ${namesOf(disputed)}, so the check goes on at 1/1, with at most ${seedsMax} seeds`;

export const longerRunsText = (factor: number, durationMs: number): string =>
  `the runs end saturated, so the check also makes runs of ${factor} times their length. Expect roughly ${roughDurationText(durationMs)} more on one core`;
