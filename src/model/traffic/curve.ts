import { power } from "../../kernel/power.ts";
/** A constant or mean rate over [fromMs, toMs). */
export interface Background {
  fromMs: number;
  toMs: number;
  rateRps: number;
}

/** A point of a round: the rate `afterMs` after the round's start, and the transition to it. */
export interface Frame {
  afterMs: number;
  rateRps: number;
  /** Transition from the previous frame: linear (default), or by equal factors in equal times. */
  approach?: "linear" | "exponential";
}

/** An announced burst. Its rate is 0 before the first and after the last frame. */
interface Round {
  name: string;
  atMs: number;
  frames: readonly Frame[];
}

export interface CurveParams {
  backgrounds: readonly Background[];
  rounds: readonly Round[];
  /** Measured background rates, as separate series. */
  measured?: readonly (readonly Background[])[];
}

/** A named period, [fromMs, toMs). */
export interface Phase {
  name: string;
  fromMs: number;
  toMs: number;
}

/** A factor for all rates from atMs on. */
export interface RateFactor {
  atMs: number;
  factor: number;
}

/**
 * Length of the linear segments that approximate an exponential transition. The error is less than (fall within a
 * segment)^2 / 12 of the rate.
 */
const CHORD_MS = 1000;

/**
 * The rate of first attempts over time: the sum of backgrounds and rounds, compiled to linear segments.
 *
 * Segment i covers [startMs[i], endMs(i)), and ends where the next begins. The rate may jump between two segments, and
 * is 0 outside all segments. Keyframes as in section 1.4 of the published reconstruction.
 */
export class Curve {
  /** Rounds in the order of their start. */
  readonly phases: readonly Phase[];
  /** Periods covered by any round, merged and in order. */
  readonly roundWindows: readonly { fromMs: number; toMs: number }[];
  /** Number of segments. */
  readonly segments: number;
  /** Start of each segment, and the end of the last [ms]. */
  readonly knotMs: Float64Array;
  /** Rate at the start and just before the end of each segment [1/s]. */
  readonly startRps: Float64Array;
  readonly endRps: Float64Array;
  /** Expected attempts before each knot. */
  private readonly attemptsAtKnot: Float64Array;

  /**
   * @param rateFactors factors for all rates, each from a certain time on
   * @throws RangeError for negative rates, frames out of order, or an exponential transition from or to 0
   */
  constructor(params: CurveParams, rateFactors: readonly RateFactor[] = []) {
    const pieces = [
      ...params.backgrounds.map(backgroundPiece),
      ...params.rounds.flatMap(roundPieces),
      ...(params.measured ?? []).flatMap(rampsOf),
    ];
    this.knotMs = knotsOf(pieces, rateFactors);
    this.segments = Math.max(0, this.knotMs.length - 1);
    this.startRps = new Float64Array(this.segments);
    this.endRps = new Float64Array(this.segments);
    for (const piece of pieces) this.add(piece);
    this.applyFactors(rateFactors);
    this.attemptsAtKnot = new Float64Array(this.segments + 1);
    for (let i = 0; i < this.segments; i++) {
      const lengthMs = this.knotMs[i + 1] - this.knotMs[i];
      const meanRps = (this.startRps[i] + this.endRps[i]) / 2;
      this.attemptsAtKnot[i + 1] = this.attemptsAtKnot[i] + (meanRps * lengthMs) / 1000;
    }
    this.phases = params.rounds.map(phaseOf).sort((a, b) => a.fromMs - b.fromMs);
    this.roundWindows = merge(this.phases);
  }

  /** Time from which the rate is 0 [ms]. */
  get toMs(): number {
    return this.knotMs[this.segments] ?? 0;
  }

  /** Rate at tMs [1/s]; at a jump, the rate after the jump. */
  rateRps(tMs: number): number {
    const i = this.segmentAt(tMs);
    return i < 0 || i >= this.segments ? 0 : this.rateIn(i, tMs);
  }

  /** Attempts expected in [aMs, bMs): exact for the compiled segments. */
  integral(aMs: number, bMs: number): number {
    return this.attemptsBefore(bMs) - this.attemptsBefore(aMs);
  }

  private attemptsBefore(tMs: number): number {
    const i = this.segmentAt(tMs);
    if (i < 0) return 0;
    if (i >= this.segments) return this.attemptsAtKnot[this.segments] ?? 0;
    const meanRps = (this.startRps[i] + this.rateIn(i, tMs)) / 2;
    return this.attemptsAtKnot[i] + (meanRps * (tMs - this.knotMs[i])) / 1000;
  }

  private rateIn(i: number, tMs: number): number {
    const fromMs = this.knotMs[i];
    const share = (tMs - fromMs) / (this.knotMs[i + 1] - fromMs);
    return this.startRps[i] * (1 - share) + this.endRps[i] * share;
  }

  /** Index of the last knot at or before tMs; -1 before the first knot. */
  private segmentAt(tMs: number): number {
    let low = 0;
    let high = this.knotMs.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.knotMs[middle] <= tMs) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  private applyFactors(rateFactors: readonly RateFactor[]): void {
    for (let i = 0; i < this.segments; i++) {
      const factor = rateFactors.findLast(({ atMs }) => atMs <= this.knotMs[i])?.factor ?? 1;
      this.startRps[i] = this.startRps[i] * factor;
      this.endRps[i] = this.endRps[i] * factor;
    }
  }

