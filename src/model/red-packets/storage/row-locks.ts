import { Table } from "../../../kernel/table.ts";
import { NOBODY, WaitingLines } from "../../../kernel/waiting-lines.ts";

/** Row of a transaction that inserts a row, so it needs no lock. */
export const NO_ROW = -1;

/** The time of a lock whose end is unknown. */
const UNKNOWN_END = Number.NEGATIVE_INFINITY;

/** Columns, by row with a ticket. */
class LockTable extends Table {
  /** Until when the row is locked [ms]; Infinity if unknown. */
  protected until = new Float64Array(this.room);
  /** Number of tickets for the row, and of those that have not committed. */
  protected here = new Int32Array(this.room);
  protected present = new Int32Array(this.room);
}

/**
 * The locks of a database's rows and the queue for each, first come, first served. Tickets belong to the caller. Few transactions
 * compete for a row, so only rows with a ticket have data.
 */
export class RowLocks extends LockTable {
  /** By row with a ticket: its index in the table. */
  private readonly places = new Map<number, number>();
  private readonly freePlaces: number[] = [];
  /** By index: waiting tickets. */
  private readonly queue = new WaitingLines(16);

  constructor() {
    super(16);
  }

  /** Adds a ticket for the row. A transaction without a ticket may keep the row locked until `lockedUntilMs`. */
  enter(row: number, lockedUntilMs: number): void {
    if (row === NO_ROW) return;
    const place = this.places.get(row) ?? this.takePlace(row);
    this.here[place] = this.here[place] + 1;
    this.present[place] = this.present[place] + 1;
    if (lockedUntilMs > this.until[place]) this.until[place] = lockedUntilMs;
  }

  /** Marks that a ticket has committed, or never will. It must not be in the queue. */
  commit(row: number): void {
    if (row === NO_ROW) return;
    const place = this.places.get(row) as number;
    this.present[place] = this.present[place] - 1;
  }

  /** Removes a ticket that has committed, or never will. */
  leave(row: number): void {
    if (row === NO_ROW) return;
    const place = this.places.get(row) as number;
    const here = this.here[place] - 1;
    this.here[place] = here;
    if (here > 0) return;
    this.places.delete(row);
    this.freePlaces.push(place);
  }

  /** Whether the row is free at `atMs`, without tickets that have not committed. */
  isFree(row: number, atMs: number): boolean {
    return this.lockedUntilMs(row) <= atMs && this.presentAt(row) === 0;
  }

  /** When the row's lock ends [ms]; Infinity if unknown. */
  lockedUntilMs(row: number): number {
    const place = this.placeOf(row);
    return place === undefined ? UNKNOWN_END : this.until[place];
  }

  /** Locks the row for one of its tickets. */
  lockUntil(row: number, ms: number): void {
    const place = this.places.get(row);
    if (place !== undefined) this.until[place] = ms;
  }

  /** Number of the row's tickets that have not committed. */
  presentAt(row: number): number {
    const place = this.placeOf(row);
    return place === undefined ? 0 : this.present[place];
  }

  /** Number of tickets that wait for the row. */
  waitingAt(row: number): number {
    const place = this.places.get(row);
    return place === undefined ? 0 : this.queue.length(place);
  }

  /** Adds a ticket to the end of the row's queue. */
  push(row: number, ticket: number): void {
    this.queue.join(this.places.get(row) as number, ticket);
  }

  /** Removes the ticket that has waited longest and returns it; `NOBODY` if the queue is empty. */
  shift(row: number): number {
    const place = this.places.get(row);
    return place === undefined ? NOBODY : this.queue.take(place);
  }

  /** Removes a ticket from the row's queue. */
  remove(row: number, ticket: number): void {
    this.queue.leave(this.places.get(row) as number, ticket);
  }

  /** Usually no row has a ticket, and no lookup is needed. */
  private placeOf(row: number): number | undefined {
    return this.places.size === 0 ? undefined : this.places.get(row);
  }

  private takePlace(row: number): number {
    const place = this.freePlaces.pop() ?? this.places.size;
    if (place === this.room) this.moveInto(new LockTable(2 * place));
    this.until[place] = UNKNOWN_END;
    this.places.set(row, place);
    return place;
  }
}
