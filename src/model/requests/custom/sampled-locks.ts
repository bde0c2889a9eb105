import type { RandomStream } from "../../../kernel/random.ts";
import type { Slowdowns } from "../../sets/slowdowns.ts";
import { CommitLengths } from "./commit-lengths.ts";
import type { ItemPlan } from "./item-plan.ts";
import type { RowLocks } from "./row-locks.ts";
import { SampleRow } from "./sample-row.ts";

interface SampledLocksOptions {
  plan: ItemPlan;
  /** The rows of the set, the hot ones among them, which come first, and the first ones whose utilisation is measured. */
  rows: number;
  hot: number;
  watched: number;
  stream: RandomStream;
  slowdowns: Slowdowns | undefined;
  /** Whether a request that asks now would find a unit in a row. */
  hasUnitLeft: (row: number, nowMs: number) => boolean;
}

/** The sources of a sample row's requests. Retries come mostly from the rows that have a backlog, so they count only for these. */
const ANY_ROW = 0;
const OWN_RETRIES = 1;

/** Equally popular rows of a set. */
interface RowClass {
  readonly first: number;
  readonly rows: number;
  readonly sample: SampleRow;
}

/**
 * The locks of rows that get only a part of their requests. A request waits as long as it would at a sample row. The hot rows have one, and
 * so have the others. Their shares are known, so both learn their rate from all requests of the set.
 */
export class SampledLocks implements RowLocks {
  private readonly options: SampledLocksOptions;
  private readonly classes: readonly RowClass[];
  private asked = 0;
  private readonly commits = new CommitLengths();
  /** How the last commit compared with those before it, and when the last unusually long one ended [ms]. */
  private lastChange = 0;
  private stalledUntilMs = -0;

  constructor(options: SampledLocksOptions) {
    const { plan, rows, hot, stream, slowdowns } = options;
    this.options = options;
    const ofAnyRow = (1 - (plan.hot?.share ?? 0)) / plan.rows;
    const ofHotRow = ofAnyRow + (plan.hot === undefined ? 0 : plan.hot.share / plan.hot.rows);
    const ofSet = hot * ofHotRow + (rows - hot) * ofAnyRow;
    const classOf = (first: number, alike: number, ofRow: number): RowClass[] => {
      if (alike * ofRow === 0) return [];
      const sample = new SampleRow({
        peakRps: plan.feed.peakRps * ofSet,
        together: plan.feed.together,
        each: [(plan.grain * ofRow) / ofSet, plan.grain / alike],
        random: stream,
        lengths: plan.turnMs ?? this.commits,
        slowdowns,
      });
      return [{ first, rows: alike, sample }];
    };
    this.classes = [...classOf(0, hot, ofHotRow), ...classOf(hot, rows - hot, ofAnyRow)];
  }

  private classOf(row: number): RowClass {
    return this.classes[row < this.options.hot ? 0 : this.classes.length - 1];
  }

  ask(row: number, nowMs: number, takes: boolean, isRepeated: boolean): number {
    const { classes, options } = this;
    const own = this.classOf(row);
    this.asked++;
    for (let i = 0; i < classes.length; i++) {
      const { first, rows, sample } = classes[i];
      // Without `turn`, a request that finds nothing left locks nothing.
      const isFree =
        takes &&
        options.plan.turnMs === undefined &&
        !options.hasUnitLeft(first + (this.asked % rows), nowMs);
      if (isFree || (isRepeated && classes[i] !== own)) sample.advance(nowMs);
      else sample.count(nowMs, isRepeated ? OWN_RETRIES : ANY_ROW);
    }
    return Math.max(nowMs, own.sample.freeMs);
  }

  /** A backlog may have become shorter since the request has asked. */
  turnMs(row: number, earliestMs: number): number {
    return Math.min(earliestMs, this.classOf(row).sample.freeMs);
  }

  occupy(_row: number, askedMs: number, nowMs: number, lengthMs: number): number {
    if (this.options.plan.turnMs === undefined && lengthMs > 0) this.learn(nowMs, lengthMs);
    return nowMs - askedMs;
  }

  /** A long commit is a stall, which holds up a row once. If a commit after its end is long, too, then all commits have changed. */
  private learn(nowMs: number, lengthMs: number): void {
    const { commits, classes, stalledUntilMs } = this;
    const normalMs = lengthMs / (this.options.slowdowns?.at(nowMs) ?? 1);
    const change = commits.compare(normalMs);
    if (change === 0) commits.add(normalMs);
    else if (change === this.lastChange && nowMs >= stalledUntilMs) {
      for (const { sample } of classes) sample.stretch(nowMs, normalMs / commits.mean);
      commits.forget();
      commits.add(normalMs);
      this.lastChange = 0;
      return;
    } else if (change > 0 && nowMs + lengthMs > stalledUntilMs) {
      this.stalledUntilMs = nowMs + lengthMs;
      for (const { sample } of classes)
        sample.stall(nowMs, this.stalledUntilMs - Math.max(nowMs, stalledUntilMs));
    }
    this.lastChange = change;
  }

  busyMs(nowMs: number): number {
    const { watched } = this.options;
    return watched === 0 ? 0 : watched * this.classes[0].sample.busyMs(nowMs);
  }

  behindMs(nowMs: number): number {
    const { watched } = this.options;
    return watched === 0 ? 0 : watched * Math.max(0, this.classes[0].sample.freeMs - nowMs);
  }
}
