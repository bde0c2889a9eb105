import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import type { BlockingWorkers } from "../access/blocking-workers.ts";
import type {
  AnswerDetail,
  AnswerKind,
  AnswerOutcome,
  FailureReason,
  Refuser,
  RequestSlot,
} from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { SetRequests } from "../measure/set-requests.ts";
import {
  COLUMN_DEGRADED,
  COLUMN_FULL,
  FAILED_ACCESS,
  FAILED_CARRIER,
  FAILED_LAPSED,
  FAILED_TIMEOUT,
  type RequestCounts,
  TOLD_LATER,
} from "../measure/step-counts.ts";
import type { Tallies } from "../measure/tallies.ts";
import type { Attempts } from "./attempts.ts";
import { BUSY_PAGE, DEGRADED_ANSWER, DroppedAnswers, ERROR_PAGE, FULL_ANSWER } from "./dropped-answers.ts";
import type { JourneyOptions, Travellers } from "./journey-options.ts";
import { type NeededServices, NOT_REFUSED } from "./step-workflow.ts";
import type { StepWorkflows } from "./step-workflows.ts";

/** The members of `Journey` that the way back needs. */
interface OutwardJourney {
  readonly attempts: Attempts;
  readonly steps: StepWorkflows;
  readonly workers: BlockingWorkers | undefined;
  readonly services: NeededServices | undefined;
  readonly travellers: Travellers | undefined;
  entryOf(slot: RequestSlot): CarrierEntry;
  isCounted(slot: RequestSlot): boolean;
  countsOf(slot: RequestSlot): RequestCounts;
  catchUp(): void;
}

/**
 * The last stage of a `Journey`: the way back from the access server through the carrier to the client. The work on an attempt
 * ends with one call of `answer`, `refuse`, `fail` or `abandon`. A response leaves the access server at `leaveMs`. If it is lost or
 * too late, `Attempts` decides whether the client retries.
 */
export class Responses {
  /** Good responses to users who were told to come back later, and did. */
  answeredLater = 0;
  /** Only if a fault hits a set. */
  setRequests: SetRequests | undefined;
  private readonly journey: OutwardJourney;
  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly access: AccessLayer;
  private readonly attempts: Attempts;
  private readonly steps: StepWorkflows;
  private readonly tallies: Tallies;
  private readonly downBytes: readonly number[];
  private readonly stream: RandomStream;
  private readonly dropped: DroppedAnswers;

  constructor(options: JourneyOptions, journey: OutwardJourney) {
    this.journey = journey;
    this.sim = options.sim;
    this.requests = options.requests;
    this.access = options.access;
    this.attempts = journey.attempts;
    this.steps = journey.steps;
    this.tallies = options.tallies;
    this.downBytes = options.downBytes;
    this.stream = options.stream;
    this.dropped = new DroppedAnswers(this.sim, (slot, kind, detail, leaveMs) =>
      this.resend(slot, kind, detail, leaveMs),
    );
  }

  /**
   * Sends a good response, which ends the request if it arrives in time.
   *
   * @param degraded whether an optional part is missing
   */
  answer(slot: RequestSlot, nowMs: number, leaveMs: number, degraded: boolean, outcome: AnswerOutcome): void {
    const { journey, requests } = this;
    if (!this.endWork(slot, leaveMs)) return;
    const step = requests.step(slot);
    const readMs = this.sendToClient(slot, nowMs, leaveMs, degraded ? DEGRADED_ANSWER : FULL_ANSWER, outcome);
    if (readMs === Number.POSITIVE_INFINITY) return;
    if (journey.isCounted(slot)) {
      const tally = this.tallies.answersTo(step, requests.entry(slot));
      const isBack = requests.isBack(slot);
      const column = degraded || isBack || journey.services?.lacksAny(slot) ? COLUMN_DEGRADED : COLUMN_FULL;
      const serviceMs = leaveMs - requests.enteredMs(slot);
      const firstMs = requests.firstMs(slot);
      tally.answered(column, outcome, firstMs, readMs, serviceMs);
      this.setRequests?.count(slot, false);
      if (requests.attempts(slot) > 1) tally.triedAgain(firstMs);
      if (isBack) {
        this.answeredLater++;
        journey.countsOf(slot).askedBefore(step, column, firstMs, requests.askedMs(slot));
      }
    }
    this.steps.settled(step, slot, outcome, readMs);
    requests.free(slot);
  }

  /** Tells the client that its request is refused. If the response says "later", WeChat's client does not retry at once. */
  refuse(slot: RequestSlot, nowMs: number, leaveMs: number, refuser: Refuser): void {
    const { journey, requests } = this;
    if (!this.endWork(slot, leaveMs)) return;
    const readMs = this.sendToClient(slot, nowMs, leaveMs, BUSY_PAGE, refuser);
    if (readMs === Number.POSITIVE_INFINITY) return;
    const step = requests.step(slot);
    if (refuser !== TOLD_LATER) {
      if (this.attempts.triesAgainWhenBusy(slot)) {
        this.attempts.again(slot, readMs, true);
        return;
      }
    } else if (step >= FIRST_OWN && this.attempts.triesAgain(slot)) {
      // The database is unavailable, which is an error for clients of own requests, as in `fail`.
      this.attempts.again(slot, readMs);
      return;
    } else if (this.steps.comesBack(step, slot, readMs)) {
      requests.free(slot);
      return;
    }
    if (journey.isCounted(slot))
      journey.countsOf(slot).refused(step, refuser, requests.askedMs(slot), readMs);
    this.endRequest(slot, readMs, refuser);
  }

