import type { Release, ReleasePace, ReleaseParams } from "./release.ts";

/** Total time of the rounds so far, without the pauses between them. It passes faster when packets are released faster. */
class OpenTime {
  /** Total length of all rounds at the current speed [ms]. */
  wholeMs: number;

  private readonly fromMs: Float64Array;
  private readonly toMs: Float64Array;
  private window = 0;
  /** Length of the finished rounds [ms]. */
  private overMs = 0;
  private times = 1;

  /** @param windows ascending, not overlapping [ms] */
  constructor(windows: readonly { fromMs: number; toMs: number }[]) {
    this.fromMs = Float64Array.from(windows, (window) => window.fromMs);
    this.toMs = Float64Array.from(windows, (window) => window.toMs);
    this.wholeMs = windows.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  }

  /** Time of the rounds until `nowMs`; NaN outside a round. Calls must be in the order of time. */
  at(nowMs: number): number {
    const { fromMs, toMs } = this;
    while (this.window < toMs.length && nowMs >= toMs[this.window]) {
      this.overMs += (toMs[this.window] - fromMs[this.window]) * this.times;
      this.window++;
    }
    const from = fromMs[this.window];
    return from !== undefined && nowMs >= from ? this.overMs + (nowMs - from) * this.times : Number.NaN;
  }

  /** Changes the speed from `nowMs` on. Returns the time of the rounds until then [ms]. */
  speedUp(times: number, nowMs: number): number {
    const openMs = this.at(nowMs);
    if (openMs >= 0) {
      this.overMs = openMs;
      this.fromMs[this.window] = nowMs;
    }
    this.times = times;
    this.wholeMs = this.overMs;
    for (let i = this.window; i < this.toMs.length; i++)
      this.wholeMs += (this.toMs[i] - this.fromMs[i]) * times;
    return this.overMs;
  }
}

/**
 * Spreads the remaining packets evenly over the remaining time of the rounds: after each packet the next is due in (time left) /
 * (packets left). If shakes never pause, this is the steady rate. If a packet is won late, all later ones come slightly sooner.
 */
class RemainingRelease implements Release {
  given = 0;

  private readonly ratePerMs: number;
  private readonly credit: number;
  private readonly open: OpenTime;
  /** When the next packet is due, in time of the rounds [ms]. */
  private dueMs: number;

  constructor({ rateRps, windows, credit = 0 }: ReleaseParams) {
    if (!(rateRps >= 0) || !(credit >= 0 && credit < 1)) {
      throw new RangeError(`release: a rate of ${rateRps}/s with a credit of ${credit} is not possible`);
    }
    this.open = new OpenTime(windows);
    this.ratePerMs = rateRps / 1000;
    this.credit = credit;
    this.dueMs = ((1 - credit) * 1000) / rateRps;
  }

  take(nowMs: number): boolean {
    if (!this.isDue(nowMs)) return false;
    this.given++;
    this.planNext(this.open.at(nowMs));
    return true;
  }

  speedUp(times: number, nowMs: number): void {
    this.planNext(this.open.speedUp(times, nowMs));
  }

  isDue(nowMs: number): boolean {
    return this.open.at(nowMs) >= this.dueMs;
  }

  private planNext(openMs: number): void {
    const { wholeMs } = this.open;
    const left = this.credit + this.ratePerMs * wholeMs - this.given;
    const leftMs = wholeMs - openMs;
    this.dueMs = left > 0 && leftMs > 0 ? openMs + leftMs / left : Number.POSITIVE_INFINITY;
  }
}

/**
 * Packets become due at a steady rate, but at most `burst` of them are kept; others are never released. So any period of the
 * rounds gets at most burst + rate x time. For Poisson shakes, the share that finds no packet is the loss of M/D/1/K with K =
 * burst.
 */
class BucketRelease implements Release {
  given = 0;

  private readonly ratePerMs: number;
  private readonly burst: number;
  private readonly open: OpenTime;
  private due: number;
  /** Time of the rounds when `due` was computed [ms]. */
  private reckonedMs = 0;

  constructor({ rateRps, windows, credit = 0 }: ReleaseParams, burst: number) {
    if (!(rateRps >= 0) || !(credit >= 0 && credit < 1) || !(burst >= 1)) {
      throw new RangeError(`release: a rate of ${rateRps}/s, ${burst} kept, with a credit of ${credit}`);
    }
    this.ratePerMs = rateRps / 1000;
    this.burst = burst;
    this.open = new OpenTime(windows);
    this.due = credit;
  }

