/** What happens to packets that were not won in time. */
export type ReleasePace =
  /** They are kept, and the next shakes win them. */
  | { kind: "even" }
  /** At most `burst` are kept; others are never released. */
  | { kind: "tokenBucket"; burst: number }
  /** They are spread over the remaining time. */
  | { kind: "remaining" };

export interface ReleaseParams {
  /** Packets that this access server releases, while a window lasts [1/s]. */
  rateRps: number;
  /** When packets are released: the rounds, ascending and not overlapping. */
  windows: readonly { fromMs: number; toMs: number }[];
  /**
   * Part of a packet that is already due at the start, 0 to less than 1. It is random, so that servers do not release packets
   * simultaneously.
   */
  credit?: number;
}

/**
 * Paced release of packets by one access server: the first shake after a packet becomes due wins it. For any number of shakes,
 * the number of packets is limited to the integral of the rate over the rounds.
 *
 * Not modelled: a plan that reaches servers late.
 */
export interface Release {
  /** Number of packets released. */
  readonly given: number;
  /** Takes a packet for a shake at nowMs, if one is due. */
  take(nowMs: number): boolean;
  /** Whether a packet is due at nowMs; false outside the rounds. Calls must be in the order of time. */
  isDue(nowMs: number): boolean;
  /** Sets a factor on the rate from `nowMs` on: 0 for lost servers, above 1 for servers that replace lost ones. */
  speedUp(times: number, nowMs: number): void;
}
