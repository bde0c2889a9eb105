import { sum } from "d3-array";
import { warningText } from "../../findings/run/caveat.ts";
import { compareFix } from "../../findings/run/comparison.ts";
import { TENTH } from "../../findings/run/count-text.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { KindOfChange } from "../../result/schema/trials.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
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

/** A change that meets goals, or answers most of the unanswered requests. */
export interface Found {
  readonly change: Change;
  /** Its record in a result. */
  readonly cure: Cure;
  readonly outcome: TrialOutcome;
  /** Its place in the order in which changes are tried. */
  readonly place: number;
  readonly isFeltByUsers?: boolean;
  /** Whether it misses a goal that was met, or loses most requests of a kind that fared better. */
  readonly hasDrawback?: boolean;
  /** Its overrides in a disturbance that lasts longer, if they differ. */
  readonly overridesIfLonger?: Overrides;
  /** For a setting that was fitted with few seeds: its larger values, the smallest first. */
  readonly larger?: readonly Change[];
  /** For sizes: the factor, and other sizes with the same effect, most expensive last. */
  readonly way?: ResizeFix;
  readonly others?: readonly ResizeFix[];
}

/** What all searches for cures use. */
export interface FixSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly list: FixList;
  /** The scale 1/k at which changes are tried before they are confirmed at the scenario's own scale. */
  readonly coarse: number;
}

type Details = Partial<Omit<Found, "change" | "cure" | "outcome">>;

/** The cures that searches have found, and the goals that still need one. A search that runs out of runs keeps what it has found. */
export class FixList {
  readonly found: Found[] = [];
  readonly own: TrialOutcome;
  readonly missed: readonly string[];
  /** Goals that no change meets without a condition, and without missing another goal. */
  open: readonly string[] = [];
  /** Goals that no change meets at all. */
  unmet: readonly string[] = [];
  /** Changes without a condition that meet no goal, but spare some requests, best first. */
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

  constructor(own: TrialOutcome, result: Result) {
    this.own = own;
    this.result = result;
    this.missed = own.goalsThatAre("missed");
    if (this.missed.length > 0) this.aimAtLosses();
    this.compareWith(own);
  }

  /** Begins with the missed goals, and with the aim to halve the impact. */
  aimAtLosses(): void {
    this.open = [...this.missed, MOST_ANSWERED_GOAL];
    this.unmet = this.open;
  }

