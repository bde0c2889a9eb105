/** Judges one seed's runs of a failure by the failure's rule, `survive` or `contain`. */
import {
  type FailureRow,
  type FailureSurvey,
  type GoalsByWindow,
  judgedGoals,
  missedRun,
  verdictCommand,
} from "../../result/ask/failures.ts";
import { budgetsAreText, undecidedBudgetsText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import type { RequiredFailure } from "../../scenario/reasoning/failures/required.ts";
import { type GateRun, type MissingRun, worstRisk } from "../check/judge-failure.ts";
import { TOO_QUIET } from "../experiment/window-budgets.ts";
import { labelled } from "./gate-row.ts";
import { excessOf, isContained, isSurvived, overloadsOthers, worstLoss } from "./verdict.ts";

/**
 * Judges the row of a failure. Its losses are raised to those of the worst start that misses the rule, because an accepted risk has to cover
 * every start.
 *
 * @param row all starts together; undefined if the failure was not run
 * @param starts the row of each start, with all lost writes, also those that a budget allows
 */
export function gateRunOf(
  required: RequiredFailure,
  row: FailureRow | undefined,
  starts: readonly FailureRow[],
  survey: FailureSurvey,
): GateRun | MissingRun {
  if (row === undefined) {
    const notRun = survey.notRun.find(({ id }) => id === required.failure.id);
    return { why: `not run: ${notRun?.why}` };
  }
  const run = judgeRow(required, row, survey);
  if ("why" in run) return run;
  const missedStarts = starts
    .map((start) => judgeRow(required, start, survey))
    .filter((start) => "outcome" in start)
    .filter((start) => !start.isMet);
  const toCover = [run, ...missedStarts];
  const risk = worstRisk(toCover);
  return {
    ...run,
    loss: Math.max(...toCover.map(({ loss }) => loss)),
    lostRecords: required.mustKeepData ? risk.lostRecords : run.lostRecords,
    risk,
  };
}

function judgeRow(required: RequiredFailure, row: FailureRow, survey: FailureSurvey): GateRun | MissingRun {
  if (row.unused !== undefined) return { why: `not in use: ${row.unused}` };
  if (row.lacksRun && row.lasting === undefined) return { why: `not run: ${row.untested}` };

  const { failure, rule } = required;
  const mustSurvive = rule === "survive";
  // A row lists only the goals that its failure breaks, but `survive` demands all goals.
  const missedAnyway = mustSurvive ? survey.missedAnyway : [];
  const isMet = mustSurvive ? isSurvived(row) && missedAnyway.length === 0 : isContained(row);
  const errorRate = mustSurvive ? worstLoss(row) : excessOf(row);
  const stuckMessages = row.verdict === "stays down" ? row.data.missing : 0;
  const unrepaired = missedRun(row);
  const run: GateRun = {
    outcome: row.verdict,
    loss: Math.max(errorRate, worstLoss(row, "after"), unrepaired?.loss ?? 0),
    lostRecords: Math.max(row.data.lost + stuckMessages, unrepaired?.lostRecords ?? 0),
    isMet,
    missed: missText(row, mustSurvive, missedAnyway),
    doubt: doubtText(row, required, isMet),
    omitted: row.omitted,
    reactions: row.reactions,
    replay: verdictCommand(row),
  };
  // Other sets take over a failed set's new orders, but not its data. So a file may accept its errors as "no spare", too.
  const isLostSet = failure.isOfSets && failure.group !== "campus";
  return row.verdict === "spare fails" && isLostSet ? { ...run, acceptedAs: "no spare" } : run;
}

/** `contain` allows missed goals while the component is broken, so it leaves out the window `settled`. */
const goalsOfRule = (goals: GoalsByWindow, mustSurvive: boolean): string[] =>
  judgedGoals(mustSurvive ? goals : { ...goals, settled: [] });

/** The most telling reason for a miss; undefined if the outcome alone says it, or if there is no miss. */
function missText(
  row: FailureRow,
  mustSurvive: boolean,
  missedAnyway: readonly string[],
): string | undefined {
  const unrepaired = missedRun(row);
  if (unrepaired !== undefined) {
    const advice = row.hasSpare
      ? ""
      : ". If only a short outage has to be tolerated, list the failure under failures.contain instead";
    return `${unrepaired.why}${advice}`;
  }
  const missedGoals = goalsOfRule(row.missed, mustSurvive);
  if (missedGoals.length > 0) {
    const isTimeObvious = mustSurvive || row.missed.data.length > 0 || row.verdict === "stays down";
    const when = isTimeObvious ? "" : " even after the component is back";
    return `${budgetsAreText(missedGoals)} missed${when}`;
  }
  if (missedAnyway.length > 0) return `${budgetsAreText(missedAnyway)} missed even without a failure`;
  if (overloadsOthers(row))
    return `the remaining servers of ${listText(row.overloaded ?? [])} are overloaded`;
  return undefined;
}

/** The first reason why the row cannot prove that its rule is met; undefined if there is none. */
function doubtText(
  row: FailureRow,
  { rule, mustKeepData }: RequiredFailure,
  isMet: boolean,
): string | undefined {
  if (row.untested !== undefined) return row.untested;
  const { exposed = [], exposedWithinLimits = [] } = row;
  const databasesAtRisk = mustKeepData ? [...exposed, ...exposedWithinLimits] : exposed;
  if (isMet && databasesAtRisk.length > 0) return luckText(databasesAtRisk);

  const mustSurvive = rule === "survive";
  const tooQuietGoals = row.tooQuiet?.[mustSurvive ? "settled" : "after"] ?? [];
  if (tooQuietGoals.length > 0) return labelled(TOO_QUIET, tooQuietGoals);
  if (row.lasting?.why !== undefined) return row.lasting.why;
  const undecidedGoals = goalsOfRule(row.undecided, mustSurvive);
  return undecidedGoals.length > 0 ? undecidedBudgetsText(undecidedGoals) : undefined;
}

const luckText = (databases: readonly string[]): string =>
  `${listText(databases)} acknowledged writes before a surviving replica had them, so only luck kept those writes: replicate synchronously, or allow the loss with a budget on rpo`;
