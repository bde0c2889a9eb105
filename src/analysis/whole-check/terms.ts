/** What a whole check takes, and what it has found so far. */

import type { Overrides } from "../../result/override-path.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { Scale } from "../../scenario/reasoning/scale/command-scale.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import type { Judged, Policy, Verdict } from "../check/check-report.ts";
import type { Executor } from "../execute/executor.ts";
import type { ReplicationOutcome } from "../execute/replicate.ts";
import type { Window } from "../execute/task.ts";
import type { Store } from "../search/trials.ts";

/** A scenario with its period and scale. */
export interface CheckSubject extends Scale {
  readonly scenario: AnyScenario;
  /** The overrides that the scenario has. `read` does not add them. */
  readonly overrides: Overrides;
  read(overrides: Overrides): AnyScenario;
  /** Whether verdicts at a chosen scale stand as they are, unless the file is small enough to be always confirmed at 1/1. */
  readonly acceptsLargeEstimates?: boolean | undefined;
}

export const hasGate = ({ scenario }: Pick<CheckSubject, "scenario">): boolean =>
  architectureOf(scenario)?.failures !== undefined;

/** Tells the user what a check is doing. */
export interface Announcer {
  announce(text: string, durationMs?: number): Promise<void>;
  /** Takes the stage that begins, and those that follow it. A *foreseen* stage requests all its runs at its start. */
  beginStages(stages: readonly CheckStage[]): void;
}

export interface CheckStage {
  readonly name: string;
  readonly isForeseen?: boolean;
}

export interface CheckTerms extends Announcer {
  readonly policy: Policy;
  readonly executor: Executor;
  readonly signal: AbortSignal;
  /** The numbers of seeds at which to judge the budgets; undefined for the default schedule. */
  readonly looks?: readonly number[] | undefined;
  /** Keeps the gate's runs and exact runs; by default, they stay in memory until they are judged. */
  readonly store?: Store | undefined;
  /** Whether the store keeps the other runs, too. */
  readonly storesAll?: boolean;
  /** The version of the build that simulates. */
  readonly version: string;
  /** The command that repeats a run of the gate with these options. */
  commandOf(flags: readonly string[]): string;
}

/** A verdict that the gate has decided has the command of that run. */
export type CheckVerdict = Verdict & Pick<Judged, "assumes"> & { readonly replay?: string };

/** The verdicts on a scenario's budgets, with the runs that count. */
export interface CheckedBudgets extends ReplicationOutcome {
  /** The ids of the budgets that are undecided only because the file omits a key. */
  readonly lackingKeys?: readonly string[];
  readonly window: Window;
  readonly verdicts: readonly CheckVerdict[];
  /** Of these runs, and of those that confirm them. */
  readonly events: number;
  /** The text of each result that shows a miss, by seed. */
  readonly missTexts: ReadonlyMap<string, string>;
}
