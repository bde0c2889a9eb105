import type { Replication } from "../../result/figures/figure.ts";
import type { DisturbanceTimes, LossLimit } from "../../run/run-options.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";

/**
 * An independent run: a scenario, and the options of this run. It is plain data, so that it can be sent to threads and machines.
 */
export interface Task {
  scenario: AnyScenario;
  seed: string;
  /** The scale 1/k: a simulated request stands for k real ones; default the scenario's. Labs have no scale and no clock. */
  k?: number;
  /** Start and end of the measured time [ms since the scenario's start]; default the scenario's. */
  fromMs?: number;
  toMs?: number;
  /** See `RunOptions`. Labs ignore it. */
  hasShortWarmUp?: boolean;
  /** The run ends as soon as one of these limits is reached. Labs ignore them. */
  until?: readonly LossLimit[];
  /** The run ends as soon as it is known whether the system recovers from this disturbance. Labs ignore it. */
  disturbance?: DisturbanceTimes;
  /** See `RunOptions`. Labs ignore it. */
  attemptLimitsMs?: readonly number[];
  /** Whether the outcome includes the text of result.json: always, or only if the run shows where it missed a goal. */
  withResult?: boolean | "ifMissed";
}

/** Measured time and scale of a run; default the scenario's. */
export type Window = Pick<Task, "k" | "fromMs" | "toMs">;

/**
 * The outcome of a task. If a task throws, its error is recorded, and other tasks continue. The error is a bug in hongbao unless `blame`
 * says that the scenario caused it.
 */
export type TaskOutcome =
  | { kind: "done"; replication: Replication; result?: string }
  | { kind: "failed"; message: string; blame?: "scenario" | undefined }
  /** The user interrupted the list before this task was complete. */
  | { kind: "skipped" };

/** Progress of a task: completed share of its simulated time, and events so far. */
export interface TaskProgress {
  share: number;
  events: number;
}
