import { max, range } from "d3-array";
import type { WorldSnapshot } from "../model/world-snapshot.ts";
import { ownerOf, unqualified } from "../result/component-id.ts";
import { faultEndMs } from "../result/derived/fault-periods.ts";
import { actsOn, hasTrait } from "../result/fault-traits.ts";
import type { Incident, Result } from "../result/result.ts";
import { primaryCampus } from "../scenario/databases/instances.ts";
import {
  campusesOfReplicas,
  campusesTakenBy,
  linesBetween,
  regionOfPlace,
} from "../scenario/places/locations.ts";
import type { Fault, Scenario } from "../scenario/scenario.ts";
import type { CollectedDatabase } from "./databases/collect-databases.ts";
import { faultsOf, isRerouted, reachesSet, reachTestOf, requestsPiledUp } from "./fault-reach.ts";

/** The reads from the replicas of one named database, or of the sets in one data centre, by window. */
export interface StaleReads {
  readonly counts: readonly number[];
  readonly totals: readonly number[];
  /** The faults that can make these replicas lag. */
  readonly faults: readonly Incident[];
  /** Whether a fault makes the reads of a window stale by itself. Otherwise it can only bring more writes. */
  readonly isDirect: (fault: Incident, window: number) => boolean;
}

interface Replicas extends Pick<StaleReads, "counts" | "totals"> {
  /** The sets, or the database. */
  readonly owners: readonly string[];
  /** The data centres of all copies of the data. */
  readonly places: readonly string[];
  readonly isHitBy: (fault: Incident) => boolean;
  readonly isLoadedBy: (fault: Incident) => boolean;
}

export function staleReadsOf(
  world: WorldSnapshot,
  result: Result,
  databases: readonly CollectedDatabase[],
): StaleReads[] {
  const { incidents = [] } = result;
  const { scenario } = world.params;
  const all = [...replicasOfSets(world, result), ...replicasOfDatabases(world, result, databases)];
  return all
    .filter(({ counts }) => counts.some(Boolean))
    .map(({ counts, totals, owners, places, isHitBy, isLoadedBy }) => {
      const isOnPath = (fault: Incident) =>
        faultsOf(scenario, fault).some((one) => isBetween(places, one, scenario));
      const direct = incidents.filter((fault) => isHitBy(fault) || (isOnPath(fault) && !isRerouted(fault)));
      const grows = lagGrowthOf(result, owners);
      const ends = new Map(direct.map((fault) => [fault, overloadWindow(result, grows, fault)]));
      // A fault elsewhere does not take over a lag that is already growing during a direct fault.
      const isDuringLag = ({ atMs }: Incident) =>
        grows(windowAt(result, atMs) - 1) &&
        direct.some((one) => one.atMs < atMs && atMs < faultEndMs(result, one));
      return {
        counts,
        totals,
        faults: incidents.filter(
          (fault) => isHitBy(fault) || isOnPath(fault) || (isLoadedBy(fault) && !isDuringLag(fault)),
        ),
        isDirect: (fault, window) => window < (ends.get(fault) ?? 0),
      };
    });
}

/** Whether a fault is on a path between two of some data centres, or takes away a region at the end of such a path. */
function isBetween(places: readonly string[], fault: Fault, scenario: Scenario): boolean {
  if (hasTrait(fault, "partitions dataCentre")) return fault.between.every((end) => places.includes(end));
  const regions = new Set(places.map((place) => scenario.regions[regionOfPlace(scenario, place)]?.id));
  if (hasTrait(fault, "stops region")) return regions.size > 1 && regions.has(fault.region);
  const hops = scenario.routes
    .filter(({ between }) => between.every((end) => regions.has(end)))
    .flatMap(({ between, via }) => [
      between,
      ...via.flatMap((to) => between.map((end) => [end, to] as const)),
    ]);
  if (hasTrait(fault, "partitions region"))
    return hops.some((hop) => fault.between.every((end) => hop.includes(end)));
  return (
    "line" in fault && hops.some((hop) => linesBetween(hop, scenario).some(({ id }) => id === fault.line))
  );
}

/** A lag grows if it rises by more than this from one window to the next [ms]. */
const GROWTH_MIN_MS = 1000;

/** Returns whether the lag of the replicas of some owners grows in a window. */
function lagGrowthOf({ series }: Result, owners: readonly string[]): (window: number) => boolean {
  const all = Object.entries(series.parts.replicas ?? {}).flatMap(([id, { lagMaxMs = [] }]) =>
    owners.includes(ownerOf(id)) ? [lagMaxMs] : [],
  );
  const lagMs = (w: number) => max(all, (lags) => lags[w] ?? 0) ?? 0;
  return (w) => w > 0 && lagMs(w) > lagMs(w - 1) + GROWTH_MIN_MS;
}

const windowAt = ({ series }: Result, ms: number) => Math.floor((ms - series.fromMs) / series.partWindowMs);

/**
 * The first window in which replicas fall behind for another reason than a fault, because their lag grows without it. That is 0 if the lag
 * grows just before the fault, or still after it.
 */
function overloadWindow(result: Result, grows: (window: number) => boolean, fault: Incident): number {
  const next = windowAt(result, faultEndMs(result, fault)) + 1;
  if (grows(windowAt(result, fault.atMs) - 1) || grows(next)) return 0;
  return range(next, windowAt(result, result.clock.endedMs)).find(grows) ?? Number.POSITIVE_INFINITY;
}

function replicasOfSets(world: WorldSnapshot, result: Result): Replicas[] {
  const { scenario, plan } = world.params;
  return world.series.flatMap(({ values }) =>
    [...(values.get("staleness") ?? [])].map(([idc, metrics]): Replicas => {
      const sets = plan.sets.flatMap((set) => (plan.idcs[set.idc]?.id === idc ? set.name : []));
      const read = (metric: string) => Array.from(metrics.get(metric) ?? [], (count) => count ?? 0);
      return {
        counts: read("oldReads"),
        totals: read("reads"),
        owners: sets,
        places: [idc, ...campusesOfReplicas(scenario, idc)],
        isHitBy: (fault) =>
          actsOn(fault, "replica", "setDatabase", "dataCentre", "region") &&
          [...fault.hit.sets, ...fault.hit.replicas.map(ownerOf)].some((set) => sets.includes(set)),
        isLoadedBy: (fault) =>
          actsOn(fault, "dataCentre", "region") ||
          ((fault.maskedSets !== undefined ||
            actsOn(fault, "setDatabase") ||
            requestsPiledUp(result, fault)) &&
            sets.some((set) => reachesSet(world, fault, set))),
      };
    }),
  );
}

function replicasOfDatabases(
  { params: { scenario } }: WorldSnapshot,
  result: Result,
  databases: readonly CollectedDatabase[],
): Replicas[] {
  const reaches = reachTestOf(scenario, result);
  return databases.map(({ name, series, oldReads }) => {
    const database = scenario.databases?.[name];
    const places = database
      ? [primaryCampus(scenario, database), ...database.replicas.map((one) => one.in)]
      : [];
    return {
      counts: oldReads,
      totals: series.reads,
      owners: [name],
      places,
      isHitBy: (fault) =>
        unqualified(fault.part) === name ||
        faultsOf(scenario, fault).some((one) =>
          campusesTakenBy(one, scenario).some((campus) => places.includes(campus)),
        ),
      isLoadedBy: (fault) => requestsPiledUp(result, fault) && reaches(fault, { database: name }),
    };
  });
}
