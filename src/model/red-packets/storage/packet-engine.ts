import { enlarge } from "../../../kernel/enlarge.ts";
import type { RandomStream } from "../../../kernel/random.ts";
import type { Database } from "../../sets/database.ts";
import { drawAmountFen } from "./amount.ts";
import { GRAB_OUTCOME, GrabCounts, type GrabEngine, type GrabOutcome } from "./grab-engine.ts";
import type { Ledger } from "./ledger.ts";
import type { PacketStore } from "./packet-store.ts";
import { NO_ROW } from "./row-locks.ts";
import { NEVER_HELD, Transactions, type TransactionsOptions } from "./transactions.ts";

/** Parts that every grab engine needs. */
export interface PacketEngineOptions {
  store: PacketStore;
  ledger: Ledger;
  database: Database;
  transactions: TransactionsOptions;
  /** Random stream for the amounts. */
  stream: RandomStream;
}

const CREATE = 0;

/**
 * Common part of the grab engines: transactions that lock a packet's row create packets, open shares and refund the rest. A
 * transaction without contention is computed at once. If it has to wait, it is pending, and continues when it has the lock.
 */
export abstract class PacketEngine implements GrabEngine {
  doneAtMs = 0;
  amountFen = 0;
  firstTime = false;
  claim = -1;
  version = -1;
  ref = -1;
  ticket = -1;
  readonly counts = new GrabCounts();
  readonly transactions: Transactions;
  onSettled: (ticket: number, outcome: GrabOutcome) => void = () => {};

  protected readonly store: PacketStore;
  protected readonly sim: TransactionsOptions["sim"];
  private readonly ledger: Ledger;
  protected readonly database: Database;
  private readonly stream: RandomStream;
  /** For pending calls, by ticket: the action, its packet and member, or a new packet's amount and number of shares. */
  private kind = new Uint8Array(16);
  private packet = new Float64Array(16);
  private member = new Int32Array(16);

  constructor(options: PacketEngineOptions) {
    this.store = options.store;
    this.ledger = options.ledger;
    this.database = options.database;
    this.stream = options.stream;
    this.sim = options.transactions.sim;
    this.transactions = new Transactions(options.transactions, {
      worked: (ticket) => this.worked(ticket),
      failed: (ticket, why) => this.failed(ticket, why),
    });
  }

  needsDatabase(_ref: number): boolean {
    return false;
  }

  abstract grab(nowMs: number, ref: number, member: number): GrabOutcome;
  abstract open(nowMs: number, ref: number, member: number): GrabOutcome;

  /** Does the transaction's work on a locked packet, when its statements are done. */
  protected abstract perform(kind: number, ref: number, member: number, nowMs: number): GrabOutcome;

  /** Called for a new packet in a slot, for engines with data of their own. */
  protected created(_slot: number): void {}

  create(nowMs: number, amountFen: number, shares: number): GrabOutcome {
    const { transactions } = this;
    if (transactions.idle(NO_ROW, nowMs)) {
      return this.insert(nowMs, amountFen, shares);
    }
    return this.pend(CREATE, NO_ROW, nowMs, amountFen, shares);
  }

  /** Records a packet at the end of the transaction that creates it, and returns its ref. */
  place(nowMs: number, amountFen: number, shares: number): number {
    this.ref = this.store.create(amountFen, shares, nowMs);
    this.ledger.create(amountFen);
    this.created(this.store.find(this.ref));
    return this.ref;
  }

  expireUntil(nowMs: number): void {
    // A refund is a write, so it waits until enough copies are up. In reality refunds are spread over time, so they do not queue
    // here.
    while (
      this.store.nextExpiryMs() <= nowMs &&
      this.database.group.write(nowMs, -1) < Number.POSITIVE_INFINITY
    )
      this.ledger.refund(this.store.expireOldest(nowMs));
  }

  databaseFailed(): void {
    this.transactions.fail();
  }

  /** Locks a packet's row and calls `perform`. `kind` is an engine's own number, from 1 on. */
  protected transact(kind: number, slot: number, nowMs: number, ref: number, member: number): GrabOutcome {
    const { transactions, store } = this;
    if (!transactions.idle(slot, nowMs, store.heldUntilMs(slot)))
      return this.pend(kind, slot, nowMs, ref, member);
    const outcome = this.perform(kind, ref, member, nowMs);
    store.setHeldUntilMs(slot, this.doneAtMs);
    return outcome;
  }

