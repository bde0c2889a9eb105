import { type ControlOf, NoControl } from "./overload-control.ts";

/**
 * Admits a fixed rate and bursts of limited size. A request that finds no token is rejected. Under Poisson arrivals the
 * rejected share is the loss of M/D/1/K with K = burst.
 */
export class TokenBucket extends NoControl {
  private readonly fullRatePerMs: number;
  private ratePerMs: number;
  private readonly burst: number;
  private tokens: number;
  private filledMs = 0;

  constructor({ rate, burst }: ControlOf<"tokenBucket">) {
    super();
    this.fullRatePerMs = rate / 1000;
    this.ratePerMs = this.fullRatePerMs;
    this.burst = burst;
    this.tokens = burst;
  }

  keep(share: number): void {
    this.ratePerMs = share * this.fullRatePerMs;
  }

  /** The share of the tokens that was missing after the latest request. */
  get spentShare(): number {
    return 1 - this.tokens / this.burst;
  }

  override admit(nowMs: number): boolean {
    this.tokens = Math.min(this.burst, this.tokens + (nowMs - this.filledMs) * this.ratePerMs);
    this.filledMs = nowMs;
    // Tokens are sums of fractions, so a full token may be slightly below 1.
    if (this.tokens < 1 - ROUNDING) return false;
    this.tokens -= 1;
    return true;
  }
}

const ROUNDING = 1e-9;