  /** Sends an error. WeChat's client shows it. Clients of own requests retry, unless the error is permanent. */
  fail(slot: RequestSlot, nowMs: number, leaveMs: number, reason: FailureReason): void {
    if (!this.endWork(slot, leaveMs)) return;
    const readMs = this.sendToClient(slot, nowMs, leaveMs, ERROR_PAGE, reason);
    if (readMs === Number.POSITIVE_INFINITY) return;
    const isRetryable = this.requests.step(slot) >= FIRST_OWN && reason !== FAILED_LAPSED;
    if (isRetryable && this.attempts.triesAgain(slot)) this.attempts.again(slot, readMs);
    else this.endAsFailed(slot, reason, readMs);
  }

  /** Ends the work on an attempt without a response, because its client has timed out by `atMs`. */
  abandon(slot: RequestSlot, atMs = this.sim.now): void {
    if (this.endWork(slot, atMs)) this.attempts.unanswered(slot, FAILED_TIMEOUT);
  }

  /**
   * Ends the access server's work on an attempt at `leaveMs`, and returns whether server and client are still connected. If the client
   * has timed out, or the server has crashed or is isolated, the attempt ends here.
   */
  private endWork(slot: RequestSlot, leaveMs: number): boolean {
    const { requests, access } = this;
    this.journey.workers?.finish(slot, leaveMs);
    if (requests.isLeft(slot)) {
      requests.free(slot);
      return false;
    }
    // A response that is sent again has its `leaveMs` in the past.
    const isLost =
      access.hasOutages &&
      access.losesResponse(slot, requests.enteredMs(slot), Math.max(leaveMs, this.sim.now));
    if (isLost) this.attempts.unanswered(slot, FAILED_ACCESS);
    return !isLost;
  }

  /**
   * Sends a response through the carrier, and returns when the client reads it [ms]. A response that is lost or too late goes to
   * `handleMissedResponse`, and the result is Infinity.
   */
  private sendToClient(
    slot: RequestSlot,
    nowMs: number,
    leaveMs: number,
    kind: AnswerKind,
    detail: AnswerDetail,
  ): number {
    const { journey, requests } = this;
    const entry = journey.entryOf(slot);
    const airPath = requests.airPath(slot);
    const bytes = this.downBytes[requests.step(slot)];
    // A response that is sent again keeps its first `leaveMs`, which is in the past.
    const aheadMs = Math.max(0, leaveMs - nowMs);
    let readMs = entry.sendResponse(nowMs, airPath, bytes, this.stream, aheadMs);
    if (journey.travellers !== undefined) readMs += journey.travellers.delayMs(slot);
    if (readMs <= this.attempts.deadlineMs(slot) && readMs < Number.POSITIVE_INFINITY) return readMs;
    this.handleMissedResponse(slot, readMs, leaveMs, kind, detail);
    return Number.POSITIVE_INFINITY;
  }

  /** Handles a response that reaches the client too late, at `readMs`. Infinity means that it was dropped, and TCP may send it again. */
  handleMissedResponse(
    slot: RequestSlot,
    readMs: number,
    leaveMs: number,
    kind: AnswerKind,
    detail: AnswerDetail,
  ): void {
    const isDropped = readMs === Number.POSITIVE_INFINITY;
    const resendMs = isDropped
      ? this.journey.entryOf(slot).tcpResendMs(this.requests.airPath(slot), leaveMs, this.sim.now)
      : Number.POSITIVE_INFINITY;
    if (resendMs < this.attempts.deadlineMs(slot)) {
      // Calls that are still open must not answer the request a second time.
      this.requests.renew(slot);
      this.dropped.hold(resendMs, slot, kind, detail, leaveMs);
    } else this.attempts.unanswered(slot, isDropped ? FAILED_CARRIER : FAILED_TIMEOUT);
  }

  private resend(slot: RequestSlot, kind: AnswerKind, detail: AnswerDetail, leaveMs: number): void {
    const nowMs = this.sim.now;
    this.journey.catchUp();
    if (kind === BUSY_PAGE) this.refuse(slot, nowMs, leaveMs, detail as Refuser);
    else if (kind === ERROR_PAGE) this.fail(slot, nowMs, leaveMs, detail as FailureReason);
    else this.answer(slot, nowMs, leaveMs, kind === DEGRADED_ANSWER, detail as AnswerOutcome);
  }

  /** Ends a request whose last attempt has failed. Its client knows at `atMs`. */
  endAsFailed(slot: RequestSlot, reason: FailureReason, atMs: number): void {
    const { journey, requests } = this;
    if (journey.isCounted(slot))
      journey.countsOf(slot).failed(requests.step(slot), reason, requests.askedMs(slot), atMs);
    this.endRequest(slot, atMs, NOT_REFUSED);
  }

  private endRequest(slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    if (this.journey.isCounted(slot)) this.setRequests?.count(slot, true);
    this.steps.ended(this.requests.step(slot), slot, atMs, refusedBy);
    this.requests.free(slot);
  }
}
