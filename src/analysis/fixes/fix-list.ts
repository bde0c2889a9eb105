import { sum } from "d3-array";
import { compareFix } from "../../findings/run/comparison.ts";
import { TENTH } from "../../findings/run/count-text.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { KindOfChange } from "../../result/schema/trials.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Change, changeRecord, type Description } from "../changes/change.ts";
import { type IsKept, keptOrSpared, MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { keyOf } from "../search/overrides.ts";
import type { Trials } from "../search/trials.ts";
import { drawbackOf, effectOf, isRegression } from "./drawbacks.ts";
import type { SettingFix } from "./setting-fixes.ts";
import type { ResizeFix } from "./sizing.ts";
import { TriedChanges } from "./tried-changes.ts";

/** A fix: a change that meets goals, or answers most of the unanswered requests. */
export interface Found {
  readonly change: Change;
  /** Its record in a stored result. */
  readonly cure: Cure;
  readonly outcome: TrialOutcome;
  /** Its place in the order in which changes are tried. */
  readonly place: number;
  readonly isFeltByUsers?: boolean;
  /** Whether it misses a goal that was met, or loses most requests of a type that fared better. */
  readonly hasDrawback?: boolean;
  /** Its overrides in a disturbance that lasts longer, if they differ. */
  readonly overridesIfLonger?: Overrides;
  /** For a setting that was fitted with few seeds: its larger values, the smallest first. */
  readonly larger?: readonly Change[];
  /** For a fix that enlarges sizes: these sizes and their factor. */
  readonly way?: ResizeFix;
  /** Other sizes with the same effect, most expensive last. */
  readonly others?: readonly ResizeFix[];
}

/** What all searches for fixes use. */
export interface FixSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly list: FixList;
  /** The scale 1/k at which changes are tried before they are confirmed at the scenario's own scale. */
  readonly coarse: number;
}

type Details = Partial<Omit<Found, "change" | "cure" | "outcome">>;

/**
 * The fixes that searches have found, and the goals that still need one. A search that runs out of runs keeps what it has found.
 *
 * Besides the missed goals of the scenario, searches aim to halve the impact. That aim is listed like a goal, as `MOST_ANSWERED_GOAL`.
 */
export class FixList {
  readonly found: Found[] = [];
  /** The runs without changes, at the scenario's own scale, and the goals that they miss. */
  readonly own: TrialOutcome;
  readonly missed: readonly string[];
  /** Goals without a clean fix so far: one that has no condition, and breaks no other goal. */
  open: readonly string[] = [];
  /** Goals without any fix so far. */
  unmet: readonly string[] = [];
  /** Changes without a condition that meet no goal, but reduce the errors, best first. */
  readonly sparing: SettingFix[] = [];
  /** Larger sizes that help at a coarse scale, but were not confirmed. */
  maybe: readonly ResizeFix[] = [];
  readonly tried = new TriedChanges();
  readonly untried: KindOfChange[] = [];
  /** Number of changes that were left out, so that runs remain for other kinds. */
  skipped = 0;
  isOutOfRuns = false;
  readonly isKept: IsKept = keptOrSpared((k) => this.unchanged.get(k));
  readonly result: Result;
  /** The run without changes, by scale. */
  private readonly unchanged = new Map<number, TrialOutcome>();

  constructor(unchanged: TrialOutcome, result: Result) {
    this.own = unchanged;
    this.result = result;
    this.missed = unchanged.goalsThatAre("missed");
    if (this.missed.length > 0) this.aimAtLosses();
    this.compareWith(unchanged);
  }

  /** Begins with the missed goals, and with the aim to halve the impact. */
  aimAtLosses(): void {
    this.open = [...this.missed, MOST_ANSWERED_GOAL];
    this.unmet = this.open;
  }

  /** Whether a missed goal on availability has no fix so far. */
  get isOutageLeft(): boolean {
    return this.left.some((goal) => this.own.isOf("availability", goal));
  }

  /** Missed goals of the scenario without any fix so far: `unmet` without the aim to halve the impact. */
  get left(): string[] {
    return this.missed.filter((goal) => this.unmet.includes(goal));
  }

