import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { OrderNumber, StepNumber } from "../base/numbers.ts";
import type { Pool } from "../base/pool.ts";
import type { RateLimit } from "../base/rate-limit.ts";
import type { Ladder } from "../degradation/ladder.ts";
import type { OverloadControl } from "../overload/overload-control.ts";
import type { Priorities } from "../overload/priorities.ts";
import type { BackOffice } from "../queues/back-office.ts";
import type { Book } from "../queues/book.ts";
import type { GrabEngine } from "../red-packets/storage/grab-engine.ts";
import type { Ledger } from "../red-packets/storage/ledger.ts";
import type { PacketStore } from "../red-packets/storage/packet-store.ts";
import type { ReplicaGroup } from "../replicas/replica-group.ts";
import { type Recorder, Staleness } from "../replicas/staleness.ts";
import type { OwnData } from "../requests/custom/own-data.ts";
import type { Cache } from "./cache.ts";
import type { LogFlush, Workers } from "./database.ts";
import type { GrayFailures } from "./gray-failures.ts";
import type { ReadPath } from "./read-path.ts";
import { Sessions } from "./sessions.ts";

/** Parts that a rung of the ladder can give up. */
type LadderFeature = "avatars" | "details" | "lists" | "credit" | "share" | "open" | "grab";

/** By book: the part whose rung postpones its messages. */
const PUT_OFF_BY: Readonly<Partial<Record<string, LadderFeature>>> = {
  wallet: "credit",
  lists: "lists",
  avatars: "avatars",
};

interface SetCellParts {
  /** Number of the set, over all IDCs. */
  index: number;
  name: string;
  /** Logic servers, and the service time of a request [ms]. */
  logic: Pool;
  logicService: Distribution;
  overload: OverloadControl;
  /** Overload control of the database. */
  writes: OverloadControl;
  priorities: Priorities;
  packets: PacketStore;
  engine: GrabEngine;
  commits: RateLimit;
  /** Undefined if reads and commits do not share workers. */
  workers: Workers | undefined;
  /** Undefined if the replica group's delays include the flush. */
  flush: LogFlush | undefined;
  replicas: ReplicaGroup;
  /** The cache, and the backup cache if there is one. */
  caches: readonly Cache[];
  reads: ReadPath;
  ledger: Ledger;
  /** Sends the messages that fill the books. */
  office: BackOffice;
  /** Data of the requests that the scenario defines, if any. */
  own: OwnData | undefined;
  ladder: Ladder;
  /** By rung: the part that it gives up, and its share of the logic servers' work. */
  gives: readonly LadderFeature[];
  saves: readonly number[];
  stream: RandomStream;
  grays: GrayFailures;
  /** Resources that can be full, by their name in results: `logic` is recorded as `logicUtilisation`. */
  canBeFull: Readonly<Record<string, Pool | RateLimit | undefined>>;
}

/**
 * A set: a self-contained cell of logic servers, cache, replica group and queue. An order stays in one set, so sets never call
 * each other.
 */
export class SetCell {
  readonly parts: SetCellParts;
  /** Sessions of users who open shares, with the packets that they read. */
  readonly sessions = new Sessions();
  /** When the last admitted request leaves the logic servers [ms]. */
  readyMs = 0;
  /** Requests admitted, requests rejected, and requests that failed because the database was down. */
  entered = 0;
  refused = 0;
  unavailable = 0;
  /** Requests told to come back later, by the source of their page (`READ_SOURCE`). */
  readonly later = new Float64Array(6);
  /** Repeated openings answered from caches or copies while the database could not write. */
  readAgain = 0;
  /** Requests whose callers gave up before their turn, and whether the last request was one. */
  expired = 0;
  skipped = false;
  /** By rung of the ladder: logic servers' time saved [ms], and requests with a degraded answer. */
  readonly savedMs: Float64Array;
  readonly touched: Float64Array;
  /** Packets shared by users of region `home` that their groups have not been shown yet. */
  readonly unshown: { order: OrderNumber; home: number }[] = [];
  /** Number of postponed packets to show at each check, once their rung is given back. */
  showAtOnce = 0;
  /** Number of orders created. */
  created = 0;
  private databaseFailures = 0;
  private databaseHangings = 0;
  /** Factors by which current faults slow the database. */
  private readonly slownesses: number[] = [];
  /** Postponed books, and the active rungs at the last update. */
  private readonly putOff = new Set<Book>();
  private putOffRungs = 0;
  /** The active rungs for which `workLeft` was computed. */
  private workLeftRungs = 0;
  private workLeft = 1;

