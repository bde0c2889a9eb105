import { tickStep } from "d3-array";
import type { Range } from "../../../scenario/units/range.ts";
import { SearchAxis } from "../../search/limit/span.ts";
import type { SearchSpace } from "../../search/limit/tested.ts";

/** Maximum number of mixes in a grid. Searching more takes longer than a run. */
const SIZE_MAX = 100_000;
/** Approximate number of values for a range without steps. */
const TICKS = 60;

/** A key and its range. */
interface GridRange {
  path: string;
  range: Range;
}

/** All mixes of the values of several ranges. A mix is a number, from which the index of its value on each axis follows. */
export class Grid implements SearchSpace {
  readonly axes: readonly { path: string; values: readonly number[]; texts: readonly string[] }[];
  readonly size: number;
  /** Axes whose values are only partly tried, with the step between two tried values. */
  readonly coarse: readonly { path: string; step: string }[];

  constructor(ranges: readonly GridRange[]) {
    const spans = ranges.map(({ range }) => new SearchAxis(range));
    const steps = spans.map(({ grain, low, high }) => grain ?? tickStep(low, high, TICKS));
    const countOf = (i: number) =>
      Math.floor(((spans[i] as SearchAxis).last - (spans[i] as SearchAxis).low) / (steps[i] as number)) + 1;
    const counts = () => steps.map((_, i) => countOf(i));
    while (counts().reduce((all, count) => all * count, 1) > SIZE_MAX) {
      const all = counts();
      const most = all.indexOf(Math.max(...all));
      steps[most] = 2 * (steps[most] as number);
    }
    this.axes = ranges.map(({ path, range }, i) => {
      const { low, last } = spans[i] as SearchAxis;
      const step = steps[i] as number;
      const values = Array.from({ length: countOf(i) }, (_, n) => Number((low + n * step).toPrecision(12)));
      // The end of the range is always included.
      if ((values.at(-1) as number) < last - step / 1e6) values.push(last);
      return { path, values, texts: values.map((value) => range.text(value)) };
    });
    this.size = this.axes.reduce((all, { values }) => all * values.length, 1);
    this.coarse = ranges.flatMap(({ path, range }, i) => {
      const step = steps[i] as number;
      const own = (spans[i] as SearchAxis).grain;
      return step === own ? [] : [{ path, step: range.text(step) }];
    });
  }

  texts(x: number): string[] {
    return this.placesOf(x).map((at, axis) => this.axes[axis]?.texts[at] ?? "");
  }

  placesOf(x: number): number[] {
    let rest = x;
    return this.axes.map(({ values: { length } }) => {
      const at = rest % length;
      rest = (rest - at) / length;
      return at;
    });
  }

  at(places: readonly number[]): number {
    return this.axes.reduceRight((x, { values }, axis) => x * values.length + (places[axis] ?? 0), 0);
  }

  /** The mix `steps` further on an axis; undefined beyond its ends. */
  beside(x: number, axis: number, steps: number): number | undefined {
    const places = this.placesOf(x);
    const at = (places[axis] ?? 0) + steps;
    if (at < 0 || at >= (this.axes[axis]?.values.length ?? 0)) return undefined;
    return this.at(places.with(axis, at));
  }

  /** Whether no value of a mix is larger than in another mix. */
  isWithin(x: number, other: number): boolean {
    const limits = this.placesOf(other);
    return this.placesOf(x).every((at, axis) => at <= (limits[axis] ?? 0));
  }

  get top(): number {
    return this.size - 1;
  }
}

/**
 * The cost of every mix, computed from those of the corners. The numbers of servers, of sets and of servers in a set are only multiplied
 * and added, so a cost is linear along each axis.
 *
 * @param costAt the cost of a mix in which each value is an end of its range
 */
export function costsOf(grid: Grid, costAt: (x: number) => number): Float64Array {
  const ends = grid.axes.map(({ values }) => values.length - 1);
  const corners: { isHigh: boolean[]; cost: number }[] = [];
  for (let bits = 0; bits < 2 ** ends.length; bits++) {
    const isHigh = ends.map((_, axis) => (bits & (2 ** axis)) !== 0);
    const x = grid.at(ends.map((end, axis) => (isHigh[axis] ? end : 0)));
    corners.push({ isHigh, cost: costAt(x) });
  }
  const shares = grid.axes.map(({ values }) => {
    const low = values[0] ?? 0;
    const high = values.at(-1) ?? 1;
    return values.map((value) => (value - low) / (high - low));
  });
  return Float64Array.from({ length: grid.size }, (_, x) => {
    const places = grid.placesOf(x);
    return corners.reduce((sum, { isHigh, cost }) => {
      const weight = places.reduce((part, at, axis) => {
        const share = shares[axis]?.[at] ?? 0;
        return part * (isHigh[axis] ? share : 1 - share);
      }, 1);
      return sum + weight * cost;
    }, 0);
  });
}
