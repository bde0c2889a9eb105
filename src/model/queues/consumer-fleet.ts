import { sum } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";

/** The number of a queue's consumers that an action or an autoscaler wants. Added consumers need time to start. */
export class ConsumerFleet {
  /** Whether the number of running consumers has ever changed. */
  hasChanged = false;
  private running: number;
  /** The consumers that are starting, the youngest last. */
  private readonly starting: { count: number }[] = [];
  private readonly options: {
    sim: Simulation;
    firstSize: number;
    startMs: number;
    /** Tells the queue how many consumers run from now on. */
    run: (consumers: number) => void;
  };

  constructor(options: ConsumerFleet["options"]) {
    this.options = options;
    this.running = options.firstSize;
  }

  /** The wanted number, with those that are starting. */
  get size(): number {
    return this.running + sum(this.starting, ({ count }) => count);
  }

  /** The youngest consumers go first. */
  resize(size: number): void {
    const { sim, startMs } = this.options;
    let surplus = this.size - size;
    if (surplus < 0 && startMs > 0) {
      const added = { count: -surplus };
      this.starting.push(added);
      sim.callAt(sim.now + startMs, () => {
        this.starting.shift();
        if (added.count > 0) this.run(this.running + added.count);
      });
      return;
    }
    for (const added of this.starting.toReversed()) {
      const cancelled = Math.min(surplus, added.count);
      added.count -= cancelled;
      surplus -= cancelled;
    }
    this.run(this.running - surplus);
  }

  private run(consumers: number): void {
    this.hasChanged ||= consumers !== this.running;
    this.running = consumers;
    this.options.run(consumers);
  }
}
