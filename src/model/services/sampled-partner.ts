import type { FaultEffect } from "./fault-effect.ts";
import { Partner, type PartnerOptions } from "./partner.ts";
import { Feed, type FeedTerms } from "./sample/feed.ts";

/** A partner with limits at a coarse scale. Its limits get the real calls, and simulated calls only see their waits and refusals. */
export class SampledPartner extends Partner {
  protected override readonly usesLimits: boolean = false;
  /** Makes the real calls. */
  private readonly station: Partner;
  private readonly feed: Feed;
  /** How long the caller of the latest simulated call waits [ms]. */
  private patienceMs = Number.POSITIVE_INFINITY;

  /** @param each the calls that the limits get for a simulated one */
  constructor(options: PartnerOptions, terms: FeedTerms, each: number) {
    super(options);
    this.station = new Partner({ ...options, limits: this.limits });
    const arrive = (atMs: number) => this.station.call(atMs, atMs, this.patienceMs);
    this.feed = new Feed({ ...terms, each: [each], random: options.stream, arrive });
    this.limits.catchUp = (nowMs) => this.feed.catchUp(nowMs);
  }

  override call(nowMs: number, atMs: number, patienceMs = Number.POSITIVE_INFINITY, addsLoad = true): void {
    if (addsLoad) {
      this.patienceMs = patienceMs;
      this.feed.count(nowMs);
    } else this.feed.advance(nowMs);
    super.call(nowMs, atMs, patienceMs);
  }

  override impair(effect: FaultEffect, fromMs: number, untilMs?: number): void {
    super.impair(effect, fromMs, untilMs);
    this.station.impair(effect, fromMs, untilMs);
  }
}
