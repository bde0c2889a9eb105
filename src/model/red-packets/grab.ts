import type { AirPath, AnswerOutcome, OrderNumber, RequestSlot } from "../base/numbers.ts";
import { GRAB } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import { OUTCOME_GRANTED } from "../measure/step-counts.ts";
import type { Opening } from "./open.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";

/**
 * Grab: a group member taps a red packet, and asks whether a share is left. Most members come too late. This class starts the
 * request and reacts to its response. The decision is made in the set that stores the packet:
 *
 * 1. `Crowd` (traffic/crowd.ts) draws when each member taps, and calls `startAtCarrier`.
 * 2. `Journey` takes the request through the carrier and an access server.
 * 3. `PacketStep.entered` calls the packet's set, where sets/set-service.ts asks the grab engine.
 * 4. The engine's `grab` decides. The scenario chooses it with `sets.grab.engine`: fifo-engine.ts, cas-engine.ts or db-engine.ts in
 *    storage/.
 * 5. `settled` lets a member whose grab was granted open the packet (open.ts).
 */
export class Grabbing extends PacketStep {
  private readonly opening: Opening;
  private readonly entries: readonly CarrierEntry[];

  constructor(parts: StepParts, options: { opening: Opening; entries: readonly CarrierEntry[] }) {
    super(GRAB, parts);
    this.opening = options.opening;
    this.entries = options.entries;
  }

  /**
   * Creates the request of a member's grab, which was sent at `sentMs` and reaches the carrier now.
   *
   * @param order identifies the packet and its set
   * @param entry index of the member's carrier
   * @param isRetransmitted whether the access network had to send the attempt more than once
   */
  startAtCarrier(
    order: OrderNumber,
    member: number,
    entry: number,
    airPath: AirPath,
    sentMs: number,
    isRetransmitted: boolean,
  ): void {
    this.entries[entry].countMessage(isRetransmitted);
    const slot = this.requests.take(GRAB, entry, airPath);
    this.requests.setOrder(slot, order);
    this.requests.setMember(slot, member);
    this.requests.setFirstMs(slot, sentMs);
    this.requests.attempt(slot, sentMs);
    this.journey.firstAttemptReachesCarrier(slot);
  }

  /** Called when the member reads the response, at `atMs`. */
  override settled(slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void {
    if (outcome === OUTCOME_GRANTED) this.opening.follow(slot, atMs);
  }
}
