import { partLoads, wasSaturated } from "../result/parts/part-loads.ts";
import type { Incident, Result } from "../result/result.ts";
import { canReach, type Measured } from "../scenario/failures/fault-reach.ts";
import { faultTarget } from "../scenario/parts/faults.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** Kinds of components that all requests share. Once one is saturated, a fault of any request can affect the others. */
const SHARED_FAMILIES = ["carriers", "clusters", "lines"];

type ReachTest = (incident: Pick<Incident, "kind" | "part">, measured: Measured) => boolean;

/** Returns whether a fault of a run can have changed a metric. The impact of a fault and the rows of a missed budget both follow this rule. */
export function reachTestOf(scenario: Scenario, result: Result): ReachTest {
  const isSharedSaturated = partLoads(result).some(
    (load) => SHARED_FAMILIES.includes(load.kind.family) && load.full.some((_, w) => wasSaturated(load, w)),
  );
  return ({ kind, part }, measured) =>
    scenario.faults
      .filter((fault) => fault.kind === kind && faultTarget(fault).part === part)
      .some(canReach(measured, scenario, isSharedSaturated));
}
