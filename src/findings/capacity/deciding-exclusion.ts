import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { Exclusion } from "../../result/capacity/exclusion.ts";

/**
 * The excluded value that explains an answer. With a limit that no budget sets, it is the first beyond the limit. If no value is accepted,
 * it is the lowest load, or the largest value of another key.
 */
export function decidingExclusion(result: CapacityResult): (Exclusion & { readonly at: Place }) | undefined {
  const { axis, status, find, first, limit, values, tested, excluded = [] } = result;
  const all = excluded.map((exclusion) => ({
    ...exclusion,
    at: { number: values[exclusion.point] ?? 0, text: tested.plan.points[exclusion.point]?.values[0] ?? "" },
  }));
  if (status === "none holds") return all.at(axis === LOAD ? 0 : -1);
  if (limit === null || first !== null) return undefined;
  return find === "largest"
    ? all.find(({ at }) => at.number > limit.at.number)
    : all.findLast(({ at }) => at.number < limit.at.number);
}
