import { sum } from "d3-array";
import { warningText } from "../../answer/findings/caveat.ts";
import { compareCure } from "../../answer/findings/comparison.ts";
import { TENTH } from "../../answer/findings/count-text.ts";
import { isDegrading } from "../../answer/findings/remedies.ts";
import type { Cure } from "../../result/cures.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { LOSS_SHARES } from "../../result/losses.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { TrialOutcome } from "../outcome.ts";
import type { Overrides } from "../overrides.ts";
import type { SettingChange } from "../setting-changes/change.ts";
import type { PartialFix, SettingFix } from "../setting-changes/fixes.ts";
import { isRegression } from "../setting-changes/regression.ts";
import type { Lever, ResizeFix } from "../sizing.ts";
import { type IsKept, keptOrSpared, lossOf, MOST_ANSWERED_GOAL } from "../spared.ts";
import type { Trials } from "../trials.ts";

/** A change that meets goals, or answers most of the unanswered requests. */
export interface Found {
  /** Its record in a result. */
  readonly cure: Cure;
  readonly outcome: TrialOutcome;
  /** Its place in the order in which changes are tried. */
  readonly place: number;
  readonly isFeltByUsers?: boolean;
  /** Whether it misses a goal that was met, or loses most requests of a kind that fared better. */
  readonly hasDrawback?: boolean;
  /** Its overrides in a trouble that lasts longer, if they differ. */
  readonly setsIfLonger?: Overrides;
  /** For a setting that was fitted with few seeds: its larger values, the smallest first. */
  readonly larger?: readonly { readonly sets: Overrides; readonly how: Partial<Cure> }[];
  /** For sizes: the factor, and other sizes with the same effect, most expensive last. */
  readonly way?: ResizeFix;
  readonly others?: readonly ResizeFix[];
}

/** What all searches for cures use. */
export interface CureSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly list: CureList;
  /** The scale 1/k at which changes are tried before they are confirmed at the scenario's own scale. */
  readonly coarse: number;
  /** Whether to find a single fix for each goal, among saturated parts only. */
  readonly isQuick: boolean;
}

/** The cures that searches have found, and the goals that still need one. A search that runs out of runs keeps what it has found. */
export class CureList {
  readonly found: Found[] = [];
  readonly own: TrialOutcome;
  readonly missed: readonly string[];
  /** Goals that no change meets without a condition, and without missing another goal. */
  open: readonly string[];
  /** Goals that no change meets at all. */
  unmet: readonly string[];
  /** Changes without a condition that meet no goal, but spare some requests, best first. */
  readonly sparing: SettingFix[] = [];
  /** The harmless changes that were tried alone. */
  readonly partial: PartialFix[] = [];
  /** The changes without a condition that spare requests, but do another harm. */
  readonly mixed: SettingChange[] = [];
  /** The sizes of parts that were saturated, or nearly so. */
  lacking: readonly Lever[] = [];
  /** Larger sizes that help at a coarse scale, but were not confirmed. */
  maybe: readonly ResizeFix[] = [];
  /** The changes that were tried, in words. */
  readonly tried = new Set<string>();
  /** The overrides of the larger sizes in `tried`, which may have been run only together. */
  readonly sizesTried = new Map<string, Overrides>();
  /** The entries of `tried` that have a note, by their words without it. */
  readonly rejected = new Map<string, string>();
  readonly isKept: IsKept = keptOrSpared((k) => this.unchanged.get(k));
  private readonly result: Result;
  /** The run without changes, by scale. */
  private readonly unchanged = new Map<number, TrialOutcome>();

  /** @param isQuick whether many unanswered requests are reason enough for a cure, even if no goal is missed */
  constructor(own: TrialOutcome, result: Result, isQuick: boolean) {
    this.own = own;
    this.result = result;
    this.missed = own.goalsThatAre("missed");
    const isHarmed = this.missed.length > 0 || (isQuick && lossOf(own) !== undefined);
    this.open = isHarmed ? [...this.missed, MOST_ANSWERED_GOAL] : [];
    this.unmet = this.open;
    this.compareWith(own);
  }

  /** Missed goals of the scenario that no change meets so far. */
  get left(): string[] {
    return this.missed.filter((goal) => this.unmet.includes(goal));
  }

  /** Whether these goals include all missed goals. */
  readonly areAll = (goals: readonly string[]): boolean => this.missed.every((goal) => goals.includes(goal));

