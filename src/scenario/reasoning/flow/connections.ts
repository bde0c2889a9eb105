import { greatest, range, sum } from "d3-array";
import { hasTrait, type WithTrait } from "../../../result/fault-traits.ts";
import { sourcesOfCalls } from "../../databases/queries.ts";
import { activeActions } from "../../names.ts";
import type { DatabaseSpec } from "../../parts/databases.ts";
import { ofServers } from "../../parts/faults.ts";
import { serversPerShard } from "../../places/service-places.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { callsOf } from "../../services/operations.ts";
import { groupCount, shardsCalledBy } from "../../services/shards.ts";
import { meanMs, timesNeeded, type WorkTimes } from "../../services/times.ts";
import {
  callersWithTerms,
  callsOfService,
  mostServers,
  type ServiceSpec,
  serverCount,
  serviceOf,
} from "../../services/work.ts";
import type { LoadEstimate } from "./flow.ts";
import { campusShares, usualInstances } from "./instance-shares.ts";

/** The connections that one service opens to another. */
interface PoolDemand {
  readonly from: string;
  /** Largest number of the caller's servers at a time. */
  readonly servers: number;
  /** Whether a rolling update needs that number. */
  readonly isUpdated: boolean;
  /** Size of the pools of each server, and the connections that it opens. */
  readonly poolEach: number;
  readonly openEach: number;
  /** Mean number of connections in use at the peak, of all servers together. */
  readonly used: number;
}

/** The connections that all callers open to a service, and those that it takes. */
export interface ConnectionDemand {
  readonly to: string;
  /** Connections that all its servers take together. */
  readonly limit: number;
  readonly pools: readonly PoolDemand[];
  /** Connections that are open at the same time. */
  readonly open: number;
}

/**
 * The connections that pools open to each service, computed without a simulation, while every caller has its largest number of servers.
 *
 * @param limitOf connections that each server of a service takes; services for which this is undefined are left out
 * @param moreServers factor on the callers' servers
 */
export function connectionDemands(
  scenario: Scenario,
  flow: LoadEstimate,
  limitOf = ({ maxConnections }: ServiceSpec): number | undefined => maxConnections,
  moreServers = 1,
): ConnectionDemand[] {
  const { services = {} } = scenario;
  const callers = callersWithTerms(services);
  const times = timesNeeded(scenario, meanMs);
  return Object.entries(services).flatMap(([to, called]): ConnectionDemand[] => {
    const limit = limitOf(called);
    if (limit === undefined) return [];
    const database = scenario.databases?.[to];
    const all = (callers.get(to) ?? []).flatMap((from): PoolDemand[] => {
      const caller = services[from] as ServiceSpec;
      const { pool, poolMin = pool } = caller.calls[to] ?? {};
      if (pool === undefined || poolMin === undefined || !callsOfService(caller).includes(to)) return [];
      const usual = usualServers(from, caller, scenario);
      const most = Math.max(usual, ...serversInUpdates(from, caller, scenario));
      const servers = Math.ceil(moreServers * most);
      const places = poolsOfServer(scenario, caller, to);
      const poolEach = pool * places;
      const used = connectionsUsed(times, flow, from, to);
      const openEach = Math.min(poolEach, Math.max(poolMin * places, likelyMaximum(used / servers)));
      return [{ from, servers, isUpdated: most > usual, poolEach, openEach, used }];
    });
    const pools = database === undefined ? all : toFullestInstance(all, to, database, scenario);
    return [
      {
        to,
        limit: limit * serverCount(called, scenario),
        pools,
        open: sum(pools, ({ servers, openEach }) => servers * openEach),
      },
    ];
  });
}

/** Number of pools that a server keeps for its calls to a service: one for each shard, or for each server. A database counts as one. */
export function poolsOfServer(scenario: Scenario, caller: ServiceSpec, to: string): number {
  const called = scenario.services?.[to];
  if (called === undefined) return 1;
  const shards = shardsCalledBy(caller, called, scenario);
  const isToEachServer = caller.calls[to]?.poolTo === "server" && scenario.databases?.[to] === undefined;
  return isToEachServer ? (shards * serverCount(called, scenario)) / groupCount(called, scenario) : shards;
}

