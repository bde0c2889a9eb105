/** The loop of fixes proposes changes against failures. Only a survey of the changed system says whether they are repairs. */
import { type FailureRow, type FailureSurvey, isWeakPoint } from "../../../result/ask/failures.ts";
import { seedsOf } from "../../../result/seeds.ts";
import { allFailures, type Failure, firstOfLike } from "../../../scenario/failures/catalogue.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type Change, stacked } from "../change.ts";
import { withPrice } from "../fixes/find-settings.ts";
import { commonFix } from "../fixes/loop/common-fix.ts";
import type { LoopTerms } from "../fixes/loop/loop.ts";
import { SEEDS } from "../trials/base-run.ts";
import { Stopped, type Trials } from "../trials/trials.ts";
import { situationOf } from "./situation.ts";
import { type SurveyOptions, surveyFailures } from "./survey.ts";

/** After this many runs, a search tries no further change. It still tests the changes that it has. */
export const REPAIR_RUNS = 60;
/** Maximum number of times that the loop adds changes. */
const ROUNDS = 4;

type RepairOptions = Pick<SurveyOptions, "shiftMs" | "commandOf"> & Partial<Pick<LoopTerms, "allows">>;

/** Failures with a change. */
export interface Repair {
  readonly change: Change;
  /** The changes that it consists of. Each applies on top of the earlier ones. */
  readonly changes: readonly Change[];
  /** The rows with the change. */
  readonly rows: readonly FailureRow[];
  /** The ids that the failures have without the change. */
  readonly repaired: readonly string[];
  readonly unrepaired: readonly string[];
  /** The worst row that still needs a change. */
  readonly open: FailureRow | undefined;
}

/**
 * Searches for one change against these failures. Undefined if none of them needs a change, or if no change was found.
 *
 * @throws Stopped, RunFailed
 */
export async function findRepair(
  trials: Trials,
  failures: readonly Failure[],
  options: RepairOptions & Pick<SurveyOptions, "seed"> & { readonly runsMax?: number } = {},
): Promise<Repair | undefined> {
  const survey = await surveyFailures(trials, { ...options, failures });
  const ids = survey.rows.map(({ id }) => id);
  const repair = await new RepairSearch(trials, survey, options).complete(
    ids,
    [],
    options.runsMax ?? REPAIR_RUNS,
  );
  return repair.changes.length === 0 ? undefined : repair;
}

const needsChange = (row: FailureRow): boolean =>
  isWeakPoint(row) || row.lasting?.state === "overloaded" || row.lasting?.state === "undecided";

/** A run may lose none of the exposed writes by luck. */
const isRepaired = (before: FailureRow, after: FailureRow): boolean =>
  !needsChange(after) &&
  (after.lasting?.state !== "untested" || after.lasting.why === before.untested) &&
  (after.untested === undefined || before.untested !== undefined) &&
  (after.exposed === undefined || (before.exposed !== undefined && before.lostWrites === 0));

const catalogueOf = (trials: Trials): Map<string, Failure> =>
  new Map(allFailures(trials.scenarioAt([]) as Scenario).map((failure) => [failure.id, failure]));

/** Finds and tests changes for the rows of a survey. Its methods throw Stopped and RunFailed. */
export class RepairSearch {
  readonly catalogue: ReadonlyMap<string, Failure>;
  private readonly trials: Trials;
  private readonly survey: FailureSurvey;
  private readonly options: RepairOptions;

  constructor(trials: Trials, survey: FailureSurvey, options: RepairOptions) {
    this.trials = trials.on([], seedsOf(survey.seed, SEEDS));
    this.survey = survey;
    this.options = options;
    this.catalogue = catalogueOf(trials);
  }

  /** Tests changes on these failures, and adds further changes where they repair more of them. */
  async complete(ids: readonly string[], changes: readonly Change[], runsMax: number): Promise<Repair> {
    const { trials, survey, options } = this;
    const lastRun = trials.runs + runsMax;
    let best = await this.test(ids, changes);
    let now = best;
    for (let round = 0; now.open !== undefined && round < ROUNDS && trials.runs < lastRun; round++) {
      // A change can alter a failure's faults and times, so each round starts from the changed system.
      const changed = trials.on(now.change.overrides);
      const failure = catalogueOf(changed).get(now.open.id) as Failure;
      const situation = await situationOf(changed, failure, now.open, survey, options.shiftMs);
      const fix = await commonFix(changed, [situation], { ...options, runsMax: lastRun - trials.runs });
      if (trials.end === "interrupted") throw new Stopped();
      if (fix === undefined) break;
      const next = await this.test(ids, [...now.changes, ...fix.changes]);
      if (
        next.repaired.length > best.repaired.length &&
        best.repaired.every((id) => next.repaired.includes(id))
      )
        best = next;
      now = next;
    }
    return best;
  }

  /** Repeats the survey of these failures with changes. */
  async test(ids: readonly string[], changes: readonly Change[]): Promise<Repair> {
    const { trials, survey } = this;
    const change = stacked(changes);
    if (!trials.isValid(change.overrides))
      return { change, changes, rows: [], repaired: [], unrepaired: ids, open: undefined };
    const changed = trials.on(change.overrides);
    const all = [...catalogueOf(changed).values()];
    const successors = new Map(ids.map((id) => [id, this.successorsOf(id, all)]));
    const failures = [...new Set([...successors.values()].flat())];
    const after = await surveyFailures(changed, { ...this.options, seed: survey.seed, failures });
    if (trials.end === "interrupted") throw new Stopped();
    // No row shows a budget that the change misses even without a failure.
    const isHarmless = after.missedAnyway.every((id) => survey.missedAnyway.includes(id));
    const verdicts = [...successors].map(([id, own]) => {
      const before = survey.rows.find((row) => row.id === id) as FailureRow;
      const rows = after.rows.filter((row) => own.some((failure) => failure.id === row.id));
      const open = rows.find((row) => !isRepaired(before, row));
      return { id, open, isDone: isHarmless && own.length > 0 && rows.length === own.length && !open };
    });
    return {
      change: withPrice(trials, change),
      changes,
      rows: after.rows,
      repaired: verdicts.flatMap(({ id, isDone }) => (isDone ? id : [])),
      unrepaired: verdicts.flatMap(({ id, isDone }) => (isDone ? [] : id)),
      open: verdicts.find(({ open }) => open)?.open,
    };
  }

  /** A failure in a changed system, and the same failure of the servers or replicas that the change has added or renamed. */
  private successorsOf(id: string, all: readonly Failure[]): Failure[] {
    const { group, owner, mode } = this.catalogue.get(id) as Failure;
    const same = all.filter((one) => one.group === group && one.owner === owner && one.mode === mode);
    return firstOfLike([
      ...all.filter((one) => one.id === id),
      ...same.filter((one) => !this.catalogue.has(one.id)),
    ]);
  }
}
