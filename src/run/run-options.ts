import type { World, WorldOptions } from "../model/world.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { shortWarmUpMs, warmUpMsOf, wholeSecondMs } from "./settling/warm-up.ts";

/** Options of a run. */
export interface RunOptions {
  /** Seed of all random streams; default the scenario's own. */
  seed?: string;
  /** One simulated shake stands for k; default the scenario's own. */
  k?: number;
  /**
   * Start and end of the measured time [ms since the scenario's start]. The simulation starts empty, at least 60 s earlier, and early
   * enough to include existing queues and recent faults. With a budget on an age or a lag, it starts when that of the whole run does.
   */
  fromMs?: number;
  toMs?: number;
  /** Whether the warm-up stays short with any budgets, as if `run.begin` were `fromMs`. It is for the periods that a search chooses. */
  hasShortWarmUp?: boolean;
  /** Called with the progress, every `progressEveryMs` of simulated time. */
  onProgress?: (progress: Progress) => void;
  progressEveryMs?: number;
  /**
   * Called about ten times a second. If it returns true, the run ends with an incomplete result, or throws if the architecture is not
   * built yet.
   */
  shouldStop?: () => boolean;
  /** The run ends early as soon as one of these limits is reached. */
  until?: readonly LossLimit[];
  /** Called with the limit of `until` that ends the run. */
  onLossLimit?: (reached: LossLimit) => void;
  /** Called every 5 s of simulated time. If it returns a reason, the run ends, and is marked incomplete with that reason. */
  look?: (world: World) => string | undefined;
  /** If given, the result has the attempts by how they ended, with these upper limits of the buckets of durations [ms]. */
  attemptLimitsMs?: readonly number[];
  /** Number of threads; each simulates one or more regions. The result does not depend on it. Default 1. */
  threads?: number;
}

/** Options of a run whose result may only be judged. */
export interface ObserveOptions extends RunOptions {
  /** Whether the result lists the scenario's assumptions, which only its readers need. Default true. */
  withAssumptions?: boolean;
  /** Whether missed goals say when and where they were missed. Default true. */
  withMisses?: boolean;
}

/** The number of requests without an answer from which a goal is missed, whatever happens afterwards. */
export interface LossLimit {
  /** The budget's id. */
  goal: string;
  steps: readonly string[];
  /** In real-world units. */
  unanswered: number;
}

/** A disturbance from which a system should recover by itself [ms since the scenario's start]. */
export interface DisturbanceTimes {
  atMs: number;
  overMs: number;
  /** How long the system must stay well to have recovered [ms]. */
  steadyMs: number;
  /** The requests that must be healthy before it, and whose backlog counts; by default the core requests. All kinds must recover. */
  steps?: "core" | "whole";
  /** If given, the watch ends as soon as a kind of request is dead, and no backlog can drain within this time [ms]. */
  hopelessMs?: number;
}

export interface Progress {
  simulatedMs: number;
  fromMs: number;
  toMs: number;
  /** Completed share of the time between `fromMs` and `toMs`, 0 to 1. */
  share: number;
  events: number;
}

/** The options of the simulation, from those of the run. */
export function worldOptionsOf(scenario: Scenario, options: RunOptions): WorldOptions {
  const fromMs = wholeSecondMs(options.fromMs ?? scenario.run.begin);
  return {
    seed: options.seed ?? scenario.run.seed,
    k: options.k ?? scenario.run.scale,
    fromMs,
    toMs: options.toMs ?? scenario.run.to,
    warmUpMs: options.hasShortWarmUp ? shortWarmUpMs(scenario, fromMs) : warmUpMsOf(scenario, fromMs),
  };
}
