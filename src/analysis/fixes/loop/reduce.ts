/** Takes from a design what it does not need: whole changes, tight timeouts, and the excess of each number. */
import { sort } from "d3-array";
import { isClearlyMore } from "../../../result/derived/significance.ts";
import { headroomByPart } from "../../../result/parts/headroom.ts";
import type { PartLoad } from "../../../result/parts/part-loads.ts";
import { enlarges } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { combined } from "../../changes/change.ts";
import { demandOn } from "../../changes/demand.ts";
import { withGenerousTimeouts } from "../../changes/settings/generous-timeouts.ts";
import { halvesImpact } from "../../search/halved-impact.ts";
import { reducedImpacts, type TrialOutcome } from "../../search/outcome.ts";
import { unlessRunLimit } from "../../search/trials.ts";
import { safeFactor } from "../safe-size.ts";
import { roundAmount } from "../sizing.ts";
import { burdenOf, type Candidate } from "./candidates.ts";
import { type Design, isAsGood, shortfallOf } from "./design.ts";
import type { Situations } from "./situations.ts";

/** The utilisations for which a size is tried first. If the demand is right, the first is enough, and the second is not. */
const UTILISATIONS = [0.85, 1];
/** Margins on the smallest sufficient size: if it is free, because other seeds often need more, and if a coarser scale has found it. */
const MARGIN = { free: 1.2, coarse: 1.1 };
/** A generous timeout is as good as a tight one if the tight one avoids at most this share of its impact. */
const SAME_EFFECT_SHARE = 0.25;
/** A milder design is no worse if the ample one has less impact by at most this share. */
const NO_WORSE_SHARE = 0.1;

export interface Tuning {
  /** The bisection of a number ends when its bounds differ by at most this factor. */
  readonly precision: number;
  /** Whether all situations have a coarser scale than the one that was asked for. */
  readonly isCoarse: boolean;
}

/** The design without needless changes, and with the mildest value of each other one. If the runs are used up, it is reduced as far as they went. */
export async function reduced(situations: Situations, ample: Design, tuning: Tuning): Promise<Design> {
  const reduction = new Reduction(situations, ample, tuning);
  await reduction.reduce().catch(unlessRunLimit);
  return reduction.withHeadroom();
}

class Reduction {
  private best: Design;
  /** For each change whose number was searched: the largest one that was not enough. */
  private readonly tooFew = new Map<Candidate, number>();
  private readonly situations: Situations;
  private readonly ample: Design;
  private readonly tuning: Tuning;
  private readonly scenario: Scenario;

  constructor(situations: Situations, ample: Design, tuning: Tuning) {
    this.situations = situations;
    this.ample = ample;
    this.best = ample;
    this.tuning = tuning;
    this.scenario = situations.first.trials.scenarioAt([]) as Scenario;
  }

  async reduce(): Promise<void> {
    const heaviestFirst = () => sort(this.best.changes, (change) => -burdenOf(change));
    for (const change of heaviestFirst()) await this.drop(change);
    for (const change of heaviestFirst()) await (change.less ? this.lower(change) : this.relax(change));
  }

  private runWith(change: Candidate, replacement: readonly Candidate[]): Promise<Design | undefined> {
    return this.situations.run(this.best.changes.flatMap((one) => (one === change ? replacement : one)));
  }

  private async drop(change: Candidate): Promise<void> {
    const next = this.best.changes.length > 1 ? await this.runWith(change, []) : undefined;
    if (next === undefined) return;
    // A setting may stay for a smaller impact, but a purchase has to be needed.
    const isNeedless = change.isPurchase ? this.isEnough(next) : isAsGood(next, this.ample);
    if (isNeedless && (await this.situations.isSafe(next))) this.best = next;
  }

  /** Lengthens the new timeouts of a change as far as that does no harm. */
  private async relax(change: Candidate): Promise<void> {
    const changed = this.situations.first.trials.scenarioAt(change.overrides);
    const tight = this.best.outcomes[0] as TrialOutcome;
    for (const variant of withGenerousTimeouts(this.scenario, change, changed)) {
      const next = await this.runWith(change, [variant]);
      if (next === undefined || !this.isEnough(next)) continue;
      const isWorse = reducedImpacts(next.outcomes[0] as TrialOutcome, tight, SAME_EFFECT_SHARE).length > 0;
      if (isWorse || !(await this.situations.isSafe(next))) continue;
      this.best = next;
      return;
    }
  }

