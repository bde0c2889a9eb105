import { sum } from "d3-array";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { isBeyondItsLimit } from "../../findings/run/slow-answers.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import { evidenceOf, noEvidence } from "../../result/derived/evidence.ts";
import { LONG_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { losesMessages, peopleOf } from "../../result/derived/people-of.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Caveat, Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Result } from "../../result/result.ts";
import type { CountByName, OtherSeed, People } from "../../result/schema/people.ts";
import type { Evidence } from "../../result/schema/trials.ts";
import { isBeyondLimit, isMissed, isTooClose } from "../../run/budgets.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { allowLostWrites } from "../../scenario/reasoning/flow/allowed-losses.ts";
import type { AnyScenario, Budget, Scenario } from "../../scenario/scenario.ts";
import { mayCollapseByRetries } from "../check/decide.ts";
import { type Excess, isExcessKnown } from "../experiment/excess.ts";
import { SEEDS, SEEDS_AT_LIMIT, SEEDS_MAX, type Trial } from "./base-run.ts";
import { type GoalState, missedIn, readingsOf, stateOf } from "./budgets.ts";
import { judgedReplication } from "./run-log.ts";

/** Runs with fewer events are tried at their own scale. */
const QUICK = 300_000;
/** Runs with fewer events are tried only at scales fine enough for a verdict. */
const SHORT = 1_500_000;

/** A figure is far from its limit if it differs by this logarithm. */
const CLEAR_LOG_DISTANCE = Math.log(2);

const COUNTED: readonly Caveat["kind"][] = ["unanswered", "degraded", "missing"];

/** The outcome of a trial: its goals, and how users fared. */
export class TrialOutcome {
  readonly trial: Trial;
  readonly replications: readonly Replication[];
  /** Distances from the limit by goal. */
  readonly readings: ReadonlyMap<string, readonly Excess[]>;
  private readonly scenario: AnyScenario;

  constructor(
    trial: Trial,
    scenario: AnyScenario,
    replications: readonly Replication[],
    readings = readingsOf(limitsOf(scenario), replications),
  ) {
    this.trial = trial;
    this.scenario = scenario;
    this.replications = replications;
    this.readings = readings;
  }

  /** What these runs have shown. `Trials.withEvidence` also counts the runs of other searches. */
  get evidence(): Evidence {
    const [first, ...others] = this.replications.map((run) => judgedReplication(this.scenario, run));
    return first ? evidenceOf(this.trial.k, first, others) : noEvidence(this.trial.k);
  }

  /** Whether a run has so few events that a coarser scale would save nothing. */
  get isQuick(): boolean {
    return (this.replications[0]?.events ?? 0) < QUICK;
  }

  get isShort(): boolean {
    return (this.replications[0]?.events ?? 0) < SHORT;
  }

  /** Number of seeds for a value that was fitted to a limit, where three seeds may be lucky. */
  get seedsAtLimit(): number {
    return this.isShort ? SEEDS_AT_LIMIT : SEEDS;
  }

  goalsThatAre(state: GoalState): string[] {
    return [...this.readings.keys()].filter((id) => this.stateOf(id) === state);
  }

  /** The goals that the run at this index misses. */
  goalsMissedIn(run: number): string[] {
    return [...this.readings].flatMap(([id, all]) => {
      const reading = all[run];
      return reading !== undefined && isExcessKnown(reading) && reading.plain > 0 ? [id] : [];
    });
  }

  /** Goals of parts that this trial does not have count as met. */
  stateOf(id: string): GoalState {
    const readings = this.readings.get(id);
    return readings === undefined ? "kept" : stateOf(readings);
  }

  /** The budget of a goal; undefined for an aim that is no budget. */
  budgetOf(id: string): Budget | undefined {
    const { budgets = [] } = this.scenario as Partial<Scenario>;
    return budgets.find((budget) => budget.id === budgetIdOf({ id }));
  }

  isOnlyWarning(id: string): boolean {
    return limitsOf(this.scenario).some(
      (limit) => limit.id === budgetIdOf({ id }) && limit.severity === "warn",
    );
  }

  /** Whether the scenario has a goal that allows answers of over 10 s, and meets it. */
  get allowsLongWaits(): boolean {
    const { budgets = [] } = this.scenario as Partial<Scenario>;
    return budgets.some(
      (budget) =>
        isOn(budget, "response time") && (budget.max ?? 0) > LONG_MS && this.stateOf(budget.id) === "kept",
    );
  }

  /** Whether the goals that are met allow some lost writes. */
  get allowsLostWrites(): boolean {
    const { budgets = [] } = this.scenario as Partial<Scenario>;
    const met = budgets.filter(({ id }) => this.stateOf(id) === "kept");
    return allowLostWrites(met, this.scenario as Scenario);
  }

  /** Whether `hongbao run` would call a goal undecided, because the first seed's figure is close to its limit. */
  isClose(id: string): boolean {
    return this.holdsInRun(id, isTooClose);
  }

  /** Whether `hongbao run` would call a goal met. */
  isKeptInRun(id: string): boolean {
    return !this.goalsMissedIn(0).includes(id) && !this.isClose(id) && this.unsettled === undefined;
  }

  /** Goals that `hongbao run` would call missed. */
  get missedInRun(): string[] {
    return this.clearlyMissedIn(0);
  }

  /** Goals that `hongbao run` would call missed with the seed at this index. */
  clearlyMissedIn(run: number): string[] {
    return [...this.readings.keys()].filter((id) => this.holdsInRun(id, isMissed, run));
  }

  /** Whether the figure of a goal is beyond its limit in the run at this index. A run without a verdict counts as a miss elsewhere. */
  isBeyondIn(run: number, id: string): boolean {
    return this.holdsInRun(id, isBeyondLimit, run);
  }

  /** Why a longer run with the first seed would fare worse, if waits still grow at its end. */
  get unsettled(): string | undefined {
    return this.replications[0]?.budgets.flatMap((figure) => unsettledIn([figure])?.why ?? [])[0];
  }

  /** Why goals that the first seed meets say less than they seem to. */
  get caveats(): readonly Caveat[] {
    const { caveats = [], budgets = [] } = this.replications[0] ?? {};
    const { id = "", alone } = budgets.find((figure) => figure.alone !== undefined) ?? {};
    const ofOneKind =
      alone && `${goalsText([id])} is met overall, but ${alone.step} requests alone would miss it`;
    return ofOneKind === undefined ? caveats : [{ kind: "one-kind", text: ofOneKind }, ...caveats];
  }

  /** Whether a part is saturated at the end of a run with any seed. */
  get isEverSaturatedAtEnd(): boolean {
    return this.replications.some(({ caveats = [] }) => caveats.some(({ kind }) => kind === "saturated"));
  }

  get hasCaveat(): boolean {
    return this.caveats.length > 0;
  }

  /** The kinds of its caveats, without those that only point to a count of requests or messages. */
  get doubts(): Caveat["kind"][] {
    return this.caveats.map(({ kind }) => kind).filter((kind) => !COUNTED.includes(kind));
  }

  /** Whether a goal on a quantile has too few requests ever to be met. Fewer are enough to miss it. */
  isUnprovable(id: string): boolean {
    const { budgets = [] } = this.scenario as Partial<Scenario>;
    const budget = budgets.find((one) => one.id === id);
    const { samplesMin = 0 } = this.replications[0]?.budgets.find((figure) => figure.id === id) ?? {};
    return (
      isOn(budget, "response time", "quantile") &&
      this.affectedCount("asked", budget.step) / this.trial.k < samplesMin
    );
  }

  private holdsInRun(id: string, verdict: typeof isMissed, run = 0): boolean {
    const figure = this.replications[run]?.budgets.find((budget) => budget.id === id);
    const limit = limitsOf(this.scenario).find((budget) => budget.id === budgetIdOf({ id }));
    return figure !== undefined && limit !== undefined && verdict(figure, limit);
  }

  /** Goals that are met, but that `hongbao run` would call undecided. */
  get closeGoals(): string[] {
    return this.goalsThatAre("kept").filter((goal) => this.isClose(goal));
  }

  /** Goals so close to their limits that chance decides them: seeds disagree, or a single run cannot tell. */
  get marginalGoals(): string[] {
    return [...this.goalsThatAre("borderline"), ...this.closeGoals];
  }

  /** Whether one seed meets a goal by far, and another one misses it by far. */
  get isTipping(): boolean {
    return [...this.readings.values()].some(
      (all) =>
        all.some(({ log }) => log < -CLEAR_LOG_DISTANCE) &&
        all.some((one) => isExcessKnown(one) && one.log > CLEAR_LOG_DISTANCE),
    );
  }

  /** Whether retries, a warning, or a busy service near a goal's limit suggest that a few other seeds fare far worse than these. */
  get mayBeLucky(): boolean {
    const isNear = (goal: string) => this.readings.get(goal)?.some(({ log }) => log > -CLEAR_LOG_DISTANCE);
    const isTight = this.replications.some(({ isBusy }) => isBusy) && this.goalsThatAre("kept").some(isNear);
    return seedsToConfirm(this, [this]) === SEEDS_MAX || ((this.hasCaveat || isTight) && this.isQuick);
  }

  /** Distance of a goal from its limit with the first seed, as a logarithm; below 0 it is met. */
  distanceOf(id: string): number {
    return this.readings.get(id)?.[0]?.log ?? Number.NEGATIVE_INFINITY;
  }

  /** A count of users' requests or messages, averaged over complete runs: of one step or queue, or of all. */
  affectedCount(kind: CountByName, name?: string): number {
    const counts = this.countsOf(kind, name);
    return counts.reduce((sum, count) => sum + count, 0) / Math.max(1, counts.length);
  }

  /** Unanswered requests, without those that the scenario calls no core requests. */
  get lostCore(): number {
    const { requests = {} } = this.scenario as Partial<Scenario>;
    const others = Object.keys(requests).filter((step) => requests[step]?.core === false);
    return this.affectedCount("unanswered") - sum(others, (step) => this.affectedCount("unanswered", step));
  }

  /** Degraded answers, kept units of items that sold out or of all items, repeated or missing messages, or lost writes, with the first seed. */
  totalOf(kind: "degraded" | "sold" | "kept" | "twice" | "missing" | "lostWrites"): number {
    return this.peopleBySeed[0]?.[kind] ?? 0;
  }

  /** See `losesMessages`; with the first seed. */
  losesMoreMessages(other: TrialOutcome): boolean {
    const before = other.peopleBySeed[0];
    const after = this.peopleBySeed[0];
    return before !== undefined && after !== undefined && losesMessages(before, after, this.trial.k);
  }

  /** Whether the first seed's run is identical to that of another trial at the same scale. */
  isSameAs(other: TrialOutcome): boolean {
    const mine = this.replications[0];
    const others = other.replications[0];
    return JSON.stringify(mine) === JSON.stringify(others);
  }

  /** Whether the seeds' ranges of two trials overlap, so that their difference may be chance. */
  overlaps(other: TrialOutcome, kind: CountByName): boolean {
    const mine = this.countsOf(kind);
    const others = other.countsOf(kind);
    return Math.min(...mine) <= Math.max(...others) && Math.min(...others) <= Math.max(...mine);
  }

  /** How users fared with each seed, with this change and without it. Runs that ended early have no counts. */
  beside(unchanged: TrialOutcome): OtherSeed[] {
    return this.replications.flatMap(({ seed, lost, people }, run) => {
      const before = unchanged.replications.find(
        (one) => one.seed === seed && one.lost === undefined,
      )?.people;
      const missed = this.goalsMissedIn(run);
      const open = missed.filter((id) => !this.isBeyondIn(run, id));
      return lost === undefined && people && before
        ? [{ ...people, seed, unchanged: before, missed, ...(open.length > 0 && { open }) }]
        : [];
    });
  }

  /** How users fared in each complete run, that of the first seed first. */
  get peopleBySeed(): People[] {
    return this.replications.flatMap(({ lost, people }) => (lost === undefined ? (people ?? []) : []));
  }

  private countsOf(kind: CountByName, name?: string): number[] {
    return this.peopleBySeed.map((people) => {
      const found = people[kind];
      return name === undefined
        ? Object.values(found).reduce((sum, count) => sum + count, 0)
        : (found[name] ?? 0);
    });
  }
}

/** Number of seeds that confirm a limit, given outcomes near it. Retries may bring down a few runs, of which the other runs show nothing. */
export function seedsToConfirm(own: TrialOutcome, near: readonly TrialOutcome[]): number {
  const mayTip = near.some((one) => one.isTipping || one.replications.some(mayCollapseByRetries));
  return mayTip && own.isShort ? SEEDS_MAX : own.seedsAtLimit;
}

/** Kinds of impact, the worst first. */
const IMPACT_KINDS = ["unanswered", "late", "waited"] as const;

/** Minimum relative change of an impact to report. Smaller changes may be chance. */
const REDUCED_MIN = 0.05;

/** Kinds of impact that a change clearly reduces. */
export function reducedImpacts(
  before: TrialOutcome,
  after: TrialOutcome,
  shareMin = REDUCED_MIN,
): CountByName[] {
  return IMPACT_KINDS.filter((impactKind) => {
    const was = before.affectedCount(impactKind);
    const least = Math.max(shareMin * was, REPORTED_MIN * before.trial.k);
    return was - after.affectedCount(impactKind) > least && !before.overlaps(after, impactKind);
  });
}

/** Goals that a change misses, and that were met without it, at least with the first seed. */
export const brokenGoals = (before: TrialOutcome, after: TrialOutcome): string[] =>
  [
    ...new Set([
      ...after.goalsThatAre("missed"),
      ...after.missedInRun.filter((goal) => before.isKeptInRun(goal)),
    ]),
  ].filter(
    (goal) =>
      before.goalsThatAre("kept").includes(goal) ||
      (before.stateOf(goal) === "borderline" &&
        !after.isClose(goal) &&
        !before.goalsMissedIn(0).includes(goal)),
  );

/** The outcome of a finished run. */
export function outcomeOfRun(own: Result, scenario: Scenario, trial: Trial): TrialOutcome {
  const { seed, events, complete, incompleteBecause, goals = [] } = own;
  const replication = {
    seed,
    events,
    complete,
    incompleteBecause,
    budgets: [],
    figures: [],
    people: peopleOf(own),
  };
  const missed = missedIn(own, scenario);
  const kept = goals.flatMap(({ id, isKept }) => (isKept === true ? [id] : []));
  const undecided = goals.filter(
    ({ isKept, value, unsettled }) => isKept === null && value !== null && unsettled === undefined,
  );
  const readingOf = (far: number): Excess[] => [{ plain: far, log: far }];
  const readings = new Map([
    ...undecided.map(
      (goal) => [goal.id, (isBeyondItsLimit(goal) ? [1, -1] : [-1, 1]).flatMap(readingOf)] as const,
    ),
    ...kept.map((id) => [id, readingOf(Number.NEGATIVE_INFINITY)] as const),
    ...missed.map((id) => [id, readingOf(Number.POSITIVE_INFINITY)] as const),
  ]);
  return new TrialOutcome(trial, scenario, [replication], readings);
}
