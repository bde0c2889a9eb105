/**
 * A set (elsewhere called a cell): a self-contained group of logic servers, a cache, a replicated database and queues. A red
 * packet's order stays in one set, so sets never call each other.
 *
 * This file decides which requests a set admits, and counts them. `SetService` and `SetWork` do a request's work, in this order:
 *
 *     admitRequest --> logic servers --> admitWrite --> database --> recordResponse
 *       |                                  |
 *       v                                  v
 *     refused, or too late               refused
 */

import type { Distribution } from "../../kernel/distribution.ts";
import { STATUS_OK, STATUS_SET_BUSY, STATUS_TOO_LATE } from "../base/mail.ts";
import type { OrderNumber, SetStatus, StepNumber } from "../base/numbers.ts";
import type { Book } from "../queues/book.ts";
import { type Recorder, Staleness } from "../replicas/staleness.ts";
import { DatabaseFaults } from "./database-faults.ts";
import { READ_SOURCE } from "./read-path.ts";
import { Sessions } from "./sessions.ts";
import type { SetCellParts } from "./set-cell-parts.ts";
import { SetDegradation } from "./set-degradation.ts";

/** Index of the wallet's queue among the queues (*books*) of a set. */
const WALLET_BOOK = 0;

export class SetCell {
  readonly parts: SetCellParts;
  readonly databaseFaults: DatabaseFaults;
  readonly degradation: SetDegradation;
  /** Sessions of users who open shares, with the packets that they read. */
  readonly sessions = new Sessions();
  /** When the request of the last `admitRequest` leaves the logic servers, served or not [ms]. */
  readyMs = 0;

  /** Requests that were admitted. */
  entered = 0;
  /** Requests that were refused because of overload. */
  refused = 0;
  /** Requests whose callers gave up before their turn. */
  expired = 0;
  /** Admitted requests that failed, because the database was down or by a gray failure. */
  unavailable = 0;
  /** Requests told to come back later, by the source of the page that they were shown instead (`READ_SOURCE`). */
  readonly later = new Float64Array(Object.keys(READ_SOURCE).length);
  /** Repeated openings of a share that caches or replicas served while the database could not write. */
  readAgain = 0;
  /** Orders that were created. */
  created = 0;
  /** Admitted visits of the scenario's own requests with `home: new`. */
  newVisits = 0;

  constructor(parts: SetCellParts) {
    this.parts = parts;
    this.databaseFaults = new DatabaseFaults(parts);
    this.degradation = new SetDegradation(parts);
  }

  // Admission

  /** Priority of a request for the set's overload control. */
  priorityOf(step: StepNumber, order: OrderNumber, member: number, nowMs: number): number {
    const { overload, priorities } = this.parts;
    return overload.levelMax > 0 ? priorities.of(step, order, member, nowMs) : 0;
  }

  /**
   * Passes a request through overload control to the logic servers, and sets `readyMs`.
   *
   * @param untilMs when the caller gives up
   * @param logicService service time at a logic server [ms]
   * @returns `STATUS_OK` if the request is admitted, and `recordResponse` or `dropRequest` must follow; `STATUS_SET_BUSY` if overload control
   * refuses it; `STATUS_TOO_LATE` if its turn would come after `untilMs`
   */
  admitRequest(
    nowMs: number,
    priority = 0,
    untilMs: number = Number.POSITIVE_INFINITY,
    logicService: Distribution = this.parts.logicService,
  ): SetStatus {
    const { logic, overload, stream } = this.parts;
    this.readyMs = nowMs;
    if (!overload.admit(nowMs, stream, priority)) {
      this.refused++;
      return STATUS_SET_BUSY;
    }
    const waitMs = logic.backlogMs(nowMs);
    const turnMs = nowMs + waitMs;
    // Some overload controls drop a request only after it has waited for its turn.
    if (overload.drops(waitMs, turnMs)) {
      this.readyMs = turnMs;
      overload.gone(turnMs);
      this.refused++;
      return STATUS_SET_BUSY;
    }
    if (turnMs > untilMs) {
      overload.gone(nowMs);
      this.expired++;
      return STATUS_TOO_LATE;
    }
    this.entered++;
    const { degradation } = this;
    const serviceMs = degradation.reduceServiceMs(logicService.sample(stream));
    // A simulated request may stand for many real ones. Its own latency is a draw, but together they load the servers by the mean.
    const loadMs = logic.isWhole ? serviceMs : logicService.mean * degradation.workLeft;
    const startMs = logic.arrive(nowMs, loadMs);
    overload.observe(startMs - nowMs, startMs);
    this.readyMs = startMs + serviceMs + this.parts.grays.delayMs;
    return STATUS_OK;
  }

  /** Returns whether an admitted request may write now. It is refused if too many commits wait for the database. */
  admitWrite(nowMs: number): boolean {
    const { writes, commits, stream } = this.parts;
    if (writes.admit(nowMs, stream)) {
      writes.observe(commits.backlogMs(nowMs), nowMs);
      return true;
    }
    this.refuseAdmittedRequest();
    return false;
  }

  /** `admitWrite` for a request that creates or opens a red packet. It is also refused if the queue for its message is full. */
  admitPacketWrite(nowMs: number): boolean {
    if (!this.parts.office.refusesPacket()) return this.admitWrite(nowMs);
    this.refuseAdmittedRequest();
    return false;
  }

  /** Counts a request as refused instead of admitted. */
  refuseAdmittedRequest(): void {
    this.entered--;
    this.refused++;
  }

  /** Tells overload control that the response to a request, admitted at `enteredMs`, leaves the set at `doneMs`. */
  recordResponse(enteredMs: number, doneMs: number): void {
    this.parts.overload.ended(doneMs - enteredMs, doneMs);
  }

  /** Tells overload control that an admitted request is lost, and gets no response. */
  dropRequest(nowMs: number): void {
    this.parts.overload.gone(nowMs);
  }

  // State and metrics

  /** Number of priorities that overload control refuses now, from the lowest. */
  get levelsRefused(): number {
    const { levelMax, level } = this.parts.overload;
    return levelMax - level;
  }

  /** Total wait of all requests for logic servers and for the database [ms]. */
  get waitedMs(): number {
    const { logic, commits, workers } = this.parts;
    return logic.waitedMs + commits.waitedMs + (workers?.pool.waitedMs ?? 0);
  }

  /** Whether the set has a fault of its own. */
  get isImpaired(): boolean {
    return this.databaseFaults.isDown || this.databaseFaults.isSlow || this.parts.grays.any;
  }

  /** Factor by which current faults slow the database. */
  get slowness(): number {
    return this.databaseFaults.slowness;
  }

  /** A *book* is one of the set's queues, with a record of the messages that it owes. Undefined if the set has no such queue. */
  book(name: string): Book | undefined {
    return this.parts.office.book(name);
  }

  /** The book whose messages credit opened shares to users' wallets. */
  get wallet(): Book {
    return this.parts.office.books[WALLET_BOOK];
  }

  /**
   * Restarts the counts after the warm-up. Ages of stale reads go to a new recorder. The ledger keeps its amounts, and remembers
   * which were opened before.
   */
  beginCounting(stalenessMs: Recorder): void {
    const { ledger, reads, replicas } = this.parts;
    ledger.warmUpFen = ledger.openedFen;
    reads.waitMaxMs = 0;
    replicas.reads = 0;
    this.degradation.touched.fill(0);
    this.degradation.savedMs.fill(0);
    replicas.staleness = new Staleness(stalenessMs);
  }
}
