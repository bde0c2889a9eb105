import { sum } from "d3-array";
import { ambiguityOf } from "../../../result/capacity/ambiguity.ts";
import { LOAD } from "../../../result/capacity/axis.ts";
import type { CapacityResult } from "../../../result/capacity/capacity-result.ts";
import { caseResultOf, costOf, type Order } from "../../../result/capacity/order.ts";
import type { System } from "../../../result/capacity/system.ts";
import { theLimit } from "../../../result/capacity/the-limit.ts";
import { FULL } from "../../../result/parts/part-loads.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { architectureOf } from "../../../scenario/by-kind.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { overridesOf } from "../../ask/trials/overrides.ts";
import { overridesForPlan, usualLoads } from "../load-range.ts";
import { partName } from "../parts-full.ts";
import { faultlessOverrides, type SearchContext } from "../trying.ts";
import { TooCoarse } from "./cases.ts";
import { findOrder } from "./find-order.ts";
import { peakUtilisations } from "./utilisations.ts";

/** Adds the order to the largest load of an architecture that has a plan, unless the scale is too coarse or the input is ambiguous. */
export async function withOrder(
  limit: CapacityResult,
  { trials, plan, command }: SearchContext,
): Promise<CapacityResult> {
  const scenario = architectureOf(trials.scenarioAt([]));
  if (scenario === undefined || plan === undefined || limit.tooCoarse !== undefined) return limit;
  if (ambiguityOf(limit) !== undefined) return limit;
  const { own, planned } = usualLoads(scenario, plan);
  try {
    const order = await findOrder(trials.on(overridesForPlan(scenario, plan)), planned / own, command);
    const { system } = limit;
    return {
      ...limit,
      ...(system && {
        system: { ...system, larger: system.larger ?? largerOf(order, system), lost: lostOf(order) },
      }),
      order: await withSaturation(order, limit, scenario, trials),
    };
  } catch (error) {
    if (!(error instanceof TooCoarse)) throw error;
    return { ...limit, proven: null, tooCoarse: error.scales };
  }
}

/** If the planned traffic saturates today's system, the run at today's limit gives the estimate that the other options have. */
async function withSaturation(
  order: Order,
  found: CapacityResult,
  scenario: Scenario,
  trials: SearchContext["trials"],
): Promise<Order> {
  const { choices, demand, load } = order;
  const [today] = choices;
  const limit = theLimit(found);
  if (!today || !demand || !limit || Math.max(today.busy, today.next?.busy ?? 0) < FULL) return order;
  const tested = found.values?.findLastIndex((value) => value <= limit.number) ?? -1;
  const text = found.tested.plan.points[tested]?.values[0];
  if (text === undefined) return order;
  const faultless = found.system?.withoutFaults ? faultlessOverrides(scenario, trials.setup.window) : [];
  const result = await trials.result([...faultless, ...overridesOf([LOAD], [text])]);
  const [busiest] = peakUtilisations(scenario, result);
  if (busiest === undefined || busiest.full.value >= FULL) return order;
  const shareOfPlan = Math.min(1, Number(text) / load / busiest.full.value);
  const saturation = {
    component: partName(result, busiest),
    perSecond: roundFigure(shareOfPlan * demand.simulated.peakPerSecond, "rate"),
  };
  return { ...order, choices: choices.with(0, { ...today, saturation }) };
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
  const { verdict, values } = caseResultOf(choice, "planned") ?? {};
  return { load, to, sets, cost, holds: verdict === "met", ...(values && { values }) };
}

/** Today's system without a campus. */
function lostOf({ load, choices: [today] }: Order): System["lost"] {
  const { failure, lost = 0, verdict } = caseResultOf(today, "failure") ?? {};
  const [group, campus = ""] = failure?.id.split("/") ?? [];
  return group === "campus"
    ? { campus, load, answered: roundFigure(1 - lost, "share"), holds: verdict === "met" }
    : null;
}
