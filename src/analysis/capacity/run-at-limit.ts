import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { Result } from "../../result/result.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { overridesOf } from "../search/overrides.ts";
import type { SearchContext } from "./trying.ts";

/**
 * The run that shows the system at its limit, for a report. The search has made this run already.
 *
 * @returns undefined for a lab, for a capacity plan, without data, and for a limit that leaves out the scenario's faults
 */
export async function runAtLimit(
  result: CapacityResult,
  { trials }: SearchContext,
): Promise<{ at: Place; result: Result } | undefined> {
  const { axis, status, from, to, system, order } = result;
  if (architectureOf(trials.scenarioAt([])) === undefined || status === "no data") return undefined;
  if (order !== undefined || system === undefined || system.withoutFaults !== undefined) return undefined;
  const number = valueAtLimit(result);
  const text = result.tested.plan.points[result.values.indexOf(number)]?.values[0];
  if (text === undefined) return undefined;
  const at = [from, to].find((end) => end.number === number) ?? { number, text };
  return { at, result: await trials.result(overridesOf([axis], [text])) };
}

/** The proven value, or else the tested value next to the limit on its good side. Without a limit, an end of the range. */
function valueAtLimit(result: CapacityResult): number {
  const { proven, limit, find, status, system } = result;
  if (proven !== null) return proven.at.number;
  const { values } = result;
  if (limit !== null)
    return find === "largest"
      ? Math.max(...values.filter((value) => value <= limit.at.number))
      : Math.min(...values.filter((value) => value >= limit.at.number));
  // If all values meet the budgets, the hardest is shown: the smallest size, or the highest load. If none does, the easiest is shown.
  const isSize = system?.varied !== undefined;
  const showsLowest = status === "all hold" ? isSize : !isSize;
  return showsLowest ? Math.min(...values) : Math.max(...values);
}
