import type { AccessServer } from "../access/access-server.ts";
import type { AnswerOutcome, Refuser, RequestSlot, StepNumber } from "../base/numbers.ts";
import { FIRST_OWN, GRAB, OPEN, SEND, SHAKE, SHARE } from "../base/step.ts";
import type { StepWorkflow } from "./step-workflow.ts";

/**
 * Passes each call to the `StepWorkflow` of its step, in one region. The workflows are not in an array, because V8 could not inline
 * calls to an array of five classes. This saves 1 to 2 % of the run time.
 */
export class StepWorkflows {
  private shake: StepWorkflow = NOTHING;
  private send: StepWorkflow = NOTHING;
  private grab: StepWorkflow = NOTHING;
  private open: StepWorkflow = NOTHING;
  private share: StepWorkflow = NOTHING;
  /** All requests that the scenario defines. */
  private own: StepWorkflow = NOTHING;

  /** Registers the workflow of a step, during set-up. */
  handle(step: StepNumber, workflow: StepWorkflow): void {
    if (step === SHAKE) this.shake = workflow;
    else if (step === SEND) this.send = workflow;
    else if (step === GRAB) this.grab = workflow;
    else if (step === OPEN) this.open = workflow;
    else if (step === SHARE) this.share = workflow;
    else this.own = workflow;
  }

  /** See `StepWorkflow`. */
  entered(step: StepNumber, slot: RequestSlot, server: AccessServer, nowMs: number, doneMs: number): void {
    if (step === GRAB) this.grab.entered(slot, server, nowMs, doneMs);
    else if (step === OPEN) this.open.entered(slot, server, nowMs, doneMs);
    else if (step === SHAKE) this.shake.entered(slot, server, nowMs, doneMs);
    else if (step === SHARE) this.share.entered(slot, server, nowMs, doneMs);
    else if (step === SEND) this.send.entered(slot, server, nowMs, doneMs);
    else this.own.entered(slot, server, nowMs, doneMs);
  }

  settled(step: StepNumber, slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void {
    if (step === GRAB) this.grab.settled(slot, outcome, atMs);
    else if (step === OPEN) this.open.settled(slot, outcome, atMs);
    else if (step === SHAKE) this.shake.settled(slot, outcome, atMs);
    else if (step === SHARE) this.share.settled(slot, outcome, atMs);
    else if (step === SEND) this.send.settled(slot, outcome, atMs);
    else this.own.settled(slot, outcome, atMs);
  }

  retried(step: StepNumber, slot: RequestSlot): void {
    if (step >= FIRST_OWN) this.own.retried?.(slot);
  }

  left(step: StepNumber, slot: RequestSlot, next: number): void {
    if (step === SEND) this.send.left?.(slot, next);
    else if (step >= FIRST_OWN) this.own.left?.(slot, next);
  }

  comesBack(step: StepNumber, slot: RequestSlot, atMs: number): boolean {
    return step === OPEN && this.open.comesBack?.(slot, atMs) === true;
  }

  ended(step: StepNumber, slot: RequestSlot, atMs: number, refusedBy: Refuser): void {
    if (step === SHAKE) this.shake.ended?.(slot, atMs, refusedBy);
    else if (step === SEND) this.send.ended?.(slot, atMs, refusedBy);
    else if (step >= FIRST_OWN) this.own.ended?.(slot, atMs, refusedBy);
  }
}

const NOTHING: StepWorkflow = { entered: () => {}, settled: () => {} };
