import { isClearlyMore } from "../../result/derived/significance.ts";
import { type SizeParameter, sizeParametersOf } from "../../scenario/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { fewest } from "../causes/causes.ts";
import { resizeOverrides } from "../changes/lacking.ts";
import { SEEDS } from "../search/base-run.ts";
import { type IsKept, MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import { halve } from "../search/limit/boundary.ts";
import { lossLimitsOf } from "../search/losses.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import { RunLimitError, type Trials, unlessRunLimit } from "../search/trials.ts";
import { safeFactor } from "./safe-size.ts";
import {
  advisedAmount,
  conditionOf,
  hasPrice,
  isUnpaid,
  type Lever,
  MOST,
  mayWorsenIfLarger,
  type ResizeFix,
  sizeOverrides,
} from "./sizing.ts";

/** Precision of the estimate at a coarse scale, as a factor. */
const ESTIMATE_PRECISION = 1.1;
/** Number of runs at the scenario's own scale that an estimate leaves for its confirmation. */
const CONFIRMING_RUNS = 2;
/** Margin on the smallest sufficient size if it is free, because seeds that were not tried often need more. */
const FREE_MARGIN = 1.2;
/** Margin on a size that meets the goals, but is saturated at the end of a run. */
const SATURATED_MARGIN = 1.25;
/** A smaller size is no worse if a larger one reduces the impact by less than this share. */
const NO_WORSE_SHARE = 0.1;

/** How exactly the smallest sufficient factor is searched at the scenario's own scale. */
export interface Effort {
  /** Multiples of the estimate, which are tried in this order until one is enough. */
  readonly multiples: readonly number[];
  /** Final precision, as a factor. */
  readonly precision: number;
  /** Number of seeds with which a size must be enough, if runs are short. */
  readonly seeds: number;
}

/** Sizes with the factor to advise, and their runs at the scenario's own scale. */
export interface FittedSizes {
  readonly levers: readonly Lever[];
  readonly factor: number;
  /** The largest factor that was tried and not enough, or else 1. */
  readonly tooFew: number;
  readonly outcome: TrialOutcome;
}

/** Runs a scenario with larger sizes, to find which sizes help, and by how much they must grow. In its methods, `k` is the scale 1/k of the first, cheap runs. */
export class Sizing {
  private readonly trials: Trials;
  private readonly scenario: Scenario;
  private readonly unchanged: TrialOutcome;
  private readonly isMet: IsKept;

  constructor(trials: Trials, scenario: Scenario, unchanged: TrialOutcome, isMet: IsKept) {
    this.trials = trials;
    this.scenario = scenario;
    this.unchanged = unchanged;
    this.isMet = isMet;
  }

  /** Whether a size can be changed: faults may name sets that a new number of sets renames, and a scenario may not use the size. */
  isPossible(size: SizeParameter, factor: number): boolean {
    const overrides = resizeOverrides(this.scenario, size, advisedAmount(size, factor));
    return overrides.length > 0 && this.trials.isValid(overrides);
  }

  /** The smallest groups of these sizes that meet some of the goals if enlarged by a factor, in the order of the sizes. */
  async helpfulGroups(
    candidates: readonly Lever[],
    factor: number,
    goals: readonly string[],
    k: number,
  ): Promise<ResizeFix[]> {
    const sizes = candidates.filter((size) => this.isPossible(size, factor));
    // `fewest` drops earlier sizes first, so the least welcome come first: those with a condition, then those with a price.
    const burdenOf = (size: Lever) =>
      conditionOf(this.scenario, size) === undefined ? Number(hasPrice(size)) : 2;
    const groups = await fewest(
      sizes.toSorted((a, b) => burdenOf(b) - burdenOf(a)),
      goals,
      (triedGroups) => this.goalsMetBy(triedGroups, factor, goals, k),
      (size) => mayWorsenIfLarger(this.scenario, size),
    );
    const placeOf = (fix: ResizeFix) => sizes.findIndex((size) => fix.levers.includes(size));
    return groups
      .map((group) => ({
        factor,
        levers: sizes.filter((size) => group.changes.includes(size)),
        goals: group.goals,
      }))
      .sort((a, b) => placeOf(a) - placeOf(b));
  }

  /** Those of these goals that are missed at the scenario's own scale even if all sizes are far larger. */
  async hopelessGoals(goals: readonly string[]): Promise<string[]> {
    if (goals.length === 0) return [];
    const sizes = sizeParametersOf(this.scenario).filter((size) => this.isPossible(size, MOST));
    const [metGoals] = await this.goalsMetBy([sizes], MOST, goals, this.unchanged.trial.k);
    return goals.filter((goal) => !metGoals?.has(goal));
  }

  /** Estimates the smallest sufficient factor by bisection, as precisely as the remaining runs allow. */
  async estimate(fix: ResizeFix, k: number): Promise<number> {
    // The events of a large system are enough for only one confirming run.
    const reservedRuns = this.unchanged.isShort ? CONFIRMING_RUNS : 1;
    let enough = fix.factor;
    const isTooSmall = async (factor: number) => {
      if (this.trials.runsLeftAt(this.unchanged.trial.k) < reservedRuns) throw new RunLimitError();
      const isEnough = this.meetsGoals(await this.run(fix, factor, 1, k), fix);
      if (isEnough) enough = factor;
      return !isEnough;
    };
    await halve({ holds: 1, fails: fix.factor }, ESTIMATE_PRECISION, isTooSmall).catch(unlessRunLimit);
    return enough;
  }

  /**
   * The smallest factor with which all seeds meet the goals at the scenario's own scale, plus a margin. It raises an estimate until that is
   * enough, and then bisects. Undefined if no factor is enough.
   */
  async smallest(
    fix: ResizeFix,
    k: number,
    { multiples, precision, seeds }: Effort,
  ): Promise<FittedSizes | undefined> {
    const isCoarse = k !== this.unchanged.trial.k;
    const estimate = isCoarse ? await this.estimate(fix, k) : fix.factor;
    let tooFew = 1;
    let best: Pick<FittedSizes, "factor" | "outcome"> | undefined;
    /** Undefined if the factor is not enough. */
    const tryFactor = async (factor: number) => {
      const outcome = await this.confirm(fix, factor, seeds);
      if (outcome === undefined) tooFew = Math.max(tooFew, factor);
      return outcome === undefined ? undefined : { factor, outcome };
    };

    // Other seeds may need more than the first one.
    for (const multiple of isCoarse ? multiples : [1, ...multiples]) {
      best = await tryFactor(Math.min(MOST, multiple * estimate));
      if (best !== undefined) break;
    }
    if (best === undefined) return undefined;

    try {
      // An estimate is seldom much too high, so one step below it usually ends the bisection.
      let factor = isCoarse ? best.factor / precision : Math.sqrt(best.factor);
      while (best.factor > precision * tooFew) {
        best = (await tryFactor(factor)) ?? best;
        factor = Math.sqrt(best.factor * tooFew);
      }
    } catch (error) {
      unlessRunLimit(error);
    }

    const margin = isUnpaid(fix) ? FREE_MARGIN : 1;
    const calculatedFactor = Math.min(MOST, safeFactor(this.scenario, fix.levers, margin * best.factor));
    try {
      if (calculatedFactor > best.factor) best = (await tryFactor(calculatedFactor)) ?? best;
      // That calculation knows no faults. A size that stays saturated meets its goals only because the run is short.
      if (best.outcome.isEverSaturatedAtEnd) {
        const larger = await tryFactor(Math.min(MOST, SATURATED_MARGIN * best.factor));
        if (larger !== undefined && !larger.outcome.isEverSaturatedAtEnd) best = larger;
      }
    } catch (error) {
      unlessRunLimit(error);
    }
    return { levers: fix.levers, factor: best.factor, tooFew, outcome: best.outcome };
  }

  /** Like `smallest`, but only for the goals that all seeds meet with far larger sizes. Undefined if that leaves all goals of the fix, or only the aim to halve the impact. */
  async smallestForSomeGoals(fix: ResizeFix, k: number, effort: Effort): Promise<FittedSizes | undefined> {
    const outcome = await this.run({ ...fix, goals: [] }, MOST, SEEDS);
    const goals = fix.goals.filter((goal) => this.isMet(outcome, goal));
    if (goals.length === fix.goals.length || goals.every((goal) => goal === MOST_ANSWERED_GOAL))
      return undefined;
    return this.smallest({ ...fix, goals }, k, effort);
  }

  /** The sizes as they were found, run with all seeds. Even if some seeds miss the goals, they may avoid most errors. */
  async unfitted({ levers, factor }: ResizeFix): Promise<FittedSizes | undefined> {
    const { trial, seedsAtLimit: seeds } = this.unchanged;
    const overrides = sizeOverrides(this.scenario, levers, factor);
    const outcome = await this.trials.runIfAffordable({ overrides, k: trial.k, seeds });
    return outcome === undefined ? undefined : { levers, factor, tooFew: 1, outcome };
  }

  /**
   * Halves each size as long as that is no worse. Sizes that help only together share one factor, although only one of them needs it. And a size
   * that meets no goal was not fitted at all.
   */
  async trimmed(fitted: FittedSizes, effort: Effort): Promise<FittedSizes> {
    const goals = this.unchanged.goalsThatAre("missed").filter((goal) => this.isMet(fitted.outcome, goal));
    if (fitted.levers.length === 1 && goals.length > 0) return fitted;
    const { factor } = fitted;
    const seeds = goals.length > 0 ? effort.seeds : SEEDS;
    const places = [...fitted.levers.keys()];
    let best = fitted;
    try {
      // Once a later size is smaller, an earlier one may need less, too. So all but the last get a second turn.
      for (const place of [...places, ...places.slice(0, -1)]) {
        const size = best.levers[place] as Lever;
        const currentFactor = Math.min(factor, size.factorMax ?? factor);
        for (let factorMax = currentFactor / 2; factorMax > FREE_MARGIN; factorMax /= 2) {
          const levers = best.levers.with(place, { ...size, factorMax });
          const outcome = await this.confirm({ levers, goals, factor }, factor, seeds);
          if (outcome === undefined || this.isWorse(outcome, fitted.outcome)) break;
          best = { ...fitted, levers, outcome };
        }
      }
    } catch (error) {
      unlessRunLimit(error);
    }
    return best;
  }

  private isWorse(smaller: TrialOutcome, larger: TrialOutcome): boolean {
    if (smaller.losesMoreMessages(this.unchanged) || smaller.losesMoreMessages(larger)) return true;
    if (reducedImpacts(smaller, larger, NO_WORSE_SHARE).length > 0) return true;
    // `reducedImpacts` ignores a difference if the seeds' ranges overlap, as they do if only some seeds collapse. So the means are compared, too.
    const errors = (1 - NO_WORSE_SHARE) * smaller.affectedCount("unanswered");
    return isClearlyMore(errors, larger.affectedCount("unanswered"), smaller.trial.k);
  }

  /**
   * Runs a factor with more and more seeds at the scenario's own scale, because a size that was fitted to few seeds may be too small for others.
   * Returns the runs with the usual number of seeds, or undefined as soon as a goal is not met.
   */
  private async confirm(fix: ResizeFix, factor: number, seedsMax: number): Promise<TrialOutcome | undefined> {
    if (!this.meetsGoals(await this.run(fix, factor, 1), fix)) return undefined;
    const outcome = await this.run(fix, factor, SEEDS);
    if (!this.meetsGoals(outcome, fix)) return undefined;
    if (this.unchanged.isShort && !this.meetsGoals(await this.run(fix, factor, seedsMax), fix))
      return undefined;
    return outcome;
  }

  private meetsGoals(outcome: TrialOutcome, { goals }: ResizeFix): boolean {
    return goals.every((goal) => this.isMet(outcome, goal));
  }

  /** Runs the scenario with enlarged sizes. A run ends early once it has too many errors for one of the fix's goals. */
  private run(
    { levers, goals }: ResizeFix,
    factor: number,
    seeds: number,
    k = this.unchanged.trial.k,
  ): Promise<TrialOutcome> {
    const until = lossLimitsOf(this.scenario, this.unchanged).filter(({ goal }) => goals.includes(goal));
    return this.trials.runOne({ overrides: sizeOverrides(this.scenario, levers, factor), k, seeds, until });
  }

  /** For each group of sizes: those of the goals that are met if it is enlarged by a factor. */
  private async goalsMetBy(
    groups: readonly (readonly Lever[])[],
    factor: number,
    goals: readonly string[],
    k: number,
  ): Promise<ReadonlySet<string>[]> {
    const trials = groups.map((sizes) => ({
      overrides: sizeOverrides(this.scenario, sizes, factor),
      k,
      seeds: 1,
    }));
    const outcomes = await this.trials.run(trials);
    return outcomes.map((outcome) => new Set(goals.filter((goal) => this.isMet(outcome, goal))));
  }
}
