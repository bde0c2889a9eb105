import { sum } from "d3-array";
import { combined } from "../../changes/change.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";
import { isRegression } from "../drawbacks.ts";
import { lastingDrawback } from "../quiet-day.ts";
import type { Candidate } from "./candidates.ts";
import { changeOf, type Design, shortfallOf } from "./design.ts";

/** A single run in which a design has to meet the budgets: that of the first seed, or of a seed that has refuted an earlier design. */
interface Situation {
  readonly trials: Trials;
  readonly unchanged: TrialOutcome;
}

/** Runs and judges designs in all situations. Its methods throw as `Trials.run` does. */
export class Situations {
  readonly all: readonly Situation[];

  constructor(all: readonly Situation[] = []) {
    this.all = all;
  }

  /** The first seed at scale 1/k. */
  static at(trials: Trials, k: number): Promise<Situations> {
    return new Situations().with(trials.in({ ...trials.setup.window, k }));
  }

  /** These situations, and the first seed of further trials. */
  async with(trials: Trials): Promise<Situations> {
    const unchanged = await trials.runOne({ overrides: [], k: trials.setup.window.k, seeds: 1 });
    return new Situations([...this.all, { trials, unchanged }]);
  }

  get first(): Situation {
    return this.all[0] as Situation;
  }

  /** Undefined if the changes are invalid in some situation. */
  async run(changes: readonly Candidate[], withResult = false): Promise<Design | undefined> {
    const { overrides } = combined(changes);
    if (!this.all.every(({ trials }) => trials.isValid(overrides))) return undefined;
    const runs = [];
    for (const { trials, unchanged } of this.all) {
      const outcome = await trials.runOne({ ...unchanged.trial, overrides, withResult });
      runs.push({ outcome, ...shortfallOf(unchanged, outcome) });
    }
    return {
      changes,
      outcomes: runs.map(({ outcome }) => outcome),
      open: sum(runs, ({ open }) => open),
      distance: sum(runs, ({ distance }) => distance),
      impact: sum(runs, ({ impact }) => impact),
    };
  }

  /** Whether the runs of a design show a drawback. */
  isRegression({ changes, outcomes }: Design): boolean {
    const { refuses } = changeOf(changes);
    return this.all.some(({ unchanged }, i) => isRegression(unchanged, outcomes[i] as TrialOutcome, refuses));
  }

  /** Whether a design has no drawback, neither in its runs nor on other days. */
  async isSafe(design: Design): Promise<boolean> {
    if (this.isRegression(design)) return false;
    const { trials, unchanged } = this.first;
    const outcome = design.outcomes[0] as TrialOutcome;
    return (await lastingDrawback(trials, design.changes, outcome, unchanged.trial.k)) === undefined;
  }
}
