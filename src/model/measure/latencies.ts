import { Histogram, type HistogramJson } from "../../stats/histogram.ts";
import type { LogBins } from "../../stats/log-bins.ts";
import type { StepNumber } from "../base/numbers.ts";

/** Width of the windows of client and service latencies by step, and start of the first window [ms]. */
export interface LatencyGrid {
  fromMs: number;
  client: number[];
  service: number[];
}

/** `Latencies` as plain data, by step. */
export interface TimedSteps {
  client: HistogramJson[];
  service: HistogramJson[];
  clientWindows: TimedWindows[];
  serviceWindows: TimedWindows[];
}

/**
 * Latencies of one district's answered requests, by step: over the whole run, and in windows. A window holds the
 * requests whose first attempt was sent in it. Windows by the time of the answer would hold only late answers after
 * the traffic ends, and would hide an outage without answers. Client latency counts from the first attempt, service
 * latency from entering the access layer.
 */
export class Latencies {
  readonly client: Histogram[] = [];
  readonly service: Histogram[] = [];
  readonly clientWindows: LatencyWindows[] = [];
  readonly serviceWindows: LatencyWindows[] = [];

  constructor(grid: LatencyGrid) {
    for (let step = 0; step < grid.client.length; step++) {
      this.client.push(new Histogram());
      this.service.push(new Histogram());
      this.clientWindows.push(new LatencyWindows(grid.client[step], grid.fromMs));
      this.serviceWindows.push(new LatencyWindows(grid.service[step], grid.fromMs));
    }
  }

  get plain(): TimedSteps {
    return {
      client: this.client.map((latencies) => latencies.toJSON()),
      service: this.service.map((latencies) => latencies.toJSON()),
      clientWindows: this.clientWindows.map(({ plain }) => plain),
      serviceWindows: this.serviceWindows.map(({ plain }) => plain),
    };
  }

  static of({ client, service, clientWindows, serviceWindows }: TimedSteps): Latencies {
    const latencies = new Latencies({ fromMs: 0, client: [], service: [] });
    latencies.client.push(...client.map(Histogram.fromJSON));
    latencies.service.push(...service.map(Histogram.fromJSON));
    latencies.clientWindows.push(...clientWindows.map(LatencyWindows.of));
    latencies.serviceWindows.push(...serviceWindows.map(LatencyWindows.of));
    return latencies;
  }

  add(step: StepNumber, firstMs: number, clientMs: number, serviceMs: number): void {
    this.client[step].add(clientMs);
    this.service[step].add(serviceMs);
    this.clientWindows[step].add(firstMs, clientMs);
    this.serviceWindows[step].add(firstMs, serviceMs);
  }

  /** Adds the first n requests of these arrays, like repeated calls of `add`. */
  addAll(
    step: StepNumber,
    firstMs: Float64Array,
    clientMs: Float64Array,
    serviceMs: Float64Array,
    n: number,
  ): void {
    this.client[step].addAll(clientMs, n);
    this.service[step].addAll(serviceMs, n);
    this.clientWindows[step].addAll(firstMs, clientMs, n);
    this.serviceWindows[step].addAll(firstMs, serviceMs, n);
  }

  merge(other: Latencies): void {
    for (let step = 0; step < this.client.length; step++) {
      this.client[step].merge(other.client[step]);
      this.service[step].merge(other.service[step]);
      this.clientWindows[step].merge(other.clientWindows[step]);
      this.serviceWindows[step].merge(other.serviceWindows[step]);
    }
  }
}

/** `LatencyWindows` as plain data. */
interface TimedWindows {
  windowMs: number;
  fromMs: number;
  /** By window: its histogram; undefined without requests. */
  bins: readonly (Uint32Array | undefined)[];
}

/**
 * Latencies of one step, measured at the client or in the service, in windows. Each window has a coarse log-linear
 * histogram, so that districts and windows can be merged exactly and quantiles are never averaged.
 *
 * There are 32 bins per octave from 1/64 ms to 2^17 ms, or to 2^30 ms in windows with longer latencies. A quantile is
 * off by at most 2.2 %. (Quantiles of the whole run come from stats/Histogram, which is eight times finer. At 1,680
 * windows this class needs less than 5 MB.)
 */
