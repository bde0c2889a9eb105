import { sum } from "d3-array";
import type { CapacityResult } from "../../../result/capacity/capacity-result.ts";
import { caseResultOf, costOf, type Order } from "../../../result/capacity/order.ts";
import type { System } from "../../../result/capacity/system.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { architectureOf } from "../../../scenario/by-kind.ts";
import { overridesForPlan, usualLoads } from "../load-range.ts";
import type { SearchContext } from "../trying.ts";
import { TooCoarse } from "./cases.ts";
import { findOrder } from "./find-order.ts";

/** Adds the order to the largest load of an architecture that has a plan, unless the scale is too coarse. */
export async function withOrder(
  limit: CapacityResult,
  { trials, plan, command }: SearchContext,
): Promise<CapacityResult> {
  const scenario = architectureOf(trials.scenarioAt([]));
  if (scenario === undefined || plan === undefined || limit.tooCoarse !== undefined) return limit;
  const { own, planned } = usualLoads(scenario, plan);
  try {
    const order = await findOrder(trials.on(overridesForPlan(scenario, plan)), planned / own, command);
    const { system } = limit;
    return {
      ...limit,
      ...(system && {
        system: { ...system, larger: system.larger ?? largerOf(order, system), lost: lostOf(order) },
      }),
      order,
    };
  } catch (error) {
    if (!(error instanceof TooCoarse)) throw error;
    return { ...limit, proven: null, tooCoarse: error.scales };
  }
}

/** The smallest purchase. */
function largerOf({ load, choices: [, choice] }: Order, { parts }: System): System["larger"] {
  if (choice === undefined) return null;
  const { items, sets } = choice;
  const to = parts.flatMap(({ size }, part) => {
    const added = sum(items, ({ key, from, to }) => (key === size?.key ? to - from : 0));
    const isFirstOfSize = parts.findIndex((other) => other.size?.key === size?.key) === part;
    return size && isFirstOfSize && added > 0 ? { part, count: size.count + added } : [];
  });
  const cost = items.some((item) => item.cost === null) ? null : costOf(choice);
  return { load, to, sets, cost, holds: caseResultOf(choice, "planned")?.verdict === "met" };
}

/** Today's system without a campus. */
function lostOf({ load, choices: [today] }: Order): System["lost"] {
  const { failure, lost = 0, verdict } = caseResultOf(today, "failure") ?? {};
  const [group, campus = ""] = failure?.id.split("/") ?? [];
  return group === "campus"
    ? { campus, load, answered: roundFigure(1 - lost, "share"), holds: verdict === "met" }
    : null;
}
