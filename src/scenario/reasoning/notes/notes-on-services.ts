import { sum } from "d3-array";
import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import { countText, durationText } from "../../../result/number-text.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { cachedShare } from "../../databases/queries.ts";
import type { ScenarioSource } from "../../load.ts";
import { customTraffic } from "../../parts/traffic.ts";
import { hostOf, serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOf, operationsOf, type WorkStep } from "../../services/operations.ts";
import { shardCount, shardsCalledBy } from "../../services/shards.ts";
import {
  callsOfService,
  listsOf,
  partsMet,
  type ServiceSpec,
  serverCount,
  serviceOf,
} from "../../services/work.ts";
import { isWritten, nodeAt } from "../../text/located.ts";
import { busyCores, busyPlaces, type LoadEstimate } from "../flow/flow.ts";
import { type KindOfNote, type WeighedNote, worstFirst } from "./kind-of-note.ts";

/** An upload of at least this size keeps a phone busy for about a second [bytes]. */
const LARGE = 1e6;
/** A usual upload speed of phones [bytes/ms], and its name. */
const UPLOAD = 10e6 / 8 / 1000;

/** Whether a service waits for uploads, if these take about this time [ms]; some users' lines are twice as fast. */
const waitsFor = (uploadMs: number, service: ServiceSpec): boolean =>
  listsOf(service)
    .flatMap(operationsOf)
    .some(({ operation: { wait } }) => wait !== undefined && compileDistribution(wait).mean >= uploadMs / 2);

/** Notes on large uploads, which take no time and no thread in the simulation, unless a service waits for them. */
export function notesOnUploads({ requests = {}, services = {} }: Scenario): KindOfNote {
  const found = Object.entries(requests).flatMap(([name, { bytes, does }]): WeighedNote[] => {
    const up = bytes?.up ?? 0;
    const reader = callsOf(does as readonly WorkStep[])
      .map(({ to }) => serviceOf(to))
      .find((to) => services[to] !== undefined && services[to].threads !== "none");
    const service = services[reader ?? ""];
    if (up < LARGE || service === undefined || waitsFor(up / UPLOAD, service)) return [];
    const takes = durationText(up / UPLOAD, 2);
    const text =
      `requests.${name}.bytes: an upload uses bandwidth, but occupies no thread, although it takes ${takes} at 10 Mbps. ` +
      `If threads of ${reader} read uploads, add {wait: ${takes.replace(" ", "")}} to services.${reader}.does`;
    return [{ text, weight: up }];
  });
  return worstFirst(found);
}

/** Notes on services that begin with more servers than their scaling rule allows. */
export function notesOnScalingLimits(scenario: Scenario): string[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const limit = service.scaling?.max;
    if (typeof limit === "object")
      return scenario.regions.flatMap(({ id }, region) => {
        const [servers, max] = [undefined, limit].map((counts) =>
          sum(serversPerShard(scenario, region, service, counts)),
        );
        return Number(servers) <= Number(max)
          ? []
          : `services.${name}.scaling.max: ${name} begins with ${servers} servers in ${id}, but its scaling rule allows at most ${max} there`;
      });
    const servers = serverCount(service, scenario);
    const max = limit ?? Number.POSITIVE_INFINITY;
    return servers <= max
      ? []
      : `services.${name}.scaling.max: ${name} begins with ${servers} servers, but its scaling rule allows at most ${max}. ` +
          `Set services.${name}.scaling.max=${servers} to keep them`;
  });
}

/** Notes on services that call themselves through a pool, as if a request needed a second connection of the first pool. */
export function notesOnSecondConnections({ services = {} }: Scenario): string[] {
  return Object.entries(services).flatMap(([name, { calls }]) => {
    if (calls[name]?.pool === undefined) return [];
    const caller = Object.entries(services).find(
      ([other, service]) => other !== name && service.calls[name]?.pool !== undefined,
    );
    if (caller === undefined) return [];
    return [
      `services.${name}.calls.${name}.pool: this pool is separate from the pool of ${caller[0]}. A request that needs two connections of one pool is not simulated. ` +
        `In a real system, such requests deadlock once all connections are taken, unless the pool has more connections than ${caller[0]} has threads`,
    ];
  });
}

/** A server that is busier than this cannot take the calls of others. */
const TAKEOVER_UTILISATION_MAX = 0.8;

/** Notes on callers with fewer servers than they call. With one connection each, they would not reach all of them. */
export function notesOnSingleConnections(scenario: Scenario, flow: LoadEstimate): string[] {
  const { services = {} } = scenario;
  return Object.entries(services).flatMap(([name, service]) => {
    const callers = serverCount(service, scenario);
    return callsOfService(service).flatMap((to) => {
      const called = services[to];
      const part = flow.services.get(to);
      if (called === undefined || part === undefined || to === name || called.shards !== 1) return [];
      // A pool for each server has connections to all of them.
      if (service.calls[to]?.poolTo === "server") return [];
      const count = serverCount(called, scenario);
      const reached = TAKEOVER_UTILISATION_MAX * (callers / count);
      const fits = busyPlaces(part) <= reached * part.places && busyCores(part) <= reached * part.cores;
      if (callers >= count || fits) return [];
      return [
        `services.${to}.choose: each call of ${name} may reach any of ${countText(count)} servers. If each of its ${countText(callers)} servers keeps one connection for all calls, as with gRPC without a proxy, ` +
          `only ${countText(callers)} servers work, which is not simulated. To see what happens, set services.${to}.servers=${callers}`,
      ];
    });
  });
}