export class LatencyWindows {
  readonly windowMs: number;
  /** Start of the first window [ms]. */
  private readonly fromMs: number;
  private readonly bins: (Uint32Array | undefined)[] = [];
  private spare = EMPTY;
  private readonly scratch = new Float64Array(1);
  /** The upper half of scratch[0] on a little-endian machine, which every platform of V8 is. */
  private readonly scratchBits = new Uint32Array(this.scratch.buffer);

  /** @param fromMs start of the first window [ms]; all added times must be later */
  constructor(windowMs: number, fromMs: number) {
    this.windowMs = windowMs;
    this.fromMs = fromMs;
  }

  /** The histograms as plain data. The data shares its memory with this object, and with the result of `of`. */
  get plain(): TimedWindows {
    const { windowMs, fromMs, bins } = this;
    return { windowMs, fromMs, bins };
  }

  static of({ windowMs, fromMs, bins }: TimedWindows): LatencyWindows {
    const windows = new LatencyWindows(windowMs, fromMs);
    for (const counts of bins) windows.bins.push(counts);
    return windows;
  }

  add(timeMs: number, latencyMs: number): void {
    const window = ((timeMs - this.fromMs) / this.windowMs) | 0;
    let bins = this.bins[window];
    if (bins === undefined) bins = this.open(window);
    this.scratch[0] = latencyMs;
    const bin = binOf(this.scratchBits[1]);
    if (bin >= bins.length) bins = this.lengthen(window);
    bins[bin] = bins[bin] + 1;
  }

  /** Adds the first n latencies. */
  addAll(timesMs: Float64Array, latenciesMs: Float64Array, n: number): void {
    const { scratch, scratchBits, windowMs } = this;
    // Most latencies belong to the same window as the previous one, so the window is only looked up when it changes.
    let bins: Uint32Array = EMPTY;
    let fromMs = 0;
    let toMs = 0;
    for (let i = 0; i < n; i++) {
      const timeMs = timesMs[i];
      if (!(timeMs >= fromMs && timeMs < toMs)) {
        const window = ((timeMs - this.fromMs) / windowMs) | 0;
        bins = this.at(window);
        fromMs = this.fromMs + window * windowMs;
        toMs = fromMs + windowMs;
      }
      scratch[0] = latenciesMs[i];
      const bin = binOf(scratchBits[1]);
      if (bin >= bins.length) bins = this.lengthen(((timeMs - this.fromMs) / windowMs) | 0);
      bins[bin] = bins[bin] + 1;
    }
  }

  /** Gives a window the maximum number of bins. Few windows have latencies of minutes. */
  private lengthen(window: number): Uint32Array {
    const bins = new Uint32Array(BINS_MAX);
    bins.set(this.at(window));
    this.bins[window] = bins;
    return bins;
  }

  private open(window: number): Uint32Array {
    // One buffer serves many windows, which halves the time for allocation.
    if (this.spare.length === 0) this.spare = new Uint32Array(BINS * WINDOWS_A_PIECE);
    const bins = this.spare.subarray(0, BINS);
    this.spare = this.spare.subarray(BINS);
    // Filled up without holes: V8 would turn an array with few entries far up into a hash table.
    while (this.bins.length < window) this.bins.push(undefined);
    this.bins[window] = bins;
    return bins;
  }

  private at(window: number): Uint32Array {
    return this.bins[window] ?? this.open(window);
  }

  /** Adds the counts of another object, window by window. */
  merge(other: LatencyWindows): void {
    other.bins.forEach((from, window) => {
      if (from !== undefined) this.addTo(window, from);
    });
  }

  private addTo(window: number, from: Uint32Array): void {
    const isNew = this.bins[window] === undefined;
    const into = this.at(window).length < from.length ? this.lengthen(window) : this.at(window);
    if (isNew) into.set(from);
    else addTo(into, from);
  }

  /** A copy with windows that are `factor` times as wide. */
  widened(factor: number): LatencyWindows {
    const wide = new LatencyWindows(this.windowMs * factor, this.fromMs);
    this.bins.forEach((from, window) => {
      if (from !== undefined) wide.addTo(Math.floor(window / factor), from);
    });
    return wide;
  }