/** A server keeps a pool to each instance of a database that it sends queries to. Returns the pools of the instance that has most. */
function toFullestInstance(
  pools: readonly PoolDemand[],
  name: string,
  database: DatabaseSpec,
  scenario: Scenario,
): PoolDemand[] {
  const byInstance = range(1 + database.replicas.length).map((instance) =>
    pools.flatMap((pool) => {
      const caller = scenario.services?.[pool.from] as ServiceSpec;
      const sources = [...sourcesOfCalls(scenario, pool.from, name)];
      const calls = (campus: string) =>
        sources.some((source) => usualInstances(scenario, database, source, campus).includes(instance));
      const calling = sum(
        scenario.regions.keys(),
        (region) =>
          sum(serversPerShard(scenario, region, caller)) *
          sum(campusShares(scenario, region, caller), ([campus, share]) => (calls(campus) ? share : 0)),
      );
      return calling === 0
        ? []
        : { ...pool, servers: Math.round((pool.servers * calling) / serverCount(caller, scenario)) };
    }),
  );
  return greatest(byInstance, (some) => sum(some, ({ servers, openEach }) => servers * openEach)) ?? [];
}

/** Whether callers open more connections than a service takes. */
export const exceedsLimit = ({ open, limit, pools }: ConnectionDemand): boolean =>
  pools.length > 0 && open > limit;

/** Largest number of a service's servers outside rolling updates. */
function usualServers(name: string, service: ServiceSpec, scenario: Scenario): number {
  const byHand = activeActions(scenario).map(({ set, to }) =>
    set === `services.${name}.servers` && typeof to === "number" ? to : 0,
  );
  return Math.max(mostServers(service, scenario), ...byHand);
}

/** Largest number of a service's servers in each of its rolling updates. */
const serversInUpdates = (name: string, service: ServiceSpec, scenario: Scenario): number[] =>
  scenario.faults.flatMap((fault) =>
    hasTrait(fault, "restarts servers") && fault.service === name && fault.batches === undefined && !fault.off
      ? [serversInUpdate(usualServers(name, service, scenario), service, fault)]
      : [],
  );

/** Largest number of servers with connections in a rolling update: new ones, old ones, and those that are ending. */
function serversInUpdate(
  servers: number,
  { start }: ServiceSpec,
  { maxSurge = "25%", maxUnavailable = "25%", drain }: Extract<Fault, WithTrait<"restarts servers">>,
): number {
  const surge = Math.min(servers, Math.ceil(ofServers(maxSurge, servers)));
  const unavailable = Math.floor(ofServers(maxUnavailable, servers));
  // Servers that end while the next ones start.
  const ending = drain === 0 ? 0 : Math.ceil(drain / start.takes) * (surge + unavailable);
  return Math.min(2 * servers, servers + surge + ending);
}

/** Mean number of connections that a service uses at the same time to call another one, at the peak. */
function connectionsUsed({ ofCall }: WorkTimes, flow: LoadEstimate, from: string, to: string): number {
  return sum(flow.services.get(from)?.loads ?? [], ({ rateRps, work }) =>
    sum(callsOf(work), (call) =>
      serviceOf(call.to) === to ? (rateRps * call.times * ofCall(call.to)) / 1000 : 0,
    ),
  );
}

/** In a rolling update, Kubernetes starts up to a quarter more servers before it stops the old ones. */
export const SURGE = 1.25;

/** The most that chance makes of this mean: three standard deviations more. */
export const likelyMaximum = (mean: number): number => Math.ceil(mean + 3 * Math.sqrt(mean));

/**
 * For each pool the largest size with which all connections fit, even if every pool is full, as `--set` takes it. All pools shrink by the
 * same factor. Empty if some server would have no connection at all.
 */
export function fittingPools({ to, limit, pools }: ConnectionDemand, { services = {} }: Scenario): string[] {
  const factor = limit / sum(pools, ({ servers, poolEach }) => servers * poolEach);
  const sizes = pools.map(({ from }) => Math.floor((services[from]?.calls[to]?.pool ?? 0) * factor + 1e-9));
  return sizes.includes(0) ? [] : pools.map(({ from }, i) => `services.${from}.calls.${to}.pool=${sizes[i]}`);
}
