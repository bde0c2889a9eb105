/** The writes that a primary commits in its term, in order. All times are in ms. */
export interface TermLog {
  readonly term: number;
  readonly commitMs: number[];
  /** When the write was acknowledged to a caller that still waited; Infinity if never. */
  readonly ackMs: number[];
  /** The user; -1 if no read can miss the write. */
  readonly user: number[];
  /** By instance: when each write arrives there, as far as the log was sent. */
  readonly arrivalMs: number[][];
  /** The periods in which commits did not wait for a synchronous replica. */
  readonly alone: { fromMs: number; toMs: number }[];
}

/** The step of reads that none of the scenario's own requests makes, such as reads of consumers and health checks. */
export const NO_STEP = -1;

/**
 * What a region records about a database. Lag, stale reads and lost writes change no request, but need the records of several regions.
 * So they are worked out after the run (`run/databases`).
 */
export interface Journal {
  /** The terms of the primaries in this region. */
  readonly logs: TermLog[];
  /** When callers in this region tried to write, and when they heard that a write had succeeded [ms]. */
  readonly triedMs: number[];
  readonly succeededMs: number[];
  /** All reads, by step and by window of the parts' series. */
  readonly reads: Map<number, number[]>;
  /** The reads from replicas whose users may have written before. */
  readonly rereads: {
    readonly atMs: number[];
    readonly user: number[];
    readonly instance: number[];
    readonly step: number[];
  };
}

export const emptyJournal = (): Journal => ({
  logs: [],
  triedMs: [],
  succeededMs: [],
  reads: new Map(),
  rereads: { atMs: [], user: [], instance: [], step: [] },
});
