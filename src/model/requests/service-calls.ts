import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessServer } from "../access/access-server.ts";
import type { CallEnding, RequestSlot, StepNumber } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN } from "../base/step.ts";
import { FAILED_SERVICE, REFUSED_BY_SERVICE } from "../measure/step-counts.ts";
import { CallContext } from "../services/call-context.ts";
import { ENDING_OK, ENDING_REFUSED, ENDING_TIMED_OUT } from "../services/link.ts";
import type { Services } from "../services/services.ts";
import { ABOUT_NO_ORDER } from "../services/tasks.ts";
import type { Journey } from "./journey.ts";
import type { NeededServices } from "./step-workflow.ts";

/** Parts that a caller of services needs. */
interface CallerParts {
  sim: Simulation;
  requests: RequestTable;
  journey: Journey;
}

interface ServiceCallsOptions extends CallerParts {
  /** By step: the kind of work that it needs from a service, or -1. */
  kinds: readonly number[];
  services: () => Services | undefined;
  onEnded: (slot: RequestSlot, ending: CallEnding) => void;
}

const context = new CallContext();

/** Calls a service for a request, now; false if its user has given up. */
export function callService(
  { sim, requests, journey }: CallerParts,
  services: Services | undefined,
  kind: number,
  slot: RequestSlot,
  about: number = ABOUT_NO_ORDER,
): boolean {
  // Calls to partners have timeouts of their own, and access servers do not notice that a user has given up.
  const deadlineMs = services?.isOfPartner(kind)
    ? Number.POSITIVE_INFINITY
    : journey.attempts.deadlineMs(slot);
  if (!(deadlineMs > sim.now)) return false;
  context.untilMs = deadlineMs;
  context.cancels = journey.tellsDeadlines;
  context.about = about;
  context.isSingle = requests.isProbe(slot);
  context.step = requests.step(slot);
  // Members of different groups have equal numbers, so the time of the first attempt tells their requests apart.
  context.callNumber =
    context.step < FIRST_OWN
      ? (requests.firstMs(slot) * 1024) | 0
      : requests.place(slot) ^ requests.call(slot);
  services?.call(kind, requests.member(slot), slot, requests.renew(slot), context);
  return true;
}

/** Ends or retries a request after a failed call to a service. */
export function serviceFailed({ sim, journey }: CallerParts, slot: RequestSlot, ending: CallEnding): void {
  const nowMs = sim.now;
  if (ending === ENDING_TIMED_OUT) journey.responses.abandon(slot);
  else if (ending === ENDING_REFUSED) journey.responses.refuse(slot, nowMs, nowMs, REFUSED_BY_SERVICE);
  else journey.responses.fail(slot, nowMs, nowMs, FAILED_SERVICE);
}

/**
 * Calls of access servers to services that a step needs before it continues, such as friends' names and pictures. Own requests
 * define their calls in their programs.
 */
export class ServiceCalls implements NeededServices {
  private readonly options: ServiceCallsOptions;
  private readonly requests: RequestTable;
  private readonly callHandler: number;
  /** By request: the access server, and whether the services' answer is degraded. */
  private readonly servers: AccessServer[] = [];
  private lacking = new Uint8Array(1024);

  constructor(options: ServiceCallsOptions) {
    this.options = options;
    this.requests = options.requests;
    this.callHandler = options.sim.register((slot) => this.make(slot), "call a service for a step");
  }

  isNeededBy(step: StepNumber): boolean {
    return (this.options.kinds[step] ?? -1) >= 0;
  }

  call(slot: RequestSlot, server: AccessServer, doneMs: number): void {
    const { sim } = this.options;
    this.servers[slot] = server;
    if (slot >= this.lacking.length) this.lacking = enlarge(this.lacking, 2 * slot);
    this.lacking[slot] = 0;
    sim.post(Math.max(doneMs, sim.now), this.callHandler, slot);
  }

  private make(slot: RequestSlot): void {
    const { journey, kinds, services } = this.options;
    if (callService(this.options, services(), kinds[this.requests.step(slot)], slot)) return;
    journey.catchUp();
    journey.responses.abandon(slot);
  }

  answered(slot: RequestSlot, tag: number, ending: CallEnding, degraded: boolean): void {
    const { requests } = this;
    if (requests.generation(slot) !== tag) return;
    const { journey, sim } = this.options;
    const nowMs = sim.now;
    journey.catchUp();
    this.options.onEnded(slot, ending);
    if (ending === ENDING_OK) {
      if (degraded) this.lacking[slot] = 1;
      journey.steps.entered(requests.step(slot), slot, this.servers[slot], nowMs, nowMs);
    } else serviceFailed(this.options, slot, ending);
  }

  lacksAny(slot: RequestSlot): boolean {
    return this.isNeededBy(this.requests.step(slot)) && this.lacking[slot] === 1;
  }
}