/**
 * Notes on servers that reject requests although others have free threads, because the balancer does not know the least busy server. The
 * number of requests in a server varies by the root of its mean.
 */
export function notesOnFullServers(scenario: Scenario, flow: LoadEstimate): KindOfNote {
  const found = Object.entries(scenario.services ?? {}).flatMap(([name, service]): WeighedNote[] => {
    const part = flow.services.get(name);
    const count = serverCount(service, scenario) / shardCount(service, scenario);
    if (part === undefined || service.threads === "none" || service.choose === "leastBusy" || count < 2)
      return [];
    const busy = busyPlaces(part);
    const usual = busy / serverCount(service, scenario);
    const most = usual + (service.choose === "twoChoices" ? 1 : 2) * Math.sqrt(usual);
    if (busy > part.places || most <= service.threads + service.queue) return [];
    const text = `services.${name}.choose: a saturated server refuses requests, although others have free threads. If your balancer or matchmaker knows the least busy of all servers, set services.${name}.choose=leastBusy`;
    return [{ text, weight: most / (service.threads + service.queue) }];
  });
  return worstFirst(found);
}

/** Notes on circuit breakers for a divided service, unless the file says whether each shard has its own. */
export function notesOnBreakers(scenario: Scenario, source: ScenarioSource | undefined): string[] {
  const { services = {} } = scenario;
  return Object.entries(services).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, terms]) => {
      const shards = shardsCalledBy(services[name], services[to], scenario);
      const key = `services.${name}.calls.${to}.breaker.per`;
      if (terms?.breaker?.per !== "shard" || shards === 1 || isWritten(nodeAt(source?.tree, key.split("."))))
        return [];
      return [
        `${key}: each of the ${countText(shards)} shards has a circuit breaker. For one that stops the calls to all shards, as in most client libraries, set ${key}=service`,
      ];
    }),
  );
}

/** Notes on circuit breakers that get enough calls to open only because all servers share them, unless the file says that they do. */
export function notesOnSharedBreakers(scenario: Scenario, flow: LoadEstimate): string[] {
  const { services = {}, regions } = scenario;
  return Object.entries(services).flatMap(([name, service]) =>
    Object.entries(service.calls).flatMap(([to, { breaker, made = 1 } = {}]) => {
      if (breaker === undefined || (breaker.location ?? breaker.inARow) !== undefined) return [];
      const callsRps = sum(flow.services.get(name)?.loads ?? [], ({ rateRps, work }) =>
        sum(callsOf(work), (call) =>
          serviceOf(call.to) === to
            ? rateRps * made * call.times * (1 - cachedShare(scenario, name, call.to, call.hit))
            : 0,
        ),
      );
      const called = breaker.per === "shard" ? services[to] : undefined;
      const calls = (callsRps * breaker.window) / 1000;
      const hosts = new Set(regions.map((_, region) => hostOf(scenario, region, service))).size;
      const ofServer = calls / serverCount(service, scenario) / shardsCalledBy(service, called, scenario);
      if (calls / hosts / shardCount(called, scenario) < breaker.minCalls || ofServer >= breaker.minCalls)
        return [];
      const key = `services.${name}.calls.${to}.breaker.location`;
      return [
        `${key}: all servers of ${name} share this circuit breaker. With one in each server, as in Hystrix and resilience4j, it would hardly open: ` +
          `it needs ${breaker.minCalls} calls in ${durationText(breaker.window)}, and a server makes about ${countText(ofServer)}. Set ${key}=server, or shared`,
      ];
    }),
  );
}

/** Notes on requests that arrive together, and need more cores at once than a service has, which may be a CPU limit. */
export function notesOnBursts(scenario: Scenario): KindOfNote {
  const { services = {}, requests = {}, traffic } = scenario;
  const crowds = Object.entries(requests).map(([name, { does }]) => ({
    batch: customTraffic(traffic, name)?.batch ?? 1,
    parts: partsMet(
      callsOf(does as readonly WorkStep[]).map(({ to }) => serviceOf(to)),
      services,
    ),
  }));
  const found = Object.entries(services).flatMap(([name, service]): WeighedNote[] => {
    const { cores, nodeCores } = service;
    const batch = Math.max(0, ...crowds.filter(({ parts }) => parts.has(name)).map((crowd) => crowd.batch));
    if (cores === undefined || nodeCores !== undefined || batch <= cores * serverCount(service, scenario))
      return [];
    const text = `${serviceKey(name, services[name])}.cores: ${countText(batch)} requests arrive together, but no more than ${countText(cores)} cores of a server work at once. If that is a CPU limit, a server may use all cores of its node for a moment: set ${serviceKey(name, services[name])}.nodeCores`;
    return [{ text, weight: batch / cores }];
  });
  return worstFirst(found);
}
