import type { RandomStream } from "../../kernel/random.ts";
import { FutureFigures } from "./future-figures.ts";
import { type ControlOf, NoControl } from "./overload-control.ts";

/**
 * DAGOR (Zhou et al., SoCC 2018), WeChat's overload control. Requests carry a priority, and the server rejects those
 * above its admission level. Once a window (a second or 2,000 requests), the mean queue wait decides whether the
 * server is overloaded. A histogram of the received priorities gives the new level. After an overload it admits (1 -
 * decrease) of the requests just admitted. Otherwise it admits increase x all received requests more.
 *
 * Callers that know the level do not send requests above it. The histogram therefore keeps the last known number for
 * each such priority. Otherwise the first good window would admit all of them at once. Each window without requests
 * raises the level by one.
 */
export class Dagor extends NoControl {
  override readonly levelMax: number;
  override level: number;
  override rejectShare = 0;

  private readonly params: ControlOf<"dagor">;
  /** Requests of the current window by priority, and of each priority in the window in which it last occurred. */
  private readonly received: Float64Array;
  private readonly lastSeen: Float64Array;
  private readonly waits = new FutureFigures();
  private count = 0;
  private admitted = 0;
  private windowEndMs: number;

  constructor(params: ControlOf<"dagor">) {
    super();
    const { window, users, levels = users, firstWindow = window } = params;
    this.params = params;
    this.levelMax = levels - 1;
    this.level = this.levelMax;
    this.received = new Float64Array(levels);
    this.lastSeen = new Float64Array(levels);
    this.windowEndMs = firstWindow;
  }

  override admit(nowMs: number, _stream: RandomStream, priority = 0): boolean {
    if (nowMs >= this.windowEndMs || this.count >= this.params.requests) this.closeWindow(nowMs);
    const counted = Math.min(priority, this.levelMax);
    this.received[counted] = this.received[counted] + 1;
    this.count++;
    if (counted > this.level) return false;
    this.admitted++;
    return true;
  }

  override observe(waitMs: number, startMs: number): void {
    this.waits.add(startMs, waitMs);
  }

  private closeWindow(nowMs: number): void {
    const { params, waits, received, lastSeen, count } = this;
    waits.takeUntil(nowMs);
    const overloaded = waits.count > 0 && waits.sum / waits.count > params.threshold;
    for (let priority = 0; priority <= this.levelMax; priority++) {
      const receivedNow = received[priority];
      if (priority <= this.level || receivedNow > 0) lastSeen[priority] = receivedNow;
    }
    if (overloaded) this.lower((1 - params.decrease) * this.admitted);
    else this.raise(this.admitted + params.increase * count);
    const emptyWindows = Math.max(0, Math.floor((nowMs - this.windowEndMs) / params.window));
    this.level = Math.min(this.levelMax, this.level + emptyWindows);
    received.fill(0);
    this.rejectShare = this.shareAbove();
    this.count = 0;
    this.admitted = 0;
    this.windowEndMs = nowMs + params.window;
  }

  /** Lowers the level until it admits at most `expected` requests. The most important priority is always admitted. */
  private lower(expected: number): void {
    let admitted = this.admitted;
    while (admitted > expected && this.level > 0) admitted -= this.lastSeen[this.level--];
  }

  /** Raises the level by at least one, until it admits `expected` requests. */
  private raise(expected: number): void {
    let admitted = this.admitted;
    do {
      if (this.level === this.levelMax) return;
      admitted += this.lastSeen[++this.level];
    } while (admitted < expected);
  }

  /** Share of the recent requests that are less important than the level. */
  private shareAbove(): number {
    let all = 0;
    let above = 0;
    for (let priority = 0; priority <= this.levelMax; priority++) {
      const seen = this.lastSeen[priority];
      all += seen;
      if (priority > this.level) above += seen;
    }
    return all > 0 ? above / all : 0;
  }
}