  /** Bisects between today's number and that of a change. A size begins near its demand. */
  private async lower(change: Candidate): Promise<void> {
    const { from, to, at } = change.less as NonNullable<Candidate["less"]>;
    const [size] = change.sizes ?? [];
    const roundedUp = (count: number) => (size ? roundAmount(size, count / size.count) : Math.ceil(count));
    const guesses = await this.guessesFor(change, to);
    let [tooFew, enough, current] = [from, to, change];
    while (enough > this.tuning.precision * tooFew) {
      const isBetween = (count: number) => tooFew < count && count < enough;
      const middle = Math.sqrt(Math.max(tooFew, enough / 100) * enough);
      // The middle may be rounded up to the upper bound, although a smaller number is left.
      const count = [...guesses, middle, (tooFew + middle) / 2].map(roundedUp).find(isBetween);
      if (count === undefined) break;
      const smaller = at(count);
      const next = await this.runWith(current, [smaller]);
      if (next !== undefined && this.isEnough(next)) {
        [enough, current] = [count, smaller];
        this.best = next;
      } else tooFew = count;
      this.tooFew.set(current, tooFew);
    }
  }

  private async guessesFor({ sizes: [size] = [] }: Candidate, ampleCount: number): Promise<number[]> {
    if (size === undefined) return [];
    const result = await this.situations.first.trials.result(combined(this.ample.changes).overrides);
    const relieves = (load: PartLoad) => enlarges(size, load);
    const demand = demandOn({ relieves }, ampleCount, headroomByPart(result));
    return UTILISATIONS.map((utilisation) => demand / utilisation);
  }

  /** Whether a milder design meets the budgets of the ample one. If that meets none, the impact has to be as small. */
  private isEnough(next: Design): boolean {
    const { ample, situations } = this;
    const isWorse = next.outcomes.some((outcome, i) => {
      const best = ample.outcomes[i] as TrialOutcome;
      // A size that stays saturated meets its budgets only because the run is short.
      return (outcome.isEverSaturatedAtEnd && !best.isEverSaturatedAtEnd) || outcome.losesMoreMessages(best);
    });
    const hasNewDrawback = situations.isRegression(next) && !situations.isRegression(ample);
    if (isWorse || hasNewDrawback || next.open > ample.open) return false;
    const { unchanged } = situations.first;
    const [ampleRun, nextRun] = [ample.outcomes[0], next.outcomes[0]] as [TrialOutcome, TrialOutcome];
    if (shortfallOf(unchanged, ampleRun).open < shortfallOf(unchanged, unchanged).open) return true;
    if (halvesImpact(unchanged, ampleRun) && !halvesImpact(unchanged, nextRun)) return false;
    return !isClearlyMore((1 - NO_WORSE_SHARE) * next.impact, ample.impact, unchanged.trial.k);
  }

  /** The best design with headroom on its sizes, up to their ample amounts. Its outcomes are those without the headroom. */
  withHeadroom(): Design {
    const changes = this.best.changes.map((change) => {
      const tooFew = this.tooFew.get(change);
      const [size] = change.sizes ?? [];
      if (tooFew === undefined || change.less === undefined) return change;
      const { to, at } = change.less;
      if (size === undefined) return at(to);
      const margin = Math.max(change.isPurchase ? 1 : MARGIN.free, this.tuning.isCoarse ? MARGIN.coarse : 1);
      // A margin of less than one unit would add far more than its share to a small count.
      const withMargin = size.isCounted ? Math.floor(margin * to) : margin * to;
      const safe = roundAmount(size, safeFactor(this.scenario, size, withMargin / size.count));
      const ample = this.ample.changes.find(({ sizes }) => sizes?.[0] === size)?.less?.to ?? to;
      return at(Math.min(safe, ample), tooFew);
    });
    return { ...this.best, changes };
  }
}
