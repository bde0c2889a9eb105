import type { Simulation } from "../../kernel/simulation.ts";
import {
  STATUS_GIVEN_UP,
  STATUS_LATER,
  STATUS_NONE_LEFT,
  STATUS_NOT_THERE,
  STATUS_OK,
  STATUS_PACKET_BUSY,
  STATUS_PENDING,
  STATUS_SET_BUSY,
  STATUS_SILENT,
  STATUS_UNAVAILABLE,
} from "../base/mail.ts";
import type { OrderNumber, StepNumber } from "../base/numbers.ts";
import { orderNumber, packetOfOrder, userOfMember } from "../base/order-number.ts";
import { GRAB, OPEN, SEND, SHAKE } from "../base/step.ts";
import { drawAmountFen } from "../red-packets/storage/amount.ts";
import type { GrabOutcome } from "../red-packets/storage/grab-engine.ts";
import { GRAB_OUTCOME } from "../red-packets/storage/grab-engine.ts";
import type { ReadSource } from "./read-path.ts";
import { READ_SOURCE } from "./read-path.ts";
import type { SetCell } from "./set-cell.ts";

/** A call that waits in a database, and when it came in [ms]. */
interface PendingCall {
  step: StepNumber;
  order: OrderNumber;
  user: number;
  enteredMs: number;
}

/**
 * The work of a set for each step: create an order, reserve a share, open a share, or record that a packet is shared. The answer
 * is in fields that are valid until the next call.
 *
 * A set answers when the database has acknowledged. A message credits the wallet later.
 */
export class SetService {
  /** Status of the last call, see `mail.ts`. */
  status = STATUS_OK;
  /** Order created, or amount opened [fen]. */
  value = 0;
  /** Whether an optional part is missing in the answer. */
  degraded = false;
  /** When the answer leaves the set [ms]. */
  doneMs = 0;
  /** Number of a `STATUS_PENDING` call, when it is served and when it is answered. */
  call = 0;
  /** Called when a pending call has its answer. */
  onAnswered: (call: number) => void = () => {};

  private readonly keptShares: readonly number[];
  /** User of the current call. */
  private user = 0;
  private readonly sim: Simulation;
  /** By number of the call. */
  private readonly pending = new Map<number, PendingCall>();

  /** @param keptShares shares that the creator keeps, by step of the creation */
  constructor(sim: Simulation, cells: readonly SetCell[], keptShares: readonly number[]) {
    this.sim = sim;
    this.keptShares = keptShares;
    for (const cell of cells)
      cell.parts.engine.onSettled = (ticket, outcome) => this.settled(cell, ticket, outcome);
  }

  /** Serves a call that reaches the set now. Its caller gives up at `untilMs`. */
  serve(
    cell: SetCell,
    step: StepNumber,
    value: number,
    member: number,
    shares: number,
    untilMs: number = Number.POSITIVE_INFINITY,
  ): void {
    const nowMs = this.sim.now;
    this.value = 0;
    this.degraded = false;
    this.doneMs = nowMs;
    const creates = step === SHAKE || step === SEND;
    this.user = creates ? member : userOfMember(value, member);
    if (
      (step === OPEN && cell.degradation.omitsFeature("open")) ||
      (step === GRAB && cell.degradation.omitsFeature("grab"))
    ) {
      this.status = STATUS_GIVEN_UP;
      return;
    }
    const priority = cell.priorityOf(step, creates ? -1 : value, member, nowMs);
    const admission = cell.admitRequest(nowMs, priority, untilMs);
    if (admission !== STATUS_OK) {
      this.status = admission;
      this.doneMs = cell.readyMs;
      return;
    }
    const isProbe = step === SEND && shares === 0;
    const isJudged = creates ? shares > 0 : step === OPEN;
    if (cell.parts.grays.fails(isProbe ? "probe" : isJudged ? "judged" : "other"))
      this.failWithoutDatabase(cell, cell.readyMs);
    else if (step === SHAKE && shares === 0) this.noLuck(cell);
    else if (isProbe) this.probe(cell);
    else if (creates) this.create(cell, step, value, shares);
    else if (step === GRAB) this.grab(cell, value, member);
    else if (step === OPEN) this.open(cell, value, member);
    else this.share(cell, value);
    if (this.status !== STATUS_PENDING) cell.recordResponse(nowMs, this.doneMs);
  }

  /** Answers a shake that has not won. It needs only the set's logic servers. */
  private noLuck(cell: SetCell): void {
    this.status = STATUS_NONE_LEFT;
    this.doneMs = cell.readyMs;
  }

  /** Writes without creating an order, to test the database. */
  private probe(cell: SetCell): void {
    const { commits, replicas } = cell.parts;
    const atMs = cell.readyMs + commits.backlogMs(this.sim.now);
    this.doneMs = cell.databaseFaults.isDown ? Number.POSITIVE_INFINITY : replicas.write(atMs, -1);
    this.status = STATUS_OK;
    if (this.doneMs === Number.POSITIVE_INFINITY) this.failWithoutDatabase(cell, atMs);
  }

