/** Makes a purchase that is enough smaller, in a fixed number of trials. All sizes shrink together, and a miss tells which of them went too far. */
import { greatest, sum } from "d3-array";
import { areEqual, countIn, type Layout, withCounts } from "./layout.ts";
import type { Size } from "./size.ts";
import type { PurchaseSearch, Trial } from "./trial.ts";

/** Maximum number of trials, if runs are long and if they are cheap. */
export const TRIM_TRIALS = { long: 4, cheap: 40 };
/** A long trial has to save this share of the price, or a whole item. */
const SAVING_MIN = 0.02;
/** Counts that differ by less than this share are not told apart. */
const STEP_MIN = 0.02;
/** A long trial leaves a size at most this overloaded. */
const OVERLOAD_MAX = 1.1;
/** After a miss, the sizes that are not behind it get a trial of their own if they save this share of what all would. */
const OTHERS_SHARE_MIN = 0.25;

/** The next count to try for a size. */
interface Step {
  readonly size: Size;
  readonly count: number;
  /** Such a count is likely to miss, so it is tried alone. */
  readonly isBelowDemand: boolean;
}

/** @param missed earlier trials of smaller layouts */
export async function trimmed<Tried extends Trial>(
  search: PurchaseSearch<Tried>,
  enough: Tried,
  missed: readonly Trial[],
): Promise<Tried> {
  const trim = new Trim(search, enough);
  for (const trial of missed) trim.noteMiss(trial);
  let trialsLeft = search.isCheap ? TRIM_TRIALS.cheap : TRIM_TRIALS.long;
  for (let steps = trim.nextSteps(); steps.length > 0 && trialsLeft > 0; steps = trim.nextSteps())
    if (await trim.tryOut(steps)) trialsLeft--;
  return trim.enough;
}

class Trim<Tried extends Trial> {
  enough: Tried;
  private readonly search: PurchaseSearch<Tried>;
  /** The largest count of each size that is known to be too small. */
  private readonly tooSmall = new Map<Size, number>();
  /** Sizes that are tried alone: if runs are cheap, those behind a miss together with others. */
  private readonly singles = new Set<Size>();
  /** The sizes behind the last trial, if it missed. */
  private blamed: readonly Size[] = [];

  constructor(search: PurchaseSearch<Tried>, enough: Tried) {
    this.search = search;
    this.enough = enough;
  }

  /** The steps of the next trial; none if no trial is worth its time. */
  nextSteps(): readonly Step[] {
    const all = this.search.layouts.sizes.flatMap((size) => this.stepOf(size) ?? []);
    const joint = all.filter(({ size, isBelowDemand }) => !isBelowDemand && !this.singles.has(size));
    const others = joint.filter(({ size }) => !this.blamed.includes(size));
    if (this.isWorthTrial(others) && this.savingOf(others) >= OTHERS_SHARE_MIN * this.savingOf(joint))
      return others;
    if (this.isWorthTrial(joint)) return joint;
    const alone = all.filter((step) => !joint.includes(step)).map((step) => [step]);
    const worthwhile = alone.filter((steps) => this.isWorthTrial(steps));
    return greatest(worthwhile, (steps) => this.savingOf(steps)) ?? [];
  }

  /** Returns whether it took a run. */
  async tryOut(steps: readonly Step[]): Promise<boolean> {
    const { search, enough } = this;
    const smaller = this.layoutWith(steps);
    const isPossible = search.layouts.isValid(smaller) && !areEqual(smaller, enough.layout);
    if (!isPossible || this.savingOf(steps) < 0 || search.isTooSlow(smaller, enough)) {
      const [only, ...others] = steps as [Step];
      if (others.length === 0) this.tooSmall.set(only.size, only.count);
      else for (const { size } of steps) this.singles.add(size);
      return false;
    }
    const trial = await search.tryOut(smaller, this.loweredIn(smaller));
    if (trial.isEnough) [this.enough, this.blamed] = [trial, []];
    else this.noteMiss(trial, steps);
    return true;
  }

