import { bisectRight, sort } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import type { Span } from "../../result/span.ts";
import type { FaultSchedule } from "../base/fault-schedule.ts";
import { NEVER } from "../base/never.ts";

/** A number that changes at times which are known before the run. */
export class Steps {
  /** When each value begins [ms]; the first one at minus Infinity. */
  readonly fromMs: Float64Array;
  readonly values: Float64Array;

  /** @param turnsMs all times at which the value may change, in any order */
  constructor(turnsMs: readonly number[], valueAt: (atMs: number) => number) {
    const all = Float64Array.from(new Set([-NEVER, ...turnsMs.filter(Number.isFinite)])).sort();
    const values = all.map((atMs) => valueAt(atMs));
    const changes = (_: number, i: number) => i === 0 || values[i] !== values[i - 1];
    this.fromMs = all.filter(changes);
    this.values = values.filter(changes);
  }

  get isConstant(): boolean {
    return this.values.length === 1;
  }

  at(atMs: number): number {
    return this.values[this.indexAt(atMs)];
  }

  /** Since when the value at `atMs` holds [ms]. */
  sinceMs(atMs: number): number {
    return this.fromMs[this.indexAt(atMs)];
  }

  /** Until when the value at `atMs` holds [ms]. */
  untilMs(atMs: number): number {
    const next = this.indexAt(atMs) + 1;
    return next < this.fromMs.length ? this.fromMs[next] : NEVER;
  }

  /** The periods in which it has this value. */
  periodsOf(value: number): Span[] {
    return [...this.fromMs].flatMap((fromMs, i) =>
      this.values[i] === value ? [{ fromMs, toMs: this.fromMs[i + 1] ?? NEVER }] : [],
    );
  }

  /** Schedules a call of `change` for each new value. */
  follow(clock: Simulation | FaultSchedule, change: (value: number, before: number) => void): void {
    const { fromMs, values } = this;
    for (let i = 1; i < values.length; i++) clock.callAt(fromMs[i], () => change(values[i], values[i - 1]));
  }

  protected indexAt(atMs: number): number {
    let low = 0;
    let high = this.fromMs.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.fromMs[middle] <= atMs) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** The times at which any of these changes, in order [ms]. */
export const turnsOf = (all: readonly Steps[]): number[] =>
  sort(new Set(all.flatMap(({ fromMs }) => [...fromMs.subarray(1)])));

/** The times at which the periods begin or end [ms]. */
export const boundsOf = (periods: readonly Span[]): number[] =>
  periods.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);

/** 1 during any of the periods, and 0 otherwise. */
export function during(periods: readonly Span[]): Steps {
  const starts = sort(periods.map(({ fromMs }) => fromMs));
  const ends = sort(periods.map(({ toMs }) => toMs));
  return new Steps([...starts, ...ends], (atMs) =>
    Number(bisectRight(starts, atMs) > bisectRight(ends, atMs)),
  );
}
