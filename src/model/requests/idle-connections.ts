import type { RandomStream } from "../../kernel/random.ts";
import type { SetIndex } from "../base/numbers.ts";

/** A simulated access server that the users of a carrier may reach, with its probability. */
interface Lane {
  lane: number;
  /** Cumulative probability; the last is 1. */
  upTo: number;
  /** Number of real servers whose traffic it has. */
  speed: number;
}

/**
 * Connections between access servers and sets that are closed after an idle time. The next call between the two opens the
 * connection again. With Poisson calls of rate r, a call finds its connection closed after T with probability exp(-r T).
 *
 * The calling server is drawn at random.
 */
export class IdleConnections {
  /** Calls, and calls that had to open a connection first. */
  calls = 0;
  setUps = 0;

  private readonly after: number;
  private readonly lanes: readonly (readonly Lane[])[];
  private readonly sets: number;
  private readonly stream: RandomStream;
  /** By simulated server and set: when the connection was last in use [ms]. */
  private readonly usedMs: Float64Array;

  constructor(options: {
    /** Connections that are idle for longer are closed [ms]. */
    after: number;
    /** By carrier entry. */
    lanes: readonly (readonly Lane[])[];
    /** Sets of all regions. */
    sets: number;
    stream: RandomStream;
  }) {
    this.after = options.after;
    this.lanes = options.lanes;
    this.sets = options.sets;
    this.stream = options.stream;
    const lanes = 1 + Math.max(...options.lanes.flat().map(({ lane }) => lane));
    this.usedMs = new Float64Array(lanes * options.sets).fill(Number.NEGATIVE_INFINITY);
  }

  /** Uses the connection for a call to a set, now. Returns whether it had to be opened. */
  use(entry: number, set: SetIndex, nowMs: number): boolean {
    const choices = this.lanes[entry];
    const u = this.stream.uniform();
    let at = 0;
    while (at < choices.length - 1 && u >= choices[at].upTo) at++;
    const { lane, speed } = choices[at];
    const place = lane * this.sets + set;
    // A server with `speed` times a real one's traffic is idle for correspondingly less time.
    const isClosed = (nowMs - this.usedMs[place]) * speed > this.after;
    this.usedMs[place] = nowMs;
    this.calls++;
    if (isClosed) this.setUps++;
    return isClosed;
  }
}
