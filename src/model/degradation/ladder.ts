import { group, range } from "d3-array";
import type { TimelineSink } from "../measure/timeline.ts";

/** An additional reason to take a rung, beside the load of the part. */
interface RungTrigger {
  /** Index of the figure in the `figures` passed to `update`. */
  figure: number;
  on: number;
  off: number;
}

export interface RungParams {
  name: string;
  /** The rung is taken when the load is at or above this, and given back when it is below `off`. */
  on: number;
  off: number;
  /** Whether the rung depends on the load of the whole part, not only on the load that most rungs relieve. */
  wide?: boolean;
  /** Names the load that decides, if it comes through `follow`, not through `update`. */
  watches?: string | undefined;
  /**
   * The rung is also taken when one of these figures is at or above its `on`. It is given back only when all are below
   * their `off`.
   */
  also?: readonly RungTrigger[];
}

interface LadderParams {
  /** Name of the part in the timeline. */
  part: string;
  /** In the order in which features are given up. At most 31. */
  rungs: readonly RungParams[];
  /** Minimum time between two switches of a rung [ms]. */
  dwell: number;
  /** Minimum time between giving back two rungs, to see the effect on the load [ms]; default 0. */
  settle?: number;
}

export interface RungSwitch {
  atMs: number;
  rung: number;
  on: boolean;
}

/** Rungs that depend on the same load, as indices into all rungs. */
type Order = readonly number[];

const NO_FIGURES: readonly number[] = [];

/**
 * The features that a part gives up under load, in order. Each is a rung. To *take* a rung is to stop its feature, to
 * *give it back* is to resume it. A rung is taken when it is reached, whatever the rungs before it do. The rungs of one load
 * are given back in reverse order.
 *
 * Two thresholds (hysteresis) and a dwell time, in which a rung may not switch again, prevent flapping. When the load
 * jumps, several rungs may be taken at once. They are given back one by one, a settling time apart, so that the load
 * of each feature is seen before the next resumes.
 *
 * Operators may take any rung by hand. It is given back when neither operators nor the load need it any more.
 */
export class Ladder {
  readonly rungs: readonly RungParams[];
  readonly dwell: number;
  private readonly settle: number;
  private givenBackMs = Number.NEGATIVE_INFINITY;
  /** Switches that the load caused, in the order of time. */
  readonly history: RungSwitch[] = [];
  /** By the name of the watched load, or else by whether their rungs are wide. */
  private readonly orders: ReadonlyMap<string | boolean, Order>;
  /** Rungs that the load has taken: bit i stands for rung i. */
  private takenByLoad = 0;
  /** Rungs that are taken, by the load or by hand: bit i stands for rung i. */
  activeRungs = 0;
  /** By rung, including by hand: how often it was taken, and for how long until it was last given back [ms]. */
  readonly taken: Float64Array;
  private readonly lastedMs: Float64Array;

  private readonly part: string;
  private readonly switchedMs: Float64Array;
  private readonly takenAtMs: Float64Array;
  private readonly byHand: Uint8Array;
  private readonly sink: TimelineSink | undefined;

  /** @throws RangeError if the `off` of a rung is above its `on`. */
  constructor(params: LadderParams, sink?: TimelineSink) {
    for (const rung of params.rungs) {
      for (const { on, off } of [rung, ...(rung.also ?? [])])
        if (!(off <= on)) throw new RangeError(`degradation rule ${rung.name}: off ${off} is above on ${on}`);
    }
    const { length } = params.rungs;
    const loadOf = ({ watches, wide = false }: RungParams) => watches ?? wide;
    this.orders = group(range(length), (rung) => loadOf(params.rungs[rung]));
    this.part = params.part;
    this.rungs = params.rungs;
    this.dwell = params.dwell;
    this.settle = params.settle ?? 0;
    this.switchedMs = new Float64Array(length).fill(Number.NEGATIVE_INFINITY);
    this.taken = new Float64Array(length);
    this.lastedMs = new Float64Array(length);
    this.takenAtMs = new Float64Array(length);
    this.byHand = new Uint8Array(length);
    this.sink = sink;
  }

  active(rung: number): boolean {
    return (this.activeRungs & (1 << rung)) !== 0;
  }

