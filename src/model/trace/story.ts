import type { StepNumber } from "../base/numbers.ts";

/** One part of a request's path. */
export interface Hop {
  /** When it began and ended [ms since the scenario's start]; equal if it takes no time. */
  fromMs: number;
  toMs: number;
  /** Name of the part, as in the scenario and the result. */
  where: string;
  /** The event at this place, and its reason. */
  what: string;
}

/** How a request ended: with a full answer, a degraded answer, a busy page, or without a good answer in time. */
export const ENDINGS = ["full", "degraded", "refused", "failed"] as const;
export type Ending = (typeof ENDINGS)[number];

/** What happened to a request, from the first attempt to the answer that the user saw, and to the credit after it. */
export interface RequestTrace {
  step: string;
  region: string;
  /** Carrier entry of the region, and access type. */
  carrier: string;
  access: string;
  /** Set and number of the request's packet, or only the set with the scenario's own data; null without an order. */
  order: { set: string; packet?: number } | null;
  /** Names of the called sets, in order. */
  sets: string[];
  /** When the first attempt left the client, and when the user saw the result [ms]. */
  beganMs: number;
  endedMs: number;
  attempts: number;
  ending: Ending;
  /**
   * Content of a good answer (`OUTCOMES`), the refusing part (`REFUSERS`), or the reason of a failure (`FAILURES`).
   */
  because: string;
  /** In the order of recording, which is the order of time except for times that are computed in advance. */
  hops: Hop[];
}

/** Which stories to record. */
export interface TraceFilter {
  /** Number of the step. */
  step: StepNumber;
  /** Minimum time at which the first attempt leaves the client [ms]. */
  fromMs: number;
  /** Maximum number of stories: the first requests to begin. */
  count: number;
  accepts(story: RequestTrace): boolean;
}