  /** @param steps those of the trial, if it was a trim */
  noteMiss({ layout, behind }: Trial, steps?: readonly Step[]): void {
    const lowered = steps?.map(({ size }) => size) ?? this.loweredIn(layout);
    const named = lowered.filter((size) => behind.has(size));
    this.blamed = named.length > 0 ? named : lowered;
    // With cheap runs, only a trial of a single size proves that size too small.
    const isProof = !this.search.isCheap || lowered.length === 1;
    for (const size of this.blamed) {
      const count = steps?.find((step) => step.size === size)?.count ?? countIn(layout, size);
      if (isProof) this.tooSmall.set(size, Math.max(count, this.tooSmall.get(size) ?? 0));
      else this.singles.add(size);
    }
  }

  private loweredIn(layout: Layout): Size[] {
    return this.search.layouts.sizes.filter(
      (size) => countIn(layout, size) < countIn(this.enough.layout, size),
    );
  }

  /** Goes straight to the floor if the demand fits there. Otherwise it halves the distance to the demand, or to a count that was too small. */
  private stepOf(size: Size): Step | undefined {
    const { layouts, floor, isCheap } = this.search;
    const [count, least] = [countIn(this.enough.layout, size), countIn(floor, size)];
    if (count <= least || size.isLimit || size.growsWith !== undefined) return undefined;
    const missed = this.tooSmall.get(size);
    const demand = this.search.saturatingCount(size, this.enough);
    if (missed === undefined && demand <= least) return { size, count: least, isBelowDemand: false };

    const grain = layouts.grainOf(size, this.enough.layout);
    const roundedDown = (amount: number) =>
      Number((grain * Math.floor(amount / grain + 1e-9)).toPrecision(12));
    const isBelowDemand = roundedDown(count - STEP_MIN * count) < demand;
    const lowest = isBelowDemand ? (isCheap ? least : demand / OVERLOAD_MAX) : demand;
    const low = Math.max(
      least,
      missed === undefined ? 0 : roundedDown(missed + grain),
      -roundedDown(-lowest),
    );
    // Below its demand a size nearly always misses, which a single step shows.
    const wanted = isCheap && isBelowDemand && count >= demand ? count : Math.sqrt(low * count);
    const next = Math.max(least, roundedDown(Math.min(wanted, count - STEP_MIN * count)));
    return next >= low ? { size, count: next, isBelowDemand } : undefined;
  }

  /** The minimum of a scaling rule shrinks with its maximum. */
  private layoutWith(steps: readonly Step[]): Layout {
    const { layouts } = this.search;
    let { layout } = this.enough;
    for (const { size, count } of steps) {
      const together = size.key.endsWith(".scaling.max") ? layouts.limitsBeside(size) : [size];
      const before = layout;
      layout = withCounts(layout, together, (one) => Math.min(count, countIn(before, one)));
    }
    return layouts.withRoom(layout);
  }

  /** Without any prices, the growth of the sizes stands for them. */
  private priceOf(layout: Layout): number {
    const { layouts } = this.search;
    const bought = layouts.withRealLimits(layout);
    return (
      layouts.priceOf(layout) ?? sum(layouts.sizes, (size) => countIn(bought, size) / (size.today || 1) - 1)
    );
  }

  private savingOf(steps: readonly Step[]): number {
    const smaller = this.layoutWith(steps);
    return this.search.layouts.isValid(smaller)
      ? this.priceOf(this.enough.layout) - this.priceOf(smaller)
      : 0;
  }

  private isWorthTrial(steps: readonly Step[]): boolean {
    const { floor, isCheap } = this.search;
    if (steps.length === 0) return false;
    if (isCheap || steps.some(({ size, count }) => count === countIn(floor, size))) return true;
    return this.savingOf(steps) >= SAVING_MIN * this.priceOf(this.enough.layout);
  }
}
