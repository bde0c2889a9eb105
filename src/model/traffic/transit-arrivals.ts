import type { RandomStream } from "../../kernel/random.ts";
import type { AirPath } from "../base/numbers.ts";
import type { Curve } from "./curve.ts";

/** Draws how attempts travel, and how long they take to reach the shared network. */
export interface Transit {
  /** Share of the attempts that are sent more than once in the access network. */
  readonly retransmittedShare: number;
  /** Maximum time in the access network of attempts that are sent once [ms]. */
  readonly losslessAirMaxMs: number;
  /** The air path for a uniform draw, of an attempt that is sent more than once (`isRetransmitted`) or once. */
  airPathAt(draw: number, isRetransmitted: boolean): AirPath;
  /** How long the attempt spends in the access network [ms]. */
  airMsForOutcome(airPath: AirPath, isRetransmitted: boolean, stream: RandomStream): number;
}

interface TransitArrivalsOptions {
  /** Rate at which attempts leave clients, before `factor`. */
  curve: Curve;
  factor: number;
  /** First and last time at which attempts leave clients [ms]. */
  fromMs: number;
  untilMs: number;
  transit: Transit;
  stream: RandomStream;
}

const BIN_MS = 1000;
/** Number of arrivals drawn at a time, so that all data for drawing stays in the cache. */
const BLOCK = 128;
/**
 * Maximum transit time of attempts that are sent more than once [ms]: four doublings of the slowest retransmission.
 */
const TRANSIT_MAX_MS = 64_000;

/**
 * Attempts that leave clients as a non-homogeneous Poisson process, each delayed by its own transit time, in the
 * order in which they *arrive*. So the next station can be fed without an event or a record for each attempt on its
 * way.
 *
 * Pairs (arrival t, transit d) are Poisson with intensity rate(t - d) f(d) (marking and displacement theorems; Kingman
 * 1993). They are drawn from the majorant M(t) f(d), where M(t) is the maximum rate at which an attempt that arrives
 * at t may have left. They are kept with probability rate(t - d) / M(t) (thinning; Lewis and Shedler 1979). If the
 * rate hardly changes, most are kept without computing it. This is exact except for attempts with a longer transit
 * than the majorant covers, less than one in ten million.
 *
 * Nearly all attempts are sent once. Their majorant covers the last second or two, that of the others the last 64 s. A
 * common majorant would cause as many unneeded draws in the minute after the traffic ends as there were attempts in
 * its last minute.
 *
 * The simulation does not affect the draws, so arrivals are drawn in advance, a block at a time.
 */
export class TransitArrivals {
  /** Details of the last arrival: when it left its client [ms], its air path, and whether it was sent more than once. */
  sentMs = 0;
  airPath = 0;
  isRetransmitted = false;

  private readonly transit: Transit;
  private readonly stream: RandomStream;
  private readonly fromMs: number;
  private readonly untilMs: number;
  /** Segments of the rate: start [ms], rate there [1/ms] and slope [1/ms^2]. */
  private readonly startMs: Float64Array;
  private readonly ratePerMs: Float64Array;
  private readonly slopePerMs2: Float64Array;
  private readonly retransmittedShare: number;
  /**
   * By second: the first segment that overlaps it, and the majorants for attempts sent once and more than once [1/ms].
   */
  private readonly firstSegment: Int32Array;
  private readonly onceMaxRate: Float64Array;
  /** By second: minimum rate at which an attempt that arrives in it, and was sent once, may have left [1/ms]. */
  private readonly onceMinRate: Float64Array;
  private readonly retransmittedMaxRate: Float64Array;
  /**
   * Arrivals drawn in advance: when they arrive and were sent [ms], air path, and whether they were sent more than once.
   * For a proposed arrival, these hold the minimum rate to keep it [1/ms], below 0 if it is kept at any rate, and a
   * draw for the air path.
   */
  private readonly aheadMs = new Float64Array(BLOCK);
  private readonly aheadSentMs = new Float64Array(BLOCK);
  private readonly aheadAirPath = new Float64Array(BLOCK);
  private readonly aheadRetransmitted = new Uint8Array(BLOCK);
  /** Number of arrivals drawn, and how many of them were returned. */
  private drawn = 0;
  private returned = 0;
  /** When the last proposed arrival arrives [ms]. */
  private proposedUntilMs: number;