  /** Whether these goals include all missed goals. */
  readonly areAll = (goals: readonly string[]): boolean => this.missed.every((goal) => goals.includes(goal));

  /** Whether fewer errors are worth reporting by themselves. They are not if errors are rare, and only latency or utilisation is missed. */
  get isAboutLosses(): boolean {
    const { own: unchanged, missed } = this;
    if (hasManyErrors(unchanged) || missed.length === 0) return true;
    return missed.some((goal) => !unchanged.isOf("latency", goal) && !unchanged.isOf("utilisation", goal));
  }

  /** Lets changes be judged at the scale of this run without changes. */
  compareWith(unchanged: TrialOutcome): void {
    if (!this.unchanged.has(unchanged.trial.k)) this.unchanged.set(unchanged.trial.k, unchanged);
  }

  /**
   * Records why a change is not advised, if it has a drawback.
   *
   * @param candidates the changes from which it was tuned or combined
   */
  reject(
    outcome: TrialOutcome,
    description: Description,
    candidates: readonly Change[] = [],
    drawback = drawbackOf(this.own, outcome, description.refuses),
  ): void {
    if (drawback === undefined) return;
    const { overrides, k } = outcome.trial;
    const attempt = {
      change: { ...description, overrides },
      k,
      effect: effectOf(this.own, outcome, drawback),
    };
    if (candidates.length === 0) this.tried.add(attempt);
    for (const candidate of candidates) this.tried.add(attempt, candidate);
  }

  /** Adds the fix of another search with a new outcome. It keeps the warning that it fits only this disturbance. */
  addAgain(outcome: TrialOutcome, { change, cure: record }: Found, details?: Details): boolean {
    return this.add(outcome, { ...change, fitsOnlyThis: record.fitsOnlyThis }, details);
  }

  /** Adds a change as a fix, unless it is known, makes something worse, or only seems to help. Returns whether it was added. */
  add(
    outcome: TrialOutcome,
    description: Description & Pick<Cure, "fitsOnlyThis">,
    { place = Number.MAX_SAFE_INTEGER, ...details }: Details = {},
  ): boolean {
    const unchanged = this.own;
    const change = { ...description, overrides: outcome.trial.overrides };
    const isKnown = this.found.some((fix) => keyOf(fix.change.overrides) === keyOf(change.overrides));
    if (isKnown || isRegression(unchanged, outcome, description.refuses)) return false;
    const goals = this.missed.filter((goal) => outcome.stateOf(goal) === "kept");
    if (onlySeemsToHelp(unchanged, outcome, goals)) return false;

    const record = fixRecord(unchanged, outcome, { ...description, goals });
    const breaksGoal = record.missed?.some((goal) => unchanged.stateOf(goal) === "kept") === true;
    const { worse = [] } = compareFix({ ...this.result, cures: [record] }, 0) ?? {};
    const hasDrawback = breaksGoal || worse.some(({ isMost }) => isMost);
    this.found.push({ ...details, change, cure: record, outcome, place, hasDrawback });

    this.unmet = this.goalsLeftBy(outcome, this.unmet);
    const isClean = description.condition === undefined && !breaksGoal;
    if (isClean) {
      const openGoals = this.goalsLeftBy(outcome, this.open);
      // Once all missed goals have a clean fix, the search ends, even if the impact is not halved.
      this.open = this.missed.some((goal) => openGoals.includes(goal)) ? openGoals : [];
    }
    return true;
  }

  /** Those of these goals that still need another fix after this one. */
  private goalsLeftBy(outcome: TrialOutcome, goals: readonly string[]): string[] {
    const unchanged = this.own;
    // Halving the slow responses counts as halving the impact. But the errors of an outage then still need a fix.
    const leavesOutage =
      leavesMostErrors(unchanged, outcome) &&
      this.missed.some((goal) => unchanged.isOf("availability", goal) && outcome.stateOf(goal) !== "kept");
    return goals.filter(
      (goal) => !this.isKept(outcome, goal) || (goal === MOST_ANSWERED_GOAL && leavesOutage),
    );
  }
}

const hasManyErrors = (outcome: TrialOutcome): boolean =>
  outcome.affectedCount("unanswered") > LOSS_SHARES.many * outcome.affectedCount("asked");

