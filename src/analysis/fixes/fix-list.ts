import { sum } from "d3-array";
import { compareFix } from "../../findings/run/comparison.ts";
import { TENTH } from "../../findings/run/count-text.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { KindOfChange } from "../../result/schema/trials.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Change, changeRecord, type Description, isUnconditional } from "../changes/change.ts";
import { keptOrSpared, MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { keyOf } from "../search/overrides.ts";
import type { Trials } from "../search/trials.ts";
import { isRegression } from "./drawbacks.ts";
import type { Candidate } from "./loop/candidates.ts";
import { TriedChanges } from "./tried-changes.ts";

/** A fix: a change that meets goals, or answers most of the unanswered requests. */
export interface Found {
  readonly change: Candidate;
  /** Its record in a stored result. */
  readonly cure: Cure;
  readonly outcome: TrialOutcome;
  /** Its place in the order in which changes are tried. */
  readonly place: number;
  /** Whether it misses a goal that was met, or loses most requests of a type that fared better. */
  readonly hasDrawback?: boolean;
  /** Other sizes with the same effect, most expensive last. */
  readonly others?: readonly Change[];
}

/** The state and the means of a search for fixes. */
export interface FixSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly list: FixList;
  /** The scale 1/k at which changes are tried before they are confirmed at the scenario's own scale. */
  readonly coarse: number;
  /** Whether it tries more changes, and finds their smallest values more exactly, as `hongbao ask cure` does. */
  readonly isThorough: boolean;
  /** The seeds that confirm a design. */
  readonly seeds: readonly string[];
}

export type Details = Partial<Pick<Found, "place" | "others">>;

/** Whether a fix only moves the impact elsewhere, as larger pools before a saturated database do. */
export const movesImpact = (fix: Found): boolean => fix.hasDrawback === true || leavesOverload(fix);

/** Whether larger sizes still leave errors, and a component that is saturated at the end of the run. */
export const leavesOverload = ({ change, outcome }: Found): boolean =>
  change.sizes !== undefined &&
  outcome.affectedCount("unanswered") >= REPORTED_MIN * outcome.trial.k &&
  outcome.caveats.some(({ kind }) => kind === "saturated");

/**
 * The fixes that a search has found, and the goals that still need one. A search that runs out of runs keeps what it has found.
 *
 * Besides the missed goals of the scenario, a search aims to halve the impact. That aim is listed like a goal, as `MOST_ANSWERED_GOAL`.
 */
export class FixList {
  readonly found: Found[] = [];
  /** The runs without changes, at the scenario's own scale, and the goals that they miss. */
  readonly own: TrialOutcome;
  readonly missed: readonly string[];
  readonly aims: readonly string[];
  readonly tried = new TriedChanges();
  /** Kinds of changes that were not finished for lack of runs. */
  readonly untried = new Set<KindOfChange>();
  readonly result: Result;

  /** @param aimsAtImpact whether many errors or late messages are reason enough for a fix, even if no goal is missed */
  constructor(unchanged: TrialOutcome, result: Result, aimsAtImpact = true) {
    this.own = unchanged;
    this.result = result;
    this.missed = unchanged.goalsThatAre("missed");
    const hasAims = this.missed.length > 0 || (aimsAtImpact && mainImpactKind(unchanged) !== undefined);
    this.aims = hasAims ? [...this.missed, MOST_ANSWERED_GOAL] : [];
  }

  /** The aims that no accepted fix reaches. None are left once all missed goals have such a fix, even if the impact is not halved. */
  aimsWithout(isAccepted: (fix: Found) => boolean): string[] {
    const fixes = this.found.filter(isAccepted);
    const aims = this.aims.filter(
      (aim) => !fixes.some(({ outcome }) => this.aimsMetBy(outcome).includes(aim)),
    );
    return fixes.length === 0 || this.missed.some((goal) => aims.includes(goal)) ? aims : [];
  }

  /** Aims without a clean fix so far: one that has no condition, and does not only move the impact. */
  get open(): string[] {
    return this.aimsWithout((fix) => isUnconditional(fix.change) && !movesImpact(fix));
  }

  /** Missed goals of the scenario without any fix so far. */
  get left(): string[] {
    return this.aimsWithout(() => true).filter((aim) => aim !== MOST_ANSWERED_GOAL);
  }

  /** Whether a missed goal on availability has no fix so far. */
  get isOutageLeft(): boolean {
    return this.left.some((goal) => countsErrors(this.own.budgetOf(goal)));
  }

  /** Whether fewer errors are worth reporting by themselves. They are not if errors are rare, and only latency or utilisation is missed. */
  get isAboutLosses(): boolean {
    const { own: unchanged, missed } = this;
    if (hasManyErrors(unchanged) || missed.length === 0) return true;
    return missed.some((goal) => !isOn(unchanged.budgetOf(goal), ["response time", "load"]));
  }

  /** The aims that a run reaches. @param unchanged the run without changes, at the same scale */
  aimsMetBy(outcome: TrialOutcome, unchanged = this.own): string[] {
    const isMet = keptOrSpared(() => unchanged);
    // Halving the slow responses counts as halving the impact. But the errors of an outage then still need a fix.
    const leavesOutage =
      leavesMostErrors(unchanged, outcome) &&
      this.missed.some((goal) => countsErrors(unchanged.budgetOf(goal)) && outcome.stateOf(goal) !== "kept");
    return this.aims.filter((aim) => isMet(outcome, aim) && !(aim === MOST_ANSWERED_GOAL && leavesOutage));
  }

  /** Adds a change as a fix, unless it is known, makes something worse, or only seems to help. Returns whether it was added. */
  add(
    outcome: TrialOutcome,
    change: Candidate & Pick<Cure, "fitsOnlyThis">,
    { place = Number.MAX_SAFE_INTEGER, others = [] }: Details = {},
  ): boolean {
    const unchanged = this.own;
    const isKnown = this.found.some((fix) => keyOf(fix.change.overrides) === keyOf(change.overrides));
    if (isKnown || isRegression(unchanged, outcome, change.refuses)) return false;
    const goals = this.missed.filter((goal) => outcome.stateOf(goal) === "kept");
    if (onlySeemsToHelp(unchanged, outcome, goals)) return false;

    const record = fixRecord(unchanged, outcome, { ...change, goals });
    const breaksGoal = record.missed?.some((goal) => unchanged.stateOf(goal) === "kept") === true;
    const { worse = [] } = compareFix({ ...this.result, cures: [record] }, 0) ?? {};
    const hasDrawback = breaksGoal || worse.some(({ isMost }) => isMost);
    this.found.push({ change, cure: record, outcome, place, others, hasDrawback });
    return true;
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
  if (metGoals.some((goal) => !isOn(unchanged.budgetOf(goal), "response time"))) return false;
  const errors = changed.affectedCount("unanswered");
  const addedErrors = errors - unchanged.affectedCount("unanswered");
  const clearCount = REPORTED_MIN * unchanged.trial.k;

  // In an outage, a change that meets only goals on latency, or none, may not add errors.
  const isOutage =
    hasManyErrors(unchanged) ||
    unchanged.goalsThatAre("missed").some((goal) => countsErrors(unchanged.budgetOf(goal)));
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