  private create(cell: SetCell, step: StepNumber, amountFen: number, shares: number): void {
    const { engine } = cell.parts;
    if (cell.databaseFaults.isDown) {
      this.failWithoutDatabase(cell, cell.readyMs);
      return;
    }
    if (cell.admitPacketWrite(this.sim.now))
      this.created(cell, step, engine.create(cell.readyMs, amountFen, shares));
    else this.busy(cell);
  }

  private created(cell: SetCell, step: StepNumber, outcome: GrabOutcome): void {
    const { engine, index } = cell.parts;
    if (!this.finished(cell, step, 0, outcome)) return;
    cell.created++;
    cell.parts.office.ordered(this.doneMs, this.user);
    this.value = orderNumber(index, engine.ref);
    for (let kept = this.keptShares[step]; kept > 0; kept--) this.keep(cell, engine.ref, kept);
  }

  /** Opens a share that the creator keeps, in the transaction that creates the packet. Its member numbers count down from -1. */
  private keep(cell: SetCell, ref: number, kept: number): void {
    const { packets, ledger, office, stream } = cell.parts;
    const slot = packets.find(ref);
    const sharesLeft = packets.shares(slot) - packets.opened(slot);
    const amountFen = drawAmountFen(stream, packets.remainingFen(slot), sharesLeft);
    packets.pay(slot, packets.grant(slot, -kept), amountFen, this.doneMs);
    ledger.open(amountFen);
    office.opened(this.doneMs, amountFen, this.user);
  }

  private grab(cell: SetCell, order: OrderNumber, member: number): void {
    const { engine } = cell.parts;
    if (cell.databaseFaults.isDown && engine.needsDatabase(packetOfOrder(order))) {
      this.answerLater(cell, order, cell.readyMs);
      return;
    }
    this.grabbed(cell, order, engine.grab(cell.readyMs, packetOfOrder(order), member));
  }

  private grabbed(cell: SetCell, order: OrderNumber, outcome: GrabOutcome): void {
    const { engine } = cell.parts;
    this.degraded = cell.degradation.omitsFeature("avatars");
    // A packet that was emptied long ago has no share left either.
    const knownOutcome = outcome === GRAB_OUTCOME.gone ? GRAB_OUTCOME.empty : outcome;
    if (this.finished(cell, GRAB, order, knownOutcome) && engine.firstTime && engine.amountFen > 0)
      this.pay(cell);
  }

  private open(cell: SetCell, order: OrderNumber, member: number): void {
    if (cell.databaseFaults.isDown) {
      if (!this.openedBefore(cell, order, member)) this.answerLater(cell, order, cell.readyMs);
      return;
    }
    if (!cell.admitPacketWrite(this.sim.now)) {
      this.busy(cell);
      return;
    }
    this.openedAs(cell, order, cell.parts.engine.open(cell.readyMs, packetOfOrder(order), member));
  }

  private openedAs(cell: SetCell, order: OrderNumber, outcome: GrabOutcome): void {
    const { engine } = cell.parts;
    if (!this.finished(cell, OPEN, order, outcome)) return;
    this.value = engine.amountFen;
    for (const what of WITHOUT) if (cell.degradation.omitsFeature(what)) this.degraded = true;
    if (engine.firstTime) this.pay(cell);
    this.readDetails(cell, packetOfOrder(order));
  }

  /** Continues a call that has waited in the database. */
  private settled(cell: SetCell, ticket: number, outcome: GrabOutcome): void {
    const call = callNumber(cell, ticket);
    const { step, order, user, enteredMs } = this.pending.get(call) as PendingCall;
    this.pending.delete(call);
    this.user = user;
    this.value = 0;
    this.degraded = false;
    if (step === GRAB) this.grabbed(cell, order, outcome);
    else if (step === OPEN) this.openedAs(cell, order, outcome);
    else this.created(cell, step, outcome);
    cell.recordResponse(enteredMs, this.doneMs);
    this.call = call;
    this.onAnswered(call);
  }

  /** Stores the engine's answer. Returns false if the user's request failed or is still pending. */
  private finished(cell: SetCell, step: StepNumber, order: OrderNumber, outcome: GrabOutcome): boolean {
    const { engine } = cell.parts;
    this.doneMs = engine.doneAtMs;
    if (outcome === GRAB_OUTCOME.pending) {
      this.status = STATUS_PENDING;
      this.call = callNumber(cell, engine.ticket);
      this.pending.set(this.call, { step, order, user: this.user, enteredMs: this.sim.now });
      return false;
    }
    if (outcome === GRAB_OUTCOME.unavailable) {
      if (step === GRAB || step === OPEN) this.answerLater(cell, order, engine.doneAtMs);
      else this.failWithoutDatabase(cell, engine.doneAtMs);
      return false;
    }
    this.status = statusOf(outcome);
    return this.status === STATUS_OK;
  }

