import type { Overrides } from "../../result/override-path.ts";
import type { LossLimit } from "../../run/run-options.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";

/** Number of seeds that must agree on an answer. */
export const SEEDS = 3;
/** Number of seeds that confirm a size or a duration next to its limit, if runs are short. */
export const SEEDS_AT_LIMIT = 8;
/** Maximum number of seeds of a question. All of them confirm a limit near which a few runs may collapse, as in a check. */
export const SEEDS_MAX = 20;

/** The scenario of a question, with its overrides and how it is run. A lab has no window. */
export interface ExperimentSetup<Of extends Window = Required<Window>> {
  readonly overrides: Overrides;
  /** Reads the scenario with these overrides only. @throws if they are invalid */
  read(overrides: Overrides): AnyScenario;
  readonly window: Of;
  /** The finest scale 1/k at which a variant may run if it needs that; default: the window's scale. It is for scales that hongbao chose. */
  readonly finestK?: number | undefined;
  /** The scenario's own seed, then more for questions that need several. */
  readonly seeds: readonly string[];
  /** Goals that many seeds miss. A question counts these goals as missed even if the first seed misses them only narrowly. */
  readonly oftenMissed?: readonly string[] | undefined;
  /** Whether neither the file nor the command states a scale, so that a printed `check` chooses its own. */
  readonly isScaleOpen?: boolean;
  /** `--scale`, `--from` and `--to` with their values, as far as the command has stated them. */
  readonly statedFlags?: readonly string[];
}

/** A variant of the scenario, run with the first `seeds` seeds. */
export interface Changed {
  readonly overrides: Overrides;
  readonly seeds: number;
  /** The scale 1/k; default the scenario's own. */
  readonly k?: number;
  /** Whether the full result of the first seed is needed later: see `Trials.result`. */
  readonly withResult?: boolean;
  /** Losses after which a run may end early, because its outcome is clear. */
  readonly until?: readonly LossLimit[];
}

/** A variant with a known scale. */
export interface Trial extends Changed {
  readonly k: number;
}

/** The default window and scale of a scenario. */
export function windowOf({ run }: Scenario, changes: Window = {}): Required<Window> {
  return { k: run.scale, fromMs: run.begin, toMs: run.to, ...changes };
}
