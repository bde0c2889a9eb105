import { extent } from "d3-array";
import type { z } from "zod";
import {
  COMPARISON_FORMAT,
  COMPARISON_VERSION,
  type ComparedSide,
  type Comparison,
  comparisonSchema,
} from "../../../result/compare/comparison.ts";
import { type ResolvedScenario, scenarioChanges } from "../../../result/compare/scenario-changes.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import type { Result } from "../../../result/result.ts";
import { judgedSchema } from "../check-report.ts";
import { answeredIn } from "../figures-of-runs.ts";
import { CONFIDENCE, compareFigures } from "./compare-figures.ts";
import type { PairedRuns } from "./metric-pairs.ts";

/** A side of a comparison after its runs. */
export interface Side {
  about: ComparedSide;
  scenario: ResolvedScenario;
  /** The replications, in the order of seeds. */
  replications: Replication[];
  /** The result of the first seed, for the charts; absent for labs. */
  result: Result | undefined;
}

/** Runs that were cut short, and why. */
export function incompleteOf(replications: readonly Replication[]): string[] {
  return replications
    .filter(({ complete }) => !complete)
    .map(({ seed, incompleteBecause }) => `seed ${seed}: ${incompleteBecause.join("; ")}`);
}

/** Runs differ widely if their answered shares are this far apart. */
const WIDELY = 0.15;

function unevenRuns(side: "A" | "B", runs: readonly Replication[]): NonNullable<Comparison["uneven"]> {
  const [worst = 0, best = 0] = extent(runs, (run) => answeredIn([run]));
  return best - worst < WIDELY ? [] : [{ side, worst, best }];
}

/** The document of a comparison, from both sides and their pairs of runs. */
export function compareSides(
  a: Side,
  b: Side,
  pairs: PairedRuns & { paired: boolean },
  flags: readonly string[],
  version: string,
): Comparison {
  const complete = [...pairs.a, ...pairs.b].every((replication) => replication.complete);
  const uneven = [...unevenRuns("A", pairs.a), ...unevenRuns("B", pairs.b)];
  return {
    format: COMPARISON_FORMAT,
    version: COMPARISON_VERSION,
    engine: { name: "hongbao", version },
    a: a.about,
    b: b.about,
    paired: pairs.paired,
    pairs: pairs.a.length,
    flags: [...flags],
    confidence: CONFIDENCE,
    changes: scenarioChanges(a.scenario, b.scenario).map((change) => ({ ...change })),
    ...compareFigures(pairs.a, pairs.b, complete, pairs.misfits),
    ...(complete && uneven.length > 0 && { uneven }),
    complete,
  };
}

/**
 * A comparison, with the verdicts of B's budgets that limit change if there are any.
 */
export const judgedComparisonSchema = comparisonSchema.extend({ verdicts: judgedSchema.array().optional() });

export type JudgedComparison = z.infer<typeof judgedComparisonSchema>;
