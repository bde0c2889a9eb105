import { range, sum } from "d3-array";
import type { Simulation } from "../../../kernel/simulation.ts";
import { placedId } from "../../../result/component-id.ts";
import { counterIncrease, PartRecorder, type PartSeries } from "../../measure/part-series.ts";
import type { WorldParams } from "../../parameters/world-params.ts";
import { LimitedPool } from "../../services/connection-limit.ts";
import { type ServicePlan, UNLIMITED } from "../../services/graph.ts";
import { type ConnectionPool, ENDING_OK, type ServiceLink } from "../../services/link.ts";
import type { Servers } from "../../services/servers.ts";
import type { Services } from "../../services/services.ts";
import { BACKLOGS, instanceNames, PODS, shardId } from "../services.ts";
import { watchZones } from "./zones.ts";

/**
 * Records the metrics of a region's services. For each shard: threads and cores in use, waiting and rejected requests.
 * For each pair of services: the ends of calls, the caller's threads that wait for them, and the utilisation of the
 * connection pool.
 */
export function watchServices(
  series: PartSeries,
  services: Services,
  sim: Simulation,
  params: WorldParams,
  region: string,
): void {
  const { scenario, k } = params;
  const inRegion = scenario.regions.length === 1 ? [] : [region];
  const { graph, servers, firstGroup, links } = services;
  graph.services.forEach((plan, service) => {
    plan.servers.forEach((count, shard) => {
      // External services, and shards in other regions, have no servers here.
      if (count === 0) return;
      const part = shardId(params, region, plan.name, shard, plan.servers.length);
      const group = firstGroup[service] + shard;
      const record = new PartRecorder(series, "services", part, k);
      watchShard(record, servers, group, plan, sim);
      if (plan.routing === "sameZone") watchZones(series, part, servers, group, scenario);
      series.watch(BACKLOGS, part, "calls", () => services.waitingIn(group));
    });
  });
  watchPods(series, services, sim, params);
  watchConnections(series, services, params);
  for (const link of links) {
    const caller = graph.services[link.plan.from];
    const hasCallersHere = caller?.servers.some((count) => count !== 0);
    if (hasCallersHere)
      watchLink(new PartRecorder(series, "calls", placedId(link.name, ...inRegion), k), link, services, sim);
  }
}

/** Records the calls from one service to another. */
function watchLink(record: PartRecorder, link: ServiceLink, services: Services, sim: Simulation): void {
  const { graph, servers } = services;
  const { cache, pool, plan } = link;
  record.rate("callsRps", () => link.calls);
  record.ratio("tries", () => [link.tries, link.calls]);
  // Counts finished calls only: slow calls in progress have not failed.
  record.share("failShare", () => {
    const ended = link.endings.reduce((total, count) => total + count, 0);
    return [ended - link.endings[ENDING_OK], ended];
  });
  if (cache !== undefined) record.share("hitShare", () => [cache.hits, cache.asked]);
  if (pool !== undefined) {
    record.level("poolUtilisation", poolUtilisationOf(pool, link, services, sim));
    record.share("poolCrowdedShare", () => [pool.crowded, link.tries]);
    const canRefuse = !pool.waits || !pool.waitsWhenDown || Number.isFinite(plan.poolTimeoutMs);
    if (canRefuse) record.share("poolRefusedShare", () => [pool.turnedAway, link.tries]);
    record.ratio("poolWaitMeanMs", () => [pool.waiting.sumMs(0, sim.now), link.tries]);
  }
  const caller = graph.services[plan.from];
  if (caller.threads < UNLIMITED) {
    const callerGroups = allGroupsOf(services, plan.from);
    const waitingMs = () => link.waiting.sumMs(0, sim.now);
    const allThreadsMs = () =>
      callerGroups.reduce((sum, group) => sum + threadsMs(servers, group, caller, sim.now), 0);
    record.level("threadsShare", shareOf(waitingMs, allThreadsMs));
  }
}

/** Reads the share of a link's connections that were in use since the last reading. Each calling server has its own pools. */
function poolUtilisationOf(
  pool: ConnectionPool,
  { plan }: ServiceLink,
  services: Services,
  sim: Simulation,
): () => number {
  const { graph, servers } = services;
  const callerGroups = allGroupsOf(services, plan.from);
  const calleeGroups = services.groupsOf(plan.to);
  const usedMs =
    pool instanceof LimitedPool && services.databases[plan.to] !== undefined
      ? usedAsAtFullest(pool, sim)
      : counterIncrease(() => pool.inUse.sumMs(0, sim.now));
  const callersMs = counterIncrease(() =>
    callerGroups.reduce((sum, group) => sum + servers.inUseMs(group, sim.now), 0),
  );
  const allowedMs = counterIncrease(() => pool.allowed.sumMs(0, sim.now));
  const elapsedMs = counterIncrease(() => sim.now);
  // A server in a cell has pools only to its own cell.
  const cells = graph.services[plan.from].isInCells && graph.services[plan.to].isInCells ? pool.shards : 1;
  return () => {
    const meanSize = allowedMs() / elapsedMs() || pool.max;
    const targets = pool.toEachServer
      ? calleeGroups.reduce((sum, group) => sum + (servers.members[group]?.length ?? 0), 0)
      : pool.shards;
    const poolsPerServer = targets / cells;
    const serversMs = callersMs();
    // A pool without a limit has the size Infinity, which must not be multiplied by 0.
    const capacityMs = poolsPerServer * serversMs === 0 ? 0 : meanSize * poolsPerServer * serversMs;
    // The share could exceed 1, because calls of a lost server end slightly later than the server.
    return Math.min(1, usedMs() / Math.max(1, capacityMs));
  };
}

