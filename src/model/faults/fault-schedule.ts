import type { Simulation } from "../../kernel/simulation.ts";
import type { TimelineSink } from "../measure/timeline.ts";

/**
 * A fault or an action of operators in the scenario. A part can have several at once, so each reverts only its own
 * effect.
 */
export interface ScheduledFault {
  /** Name of the part in the timeline. */
  part: string;
  text: string;
  atMs: number;
  /** When the fault ends; absent if it lasts until the end of the run. */
  untilMs?: number | undefined;
  apply(nowMs: number): void;
  /** Called once, at untilMs. */
  revert(nowMs: number): void;
}

/** Applies and reverts faults at their times, as events of one district, and records them in its timeline. */
export class FaultSchedule {
  /** Faults that are active. */
  active = 0;

  private readonly sim: Simulation;
  private readonly sink: TimelineSink | undefined;
  private readonly kind: "fault" | "action";
  private readonly faults: ScheduledFault[] = [];
  private readonly applyHandler: number;
  private readonly revertHandler: number;

  /** @param kind kind of the entries in the timeline: operators' actions begin and end like faults */
  constructor(sim: Simulation, sink?: TimelineSink, kind: "fault" | "action" = "fault") {
    this.sim = sim;
    this.sink = sink;
    this.kind = kind;
    this.applyHandler = sim.register((i) => this.apply(i), `${kind} begins`);
    this.revertHandler = sim.register((i) => this.revert(i), `${kind} ends`);
  }

  /**
   * Adds a fault. Faults must be added in the order in which they begin. A fault that began before now begins now, and
   * a fault that is over is ignored.
   *
   * @throws RangeError if the fault ends before it begins
   */
  add(fault: ScheduledFault): void {
    const { part, atMs, untilMs = Number.POSITIVE_INFINITY } = fault;
    if (!(untilMs > atMs))
      throw new RangeError(`fault of ${part}: ends at ${untilMs} ms, begins at ${atMs} ms`);
    if (untilMs <= this.sim.now) return;
    this.faults.push(fault);
    this.sim.at(Math.max(atMs, this.sim.now), this.applyHandler, this.faults.length - 1);
    // Scheduled now and not when the fault begins, so that at the same moment an end comes before a beginning.
    if (untilMs < Number.POSITIVE_INFINITY) this.sim.at(untilMs, this.revertHandler, this.faults.length - 1);
  }

  private apply(i: number): void {
    const fault = this.faults[i];
    const { part, text, untilMs } = fault;
    const atMs = this.sim.now;
    this.active++;
    fault.apply(atMs);
    const end = untilMs === undefined ? {} : { untilMs };
    this.sink?.({ atMs, ...end, kind: this.kind, part, text });
  }

  private revert(i: number): void {
    this.active--;
    this.faults[i].revert(this.sim.now);
  }
}
