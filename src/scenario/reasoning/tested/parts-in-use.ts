import { cross } from "d3-array";
import { isOfDatabase } from "../../../result/service-key.ts";
import { instancesOf } from "../../databases/instances.ts";
import type { QueueSpec } from "../../parts/queues.ts";
import { isBuiltIn, queuesByName } from "../../parts/queues.ts";
import { curvesOf } from "../../parts/traffic.ts";
import {
  campusesOfCache,
  campusesOfQueue,
  campusesOfReplicas,
  campusesOfSets,
  regionOfCampus,
  regionOfPlace,
} from "../../places/locations.ts";
import { campusesOfService, hostsAfar } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import type { Operation, WorkStep } from "../../services/operations.ts";
import { callsOf, commitsOf, operationsOf } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { callsOfAccess, callsOfKinds, callsOfService, kindsOfWork, serviceOf } from "../../services/work.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { peakRpsIn } from "../../traffic-outline.ts";
import { NO_LIMIT } from "../../units/unit.ts";

/** What the traffic of a scenario can reach, directly or by any chain of calls, fallbacks, checks and messages. */
export interface PartsInUse {
  readonly scenario: Scenario;
  readonly hasPackets: boolean;
  /** The scenario's own requests that count. */
  readonly firstRequests: readonly string[];
  /** Kinds of work and partners, as calls name them; and the services and partners that they belong to. */
  readonly kinds: ReadonlySet<string>;
  readonly called: ReadonlySet<string>;
  readonly queues: ReadonlySet<string>;
  /** The steps of all requests and kinds of work in use. */
  readonly operations: readonly Operation[];
  /** Whether anything visits sets, reads their databases, and writes to them. */
  readonly visitsSets: boolean;
  readonly reads: boolean;
  readonly writes: boolean;
  /** Whether requests work in sets. Otherwise the sets at most hold queues, and the file may never mention them. */
  readonly worksInSets: boolean;
  /** Whether requests work on the logic servers of sets. Services that run in sets have their own servers. */
  readonly usesLogicServers: boolean;
  /** The numbers of the regions in which users enter, or to which they can move. */
  readonly entered: readonly number[];
}

/** The request types that are sent in the run: by their own traffic, or after another request. */
export function requestsSent({ requests = {}, traffic, run }: Scenario): string[] {
  const withTraffic = curvesOf(traffic)
    .filter(([name]) => name in requests)
    .filter(([, curve]) => curve.closed !== undefined || peakRpsIn([curve], 0, run.to) > 0)
    .map(([name]) => name);
  const followers = new Map<string, string[]>();
  for (const [name, { then }] of Object.entries(requests))
    followers.set(
      name,
      then.filter(({ share }) => share > 0).map(({ request }) => request),
    );
  return [...traverseCalls(withTraffic, followers).met];
}

/**
 * Follows the calls and messages of some request types to all work that they cause, and notes what that work uses.
 *
 * @param firstRequests by default all request types, even those without traffic
 */
export function partsInUse(
  scenario: Scenario,
  firstRequests = Object.keys(scenario.requests ?? {}),
): PartsInUse {
  const { requests = {}, services = {}, regions, access } = scenario;
  const requestWork = firstRequests.flatMap((name): readonly WorkStep[] => requests[name]?.does ?? []);
  const kinds = kindsReachedBy(requestWork, scenario);
  const workByKind = kindsOfWork(services);
  const serviceWork = [...kinds].flatMap((kind) => workByKind.get(kind)?.work ?? []);
  const operations = operationsOf([...requestWork, ...serviceWork]).map(({ operation }) => operation);

  // The built-in red packet requests read, write and work in sets, and use the built-in queues.
  const hasPackets = !hasOnlyCustomRequests(scenario);
  const reads = hasPackets || operations.some(({ read }) => read !== undefined);
  const writes =
    hasPackets || operations.some(({ write, take, keep }) => (write ?? take ?? keep) !== undefined);
  const usesLogicServers =
    hasPackets ||
    operationsOf(requestWork).some(({ operation: { call, publish } }) => (call ?? publish) === undefined);
  const worksInSets = reads || writes || usesLogicServers;

  const queues = queuesByName(scenario.queues);
  const builtInQueues = [...queues].filter(([name, queue]) => hasPackets && isBuiltIn(name, queue));
  const publishedTo = operations.flatMap(({ publish }) => publish ?? []);
  const usesQueueInSets = publishedTo.some((name) => queues.get(name)?.in === undefined);
  const canUsersMove = access.elsewhere !== NO_LIMIT;
  return {
    scenario,
    hasPackets,
    firstRequests,
    kinds,
    called: new Set([...kinds].map(serviceOf)),
    queues: new Set([...builtInQueues.map(([name]) => name), ...publishedTo]),
    operations,
    worksInSets,
    usesLogicServers,
    visitsSets: worksInSets || usesQueueInSets,
    reads,
    writes,
    entered: [...regions.keys()].filter((region) => canUsersMove || (regions[region]?.users ?? 0) > 0),
  };
}

