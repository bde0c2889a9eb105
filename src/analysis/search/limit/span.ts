import type { Range } from "../../../scenario/units/range.ts";

/** Values within this factor are halved by difference, others by ratio. */
const RATIO_MAX = 4;
/** Significant digits of a value. */
const DIGITS = 4;
/** Tolerance for rounding errors of steps. */
const SLACK = 1e-9;

/** The axis of a search. */
export class SearchAxis {
  readonly low: number;
  readonly high: number;
  /** Distance between allowed values; undefined if all are allowed. */
  readonly grain: number | undefined;
  private readonly range: Range;

  constructor(range: Range) {
    this.range = range;
    this.low = range.low;
    this.high = range.high;
    this.grain = range.step ?? (range.whole ? 1 : undefined);
  }

  text(x: number): string {
    return this.range.text(x);
  }

  texts(x: number): [string] {
    return [this.text(x)];
  }

  /** The nearest allowed value. */
  snap(x: number): number {
    const { low, grain } = this;
    const near =
      grain === undefined ? Number(x.toPrecision(DIGITS)) : low + Math.round((x - low) / grain) * grain;
    return Math.min(this.last, Math.max(low, near));
  }

  /** The nearest allowed value that is no farther from an end than x. */
  towards(x: number, end: number): number {
    const { low, grain } = this;
    if (grain === undefined) return this.snap(x);
    const steps = (x - low) / grain;
    return this.snap(low + (end > x ? Math.ceil(steps - SLACK) : Math.floor(steps + SLACK)) * grain);
  }

  /** An allowed value in the middle of two; one of them only if no value lies between. */
  middle(a: number, b: number): number {
    const least = Math.min(a, b);
    const most = Math.max(a, b);
    const half = this.snap((a + b) / 2);
    if (least <= 0 || most / least <= RATIO_MAX) return half;
    // With wide steps, the middle by ratio may round to an end.
    const near = this.snap(Math.sqrt(a * b));
    return near === a || near === b ? half : near;
  }

  /** Whether no value lies between two, or they differ by less than a share of the larger. */
  areClose(a: number, b: number, share: number): boolean {
    const width = Math.abs(a - b);
    if (this.grain !== undefined && width < 1.5 * this.grain) return true;
    return width <= share * Math.max(Math.abs(a), Math.abs(b));
  }

  /** The largest allowed value. */
  get last(): number {
    const { low, high, grain } = this;
    return grain === undefined ? high : low + Math.floor((high - low) / grain + SLACK) * grain;
  }
}