  /** Whether fewer unanswered requests are worth telling without a met goal. They are not if only goals of other kinds are missed. */
  get isAboutLosses(): boolean {
    const { own, missed } = this;
    const isOutage = own.people("unanswered") > LOSS_SHARES.many * own.people("asked");
    return (
      isOutage ||
      missed.length === 0 ||
      missed.some((goal) => !own.isOf("latency", goal) && !own.isOf("utilisation", goal))
    );
  }

  /** Lets changes be judged at the scale of this run without changes. */
  compareWith(unchanged: TrialOutcome): void {
    if (!this.unchanged.has(unchanged.trial.k)) this.unchanged.set(unchanged.trial.k, unchanged);
  }

  /**
   * Adds a note to a change that was tried, which says why the change is not advised.
   *
   * @param rejected the change in words, if it was tuned to another value before it was rejected
   */
  noteOnTried(what: string, note: string, rejected = what): void {
    if (!this.tried.delete(what)) return;
    const text = `${rejected} (${note})`;
    this.tried.add(text);
    this.rejected.set(rejected, text);
  }

  /**
   * Adds a change unless it answers fewer requests or breaks another goal.
   *
   * @param how the change in words or sizes, and its condition
   */
  add(
    outcome: TrialOutcome,
    how: Partial<Cure>,
    { place = Number.MAX_SAFE_INTEGER, ...more }: Partial<Omit<Found, "cure" | "outcome">> = {},
    refuses?: readonly string[],
  ): boolean {
    const { own, missed, found } = this;
    const isTold = found.some(
      ({ cure }) => cure.set.toSorted().join() === outcome.trial.sets.toSorted().join(),
    );
    if (isTold || isRegression(own, outcome, refuses)) return false;
    const goals = missed.filter((goal) => outcome.stateOf(goal) === "kept");
    if (this.gainsByAnsweringLess(outcome, goals)) return false;
    // A backlog that still grows has only put its late messages off until after the run.
    const isOnlyLate = lossOf(own) === "late" && own.totalOf("missing") === 0;
    if (goals.length === 0 && isOnlyLate && outcome.unsettled !== undefined) return false;
    const cure = cureRecord(this.result, own, outcome, { ...how, goals });
    const breaksGoal = cure.missed?.some((goal) => own.stateOf(goal) === "kept") === true;
    const { worse = [] } = compareCure({ ...this.result, cures: [cure] }, 0) ?? {};
    found.push({
      ...more,
      cure,
      outcome,
      place,
      hasDrawback: breaksGoal || worse.some(({ isMost }) => isMost),
    });
    // A change that ends slow answers leaves the unanswered requests of another fault to another change.
    const isOutageLeft =
      2 * outcome.people("unanswered") > own.people("unanswered") &&
      missed.some((goal) => own.isOf("availability", goal) && !goals.includes(goal));
    const without = (goals: readonly string[]) =>
      goals.filter((goal) => !this.isKept(outcome, goal) || (goal === MOST_ANSWERED_GOAL && isOutageLeft));
    this.unmet = without(this.unmet);
    if (how.condition !== undefined || breaksGoal) return true;
    this.open = without(this.open);
    // A change that meets all goals ends the search.
    if (missed.every((goal) => !this.open.includes(goal))) this.open = [];
    return true;
  }

  /** Refused requests publish no late messages. In an outage, slow answers that fail instead meet a goal on latency. */
  private gainsByAnsweringLess(outcome: TrialOutcome, goals: readonly string[]): boolean {
    const { own } = this;
    const added = (harm: "unanswered" | "late") => outcome.people(harm) - own.people(harm);
    // Nobody cares how fast the few answers of a lasting outage are.
    const lost = outcome.people("unanswered");
    const slow = sum(Object.values(own.peopleBySeed[0]?.tooSlow ?? {}));
    const isStillDown =
      lost > LOSS_SHARES.many * outcome.people("asked") &&
      2 * lost > own.people("unanswered") &&
      slow < TENTH * lost;
    if (isStillDown && goals.length > 0 && goals.every((goal) => own.isOf("latency", goal))) return true;
    if (added("unanswered") <= 0) return false;
    // An unanswered request is worse than a late message.
    const savedMessages = own.totalOf("missing") - outcome.totalOf("missing");
    const isCostly =
      added("unanswered") >= Math.max(REPORTED_MIN * own.trial.k, savedMessages, TENTH * -added("late"));
    if (goals.length === 0 && (isCostly || added("unanswered") > -added("late"))) return true;
    const isOutage =
      own.people("unanswered") > LOSS_SHARES.many * own.people("asked") ||
      this.missed.some((goal) => own.isOf("availability", goal));
    return (
      isOutage &&
      added("unanswered") >= REPORTED_MIN * own.trial.k &&
      goals.every((goal) => own.isOf("latency", goal))
    );
  }
}

