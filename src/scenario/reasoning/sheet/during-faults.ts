/** What faults do to the demand on each resource, and to its servers. Retries and backlogs are left to the simulation. */

import { sum } from "d3-array";
import { memberId } from "../../../result/component-id.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { ofServers } from "../../parts/faults.ts";
import { namedCampuses, serversPerShard, standsWithSets } from "../../places/service-places.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { movedToSet } from "../flow/moved-load.ts";
import type { StartRates } from "../flow/rates.ts";
import { type Demand, withSeries } from "./demands.ts";
import { faultyScenario, lostCampuses, lostInstances } from "./faulty-scenario.ts";
import { keyOf, type Resource } from "./resource.ts";
import { resourcesAt } from "./resources.ts";
import type { Traffic } from "./traffic.ts";

export interface Disturbance {
  /** The demand if the faults lasted all the time. A link with half of its bandwidth has twice the demand. */
  demandOf(usual: Demand): Demand;
  /** How many of a resource's servers are down, if it has this number. */
  lostOf(resource: Resource, servers: number): number;
}

export function disturbanceOf(scenario: Scenario, faults: readonly Fault[], traffic: Traffic): Disturbance {
  const changed = faultyScenario(scenario, faults);
  const resources = resourcesAt(changed, traffic.peaks);
  const lasting = faults.map((fault) => ({ ...fault, at: 0, for: undefined }) as Fault);
  // Users who have moved are part of the changed scenario already.
  const ofSets =
    changed.regions === scenario.regions ? movedToSet({ ...scenario, actions: [], faults: lasting }) : 1;
  const ofNewData = ofSets > 1 ? resourcesAt(changed, ratesOfNewData(scenario, traffic.peaks)) : undefined;
  return {
    demandOf(usual) {
      const key = keyOf(usual);
      const { demand: own = 0, rateRps } = resources.get(key) ?? {};
      const moved = usual.isInSets ? (ofSets - 1) * (ofNewData?.get(key)?.demand ?? 0) : 0;
      const bandwidthShare = bandwidthLeft(usual, faults);
      const demand = (own + moved) / bandwidthShare;
      const series = usual.series.map((amount) => (usual.demand > 0 ? amount / usual.demand : 1) * demand);
      const rate = rateRps && own > 0 ? { rateRps: (rateRps * demand) / own } : {};
      return withSeries({ ...usual, demand, bandwidthShare, ...rate }, series);
    },
    lostOf: (resource, servers) =>
      Math.min(
        servers,
        lostWithPlaces(scenario, faults, resource, servers) +
          sum(faults, (fault) => lostByFault(scenario, fault, resource, servers)),
      ),
  };
}

/** Only requests that create data can go to another set. All the gala's requests follow their new packets. */
const ratesOfNewData = ({ requests = {} }: Scenario, rates: StartRates): StartRates => ({
  ...rates,
  requests: new Map([...rates.requests].filter(([name]) => requests[name]?.home === "new")),
});

function bandwidthLeft({ kind, name }: Resource, faults: readonly Fault[]): number {
  return faults.reduce((share, fault) => {
    if (hasTrait(fault, "degrades carrier") && kind.family === "carriers")
      return name === memberId(fault.region, fault.carrier) ? share * fault.capacity : share;
    const isOfLine = fault.kind === "degradeLine" && kind.family === "lines" && name === fault.line;
    return isOfLine ? share * (fault.bandwidth ?? 1) : share;
  }, 1);
}

/** Servers that stand with their set go down with it, which leaves those of the other sets as they are. */
function lostWithPlaces(
  scenario: Scenario,
  faults: readonly Fault[],
  resource: Resource,
  servers: number,
): number {
  if (resource.instance === "primary") return Number(hasNoPrimary(scenario, resource.name, faults));
  const { isInSets, region = 0 } = resource;
  const service = scenario.services?.[resource.service ?? ""];
  if (isInSets && (service === undefined || standsWithSets(scenario, service, region))) return 0;
  const lost = lostCampuses(scenario, faults);
  const named = service ? namedCampuses(scenario, region, service) : [];
  if (named.length > 0) {
    const total = sum(named, ([, count]) => count);
    const isLost = ([campus]: (typeof named)[number]) => lost.includes(campus);
    // Each set has whole servers, so some set has more than its share in the lost data centre.
    if (isInSets) return sum(named.filter(isLost), ([, count]) => Math.ceil((count * servers) / total));
    // New servers go to the data centre with the fewest.
    const lostIn = (count: number) =>
      Math.max(
        (count * Math.min(servers, total)) / total,
        servers > total ? Math.ceil(servers / named.length) : 0,
      );
    return sum(named.filter(isLost), ([, count]) => lostIn(count));
  }
  const campuses = resource.queue?.in ?? scenario.regions[resource.region ?? -1]?.campuses ?? [];
  const down = campuses.filter((campus) => lost.includes(campus)).length;
  if (down === 0) return 0;
  const each = servers / campuses.length;
  return Math.min(down * Math.ceil(each), servers - (campuses.length - down) * Math.floor(each));
}

function hasNoPrimary(scenario: Scenario, name: string, faults: readonly Fault[]): boolean {
  const { replicas = [], failover } = scenario.databases?.[name] ?? {};
  const lost = lostInstances(scenario, name, faults);
  return lost.includes(0) && (failover === undefined || lost.length > replicas.length);
}

/** A gray server counts as down, because callers may avoid it. */
function lostByFault(scenario: Scenario, fault: Fault, resource: Resource, servers: number): number {
  if (!hasTrait(fault, "stops servers", "restarts servers", "degrades servers")) return 0;
  const service = scenario.services?.[fault.service];
  const { region = 0 } = resource;
  const id = scenario.regions[region]?.id;
  if (service === undefined || fault.service !== resource.service || (fault.region ?? id) !== id) return 0;
  if (hasTrait(fault, "restarts servers"))
    return Math.floor(
      fault.batches ? servers / fault.batches : ofServers(fault.maxUnavailable ?? "25%", servers),
    );
  if (fault.servers === undefined) return 0;
  const shards = serversPerShard(scenario, region, service).filter((count) => count > 0).length;
  const shardsHit = (fault.cell ?? fault.shard) === undefined ? (fault.shards ?? shards) : 1;
  return Math.ceil(fault.servers / Math.min(shards, shardsHit));
}
