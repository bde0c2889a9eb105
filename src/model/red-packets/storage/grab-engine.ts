/** How a grab engine answered. */
export const GRAB_OUTCOME = {
  /** create: the packet exists; `ref` names it. */
  created: 0,
  /** grab: the member holds a share (perhaps since an earlier attempt). */
  granted: 1,
  /** grab: no share is left. open: the member was let through, but others have opened all shares. */
  empty: 2,
  /** The packet is closed and forgotten, or expired. */
  gone: 3,
  /** open: the member has the amount (perhaps since an earlier attempt). */
  opened: 4,
  /** open: the member holds no share. */
  notGranted: 5,
  /** Too many transactions of this packet are in the database, or its row stayed locked for too long. */
  refused: 6,
  /** The database cannot acknowledge. */
  unavailable: 7,
  /** The transaction waits in the database: `onSettled` is called with its `ticket` later. */
  pending: 8,
} as const;
export type GrabOutcome = (typeof GRAB_OUTCOME)[keyof typeof GRAB_OUTCOME];

/** Counts of a grab engine. */
export class GrabCounts {
  /** Openings refused because too many of the packet's transactions were in the database. */
  refusedAtCap = 0;
  /** Members who were promised a share and found none when they opened. */
  emptyWhenOpened = 0;
  /** Swaps of a packet's counter that came too late, after another. */
  lostRaces = 0;
  /** Members who lost every race and may try to open all the same. */
  letThrough = 0;
  /** Grabs for which a lost counter was read from the database. */
  countersRead = 0;
  /** Grabs while the cache, and so the counter, was down. */
  withoutCache = 0;
  /** Packets of several shares that were opened completely, their money, and their largest shares [fen]. */
  emptied = 0;
  emptiedFen = 0;
  luckiestFen = 0;
}

/** Counts of an engine's transactions in the database. */
export interface TransactionCounts {
  /** Transactions that waited for their row, their total wait [ms], and those that gave up. */
  readonly lockWaits: number;
  readonly lockWaitMs: number;
  readonly lockTimeouts: number;
  /** Transactions that waited for a connection. */
  readonly connectionWaits: number;
}

/**
 * Orders the competing grabs and openings of a set's packets.
 *
 * Every call may be repeated with the same arguments (a retry, a duplicate): money moves once, and an amount stays constant. The
 * details of an answer are fields that are valid until the next call, so a call allocates nothing. A transaction that has to wait
 * in the database is `pending`; the fields are valid again during `onSettled`.
 */
export interface GrabEngine {
  /** When the last call was answered [ms]; for `unavailable`, when that was known. */
  readonly doneAtMs: number;
  /** The share opened by the last call [fen], also by a grab that opens at once. */
  readonly amountFen: number;
  /** Whether the last call changed something; false for a repeated answer. */
  readonly firstTime: boolean;
  /** The member's claim: the share that the last call opened. */
  readonly claim: number;
  /** The version that its transaction wrote, if `firstTime`. */
  readonly version: number;
  /** The packet made by the last `create`. */
  readonly ref: number;
  /** The number of the last pending call. It is reused once the call is settled. */
  readonly ticket: number;
  /** Whether a grab of this packet needs the database now. If not, it is answered from memory. */
  needsDatabase(ref: number): boolean;
  readonly counts: GrabCounts;
  readonly transactions: TransactionCounts;
  /** Called with the outcome of a pending call. It may not call the engine. */
  onSettled: (ticket: number, outcome: GrabOutcome) => void;

  create(nowMs: number, amountFen: number, shares: number): GrabOutcome;
  grab(nowMs: number, ref: number, member: number): GrabOutcome;
  open(nowMs: number, ref: number, member: number): GrabOutcome;
  /** Closes packets that have expired by nowMs and gives back what was left. */
  expireUntil(nowMs: number): void;
  /** The database fails: pending calls get `unavailable`. */
  databaseFailed(): void;
}
