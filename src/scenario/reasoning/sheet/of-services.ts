/** The resources of services, of `databases`, and of external services. */
import { greatest, groups, min, sum } from "d3-array";
import { callId, placedId } from "../../../result/component-id.ts";
import { instancesOf } from "../../databases/instances.ts";
import type { DatabaseSpec } from "../../parts/databases.ts";
import { hostOf, serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { isInCells, shardNoun, shardsCalledBy } from "../../services/shards.ts";
import { meanMs, timesNeeded } from "../../services/times.ts";
import { type ServiceSpec, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { connectionDemands, poolsOfServer } from "../flow/connections.ts";
import { busyCores, busyPlaces, type LoadEstimate, type PartLoad, rateOf } from "../flow/flow.ts";
import { regionShares } from "../flow/region-shares.ts";
import { loadsByShard } from "../flow/shard-loads.ts";
import { type RegionalCalls, roundTripMs } from "./calls.ts";
import { APPLY_RATE, kindOf, MAX_CONNECTIONS, type Resource, TOKEN_BUCKET } from "./resource.ts";

/** The name of a region, if the system has several. */
export const regionText = ({ regions }: Scenario, region: number): string =>
  regions.length > 1 ? (regions[region]?.name ?? "") : "";

export function ofServices(scenario: Scenario, flow: LoadEstimate): Resource[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const database = scenario.databases?.[name];
    return database === undefined
      ? ofService(scenario, flow, name, service)
      : ofDatabase(scenario, flow, name, service, database);
  });
}

type Machines = Omit<Resource, "kind" | "resource" | "unit" | "demand" | "each">;

function coresAndThreads(
  { cores = NO_LIMIT, threads }: ServiceSpec,
  load: Pick<PartLoad, "loads">,
  machines: Machines,
): Resource[] {
  const common = { ...machines, unit: "count", rateRps: rateOf(load) } as const;
  const ofCores = { kind: kindOf("services", "coresUtilisation"), resource: "cores" };
  const ofThreads = { kind: kindOf("services", "threadsUtilisation"), resource: "threads" };
  return [
    { ...common, ...ofCores, demand: busyCores(load), each: cores },
    { ...common, ...ofThreads, demand: busyPlaces(load), each: threads === "none" ? NO_LIMIT : threads },
  ];
}

/** The first shard of a region has the most users, and the smallest may be any. */
function ofService(scenario: Scenario, flow: LoadEstimate, name: string, service: ServiceSpec): Resource[] {
  const { loads = [] } = flow.services.get(name) ?? {};
  const all = loadsByShard(scenario, service, loads, regionShares(scenario, flow));
  return groups(all, ({ regionId }) => regionId).flatMap(([id, shards]) => {
    const region = scenario.regions.findIndex((one) => one.id === id);
    const places = [regionText(scenario, region), shards.length > 1 ? `one ${shardNoun(service)}` : ""];
    return coresAndThreads(service, greatest(shards, rateOf) ?? { loads }, {
      name,
      part: placedId(name, id),
      component: name,
      place: places.filter(Boolean).join(", "),
      servers: min(shards, ({ servers }) => servers) ?? 1,
      region,
      service: name,
      isInSets: isInCells(service),
    });
  });
}

function ofDatabase(
  scenario: Scenario,
  flow: LoadEstimate,
  name: string,
  machine: ServiceSpec,
  database: DatabaseSpec,
): Resource[] {
  const { instances: [primary, ...replicas] = [], writesRps = 0 } = flow.databases.get(name) ?? {};
  const ofInstance = (instance: "primary" | "replica", load: PartLoad | undefined) =>
    load === undefined
      ? []
      : coresAndThreads(machine, load, {
          name,
          part: placedId(name, instance),
          component: replicas.length > 0 ? `${instance} of ${name}` : name,
          place: "",
          servers: 1,
          instance,
        });
  const places = instancesOf(scenario, database).slice(1);
  const applying = database.replicas.map(
    ({ applyRate = NO_LIMIT }, i): Resource => ({
      kind: APPLY_RATE,
      name,
      part: placedId(name, i),
      component: `replica of ${name}`,
      resource: "applied writes",
      unit: "rate",
      place: places[i]?.name ?? "",
      demand: writesRps,
      each: applyRate,
      servers: 1,
    }),
  );
  return [
    ...ofInstance("primary", primary),
    ...ofInstance("replica", greatest(replicas, busyPlaces)),
    ...applying,
  ];
}

