import { otherStarts } from "../../answer/ask/failure-tables.ts";
import type { GateRun, MissingRun } from "../../check/judge-failure.ts";
import type { Survival } from "../../experiment/survival.ts";
import { SHIFTS_MS } from "../../experiment/timing.ts";
import { type FailureRow, type FailureSurvey, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { timeOfDay } from "../../result/clock-text.ts";
import { listText } from "../../result/listed.ts";
import { durationText } from "../../result/number-text.ts";
import type { RequiredFailure } from "../../scenario/failures/required.ts";
import type { Scenario } from "../../scenario/scenario.ts";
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

/** A default `within` grows with the failovers that it should limit, so a longer outage gets a note [ms]. */
const OUTAGE_MAX_MS = 120_000;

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
export function gateNotes(
  rows: readonly GateRow[],
  surveys: readonly FailureSurvey[],
  { failures }: Scenario,
): string[] {
  const [first] = surveys;
  if (first === undefined) return [];
  const toSurvive = rows.flatMap(({ entry, seen }) => (entry.rule === "survive" ? seen : []));
  const survived = toSurvive.filter(isSurvived);
  const within = [...new Set(toSurvive.map(({ withinMs }) => withinMs))].sort((a, b) => a - b);
  const hasSingleRuns = rows.some(({ isLikeEarlier, runs }) => isLikeEarlier && runs.length === 1);
  return [
    `Each failure is the only fault, from about ${timeOfDay(first.start, first.atMs)}. A pass means no miss in ${SHIFTS_MS.length} runs${hasSingleRuns ? ", or in one for a part that is like an earlier one" : ""}.`,
    labelled("Worse at another peak", otherStarts(first)),
    `The loss is that of the worst kind of request${rows.some(({ entry }) => entry.rule === "contain") ? "; for contain, beyond the share that needs the part" : ""}.`,
    labelled(
      "Time to meet the goals again (failures.within)",
      within.map((ms) => durationText(ms)),
    ),
    labelled(
      `No failures.within limits these outages, which last over ${durationText(OUTAGE_MAX_MS)}`,
      survived.flatMap(({ id, lossesEndMs }) =>
        failures?.within === undefined && (lossesEndMs ?? 0) > OUTAGE_MAX_MS ? id : [],
      ),
    ),
    labelled("Budgets that the gate does not judge", unjudgedIn(rows, surveys)),
    labelled(
      "Missed without any failure",
      surveys.flatMap(({ missedAnyway }) => missedAnyway),
    ),
    labelled(
      "The goals allow requests to fail until the repair of",
      survived.flatMap((row) => (worstLoss(row, "settled") >= NOTABLE_LOSS ? row.id : [])),
    ),
    labelled(
      "Queues without a goal that fall behind while a part stays broken",
      rows.flatMap(({ survivals }) =>
        survivals.flatMap(({ state, lagging }) => (state === "met" ? lagging : [])),
      ),
    ),
    labelled(
      "Assumes the promotion of a replica that is not synchronous or far behind, because the file does not set",
      rows.flatMap(({ seen }) => seen).flatMap(({ assumed = [] }) => assumed),
    ),
    labelled(
      "Parts that only defaults describe",
      rows.flatMap(({ entry: { failure } }) => (failure.isAssumed ? `${failure.group}/${failure.part}` : [])),
    ),
  ].filter((note) => note !== undefined);
}
