/** What arithmetic says about a size that is too small. */
import { isScalingMinimum, type Shortage } from "../../../result/capacity/order.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { capacityOf } from "../../../scenario/reasoning/sheet/resource.ts";
import { mostServersOf } from "../../../scenario/reasoning/sheet/servers.ts";
import { labelOf } from "./cases.ts";
import type { Need } from "./estimate/arithmetic.ts";

export function shortageOf({ size, demand, situation, column }: Need): Shortage {
  const { scenario, lostOf, fault, failure } = situation;
  const { component, resource, place, unit, peak, bandwidthShare = 1 } = demand;
  const isAtMinimum = isScalingMinimum(size);
  const servers = isAtMinimum ? demand.servers : mostServersOf(scenario, demand);
  return withoutUndefined<Shortage>({
    component,
    resource,
    place,
    unit,
    needs: roundFigure(bandwidthShare * peak, "figure"),
    has: roundFigure(bandwidthShare * capacityOf(demand, servers - lostOf(demand, servers)), "figure"),
    case: column.kind,
    fault: fault?.words,
    failure: failure && { label: labelOf(failure) },
    isAtMinimum: isAtMinimum || undefined,
  });
}