  /** Number of the highest rung that is taken, by the load or by hand, counted from 1; 0 without a taken rung. */
  get highest(): number {
    return 32 - Math.clz32(this.activeRungs);
  }

  /** How long the rung has been taken, in total until nowMs [ms]. */
  heldMs(rung: number, nowMs: number): number {
    const current = this.active(rung) ? nowMs - this.takenAtMs[rung] : 0;
    return this.lastedMs[rung] + current;
  }

  /**
   * Takes and gives back rungs for the load at nowMs.
   *
   * @param metric the load for most rungs, such as a utilisation
   * @param figures the figures that the rungs' `also` refers to
   * @param wide the load for wide rungs
   */
  update(nowMs: number, metric: number, figures: ArrayLike<number> = NO_FIGURES, wide = metric): void {
    this.climb(this.orders.get(false), nowMs, metric, figures);
    this.climb(this.orders.get(true), nowMs, wide, figures);
  }

  /** Takes and gives back the rungs that watch a named load. */
  follow(watched: string, nowMs: number, load: number, figures: ArrayLike<number>): void {
    this.climb(this.orders.get(watched), nowMs, load, figures);
  }

  private climb(order: Order | undefined, nowMs: number, load: number, figures: ArrayLike<number>): void {
    if (order === undefined) return;
    for (const rung of order)
      if (
        !this.isTakenByLoad(rung) &&
        this.maySwitch(rung, nowMs) &&
        isReached(this.rungs[rung], load, figures)
      )
        this.switch(nowMs, rung, true);
    for (let place = order.length - 1; place >= 0; place--) {
      const rung = order[place];
      if (!this.isTakenByLoad(rung)) continue;
      if (!this.maySwitch(rung, nowMs) || nowMs - this.givenBackMs < this.settle) break;
      if (!isOver(this.rungs[rung], load, figures)) break;
      this.givenBackMs = nowMs;
      this.switch(nowMs, rung, false);
    }
  }

  private isTakenByLoad(rung: number): boolean {
    return (this.takenByLoad & (1 << rung)) !== 0;
  }

  /** An operator takes the rung, at any load. */
  take(nowMs: number, rung: number): void {
    this.byHand[rung] = this.byHand[rung] + 1;
    this.record(nowMs, rung, " by hand");
  }

  /** An operator no longer needs the rung: from now on, the load decides. */
  letGo(nowMs: number, rung: number): void {
    this.byHand[rung] = this.byHand[rung] - 1;
    this.record(nowMs, rung, " by hand");
  }

  private maySwitch(rung: number, nowMs: number): boolean {
    return nowMs - this.switchedMs[rung] >= this.dwell;
  }

  private switch(nowMs: number, rung: number, on: boolean): void {
    this.switchedMs[rung] = nowMs;
    this.takenByLoad ^= 1 << rung;
    this.history.push({ atMs: nowMs, rung, on });
    this.record(nowMs, rung, "");
  }

  /** Takes the rung if the load or an operator needs it, otherwise gives it back. */
  private record(nowMs: number, rung: number, suffix: string): void {
    const on = this.isTakenByLoad(rung) || this.byHand[rung] > 0;
    if (on === this.active(rung)) return;
    this.activeRungs ^= 1 << rung;
    if (on) {
      this.taken[rung] = this.taken[rung] + 1;
      this.takenAtMs[rung] = nowMs;
    } else {
      this.lastedMs[rung] = this.lastedMs[rung] + nowMs - this.takenAtMs[rung];
    }
    const { name } = this.rungs[rung];
    const state = on ? "up" : "back";
    const text = `${name} turned ${on ? "off" : "on again"}${suffix}`;
    this.sink?.({ atMs: nowMs, kind: "rung", part: this.part, text, rung: name, state });
  }
}

function isReached({ on, also }: RungParams, metric: number, figures: ArrayLike<number>): boolean {
  return metric >= on || (also?.some((trigger) => (figures[trigger.figure] ?? 0) >= trigger.on) ?? false);
}

function isOver({ off, also }: RungParams, metric: number, figures: ArrayLike<number>): boolean {
  return metric < off && (also?.every((trigger) => (figures[trigger.figure] ?? 0) < trigger.off) ?? true);
}
