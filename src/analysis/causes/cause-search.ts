import { mergeOverrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { LossLimit } from "../../run/run-options.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Suspect } from "../changes/suspects/suspects.ts";
import { MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { keyOf } from "../search/overrides.ts";
import type { Trials } from "../search/trials.ts";
import { stagesOf } from "./suspect-stages.ts";

/** A run without some suspects, which are given by index. */
export interface Without {
  readonly suspects: readonly number[];
  readonly outcome: TrialOutcome;
}

/** The state that the steps of a search for causes share, and the runs that leave out suspects. */
export class CauseSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  /** The unchanged run at the scenario's own scale, and its result. */
  readonly own: TrialOutcome;
  readonly result: Result;
  readonly isQuick: boolean;
  /** The goals to explain. */
  readonly goals: readonly string[];
  /** All possible suspects, in the order in which they are tried. */
  readonly stages: readonly Suspect[][];
  /** The first stage: faults, rules and safeguards. */
  readonly faults: readonly Suspect[];
  /** The suspects tried so far. Causes refer to them by index, so new ones are appended. */
  suspects: readonly Suspect[] = [];

  constructor(trials: Trials, scenario: Scenario, own: TrialOutcome, result: Result, isQuick: boolean) {
    this.trials = trials;
    this.scenario = scenario;
    this.own = own;
    this.result = result;
    this.isQuick = isQuick;
    const missed = own.goalsThatAre("missed");
    this.goals = isQuick ? [...missed, MOST_ANSWERED_GOAL] : missed;
    this.stages = stagesOf(scenario, result, trials.setup.window);
    this.faults = this.stages[0] ?? [];
  }

  /** Whether a suspect is still untried, and the scenario accepts its overrides. */
  isNew({ overrides }: Suspect): boolean {
    return (
      this.suspects.every((known) => keyOf(known.overrides) !== keyOf(overrides)) &&
      this.trials.isValid(overrides)
    );
  }

  /** The outcome without each group of suspects. An empty group gives the unchanged run. */
  runsWithout(
    groups: readonly (readonly number[])[],
    k: number,
    seeds: number,
    until: readonly LossLimit[] = [],
  ): Promise<TrialOutcome[]> {
    return this.trials.run(groups.map((group) => ({ overrides: this.overridesOf(group), k, seeds, until })));
  }

  /** The outcome of one run without a group; undefined if no more runs are allowed. */
  affordableWithout(group: readonly number[], k: number): Promise<TrialOutcome | undefined> {
    return this.trials.runIfAffordable({ overrides: this.overridesOf(group), k, seeds: 1 });
  }

  private overridesOf(group: readonly number[]): string[] {
    return mergeOverrides(
      [],
      group.flatMap((i) => this.suspects[i]?.overrides ?? []),
    );
  }
}
