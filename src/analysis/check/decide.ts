import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Verdict } from "./check-report.ts";
import { budgetFigures } from "./figures-of-runs.ts";
import { judge, type Look, marginOf, type PlacedBudget, seedWithoutLevel } from "./judge.ts";
import { alphaAt, isJudged, type Limit, LOOKS, limitCount, looksFor } from "./limit.ts";

/** From fewer seeds, a figure on the wrong side of its limit proves nothing, even if a queue grows. */
const SEEDS_MIN = 20;

/** Runs with fewer events take about a second. */
export const SHORT_EVENTS = 1.5e6;

/** Whether a run is short, and its retries or warnings suggest that a few other seeds fare far worse. */
export const mayHideCollapse = ({ isRetrying, mayRetry, caveats, events }: Replication): boolean =>
  (isRetrying || mayRetry || caveats !== undefined) && events < SHORT_EVENTS;

/** Whether a budget with this upper limit passes only with all seeds. */
export const needsAllSeeds = (runs: readonly Replication[], max: number | null | undefined): boolean =>
  runs.some((run) => mayHideCollapse(run) || (max === 0 && run.events < SHORT_EVENTS));

const isMissed = ({ estimate, max, min }: Verdict): boolean =>
  estimate !== null && marginOf(estimate, max, min) < 0;

/**
 * Judges the budgets of a scenario while replications finish. It evaluates them after 5, 10 and 20 replications, for example. Each
 * evaluation is a *look*, and the schedule is fixed before the first verdict. A fail is final, and usually a pass is, too.
 */
export class Decision {
  private readonly usualLooks: readonly number[];
  private readonly mayLookFurther: boolean;
  private readonly failsCheck: (missed: Verdict) => boolean;
  private readonly asked: readonly PlacedBudget[];
  private readonly verdicts = new Map<string, Verdict>();
  /** Number of limits, which share the risk of a false fail. */
  private limits = 0;
  private look = 0;
  private seen: readonly Replication[] = [];

  /**
   * @param looks the ascending numbers of replications after which to evaluate the budgets; by default, cheap runs get further looks
   * @param failsCheck whether a missed budget fails the whole check for certain. No seed is then added only to look for a rare collapse.
   */
  constructor(
    budgets: readonly Limit[],
    looks?: readonly number[],
    failsCheck: (missed: Verdict) => boolean = () => false,
  ) {
    this.failsCheck = failsCheck;
    this.usualLooks = looks ?? LOOKS;
    this.mayLookFurther = looks === undefined;
    this.asked = budgets.flatMap((budget, index) => (isJudged(budget) ? [{ budget, index }] : []));
  }

  /** All looks that may be taken. They share the risk of a wrong verdict, whether they are needed or not. */
  private get looks(): readonly number[] {
    return this.mayLookFurther ? looksFor(this.seen[0]?.events ?? 0) : this.usualLooks;
  }

  private get hasUsualLooks(): boolean {
    return this.look >= this.usualLooks.length;
  }

  private get hasFailed(): boolean {
    return this.all.some((judged) => judged.verdict === "fail" && this.failsCheck(judged));
  }

  /** Number of replications for the next look; undefined if no further look can help. */
  get wanted(): number | undefined {
    const next = this.looks[this.look];
    // If a replication was cut short, more replications do not help.
    const broken = this.seen.some(({ complete }) => !complete);
    if (next === undefined || broken || this.asked.length === 0) return undefined;
    if (this.look === 0) return next;
    const open = this.all.filter((verdict) => !this.isSettled(verdict));
    // Few seeds give a poor forecast, so the first further look is always taken.
    const needsHope = this.look > this.usualLooks.length;
    return open.some((verdict) => !needsHope || this.mayDecide(verdict, next)) ? next : undefined;
  }

  /** The verdicts in the order of the scenario. */
  get all(): Verdict[] {
    return [...this.verdicts.values()];
  }