  /**
   * Total counts of the windows from startMs to endMs, in the format of stats/log-bins: [bin, count, ...] at 32 bins
   * per octave.
   */
  between(startMs: number, endMs: number): LogBins {
    return LatencyWindows.sumBetween([this], startMs, endMs);
  }

  /** The sum of `between` over several objects, such as those of all regions. */
  static sumBetween(all: readonly LatencyWindows[], startMs: number, endMs: number): LogBins {
    // Float64, because an evening at 1/1 has more than 2^32 shakes.
    const sum = new Float64Array(BINS_MAX);
    for (const { bins: windows, fromMs, windowMs } of all) {
      const first = Math.max(0, (startMs - fromMs) / windowMs);
      const end = Math.min(windows.length, (endMs - fromMs) / windowMs);
      for (let window = first; window < end; window++) addTo(sum, windows[window] ?? EMPTY);
    }
    const bins: number[] = [];
    sum.forEach((count, bin) => {
      if (count > 0) bins.push(bin + BINS_BELOW, count);
    });
    return { binsAnOctave: 1 << BINS_AN_OCTAVE_LOG2, bins };
  }

  /** Number of latencies in a window, or of those in bins that lie wholly above a limit. */
  count(window: number, overMs?: number): number {
    const bins = this.bins[window] ?? EMPTY;
    this.scratch[0] = overMs ?? 0;
    const first = overMs === undefined ? 0 : binOf(this.scratchBits[1]) + 1;
    let count = 0;
    // Not `for ... of`, which would create an object for each of up to 25 million bins.
    for (let bin = first; bin < bins.length; bin++) count += bins[bin];
    return count;
  }

  /** Mean of a window [ms], from the middles of the bins; null without latencies. */
  mean(window: number): number | null {
    const bins = this.bins[window] ?? EMPTY;
    let count = 0;
    let sum = 0;
    for (let bin = 0; bin < bins.length; bin++) {
      if (bins[bin] === 0) continue;
      count += bins[bin];
      sum += bins[bin] * middle(bin);
    }
    return count === 0 ? null : sum / count;
  }

  /** Quantiles of a window [ms]; null without latencies. */
  quantiles(window: number, shares: readonly number[]): (number | null)[] {
    const bins = this.bins[window];
    if (bins === undefined) return shares.map(() => null);
    const count = this.count(window);
    let bin = -1;
    let seen = 0;
    return shares.map((share) => {
      const rank = Math.max(1, Math.ceil(share * count));
      while (seen < rank) seen += bins[++bin];
      return middle(bin);
    });
  }
}

const BINS_AN_OCTAVE_LOG2 = 5;
const BIN_SHIFT = 20 - BINS_AN_OCTAVE_LOG2;
const OCTAVES = 23;
const OCTAVES_MAX = 36;
const WINDOWS_A_PIECE = 16;
const BINS = OCTAVES << BINS_AN_OCTAVE_LOG2;
const BINS_MAX = OCTAVES_MAX << BINS_AN_OCTAVE_LOG2;
/** Bin of 2^-6 ms, whose biased exponent is 1017. */
const FIRST_BIN = (1023 - 6) << BINS_AN_OCTAVE_LOG2;

/** Number of the first bin in stats/log-bins, which counts from 2^-10 ms. */
const BINS_BELOW = (10 - 6) << BINS_AN_OCTAVE_LOG2;

/** The bin of a latency, given the upper half of its float64. */
function binOf(bits: number): number {
  const bin = (bits >>> BIN_SHIFT) - FIRST_BIN;
  if (bin < 0) return 0;
  return bin < BINS_MAX ? bin : BINS_MAX - 1;
}

function addTo(into: Uint32Array | Float64Array, from: Uint32Array): void {
  for (let i = 0; i < from.length; i++) if (from[i] !== 0) into[i] = into[i] + from[i];
}

/** Placeholder before a window is looked up. */
const EMPTY = new Uint32Array(0);

function middle(bin: number): number {
  const octave = 2 ** ((bin >> BINS_AN_OCTAVE_LOG2) - 6);
  const within = (bin & ((1 << BINS_AN_OCTAVE_LOG2) - 1)) + 0.5;
  return octave * (1 + within / (1 << BINS_AN_OCTAVE_LOG2));
}
