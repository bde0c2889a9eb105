import { sum } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import { cachedShare } from "../../databases/queries.ts";
import type { QueueSpec } from "../../parts/queues.ts";
import { queuesByName } from "../../parts/queues.ts";
import type { ReadSource } from "../../parts/services.ts";
import { campusesOfQueue } from "../../places/locations.ts";
import { hostOf } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOf, type WorkStep } from "../../services/operations.ts";
import { callsOfKinds, type ServiceSpec, serviceOf } from "../../services/work.ts";
import { instanceShares } from "./instance-shares.ts";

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
 * By kind of work: the share of its calls that the servers of each region get, while all components work. Calls begin where users and consumers
 * are. They stay in a region until they need a service that has no servers there. For a query, the shares are by instance of its database.
 */
export const regionShares = (scenario: Scenario, flow: Callers): SharesByKind => sharesIn(scenario)(flow);

type SharesByKind = ReadonlyMap<string, readonly number[]>;

/** The rules of scale ask again for each service. */
const sharesIn = oncePer((scenario: Scenario) => oncePer((flow: Callers) => computeShares(scenario, flow)));

function computeShares(scenario: Scenario, flow: Callers): SharesByKind {
  const { regions, services = {} } = scenario;
  const rates: RatesByKind = new Map();
  const users = regions.map((region) => region.users);
  for (const load of flow.access.loads) addCallsOf(rates, load, users, scenario);
  for (const [name, queue] of queuesByName(scenario.queues)) {
    if (queue.calls === undefined) continue;
    const rateRps = flow.queues.get(name)?.loads[0]?.rateRps ?? 0;
    addCalls(rates, { kind: queue.calls, rateRps, origins: consumersShares(scenario, queue) }, scenario);
  }

  const loads = [...flow.services.values()].flatMap((service) => service.loads);
  const loadByKind = new Map(loads.map((load) => [load.kind, load]));
  // Callers come first, so all calls to a kind of work have been added before its shares are computed.
  const callersFirst = traverseCalls(loadByKind.keys(), callsOfKinds(services)).calledFirst.toReversed();
  const sharesByKind = new Map<string, readonly number[]>();
  for (const kind of callersFirst) {
    const load = loadByKind.get(kind);
    const byRegion = rates.get(kind) ?? [];
    const totalRps = sum(byRegion);
    if (load === undefined || totalRps === 0) continue;
    const shares = byRegion.map((rps) => rps / totalRps);
    sharesByKind.set(kind, shares);
    addCallsOf(rates, load, shares, scenario);
  }
  return sharesByKind;
}

/** By kind of work: the rate of calls that each region, or each instance of a database, gets [1/s]. */
type RatesByKind = Map<string, number[]>;

interface Calls {
  readonly kind: string;
  readonly rateRps: number;
  /** By region: the share of the calls that begins there. */
  readonly origins: readonly number[];
  /** The calling service, and the instances from which it reads a database. */
  readonly caller?: ServiceSpec | undefined;
  readonly source?: ReadSource | undefined;
}

/** Adds all calls that a kind of work makes, without those that a cache answers. */
function addCallsOf(
  rates: RatesByKind,
  { work, rateRps, service }: WorkLoad,
  origins: readonly number[],
  scenario: Scenario,
): void {
  const caller = scenario.services?.[service];
  for (const { to, times, hit, from: source } of callsOf(work)) {
    const { made: madeShare = 1 } = caller?.calls[serviceOf(to)] ?? {};
    const missShare = 1 - cachedShare(scenario, service, to, hit);
    const callsRps = rateRps * times * madeShare * missShare;
    addCalls(rates, { kind: to, rateRps: callsRps, origins, caller, source }, scenario);
  }
}

function addCalls(
  rates: RatesByKind,
  { kind, rateRps, origins, caller, source }: Calls,
  scenario: Scenario,
): void {
  const callee = scenario.services?.[serviceOf(kind)];
  if (callee === undefined) return;
  const database = scenario.databases?.[serviceOf(kind)];
  const byHost = rates.getOrInsertComputed(kind, () => scenario.regions.map(() => 0));
  for (const [region, originShare] of origins.entries()) {
    const hosts =
      database === undefined
        ? [[hostOf(scenario, region, callee), 1] as const]
        : instanceShares(scenario, database, region, caller, source);
    for (const [host, hostShare] of hosts)
      byHost[host] = (byHost[host] ?? 0) + hostShare * originShare * rateRps;
  }
}

/** By region: the share of a queue's messages that is consumed there. */
export function consumersShares(scenario: Scenario, queue: QueueSpec): number[] {
  const { regions } = scenario;
  if (queue.isShared) {
    const [campus = ""] = campusesOfQueue(scenario, queue);
    return regions.map(({ campuses }) => Number(campuses.includes(campus)));
  }
  // Each set has its own queue, so messages are consumed in the region that takes their users' orders.
  return regions.map(({ id }) => sum(regions, (from) => ((from.orders ?? from.id) === id ? from.users : 0)));
}
