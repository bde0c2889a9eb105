/** What `check` and `compare` provide, so that the same code confirms their verdicts at a chosen scale. */

import type { Replication } from "../../result/figures/figure.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Verdict } from "../check/check-report.ts";
import { isClearMiss } from "../check/close-verdict.ts";
import type { ExactAllowance } from "./exact-allowance.ts";
import type { Announcer, CheckStage } from "./terms.ts";

/** What the runs at one scale have shown. */
export interface ScaledRuns {
  readonly replications: readonly Replication[];
  /** The verdicts that another scale may change. */
  readonly verdicts: readonly Verdict[];
  /** The same limits at the ends of a `workRange`, where a pass must hold, too. */
  readonly atEnds: readonly Verdict[];
  /** Whether an interruption or an error has ended the runs. */
  readonly isCutShort: boolean;
}

export interface Judging<Subject, Found> extends Announcer {
  /** Makes the runs and judges them, with the command's usual seeds up to `seedsMax`. It reuses earlier runs at 1/1. */
  run(subject: Subject, seedsMax?: number): Promise<Found>;
  /** The scenarios that run with each seed. */
  readonly scenarios: readonly Scenario[];
  /** The fewest seeds that can give a verdict. */
  readonly seedsMin: number;
  readonly allowance: ExactAllowance;
  /** The stages after the first runs at a scale. */
  readonly following: readonly CheckStage[];
}

/** The scenarios that run with each seed: the sides, and all of them at both ends if one has a `workRange`. */
export function withRangeEnds(...sides: readonly AnyScenario[]): Scenario[] {
  const scenarios = sides.flatMap((side) => architectureOf(side) ?? []);
  const hasRange = scenarios.some((scenario) => workRangeOf(scenario) !== undefined);
  // The ends have the same traffic.
  return hasRange ? [...scenarios, ...scenarios, ...scenarios] : scenarios;
}

/** Whether the build fails at any scale, so that no further run can change its outcome. */
export const failsClearly = ({ verdicts }: ScaledRuns): boolean =>
  verdicts.some((verdict) => verdict.severity === "error" && isClearMiss(verdict));