  constructor(options: TransitArrivalsOptions) {
    const { curve, factor, fromMs, untilMs } = options;
    this.transit = options.transit;
    this.stream = options.stream;
    this.fromMs = fromMs;
    this.untilMs = Math.min(untilMs, curve.toMs);
    this.proposedUntilMs = fromMs;
    const { segments } = curve;
    this.startMs = curve.knotMs;
    this.ratePerMs = curve.startRps.map((rps) => (rps * factor) / 1000);
    this.slopePerMs2 = Float64Array.from({ length: segments }, (_, i) => {
      const lengthMs = curve.knotMs[i + 1] - curve.knotMs[i];
      return (curve.endRps[i] - curve.startRps[i]) * (factor / 1000 / lengthMs);
    });
    const bins = Math.ceil(Math.max(0, this.untilMs + TRANSIT_MAX_MS) / BIN_MS);
    this.firstSegment = new Int32Array(bins);
    const { retransmittedShare, losslessAirMaxMs } = this.transit;
    const [peaks, lows] = this.tabulate(curve, factor, bins);
    this.retransmittedShare = retransmittedShare;
    const onceReachMs = Math.min(losslessAirMaxMs, TRANSIT_MAX_MS);
    this.onceMaxRate = movingMaximum(peaks, onceReachMs, fromMs);
    // With Math.max and Math.min passed to one function, V8 took 0.1 s for a whole evening.
    this.onceMinRate = movingMaximum(lows.map(minus), onceReachMs, fromMs).map(minus);
    this.onceMinRate.fill(0, 0, Math.ceil(onceReachMs / BIN_MS));
    this.retransmittedMaxRate = movingMaximum(peaks, TRANSIT_MAX_MS, fromMs);
  }

  /** The next arrival [ms], with its details in `sentMs`, `airPath` and `isRetransmitted`; Infinity if there is none. */
  next(): number {
    if (this.returned === this.drawn) this.draw();
    const at = this.returned++;
    this.sentMs = this.aheadSentMs[at];
    this.airPath = this.aheadAirPath[at];
    this.isRetransmitted = this.aheadRetransmitted[at] === 1;
    return this.aheadMs[at];
  }

  /** Draws the next block. After the last attempt, the block holds a single arrival at Infinity. */
  private draw(): void {
    this.returned = 0;
    this.drawn = 0;
    // Thinning may remove all arrivals of a block.
    while (this.drawn === 0) {
      const proposed = this.propose();
      if (proposed === 0) {
        this.aheadMs[0] = Number.POSITIVE_INFINITY;
        this.drawn = 1;
        return;
      }
      this.findPaths(proposed);
      this.drawn = this.thin(proposed);
    }
  }

  /** Proposes arrivals until the block is full or the traffic ends. Returns their number. */
  private propose(): number {
    const { stream, onceMaxRate, onceMinRate, retransmittedMaxRate, retransmittedShare } = this;
    const { aheadMs, aheadSentMs, aheadAirPath, aheadRetransmitted } = this;
    let atMs = this.proposedUntilMs;
    let bin = Math.max(0, Math.floor(atMs / BIN_MS));
    let proposed = 0;
    while (proposed < BLOCK && bin < onceMaxRate.length) {
      const retransmittedPeak = retransmittedMaxRate[bin];
      const oncePeak = onceMaxRate[bin];
      const retransmittedRate = retransmittedPeak * retransmittedShare;
      const onces = oncePeak * (1 - retransmittedShare);
      const gapMs = 1 / (retransmittedRate + onces);
      const toShare = 1 / onces;
      const onceLow = onceMinRate[bin];
      const endMs = (bin + 1) * BIN_MS;
      while (proposed < BLOCK) {
        // The gap is infinite while the rate is 0.
        atMs += stream.exponential(gapMs);
        if (!(atMs < endMs)) {
          // The process has no memory, so the search restarts in the next second.
          atMs = endMs;
          bin++;
          break;
        }
        const draw = stream.uniform() * (retransmittedRate + onces);
        const isRetransmitted = draw < retransmittedRate;
        const level = stream.uniform() * (isRetransmitted ? retransmittedPeak : oncePeak);
        aheadMs[proposed] = atMs;
        aheadAirPath[proposed] = isRetransmitted
          ? draw / retransmittedRate
          : (draw - retransmittedRate) * toShare;
        // If the rate hardly changes, most are kept without computing it.
        aheadSentMs[proposed] = isRetransmitted || level >= onceLow ? level : -1;
        aheadRetransmitted[proposed++] = isRetransmitted ? 1 : 0;
      }
    }
    this.proposedUntilMs = atMs;
    return proposed;
  }

