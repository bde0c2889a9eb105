/**
 * Decides how many seeds a check runs, by a group-sequential test. The budgets are judged at a few *looks*, whose numbers of seeds are fixed in
 * advance, and which share the risk of a wrong verdict (`alphaAt`). A *replication* is the run of one seed.
 *
 *     usual looks          further looks, if runs are cheap
 *     5 -> 10 -> 20   ->   40 -> 80 -> ... -> 640 seeds
 *
 * At each look, `judge` compares a confidence interval with the budget's limit. The next look is taken if any budget needs more seeds:
 *
 *     fail        never
 *     pass        only if the pass is provisional, because a rare seed may fare far worse; until the last usual look, or longer with retries
 *     undecided   yes, unless the budget is within its limit while a queue still grows: that needs a longer run
 *     no data     if more seeds can supply the missing samples
 *
 * After the first further look, the test also stops for futility: if more runs like those so far would decide nothing.
 */

import { sum } from "d3-array";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { shareOfLimit } from "../../result/figures/near-limit.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Verdict } from "./check-report.ts";
import { seedWithoutLevel } from "./decision.ts";
import { budgetFigures } from "./figures-of-runs.ts";
import { judge, type Look, marginOf, type PlacedBudget } from "./judge.ts";
import { alphaAt, isJudged, type Limit, LOOKS, limitCount, looksFor } from "./limit.ts";

/** Minimum number of seeds before a growing queue turns an undecided budget into a failed one. */
const GROWING_QUEUE_SEEDS_MIN = 20;

/** Runs with fewer events take about a second. */
export const SHORT_EVENTS = 1.5e6;

/** A whole check adds looks for short runs with retries until all runs together have this number of events. They take a few seconds. */
const COLLAPSE_SEARCH_EVENTS = 3e6;

/** Setting up and evaluating a run takes about as long as this number of events. */
const EVENTS_OF_SETUP = 25_000;

/** A deadline is close if its worst run takes this share of it. */
const CLOSE_DEADLINE = 2 / 3;

export const mayCollapseByRetries = ({ isRetrying, mayRetry }: Replication): boolean =>
  Boolean(isRetrying || mayRetry);

/** Whether a run is short, and its retries or warnings suggest that a few other seeds fare far worse. */
export const mayHideCollapse = (run: Replication): boolean =>
  (mayCollapseByRetries(run) || run.caveats !== undefined) && run.events < SHORT_EVENTS;

/**
 * Whether a budget passes only after all usual looks. Retries may bring a system down with some seeds only, and a single run can miss a limit
 * of 0 or a close deadline. The other seeds show nothing of that, so short runs are repeated.
 */
export function needsAllSeeds(runs: readonly Replication[], pass: Verdict): boolean {
  const isCloseDeadline =
    figureHas(budgetFigures(runs, pass.id)[0], "isDeadline", true) &&
    shareOfLimit(pass.estimate ?? 0, pass) > CLOSE_DEADLINE;
  const dependsOnEachRun = pass.max === 0 || isCloseDeadline;
  return runs.some((run) => mayHideCollapse(run) || (dependsOnEachRun && run.events < SHORT_EVENTS));
}

interface DecisionOptions {
  /** Whether a missed budget fails the whole check for certain. Provisional passes then get no more seeds. */
  readonly failsCheck?: (missed: Verdict) => boolean;
  /** The looks that a provisional pass gets, in search of a rare bad seed: none, the usual ones (default), or further ones if calls are retried. */
  readonly rareSeeds?: "none" | "usual" | "further";
}

const isEstimateBeyondLimit = ({ estimate, max, min }: Verdict): boolean =>
  estimate !== null && marginOf(estimate, max, min) < 0;

/** The test for the budgets of one scenario. While `wanted` is a number, run that many seeds and pass them to `see`. Then read `all`. */
export class Decision {
  private readonly usualLooks: readonly number[];
  private readonly allowsFurtherLooks: boolean;
  private readonly failsCheck: (missed: Verdict) => boolean;
  private readonly rareSeeds: DecisionOptions["rareSeeds"];
  private readonly budgets: readonly PlacedBudget[];
  /** By the id of a metric. A budget that applies to each region, for example, has several metrics. */
  private readonly verdicts = new Map<string, Verdict>();
  /** Number of limits, which share the risk of a false fail. */
  private limits = 0;
  private looksTaken = 0;
  private replications: readonly Replication[] = [];

  /** @param looks the ascending numbers of seeds at which to judge the budgets; by default, cheap runs get further looks */
  constructor(
    budgets: readonly Limit[],
    looks?: readonly number[],
    { failsCheck = () => false, rareSeeds = "usual" }: DecisionOptions = {},
  ) {
    this.failsCheck = failsCheck;
    this.rareSeeds = rareSeeds;
    this.usualLooks = looks ?? LOOKS;
    this.allowsFurtherLooks = looks === undefined;
    this.budgets = budgets.flatMap((budget, index) => (isJudged(budget) ? [{ budget, index }] : []));
  }

  /** Number of seeds for the next look; undefined if the test has ended. */
  get wanted(): number | undefined {
    const nextSeeds = this.schedule[this.looksTaken];
    if (nextSeeds === undefined || this.hasIncompleteRun || this.budgets.length === 0) return undefined;
    if (this.looksTaken === 0) return nextSeeds;
    // Few seeds give a poor forecast, so the first further look is taken without one.
    const stopsForFutility = this.looksTaken > this.usualLooks.length;
    const isWorthALook = (judged: Verdict) =>
      this.needsMoreSeeds(judged) && !(stopsForFutility && this.isFutile(judged, nextSeeds));
    return this.all.some(isWorthALook) ? nextSeeds : undefined;
  }

