import type { ServerCounts } from "../../scenario/parts/access.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isInCells } from "../../scenario/services/shards.ts";
import { type LinkPlan, type ScalingTerms, type ServicePlan, UNLIMITED } from "./graph.ts";

export type ServiceSpec = NonNullable<Scenario["services"]>[string];
export type CallSpec = ServiceSpec["calls"][string];
export type PartnerSpec = NonNullable<Scenario["partners"]>[string];
type CallTerms = Omit<LinkPlan, "from" | "to">;

/** A service's servers at the run's scale. */
export type ServersAtScale = Pick<
  ServicePlan,
  "servers" | "size" | "threadsSize" | "coreSpeed" | "isSampled"
>;

/** A caller does not choose among the servers of another region, so its pools to each of them work as one. */
export function withPoolAfar(plan: CallTerms, servers: number | undefined): CallTerms {
  if (servers === undefined || !plan.poolToEachServer) return plan;
  return { ...withMergedPools(plan, servers), poolToEachServer: false };
}

export const withMergedPools = (plan: CallTerms, pools: number): CallTerms => ({
  ...plan,
  pool: plan.pool * pools,
  poolMin: plan.poolMin * pools,
  mergedPools: pools,
});

/** A shard's part of a scaling rule. */
export function scalingOf(
  {
    by,
    target,
    request,
    min,
    max,
    add,
    every,
    calm,
    up,
    down,
    replaceAfter,
  }: NonNullable<ServiceSpec["scaling"]>,
  inShard: (servers: ServerCounts) => number,
): ScalingTerms {
  const ceilingsOf = ({ policies = [], select = "max" }: typeof down = {}) => ({
    select,
    policies: policies.map(({ servers = 0, share = 0, per }) => ({
      servers: servers && inShard(servers),
      share,
      perMs: per,
    })),
  });
  return {
    by,
    target,
    request,
    min: inShard(min),
    max: inShard(max),
    add: add && inShard(add),
    everyMs: every,
    calmMs: calm,
    replaceMs: replaceAfter ?? Number.POSITIVE_INFINITY,
    waitMs: up?.wait ?? 0,
    followsKubernetes: request !== undefined && add === undefined,
    hasBehavior: (up ?? down) !== undefined,
    up: ceilingsOf(up),
    down: ceilingsOf(down),
  };
}

/** The settings of a service that do not depend on the scale. */
export function planOf(
  name: string,
  spec: ServiceSpec,
): Omit<ServicePlan, keyof ServersAtScale | "serversFor"> {
  const {
    threads,
    threadsPerPeer = 0,
    maxConnections,
    cores,
    crowding = 0,
    queue,
    whenFull,
    choose,
    start,
    made,
    largest,
  } = spec;
  // With 2.5 cores, 3 cores or all of the node can work at the same time, for 250 ms together in each 100 ms.
  const wholeCores = cores === undefined ? UNLIMITED : Math.max(Math.ceil(cores), spec.nodeCores ?? 0);
  return {
    name,
    largest,
    isInCells: isInCells(spec),
    threads: threads === "none" ? UNLIMITED : threads,
    threadsPerPeer,
    maxConnections,
    maxSkew: spec.pod?.maxSkew,
    cores: wholeCores,
    cpuLimit: cores ?? wholeCores,
    // One core without threads is an event loop.
    takeTurns: cores !== undefined && !(threads === "none" && wholeCores === 1),
    crowding: Math.log1p(crowding) / Math.LN2,
    queueMax: queue,
    drops: whenFull === "drop",
    choose,
    routing: spec.routing,
    madeShare: made,
    start: {
      takesMs: start.takes,
      spreadMs: start.spread ?? 0,
      slower: start.slower,
      coldMs: start.for,
      isOrdered: start.ordered === true,
    },
  };
}

/** A partner's servers, threads and cores are unknown, so they are unlimited here. */
export function planOfPartner(
  [name, { made }]: readonly [string, Pick<PartnerSpec, "made">],
  partner: number,
): ServicePlan {
  const unlimited = {
    threads: UNLIMITED,
    threadsPerPeer: 0,
    cores: UNLIMITED,
    cpuLimit: UNLIMITED,
    takeTurns: false,
    crowding: 0,
    queueMax: UNLIMITED,
    drops: false,
    choose: "inTurn",
  } as const;
  return {
    name,
    servers: [0],
    size: 1,
    isSampled: false,
    coreSpeed: 1,
    threadsSize: 1,
    serversFor: () => [0],
    ...unlimited,
    madeShare: made,
    start: { takesMs: 0, spreadMs: 0, slower: 1, coldMs: 0, isOrdered: false },
    partner,
  };
}

/** The terms of the calls to a service. Without `terms` they have no timeout, retry or pool. */
export function linkPlan(terms?: CallSpec): CallTerms {
  return {
    madeShare: terms?.made ?? 1,
    timeoutMs: terms?.timeout ?? Number.POSITIVE_INFINITY,
    connectTimeoutMs: terms?.connectTimeout ?? Number.POSITIVE_INFINITY,
    retries: terms?.retries ?? 0,
    pauseMs: terms?.retryPause ?? 0,
    backOff: terms?.backOff,
    retryShare: terms?.retryBudget,
    pool: terms?.pool ?? Number.POSITIVE_INFINITY,
    poolMin: terms?.poolMin ?? Number.POSITIVE_INFINITY,
    poolToEachServer: terms?.poolTo === "server",
    poolWaits: terms?.whenFull === "wait",
    poolWaitsWhenDown: (terms?.whenDown ?? terms?.whenFull) === "wait",
    poolTimeoutMs: terms?.poolTimeout ?? Number.POSITIVE_INFINITY,
    breaker: terms?.breaker,
    hedgeMs: terms?.hedge ?? Number.POSITIVE_INFINITY,
    cache: terms?.cache && {
      hitShare: terms.cache.hit,
      entries: terms.cache.entries,
      lostByErrors: terms.cache.lostByErrors,
      isInServers: terms.cache.location === "server",
    },
    bytes: terms?.bytes,
    networkMs: terms?.network ?? 0,
    cancels: terms?.cancel ?? false,
    isOptional: terms?.whenFailed === "goOn",
  };
}

/**
 * How a balancer finds the failed servers of a service; undefined if it never does.
 *
 * @param check the kind of work and the link of a health check, if answering it is work
 */
export function healthOf(
  { health }: ServiceSpec,
  check: { kind: number; link: number } | undefined,
): ServicePlan["health"] {
  const hasChecks = health.answeredBy !== "nobody";
  if (!hasChecks && health.passive === undefined && health.nodeMonitorGracePeriod === undefined)
    return undefined;
  return {
    everyMs: hasChecks ? health.every : Number.POSITIVE_INFINITY,
    timeoutMs: health.timeout,
    failures: health.failures,
    successes: health.successes,
    outMax: health.outMax,
    onlyConnects: health.answeredBy === "tcp",
    restarts: health.restart,
    asksAll: health.whenMore === "askAll",
    failedCalls: health.passive?.failures || Number.POSITIVE_INFINITY,
    restMs: health.passive?.rest ?? 0,
    hearsTimeouts: health.passive?.timeouts ?? true,
    isNginx: health.passive?.rule === "nginx",
    nodeGraceMs: health.nodeMonitorGracePeriod,
    kind: check?.kind,
    link: check?.link,
  };
}
