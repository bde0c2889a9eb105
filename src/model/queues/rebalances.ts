import type { Simulation } from "../../kernel/simulation.ts";

/** The pauses of a group of owners. A consumer that joins or leaves during a pause makes it begin again. */
export class Rebalances {
  readonly pauses: { readonly fromMs: number; toMs: number }[] = [];
  private readonly options: {
    simulation: Simulation;
    pauseMs: number;
    /** Called when a pause begins and when it ends. */
    setPaused: (isPaused: boolean) => void;
  };

  constructor(options: Rebalances["options"]) {
    this.options = options;
  }

  /** A consumer joins or leaves now. */
  begin(): void {
    const { simulation, pauseMs, setPaused } = this.options;
    if (pauseMs === 0) return;
    const { now } = simulation;
    const toMs = now + pauseMs;
    const last = this.pauses.at(-1);
    if (last !== undefined && last.toMs >= now) last.toMs = toMs;
    else this.pauses.push({ fromMs: now, toMs });
    setPaused(true);
    simulation.callAt(toMs, () => {
      if (this.leftMs(toMs) === 0) setPaused(false);
    });
  }

  /** The rest of the present pause; 0 without one [ms]. */
  leftMs(nowMs: number): number {
    return Math.max(0, (this.pauses.at(-1)?.toMs ?? nowMs) - nowMs);
  }
}