  /** Turns draws into air paths. This loop is separate because the tables for it are too large for the cache. */
  private findPaths(proposed: number): void {
    const { transit, aheadAirPath, aheadRetransmitted } = this;
    for (let i = 0; i < proposed; i++)
      aheadAirPath[i] = transit.airPathAt(aheadAirPath[i], aheadRetransmitted[i] === 1);
  }

  /** Keeps the arrivals that were sent while the rate was high enough. Returns their number. */
  private thin(proposed: number): number {
    const { stream, transit, aheadMs, aheadSentMs, aheadAirPath, aheadRetransmitted } = this;
    let kept = 0;
    for (let i = 0; i < proposed; i++) {
      const airPath = aheadAirPath[i];
      const isRetransmitted = aheadRetransmitted[i] === 1;
      const atMs = aheadMs[i];
      const sentMs = atMs - transit.airMsForOutcome(airPath, isRetransmitted, stream);
      const level = aheadSentMs[i];
      if (level >= 0 && level >= this.rateAt(sentMs)) continue;
      aheadMs[kept] = atMs;
      aheadSentMs[kept] = sentMs;
      aheadAirPath[kept] = airPath;
      aheadRetransmitted[kept++] = isRetransmitted ? 1 : 0;
    }
    return kept;
  }

  /** Rate at which attempts leave at tMs [1/ms]. */
  private rateAt(tMs: number): number {
    if (!(tMs >= this.fromMs && tMs < this.untilMs)) return 0;
    const { startMs } = this;
    let segment = this.firstSegment[(tMs / BIN_MS) | 0];
    while (startMs[segment + 1] <= tMs) segment++;
    const sinceMs = tMs - startMs[segment];
    if (!(sinceMs >= 0)) return 0;
    return this.ratePerMs[segment] + this.slopePerMs2[segment] * sinceMs;
  }

  /** Fills firstSegment. Returns the maximum and the minimum rate of each second [1/ms]. */
  private tabulate(curve: Curve, factor: number, bins: number): [Float64Array, Float64Array] {
    const { segments, knotMs, startRps, endRps } = curve;
    const peaks = new Float64Array(bins);
    const lows = new Float64Array(bins);
    let segment = 0;
    for (let bin = 0; bin < bins; bin++) {
      const fromMs = bin * BIN_MS;
      while (segment < segments && knotMs[segment + 1] <= fromMs) segment++;
      this.firstSegment[bin] = segment;
      if (fromMs + BIN_MS <= this.fromMs || fromMs >= this.untilMs) continue;
      const isCovered = fromMs >= Math.max(this.fromMs, knotMs[0]) && fromMs + BIN_MS <= this.untilMs;
      let minRps = isCovered ? Number.POSITIVE_INFINITY : 0;
      for (let i = segment; i < segments && knotMs[i] < fromMs + BIN_MS; i++) {
        const maxRps = Math.max(startRps[i], endRps[i]);
        peaks[bin] = Math.max(peaks[bin], (maxRps * factor) / 1000);
        minRps = Math.min(minRps, startRps[i], endRps[i]);
      }
      // Slightly lower, so that rounding cannot make it too high.
      lows[bin] = (minRps * factor * (1 - 1e-9)) / 1000;
    }
    return [peaks, lows];
  }
}

const minus = (rate: number) => -rate;

/** By second, from fromMs on: the maximum rate while an attempt with a transit time of up to maxMs may have left. */
function movingMaximum(rates: Float64Array, maxMs: number, fromMs: number): Float64Array {
  const reach = Math.ceil(maxMs / BIN_MS);
  const maxima = rates.slice();
  for (let bin = Math.max(0, Math.floor(fromMs / BIN_MS)); bin < rates.length; bin++)
    for (let back = Math.max(0, bin - reach); back < bin; back++)
      maxima[bin] = Math.max(maxima[bin], rates[back]);
  return maxima;
}
