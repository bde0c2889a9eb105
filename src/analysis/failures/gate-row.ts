import { max } from "d3-array";
import { type FailureRow, type FailureSurvey, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { durationText } from "../../result/number-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { MISSED_ANYWAY, secondsRangeText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import type { RequiredFailure } from "../../scenario/reasoning/failures/required.ts";
import type { GateRun, MissingRun } from "../check/judge-failure.ts";
import type { Survival } from "../experiment/survival.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import { stillUnjudged } from "./survey.ts";
import { isSurvived, worstLoss } from "./verdict.ts";

/** A failure of the gate, with what each seed has shown. */
export interface GateRow {
  readonly entry: RequiredFailure;
  readonly isLikeEarlier: boolean;
  readonly runs: (GateRun | MissingRun)[];
  readonly seen: FailureRow[];
  /** The runs without a repair. */
  readonly survivals: Survival[];
}

export const labelled = (label: string, names: readonly string[]): string | undefined =>
  names.length === 0 ? undefined : `${label}: ${listText([...new Set(names)], 12)}`;

/** The budgets on which the rows have no verdict. */
export const unjudgedIn = (rows: readonly GateRow[], surveys: readonly FailureSurvey[]): string[] =>
  stillUnjudged(
    [...new Set(surveys.flatMap(({ notJudged }) => notJudged))].filter(
      (budget) =>
        !rows.some(({ seen }) => seen.some(({ provoked }) => provoked?.some(({ id }) => id === budget))),
    ),
    rows.flatMap(({ survivals }) =>
      survivals.flatMap(({ judged, isMissing }) => (isMissing ? [] : [judged])),
    ),
  );

/** The terms of the gate's runs, and what a pass does not cover. */
export function gateNotes(rows: readonly GateRow[], surveys: readonly FailureSurvey[]): string[] {
  const [first] = surveys;
  if (first === undefined) return [];
  const toSurvive = rows.flatMap(({ entry, seen }) => (entry.rule === "survive" ? seen : []));
  const survived = toSurvive.filter(isSurvived);
  const lengthsMs = rows.flatMap(({ seen }) => seen.map(({ forMs }) => forMs));
  const longestUnrepairedMs = max(
    rows.flatMap(({ survivals }) => survivals.filter(({ isMissing }) => !isMissing)),
    ({ experiment }) => experiment.timing.forMs,
  );
  const hasSingleRuns = rows.some(({ isLikeEarlier, runs }) => isLikeEarlier && runs.length === 1);
  return [
    `Each failure was simulated alone${lengthsMs.length === 0 ? "" : ` for ${secondsRangeText(lengthsMs)}`}, from about ${timeOfDay(first.start, first.atMs)}, in ${SHIFTS_MS.length} runs with different seeds. It passes only if all runs pass.${hasSingleRuns ? " One run is enough if an equivalent component was tested before." : ""}`,
    longestUnrepairedMs === undefined
      ? undefined
      : `In further runs, the component was not repaired, and its failure lasted up to ${durationText(longestUnrepairedMs)}.`,
    labelled(
      "Shown at another time, where the impact is larger",
      first.rows.flatMap(({ id, atMs }) =>
        atMs === first.atMs ? [] : `${id} (${timeOfDay(first.start, atMs)})`,
      ),
    ),
    `Each error rate is that of the worst request type during the failure.${rows.some(({ entry }) => entry.rule === "contain") ? " Errors that are allowed under “Must be contained” are not counted." : ""}`,
    labelled("Budgets that the gate does not judge", unjudgedIn(rows, surveys)),
    labelled(
      MISSED_ANYWAY,
      surveys.flatMap(({ missedAnyway }) => missedAnyway),
    ),
    labelled(
      "These failures cause errors until the component is back, but the budgets allow that",
      survived.flatMap((row) => (worstLoss(row, "settled") >= NOTABLE_LOSS ? row.id : [])),
    ),
    labelled(
      "These queues fall behind while a failure lasts, but have no budget",
      rows.flatMap(({ survivals }) =>
        survivals.flatMap(({ state, lagging }) => (state === "met" ? lagging : [])),
      ),
    ),
    labelled(
      "The file does not describe these components, so they have default settings",
      rows.flatMap(({ entry: { failure } }) => (failure.isAssumed ? `${failure.group}/${failure.part}` : [])),
    ),
  ].filter((note) => note !== undefined);
}
