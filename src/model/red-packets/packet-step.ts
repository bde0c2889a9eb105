import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessServer } from "../access/access-server.ts";
import type { RequestSlot, StepNumber } from "../base/numbers.ts";
import { setOfOrder } from "../base/order-number.ts";
import type { RequestTable } from "../base/request-table.ts";
import type { Journey } from "../requests/journey.ts";
import type { StepWorkflow } from "../requests/step-workflow.ts";
import type { SetCalls } from "../sets/set-calls.ts";

/** Parts of a region that all steps use. */
export interface StepParts {
  sim: Simulation;
  requests: RequestTable;
  journey: Journey;
  calls: SetCalls;
}

/** A built-in step. By default the order's set does all its work, and the answer has no consequences. */
export abstract class PacketStep implements StepWorkflow {
  protected readonly sim: Simulation;
  protected readonly requests: RequestTable;
  protected readonly journey: Journey;
  protected readonly calls: SetCalls;

  constructor(step: StepNumber, { sim, requests, journey, calls }: StepParts) {
    this.sim = sim;
    this.requests = requests;
    this.journey = journey;
    this.calls = calls;
    journey.steps.handle(step, this);
  }

  entered(slot: RequestSlot, _server: AccessServer, _nowMs: number, doneMs: number): void {
    this.calls.call(slot, setOfOrder(this.requests.order(slot)), doneMs);
  }

  settled(_slot: number, _outcome: number, _atMs: number): void {}
}