  private add(piece: Ramp): void {
    const lengthMs = piece.toMs - piece.fromMs;
    for (let i = this.segmentAt(piece.fromMs); i < this.segments; i++) {
      const fromMs = this.knotMs[i];
      if (fromMs >= piece.toMs) return;
      const a = (fromMs - piece.fromMs) / lengthMs;
      const b = (this.knotMs[i + 1] - piece.fromMs) / lengthMs;
      this.startRps[i] = this.startRps[i] + piece.fromRps * (1 - a) + piece.toRps * a;
      this.endRps[i] = this.endRps[i] + piece.fromRps * (1 - b) + piece.toRps * b;
    }
  }
}

function backgroundPiece(background: Background): Ramp {
  const { fromMs, toMs, rateRps } = background;
  if (!(toMs > fromMs)) throw new RangeError(`background: it ends at ${toMs} ms, but begins at ${fromMs} ms`);
  return { fromMs, toMs, fromRps: checkRate(rateRps), toRps: rateRps };
}

function roundPieces(round: Round): Ramp[] {
  const pieces: Ramp[] = [];
  for (let i = 1; i < round.frames.length; i++) {
    const last = round.frames[i - 1];
    const frame = round.frames[i];
    if (!(frame.afterMs >= last.afterMs)) throw new RangeError(`${round.name}: frames are out of order`);
    const whole: Ramp = {
      fromMs: round.atMs + last.afterMs,
      toMs: round.atMs + frame.afterMs,
      fromRps: checkRate(last.rateRps),
      toRps: checkRate(frame.rateRps),
    };
    if (whole.toMs === whole.fromMs) continue;
    if (frame.approach === "exponential") pieces.push(...chords(whole, round.name));
    else pieces.push(whole);
  }
  return pieces;
}

/** Approximates r(t) = from (to / from)^(t / length) by linear segments. */
function chords(whole: Ramp, name: string): Ramp[] {
  if (!(whole.fromRps > 0 && whole.toRps > 0)) {
    throw new RangeError(`${name}: an exponential transition cannot begin or end at a rate of 0`);
  }
  const lengthMs = whole.toMs - whole.fromMs;
  const count = Math.ceil(lengthMs / CHORD_MS);
  const ratio = whole.toRps / whole.fromRps;
  const knot = (i: number): number => (i === count ? whole.toMs : whole.fromMs + i * CHORD_MS);
  const rate = (i: number): number => whole.fromRps * power(ratio, (knot(i) - whole.fromMs) / lengthMs);
  return Array.from({ length: count }, (_, i) => {
    return { fromMs: knot(i), toMs: knot(i + 1), fromRps: rate(i), toRps: rate(i + 1) };
  });
}

function phaseOf(round: Round): Phase {
  const first = round.frames[0];
  const last = round.frames[round.frames.length - 1];
  if (first === undefined || last === undefined) throw new RangeError(`${round.name}: has no frames`);
  return { name: round.name, fromMs: round.atMs + first.afterMs, toMs: round.atMs + last.afterMs };
}

function checkRate(rateRps: number): number {
  if (rateRps >= 0 && rateRps < Number.POSITIVE_INFINITY) return rateRps;
  throw new RangeError(`the rate is ${rateRps}/s, but must be finite and at least 0`);
}

/** The knots: start and end of each piece, and the changes of the rate factor within pieces. */
function knotsOf(pieces: readonly Ramp[], rateFactors: readonly RateFactor[]): Float64Array {
  const ends = pieces.flatMap((piece) => [piece.fromMs, piece.toMs]);
  const within = rateFactors.filter(({ atMs }) =>
    pieces.some((piece) => piece.fromMs < atMs && atMs < piece.toMs),
  );
  const all = new Float64Array([...ends, ...within.map(({ atMs }) => atMs)]).sort();
  return all.filter((ms, i) => i === 0 || ms !== all[i - 1]);
}

function merge(phases: readonly Phase[]): { fromMs: number; toMs: number }[] {
  const merged: { fromMs: number; toMs: number }[] = [];
  for (const { fromMs, toMs } of phases) {
    const last = merged[merged.length - 1];
    if (last !== undefined && fromMs <= last.toMs) last.toMs = Math.max(last.toMs, toMs);
    else merged.push({ fromMs, toMs });
  }
  return merged;
}

/** A rate that changes linearly. */
interface Ramp {
  fromMs: number;
  toMs: number;
  fromRps: number;
  toRps: number;
}

/**
 * Turns measured mean rates into a plausible curve. Each interval becomes a slope with the same mean, so its number of
 * requests stays as measured.
 *
 * The slope is that between the neighbours, limited so that neither end lies beyond their means (van Leer's limiter
 * for finite volumes). So a linear rise stays linear, a sudden burst stays a jump, and the maximum rate does not
 * exceed that of the busiest interval.
 */
export function rampsOf(measured: readonly Background[]): Ramp[] {
  return measured.map(({ fromMs, toMs, rateRps }, i) => {
    const before = measured[i - 1];
    const after = measured[i + 1];
    const flat = { fromMs, toMs, fromRps: rateRps, toRps: rateRps };
    // The rate towards an interval that does not touch this one is unknown.
    if (before?.toMs !== fromMs || after?.fromMs !== toMs) return flat;
    const rise = rateRps - before.rateRps;
    const onward = after.rateRps - rateRps;
    if (rise * onward <= 0) return flat;
    const perMs = (rise + onward) / ((after.fromMs + after.toMs - before.fromMs - before.toMs) / 2);
    const halfMax = Math.min(Math.abs(rise), Math.abs(onward), (Math.abs(perMs) * (toMs - fromMs)) / 2);
    const halfChange = Math.sign(rise) * halfMax;
    return { fromMs, toMs, fromRps: rateRps - halfChange, toRps: rateRps + halfChange };
  });
}
