/** The ranges of values that `hongbao capacity` searches, and the load for which it plans. */

import { cross } from "d3-array";
import { usualRange } from "../../analysis/capacity/load-range.ts";
import type { PricedMixes } from "../../analysis/capacity/mix/find-mix.ts";
import { costsOf, Grid } from "../../analysis/capacity/mix/grid.ts";
import type { SearchContext } from "../../analysis/capacity/trying.ts";
import type { Window } from "../../analysis/execute/task.ts";
import { isRequired, withRequired } from "../../analysis/experiment/budgets.ts";
import type { ExperimentSetup } from "../../analysis/search/base-run.ts";
import { overridesOf } from "../../analysis/search/overrides.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { ScenarioInput } from "../../scenario/load.ts";
import { PLAN_EXPECTED, plannedLoad } from "../../scenario/parts/plan.ts";
import { billOf } from "../../scenario/reasoning/parameters/bill.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { type Arguments, listOption } from "../command.ts";
import { InputError } from "../input-error.ts";
import { refuseSetByOption, statedWindow } from "../options/window-options.ts";
import { loadPoints } from "../sweep/load-points.ts";
import { searchedOptions, type VariedKey } from "../sweep/vary-option.ts";

export type Plan = SearchContext["plan"];

/** `--plan 1.5` or `--plan 120k/s`; default the scenario's own. */
export function planOption(text: string | undefined, scenario: AnyScenario): Plan {
  const planText = text ?? architectureOf(scenario)?.plan;
  if (planText === undefined) return undefined;
  const plan = plannedLoad(planText);
  if (plan === undefined) throw new InputError(`--plan: found "${planText}", expected ${PLAN_EXPECTED}`);
  return plan;
}

/** The ranges of --vary; by default one, of the load. */
export function rangesOf(args: Arguments, read: ExperimentSetup["read"], plan: Plan): Ranges {
  const vary = listOption(args, "vary");
  if (vary.length === 0 && listOption(args, "set").some((set) => set.startsWith(`${LOAD}=`)))
    throw new InputError(`--set: this command varies ${LOAD} itself. To test one load, use --plan`);
  const ranges = searchedOptions(vary.length > 0 ? vary : [usualVary(read, plan)]);
  for (const { path } of ranges) refuseSetByOption(path, statedWindow(args));
  return ranges;
}

function usualVary(read: ExperimentSetup["read"], plan: Plan): string {
  const range = usualRange(read, plan);
  return `${LOAD}=${range.text(range.low)}..${range.text(range.high)}`;
}

export type Ranges = readonly [VariedKey, ...VariedKey[]];

export const overridesAt = (ranges: Ranges, values: readonly string[]): string[] =>
  overridesOf(
    ranges.map(({ path }) => path),
    values,
  );

/** The scenario at all ends of the ranges: they are read and checked before anything runs. */
export function endsOf(
  file: string,
  input: ScenarioInput,
  overrides: readonly string[],
  ranges: Ranges,
): [AnyScenario, ...AnyScenario[]] {
  const axes = ranges.map(({ axis }) => axis);
  const corners = cross(...ranges.map(({ ends }) => ends));
  const [low, ...higher] = loadPoints(input, overrides, axes, corners);
  if (low === undefined)
    throw new InputError(`--vary: ${ranges.map(({ path }) => path).join(", ")} has no values`);
  const first = withRequired(low.scenario);
  if (!isRequired(first))
    throw new InputError(
      `${file}: it has no budget to search by: add one with max or min, and severity error`,
    );
  return [first, ...higher.map(({ scenario }) => withRequired(scenario))];
}

/** All mixes of several ranges, and the cost of each. @throws InputError if a varied key has no price. */
export function pricedMixes(
  file: string,
  ranges: Ranges,
  { overrides, read }: ExperimentSetup<Window>,
): PricedMixes {
  const grid = new Grid(ranges);
  const { top } = grid;
  const billAt = (mix: number) => billOf(read([...overrides, ...overridesAt(ranges, grid.texts(mix))]));
  const unit = billAt(top)?.unit;
  if (unit === undefined)
    throw new InputError(
      `${file}: it has no prices, so no mix is the cheapest. Add prices, such as --set "costs.set=4k EUR/month", in a lab --set "stations.ID.price=9 EUR/h", or give only one --vary`,
    );
  const costs = costsOf(grid, (mix) => billAt(mix)?.total ?? 0);
  // A key has no price if the largest mix costs the same with that key at its lowest value.
  const unpriced = ranges.filter(
    (_, axis) => costs[grid.at(grid.placesOf(top).with(axis, 0))] === costs[top],
  );
  if (unpriced.length > 0)
    throw new InputError(
      unpriced
        .map(
          ({ path }) =>
            `--vary: ${path} has no price in the scenario: add one, or vary a component that has one`,
        )
        .join("\n"),
    );
  return { grid, costs, unit };
}
