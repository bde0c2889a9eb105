import type { Span } from "../../result/span.ts";
import type { SetCellParts } from "./set-cell-parts.ts";

/** The current faults of a set's database: outages and slowdowns. Faults may overlap. */
export class DatabaseFaults {
  /** The periods in which the database accepted no writes, for any reason. Only recorded if a budget needs them. */
  readonly failures: Span[] = [];
  private readonly parts: SetCellParts;
  /** Number of current outages, and how many of them make the database hang. */
  private outages = 0;
  private hangingOutages = 0;
  /** The factor of each current slowdown. */
  private readonly slowdowns: number[] = [];

  constructor(parts: SetCellParts) {
    this.parts = parts;
  }

  /** Whether the database is down: commits fail, and only caches can serve reads. */
  get isDown(): boolean {
    return this.outages > 0;
  }

  /** Whether requests that need the database get no response at all. */
  get isHanging(): boolean {
    return this.hangingOutages > 0;
  }

  get isSlow(): boolean {
    return this.slowdowns.length > 0;
  }

  /** Factor by which all current slowdowns together slow the database. */
  get slowness(): number {
    return this.slowdowns.reduce((product, factor) => product * factor, 1);
  }

  /** Starts an outage, in which the database returns errors, or hangs. */
  beginOutage(nowMs: number, isHanging = false): void {
    this.parts.replicas.suspendWrites(nowMs);
    if (isHanging) this.hangingOutages++;
    if (this.outages++ === 0) this.parts.engine.databaseFailed();
  }

  /** Ends an outage. The database is up again after the last one. */
  endOutage(nowMs: number, wasHanging = false): void {
    this.parts.replicas.resumeWrites(nowMs);
    if (wasHanging) this.hangingOutages--;
    this.outages--;
  }

  /** Multiplies the duration of the database's work by a factor. Its replicas are slowed separately. */
  beginSlowdown(nowMs: number, factor: number): void {
    this.slowdowns.push(factor);
    this.applySlowness(nowMs);
  }

  endSlowdown(nowMs: number, factor: number): void {
    this.slowdowns.splice(this.slowdowns.indexOf(factor), 1);
    this.applySlowness(nowMs);
  }

  private applySlowness(nowMs: number): void {
    const { commits, workers, reads } = this.parts;
    const { slowness } = this;
    commits.slow(nowMs, slowness);
    reads.slow(nowMs, slowness);
    workers?.slow(nowMs, slowness);
  }
}
