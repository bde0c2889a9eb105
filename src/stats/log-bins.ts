/**
 * Counts the few values that lie outside an array of bins, by the bin number that they would have: below 0, or beyond
 * the last.
 */
export class FarBins {
  private readonly counts = new Map<number, number>();

  /** @param n negative to subtract earlier counts */
  add(bin: number, n: number): void {
    const count = (this.counts.get(bin) ?? 0) + n;
    if (count === 0) this.counts.delete(bin);
    else this.counts.set(bin, count);
  }

  merge(other: FarBins): void {
    for (const [bin, count] of other.counts) this.add(bin, count);
  }

  /** Bins and their counts, ascending. */
  get sorted(): (readonly [bin: number, count: number])[] {
    return [...this.counts].sort(([a], [b]) => a - b);
  }
}

/** Passes all non-empty bins to `visit`, in ascending order, until it returns true. */
export function visitBins(
  bins: Float64Array,
  outside: FarBins | undefined,
  visit: (bin: number, count: number) => boolean,
): void {
  const far = outside?.sorted ?? [];
  for (const [bin, count] of far) if (bin < 0 && visit(bin, count)) return;
  for (let bin = 0; bin < bins.length; bin++) {
    const count = bins[bin];
    if (count > 0 && visit(bin, count)) return;
  }
  for (const [bin, count] of far) if (bin >= 0 && visit(bin, count)) return;
}

/**
 * Counts of non-negative values in log-linear bins, as plain data: [bin, count, bin, count, ...] of all bins that are not empty, ascending
 * by value. Each octave from 2^-10 on is divided into `binsAnOctave` equal bins, numbered from 0. Bin -1 counts zeros (in documents of
 * earlier versions: all values below 2^-10); the bins below 2^-10 are -2, -3 and so on downwards. Data with the same `binsAnOctave` is
 * merged by adding counts.
 */
export interface LogBins {
  binsAnOctave: number;
  bins: number[];
  /** Number of values. Older versions have no bins for values from 2^27 on, so `bins` may count fewer. */
  samples?: number;
}

export const ZEROS = -1;
const LOWEST_OCTAVE = -10;
/** Number of octaves in the array, up to 2^27. Larger values are rare, and counted in `FarBins`. */
const OCTAVES = 37;

/** The position of a bin in ascending order, without the bin of zeros: the bin that begins at 2^-10 has position 0. */
export function positionOf(bin: number): number {
  return bin < ZEROS ? bin + 1 : bin;
}

/** Lower end of the bin at this position, which is the upper end of the bin before. */
export function binStart(place: number, binsAnOctave: number): number {
  const octave = Math.floor(place / binsAnOctave);
  return 2 ** (LOWEST_OCTAVE + octave) * (1 + (place - octave * binsAnOctave) / binsAnOctave);
}

/** The bin of a value above zero. */
export function binOf(value: number, binsAnOctave: number): number {
  const octave = Math.floor(Math.log2(value));
  const place =
    (octave - LOWEST_OCTAVE) * binsAnOctave + Math.floor((value / 2 ** octave - 1) * binsAnOctave);
  // Bins below 2^-10 are numbered downwards from -2, because -1 is the bin of zeros.
  return place < 0 ? place - 1 : place;
}

/** Returns the bins with `count` more values of the size `value`, which is above 0. */
export function withMore({ binsAnOctave, bins }: LogBins, value: number, count: number): number[] {
  if (count === 0) return bins;
  const added = binOf(value, binsAnOctave);
  const at = bins.findIndex((bin, i) => i % 2 === 0 && bin !== ZEROS && positionOf(bin) >= positionOf(added));
  const before = at === -1 ? bins.length : at;
  const isThere = bins[before] === added;
  const all = count + (isThere ? (bins[before + 1] as number) : 0);
  return [...bins.slice(0, before), added, all, ...bins.slice(isThere ? before + 2 : before)];
}

/** A sum of `LogBins`, for means and quantiles. Counts can be subtracted again, for figures of all replications but one. */
export class LogBinSum {
  private readonly binsAnOctave: number;
  private zeros = 0;
  /** By position. */
  private readonly counts: Float64Array;
  private readonly far = new FarBins();
  private total = 0;

  constructor(binsAnOctave: number) {
    this.binsAnOctave = binsAnOctave;
    this.counts = new Float64Array(OCTAVES * binsAnOctave);
  }

  get count(): number {
    return this.total;
  }

  /** @param sign -1 subtracts earlier counts */
  add({ binsAnOctave, bins, samples = 0 }: LogBins, sign: 1 | -1 = 1): void {
    if (binsAnOctave !== this.binsAnOctave)
      throw new RangeError(
        `bins of 1/${binsAnOctave} octave cannot be added to bins of 1/${this.binsAnOctave}`,
      );
    const { counts } = this;
    let n = 0;
    for (let i = 0; i < bins.length; i += 2) {
      const bin = bins[i];
      const count = sign * bins[i + 1];
      n += count;
      if (bin >= 0 && bin < counts.length) counts[bin] = counts[bin] + count;
      else if (bin === ZEROS) this.zeros += count;
      else this.far.add(positionOf(bin), count);
    }
    this.total += sign * Math.max(samples, sign * n);
  }

  /**
   * The value at rank p x count, interpolated within its bin: much closer than the bin's width for smooth
   * distributions (0.8 % at 128 bins an octave, 3.1 % at 32), and never farther off. NaN when empty, and where no bin
   * has that rank.
   */
  quantile(p: number): number {
    if (!(p >= 0 && p <= 1)) throw new RangeError(`there is no quantile at ${p}`);
    if (this.total <= 0) return Number.NaN;
    const rank = p * this.total * (1 - 1e-15);
    let sum = this.zeros;
    if (sum > 0 && sum >= rank) return 0;
    let place = 0;
    let count = 0;
    let before = 0;
    visitBins(this.counts, this.far, (bin, inBin) => {
      place = bin;
      count = inBin;
      before = sum;
      sum += count;
      return sum >= rank;
    });
    // Counts that are not whole add up to their total except for rounding.
    if (!(sum >= rank * (1 - 1e-9))) return Number.NaN;
    const [low, high] = this.ends(place);
    return low + Math.min(1, (rank - before) / count) * (high - low);
  }

  /** The share of values up to `value`, if the values of each bin are spread evenly over it; NaN when empty. */
  shareUpTo(value: number): number {
    let sum = this.zeros;
    visitBins(this.counts, this.far, (place, count) => {
      const [low, high] = this.ends(place);
      sum += count * Math.min(1, Math.max(0, (value - low) / (high - low)));
      return false;
    });
    return this.total > 0 ? sum / this.total : Number.NaN;
  }

  /** Mean, with each value replaced by the middle of its bin; NaN when empty. */
  get mean(): number {
    let sum = 0;
    visitBins(this.counts, this.far, (place, count) => {
      const [low, high] = this.ends(place);
      sum += (count * (low + high)) / 2;
      return false;
    });
    return this.total > 0 ? sum / this.total : Number.NaN;
  }

  private ends(place: number): [low: number, high: number] {
    return [binStart(place, this.binsAnOctave), binStart(place + 1, this.binsAnOctave)];
  }
}
