import {
  type FailureRow,
  type FailureSurvey,
  judgedGoals,
  verdictCommand,
} from "../../result/ask/failures.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import { budgetsAreText, undecidedBudgetsText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import type { RequiredFailure } from "../../scenario/failures/required.ts";
import { type GateRun, judgeFailure, type MissingRun, worstRisk } from "../check/judge-failure.ts";
import { ExperimentPlanner } from "../experiment/lasting.ts";
import { prepare, survival } from "../experiment/survival.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import { TOO_QUIET } from "../experiment/window-budgets.ts";
import type { Trials } from "../search/trials.ts";
import { type GateRow, labelled } from "./gate-row.ts";
import type { ProvokingRow } from "./provoked.ts";
import { repairedSurvey } from "./survey.ts";
import {
  excessOf,
  isContained,
  isSurvived,
  overloadsOthers,
  withoutLimitedLoss,
  withSurvival,
  worstLoss,
} from "./verdict.ts";
import { mergedStarts } from "./worst-start.ts";

type CommandOf = (flags: readonly string[]) => string;

/** Judges the failures that a scenario has to survive or contain, seed by seed. `check` and `capacity` both use it. */
export class Gate {
  readonly rows: readonly GateRow[];
  /** The repaired runs of each seed. */
  readonly surveys: FailureSurvey[] = [];
  private readonly commandOf: CommandOf;
  /** Number of seeds since the open rows began. */
  private seedsTaken = 0;

  /** @param commandOf returns `hongbao run` for the file with these flags */
  constructor(required: readonly RequiredFailure[], commandOf: CommandOf) {
    const kinds = required.map(({ failure: { group, like, mode }, rule, accepted }) =>
      [group, like[0], mode, rule, accepted?.failure].join(),
    );
    const firsts = new Map([...kinds.entries()].reverse().map(([i, kind]) => [kind, i]));
    this.rows = required.map((entry, i) => ({
      entry,
      isLikeEarlier: firsts.get(kinds[i] ?? "") !== i,
      runs: [],
      seen: [],
      survivals: [],
    }));
    this.commandOf = commandOf;
  }

  /** The rows that need another seed. A part that is like an earlier one needs none if its first run passes. */
  get open(): GateRow[] {
    return this.rows.filter(({ entry, isLikeEarlier, runs }) => {
      const isClear =
        isLikeEarlier && runs.length === 1 && judgeFailure(runs, entry.accepted).verdict === "pass";
      return runs.length < SHIFTS_MS.length && !isClear;
    });
  }

  /**
   * Runs the open rows with the next seed.
   *
   * @param isVerdictEnough skips the run without a repair after a miss. The limits of an accepted risk have to cover that run, too.
   */
  async addSeed(trials: Trials, seed: string, { isVerdictEnough = false } = {}): Promise<void> {
    const { open, commandOf } = this;
    const shiftMs = SHIFTS_MS[this.seedsTaken++] ?? 0;
    const failures = open.map(({ entry }) => entry.failure);
    const { survey, starts } = await repairedSurvey(trials, { failures, seed, shiftMs, commandOf });
    const planner = new ExperimentPlanner(trials);
    const repaired = open.map((gateRow) => {
      const { entry, survivals } = gateRow;
      const { forSpare = [], further = [], atPeakMs = [] } = starts.get(entry.failure.id) ?? {};
      const asJudged = (one: FailureRow) => (entry.mustKeepData ? one : withoutLimitedLoss(one));
      const row =
        forSpare[0] &&
        mergedStarts({ forSpare: forSpare.map(asJudged), further: further.map(asJudged), atPeakMs });
      const others = [...forSpare, ...further].map((one) => gateRunOf(entry, one, survey));
      const runOf = (one: FailureRow | undefined) => withRisk(entry, gateRunOf(entry, one, survey), others);
      const isMissed = judgeFailure([runOf(row)], entry.accepted).misses > 0;
      // Minutes of a broken part depend little on the seed, so one run that meets all goals is enough.
      const mustLast =
        entry.rule === "survive" && survivals[0]?.state !== "met" && !(isMissed && isVerdictEnough);
      const plan =
        row &&
        !row.lacksRun &&
        row.unused === undefined &&
        mustLast &&
        planner.plan(entry.failure, seed, shiftMs);
      return { gateRow, row, plan, isMissed, runOf };
    });
    await prepare(
      trials,
      repaired.flatMap(({ plan }) => plan || []),
    );
    for (const { gateRow, row, plan, isMissed, runOf } of repaired) {
      const found = plan ? await survival(trials, plan, "gate") : undefined;
      const judged = row && found ? withSurvival(row, found, commandOf) : row;
      gateRow.runs.push(found?.isMissing && !isMissed ? { why: `not run: ${found.why}` } : runOf(judged));
      if (judged) gateRow.seen.push(judged);
      if (found) gateRow.survivals.push(found);
    }
    this.surveys.push(survey);
  }

  /** Forgets the runs of these rows, so that they can be repeated with the same seeds at a finer scale. */
  reopen(rows: readonly GateRow[]): void {
    for (const { runs, seen, survivals } of rows) for (const list of [runs, seen, survivals]) list.length = 0;
    // The repeat shows which budgets are really missed without a failure.
    for (const survey of this.surveys) survey.missedAnyway = [];
    this.seedsTaken = 0;
  }

