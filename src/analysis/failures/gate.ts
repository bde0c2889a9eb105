import type { FailureRow, FailureSurvey } from "../../result/ask/failures.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import type { RequiredFailure } from "../../scenario/reasoning/failures/required.ts";
import { judgeFailure } from "../check/judge-failure.ts";
import { ExperimentPlanner, type LastingPlan } from "../experiment/lasting.ts";
import { prepare, type Survival, survival } from "../experiment/survival.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import type { Trials } from "../search/trials.ts";
import type { GateRow } from "./gate-row.ts";
import { gateRunOf } from "./gate-run.ts";
import type { ProvokingRow } from "./provoked.ts";
import { repairedSurvey } from "./repaired-survey.ts";
import { withoutLimitedLoss, withSurvival } from "./verdict.ts";
import { mergedStarts, type RowsByStart } from "./worst-start.ts";

type CommandOf = (flags: readonly string[]) => string;

/** What the runs with a repair show about a failure, for one seed. */
interface RepairedRuns {
  readonly gateRow: GateRow;
  /** The result of all its starts together; undefined if they were not run. */
  readonly row: FailureRow | undefined;
  /** The result of each start. */
  readonly starts: readonly FailureRow[];
  /** Whether these runs already miss the failure's rule. */
  readonly isMissed: boolean;
}

/**
 * Judges the failures that a scenario has to survive or contain, seed by seed. With each seed, a failure first runs with a repair. A failure
 * that must be survived then also runs without a repair. `check` and `capacity` both use this class.
 */
export class Gate {
  readonly rows: readonly GateRow[];
  /** The repaired runs of each seed. */
  readonly surveys: FailureSurvey[] = [];
  seedsTaken = 0;
  private readonly commandOf: CommandOf;

  /** @param commandOf returns `hongbao run` for the file with these flags */
  constructor(required: readonly RequiredFailure[], commandOf: CommandOf) {
    const kinds = new Set<string>();
    this.rows = required.map((entry) => {
      const { group, like, mode } = entry.failure;
      const kind = [group, like[0], mode, entry.rule, entry.accepted?.failure].join();
      const isLikeEarlier = kinds.has(kind);
      kinds.add(kind);
      return { entry, isLikeEarlier, runs: [], seen: [], survivals: [] };
    });
    this.commandOf = commandOf;
  }

  /** The rows that need another seed. A component that is equivalent to an earlier one needs none if its first run passes. */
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
   * @param isVerdictEnough skips the run without a repair after a miss. That run is then only needed to suggest the limits of an accepted risk.
   */
  async addSeed(trials: Trials, seed: string, { isVerdictEnough = false } = {}): Promise<void> {
    const { open, commandOf } = this;
    const shiftMs = SHIFTS_MS[this.seedsTaken++] ?? 0;
    const failures = open.map(({ entry }) => entry.failure);
    const { survey, starts } = await repairedSurvey(trials, { failures, seed, shiftMs, commandOf });
    const repaired = open.map((gateRow) =>
      repairedRunsOf(gateRow, starts.get(gateRow.entry.failure.id), survey),
    );

    const planner = new ExperimentPlanner(trials);
    const plans = new Map<RepairedRuns, LastingPlan>();
    for (const runs of repaired) {
      if (!needsRunWithoutRepair(runs) || (runs.isMissed && isVerdictEnough)) continue;
      plans.set(runs, planner.plan(runs.gateRow.entry.failure, seed, shiftMs));
    }
    await prepare(trials, [...plans.values()]);
    for (const runs of repaired) {
      const plan = plans.get(runs);
      const unrepaired = plan ? await survival(trials, plan, "gate") : undefined;
      this.record(runs, unrepaired, survey);
    }
    this.surveys.push(survey);
  }