  /** Takes the next look, at all replications so far. */
  see(replications: readonly Replication[]): void {
    this.looksTaken++;
    this.replications = replications;
    const metricIds = replications[0]?.budgets.map(({ id }) => id) ?? [];
    const metrics = this.budgets.flatMap((placed) =>
      metricIds.filter((id) => budgetIdOf({ id }) === placed.budget.id).map((id) => ({ id, placed })),
    );
    this.limits = sum(metrics, ({ placed }) => limitCount(placed.budget));
    for (const { id, placed } of metrics) {
      if (this.isFinal(this.verdicts.get(id))) continue;
      const judged = judge(placed, id, replications, this.lookAt(replications.length, placed.budget));
      this.verdicts.set(id, this.failsByGrowingQueue(judged) ? { ...judged, verdict: "fail" } : judged);
    }
  }

  /** The verdicts in the order of the scenario. */
  get all(): Verdict[] {
    return [...this.verdicts.values()];
  }

  private isFinal(judged: Verdict | undefined): boolean {
    return judged?.verdict === "fail" || (judged?.verdict === "pass" && !this.isProvisional(judged));
  }

  private isProvisional(pass: Verdict): boolean {
    return this.rareSeeds !== "none" && needsAllSeeds(this.replications, pass);
  }

  /** Whether an undecided budget is beyond its limit after the usual looks while a queue grows. A longer run would miss it by more. */
  private failsByGrowingQueue(judged: Verdict): boolean {
    const hasEnoughSeeds = !this.hasUsualLooksLeft && this.replications.length >= GROWING_QUEUE_SEEDS_MIN;
    if (judged.verdict !== "undecided" || !hasEnoughSeeds || this.hasIncompleteRun) return false;
    return isEstimateBeyondLimit(judged) && this.hasGrowingQueue(judged);
  }

  private needsMoreSeeds(judged: Verdict): boolean {
    switch (judged.verdict) {
      case "fail":
        return false;
      case "pass":
        return (
          (this.hasUsualLooksLeft || this.seeksCollapse) && !this.hasCheckFailed && this.isProvisional(judged)
        );
      case "undecided":
        // More seeds take back neither an outage nor a growing queue.
        return (
          (judged.runsWithOutage === undefined && !this.hasGrowingQueue(judged)) ||
          isEstimateBeyondLimit(judged)
        );
      case "no data":
        return this.canSeedsSupplyData(judged);
    }
  }

  private canSeedsSupplyData(judged: Verdict): boolean {
    const { id, samples, samplesMin } = judged;
    const isUntested =
      samples >= samplesMin && budgetFigures(this.replications, id)[0]?.untested !== undefined;
    const isMissingInSomeRun = seedWithoutLevel(id, this.replications) !== undefined;
    // The factor allows for first seeds that happen to have few samples.
    const hasTooFewSamples = 2 * this.samplesAtLastLook(judged) < samplesMin;
    return !isUntested && !isMissingInSomeRun && !hasTooFewSamples;
  }

  /** Whether more runs like those so far would still give the budget no verdict. */
  private isFutile(judged: Verdict, nextSeeds: number): boolean {
    const { verdict, samples, samplesMin } = judged;
    if (verdict === "pass") return false;
    if (verdict === "no data") return samples >= samplesMin || this.samplesAtLastLook(judged) < samplesMin;
    // A budget beyond its limit must fail at the next look. Later looks could pass it by luck, after a check with a looser limit has given up.
    if (isEstimateBeyondLimit(judged)) return this.forecast(judged, nextSeeds) !== "fail";
    return this.forecast(judged, this.seedsAtLastLook) !== "pass";
  }

  /** The verdict that a number of seeds would give if they were like those so far. */
  private forecast({ id, budget }: Verdict, seeds: number): Verdict["verdict"] {
    const placed = this.budgets.find(({ index }) => index === budget) as PlacedBudget;
    const look = { ...this.lookAt(seeds, placed.budget), forecastSeeds: seeds };
    return judge(placed, id, this.replications, look).verdict;
  }

  private lookAt(seeds: number, { confidence }: Limit): Look {
    const { schedule, usualLooks, limits } = this;
    const alpha = alphaAt(confidence, seeds, usualLooks, schedule.slice(usualLooks.length));
    return { alpha, limits, isLast: seeds >= this.seedsAtLastLook };
  }

  private samplesAtLastLook({ samples, replications }: Verdict): number {
    return (samples * this.seedsAtLastLook) / replications;
  }

  private hasGrowingQueue({ id }: Verdict): boolean {
    return unsettledIn(budgetFigures(this.replications, id)) !== undefined;
  }

  /** The numbers of seeds of all looks that may be taken. They share the risk, whether they are needed or not. */
  private get schedule(): readonly number[] {
    return this.allowsFurtherLooks ? looksFor(this.replications[0]?.events ?? 0) : this.usualLooks;
  }

  private get seedsAtLastLook(): number {
    return this.schedule.at(-1) ?? 0;
  }

  private get hasUsualLooksLeft(): boolean {
    return this.looksTaken < this.usualLooks.length;
  }

  /** Whether runs with retries have been cheap enough to search further for a rare collapse. */
  private get seeksCollapse(): boolean {
    const runs = this.replications;
    const isCheap = sum(runs, ({ events }) => EVENTS_OF_SETUP + events) < COLLAPSE_SEARCH_EVENTS;
    return this.rareSeeds === "further" && isCheap && runs.some(mayCollapseByRetries);
  }

  /** Whether a run was cut short. More seeds do not help then. */
  private get hasIncompleteRun(): boolean {
    return this.replications.some(({ complete }) => !complete);
  }

  private get hasCheckFailed(): boolean {
    return this.all.some((judged) => judged.verdict === "fail" && this.failsCheck(judged));
  }
}
