import { max } from "d3-array";
import type { WorldSnapshot } from "../model/world-snapshot.ts";
import { calleeOf } from "../result/component-id.ts";
import { type PartLoad, partLoads, wasSaturated } from "../result/parts/part-loads.ts";
import type { Incident, Result } from "../result/result.ts";
import { faultTarget } from "../scenario/parts/faults.ts";
import {
  canReach,
  hasMovablePublishers,
  type Measured,
  staysInSet,
} from "../scenario/reasoning/failures/fault-reach.ts";
import { gapOfFault } from "../scenario/reasoning/tested/fault-gaps.ts";
import { partsInUse } from "../scenario/reasoning/tested/parts-in-use.ts";
import type { Fault, Scenario } from "../scenario/scenario.ts";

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
    const hasBacklog = requestsPiledUp(result, incident);
    const isAllCoupled = isSharedSaturated || (hasBacklog && mayLackWorkers);
    return faultsOf(scenario, incident).some(canReach(measured, scenario, { isAllCoupled, hasBacklog }));
  };
}

/** The sets to which a fault is confined; empty for other faults. */
const setsOf = ({ incidents, plan }: WorldSnapshot, { kind, part, atMs }: Incident): string[] =>
  incidents
    .filter((one) => one.kind === kind && one.part === part && one.atMs === atMs && one.idcs === undefined)
    .flatMap(({ sets, cells }) => [...cells, ...sets.flatMap((set) => plan.sets[set]?.name ?? [])]);

/** Whether a fault can bring more work to a set. The work of a broken set moves only within its region. */
export function reachesSet(world: WorldSnapshot, fault: Incident, set: string): boolean {
  const regionOf = (name: string) => world.plan.sets.find((one) => one.name === name)?.region;
  const sets = setsOf(world, fault);
  return sets.length === 0 || sets.map(regionOf).includes(regionOf(set));
}

/** Returns whether a fault of a run can have delayed a queue in one set. */
export function queueReachOf(
  world: WorldSnapshot,
  result: Result,
): (queue: string) => (fault: Incident, set: string) => boolean {
  const { scenario } = world.params;
  const reaches = reachTestOf(scenario, result);
  return (queue) => {
    const reaching = (result.incidents ?? []).filter((fault) => reaches(fault, { queue }));
    const isShared = !staysInSet(queue, scenario);
    const isMovable = hasMovablePublishers(queue, scenario);
    return (fault, set) => {
      if (!reaching.includes(fault)) return false;
      const sets = setsOf(world, fault);
      if (isShared || sets.length === 0 || sets.includes(set)) return true;
      const movesWork = fault.part !== queue && (isMovable || requestsPiledUp(result, fault));
      return movesWork && reachesSet(world, fault, set);
    };
  };
}

/** Whether the traffic of a faulty line moved to another path. */
export const isRerouted = ({ reroutedTo }: Incident): boolean => typeof reroutedTo === "string";

/** Families whose components are named after a service, a database or an external service. */
const NAMED_FAMILIES = ["services", "calls", "connections", "databases", "partners"];

/**
 * Returns the request types on which a fault of this run can have had an effect. The types in `hit` use the broken component or
 * line. Other types are `exposed` only if the former piled up, or used a saturated component: only then do they take anything from others.
 */
export function exposedTypesOf(
  scenario: Scenario,
  result: Result,
): (incident: Incident) => { hit: string[]; exposed: string[] } {
  const { fromMs, partWindowMs, steps } = result.series;
  const types = Object.keys(steps).map((step) => ({ step, use: partsInUse(scenario, [step]) }));
  const reaches = reachTestOf(scenario, result);
  return (incident) => {
    const hit = types.filter(({ use }) =>
      faultsOf(scenario, incident).some(
        (fault) => gapOfFault(fault, use)?.isPartial ?? !gapOfFault(fault, use),
      ),
    );
    const isUsed = ({ kind, part }: PartLoad) =>
      hit.some(({ use }) => !NAMED_FAMILIES.includes(kind.family) || use.called.has(calleeOf(part)));
    const isDuring = (window: number) =>
      fromMs + (window + 1) * partWindowMs > incident.atMs &&
      fromMs + window * partWindowMs < (incident.untilMs ?? Infinity);
    const spreads =
      requestsPiledUp(
        result,
        incident,
        hit.map(({ step }) => step),
      ) ||
      partLoads(result).some(
        (load) => isUsed(load) && load.full.some((_, w) => isDuring(w) && wasSaturated(load, w)),
      );
    const reached = (some: typeof types) =>
      some.map(({ step }) => step).filter((step) => reaches(incident, { step }));
    return { hit: reached(hit), exposed: reached(spreads ? types : hit) };
  };
}

export const faultsOf = (scenario: Scenario, { kind, part }: Pick<Incident, "kind" | "part">): Fault[] =>
  scenario.faults.filter((fault) => fault.kind === kind && faultTarget(fault).part === part);

/** Whether requests of some type piled up during a fault. They then arrive in a burst, also at components that the fault did not touch. */
export function requestsPiledUp(
  { series, scale }: Result,
  { atMs, untilMs }: Period,
  types: readonly string[] = Object.keys(series.steps),
): boolean {
  const windowOf = (ms: number) => Math.max(0, Math.floor((ms - series.fromMs) / series.stepWindowMs));
  const first = windowOf(atMs);
  const peak = (counts: readonly number[]) =>
    max(counts.slice(first, windowOf(untilMs ?? Infinity) + 1)) ?? 0;
  return Object.entries(series.steps).some(
    ([type, { inFlight, offered }]) =>
      types.includes(type) &&
      peak(inFlight) - (inFlight[first - 1] ?? 0) >
        Math.max((peak(offered) * BACKLOG_MIN.ms) / series.stepWindowMs, BACKLOG_MIN.count * scale.k),
  );
}
