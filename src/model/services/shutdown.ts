import type { Simulation } from "../../kernel/simulation.ts";

/** Time that a stopped process gets for its open requests: Kubernetes' default `terminationGracePeriodSeconds` [ms]. */
const GRACE_MS = 30_000;

/** Interval of the checks for open requests; shorter while a restart waits, because the interval adds to the downtime [ms]. */
const CHECK_MS = 1000;
const AWAITED_CHECK_MS = 10;

interface ShutdownOptions {
  sim: Simulation;
  /** How long the process keeps its connections after its last request [ms]. */
  drainMs: number;
  isIdle: () => boolean;
  failRequests: () => void;
  /** Ends the process, and calls `complete`. */
  exit: () => void;
}

/** The graceful shutdown of one process: it finishes its requests within the grace period, drains, and exits. */
export class Shutdown {
  private readonly options: ShutdownOptions;
  private readonly deadlineMs: number;
  private readonly listeners: (() => void)[] = [];
  private phase: "finishing" | "draining" | "ended" = "finishing";

  constructor(options: ShutdownOptions) {
    this.options = options;
    this.deadlineMs = options.sim.now + Math.max(GRACE_MS, options.drainMs);
  }

  begin(): void {
    this.checkEvery(CHECK_MS);
  }

  /** Calls `listener` when the process has ended, possibly before this returns. */
  onEnd(listener: () => void): void {
    this.listeners.push(listener);
    this.checkEvery(AWAITED_CHECK_MS);
  }

  /** The process has exited or crashed. */
  complete(): void {
    this.phase = "ended";
    for (const listener of this.listeners) listener();
  }

  private checkEvery(intervalMs: number): void {
    const { sim, drainMs, isIdle, failRequests, exit } = this.options;
    if (this.phase !== "finishing") return;
    if (!isIdle()) {
      if (sim.now < this.deadlineMs) {
        sim.callAt(Math.min(this.deadlineMs, sim.now + intervalMs), () => this.checkEvery(intervalMs));
        return;
      }
      failRequests();
    }
    this.phase = "draining";
    if (drainMs === 0) exit();
    else
      sim.callAt(sim.now + drainMs, () => {
        if (this.phase === "draining") exit();
      });
  }
}
