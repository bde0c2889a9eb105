/** Limits from faults that hit only some servers of a service, because a simulated server stands for many real ones. */

import { sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { activeFaults } from "../names.ts";
import { faultTarget, ofServers } from "../parts/faults.ts";
import { placesOfCells, serversIn } from "../places/service-places.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { isInCells, namedShard } from "../services/shards.ts";
import type { ServiceSpec } from "../services/work.ts";
import { divisionOf, hitsCampus } from "./divided.ts";
import { type NamedLimits, ROUNDED_MIN } from "./pools.ts";

/** A service in one region. */
interface Target {
  readonly scenario: Scenario;
  readonly name: string;
  readonly service: ServiceSpec;
  readonly region: number;
}

export function ofServerFaults(scenario: Scenario): NamedLimits[] {
  return Object.entries(scenario.services ?? {}).map(([name, service]) => [
    `a fault of some servers of ${name}`,
    scenario.regions.flatMap((_, region) =>
      activeFaults(scenario).flatMap((fault) => ofFault(fault, { scenario, name, service, region })),
    ),
  ]);
}

function ofFault(fault: Fault, target: Target): number[] {
  const shards = shardsHit(fault, target);
  const ofItsCampus = takesPartOfShards(fault, target) ? [sum(shards) / campusesOf(target).length] : [];
  const hits = [...ofItsCampus, ...serversHit(fault, target.name, sum(shards))];
  // Each shard loses whole simulated servers.
  return hits
    .filter((hit) => hit > 0 && Math.ceil(hit) < sum(shards))
    .map((hit) => hit / shards.length / ROUNDED_MIN);
}

const campusesOf = ({ scenario, region }: Target): readonly string[] =>
  scenario.regions[region]?.campuses ?? [];

/** Real servers of each shard that a fault may hit in a region. */
function shardsHit(fault: Fault, { scenario, service, region }: Target): number[] {
  const all = serversIn(scenario, region, service);
  if (fault.kind !== "loseServers" && fault.kind !== "grayService")
    return all.filter((servers) => servers > 0);
  const named = namedShard(fault, scenario);
  return all
    .filter((servers, shard) => servers > 0 && (named === undefined || shard === named))
    .slice(0, fault.shards);
}

/** Whether a fault takes a data centre whose share of a shard is rounded. Whole sets and the pieces of a divided shard are not. */
function takesPartOfShards(fault: Fault, target: Target): boolean {
  const { scenario, name, service, region } = target;
  if (!hitsCampus(fault, name)) return false;
  const places = "in" in fault ? [fault.in] : faultTarget(fault).names;
  if (!campusesOf(target).some((campus) => places.includes(campus))) return false;
  if (isInCells(service)) return hasSpreadSets(target);
  return divisionOf(scenario, name)?.pieces[region] !== campusesOf(target).length;
}

const hasSpreadSets = ({ scenario, region, service }: Target): boolean =>
  placesOfCells(scenario, service).some((set) => set.region === region && set.campus === undefined);

/** How many of a service's servers in a region a fault takes or adds at a time, if it gives a number. */
function serversHit(fault: Fault, service: string, servers: number): number[] {
  if (!("service" in fault) || fault.service !== service) return [];
  if (!hasTrait(fault, "restarts servers")) return "servers" in fault ? [fault.servers ?? servers] : [];
  const { batches, maxSurge = "25%", maxUnavailable = "25%" } = fault;
  return batches === undefined
    ? [ofServers(maxSurge, servers), ofServers(maxUnavailable, servers)]
    : [servers / batches];
}
