/**
 * Searches for changes that *repair* failures, so that they are no weak points any more. The loop of fixes (`../fixes/loop`) proposes the
 * changes, and a new survey of the changed system tests them.
 */

import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { type FailureRow, type FailureSurvey, isWeakPoint, judgedGoals } from "../../result/ask/failures.ts";
import { mergeOverrides, type Overrides, pathOf } from "../../result/override-path.ts";
import { seedsOf } from "../../result/seeds.ts";
import { isOnLostWrites } from "../../scenario/budgets/lost-writes.ts";
import { allFailures, type Failure, firstOfLike } from "../../scenario/reasoning/failures/catalogue.ts";
import type { FailureGroup } from "../../scenario/reasoning/failures/modes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Change, stacked } from "../changes/change.ts";
import { protectionChanges } from "../changes/protections/table.ts";
import { boundedBacklogs } from "../changes/settings/queue-sizes.ts";
import { candidatesFor, withPrice } from "../fixes/loop/candidates.ts";
import type { LoopTerms } from "../fixes/loop/loop.ts";
import { systemFix } from "../fixes/loop/system-fix.ts";
import { SEEDS } from "../search/base-run.ts";
import { keyOf, shareKey } from "../search/overrides.ts";
import { Stopped, type Trials, unlessRunLimit } from "../search/trials.ts";
import { type Situation, situationOf, trialsIn } from "./situation.ts";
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

/** A failure is repaired if its row is no weak point any more, and the change has not merely turned a miss into a doubt. */
function isRepaired(before: FailureRow, after: FailureRow, scenario: Scenario): boolean {
  if (isWeakPoint(after) || isOpenWithoutRepair(after, scenario) || isLessTested(before, after)) return false;
  // A database that acknowledges writes before a replica has them (`exposed`) may have lost none only by luck.
  const mayLoseWrites = after.exposed?.some(
    (name) => before.lostWrites > 0 || !before.exposed?.includes(name),
  );
  if (mayLoseWrites) return false;
  // A data centre without a spare gets no longer run that could decide its budgets.
  const lacksLongerRun = after.group === "campus" && after.lasting === undefined;
  const missedBefore = judgedGoals(before.missed);
  return !(lacksLongerRun && judgedGoals(after.undecided).some((id) => missedBefore.includes(id)));
}

/** Whether the run in which the component stays broken is overloaded or undecided. */
function isOpenWithoutRepair({ lasting }: FailureRow, { budgets }: Scenario): boolean {
  if (lasting?.state === "overloaded") return true;
  // While a database stays down, no change can decide a budget on its lost writes. The run with a repair has judged that budget.
  const isOnWrites = (id: string) =>
    budgets.some((budget) => budget.id === budgetIdOf({ id }) && isOnLostWrites(budget));
  return lasting?.state === "undecided" && !lasting.goals.every(isOnWrites);
}

function isLessTested(before: FailureRow, { untested, lasting }: FailureRow): boolean {
  if (untested !== undefined && before.untested === undefined) return true;
  return lasting?.state === "untested" && lasting.why !== before.untested;
}

/**
 * Adds changes. If an added change sets a key again, its words would name the value of the earlier change. So a candidate for the unchanged file
 * with the same effect takes its place.
 */
function withAdded(
  { change, changes }: Repair,
  added: readonly Change[],
  candidatesOfFile: readonly Change[],
): Change[] {
  const effectOf = ({ overrides }: Change) => keyOf(mergeOverrides(change.overrides, overrides));
  const reworded = added.map((addition) => {
    if (!shareKey(addition.overrides, change.overrides)) return addition;
    return candidatesOfFile.find((candidate) => effectOf(candidate) === effectOf(addition)) ?? addition;
  });
  return [...changes, ...reworded];
}

/**
 * The protections against a lost data centre, which the loop would reach only after every kind of health check. A system that stays down also gets
 * smaller backlogs, before its clients are asked to retry less.
 */
