import type { Distribution } from "../../../kernel/distribution.ts";
import type { RandomStream } from "../../../kernel/random.ts";
import type { Simulation } from "../../../kernel/simulation.ts";
import { Table } from "../../../kernel/table.ts";
import { NOBODY, WaitingLines } from "../../../kernel/waiting-lines.ts";
import { BURST_REQUESTS, Pool } from "../../base/pool.ts";
import type { TransactionCounts } from "./grab-engine.ts";
import { NO_ROW, RowLocks } from "./row-locks.ts";

export interface TransactionsOptions {
  sim: Simulation;
  name: string;
  /** One simulated transaction represents k. */
  k: number;
  /** Maximum number of concurrent transactions in the real database; Infinity: no limit. */
  connections: number;
  /** Time of a transaction's statements, from its row's lock to its commit [ms]. */
  workMs: Distribution;
  /**
   * How long the deadlock check of a waiting transaction blocks the lock manager, for each transaction in its row's queue [ms].
   */
  deadlockCheckMs: number;
  /** How long a transaction waits for its row before it gives up [ms]. */
  lockWaitMaxMs: number;
  stream: RandomStream;
}

/** Callbacks that do the transactions' work, given their tickets. */
interface TransactionsUser {
  /** Called when the statements are done and the row is still locked. Returns when the transaction ends [ms]. */
  worked(ticket: number): number;
  /** Called when the transaction ends without having done its work. */
  failed(ticket: number, why: "lockWait" | "database"): void;
}

/** End of a lock that does not exist. */
export const NEVER_HELD = Number.NEGATIVE_INFINITY;
const FREE = 0;
const TO_COME = 1;
const WAITS_FOR_CONNECTION = 2;
const WAITS_FOR_ROW = 3;
const WORKS = 4;
const ENDS = 5;

/** Columns, by ticket. */
class TicketTable extends Table {
  protected stage = new Uint8Array(this.room);
  protected row = new Int32Array(this.room);
  protected sinceMs = new Float64Array(this.room);
  /** Events that continue a ticket's work, and that end its wait. */
  protected step = new Float64Array(this.room);
  protected patience = new Float64Array(this.room);
  /** The next free ticket after each free ticket. */
  protected nextFree = new Int32Array(this.room);
}

/**
 * The transactions in a database. Each needs a connection and the lock of its row, does its work, commits, and releases both when
 * the commit is acknowledged. Transactions get a row in the order of arrival.
 *
 * Before a transaction waits, the database checks for a deadlock: it goes through the row's queue, and meanwhile grants no other
 * lock (a mutex of the whole database). Without that cost a hot row is a plain FIFO server (closed clients: M/M/1//N). With a
 * cost c it serves at most 1 / (c waiters) transactions a second.
 *
 * A transaction without contention that commits at once can skip this: see `idle`. The caller then stores when its lock ends, and
 * passes that to later transactions.
 */
export class Transactions extends TicketTable implements TransactionCounts {
  lockWaits = 0;
  lockWaitMs = 0;
  lockTimeouts = 0;
  connectionWaits = 0;

  private readonly sim: Simulation;
  private readonly user: TransactionsUser;
  private readonly workMs: Distribution;
  /** Whether statements take no time. Otherwise a commit computed at once would overtake earlier ones. */
  private readonly isInstant: boolean;
  private readonly stream: RandomStream;
  private readonly deadlockCheckMs: number;
  private readonly lockWaitMaxMs: number;
  private readonly connections: number;
  private readonly lockManager: Pool;
  private readonly rows = new RowLocks();
  private connected = 0;

  private readonly beginHandler: number;
  private readonly workedHandler: number;
  private readonly endHandler: number;
  private readonly timeoutHandler: number;
  private readonly freeHandler: number;

  private tickets = 0;
  private freeTicket = NOBODY;
  /** Tickets that wait for a connection, in one queue. */
  private readonly unconnected = new WaitingLines(1);

  constructor(options: TransactionsOptions, user: TransactionsUser) {
    super(16);
    const { sim, k, connections, name } = options;
    this.sim = sim;
    this.user = user;
    this.workMs = options.workMs;
    this.isInstant = options.workMs.quantile(1) === 0;
    this.stream = options.stream;
    this.deadlockCheckMs = options.deadlockCheckMs;
    this.lockWaitMaxMs = options.lockWaitMaxMs;
    this.connections = connections / k + BURST_REQUESTS * (1 - 1 / k);
    this.lockManager = new Pool({ servers: 1, k });
    this.beginHandler = sim.register((ticket) => this.connect(ticket), `${name} begins a transaction`);
    this.workedHandler = sim.register((ticket) => this.worked(ticket), `${name} commits`);
    this.endHandler = sim.register((ticket) => this.end(ticket), `${name} ends a transaction`);
    this.timeoutHandler = sim.register((ticket) => this.timeOut(ticket), `${name} lock wait ends`);
    this.freeHandler = sim.register((row) => {
      if (this.rows.lockedUntilMs(row) <= sim.now) this.passOn(row);
    }, `${name} frees a row`);
  }

  /**
   * Whether a transaction at `atMs` would find no contention and commit at once. An earlier transaction of this kind keeps the
   * row locked until `heldUntilMs`.
   */
  idle(row: number, atMs: number, heldUntilMs = NEVER_HELD): boolean {
    return (
      this.isInstant &&
      this.connections === Number.POSITIVE_INFINITY &&
      (row === NO_ROW ||
        (heldUntilMs <= atMs && this.rows.isFree(row, atMs) && this.lockManager.backlogMs(atMs) === 0))
    );
  }