  /** The verdict on a row. @param whyMissing why the row lacks a seed that it needs; without it, the runs so far decide */
  verdictOf(row: GateRow, whyMissing?: string): GateVerdict {
    const { failure, rule, accepted } = row.entry;
    const missing = whyMissing !== undefined && this.open.includes(row) ? [{ why: whyMissing }] : [];
    const judged = judgeFailure([...row.runs, ...missing], accepted);
    return {
      id: failure.id,
      text: failure.label,
      rule,
      ...(rule === "survive" && row.seen[0] && { withinMs: row.seen[0].withinMs }),
      ...judged,
      ...(judged.verdict === "pass" && mergedAssumptions(row.seen)),
    };
  }

  /** The rows that provoke a budget. An accepted risk may miss it, and `contain` allows an outage until the repair. */
  provoking(budget: string): ProvokingRow[] {
    const { open } = this;
    return this.rows.flatMap((row) => {
      const { failure, rule, accepted } = row.entry;
      const readings = row.seen
        .flatMap(({ provoked = [] }) => provoked)
        .filter(({ id, isUntilRepair }) => id === budget && (rule === "survive" || !isUntilRepair));
      const isComplete = !open.includes(row) && readings.length === row.runs.length;
      const isExempt = accepted !== undefined && !readings.every(({ isKept }) => isKept);
      return isExempt || readings.length === 0 ? [] : { id: failure.id, readings, isComplete };
    });
  }
}

/**
 * An accepted risk has to cover each start that misses the rule, and also the lost writes that a budget allows.
 *
 * @param starts the runs of all starts, with all their lost writes
 */
function withRisk(
  { mustKeepData }: RequiredFailure,
  run: GateRun | MissingRun,
  starts: readonly (GateRun | MissingRun)[],
): GateRun | MissingRun {
  if ("why" in run) return run;
  const all = [run, ...starts.flatMap((one) => ("why" in one || one.isMet ? [] : one))];
  const risk = worstRisk(all);
  return {
    ...run,
    loss: Math.max(...all.map(({ loss }) => loss)),
    ...(mustKeepData && { lostRecords: risk.lostRecords }),
    risk,
  };
}

const luckText = (databases: readonly string[]): string =>
  `${listText(databases)} acknowledged writes before a surviving replica had them, so only luck kept those writes: replicate synchronously, or allow the loss with a budget on rpo`;

/** What a row of a survey says about the rule for its failure. */
function gateRunOf(
  { failure, rule, mustKeepData }: RequiredFailure,
  row: FailureRow | undefined,
  survey: FailureSurvey,
): GateRun | MissingRun {
  if (row === undefined) return { why: `not run: ${survey.notRun.find(({ id }) => id === failure.id)?.why}` };
  if (row.unused !== undefined) return { why: `not in use: ${row.unused}` };
  const { lasting } = row;
  if (row.lacksRun && lasting === undefined) return { why: `not run: ${row.untested}` };
  const mustSurvive = rule === "survive";
  const goalsIn = (goals: FailureRow["missed"]) =>
    judgedGoals(mustSurvive ? goals : { ...goals, settled: [] });
  const lost = mustSurvive ? worstLoss(row) : excessOf(row);
  // A row has only the goals that its failure breaks.
  const missedAnyway =
    mustSurvive && survey.missedAnyway.length > 0
      ? `${budgetsAreText(survey.missedAnyway)} missed even without a failure`
      : undefined;
  const missed = goalsIn(row.missed);
  const isTimeClear = mustSurvive || row.missed.data.length > 0 || row.verdict === "stays down";
  const when = isTimeClear ? "" : " even after the component is back";
  const undecided = goalsIn(row.undecided);
  const unrepaired = lasting?.state === "missed" ? lasting : undefined;
  const isMet = (mustSurvive ? isSurvived(row) : isContained(row)) && missedAnyway === undefined;
  const exposed = [...(row.exposed ?? []), ...((mustKeepData && row.exposedWithinLimits) || [])];
  return {
    outcome: row.verdict,
    ...(row.verdict === "spare fails" &&
      failure.isOfSets &&
      failure.group !== "campus" && { acceptedAs: "no spare" }),
    loss: Math.max(lost, worstLoss(row, "after"), unrepaired?.loss ?? 0),
    lostRecords: Math.max(
      row.data.lost + (row.verdict === "stays down" ? row.data.missing : 0),
      unrepaired?.lostRecords ?? 0,
    ),
    isMet,
    missed:
      (unrepaired &&
        `${unrepaired.why}${row.hasSpare ? "" : ". If only a short outage has to be tolerated, list the failure under failures.contain instead"}`) ??
      (missed.length > 0 ? `${budgetsAreText(missed)} missed${when}` : undefined) ??
      missedAnyway ??
      (overloadsOthers(row)
        ? `the remaining servers of ${listText(row.overloaded ?? [])} are overloaded`
        : undefined),
    doubt:
      row.untested ??
      (isMet && exposed.length > 0 ? luckText(exposed) : undefined) ??
      labelled(TOO_QUIET, row.tooQuiet?.[mustSurvive ? "settled" : "after"] ?? []) ??
      lasting?.why ??
      (undecided.length > 0 ? undecidedBudgetsText(undecided) : undefined),
    omitted: row.omitted,
    reactions: row.reactions,
    replay: verdictCommand(row),
  };
}