  /** Whether no change meets some goal on availability. */
  get isOutageLeft(): boolean {
    return this.left.some((goal) => this.own.isOf("availability", goal));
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
    const isOutage = own.affectedCount("unanswered") > LOSS_SHARES.many * own.affectedCount("asked");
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
   * Records why a change is not advised, if it has a drawback.
   *
   * @param candidates the changes from which it was tuned or combined
   */
  reject(
    outcome: TrialOutcome,
    how: Description,
    candidates: readonly Change[] = [],
    drawback = drawbackOf(this.own, outcome, how.refuses),
  ): void {
    if (drawback === undefined) return;
    const { overrides, k } = outcome.trial;
    const attempt = { change: { ...how, overrides }, k, effect: effectOf(this.own, outcome, drawback) };
    for (const candidate of candidates.length > 0 ? candidates : [attempt.change])
      this.tried.add(attempt, candidate);
  }

  /** Adds the cure of another search with a new outcome. It keeps the warning that it fits only this disturbance. */
  addAgain(outcome: TrialOutcome, { change, cure }: Found, details?: Details): boolean {
    return this.add(outcome, { ...change, fitsOnlyThis: cure.fitsOnlyThis }, details);
  }

  /** Adds a change unless it answers fewer requests or breaks another goal. */
  add(
    outcome: TrialOutcome,
    how: Description & Pick<Cure, "fitsOnlyThis">,
    { place = Number.MAX_SAFE_INTEGER, ...more }: Details = {},
  ): boolean {
    const { own, missed, found } = this;
    const change = { ...how, overrides: outcome.trial.overrides };
    const isKnown = found.some((one) => keyOf(one.change.overrides) === keyOf(change.overrides));
    if (isKnown || isRegression(own, outcome, how.refuses)) return false;
    const goals = missed.filter((goal) => outcome.stateOf(goal) === "kept");
    if (this.gainsByAnsweringLess(outcome, goals)) return false;
    // A backlog that still grows has only put its late messages off until after the run.
    const isOnlyLate = mainImpactKind(own) === "late" && own.totalOf("missing") === 0;
    if (goals.length === 0 && isOnlyLate && outcome.unsettled !== undefined) return false;
    const cure = fixRecord(this.result, own, outcome, { ...how, goals });
    const breaksGoal = cure.missed?.some((goal) => own.stateOf(goal) === "kept") === true;
    const { worse = [] } = compareFix({ ...this.result, cures: [cure] }, 0) ?? {};
    found.push({
      ...more,
      change,
      cure,
      outcome,
      place,
      hasDrawback: breaksGoal || worse.some(({ isMost }) => isMost),
    });
    // A change that ends slow answers leaves the unanswered requests of another fault to another change.
    const isOutageLeft =
      2 * outcome.affectedCount("unanswered") > own.affectedCount("unanswered") &&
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
    const added = (impactKind: "unanswered" | "late") =>
      outcome.affectedCount(impactKind) - own.affectedCount(impactKind);
    // Nobody cares how fast the few answers of a lasting outage are.
    const lost = outcome.affectedCount("unanswered");
    const slow = sum(Object.values(own.peopleBySeed[0]?.tooSlow ?? {}));
    const isStillDown =
      lost > LOSS_SHARES.many * outcome.affectedCount("asked") &&
      2 * lost > own.affectedCount("unanswered") &&
      slow < TENTH * lost;
    if (isStillDown && goals.length > 0 && goals.every((goal) => own.isOf("latency", goal))) return true;
    if (added("unanswered") <= 0) return false;
    // An unanswered request is worse than a late message.
    const savedMessages = own.totalOf("missing") - outcome.totalOf("missing");
    const isCostly =
      added("unanswered") >= Math.max(REPORTED_MIN * own.trial.k, savedMessages, TENTH * -added("late"));
    if (goals.length === 0 && (isCostly || added("unanswered") > -added("late"))) return true;
    const isOutage =
      own.affectedCount("unanswered") > LOSS_SHARES.many * own.affectedCount("asked") ||
      this.missed.some((goal) => own.isOf("availability", goal));
    return (
      isOutage &&
      added("unanswered") >= REPORTED_MIN * own.trial.k &&
      goals.every((goal) => own.isOf("latency", goal))
    );
  }
}

/** A change as a result records it, with the counts of the run that the printed command reproduces. */
export function fixRecord(
  result: Result,
  own: TrialOutcome,
  outcome: TrialOutcome,
  how: Description & Pick<Cure, "goals" | "fitsOnlyThis">,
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
    .filter((goal) => outcome.stateOf(goal) === "borderline" && outcome.isKeptInRun(goal));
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
    ...changeRecord(how),
    ...(how.fitsOnlyThis && { fitsOnlyThis: true }),
    goals: how.goals,
    set: [...outcome.trial.overrides],
    closeGoals,
    missed: outcome.missedInRun,
    ...(unsettled !== undefined && { unsettled }),
    unanswered: sum(Object.values(unansweredBy)),
    askedBy: byStep(asked),
    unansweredBy,
    waitedBy: byStep(waited),
    ...(tooSlow && { tooSlow }),
    ...(lostUntilMs !== undefined && { lostUntilMs }),
    ...(own.totalOf("twice") + twice > 0 && { twice }),
    ...(outcome.totalOf("degraded") > 0 && { degraded: outcome.totalOf("degraded") }),
    ...(own.affectedCount("late") + outcome.affectedCount("late") > 0 && {
      late: Math.round(sum(Object.values(late))),
      ...(Object.keys(result.books ?? {}).length > 1 && !hasPackets(result) && { lateBy: late }),
      missing,
    }),
  };
  const caveat = warningText(outcome.caveats);
  return caveat === undefined || how.goals.length + unsure.length === 0 ? cure : { ...cure, caveat };
}

/** Runs the scenario without changes at scale 1/k, so that changes can be judged at that scale. */
export async function unchangedAt({ trials, list }: FixSearch, k: number): Promise<TrialOutcome> {
  const unchanged = await trials.runOne({ overrides: [], k, seeds: 1 });
  list.compareWith(unchanged);
  return unchanged;
}