  take(nowMs: number): boolean {
    if (!this.isDue(nowMs)) return false;
    this.given++;
    this.due--;
    return true;
  }

  speedUp(times: number, nowMs: number): void {
    this.open.speedUp(times, nowMs);
  }

  isDue(nowMs: number): boolean {
    const openMs = this.open.at(nowMs);
    if (!(openMs >= 0)) return false;
    this.due = Math.min(this.burst, this.due + (openMs - this.reckonedMs) * this.ratePerMs);
    this.reckonedMs = openMs;
    // `due` is a sum of fractions, and may be too small by a rounding error.
    return this.due >= 1 - ROUNDING;
  }
}

const ROUNDING = 1e-9;

/**
 * Packets become due at a steady rate during the rounds, and the next shakes win them. The number released does not depend on the
 * number of shakes, as long as there are any: it is the integral of the rate, to within one packet. Packets that are not won are
 * kept for the next shakes.
 */
class EvenRelease implements Release {
  given = 0;

  private readonly planRatePerMs: number;
  private ratePerMs: number;
  private readonly fromMs: Float64Array;
  private readonly toMs: Float64Array;
  private window = 0;
  /** Packets due at the start of the current window. A new window starts when the rate changes. */
  private due: number;
  /** No packet is due before this time [ms]. Most calls need only this check. */
  private notBeforeMs = -0;

  constructor(params: ReleaseParams) {
    const { rateRps, windows, credit = 0 } = params;
    if (!(rateRps >= 0) || !(credit >= 0 && credit < 1)) {
      throw new RangeError(`release: a rate of ${rateRps}/s with a credit of ${credit} is not possible`);
    }
    this.planRatePerMs = rateRps / 1000;
    this.ratePerMs = this.planRatePerMs;
    this.fromMs = Float64Array.from(windows, (window) => window.fromMs);
    this.toMs = Float64Array.from(windows, (window) => window.toMs);
    this.due = credit;
  }

  take(nowMs: number): boolean {
    if (!this.isDue(nowMs)) return false;
    this.given++;
    return true;
  }

  isDue(nowMs: number): boolean {
    return nowMs >= this.notBeforeMs && this.isDueNow(nowMs);
  }

  speedUp(times: number, nowMs: number): void {
    this.leaveWindows(nowMs);
    const sinceMs = nowMs - (this.fromMs[this.window] ?? nowMs);
    if (sinceMs > 0) {
      this.due += sinceMs * this.ratePerMs;
      this.fromMs[this.window] = nowMs;
    }
    this.ratePerMs = this.planRatePerMs * times;
    this.notBeforeMs = 0;
  }

  private isDueNow(nowMs: number): boolean {
    this.leaveWindows(nowMs);
    if (this.window === this.toMs.length) {
      this.notBeforeMs = Number.POSITIVE_INFINITY;
      return false;
    }
    const fromMs = this.fromMs[this.window];
    if (nowMs >= fromMs && this.due + (nowMs - fromMs) * this.ratePerMs >= this.given + 1) return true;
    // Slightly early, so that rounding cannot make it late.
    const waitMs = ((this.given + 1 - this.due) / this.ratePerMs) * (1 - 1e-9);
    this.notBeforeMs = Math.min(fromMs + Math.max(0, waitMs), this.toMs[this.window]);
    return false;
  }

  /** Closes the windows that are over at nowMs. */
  private leaveWindows(nowMs: number): void {
    while (this.window < this.toMs.length && nowMs >= this.toMs[this.window]) {
      const lengthMs = this.toMs[this.window] - this.fromMs[this.window];
      this.due += lengthMs * this.ratePerMs;
      this.window++;
    }
  }
}

/** @throws RangeError for an impossible rate, credit or bucket */
export function createRelease(params: ReleaseParams, pace: ReleasePace = { kind: "even" }): Release {
  switch (pace.kind) {
    case "even":
      return new EvenRelease(params);
    case "tokenBucket":
      return new BucketRelease(params, pace.burst);
    case "remaining":
      return new RemainingRelease(params);
  }
}
