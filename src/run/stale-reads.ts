import { max, range } from "d3-array";
import type { WorldSnapshot } from "../model/world-snapshot.ts";
import { ownerOf, unqualified } from "../result/component-id.ts";
import { faultEndMs } from "../result/derived/fault-periods.ts";
import { actsOn, hasTrait } from "../result/fault-traits.ts";
import type { Incident, Result } from "../result/result.ts";
import { hasReplicasAbroad, regionOfPlace } from "../scenario/places/locations.ts";
import type { CollectedDatabase } from "./databases/collect-databases.ts";
import { isRerouted, reachesSet, reachTestOf, requestsPiledUp } from "./fault-reach.ts";

/** The reads from the replicas of one named database, or of the sets in one data centre, by window. */
export interface StaleReads {
  readonly counts: readonly number[];
  readonly totals: readonly number[];
  /** The faults that can make these replicas lag. */
  readonly faults: readonly Incident[];
  /** Whether a fault makes the reads of a window stale by itself, at any load. Otherwise it can only bring more writes. */
  readonly isDirect: (fault: Incident, window: number) => boolean;
}

interface Replicas extends Pick<StaleReads, "counts" | "totals"> {
  /** The sets, or the database. */
  readonly owners: readonly string[];
  readonly isAbroad: boolean;
  readonly isHitBy: (fault: Incident) => boolean;
  readonly isLoadedBy: (fault: Incident) => boolean;
}

export function staleReadsOf(
  world: WorldSnapshot,
  result: Result,
  databases: readonly CollectedDatabase[],
): StaleReads[] {
  const { incidents = [] } = result;
  const all = [...replicasOfSets(world, result), ...replicasOfDatabases(world, result, databases)];
  return all
    .filter(({ counts }) => counts.some(Boolean))
    .map(({ counts, totals, owners, isAbroad, isHitBy, isLoadedBy }) => {
      const isOnPath = (fault: Incident) =>
        hasTrait(fault, "partitions dataCentre") || (isAbroad && actsOn(fault, "line", "region"));
      const direct = incidents.filter((fault) => isHitBy(fault) || (isOnPath(fault) && !isRerouted(fault)));
      const ends = new Map(direct.map((fault) => [fault, overloadWindow(result, owners, fault)]));
      return {
        counts,
        totals,
        faults: incidents.filter((fault) => isHitBy(fault) || isOnPath(fault) || isLoadedBy(fault)),
        isDirect: (fault, window) => window < (ends.get(fault) ?? 0),
      };
    });
}

/** A lag grows if it rises by more than this from one window to the next [ms]. */
const GROWTH_MIN_MS = 1000;

/**
 * The first window in which replicas fall behind for another reason than a fault, because their lag grows without it. That is 0 if the lag
 * grows just before the fault, or still after it.
 */
function overloadWindow(result: Result, owners: readonly string[], fault: Incident): number {
  const { fromMs, partWindowMs, parts } = result.series;
  const all = Object.entries(parts.replicas ?? {}).flatMap(([id, { lagMaxMs = [] }]) =>
    owners.includes(ownerOf(id)) ? [lagMaxMs] : [],
  );
  const lagMs = (w: number) => max(all, (lags) => lags[w] ?? 0) ?? 0;
  const grows = (w: number) => w > 0 && lagMs(w) > lagMs(w - 1) + GROWTH_MIN_MS;
  const windowOf = (ms: number) => Math.floor((ms - fromMs) / partWindowMs);
  const next = windowOf(faultEndMs(result, fault)) + 1;
  if (grows(windowOf(fault.atMs) - 1) || grows(next)) return 0;
  return range(next, windowOf(result.clock.endedMs)).find(grows) ?? Number.POSITIVE_INFINITY;
}

function replicasOfSets(world: WorldSnapshot, result: Result): Replicas[] {
  const { scenario, plan } = world.params;
  const isAbroad = hasReplicasAbroad(scenario);
  return world.series.flatMap(({ values }) =>
    [...(values.get("staleness") ?? [])].map(([idc, metrics]): Replicas => {
      const sets = plan.sets.flatMap((set) => (plan.idcs[set.idc]?.id === idc ? set.name : []));
      const read = (metric: string) => Array.from(metrics.get(metric) ?? [], (count) => count ?? 0);
      return {
        counts: read("oldReads"),
        totals: read("reads"),
        owners: sets,
        isAbroad,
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
    const { primary = "", replicas = [] } = scenario.databases?.[name] ?? {};
    const places = [primary, ...replicas.map((replica) => replica.in)];
    return {
      counts: oldReads,
      totals: series.reads,
      owners: [name],
      isAbroad: new Set(places.map((place) => regionOfPlace(scenario, place))).size > 1,
      isHitBy: (fault) =>
        unqualified(fault.part) === name ||
        (actsOn(fault, "dataCentre") && places.includes(fault.part)) ||
        hasTrait(fault, "stops region"),
      isLoadedBy: (fault) => requestsPiledUp(result, fault) && reaches(fault, { database: name }),
    };
  });
}
