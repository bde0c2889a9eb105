import type { Span } from "../../result/span.ts";

/** How a fault degrades a part of the network that still works. */
export interface Impairment {
  /** Share of the capacity that is available, > 0 to 1. */
  capacityShare: number;
  /** Additional round trip time [ms]. */
  extraRttMs: number;
  /** Share of messages lost in addition to the part's normal losses, 0..1. */
  extraLoss: number;
}

/** The current impairments of a part. Capacities are multiplied, delays are added, and losses are independent. */
export class Impairments {
  capacityShare = 1;
  extraRttMs = 0;
  /** Share of the messages that no impairment loses. */
  survival = 1;

  private active: Impairment[] = [];

  add(impairment: Impairment): void {
    const { capacityShare, extraRttMs, extraLoss } = impairment;
    if (!(capacityShare > 0 && capacityShare <= 1 && extraRttMs >= 0 && extraLoss >= 0 && extraLoss <= 1)) {
      throw new RangeError("impairment: shares must be within 0 and 1, and capacityShare above 0");
    }
    this.active.push(impairment);
    this.combine();
  }

  /** Removes an impairment. It must be the object that was passed to `add`. */
  remove(impairment: Impairment): void {
    const index = this.active.indexOf(impairment);
    if (index >= 0) this.active.splice(index, 1);
    this.combine();
  }

  private combine(): void {
    this.capacityShare = this.active.reduce((product, impairment) => product * impairment.capacityShare, 1);
    this.extraRttMs = this.active.reduce((sum, impairment) => sum + impairment.extraRttMs, 0);
    this.survival = this.active.reduce((product, impairment) => product * (1 - impairment.extraLoss), 1);
  }
}

/** An impairment that is known before the run. */
export interface ImpairedPeriod extends Span {
  readonly impairment: Impairment;
}

/** Combines the impairments whose periods include a time. */
export function impairmentsAt(periods: readonly ImpairedPeriod[], atMs: number): Impairments {
  const impairments = new Impairments();
  for (const { fromMs, toMs, impairment } of periods)
    if (fromMs <= atMs && atMs < toMs) impairments.add(impairment);
  return impairments;
}
