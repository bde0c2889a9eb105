import type { Simulation } from "../../kernel/simulation.ts";
import type { Path } from "../network/paths.ts";

const NEVER = Number.POSITIVE_INFINITY;

/** Time until a stream tries again if its line takes nothing [ms]. */
const RETRY_MS = 10;

interface StreamOptions {
  sim: Simulation;
  path: Path;
  /** The primary's log, and the list to which the stream adds the arrival of each write [ms]. */
  commitMs: readonly number[];
  arrivalMs: number[];
  /** Puts a write on the line to another region. Returns when its last bit has left, or Infinity [ms]. */
  transmit: (() => number) | undefined;
  /** Called when the arrival of a write is known. */
  sent: ((write: number) => void) | undefined;
}

/** Sends a primary's log to one replica, one write after another. Writes wait in the log while the path is cut or the line is busy. */
export class Stream {
  private readonly options: StreamOptions;
  private readonly resumeHandler: number;
  private isPaused = false;
  /** When the line can take the next write, and when the last one arrives [ms]. */
  private freeMs = -0;
  private lastMs = -0;

  constructor(options: StreamOptions) {
    this.options = options;
    this.resumeHandler = options.sim.register(() => {
      this.isPaused = false;
      this.send();
    }, "replication goes on");
  }

  send(): void {
    const { sim, path, commitMs, arrivalMs, transmit, sent } = this.options;
    while (!this.isPaused && arrivalMs.length < commitMs.length) {
      const leaveMs = path.leaveMs(Math.max(sim.now, this.freeMs));
      if (leaveMs > sim.now) {
        this.isPaused = true;
        if (leaveMs < NEVER) sim.post(leaveMs, this.resumeHandler);
        return;
      }
      const leftMs = transmit === undefined ? sim.now : transmit();
      this.freeMs = leftMs === NEVER ? sim.now + RETRY_MS : leftMs;
      if (leftMs === NEVER) continue;
      this.lastMs = Math.max(this.lastMs, path.arrivalMs(leftMs));
      arrivalMs.push(this.lastMs);
      sent?.(arrivalMs.length - 1);
    }
  }
}