  /** Draws an amount for a member's share and commits it. `claim` is the reserved share; -1 for the next one. */
  protected pay(slot: number, claim: number, member: number, nowMs: number): GrabOutcome {
    const { store, database, counts } = this;
    const committedMs = database.commit(this.sim.now, store.version(slot), nowMs);
    if (committedMs === Number.POSITIVE_INFINITY) return this.answer(nowMs, GRAB_OUTCOME.unavailable);
    const shares = store.shares(slot);
    const sharesLeft = shares - store.opened(slot);
    const amountFen = drawAmountFen(this.stream, store.remainingFen(slot), sharesLeft);
    this.version = database.version;
    store.setVersion(slot, this.version);
    this.claim = claim >= 0 ? claim : store.grant(slot, member);
    store.pay(slot, this.claim, amountFen, committedMs);
    this.ledger.open(amountFen);
    if (sharesLeft === 1 && shares > 1) {
      counts.emptied++;
      counts.emptiedFen += store.amountFen(slot);
      counts.luckiestFen += store.claimed.fen(largestClaim(store, slot));
    }
    this.answer(committedMs, GRAB_OUTCOME.opened);
    this.amountFen = amountFen;
    this.firstTime = true;
    return GRAB_OUTCOME.opened;
  }

  /** The answer to a repeated opening, no earlier than the first was acknowledged. */
  protected paid(claim: number, nowMs: number): GrabOutcome {
    this.answer(Math.max(nowMs, this.store.claimed.doneAtMs(claim)), GRAB_OUTCOME.opened);
    this.amountFen = this.store.claimed.fen(claim);
    this.claim = claim;
    return GRAB_OUTCOME.opened;
  }

  protected answer(doneAtMs: number, outcome: GrabOutcome): GrabOutcome {
    this.doneAtMs = doneAtMs;
    this.amountFen = 0;
    this.firstTime = false;
    return outcome;
  }

  private insert(nowMs: number, amountFen: number, shares: number): GrabOutcome {
    const { store, database } = this;
    const committedMs = database.commit(this.sim.now, -1, nowMs);
    if (committedMs === Number.POSITIVE_INFINITY) return this.answer(nowMs, GRAB_OUTCOME.unavailable);
    this.place(committedMs, amountFen, shares);
    store.setVersion(store.find(this.ref), database.version);
    this.answer(committedMs, GRAB_OUTCOME.created);
    this.firstTime = true;
    return GRAB_OUTCOME.created;
  }

  private pend(kind: number, slot: number, nowMs: number, packet: number, member: number): GrabOutcome {
    const heldUntilMs = slot === NO_ROW ? NEVER_HELD : this.store.heldUntilMs(slot);
    const ticket = this.transactions.begin(nowMs, slot, heldUntilMs);
    if (ticket >= this.kind.length) {
      const length = 2 * this.kind.length;
      this.kind = enlarge(this.kind, length);
      this.packet = enlarge(this.packet, length);
      this.member = enlarge(this.member, length);
    }
    this.kind[ticket] = kind;
    this.packet[ticket] = packet;
    this.member[ticket] = member;
    this.ticket = ticket;
    return this.answer(nowMs, GRAB_OUTCOME.pending);
  }

  private worked(ticket: number): number {
    const nowMs = this.sim.now;
    const kind = this.kind[ticket];
    const packet = this.packet[ticket];
    const member = this.member[ticket];
    const outcome =
      kind === CREATE ? this.insert(nowMs, packet, member) : this.perform(kind, packet, member, nowMs);
    const { doneAtMs } = this;
    this.ticket = ticket;
    this.onSettled(ticket, outcome);
    return doneAtMs;
  }

  private failed(ticket: number, why: "lockWait" | "database"): void {
    this.answer(this.sim.now, GRAB_OUTCOME.unavailable);
    this.ticket = ticket;
    this.onSettled(ticket, why === "database" ? GRAB_OUTCOME.unavailable : GRAB_OUTCOME.refused);
  }
}

/** The claim with the largest amount of the packet in a slot; -1 if none is opened. Of equal amounts, the first opened wins. */
function largestClaim(store: PacketStore, slot: number): number {
  const { claimed } = store;
  const granted = store.granted(slot);
  let best = -1;
  for (let i = 0; i < granted; i++) {
    const claim = store.claimAt(slot, i);
    if (!store.isOpened(claim)) continue;
    const moreFen = claimed.fen(claim) - (best < 0 ? 0 : claimed.fen(best));
    if (moreFen > 0 || (moreFen === 0 && best >= 0 && claimed.doneAtMs(claim) < claimed.doneAtMs(best)))
      best = claim;
  }
  return best;
}