  /**
   * Whether more replications cannot change the verdict: it is decided, nothing was tested, a queue grows forever while the limit is still met, a run lacks the
   * value, or even twice the samples expected at the last look would be too few.
   */
  private isSettled(judged: Verdict): boolean {
    const { id, verdict, samples, samplesMin, replications } = judged;
    if (verdict === "undecided") return this.isGrowing(id) && !isMissed(judged);
    if (verdict !== "no data") return this.hasUsualLooks || this.hasFailed || !this.mayTip(judged);
    if (samples >= samplesMin && budgetFigures(this.seen, id)[0]?.untested !== undefined) return true;
    if (seedWithoutLevel(id, this.seen) !== undefined) return true;
    const most = this.looks.at(-1) ?? 0;
    return (2 * samples * most) / replications < samplesMin;
  }

  /**
   * Whether more runs like those so far would pass a budget by the last look, or fail it at the next. A budget beyond its limit gets no more
   * than that, because further looks could pass it by luck after a check with a looser limit has given up.
   */
  private mayDecide(judged: Verdict, next: number): boolean {
    const { id, verdict, samples, samplesMin, replications } = judged;
    const last = this.looks.at(-1) ?? next;
    if (verdict === "no data") return samples < samplesMin && (samples * last) / replications >= samplesMin;
    const asked = this.asked.find(({ index }) => index === judged.budget) as PlacedBudget;
    const [seeds, hoped] = isMissed(judged) ? ([next, "fail"] as const) : ([last, "pass"] as const);
    const look = { ...this.lookAt(seeds, asked.budget), forecastSeeds: seeds };
    return judge(asked, id, this.seen, look).verdict === hoped;
  }

  private lookAt(seeds: number, { confidence }: Limit): Look {
    const { looks, usualLooks, limits } = this;
    const alpha = alphaAt(confidence, seeds, usualLooks, looks.slice(usualLooks.length));
    return { alpha, limits, isLast: looks.every((look) => look <= seeds) };
  }

  /**
   * Retries or blocked threads may bring a system down with some seeds only, and a single rare event misses a limit of 0. The other seeds show
   * nothing of either. So if runs are short, a pass needs all usual looks.
   */
  private mayTip({ verdict, max }: Verdict): boolean {
    return verdict === "pass" && needsAllSeeds(this.seen, max);
  }

  private isGrowing(id: string): boolean {
    return unsettledIn(budgetFigures(this.seen, id)) !== undefined;
  }

  /** Whether a limit is still missed at the last look, and a queue grows: then a longer run misses the limit by more. */
  private isLost(judged: Verdict): boolean {
    const isLast = this.hasUsualLooks && this.seen.length >= SEEDS_MIN;
    const isWhole = this.seen.every(({ complete }) => complete);
    return (
      judged.verdict === "undecided" && isLast && isWhole && isMissed(judged) && this.isGrowing(judged.id)
    );
  }

  /** Takes the next look, at all replications so far. */
  see(replications: readonly Replication[]): void {
    this.look++;
    this.seen = replications;
    const [first] = replications;
    if (first === undefined) return;
    const figures = this.asked.map(({ budget, index }) => ({
      budget,
      index,
      ids: first.budgets.map(({ id }) => id).filter((id) => budgetIdOf({ id }) === budget.id),
    }));
    this.limits = figures.reduce((sum, { budget, ids }) => sum + ids.length * limitCount(budget), 0);
    for (const { ids, ...asked } of figures) {
      const look = this.lookAt(replications.length, asked.budget);
      for (const id of ids) {
        const before = this.verdicts.get(id);
        if (before?.verdict === "fail" || (before?.verdict === "pass" && !this.mayTip(before))) continue;
        const judged = judge(asked, id, replications, look);
        this.verdicts.set(id, this.isLost(judged) ? { ...judged, verdict: "fail" } : judged);
      }
    }
  }
}