/** The kinds of work that requests reach: by calls, through the consumers of their messages, and through health checks. */
function kindsReachedBy(requestWork: readonly WorkStep[], scenario: Scenario): ReadonlySet<string> {
  const { services = {}, chain } = scenario;
  const queues = queuesByName(scenario.queues);
  const calledByConsumers = (work: readonly WorkStep[]) =>
    operationsOf(work).flatMap(({ operation }) => queues.get(operation.publish ?? "")?.calls ?? []);
  const calls = callsOfKinds(services);
  const reachedFrom = new Map<string, string[]>();
  for (const [kind, { service, work }] of kindsOfWork(services)) {
    const checked = [services[service]?.health.needs ?? []].flat();
    reachedFrom.set(kind, [...(calls.get(kind) ?? []), ...calledByConsumers(work), ...checked]);
  }
  const firstKinds = [
    ...callsOf(requestWork).map(({ to }) => to),
    ...calledByConsumers(requestWork),
    ...Object.values(chain.calls ?? {}).flatMap((call) => call ?? []),
  ];
  return traverseCalls(firstKinds, reachedFrom).met;
}

/** Whether the rows of an item are used. They are spread over the sets of all regions. */
const usesItems = ({ operations }: PartsInUse): boolean =>
  operations.some(({ read, write, take, keep }) =>
    [read, write, take, keep].some((item) => typeof item === "string"),
  );

const servicesInUse = ({ scenario, called }: PartsInUse): ServiceSpec[] =>
  Object.entries(scenario.services ?? {})
    .filter(([name, service]) => called.has(name) && !isOfDatabase(service))
    .map(([, service]) => service);

/** The instances of each database that is called. */
const instancesInUse = ({ scenario, called }: PartsInUse) =>
  Object.entries(scenario.databases ?? {})
    .filter(([name]) => called.has(name))
    .map(([, database]) => instancesOf(scenario, database));

const queuesInUse = ({ scenario, queues }: PartsInUse): QueueSpec[] =>
  [...queuesByName(scenario.queues)].filter(([name]) => queues.has(name)).map(([, queue]) => queue);

const sharedQueuesInUse = (use: PartsInUse): QueueSpec[] =>
  queuesInUse(use).filter(({ isShared }) => isShared);

/** The regions in which calls begin or are served. */
function regionsAtWork(use: PartsInUse): ReadonlySet<number> {
  const { scenario } = use;
  const ofConsumers = queuesInUse(use).flatMap((queue) =>
    queue.calls === undefined ? [] : campusesOfQueue(scenario, queue),
  );
  const regions = new Set([...use.entered, ...ofConsumers.map((campus) => regionOfCampus(scenario, campus))]);
  // The loop also visits the regions that it adds.
  for (const region of regions)
    for (const service of servicesInUse(use))
      for (const host of hostsAfar(scenario, region, service)) regions.add(host);
  return regions;
}

/** The regions in which calls to a service can be served: those of its callers, or the regions that these call instead. */
export function regionsServing(name: string, use: PartsInUse): ReadonlySet<number> {
  const { scenario, entered } = use;
  const served = new Map<string, Set<number>>();
  const call = (called: string, from: number): void => {
    const service = scenario.services?.[called];
    if (service === undefined) return;
    const hosts = hostsAfar(scenario, from, service);
    const known = served.getOrInsert(called, new Set());
    for (const region of hosts.length === 0 ? [from] : hosts) {
      if (known.has(region)) continue;
      known.add(region);
      for (const next of callsOfService(service)) call(next, region);
    }
  };
  for (const [called, region] of cross(callsOfAccess(scenario), entered)) call(called, region);
  for (const queue of queuesInUse(use))
    for (const campus of campusesOfQueue(scenario, queue))
      call(serviceOf(queue.calls ?? ""), regionOfCampus(scenario, campus));
  return served.get(name) ?? new Set();
}