/** The connection pools of all servers of a caller in a region. */
export function ofPools(scenario: Scenario, calls: readonly RegionalCalls[]): Resource[] {
  const { services = {}, databases = {}, regions, network } = scenario;
  const { ofCall } = timesNeeded(scenario, meanMs);
  const pooled = calls.filter(
    ({ service, to }) => services[service]?.calls[serviceOf(to)]?.pool !== undefined,
  );
  const byPool = Map.groupBy(pooled, ({ service, to, region }) =>
    placedId(callId(service, serviceOf(to)), regions[region]?.id ?? ""),
  );
  return [...byPool].flatMap(([part, same]): Resource | [] => {
    const [{ service, to: kind, region }] = same as [RegionalCalls];
    const to = serviceOf(kind);
    const caller = services[service] as ServiceSpec;
    const { pool = NO_LIMIT, network: delayMs = 0, timeout = NO_LIMIT } = caller.calls[to] ?? {};
    const wayMs =
      delayMs + (databases[to] === undefined ? roundTripMs(scenario, region, to) : 2 * network.campusDelay);
    const servers = sum(serversPerShard(scenario, region, caller));
    if (servers === 0) return [];
    const { callShare, poolShare } = busiestShard(scenario, caller, to);
    return {
      kind: kindOf("calls", "poolUtilisation"),
      name: callId(service, to),
      part,
      component: `pools from ${service} to ${to}`,
      resource: "connections",
      unit: "count",
      place: regionText(scenario, region),
      demand:
        (callShare * sum(same, (call) => call.rateRps * Math.min(timeout, ofCall(call.to) + wayMs))) / 1000,
      each: poolShare * pool * poolsOfServer(scenario, caller, to),
      pool: { key: `services.${service}.calls.${to}.pool`, size: pool },
      servers,
      rateRps: callShare * sum(same, ({ rateRps }) => rateRps),
      region,
      service,
    };
  });
}

/** The shares of a server's calls to a service, and of its pools, that go to the busiest shard. Equal shards count as one. */
function busiestShard(
  scenario: Scenario,
  caller: ServiceSpec,
  to: string,
): { callShare: number; poolShare: number } {
  const called = scenario.services?.[to];
  const shards = called ? shardsCalledBy(caller, called, scenario) : 1;
  return called?.largest === undefined || shards === 1
    ? { callShare: 1, poolShare: 1 }
    : { callShare: called.largest, poolShare: 1 / shards };
}

/** A token bucket hides the demand behind it, so it has a row of its own. */
export function ofBuckets(scenario: Scenario, calls: readonly RegionalCalls[]): Resource[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const { overload, largest } = service;
    if (overload?.kind !== "tokenBucket" || scenario.databases?.[name] !== undefined) return [];
    const own = calls.filter(({ to }) => serviceOf(to) === name);
    const byHost = groups(own, ({ region }) => hostOf(scenario, region, service));
    return byHost.map(([region, arriving]): Resource => {
      const shards = serversPerShard(scenario, region, service).filter((servers) => servers > 0);
      return {
        kind: TOKEN_BUCKET,
        name,
        part: placedId(name, region),
        component: `token bucket of ${name}`,
        resource: "calls",
        unit: "rate",
        place: regionText(scenario, region),
        demand: sum(arriving, ({ rateRps }) => rateRps) * (largest ?? 1 / shards.length),
        each: overload.rate,
        servers: min(shards) ?? 0,
        region,
        service: name,
        isInSets: isInCells(service),
      };
    });
  });
}

/** The connections that pools keep open, against `maxConnections`. */
export const ofConnectionLimits = (scenario: Scenario, flow: LoadEstimate): Resource[] =>
  connectionDemands(scenario, flow).map(({ to, open, limit }) => ({
    kind: MAX_CONNECTIONS,
    name: to,
    part: to,
    component: to,
    resource: "open connections",
    unit: "count",
    place: "",
    demand: open,
    each: limit,
    servers: 1,
  }));

export const ofPartners = (flow: LoadEstimate): Resource[] =>
  [...flow.partners].flatMap(([name, load]): Resource[] => {
    const common = { name, part: name, component: name, place: "", servers: 1 };
    const ofRate = { kind: kindOf("partners", "limitUtilisation"), resource: "calls" };
    const ofConnections = { kind: kindOf("partners", "connectionsUtilisation"), resource: "connections" };
    const rateRps = rateOf(load);
    return [
      { ...common, ...ofRate, unit: "rate", demand: rateRps, each: load.limitRps },
      { ...common, ...ofConnections, unit: "count", demand: busyPlaces(load), each: load.places, rateRps },
    ];
  });