const leavesMostErrors = (unchanged: TrialOutcome, changed: TrialOutcome): boolean =>
  2 * changed.affectedCount("unanswered") > unchanged.affectedCount("unanswered");

/** A request that fails is not slow, and publishes no late message. So a change may look good only because requests fail, or the run ends. */
function onlySeemsToHelp(
  unchanged: TrialOutcome,
  changed: TrialOutcome,
  metGoals: readonly string[],
): boolean {
  if (metGoals.some((goal) => !unchanged.isOf("latency", goal))) return false;
  const errors = changed.affectedCount("unanswered");
  const addedErrors = errors - unchanged.affectedCount("unanswered");
  const clearCount = REPORTED_MIN * unchanged.trial.k;

  // In an outage, a change that meets only goals on latency, or none, may not add errors.
  const isOutage =
    hasManyErrors(unchanged) ||
    unchanged.goalsThatAre("missed").some((goal) => unchanged.isOf("availability", goal));
  if (isOutage && addedErrors >= clearCount) return true;

  if (metGoals.length > 0) {
    // If the outage goes on, and slow responses were a small part of it, a better latency is no gain.
    const slowCount = sum(Object.values(unchanged.peopleBySeed[0]?.tooSlow ?? {}));
    return hasManyErrors(changed) && leavesMostErrors(unchanged, changed) && slowCount < TENTH * errors;
  }

  // No goal is met, so the gain is fewer late or lost messages. An error weighs more than a late message.
  const lessLate = unchanged.affectedCount("late") - changed.affectedCount("late");
  const lessLost = unchanged.totalOf("missing") - changed.totalOf("missing");
  if (addedErrors > Math.max(0, lessLate)) return true;
  if (addedErrors >= Math.max(clearCount, lessLost, TENTH * lessLate)) return true;
  // A backlog that still grows has only put its late messages off until after the run.
  const wasOnlyLate = mainImpactKind(unchanged) === "late" && unchanged.totalOf("missing") === 0;
  return wasOnlyLate && changed.unsettled !== undefined;
}

/** A fix as a result stores it. Its counts are those of the first seed, which the printed command reproduces. */
export function fixRecord(
  unchanged: TrialOutcome,
  outcome: TrialOutcome,
  fix: Description & Pick<Cure, "goals" | "fitsOnlyThis">,
): Cure {
  const { unsettled, replications, missedInRun } = outcome;
  // Missed goals that the first seed now meets, but all seeds together leave undecided. They are unconfirmed if another seed misses them.
  const undecidedGoals = unchanged
    .goalsThatAre("missed")
    .filter((goal) => outcome.stateOf(goal) === "borderline" && outcome.isKeptInRun(goal));
  const unconfirmedGoals = undecidedGoals.filter((goal) =>
    replications.some((_, run) => outcome.goalsMissedIn(run).includes(goal)),
  );
  const closeGoals = [
    ...fix.goals.filter((goal) => outcome.isClose(goal)),
    ...undecidedGoals.filter((goal) => !unconfirmedGoals.includes(goal)),
  ];
  const otherSeeds = outcome.beside(unchanged).filter(({ seed }) => seed !== replications[0]?.seed);

  return withoutUndefined({
    others: unlessEmpty(otherSeeds),
    unconfirmedGoals: unlessEmpty(unconfirmedGoals),
    ...changeRecord(fix),
    fitsOnlyThis: fix.fitsOnlyThis ? true : undefined,
    goals: fix.goals,
    set: [...outcome.trial.overrides],
    closeGoals,
    missed: missedInRun,
    unsettled,
    evidence: outcome.evidence,
  });
}

const unlessEmpty = <Item>(items: Item[]): Item[] | undefined => (items.length > 0 ? items : undefined);

/** Runs the scenario without changes at scale 1/k, so that changes can be judged at that scale. */
export async function unchangedAt({ trials, list }: FixSearch, k: number): Promise<TrialOutcome> {
  const unchanged = await trials.runOne({ overrides: [], k, seeds: 1 });
  list.compareWith(unchanged);
  return unchanged;
}
