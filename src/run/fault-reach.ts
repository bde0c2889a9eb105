import { max } from "d3-array";
import { partLoads, wasSaturated } from "../result/parts/part-loads.ts";
import type { Incident, Result } from "../result/result.ts";
import { canReach, type Measured } from "../scenario/failures/fault-reach.ts";
import { faultTarget } from "../scenario/parts/faults.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** Kinds of components that all requests share. Once one is saturated, a fault of any request can affect the others. */
const SHARED_FAMILIES = ["carriers", "clusters", "lines"];

/** Requests have piled up if they amount to the traffic of this time, and to this number of simulated requests. */
const BACKLOG_MIN = { ms: 1000, count: 10 };

type Period = { readonly atMs: number; readonly untilMs?: number | null | undefined };
type ReachTest = (incident: Pick<Incident, "kind" | "part"> & Period, measured: Measured) => boolean;

/** Returns whether a fault of a run can have changed a metric. The estimated impact of a fault and the rows of a missed budget both follow this rule. */
export function reachTestOf(scenario: Scenario, result: Result): ReachTest {
  const loads = partLoads(result);
  const isSharedSaturated = loads.some(
    (load) => SHARED_FAMILIES.includes(load.kind.family) && load.full.some((_, w) => wasSaturated(load, w)),
  );
  // Waiting requests may take all workers of the access servers for only a part of a window.
  const briefShare = BACKLOG_MIN.ms / result.series.partWindowMs;
  const mayLackWorkers =
    scenario.access.blocking &&
    loads.some(
      ({ kind, full }) => kind.family === "clusters" && full.some((share) => (share ?? 0) >= briefShare),
    );
  return (incident, measured) => {
    const { kind, part } = incident;
    const hasBacklog = requestsPiledUp(result, incident);
    const isAllCoupled = isSharedSaturated || (hasBacklog && mayLackWorkers);
    return scenario.faults
      .filter((fault) => fault.kind === kind && faultTarget(fault).part === part)
      .some(canReach(measured, scenario, { isAllCoupled, hasBacklog }));
  };
}

/** Whether requests of some type piled up during a fault. They then arrive in a burst, also at components that the fault did not touch. */
export function requestsPiledUp({ series, scale }: Result, { atMs, untilMs }: Period): boolean {
  const windowOf = (ms: number) => Math.max(0, Math.floor((ms - series.fromMs) / series.stepWindowMs));
  const first = windowOf(atMs);
  const peak = (counts: readonly number[]) =>
    max(counts.slice(first, windowOf(untilMs ?? Infinity) + 1)) ?? 0;
  return Object.values(series.steps).some(
    ({ inFlight, offered }) =>
      peak(inFlight) - (inFlight[first - 1] ?? 0) >
      Math.max((peak(offered) * BACKLOG_MIN.ms) / series.stepWindowMs, BACKLOG_MIN.count * scale.k),
  );
}
