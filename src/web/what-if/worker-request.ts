import type { Column } from "../../report/what-if/column.ts";
import type { Replication } from "../../result/figures/figure.ts";

/** The scenario of a report, and the version of the simulator that the report contains. */
interface BaseRun {
  /** The scenario with all its defaults, as the result repeats it. */
  readonly resolved: Readonly<Record<string, unknown>>;
  readonly version: string;
}

/** Scale and measured time of the runs. */
export interface Window {
  readonly k: number;
  readonly fromMs: number;
  readonly toMs: number;
  /** See `RunOptions`. */
  readonly hasShortWarmUp?: boolean;
}

/** Requests from the page to its worker. Each is complete, because the worker keeps no state. */
export type WorkerRequest =
  /** Checks overrides, and returns the changed scenario as YAML. */
  | {
      readonly ask: "check";
      readonly base: BaseRun;
      readonly sets: readonly string[];
      readonly window: Window;
      readonly seed: string;
    }
  /** Writes a run as a file with only the values that differ from the defaults. */
  | {
      readonly ask: "file";
      readonly base: BaseRun;
      readonly sets: readonly string[];
      readonly window: Window;
      readonly seed: string;
    }
  /** Lists the names of all parameters for `--set`. */
  | { readonly ask: "names"; readonly base: BaseRun }
  /** Describes a parameter. */
  | { readonly ask: "parameter"; readonly base: BaseRun; readonly path: string }
  /** Simulates the scenario with overrides; `command` is the same run on the command line. */
  | {
      readonly ask: "run";
      readonly base: BaseRun;
      readonly command: string;
      readonly sets: readonly string[];
      readonly window: Window;
      readonly seed: string;
    }
  /** Draws a report that compares two runs, or several pairs of runs, each pair with the same seed. */
  | {
      readonly ask: "draw";
      readonly base: BaseRun;
      readonly sets: readonly string[];
      readonly before: readonly SimulatedRun[];
      readonly after: readonly SimulatedRun[];
    };

/** A run that the worker has simulated. */
export interface SimulatedRun {
  /** The text of its `result.json`, as `hongbao run` would write it. */
  readonly result: string;
  readonly column: Column;
  readonly replication: Replication;
}