  constructor(parts: SetCellParts) {
    this.parts = parts;
    this.savedMs = new Float64Array(parts.gives.length);
    this.touched = new Float64Array(parts.gives.length);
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
    replicas.staleness = new Staleness(stalenessMs);
  }

  /** A book of the set; undefined if the scenario does not have it. */
  book(name: string): Book | undefined {
    return this.parts.office.book(name);
  }

  get wallet(): Book {
    return this.parts.office.books[0];
  }

  /**
   * Passes a request to the logic servers. False if it is rejected or dropped, or `skipped` because its turn comes after
   * `untilMs`. `readyMs` is when it leaves. After true, call `left` when the answer leaves.
   *
   * @param logicService service time at a logic server
   */
  enter(
    nowMs: number,
    priority = 0,
    untilMs: number = Number.POSITIVE_INFINITY,
    logicService: Distribution = this.parts.logicService,
  ): boolean {
    const { logic, overload, stream } = this.parts;
    this.readyMs = nowMs;
    this.skipped = false;
    if (!overload.admit(nowMs, stream, priority)) {
      this.refused++;
      return false;
    }
    const waitMs = logic.backlogMs(nowMs);
    if (overload.drops(waitMs, nowMs + waitMs)) {
      this.readyMs = nowMs + waitMs;
      overload.gone(this.readyMs);
      this.refused++;
      return false;
    }
    if (nowMs + waitMs > untilMs) {
      overload.gone(nowMs);
      this.expired++;
      this.skipped = true;
      return false;
    }
    this.entered++;
    const serviceMs = this.lighten(logicService.sample(stream));
    // One of k real requests takes `serviceMs`; together they take k times the mean.
    const chargedMs = logic.isWhole ? serviceMs : logicService.mean * this.workLeft;
    const startMs = logic.arrive(nowMs, chargedMs);
    overload.observe(startMs - nowMs, startMs);
    this.readyMs = startMs + serviceMs + this.parts.grays.delayMs;
    return true;
  }

  /** Whether an admitted request may write now. The overload control rejects it if the database's queue is too long. */
  admitsWrite(nowMs: number): boolean {
    const { writes, commits, stream } = this.parts;
    if (writes.admit(nowMs, stream)) {
      writes.observe(commits.backlogMs(nowMs), nowMs);
      return true;
    }
    this.turnsBack();
    return false;
  }

  /** Whether a request that creates or opens a packet may write now. It is also rejected if the queue for its message is full. */
  admitsPacket(nowMs: number): boolean {
    if (!this.parts.office.refusesPacket()) return this.admitsWrite(nowMs);
    this.turnsBack();
    return false;
  }

  /** Counts an admitted request as rejected. */
  turnsBack(): void {
    this.entered--;
    this.refused++;
  }

  /** Total wait of all requests for logic servers and for the database [ms]. */
  get waitedMs(): number {
    const { logic, commits, workers } = this.parts;
    return logic.waitedMs + commits.waitedMs + (workers?.pool.waitedMs ?? 0);
  }

  /** Reports that the answer to a request, admitted at `enteredMs`, leaves the set at `doneMs`. */
  left(enteredMs: number, doneMs: number): void {
    this.parts.overload.ended(doneMs - enteredMs, doneMs);
  }

  /** Priority of a request for the set's overload control. */
  priorityOf(step: StepNumber, order: OrderNumber, member: number, nowMs: number): number {
    const { overload, priorities } = this.parts;
    return overload.levelMax > 0 ? priorities.of(step, order, member, nowMs) : 0;
  }

  /** Number of priorities that are rejected now, from the lowest. */
  get levelsRefused(): number {
    const { levelMax, level } = this.parts.overload;
    return levelMax - level;
  }

  /** Whether the set has a fault of its own. */
  get isImpaired(): boolean {
    return this.databaseDown || this.parts.grays.any || this.slownesses.length > 0;
  }

  /** Whether the database is down: commits fail, and only caches can answer reads. */
  get databaseDown(): boolean {
    return this.databaseFailures > 0;
  }