async function firstCandidatesIn(trials: Trials, { verdict }: FailureRow): Promise<Change[]> {
  if (!trials.isValid([])) return [];
  const result = await trials.result().catch(unlessRunLimit);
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

const repairsAllOf = (repair: Repair, other: Repair): boolean =>
  other.repaired.every((id) => repair.repaired.includes(id));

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

  /**
   * Tests changes on these failures, and adds further changes in rounds. Each round works on the worst failure that is still open, and builds on
   * the round before, even if that repaired nothing yet. The result is the round that repaired most.
   */
  async complete(ids: readonly string[], changes: readonly Change[], runsMax: number): Promise<Repair> {
    const { trials, survey, options } = this;
    const lastRun = trials.runs + runsMax;
    let best = await this.test(ids, changes);
    let current = best;
    let addedBeforeBest: readonly Change[] = [];
    let candidatesOfFile: readonly Change[] = [];
    for (let round = 0; round < ROUNDS && trials.runs < lastRun; round++) {
      const { open: openRow } = current;
      if (openRow === undefined) break;
      // A change can alter a failure's faults and times, so each round starts from the changed system.
      const changed = trials.on(current.change.overrides);
      const failure = catalogueOf(changed).get(openRow.id) as Failure;
      const situation = await situationOf(changed, failure, openRow, survey, options.shiftMs);
      const added = await this.propose(changed, situation, failure, openRow, lastRun);
      if (added === undefined) break;
      if (current.changes.length === 0)
        candidatesOfFile = await candidatesFor(trialsIn(trials, situation), []);

      const next = await this.test(ids, withAdded(current, added, candidatesOfFile));
      if (next.repaired.length > best.repaired.length && repairsAllOf(next, best)) {
        best = next;
        addedBeforeBest = current.changes.slice(changes.length);
      }
      current = next;
    }
    return this.withoutNeedless(ids, best, addedBeforeBest);
  }

  /** Asks the loop of fixes for changes against one failure; undefined if it finds none. */
  private async propose(
    changed: Trials,
    situation: Situation,
    failure: Failure,
    row: FailureRow,
    lastRun: number,
  ) {
    const { trials, options } = this;
    const changes = await systemFix(trialsIn(changed, situation), {
      ...options,
      runsMax: lastRun - trials.runs,
      known: await firstCandidatesIn(trialsIn(changed, situation), row),
      allows: (change, made) => isWorthTrying(change, failure) && options.allows?.(change, made) !== false,
      // Changes that still miss a budget (`distance` above 0) are of use only if runs are left for another round.
      isWanted: ({ distance }) => distance === 0 || trials.runs < lastRun,
    });
    if (trials.end === "interrupted") throw new Stopped();
    return changes;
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
      const withoutChange = await this.test(ids, others);
      if (repairsAllOf(withoutChange, best)) best = withoutChange;
    }
    return best;
  }

  /** Repeats the survey of these failures with changes. */
  async test(ids: readonly string[], changes: readonly Change[]): Promise<Repair> {
    const change = stacked(changes);
    if (!this.trials.isValid(change.overrides))
      return { change, changes, rows: [], repaired: [], unrepaired: ids, refuted: ids, open: undefined };
    const cached = this.retests.getOrInsert(keyOf(change.overrides), new Map());
    const missing = ids.filter((id) => !cached.has(id));
    for (const [id, retest] of await this.retest(missing, change.overrides)) cached.set(id, retest);
    const retests = ids.map((id) => cached.get(id) as Retest);
    const rows = new Map(
      retests.flatMap((retest) => retest.rows).map(({ equalTo: _, ...row }) => [row.id, row]),
    );
    return {
      change: withPrice(this.trials, change),
      changes,
      rows: ranked([...rows.values()]),
      repaired: ids.filter((id) => cached.get(id)?.state === "repaired"),
      unrepaired: ids.filter((id) => cached.get(id)?.state !== "repaired"),
      refuted: ids.filter((id) => cached.get(id)?.state === "refuted"),
      open: retests.find(({ open }) => open)?.open,
    };
  }

  private async retest(ids: readonly string[], overrides: Overrides): Promise<Map<string, Retest>> {
    const { survey, options } = this;
    if (ids.length === 0) return new Map();
    const changed = this.trials.on(overrides);
    const scenario = changed.scenarioAt([]) as Scenario;
    const changedCatalogue = allFailures(scenario);
    const successorsById = new Map(ids.map((id) => [id, this.successorsOf(id, changedCatalogue)]));
    const failures = [...new Set([...successorsById.values()].flat())];
    const newSurvey =
      overrides.length === 0
        ? survey
        : await surveyFailures(changed, { ...options, seed: survey.seed, failures });
    if (changed.end === "interrupted") throw new Stopped();

    // A change that misses a budget even without a failure repairs nothing. No row would show that miss.
    const isSafe = newSurvey.missedAnyway.every((id) => survey.missedAnyway.includes(id));
    const retests = new Map<string, Retest>();
    for (const [id, successors] of successorsById) {
      const before = survey.rows.find((row) => row.id === id) as FailureRow;
      const rows = newSurvey.rows.filter((row) => successors.some((failure) => failure.id === row.id));
      const open = rows.find((row) => !isRepaired(before, row, scenario));
      retests.set(id, { rows, open, state: retestState(successors, rows, isSafe && open === undefined) });
    }
    return retests;
  }

  /**
   * A failure in a changed system, and the same failure of other components: those that it stood for, if the change has made them differ, and
   * the servers or replicas that the change has added or renamed.
   */
  private successorsOf(id: string, changedCatalogue: readonly Failure[]): Failure[] {
    const { group, owner, mode, like } = this.catalogue.get(id) as Failure;
    const isNew = (failure: Failure) => failure.owner === owner && !this.catalogue.has(failure.id);
    const related = changedCatalogue
      .filter((failure) => failure.group === group && failure.mode === mode)
      .filter((failure) => like.includes(failure.part) || isNew(failure));
    return firstOfLike([...changedCatalogue.filter((failure) => failure.id === id), ...related]);
  }
}

function retestState(
  failures: readonly Failure[],
  rows: readonly FailureRow[],
  areRowsGood: boolean,
): Retest["state"] {
  const hasAllRows = failures.length > 0 && rows.length === failures.length;
  if (!hasAllRows) return "incomplete";
  if (areRowsGood) return "repaired";
  return rows.some(({ lacksRun }) => lacksRun) ? "incomplete" : "refuted";
}
