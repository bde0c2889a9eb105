import { otherStarts } from "../../answer/ask/failure-tables.ts";
import type { GateRun, MissingRun } from "../../check/judge-failure.ts";
import { type FailureRow, type FailureSurvey, judgedGoals, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { timeOfDay } from "../../result/clock-text.ts";
import { listText } from "../../result/listed.ts";
import { durationText } from "../../result/number-text.ts";
import type { RequiredFailure } from "../../scenario/failures/required.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isContained, isSurvived, worstLoss } from "./verdict.ts";
import { coreWithoutGoal } from "./window-goals.ts";

/** The gate has a seed for each of these delays, so that failures meet health checks at different moments [ms]. */
export const SHIFTS_MS = [0, 3000, 7000];

const labelled = (label: string, names: readonly string[]): string | undefined =>
  names.length === 0 ? undefined : `${label}: ${listText([...new Set(names)], 12)}`;

/** Without this rule, a system whose spare fails would pass once the spare is removed. */
const failingCore = ({ steps }: FailureRow, scenario: Scenario): string[] =>
  coreWithoutGoal(scenario).filter((name) =>
    steps.some(({ step, settled }) => step === name && settled >= NOTABLE_LOSS),
  );

/** What a survey says about the rule for a failure. */
export function gateRunOf(
  { failure, rule }: RequiredFailure,
  survey: FailureSurvey,
  scenario: Scenario,
): GateRun | MissingRun {
  const row = survey.rows.find(({ id }) => id === failure.id);
  if (row === undefined) return { why: `not run: ${survey.notRun.find(({ id }) => id === failure.id)?.why}` };
  if (row.unused !== undefined) return { why: `not in use: ${row.unused}` };
  const mustSurvive = rule === "survive";
  const goalsIn = (goals: FailureRow["missed"]) =>
    judgedGoals(mustSurvive ? goals : { ...goals, settled: [] });
  const lost = row.steps.flatMap(({ during, expected, after }) => [
    mustSurvive ? during : during - expected,
    after,
  ]);
  // A row has only the goals that its failure breaks.
  const missedAnyway = labelled(
    "goals missed even without a failure",
    mustSurvive ? survey.missedAnyway : [],
  );
  const failing = labelled(
    "core requests without a goal that still fail",
    mustSurvive ? failingCore(row, scenario) : [],
  );
  return {
    outcome: row.verdict,
    loss: Math.max(row.lostOutside, ...lost),
    lostRecords: row.data.lost + (row.verdict === "stays down" ? row.data.missing : 0),
    isMet: (mustSurvive ? isSurvived(row) : isContained(row)) && (missedAnyway ?? failing) === undefined,
    missed: labelled("goals missed", goalsIn(row.missed)) ?? missedAnyway ?? failing,
    doubt:
      row.untested ??
      labelled("goals that are close to their limits, or have too few samples", goalsIn(row.undecided)),
    replay: row.command,
  };
}

/** The terms of the gate's runs, and what a pass does not cover. */
export function gateNotes(
  required: readonly RequiredFailure[],
  surveys: readonly FailureSurvey[],
  scenario: Scenario,
): string[] {
  const [first] = surveys;
  if (first === undefined) return [];
  const toSurvive = surveys
    .flatMap(({ rows }) => rows)
    .filter(({ id }) => required.some(({ failure, rule }) => failure.id === id && rule === "survive"));
  const within = [...new Set(toSurvive.map(({ withinMs }) => withinMs))].sort((a, b) => a - b);
  return [
    `Each failure is the only fault, from about ${timeOfDay(first.start, first.atMs)}. A pass means no miss in ${SHIFTS_MS.length} runs.`,
    labelled("Worse at another peak", otherStarts(first)),
    `The loss is that of the worst kind of request${required.some(({ rule }) => rule === "contain") ? "; for contain, beyond the share that needs the part" : ""}.`,
    labelled(
      "Time to meet the goals again (failures.within)",
      within.map((ms) => durationText(ms)),
    ),
    labelled(
      "Budgets that the gate does not judge",
      surveys.flatMap(({ notJudged }) => notJudged),
    ),
    labelled(
      "Missed without any failure",
      surveys.flatMap(({ missedAnyway }) => missedAnyway),
    ),
    labelled(
      "The goals allow requests to fail until the repair of",
      toSurvive
        .filter(
          (row) =>
            isSurvived(row) &&
            failingCore(row, scenario).length === 0 &&
            worstLoss(row, "settled") >= NOTABLE_LOSS,
        )
        .map(({ id }) => id),
    ),
    labelled(
      "Parts that only defaults describe",
      required.flatMap(({ failure: { isAssumed, group, part } }) => (isAssumed ? `${group}/${part}` : [])),
    ),
  ].filter((note) => note !== undefined);
}
