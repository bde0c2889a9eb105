import { numbersOf } from "../../findings/capacity/search-words.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { Result } from "../../result/result.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { overridesOf } from "../search/overrides.ts";
import type { SearchContext } from "./trying.ts";

/**
 * The run at the proven value, or else at the tested value next to the limit, where all goals are met; at the limit of the range if it has none. The search has done this
 * run already. Undefined for labs, for an order, and for an answer that leaves out the scenario's faults.
 */
export async function runAtLimit(
  found: CapacityResult,
  { trials }: SearchContext,
): Promise<{ at: Place; result: Result } | undefined> {
  const { axis, limit, find, status, from, to, system } = found;
  if (architectureOf(trials.scenarioAt([])) === undefined || status === "no data") return undefined;
  if (found.order !== undefined || system === undefined || system.withoutFaults !== undefined)
    return undefined;
  const numbers = numbersOf(found);
  const isWithin = (x: number) =>
    limit === null || (find === "largest" ? x <= limit.at.number : x >= limit.at.number);
  const within = numbers.filter(isWithin);
  // More of a size is better, more load is worse.
  const isLowest =
    find === "smallest" || (limit === null && (status === "all hold") === (system.varied !== undefined));
  const number = found.proven?.at.number ?? (isLowest ? Math.min(...within) : Math.max(...within));
  const text = found.tested.plan.points[numbers.indexOf(number)]?.values[0];
  if (text === undefined) return undefined;
  const at = [from, to].find((end) => end.number === number) ?? { number, text };
  return { at, result: await trials.result(overridesOf([axis], [text])) };
}