  /** Number of a row's transactions that have not committed. */
  presentAt(row: number): number {
    return this.rows.presentAt(row);
  }

  /** Starts a transaction at `atMs`, not before now. Returns its ticket. For `heldUntilMs` see `idle`. */
  begin(atMs: number, row: number, heldUntilMs = NEVER_HELD): number {
    const ticket = this.takeTicket();
    this.row[ticket] = row;
    this.stage[ticket] = TO_COME;
    this.rows.enter(row, heldUntilMs);
    this.step[ticket] = this.sim.at(atMs, this.beginHandler, ticket);
    return ticket;
  }

  /** Aborts all uncommitted transactions, because the database fails. */
  fail(): void {
    for (let ticket = 0; ticket < this.tickets; ticket++) {
      const stage = this.stage[ticket];
      if (stage === FREE || stage === ENDS) continue;
      if (stage === TO_COME || stage === WORKS) this.sim.cancel(this.step[ticket]);
      const row = this.row[ticket];
      if (stage === WAITS_FOR_CONNECTION) this.unconnected.leave(0, ticket);
      if (stage >= WAITS_FOR_ROW) this.connected--;
      if (stage === WAITS_FOR_ROW) {
        this.sim.cancel(this.patience[ticket]);
        this.rows.remove(row, ticket);
      }
      if (stage === WORKS) this.rows.lockUntil(row, this.sim.now);
      this.rows.commit(row);
      this.leave(ticket);
      this.user.failed(ticket, "database");
    }
  }

  private connect(ticket: number): void {
    if (this.connected >= this.connections) {
      this.connectionWaits++;
      this.stage[ticket] = WAITS_FOR_CONNECTION;
      this.unconnected.join(0, ticket);
      return;
    }
    this.connected++;
    const row = this.row[ticket];
    const locked = this.rows.lockedUntilMs(row) > this.sim.now || this.rows.waitingAt(row) !== 0;
    if (locked) this.waitFor(row, ticket);
    else this.work(ticket);
  }

  private waitFor(row: number, ticket: number): void {
    const { sim, rows } = this;
    const nowMs = sim.now;
    const before = rows.waitingAt(row);
    this.lockWaits++;
    if (this.deadlockCheckMs > 0) this.lockManager.arrive(nowMs, this.deadlockCheckMs * (before + 1));
    this.stage[ticket] = WAITS_FOR_ROW;
    this.sinceMs[ticket] = nowMs;
    rows.push(row, ticket);
    // The transaction that holds the lock has no ticket, so nothing else would report its end.
    const untilMs = rows.lockedUntilMs(row);
    if (before === 0 && untilMs !== Number.POSITIVE_INFINITY) sim.at(untilMs, this.freeHandler, row);
    this.patience[ticket] = sim.at(nowMs + this.lockWaitMaxMs, this.timeoutHandler, ticket);
  }

  /** Gives the ticket its row (if it needs one), as soon as the lock manager is free. */
  private work(ticket: number): void {
    const nowMs = this.sim.now;
    const row = this.row[ticket];
    let fromMs = nowMs;
    if (row !== NO_ROW) {
      this.rows.lockUntil(row, Number.POSITIVE_INFINITY);
      fromMs += this.lockManager.backlogMs(nowMs);
    }
    this.stage[ticket] = WORKS;
    this.step[ticket] = this.sim.at(fromMs + this.workMs.sample(this.stream), this.workedHandler, ticket);
  }

  private worked(ticket: number): void {
    this.stage[ticket] = ENDS;
    this.rows.commit(this.row[ticket]);
    const endMs = this.user.worked(ticket);
    if (endMs > this.sim.now) this.sim.at(endMs, this.endHandler, ticket);
    else this.end(ticket);
  }

  private end(ticket: number): void {
    const row = this.row[ticket];
    this.connected--;
    this.leave(ticket);
    if (row !== NO_ROW) this.passOn(row);
    this.connectNext();
  }

  /** Gives a free row to the ticket that has waited longest. */
  private passOn(row: number): void {
    this.rows.lockUntil(row, this.sim.now);
    const ticket = this.rows.shift(row);
    if (ticket === NOBODY) return;
    this.sim.cancel(this.patience[ticket]);
    this.lockWaitMs += this.sim.now - this.sinceMs[ticket];
    this.work(ticket);
  }

  private connectNext(): void {
    if (this.unconnected.length(0) > 0 && this.connected < this.connections)
      this.connect(this.unconnected.take(0));
  }

  private timeOut(ticket: number): void {
    const row = this.row[ticket];
    this.lockTimeouts++;
    this.lockWaitMs += this.lockWaitMaxMs;
    this.rows.remove(row, ticket);
    this.rows.commit(row);
    this.connected--;
    this.leave(ticket);
    this.user.failed(ticket, "lockWait");
    this.connectNext();
  }

  /** Frees a ticket, whose number is reused. */
  private leave(ticket: number): void {
    this.rows.leave(this.row[ticket]);
    this.stage[ticket] = FREE;
    this.nextFree[ticket] = this.freeTicket;
    this.freeTicket = ticket;
  }

  private takeTicket(): number {
    const free = this.freeTicket;
    if (free !== NOBODY) {
      this.freeTicket = this.nextFree[free];
      return free;
    }
    if (this.tickets === this.room) this.moveInto(new TicketTable(2 * this.room));
    return this.tickets++;
  }
}
