/** The loop of fixes proposes changes against failures. Only a survey of the changed system says whether they are repairs. */

import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { type FailureRow, type FailureSurvey, isWeakPoint, judgedGoals } from "../../result/ask/failures.ts";
import { mergeOverrides, type Overrides, pathOf } from "../../result/override-path.ts";
import { seedsOf } from "../../result/seeds.ts";
import { isOnLostWrites } from "../../scenario/budgets/lost-writes.ts";
import { allFailures, type Failure, firstOfLike } from "../../scenario/failures/catalogue.ts";
import type { FailureGroup } from "../../scenario/failures/modes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Change, stacked } from "../changes/change.ts";
import { protectionChanges } from "../changes/protections/table.ts";
import { boundedBacklogs } from "../changes/settings/queue-sizes.ts";
import { withPrice } from "../fixes/find-settings.ts";
import { candidatesFor } from "../fixes/loop/candidates.ts";
import type { LoopTerms } from "../fixes/loop/loop.ts";
import { systemFix } from "../fixes/loop/system-fix.ts";
import { SEEDS } from "../search/base-run.ts";
import { keyOf, shareKey } from "../search/overrides.ts";
import { Stopped, type Trials, unlessRunLimit } from "../search/trials.ts";
import { situationOf, trialsIn } from "./situation.ts";
import { type SurveyOptions, surveyFailures } from "./survey.ts";
import { ranked } from "./verdict.ts";

/** After this many runs, a search tries no further change. It still tests the changes that it has. */
export const REPAIR_RUNS = 60;
/** Maximum number of times that the loop adds changes. */
const ROUNDS = 4;

type RepairOptions = Pick<SurveyOptions, "shiftMs" | "commandOf"> &
  Partial<Pick<LoopTerms, "allows" | "seeds">>;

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
  /** The unrepaired failures that have all their runs. A limit on runs may leave others without a result. */
  readonly refuted: readonly string[];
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

/** Whether a row is no weak point, and leaves no new doubt. */
function isRepaired(before: FailureRow, after: FailureRow, { budgets }: Scenario): boolean {
  const { state = "met", goals = [], why } = after.lasting ?? {};
  // Data that stays down leaves these budgets undecided with any change. The run with a repair has judged them.
  const isOnWrites = (id: string) =>
    budgets.some((one) => one.id === budgetIdOf({ id }) && isOnLostWrites(one));
  const isOpen = state === "overloaded" || (state === "undecided" && !goals.every(isOnWrites));
  const isLessTested =
    (after.untested !== undefined && before.untested === undefined) ||
    (state === "untested" && why !== before.untested);
  // A run may lose none of the exposed writes by luck.
  const mayLoseWrites = after.exposed?.some(
    (name) => before.lostWrites > 0 || !before.exposed?.includes(name),
  );
  // A data centre without a spare gets no longer run that could decide its budgets.
  const mayStillMiss =
    after.group === "campus" &&
    after.lasting === undefined &&
    judgedGoals(after.undecided).some((id) => judgedGoals(before.missed).includes(id));
  return !(isWeakPoint(after) || isOpen || mayStillMiss || isLessTested || mayLoseWrites);
}

/** Adds changes. Where a candidate for the unchanged file has the same effect, it takes their place, because its words name the file's values. */
function withAdded(
  { change, changes }: Repair,
  added: readonly Change[],
  ofFile: readonly Change[],
): Change[] {
  const effectOf = ({ overrides }: Change) => keyOf(mergeOverrides(change.overrides, overrides));
  const isAgain = (one: Change) => shareKey(one.overrides, change.overrides);
  const reworded = (one: Change) => ofFile.find((other) => effectOf(other) === effectOf(one)) ?? one;
  return [...changes, ...added.map((one) => (isAgain(one) ? reworded(one) : one))];
}

/**
 * The protections against a lost data centre, which the loop would reach only after every kind of health check. A system that stays down also gets
 * smaller backlogs, before its clients are asked to retry less.
 */
async function firstCandidatesIn(trials: Trials, { verdict }: FailureRow): Promise<Change[]> {
  const result = trials.isValid([]) && (await trials.result().catch(unlessRunLimit));
  if (!result) return [];
  const scenario = trials.scenarioAt([]) as Scenario;
  const backlogs = verdict === "stays down" ? boundedBacklogs(scenario, result) : [];
  return [...protectionChanges(scenario, result, "dataCentre"), ...backlogs];
}

/** The groups whose failures take a whole service, unless it has a spare. */
const WHOLE_SERVICES: readonly FailureGroup[] = ["service", "shard", "cell", "partner", "database"];
const SERVER_KEYS = /\.(servers|cores|scaling\.(min|max))$/;

/** More or larger servers cannot replace a service that fails as a whole. They would only work off its backlog sooner. */
function isWorthTrying({ overrides }: Change, { group, hasSpare }: Failure): boolean {
  if (hasSpare || !WHOLE_SERVICES.includes(group)) return true;
  return !overrides.some((override) => SERVER_KEYS.test(pathOf(override)));
}

/** One failure with a change. */
interface Retest extends Pick<Repair, "rows" | "open"> {
  readonly state: "repaired" | "refuted" | "incomplete";
}

const repairsAllOf = (one: Repair, other: Repair): boolean =>
  other.repaired.every((id) => one.repaired.includes(id));

const catalogueOf = (trials: Trials): Map<string, Failure> =>
  new Map(allFailures(trials.scenarioAt([]) as Scenario).map((failure) => [failure.id, failure]));

