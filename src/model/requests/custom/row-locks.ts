/** The locks of an item's rows in one set. A row serves requests one at a time, first come, first served. */
export interface RowLocks {
  /**
   * A request asks for a row. Returns the time before which it does not get its turn [ms].
   *
   * @param isRepeated whether it is a retry that locks its row again
   */
  ask(row: number, nowMs: number, takes: boolean, isRepeated: boolean): number;
  /** When a request gets the row, once all requests before it have had their turn [ms]. */
  turnMs(row: number, earliestMs: number): number;
  /** Locks a row for a request whose turn has come. Returns how long it has waited [ms]. */
  occupy(row: number, askedMs: number, nowMs: number, lengthMs: number): number;
  /** Total time for which the watched rows were locked up to `nowMs` [ms]. */
  busyMs(nowMs: number): number;
  /** Estimate of the total time until the watched rows are free [ms]. */
  behindMs(nowMs: number): number;
}
