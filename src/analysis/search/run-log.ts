import { evidenceOf, type JudgedRun } from "../../result/derived/evidence.ts";
import type { Replication } from "../../result/figures/figure.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Evidence } from "../../result/schema/trials.ts";
import { verdictOn } from "../../run/budgets.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";
import { judgedBudgetsOf } from "../experiment/excess.ts";
import { keyOf } from "./overrides.ts";

/** A change at a scale, in a part of the run. */
type Variant = Window & { readonly overrides: Overrides; readonly k: number };

const keyOfVariant = ({ overrides, k, fromMs, toMs }: Variant): string =>
  [k, fromMs, toMs, keyOf(overrides)].join();

/** The runs of all searches, by change. Evidence counts every seed that any search has run, also if that seed showed nothing new. */
export class RunLog {
  private readonly runs = new Map<string, Map<string, Replication>>();

  get isEmpty(): boolean {
    return this.runs.size === 0;
  }

  add(variant: Variant, replications: readonly Replication[]): void {
    const bySeed = this.runs.getOrInsert(keyOfVariant(variant), new Map());
    for (const run of replications)
      if (run.lost === undefined || !bySeed.has(run.seed)) bySeed.set(run.seed, run);
  }

  /**
   * Undefined if the change was not run with the first seed.
   *
   * @param first the first seed, or its run if no search has made it
   */
  evidence(variant: Variant, scenario: AnyScenario, first: string | JudgedRun): Evidence | undefined {
    const all = [...(this.runs.get(keyOfVariant(variant))?.values() ?? [])]
      // The order in which workers finish must not show in a result.
      .sort((a, b) => a.seed.length - b.seed.length || (a.seed < b.seed ? -1 : 1))
      .map((run) => judgedReplication(scenario, run));
    const own = typeof first === "string" ? all.find(({ seed }) => seed === first) : first;
    return (
      own &&
      evidenceOf(
        variant.k,
        own,
        all.filter(({ seed }) => seed !== own.seed),
      )
    );
  }
}

export function judgedReplication(scenario: AnyScenario, run: Replication): JudgedRun {
  const { seed, complete, lost, people, caveats = [] } = run;
  const goals = judgedBudgetsOf(limitsOf(scenario), run).map(({ id, limit }) => {
    const figure = run.budgets.find((one) => one.id === id);
    const goal = { id, min: limit.min ?? null, max: limit.max ?? null };
    // A run that ended early shows only the goal that it has missed for certain.
    if (figure === undefined || !complete)
      return { ...goal, value: null, isKept: lost === limit.id ? false : null };
    return { ...goal, ...verdictOn(figure, limit) };
  });
  return { seed, goals, people: lost === undefined ? people : undefined, caveats };
}