  /** Adds the results of one seed to the gate's row. */
  private record(repaired: RepairedRuns, unrepaired: Survival | undefined, survey: FailureSurvey): void {
    const { gateRow, starts, isMissed } = repaired;
    let { row } = repaired;
    if (row && unrepaired) row = withSurvival(row, unrepaired, this.commandOf);
    // A miss stands even if the run without a repair has no result.
    if (unrepaired?.isMissing && !isMissed) gateRow.runs.push({ why: `not run: ${unrepaired.why}` });
    else gateRow.runs.push(gateRunOf(gateRow.entry, row, starts, survey));
    if (row) gateRow.seen.push(row);
    if (unrepaired) gateRow.survivals.push(unrepaired);
  }

  /** A gate that has only the failure of this row, and no runs yet. */
  only({ entry }: GateRow): Gate {
    return new Gate([entry], this.commandOf);
  }

  /** Lets the runs of the same failure in another gate count instead of a row's own. */
  replaceRuns(row: GateRow, { runs, seen, survivals }: GateRow): void {
    Object.assign(row, { runs, seen, survivals });
  }

  /** The verdict on a row. @param whyMissing why the row lacks a seed that it needs; without it, the runs so far decide */
  verdictOf(row: GateRow, whyMissing?: string): GateVerdict {
    const { failure, rule, accepted } = row.entry;
    const missing = whyMissing !== undefined && this.open.includes(row) ? [{ why: whyMissing }] : [];
    const judged = judgeFailure([...row.runs, ...missing], accepted);
    const heading: Pick<GateVerdict, "id" | "text" | "rule" | "withinMs"> = {
      id: failure.id,
      text: failure.label,
      rule,
    };
    const [firstRow] = row.seen;
    if (rule === "survive" && firstRow) heading.withinMs = firstRow.withinMs;
    const assumptions = judged.verdict === "pass" ? mergedAssumptions(row.seen) : {};
    return { ...heading, ...judged, ...assumptions };
  }

  /** The rows whose failures put a budget to the test, as a failed primary does with a budget on `rto`. */
  provoking(budget: string): ProvokingRow[] {
    const { open } = this;
    const rows: ProvokingRow[] = [];
    for (const row of this.rows) {
      const { failure, rule, accepted } = row.entry;
      const ofBudget = row.seen.flatMap(({ provoked = [] }) => provoked).filter(({ id }) => id === budget);
      // `contain` allows an outage until the repair, and an accepted risk may miss the budget.
      const readings = ofBudget.filter(({ isUntilRepair }) => rule === "survive" || !isUntilRepair);
      const isExempt = accepted !== undefined && !readings.every(({ isKept }) => isKept);
      if (isExempt || readings.length === 0) continue;
      const isComplete = !open.includes(row) && readings.length === row.runs.length;
      rows.push({ id: failure.id, readings, isComplete });
    }
    return rows;
  }
}

function repairedRunsOf(
  gateRow: GateRow,
  byStart: RowsByStart | undefined,
  survey: FailureSurvey,
): RepairedRuns {
  const { entry } = gateRow;
  const { forSpare = [], further = [], atPeakMs = [] } = byStart ?? {};
  const asJudged = (start: FailureRow) => (entry.mustKeepData ? start : withoutLimitedLoss(start));
  const row =
    forSpare.length > 0
      ? mergedStarts({ forSpare: forSpare.map(asJudged), further: further.map(asJudged), atPeakMs })
      : undefined;
  const starts = [...forSpare, ...further];
  const { misses } = judgeFailure([gateRunOf(entry, row, starts, survey)], entry.accepted);
  return { gateRow, row, starts, isMissed: misses > 0 };
}

function needsRunWithoutRepair({ gateRow, row }: RepairedRuns): boolean {
  if (row === undefined || row.lacksRun || row.unused !== undefined) return false;
  // Such a run takes minutes and depends little on the seed, so it is not repeated once the first has met all goals.
  return gateRow.entry.rule === "survive" && gateRow.survivals[0]?.state !== "met";
}
