import type { RandomStream } from "../../kernel/random.ts";
import type { StepNumber } from "../base/numbers.ts";
import { type ControlOf, NoControl } from "./overload-control.ts";

/**
 * Number of windows that are kept, a power of two. Waits are reported in advance, but never further ahead than the
 * queue is long.
 */
const WINDOWS = 64;

/**
 * Rejection by queue wait, as in WeChat's RPC layer (PhxRPC, hsha_server.cpp). Once a window, the mean wait of the
 * requests whose service began in it is compared with a threshold. Above it the rejected share grows by a step,
 * otherwise it falls by a step. A window without requests counts as a window without waits.
 *
 * If requests have priorities, the least important are rejected first, but no more in total than without priorities.
 * (PhxRPC itself ignores priorities; the services above it tell it which requests to keep.)
 *
 * Windows are closed when the next request arrives. This needs no event, and no random number unless requests are
 * rejected. Not modelled: the separate queue for replies, which PhxRPC includes in its mean.
 */
export class QueueWaitControl extends NoControl {
  override rejectShare = -0;
  override readonly levelMax: number;
  /** Always levelMax: callers learn no level, so this server rejects their requests itself. */
  override readonly level: number;

  private readonly threshold: number;
  private readonly window: number;
  private readonly step: StepNumber;
  private readonly max: number;
  private readonly sumMs = new Float64Array(WINDOWS);
  private readonly counts = new Int32Array(WINDOWS);
  private windowEndMs: number;
  /** Sum and number of the waits whose service begins in the current window. The ring holds those of later windows. */
  private nowSumMs = -0;
  private nowCount = 0;
  /** By priority: recent requests, and the share of requests that is currently rejected. */
  private readonly received: Float64Array;
  private readonly rejectedShare: Float64Array;
  /** Index of the current window in the ring. */
  private current = 0;

  constructor({ threshold, window, step, max, levels = 1, firstWindow = window }: ControlOf<"queueWait">) {
    super();
    this.threshold = threshold;
    this.window = window;
    this.step = step;
    this.max = max;
    this.windowEndMs = firstWindow;
    this.levelMax = levels - 1;
    this.level = this.levelMax;
    this.received = new Float64Array(levels);
    this.rejectedShare = new Float64Array(levels);
  }

  override admit(nowMs: number, stream: RandomStream, priority = 0): boolean {
    if (nowMs >= this.windowEndMs)
      this.closeWindows(1 + Math.floor((nowMs - this.windowEndMs) / this.window));
    this.received[priority] = this.received[priority] + 1;
    if (this.rejectShare <= 0) return true;
    const rejectedShare = this.rejectedShare[priority];
    return rejectedShare <= 0 || stream.uniform() >= rejectedShare;
  }

  override observe(waitMs: number, startMs: number): void {
    if (startMs < this.windowEndMs) {
      this.nowSumMs += waitMs;
      this.nowCount++;
      return;
    }
    const ahead = Math.min(WINDOWS - 1, 1 + Math.floor((startMs - this.windowEndMs) / this.window));
    const window = (this.current + ahead) & (WINDOWS - 1);
    this.sumMs[window] = this.sumMs[window] + waitMs;
    this.counts[window] = this.counts[window] + 1;
  }

  private closeWindows(passed: number): void {
    this.windowEndMs += passed * this.window;
    for (let i = Math.min(passed, WINDOWS); i > 0; i--) this.closeWindow();
    // After a pause longer than the ring, all further windows were empty.
    if (passed > WINDOWS) this.rejectShare = Math.max(0, this.rejectShare - (passed - WINDOWS) * this.step);
    this.spreadRejections();
  }

  /** Rejects the least important of the recent requests first. */
  private spreadRejections(): void {
    const { received, rejectedShare } = this;
    let recent = 0;
    for (let priority = this.levelMax; priority >= 0; priority--) recent += received[priority];
    let toReject = this.rejectShare * recent;
    for (let priority = this.levelMax; priority >= 0; priority--) {
      const count = received[priority];
      // A priority without recent requests is admitted, because a single request is no load.
      rejectedShare[priority] = count > 0 ? Math.min(1, toReject / count) : 0;
      toReject -= Math.min(toReject, count);
      // Windows with few requests say little, so earlier windows count, too, each half as much as the next.
      received[priority] = count / 2;
    }
  }

  private closeWindow(): void {
    const meanMs = this.nowCount > 0 ? this.nowSumMs / this.nowCount : 0;
    this.rejectShare =
      meanMs > this.threshold
        ? Math.min(this.max, this.rejectShare + this.step)
        : Math.max(0, this.rejectShare - this.step);
    // Steps of 0.05 do not add up to exactly 0 again.
    if (this.rejectShare < this.step / 1024) this.rejectShare = 0;
    this.current = (this.current + 1) & (WINDOWS - 1);
    this.nowSumMs = this.sumMs[this.current];
    this.nowCount = this.counts[this.current];
    this.sumMs[this.current] = 0;
    this.counts[this.current] = 0;
  }
}