  /** Whether requests that need the database get no answer at all. */
  get databaseHangs(): boolean {
    return this.databaseHangings > 0;
  }

  /** Starts a fault of the database, in which it returns errors, or hangs. Faults may overlap. */
  databaseFails(hangs = false): void {
    if (hangs) this.databaseHangings++;
    if (this.databaseFailures++ === 0) this.parts.engine.databaseFailed();
  }

  /** Ends a fault of the database, which is up again after the last one. */
  databaseReturns(hung = false): void {
    if (hung) this.databaseHangings--;
    this.databaseFailures--;
  }

  /** Adds a factor on the duration of the database's work. Its copies are slowed separately. */
  slowDatabase(nowMs: number, factor: number): void {
    this.slownesses.push(factor);
    this.paceDatabase(nowMs);
  }

  /** Removes a factor from the duration of the database's work. */
  quickenDatabase(nowMs: number, factor: number): void {
    this.slownesses.splice(this.slownesses.indexOf(factor), 1);
    this.paceDatabase(nowMs);
  }

  /** Whether the ladder leaves a part out now. */
  givesUp(what: LadderFeature): boolean {
    const { activeRungs } = this.parts.ladder;
    return activeRungs !== 0 && ((activeRungs >> this.parts.gives.indexOf(what)) & 1) === 1;
  }

  /** Whether a request's answer lacks a part. If so, it is counted. */
  leavesOut(what: LadderFeature): boolean {
    return this.givesUp(what) && this.leavesOutRung(this.parts.gives.indexOf(what));
  }

  /** Whether a request's answer lacks the part of a rung. If so, it is counted. */
  leavesOutRung(rung: number): boolean {
    if (!this.parts.ladder.active(rung)) return false;
    this.touched[rung] = this.touched[rung] + 1;
    return true;
  }

  /** Updates the ladder with the utilisation of the logic servers and of the whole set, and with the figures of its rungs. */
  climb(
    nowMs: number,
    logicUtilisation: number,
    utilisation = logicUtilisation,
    figures?: ArrayLike<number>,
  ): void {
    this.parts.ladder.update(nowMs, logicUtilisation, figures, utilisation);
    this.rungsChanged();
  }

  /** Takes a rung manually, or returns it to automatic control. */
  takeByHand(nowMs: number, rung: number, taken: boolean): void {
    if (taken) this.parts.ladder.take(nowMs, rung);
    else this.parts.ladder.letGo(nowMs, rung);
    this.rungsChanged();
  }

  /** Stops the consumers of a book while its rung is taken. */
  private rungsChanged(): void {
    const { activeRungs } = this.parts.ladder;
    if (activeRungs === this.putOffRungs) return;
    this.putOffRungs = activeRungs;
    for (const book of this.parts.office.books) {
      const gives = PUT_OFF_BY[book.name];
      const deferring = gives !== undefined && this.givesUp(gives);
      if (deferring === this.putOff.has(book)) continue;
      if (deferring) {
        this.putOff.add(book);
        book.stopConsumers();
      } else {
        this.putOff.delete(book);
        book.resumeConsumers();
      }
    }
  }

  /** Factor by which current faults slow the database. */
  get slowness(): number {
    return this.slownesses.reduce((product, factor) => product * factor, 1);
  }

  private paceDatabase(nowMs: number): void {
    const { commits, workers, flush, reads } = this.parts;
    const { slowness } = this;
    commits.slow(nowMs, slowness);
    reads.slow(nowMs, slowness);
    flush?.slow(slowness);
    if (workers !== undefined) workers.slowness = slowness;
  }

  /** Remaining service time after the savings of the active rungs [ms]. */
  private lighten(serviceMs: number): number {
    const { ladder, saves } = this.parts;
    const { activeRungs } = ladder;
    if (activeRungs !== this.workLeftRungs) {
      this.workLeftRungs = activeRungs;
      this.workLeft = saves.reduce((left, saved, rung) => (ladder.active(rung) ? left - saved : left), 1);
    }
    if (activeRungs === 0) return serviceMs;
    saves.forEach((saved, rung) => {
      if (ladder.active(rung)) this.savedMs[rung] = this.savedMs[rung] + saved * serviceMs;
    });
    return serviceMs * this.workLeft;
  }
}