  private pay(cell: SetCell): void {
    const { amountFen, claim, version } = cell.parts.engine;
    cell.sessions.begin(claim);
    cell.sessions.wrote(claim, version);
    cell.parts.office.opened(this.doneMs, amountFen, this.user);
    if (cell.degradation.isOff("avatars")) cell.parts.office.pictureLeftOut(this.doneMs, this.user);
  }

  /** Reads the packet's page of results, with R copies, after the caches. Without an answer the page is left out. */
  private readDetails(cell: SetCell, ref: number): void {
    const { packets, reads, engine } = cell.parts;
    const slot = packets.find(ref);
    if (cell.degradation.omitsFeature("details") || slot < 0) {
      this.degraded = true;
      return;
    }
    const source = this.read(cell, slot, this.doneMs);
    if (source === READ_SOURCE.none) {
      this.degraded = true;
      return;
    }
    // The result of a shared read is unknown here.
    if (source !== READ_SOURCE.shared) cell.sessions.read(engine.claim, reads.seen);
  }

  private share(cell: SetCell, order: OrderNumber): void {
    const { packets } = cell.parts;
    this.status = packets.find(packetOfOrder(order)) < 0 ? STATUS_NOT_THERE : STATUS_OK;
    if (this.status === STATUS_OK && cell.degradation.omitsFeature("share")) this.degraded = true;
    this.doneMs = cell.readyMs;
  }

  /** Answers a repeated opening from the caches while the database is down; false if they do not have the amount. */
  private openedBefore(cell: SetCell, order: OrderNumber, member: number): boolean {
    const { packets } = cell.parts;
    const slot = packets.find(packetOfOrder(order));
    const claim = slot < 0 ? -1 : packets.claimOf(slot, member);
    if (claim < 0 || !packets.isOpened(claim)) return false;
    if (this.readPage(cell, order, cell.readyMs) === READ_SOURCE.none) return false;
    cell.readAgain++;
    this.status = STATUS_OK;
    this.value = packets.claimed.fen(claim);
    return true;
  }

  /**
   * Tells the user to come back later, because only this set can write the order and its database is down. The packet's page is
   * shown if caches or copies have it.
   */
  private answerLater(cell: SetCell, order: OrderNumber, atMs: number): void {
    if (cell.databaseFaults.isHanging) {
      this.failWithoutDatabase(cell, atMs);
      return;
    }
    const source = this.readPage(cell, order, atMs);
    cell.unavailable++;
    cell.later[source] = cell.later[source] + 1;
    this.status = STATUS_LATER;
  }

  /** Reads a packet's page while its database cannot write. `doneMs` is when the page is read, or `atMs` if no source has it. */
  private readPage(cell: SetCell, order: OrderNumber, atMs: number): ReadSource {
    const slot = cell.parts.packets.find(packetOfOrder(order));
    this.doneMs = atMs;
    return slot < 0 ? READ_SOURCE.none : this.read(cell, slot, atMs);
  }

  /** Reads the packet in a slot at `atMs`. Sets `doneMs`, unless no source has the packet. */
  private read(cell: SetCell, slot: number, atMs: number): ReadSource {
    const { packets, reads } = cell.parts;
    const cachedAtMs = packets.cachedAtMs(slot);
    const backupAtMs = packets.backupAtMs(slot);
    const source = cell.databaseFaults.isDown
      ? reads.readCaches(atMs, cachedAtMs, backupAtMs)
      : reads.read(this.sim.now, packets.version(slot), cachedAtMs, backupAtMs, atMs);
    packets.setCachedAtMs(slot, reads.cachedAtMs);
    packets.setBackupAtMs(slot, reads.backupAtMs);
    if (source !== READ_SOURCE.none) this.doneMs = reads.doneAtMs;
    return source;
  }

  private busy(cell: SetCell): void {
    this.status = STATUS_SET_BUSY;
    this.doneMs = cell.readyMs;
  }

  private failWithoutDatabase(cell: SetCell, atMs: number): void {
    cell.unavailable++;
    this.status = cell.databaseFaults.isHanging ? STATUS_SILENT : STATUS_UNAVAILABLE;
    this.doneMs = atMs;
  }
}

/** Optional parts of an opening's answer, except the details. */
const WITHOUT = ["avatars", "lists", "credit"] as const;

/** Number of a pending call. Tickets are unique only within a set's engine. */
export function callNumber(cell: SetCell, ticket: number): number {
  return cell.parts.index * 2 ** 32 + ticket;
}

function statusOf(outcome: GrabOutcome): number {
  switch (outcome) {
    case GRAB_OUTCOME.created:
    case GRAB_OUTCOME.granted:
    case GRAB_OUTCOME.opened:
      return STATUS_OK;
    case GRAB_OUTCOME.empty:
      return STATUS_NONE_LEFT;
    case GRAB_OUTCOME.gone:
    case GRAB_OUTCOME.notGranted:
      return STATUS_NOT_THERE;
    case GRAB_OUTCOME.refused:
      return STATUS_PACKET_BUSY;
    case GRAB_OUTCOME.unavailable:
      return STATUS_UNAVAILABLE;
    case GRAB_OUTCOME.pending:
      return STATUS_PENDING;
  }
}
