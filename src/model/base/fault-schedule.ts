import type { Simulation } from "../../kernel/simulation.ts";

/** A change of a component by a fault or an action. A component can have several at once, so each reverts only its own effect. */
export interface ScheduledFault {
  atMs: number;
  /** When the fault ends; absent if it lasts until the end of the run. */
  untilMs?: number | undefined;
  apply?: (nowMs: number) => void;
  revert?: (nowMs: number) => void;
  /** Called when the fault has begun and when it has ended, after all other changes of that instant. */
  settle?: (nowMs: number) => void;
}

/** The faults that begin or end at one time, in the order in which they were added. */
interface Instant {
  readonly starts: ScheduledFault[];
  readonly ends: ScheduledFault[];
}

/**
 * The faults and actions of one district. The changes of an instant take effect together, in one event with three phases:
 *
 * 1. Faults that begin are applied.
 * 2. Faults that end are reverted. So a component is not healthy between two adjacent faults.
 * 3. All of these faults settle. Adjacent faults have overlapped for a moment, so an effect that depends on their sum, and cannot
 *    be undone, belongs in this phase: for example, the entries that a cache loses.
 */
export class FaultSchedule {
  private readonly sim: Simulation;
  private readonly instants = new Map<number, Instant>();

  constructor(sim: Simulation) {
    this.sim = sim;
  }

  /**
   * Adds a fault. A fault that began before now begins now, and a fault that is over is ignored.
   *
   * @throws RangeError if the fault ends before it begins
   */
  add(fault: ScheduledFault): void {
    const { atMs, untilMs = Number.POSITIVE_INFINITY } = fault;
    if (!(untilMs > atMs)) throw new RangeError(`a fault ends at ${untilMs} ms, but begins at ${atMs} ms`);
    if (untilMs <= this.sim.now) return;
    this.instantAt(Math.max(atMs, this.sim.now)).starts.push(fault);
    if (untilMs < Number.POSITIVE_INFINITY) this.instantAt(untilMs).ends.push(fault);
  }

  /** Makes a change together with the faults that begin at `atMs`. */
  callAt(atMs: number, change: () => void): void {
    this.add({ atMs, apply: change });
  }

  private instantAt(atMs: number): Instant {
    const known = this.instants.get(atMs);
    if (known !== undefined) return known;
    const instant: Instant = { starts: [], ends: [] };
    this.instants.set(atMs, instant);
    this.sim.callAt(atMs, () => {
      this.instants.delete(atMs);
      for (const { apply } of instant.starts) apply?.(atMs);
      for (const { revert } of instant.ends) revert?.(atMs);
      for (const { settle } of [...instant.starts, ...instant.ends]) settle?.(atMs);
    });
    return instant;
  }
}
