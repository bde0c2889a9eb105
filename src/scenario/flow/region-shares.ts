import { sum } from "d3-array";
import type { QueueSpec } from "../parts/queues.ts";
import { queuesByName } from "../parts/queues.ts";
import { campusesOfQueue } from "../places/locations.ts";
import { hostOf } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { callsOfKinds, serviceOf } from "../services/work.ts";
import { traverseCalls } from "./call-graph.ts";
import type { LoadEstimate, WorkLoad } from "./flow.ts";
import { callsOf } from "./operations.ts";

/**
 * By kind of work: the share of its calls that the servers of each region get, while all parts work. Calls begin where users and consumers
 * are. They stay in a region until they need a service that has no servers there.
 */
export function regionShares(scenario: Scenario, flow: LoadEstimate): ReadonlyMap<string, readonly number[]> {
  const { regions, services = {} } = scenario;
  const users = regions.map((region) => region.users);
  const calledRps = new Map<string, number[]>();
  const call = (kind: string, rateRps: number, from: readonly number[]) => {
    const service = services[serviceOf(kind)];
    if (service === undefined) return;
    const byRegion = calledRps.get(kind) ?? regions.map(() => 0);
    from.forEach((share, region) => {
      const host = hostOf(scenario, region, service);
      byRegion[host] = (byRegion[host] ?? 0) + share * rateRps;
    });
    calledRps.set(kind, byRegion);
  };
  const callAll = ({ work, rateRps, service }: WorkLoad, from: readonly number[]) => {
    for (const { to, times, hit } of callsOf(work)) {
      const { cache, made = 1 } = services[service]?.calls[serviceOf(to)] ?? {};
      call(to, rateRps * times * made * (cache === undefined ? 1 : 1 - (hit ?? cache.hit)), from);
    }
  };
  for (const load of flow.access.loads) callAll(load, users);
  for (const [name, queue] of queuesByName(scenario.queues))
    call(queue.calls ?? "", flow.queues.get(name)?.loads[0]?.rateRps ?? 0, consumersShares(scenario, queue));
  const loads = new Map(
    [...flow.services.values()].flatMap((part) => part.loads.map((load) => [load.kind, load] as const)),
  );
  const shares = new Map<string, readonly number[]>();
  for (const kind of traverseCalls(loads.keys(), callsOfKinds(services)).calledFirst.toReversed()) {
    const [load, byRegion = []] = [loads.get(kind), calledRps.get(kind)];
    const totalRps = sum(byRegion);
    if (load === undefined || totalRps === 0) continue;
    const own = byRegion.map((rps) => rps / totalRps);
    shares.set(kind, own);
    callAll(load, own);
  }
  return shares;
}

/** By region: the share of a queue's messages that is consumed there. */
function consumersShares(scenario: Scenario, queue: QueueSpec): number[] {
  const { regions } = scenario;
  const [campus = ""] = campusesOfQueue(scenario, queue);
  return regions.map(({ id, campuses }) =>
    queue.isShared
      ? Number(campuses.includes(campus))
      : sum(regions, (region) => ((region.orders ?? region.id) === id ? region.users : 0)),
  );
}
