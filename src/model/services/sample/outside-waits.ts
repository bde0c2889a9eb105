import type { Simulation } from "../../../kernel/simulation.ts";
import type { MeasuredWaits } from "./measured-waits.ts";
import type { Wait } from "./waits.ts";

/** For each kind of a shard's work: the logs of what its simulated calls wait for outside the sample. */
export class OutsideWaits {
  private readonly sim: Simulation;
  private readonly byKind: MeasuredWaits[][] = [];

  /** @param sim that of the run */
  constructor(sim: Simulation) {
    this.sim = sim;
  }

  /** Begins a wait of a simulated call with this kind of work. */
  begin(waits: MeasuredWaits, kind: number): Wait {
    if (this.byKind[kind]?.includes(waits) !== true) this.add(waits, kind);
    return waits.begin(this.sim.now);
  }

  private add(waits: MeasuredWaits, kind: number): void {
    this.byKind[kind] ??= [];
    const ofKind = this.byKind[kind];
    ofKind.push(waits);
    waits.onRelief = (nowMs) => {
      for (const other of ofKind) other.hope(nowMs);
    };
  }

  /** Whether a simulated call takes a thread without a wait, to measure what the sample calls are waiting for. */
  takesProbe(kind: number): boolean {
    const ofKind = this.byKind[kind];
    for (let i = 0; i < (ofKind?.length ?? 0); i++) if (ofKind[i].takesProbe(this.sim.now)) return true;
    return false;
  }

  /** A fault begins or ends. */
  noticeFault(): void {
    for (const waits of this.byKind.flat()) waits.noticeFault(this.sim.now);
  }
}
