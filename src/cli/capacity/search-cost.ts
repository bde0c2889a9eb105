import { overridesForPlan } from "../../analysis/capacity/load-range.ts";
import type { SearchContext } from "../../analysis/capacity/trying.ts";
import type { Window } from "../../analysis/execute/task.ts";
import type { ExperimentSetup } from "../../analysis/search/base-run.ts";
import { mergeOverrides } from "../../result/override-path.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { affordsScale, coarsestScale } from "../../scenario/scale/scale-notes.ts";
import { scale } from "../../scenario/units/unit.ts";
import type { Context } from "../command.ts";
import { plannedRuns, printCost } from "../print-notes.ts";

/** The usual number of runs of a capacity plan whose runs are long. */
export const PLAN_RUNS = 60;

/**
 * Prints the time of a slow search before it begins. A plan's runs have the planned load, which may need a finer scale than today's.
 *
 * @param runs the number of runs to find the limit
 */
export async function printSearchCost(
  file: string,
  { overrides, read, window, finestK = Number.POSITIVE_INFINITY }: ExperimentSetup<Window>,
  { runs, plan }: { runs: number; plan: SearchContext["plan"] },
  context: Context,
): Promise<void> {
  const scenario = read(overrides);
  const ofLimit = plannedRuns({ scenario, window }, runs);
  const planned = plan && architectureOf(read(mergeOverrides(overrides, overridesForPlan(scenario, plan))));
  if (!planned || context.isQuiet) return printCost(file, ofLimit, context);
  const k = Math.min(window.k ?? planned.run.scale, coarsestScale(planned));
  const ofPlan = plannedRuns({ scenario: planned, window: { ...window, k } }, PLAN_RUNS);
  if (k >= finestK || affordsScale(planned, k, window))
    return printCost(file, [...ofPlan, ...ofLimit], context);
  await printCost(file, ofLimit, context);
  const option = `--scale ${scale.print(k)}`;
  await context.terminal.stderr.write(
    `${file}: the planned load needs a finer scale, so a plan may need ${option}\n`,
  );
  await printCost(`${file} with ${option}`, ofPlan, context);
}