/** The data centres whose sets are visited. */
export function homesInUse(use: PartsInUse): string[] {
  const { scenario } = use;
  if (!use.visitsSets) return [];
  const ordered = [...regionsAtWork(use)].map((region) => ordersOf(scenario, region));
  return [...new Set(campusesOfSets(scenario))].filter(
    (home) => usesItems(use) || ordered.includes(regionOfCampus(scenario, home)),
  );
}

/** The region whose sets take the orders of a region's users. */
function ordersOf(scenario: Scenario, region: number): number {
  const orders = scenario.regions[region]?.orders;
  return orders === undefined ? region : regionOfPlace(scenario, orders);
}

/** The data centres with sets, servers of services, caches or queues that are called; and those with replicas. */
export function campusesInUse(use: PartsInUse): { called: string[]; replicas: string[] } {
  const { scenario } = use;
  const homes = homesInUse(use);
  const regions = regionsAtWork(use);
  const ofServices = servicesInUse(use).flatMap((service) => [
    ...campusesOfService(scenario, service),
    ...Object.values(service.calls).flatMap((terms) => campusesOfCache(terms?.cache)),
  ]);
  return {
    called: [
      ...homes,
      ...instancesInUse(use)
        .flat()
        .map(({ campus }) => campus),
      ...ofServices.filter((campus) => regions.has(regionOfCampus(scenario, campus))),
      ...sharedQueuesInUse(use).flatMap((queue) => campusesOfQueue(scenario, queue)),
    ],
    replicas: use.reads || use.writes ? homes.flatMap((home) => campusesOfReplicas(scenario, home)) : [],
  };
}

/** Two regions, in either order. */
export type RegionPair = readonly [number, number];

/** The regions between which calls travel, writes for the replicas of sets, and the messages of queues. Detours are included. */
export function crossingsInUse(use: PartsInUse): Record<"calls" | "copies" | "messages", RegionPair[]> {
  const { scenario } = use;
  const regionsOf = (campuses: readonly string[]) =>
    new Set(campuses.map((campus) => regionOfCampus(scenario, campus)));
  const regions = [...regionsAtWork(use)];
  const homes = homesInUse(use);
  const calls = regions.flatMap((region) => {
    const callees = use.hasPackets || usesItems(use) ? regionsOf(homes) : new Set<number>();
    if (use.visitsSets) callees.add(ordersOf(scenario, region));
    for (const service of servicesInUse(use))
      for (const host of hostsAfar(scenario, region, service)) callees.add(host);
    return cross([region], callees);
  });
  // The log of a named database takes a line's bandwidth as calls do.
  for (const instances of instancesInUse(use)) {
    const hosts = instances.map(({ region }) => region);
    calls.push(...cross([...regions, ...hosts], hosts));
  }
  const replicated = (use.reads || use.writes ? homes : []).map((home) =>
    regionsOf([home, ...campusesOfReplicas(scenario, home)]),
  );
  const copies = replicated.flatMap((group) => cross(group, group));
  const messages = sharedQueuesInUse(use).flatMap((queue) =>
    cross([...regions, ...regionsOf(homes)], regionsOf(campusesOfQueue(scenario, queue))),
  );
  return {
    calls: withDetours(calls, scenario),
    copies: withDetours(copies, scenario),
    messages: withDetours(messages, scenario),
  };
}

/** All regions between which anything travels. */
export const allCrossings = (use: PartsInUse): RegionPair[] => Object.values(crossingsInUse(use)).flat();

/** Whether one of the pairs has both of these regions. */
export const joins = (
  pairs: readonly RegionPair[],
  ends: readonly string[],
  { scenario }: PartsInUse,
): boolean => pairs.some((pair) => ends.every((end) => pair.includes(regionOfPlace(scenario, end))));

function withDetours(pairs: readonly RegionPair[], scenario: Scenario): RegionPair[] {
  const keys = new Set(pairs.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  const numberOf = (id: string) => regionOfPlace(scenario, id);
  return scenario.routes.flatMap(({ between: [a, b], via }) => {
    const ends: RegionPair = [numberOf(a), numberOf(b)];
    return keys.has(ends.join(" ")) ? [ends, ...cross(ends, via.map(numberOf))] : [];
  });
}

/** The services in cells that requests or consumers make write to their set's database. */
export function writersOfCells(scenario: Scenario): string[] {
  const { services = {} } = scenario;
  const { kinds } = partsInUse(scenario);
  return [...kindsOfWork(services)].flatMap(([kind, { service, work }]) =>
    kinds.has(kind) && isInCells(services[service]) && commitsOf(work) > 0 ? service : [],
  );
}