/** Finds and tests changes for the rows of a survey. Its methods throw Stopped and RunFailed. */
export class RepairSearch {
  readonly catalogue: ReadonlyMap<string, Failure>;
  /** By change, then by failure. Runs are stored, but reading their results again is slow. */
  private readonly retests = new Map<string, Map<string, Retest>>();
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
    let earlier: readonly Change[] = [];
    let ofFile: readonly Change[] = [];
    for (let round = 0; now.open !== undefined && round < ROUNDS && trials.runs < lastRun; round++) {
      // A change can alter a failure's faults and times, so each round starts from the changed system.
      const changed = trials.on(now.change.overrides);
      const failure = catalogueOf(changed).get(now.open.id) as Failure;
      const situation = await situationOf(changed, failure, now.open, survey, options.shiftMs);
      const added = await systemFix(trialsIn(changed, situation), {
        ...options,
        runsMax: lastRun - trials.runs,
        known: await firstCandidatesIn(trialsIn(changed, situation), now.open),
        allows: (change, made) => isWorthTrying(change, failure) && options.allows?.(change, made) !== false,
        // Only a further round could complete a design that still misses a budget.
        isWanted: ({ distance }) => distance === 0 || trials.runs < lastRun,
      });
      if (trials.end === "interrupted") throw new Stopped();
      if (added === undefined) break;
      if (now.changes.length === 0) ofFile = await candidatesFor(trialsIn(trials, situation), []);
      const next = await this.test(ids, withAdded(now, added, ofFile));
      if (next.repaired.length > best.repaired.length && repairsAllOf(next, best)) {
        best = next;
        earlier = now.changes.slice(changes.length);
      }
      now = next;
    }
    return this.withoutNeedless(ids, best, earlier);
  }

  /** Drops those of the earlier changes that a later round has made needless. */
  private async withoutNeedless(
    ids: readonly string[],
    repair: Repair,
    earlier: readonly Change[],
  ): Promise<Repair> {
    let best = repair;
    for (const change of earlier) {
      const others = best.changes.filter((other) => other !== change);
      if (others.some(({ overrides }) => shareKey(overrides, change.overrides))) continue;
      const less = await this.test(ids, others);
      if (repairsAllOf(less, best)) best = less;
    }
    return best;
  }

  /** Repeats the survey of these failures with changes. */
  async test(ids: readonly string[], changes: readonly Change[]): Promise<Repair> {
    const change = stacked(changes);
    if (!this.trials.isValid(change.overrides))
      return { change, changes, rows: [], repaired: [], unrepaired: ids, refuted: ids, open: undefined };
    const known = this.retests.get(keyOf(change.overrides)) ?? new Map<string, Retest>();
    this.retests.set(keyOf(change.overrides), known);
    const missing = ids.filter((id) => !known.has(id));
    for (const [id, retest] of await this.retest(missing, change.overrides)) known.set(id, retest);
    const retests = ids.map((id) => known.get(id) as Retest);
    const rows = new Map(retests.flatMap((one) => one.rows).map(({ equalTo: _, ...row }) => [row.id, row]));
    return {
      change: withPrice(this.trials, change),
      changes,
      rows: ranked([...rows.values()]),
      repaired: ids.filter((id) => known.get(id)?.state === "repaired"),
      unrepaired: ids.filter((id) => known.get(id)?.state !== "repaired"),
      refuted: ids.filter((id) => known.get(id)?.state === "refuted"),
      open: retests.find(({ open }) => open)?.open,
    };
  }

  private async retest(ids: readonly string[], overrides: Overrides): Promise<[string, Retest][]> {
    const { survey, options } = this;
    if (ids.length === 0) return [];
    const changed = this.trials.on(overrides);
    const scenario = changed.scenarioAt([]) as Scenario;
    const all = allFailures(scenario);
    const successors = new Map(ids.map((id) => [id, this.successorsOf(id, all)]));
    const failures = [...new Set([...successors.values()].flat())];
    const after =
      overrides.length === 0
        ? survey
        : await surveyFailures(changed, { ...options, seed: survey.seed, failures });
    if (changed.end === "interrupted") throw new Stopped();
    // No row shows a budget that the change misses even without a failure.
    const isSafe = after.missedAnyway.every((id) => survey.missedAnyway.includes(id));
    return [...successors].map(([id, own]) => {
      const before = survey.rows.find((row) => row.id === id) as FailureRow;
      const rows = after.rows.filter((row) => own.some((failure) => failure.id === row.id));
      const open = rows.find((row) => !isRepaired(before, row, scenario));
      const hasAllRows = own.length > 0 && rows.length === own.length;
      if (hasAllRows && isSafe && !open) return [id, { rows, open, state: "repaired" }];
      const hasAllRuns = hasAllRows && !rows.some(({ lacksRun }) => lacksRun);
      return [id, { rows, open, state: hasAllRuns ? "refuted" : "incomplete" }];
    });
  }

  /**
   * A failure in a changed system, and the same failure of other components: those that it stood for, if the change has made them differ, and
   * the servers or replicas that the change has added or renamed.
   */
  private successorsOf(id: string, all: readonly Failure[]): Failure[] {
    const { group, owner, mode, like } = this.catalogue.get(id) as Failure;
    const same = all.filter((one) => one.group === group && one.mode === mode);
    return firstOfLike([
      ...all.filter((one) => one.id === id),
      ...same.filter(
        (one) => like.includes(one.part) || (one.owner === owner && !this.catalogue.has(one.id)),
      ),
    ]);
  }
}
