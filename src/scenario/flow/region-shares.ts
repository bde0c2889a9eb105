import { sum } from "d3-array";
import { cachedShare } from "../databases/queries.ts";
import type { QueueSpec } from "../parts/queues.ts";
import { queuesByName } from "../parts/queues.ts";
import type { ReadSource } from "../parts/services.ts";
import { campusesOfQueue } from "../places/locations.ts";
import { hostOf } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { callsOfKinds, serviceOf } from "../services/work.ts";
import { traverseCalls } from "./call-graph.ts";
import { instanceShares } from "./instance-shares.ts";

import { callsOf, type WorkStep } from "./operations.ts";

interface WorkLoad {
  readonly kind: string;
  readonly service: string;
  readonly rateRps: number;
  readonly work: readonly WorkStep[];
}

/** The part of a `LoadEstimate` that says who calls whom. */
interface Callers {
  readonly access: { readonly loads: readonly WorkLoad[] };
  readonly services: ReadonlyMap<string, { readonly loads: readonly WorkLoad[] }>;
  readonly queues: ReadonlyMap<string, { readonly loads: readonly { readonly rateRps: number }[] }>;
}

/**
 * By kind of work: the share of its calls that the servers of each region get, while all parts work. Calls begin where users and consumers
 * are. They stay in a region until they need a service that has no servers there. For a query, the shares are by instance of its database.
 */
export function regionShares(scenario: Scenario, flow: Callers): ReadonlyMap<string, readonly number[]> {
  const { regions, services = {} } = scenario;
  const users = regions.map((region) => region.users);
  const calledRps = new Map<string, number[]>();
  const call = (kind: string, rateRps: number, from: readonly number[], caller = "", source?: ReadSource) => {
    const service = services[serviceOf(kind)];
    if (service === undefined) return;
    const byRegion = calledRps.get(kind) ?? regions.map(() => 0);
    const database = scenario.databases?.[serviceOf(kind)];
    from.forEach((share, region) => {
      const hosts =
        database === undefined
          ? [[hostOf(scenario, region, service), 1] as const]
          : instanceShares(scenario, database, region, services[caller], source);
      for (const [host, part] of hosts) byRegion[host] = (byRegion[host] ?? 0) + part * share * rateRps;
    });
    calledRps.set(kind, byRegion);
  };
  const callAll = ({ work, rateRps, service }: WorkLoad, from: readonly number[]) => {
    for (const { to, times, hit, from: source } of callsOf(work)) {
      const { made = 1 } = services[service]?.calls[serviceOf(to)] ?? {};
      call(to, rateRps * times * made * (1 - cachedShare(scenario, service, to, hit)), from, service, source);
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
    const load = loads.get(kind);
    const byRegion = calledRps.get(kind) ?? [];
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
