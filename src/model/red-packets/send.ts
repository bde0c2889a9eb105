import type { RandomStream } from "../../kernel/random.ts";
import type { AccessServer } from "../access/access-server.ts";
import type { AnswerOutcome, RequestSlot } from "../base/numbers.ts";
import { SEND } from "../base/step.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import { FAILED_PARTNER, OUTCOME_SENT } from "../measure/step-counts.ts";
import type { Arrivals } from "../traffic/arrivals.ts";
import type { NewPacket } from "./new-packet.ts";
import { PacketStep, type StepParts } from "./packet-step.ts";
import { Payments, type PaymentTerms } from "./payments.ts";
import type { Sharing } from "./share.ts";

/** The senders of personal packets on one carrier entry. */
interface Senders {
  entry: CarrierEntry;
  arrivals: Arrivals;
  /** Users who may send; one is drawn for each packet. */
  users: number;
  stream: RandomStream;
}

interface SendOptions {
  newPacket: NewPacket;
  sharing: Sharing;
  /** No new requests after this time [ms]. */
  untilMs: number;
  senders: readonly Senders[];
  terms: PaymentTerms;
}

/**
 * Send: put money into a packet. The access server charges the user's bank, then creates the order in a set. When the client has
 * the answer, the user shares the packet.
 */
export class Send extends PacketStep {
  private readonly options: SendOptions;
  readonly payments: Payments;
  private readonly sendHandler: number;

  constructor(parts: StepParts, options: SendOptions) {
    super(SEND, parts);
    this.options = options;
    this.sendHandler = this.sim.register((entry) => this.send(entry), "send");
    this.payments = new Payments({
      sim: this.sim,
      requests: this.requests,
      terms: options.terms,
      paid: (slot) => this.paid(slot),
      unpaid: (slot) => this.unpaid(slot),
    });
  }

  /** Starts the traffic: the first send of each carrier after fromMs. */
  start(fromMs: number): void {
    for (let entry = 0; entry < this.options.senders.length; entry++) this.scheduleNext(entry, fromMs);
  }

  private send(entry: number): void {
    const { entry: carrier, users, stream } = this.options.senders[entry];
    const slot = this.requests.take(SEND, entry, carrier.draw(stream));
    this.requests.setMember(slot, stream.integer(users));
    this.options.newPacket.sent(slot);
    // The client's radio was idle before.
    this.journey.sendFirstAttempt(slot, this.sim.now, Number.POSITIVE_INFINITY);
    this.scheduleNext(entry, this.sim.now);
  }

  private scheduleNext(entry: number, afterMs: number): void {
    const { arrivals, stream } = this.options.senders[entry];
    const atMs = arrivals.next(afterMs, stream);
    if (atMs < this.options.untilMs) this.sim.post(atMs, this.sendHandler, entry);
  }

  override entered(slot: RequestSlot, _server: AccessServer, nowMs: number, doneMs: number): void {
    if (this.requests.order(slot) >= 0) {
      // An earlier attempt has paid for and created the packet, but its answer was lost.
      this.journey.responses.answer(slot, nowMs, doneMs, false, OUTCOME_SENT);
      return;
    }
    this.payments.pay(slot, doneMs);
  }

  override settled(slot: RequestSlot, outcome: AnswerOutcome, atMs: number): void {
    this.payments.settle(slot);
    if (outcome === OUTCOME_SENT) this.options.sharing.follow(slot, atMs);
  }

  ended(slot: RequestSlot): void {
    this.payments.settle(slot);
  }

  left(slot: RequestSlot, next: number): void {
    this.payments.move(slot, next);
  }

  private paid(slot: RequestSlot): void {
    // A user who has given up gets no packet. The payment counts for the next attempt, or is refunded.
    if (this.requests.isLeft(slot)) this.journey.responses.abandon(slot);
    else this.calls.create(slot, this.sim.now);
  }

  private unpaid(slot: RequestSlot): void {
    this.journey.catchUp();
    this.journey.responses.fail(slot, this.sim.now, this.sim.now, FAILED_PARTNER);
  }
}
