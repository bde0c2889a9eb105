import type { Simulation } from "../../kernel/simulation.ts";
import { furtherRounds } from "../../scenario/places/tcp.ts";
import { NEVER } from "../base/never.ts";
import type { Path } from "../network/paths.ts";
import { meanRoundMs } from "../network/retransmission.ts";
import { LossPace } from "./loss-pace.ts";

/** Time until a stream tries again if its line takes nothing [ms]. */
export const RETRY_MS = 10;

/** In place of a region: the stream crosses no line now. */
export const NO_REGION = -1;

/** The lines from a region to the others, as streams use them. */
export interface StreamLines {
  /**
   * Puts a piece of at most `bytes` on the path to a region, and reports its progress to the stream: `took`, then `passed` or `returned`.
   * Returns when the next piece may follow; Infinity if the line took nothing [ms].
   */
  carry(stream: Stream, to: number, bytes: number): number;
}

interface StreamOptions {
  sim: Simulation;
  path: Path;
  /** Size of each message [bytes]. */
  bytes: number;
  lines: StreamLines;
  /** With TCP: whether the messages share one connection, whose rate a loss limits, or have as many as they need. */
  connections: "one" | "many" | undefined;
  /** The region of the receiver, or `NO_REGION`. */
  destination: () => number;
  /** Called for each message, in order, when the time of its arrival is known; Infinity: never. On a detour, it may just have passed. */
  arrives: (atMs: number) => void;
}

/**
 * Sends messages of one size in order, such as the writes of a log. They wait at the sender while the path is cut or a line is busy. They
 * travel in pieces, so that a large message leaves room on the line for others.
 */
export class Stream {
  /** Only for one TCP connection. */
  readonly pace: LossPace | undefined;
  private readonly options: StreamOptions;
  private readonly bytes: number;
  private readonly resumeHandler: number;
  private isPaused = false;
  /** Bytes that wait at the sender, that have not passed their last line, and that have passed of the oldest message. */
  private waitingBytes = 0;
  private underWayBytes = 0;
  private passedBytes = 0;
  /** Limit on `underWayBytes`, like TCP's window. It keeps the backlog of a detour's second line at the sender. */
  private windowBytes = 1;
  /** When the line can take the next piece, and when the last message arrives [ms]. */
  private freeMs = -0;
  private lastMs = -0;

  constructor(options: StreamOptions) {
    this.options = options;
    this.pace = options.connections === "one" ? new LossPace() : undefined;
    this.bytes = Math.max(1, Math.round(options.bytes));
    this.resumeHandler = options.sim.register(() => {
      this.isPaused = false;
      this.send();
    }, "stream goes on");
  }

  /** Whether all messages have left the sender. */
  get isCaughtUp(): boolean {
    return this.waitingBytes === 0;
  }

  /** Adds a message, now. */
  add(): void {
    this.waitingBytes += this.bytes;
    this.send();
  }

  /** The delay of a large message by its further rounds under loss, if it has its own connection [ms]. */
  roundsMs(loss: number, roundTripMs: number): number {
    return this.options.connections === "many" && loss < 1
      ? furtherRounds(this.bytes, loss) * meanRoundMs(loss, roundTripMs)
      : 0;
  }

  /** The first line has taken a piece. */
  took(bytes: number): void {
    this.waitingBytes -= bytes;
    this.underWayBytes += bytes;
  }

  /** Bytes have passed their last line, as if they had left the sender at `leftMs` and met no queue. */
  passed(bytes: number, leftMs: number): void {
    const { path, arrives } = this.options;
    this.underWayBytes -= bytes;
    for (this.passedBytes += bytes; this.passedBytes >= this.bytes; this.passedBytes -= this.bytes) {
      this.lastMs = Math.max(this.lastMs, path.arrivalMs(leftMs));
      arrives(this.lastMs);
    }
  }

  /** The second line of a detour is cut, so these bytes have to be sent again. */
  returned(bytes: number): void {
    this.underWayBytes -= bytes;
    this.waitingBytes += bytes;
  }

  /** Goes on after news from a detour, with a new window [bytes]. */
  resume(windowBytes: number): void {
    this.windowBytes = Math.max(1, windowBytes);
    this.send();
  }

  private send(): void {
    const { sim, path, lines, destination } = this.options;
    while (!this.isPaused && this.waitingBytes > 0 && this.underWayBytes < this.windowBytes) {
      const leaveMs = path.leaveMs(Math.max(sim.now, this.freeMs));
      if (leaveMs > sim.now) {
        this.isPaused = true;
        if (leaveMs < NEVER) sim.post(leaveMs, this.resumeHandler);
        return;
      }
      const bytes = this.waitingBytes % this.bytes || this.bytes;
      const to = destination();
      if (to === NO_REGION) {
        this.took(bytes);
        this.passed(bytes, sim.now);
      } else {
        const nextMs = lines.carry(this, to, bytes);
        this.freeMs = nextMs === NEVER ? sim.now + RETRY_MS : nextMs;
      }
    }
  }
}