/** The members of a record that describe the change. All others come from a run, and hold only for that run. */
const descriptionOf = ({ more = [], ...how }: Partial<Cure>): Pick<Cure, "more"> => ({
  more,
  ...Object.fromEntries(Object.entries(how).filter(([name]) => DESCRIBING.includes(name))),
});
const DESCRIBING = ["what", "condition", "isUntuned", "refuses", "fitsOnlyThis", "standby", "cost"];

/** A change as a result records it, with the counts of the run that the printed command reproduces. */
export function cureRecord(
  result: Result,
  own: TrialOutcome,
  outcome: TrialOutcome,
  how: Partial<Cure> & Pick<Cure, "goals">,
): Cure {
  const {
    asked = {},
    unanswered = {},
    waited = {},
    late = {},
    missing = 0,
    twice = 0,
    tooSlow,
    lostUntilMs,
  } = outcome.replications[0]?.people ?? {};
  const byStep = (counts: Readonly<Record<string, number>>) =>
    Object.fromEntries(stepsOf(result).map((step) => [step, Math.round(counts[step] ?? 0)]));
  const { unsettled } = outcome;
  const unansweredBy = byStep(unanswered);
  const unsure = own
    .goalsThatAre("missed")
    .filter((goal) => outcome.stateOf(goal) === "edge" && outcome.isKeptInRun(goal));
  const unconfirmedGoals = unsure.filter((goal) =>
    outcome.replications.some((_, run) => outcome.goalsMissedIn(run).includes(goal)),
  );
  const closeGoals = [
    ...how.goals.filter((goal) => outcome.isClose(goal)),
    ...unsure.filter((goal) => !unconfirmedGoals.includes(goal)),
  ];
  const others = outcome.beside(own).filter(({ seed }) => seed !== outcome.replications[0]?.seed);
  // A queue that grows in a single run may have nothing to do with a goal.
  const isOnlyGrowing = unsettled !== undefined && others.length === 0;
  const probablyMissed = outcome
    .goalsThatAre("missed")
    .filter((goal) => !isOnlyGrowing && !outcome.missedInRun.includes(goal));
  const cure: Cure = {
    ...(probablyMissed.length > 0 && { probablyMissed }),
    ...(others.length > 0 && { others }),
    ...(unconfirmedGoals.length > 0 && { unconfirmedGoals }),
    ...{
      ...descriptionOf(how),
      goals: how.goals,
      set: [...outcome.trial.sets],
      closeGoals,
      missed: outcome.missedInRun,
    },
    ...(unsettled !== undefined && { unsettled }),
    unanswered: sum(Object.values(unansweredBy)),
    ...{ askedBy: byStep(asked), unansweredBy, waitedBy: byStep(waited) },
    ...(tooSlow && { tooSlow }),
    ...(lostUntilMs !== undefined && { lostUntilMs }),
    ...(own.totalOf("twice") + twice > 0 && { twice }),
    ...(outcome.totalOf("degraded") > 0 && { degraded: outcome.totalOf("degraded") }),
    ...(own.people("late") + outcome.people("late") > 0 && {
      late: Math.round(sum(Object.values(late))),
      ...(Object.keys(result.books ?? {}).length > 1 && !hasPackets(result) && { lateBy: late }),
      missing,
    }),
  };
  // The sentences of a fix count its unanswered requests and degraded answers. A missed goal says more than a goal that may be missed.
  const isBad = unsettled !== undefined || outcome.missedInRun.length > 0;
  const { stillLost, moreLost } = (missing > 0 && compareCure({ ...result, cures: [cure] }, 0)) || {};
  const isTold = {
    unanswered: true,
    degraded: isDegrading(result, cure),
    saturated: isBad,
    untested: isBad,
    missing: (stillLost ?? moreLost) !== undefined,
    harm: false,
    unrecovered: false,
  };
  const caveat = warningText(outcome.caveats.filter(({ kind }) => !isTold[kind]));
  return caveat === undefined || how.goals.length + unsure.length === 0 ? cure : { ...cure, caveat };
}
