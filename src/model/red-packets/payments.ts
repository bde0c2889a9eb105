import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { ENDING_OK } from "../services/link.ts";
import type { Partner } from "../services/partner.ts";

/** Settings for payments of access servers at the bank. */
export interface PaymentTerms {
  bank: Partner;
  /** Maximum number of retries for an unanswered payment. */
  retries: number;
  /** Share of the retries that the bank takes for new payments, and the stream that draws them. */
  unrecognised: number;
  stream: RandomStream;
  /** Sends whose first attempt left earlier are not counted [ms]. */
  countFromMs: number;
}

/** The payment of a send in progress. */
interface Payment {
  /** Number of calls for the payment since the client's last attempt. */
  asked: number;
  /** Number of times that the bank has charged the user. */
  taken: number;
}

/** Calls to the bank, charges, and what the charges led to. */
export interface PaymentCounts {
  calls: number;
  timedOut: number;
  failed: number;
  waitedMs: number;
  taken: number;
  intoPackets: number;
  /** Charges that were refunded, because no packet was created. */
  givenBack: number;
  twice: number;
  twiceFen: number;
  /** Charges of sends that have not ended. */
  underWay: number;
  /** Packets that were created without a payment. */
  unpaidPackets: number;
}

/**
 * Payments of one region's senders. An access server without an answer does not know whether the bank has charged the user, and
 * retries. A payment has a number, so the bank charges it only once.
 */
export class Payments {
  readonly bank: Partner;
  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly terms: PaymentTerms;
  private readonly unpaid: (slot: RequestSlot) => void;
  private readonly underWay = new Map<number, Payment>();
  private readonly counts = {
    calls: 0,
    timedOut: 0,
    failed: 0,
    waitedMs: 0,
    taken: 0,
    intoPackets: 0,
    givenBack: 0,
    twice: 0,
    twiceFen: 0,
    unpaidPackets: 0,
  };
  private readonly paidHandler: number;
  private readonly unansweredHandler: number;

  constructor(options: {
    sim: Simulation;
    requests: RequestTable;
    terms: PaymentTerms;
    /** Called when the bank confirms the payment of a send, or after the last unanswered try. */
    paid: (slot: RequestSlot) => void;
    unpaid: (slot: RequestSlot) => void;
  }) {
    this.sim = options.sim;
    this.requests = options.requests;
    this.terms = options.terms;
    this.bank = options.terms.bank;
    this.unpaid = options.unpaid;
    this.paidHandler = this.sim.register(options.paid, "paid");
    this.unansweredHandler = this.sim.register((slot) => this.unanswered(slot), "not paid");
  }

  /** Starts the payment of a send, at `atMs`. */
  pay(slot: RequestSlot, atMs: number): void {
    const payment = this.underWay.get(slot) ?? { asked: 0, taken: 0 };
    payment.asked = 0;
    this.underWay.set(slot, payment);
    this.ask(slot, payment, atMs);
  }

  /** Ends the payment of a finished send. If no packet was created, the user gets a refund. */
  settle(slot: RequestSlot): void {
    const payment = this.underWay.get(slot);
    if (payment === undefined) return;
    this.underWay.delete(slot);
    if (!this.isCounted(slot)) return;
    const { counts, requests } = this;
    const hasPacket = requests.order(slot) >= 0;
    if (payment.taken === 0) {
      if (hasPacket) counts.unpaidPackets++;
      return;
    }
    if (hasPacket) counts.intoPackets++;
    else counts.givenBack++;
    counts.twice += payment.taken - 1;
    counts.twiceFen += (payment.taken - 1) * requests.amountFen(slot);
  }

  /** Moves a payment to the slot of the next attempt. */
  move(slot: RequestSlot, next: number): void {
    const payment = this.underWay.get(slot);
    if (payment === undefined) return;
    this.underWay.delete(slot);
    this.underWay.set(next, payment);
  }

  /** Counts for the result. At all times, taken = intoPackets + givenBack + twice + underWay. */
  get snapshot(): PaymentCounts {
    let underWay = 0;
    for (const [slot, { taken }] of this.underWay) if (this.isCounted(slot)) underWay += taken;
    return { ...this.counts, underWay };
  }

  private ask(slot: RequestSlot, payment: Payment, atMs: number): void {
    const { bank, sim } = this;
    const { timedOut, failed, waitedMs } = bank;
    payment.asked++;
    bank.call(sim.now, atMs);
    if (this.isCounted(slot)) {
      this.counts.calls++;
      this.counts.timedOut += bank.timedOut - timedOut;
      this.counts.failed += bank.failed - failed;
      this.counts.waitedMs += bank.waitedMs - waitedMs;
    }
    if (bank.effectMs < Number.POSITIVE_INFINITY) this.take(slot, payment);
    sim.post(bank.doneMs, bank.ending === ENDING_OK ? this.paidHandler : this.unansweredHandler, slot);
  }

  private take(slot: RequestSlot, payment: Payment): void {
    const { unrecognised, stream } = this.terms;
    if (payment.taken > 0 && !(unrecognised > 0 && stream.chance(unrecognised))) return;
    payment.taken++;
    if (this.isCounted(slot)) this.counts.taken++;
  }

  private unanswered(slot: RequestSlot): void {
    const payment = this.underWay.get(slot);
    if (payment !== undefined && payment.asked <= this.terms.retries) this.ask(slot, payment, this.sim.now);
    else this.unpaid(slot);
  }

  private isCounted(slot: RequestSlot): boolean {
    return this.requests.firstMs(slot) >= this.terms.countFromMs;
  }
}