/** Unlike `Services.groupsOf`, this includes the cells of other regions. */
const allGroupsOf = ({ graph, firstGroup }: Services, service: number): number[] =>
  graph.services[service].servers.map((_, shard) => firstGroup[service] + shard);

/** Records the attempts for which `maxConnections` allowed no connection: for each instance of a database, and for a service as a whole. */
function watchConnections(series: PartSeries, { graph, calls }: Services, params: WorldParams): void {
  for (const { service, attempts, refusals } of calls.limits) {
    const { name } = graph.services[service];
    const instances = instanceNames(params, name);
    for (const [shard, part] of (instances ?? [name]).entries()) {
      const record = new PartRecorder(series, "connections", part, params.k);
      const countIn = (counts: Float64Array) => (instances === undefined ? sum(counts) : counts[shard]);
      record.count("calledCount", () => countIn(attempts));
      record.count("crowdedOutCount", () => countIn(refusals));
    }
  }
}

/** Records what the services take from their cluster. Databases are taken to run elsewhere. */
function watchPods(
  series: PartSeries,
  services: Services,
  sim: Simulation,
  { scenario, k }: WorldParams,
): void {
  const { graph, servers, databases } = services;
  graph.services.forEach(({ name, size }, service) => {
    if (scenario.services?.[name] === undefined || databases[service] !== undefined) return;
    if ((scenario.cluster ?? scenario.services[name].measuredServers) === undefined) return;
    const record = new PartRecorder(series, PODS, name);
    const groups = services.groupsOf(service);
    record.busy("count", () => k * size * sum(groups, (group) => servers.inUseMs(group, sim.now)));
    record.busy("busyCores", () => k * size * sum(groups, (group) => servers.working.sumMs(group, sim.now)));
  });
}

/** Idle pools to replicas must not hide a full one to the primary. So this counts as if all pools were as busy as the fullest [ms]. */
function usedAsAtFullest(pool: LimitedPool, sim: Simulation): () => number {
  const used = range(pool.shards).map((instance) =>
    counterIncrease(() => pool.inUseTo.sumMs(instance, sim.now)),
  );
  return () =>
    pool.shards *
    Math.max(...used.map((usedMs, instance) => usedMs() / (pool.limit.shareCalling(pool, instance) || 1)));
}

function watchShard(
  record: PartRecorder,
  servers: Servers,
  group: number,
  plan: ServicePlan,
  sim: Simulation,
): void {
  const { held, working, leftOut, came, refused, turnedAway, waiting } = servers;
  if (plan.threads < UNLIMITED)
    record.level(
      "threadsUtilisation",
      shareOf(
        () => held.sumMs(group, sim.now),
        () => threadsMs(servers, group, plan, sim.now),
      ),
    );
  if (plan.cores < UNLIMITED)
    record.level(
      "coresUtilisation",
      shareOf(
        () => working.sumMs(group, sim.now),
        () => plan.cpuLimit * servers.inUseMs(group, sim.now),
      ),
    );
  if (plan.cpuLimit < plan.cores)
    record.share("throttledShare", () => [servers.throttled[group], servers.periods[group]]);
  if (plan.health !== undefined)
    record.busy("serversLeftOut", () => record.k * plan.size * leftOut.sumMs(group, sim.now));
  const { overload } = plan;
  // The real servers of a sampled service get only a k-th of their calls.
  const callsEach = plan.isSampled ? record.k : 1;
  // These controls reject requests beyond their limit, even if the server is idle.
  if (overload?.kind === "tokenBucket" || overload?.kind === "concurrencyLimit") {
    record.share("limitedShare", () => [turnedAway[group], came[group]]);
    record.level(
      "limitUtilisation",
      overload.kind === "tokenBucket"
        ? shareOf(
            () => callsEach * (came[group] - refused[group]),
            () => (overload.rate / 1000) * servers.inUseMs(group, sim.now),
          )
        : shareOf(
            () => held.sumMs(group, sim.now) + callsEach * waiting.sumMs(group, sim.now),
            () => overload.limit * servers.inUseMs(group, sim.now),
          ),
    );
  }
  record.rate("callsRps", () => came[group]);
  record.share("refusedShare", () => [refused[group], came[group]]);
  record.ratio("waitMeanMs", () => [waiting.sumMs(group, sim.now), came[group]]);
}

/** Mean utilisation since the last reading, even if the number of servers has changed; 0 without servers. */
function shareOf(usedMs: () => number, capacityMs: () => number): () => number {
  const used = counterIncrease(usedMs);
  const capacity = counterIncrease(capacityMs);
  return () => Math.min(1, used() / Math.max(1, capacity()));
}

const threadsMs = (
  servers: Servers,
  group: number,
  { threads, threadsSize }: ServicePlan,
  nowMs: number,
): number => threads * threadsSize * servers.inUseMs(group, nowMs);
