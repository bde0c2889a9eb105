import type { AccessServer } from "../access/access-server.ts";
import type { AnswerOutcome, CallEnding, Refuser, RequestSlot, StepNumber } from "../base/numbers.ts";

/** The request was not rejected: it failed. */
export const NOT_REFUSED = -1;

/** If an uplink delays a message for longer than this, it continues with an event of its own [ms]. */
export const FED_FORWARD_MAX_MS = 1;

/** The part of a request's path that is specific to its step. */
export interface StepWorkflow {
  /** Called when the access server has done its own work for a request, at `doneMs`. */
  entered(slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void;
  /** Called when the client reads the answer, at `atMs`. The slot is freed afterwards. */
  settled(slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void;
  /**
   * Called when a request ends at `atMs` without an answer: rejected by one of `REFUSERS`, or `NOT_REFUSED`. The slot is freed
   * afterwards.
   */
  ended?(slot: RequestSlot, atMs: number, refusedBy: Refuser): void;
  /**
   * Called when a user is told to come back later. Returns whether the user does so. Then the request continues in another slot.
   */
  comesBack?(slot: RequestSlot, atMs: number): boolean;
  /** Called when the next attempt leaves the client. Servers know of earlier attempts only what they have stored. */
  retried?(slot: RequestSlot): void;
  /**
   * Called when the user gives up an attempt. Work on it continues in its slot without a receiver. The request continues in
   * `next`.
   */
  left?(slot: RequestSlot, next: number): void;
}

/** Calls to services that a step needs before it continues: `ServiceCalls`. */
export interface NeededServices {
  isNeededBy(step: StepNumber): boolean;
  /** Calls the service that the step needs, when the access server has done its own work at `doneMs`. */
  call(slot: RequestSlot, server: AccessServer, doneMs: number): void;
  /** Handles a service's answer. The request may have ended before. */
  answered(slot: RequestSlot, tag: number, ending: CallEnding, degraded: boolean): void;
  /** Whether the answer to a request lacks an optional part from a service. */
  lacksAny(slot: RequestSlot): boolean;
}

/** Traffic that is processed late. It must catch up before other events at the carriers or the access layer. */
export interface Feed {
  catchUp(nowMs: number): void;
}
