/** The coarsest scales that services and named databases allow. */

import { greatest, max, min } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { oncePer } from "../../../result/once-per.ts";
import { activeFaults, valuesByHand } from "../../names.ts";
import { serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { callersIn } from "../../services/call-graph.ts";
import { callsOf } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import { listsOf, type ServiceSpec, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import {
  busyCores,
  busyPlaces,
  inPlaces,
  type LoadEstimate,
  type PartLoad,
  utilisationOf,
} from "../flow/flow.ts";
import { movedToService } from "../flow/moved-load.ts";
import { asInBusiestSet } from "../flow/set-loads.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { ofBreakers } from "./detectors.ts";
import { whyNotSampled } from "./not-sampled.ts";
import {
  BUSY_MIN,
  freeShare,
  hasSpare,
  type NamedLimits,
  NOTICED,
  placesFor,
  ROUNDED_MIN,
  serviceComponent,
  shortestGoalMs,
  WHOLE_MIN,
} from "./pools.ts";

export function ofServices(scenario: Scenario, flow: LoadEstimate): NamedLimits[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]): NamedLimits[] => {
    const total = flow.services.get(name);
    if (total === undefined || busyPlaces(total) === 0) return [];
    const part = asInBusiestSet(scenario, flow, service, total);
    const isDatabase = Object.hasOwn(scenario.databases ?? {}, name);
    const fewest = smallestGroup(scenario, name, service);
    const component = serviceComponent(scenario, name);
    const ofShared = ofBreakers(scenario, service, total, "shared");
    const limits = [
      ...ofScalingSteps(service, fewest),
      ...ofFullFleets(scenario, flow, name, service),
      ...ofOrderedStarts(scenario, name, service),
      isDatabase ? 1 : ofServers(scenario, name, fewest, part),
    ];
    return [
      [part.key, ofShared],
      [part.key, limits, component],
      [
        `${part.key}.choose`,
        service.choose === "random" ? ofRandomChoice(scenario, flow, name, fewest) : [],
        component,
      ],
    ];
  });
}

/**
 * Simulated servers are whole, so a few of them lie unequally in the data centres. With `routing: sameZone`, that makes one data centre busier,
 * whether they get the calls or make them. A budget on utilisation would measure it.
 */
export function ofZones(scenario: Scenario): NamedLimits[] {
  const { regions, services = {} } = scenario;
  const dataCentres = max(regions, ({ campuses }) => campuses.length) ?? 1;
  const all = Object.entries(services);
  const inZones = all.flatMap(([name, { routing }]) => (routing === "sameZone" ? name : []));
  if (dataCentres === 1 || !inZones.some((name) => hasUtilisationBudget(scenario, name))) return [];
  return all.flatMap(([name, service]): NamedLimits[] => {
    const isInvolved = inZones.some((called) => called === name || callsService(service, called));
    if (!isInvolved || isInCells(service)) return [];
    const limit = smallestGroup(scenario, name, service) / dataCentres / WHOLE_MIN;
    return [[`services.${name}`, [limit], serviceComponent(scenario, name)]];
  });
}

const hasUtilisationBudget = ({ budgets }: Scenario, service: string): boolean =>
  budgets.some(
    (budget) =>
      isOn(budget, "load") &&
      budget.severity !== "off" &&
      budget.of === "services" &&
      (budget.parts?.includes(service) ?? true),
  );

/**
 * A random balancer gives each real server Poisson arrivals. Scaled arrivals are regular, so a simulated server lacks the share
 * (k - 1) / servers of that variance. Busy servers then have too few waits and errors.
 */
function ofRandomChoice(scenario: Scenario, flow: LoadEstimate, name: string, servers: number): number[] {
  const load = (max(shardLoads(scenario, flow, name), utilisationOf) ?? 0) * slowdownOf(scenario, name);
  return load * movedToService(scenario, name) < BUSY_MIN ? [] : [1 + NOTICED * servers];
}

/** The fewest servers that a shard has in any region with users: at first, after an action, or by its autoscaler. */
function smallestGroup(scenario: Scenario, name: string, service: ServiceSpec): number {
  const sizes = [
    service.servers,
    service.scaling?.min,
    ...valuesByHand(scenario, `services.${name}.servers`),
  ];
  const groups = scenario.regions.flatMap(({ users }, region) =>
    users > 0 || typeof service.servers === "object"
      ? sizes.flatMap((size) => serversPerShard(scenario, region, service, size))
      : [],
  );
  return min(groups.filter((servers) => servers > 0)) ?? 1;
}

/** An autoscaler adds whole simulated servers in each step. With `select: max`, its fastest policy overrides the others. */
function ofScalingSteps({ scaling }: ServiceSpec, fewest: number): number[] {
  const { policies = [], select = "max" } = scaling?.up ?? {};
  if (select === "disabled") return [];
  const steps = policies.map(({ servers, share = 0, per }) => ({ servers: servers ?? share * fewest, per }));
  const fastest = greatest(steps, ({ servers, per }) => servers / per)?.servers;
  const smallest = min(steps, ({ servers }) => servers);
  return [scaling?.add, select === "max" ? fastest : smallest].flatMap((servers) =>
    servers === undefined ? [] : servers / ROUNDED_MIN,
  );
}

/** From this load, the rounding of a number of servers may hide an overload, or cause one. */
const FULL_FLEET_LOAD = 0.85;
/** Rounding may change the servers that a shard lacks or has spare by this share, and in any case all its servers by the second share. */
const FLEET_ROUNDING = { ofGap: 0.1, ofAll: 0.005 };

/** An autoscaler's `max` and the sizes that actions set are rounded to whole simulated servers, so by up to k / 2 real ones. */
function ofFullFleets(scenario: Scenario, flow: LoadEstimate, name: string, service: ServiceSpec): number[] {
  const sizes = [service.scaling?.max ?? [], valuesByHand(scenario, `services.${name}.servers`)].flat();
  if (sizes.length === 0) return [];
  const growth = slowdownOf(scenario, name) * movedToService({ ...scenario, actions: [] }, name);
  return sizes
    .flatMap((size) => shardLoads(scenario, flow, name, undefined, size))
    .flatMap((shard) =>
      [utilisationOf(shard), growth * utilisationOf(shard)]
        .filter((load) => load >= FULL_FLEET_LOAD)
        .map(
          (load) =>
            2 * shard.servers * Math.max(FLEET_ROUNDING.ofGap * Math.abs(1 - load), FLEET_ROUNDING.ofAll),
        ),
    );
}

/** Ordered servers are added one by one, but a simulated server would serve only once the last of its real servers has started. */
function ofOrderedStarts(scenario: Scenario, name: string, { start, scaling }: ServiceSpec): number[] {
  const isResized = scaling !== undefined || valuesByHand(scenario, `services.${name}.servers`).length > 0;
  return isResized && start.ordered === true && start.takes + (start.spread ?? 0) > 0 ? [1] : [];
}

/** The largest factor by which a fault slows the work of a service. */
export const slowdownOf = (scenario: Scenario, name: string): number =>
  Math.max(
    1,
    ...activeFaults(scenario).map((fault) =>
      hasTrait(fault, "degrades servers") && fault.service === name ? (fault.slower ?? 1) : 1,
    ),
  );

/**
 * A shard needs ten whole servers. Their threads are rounded, so some must be spare. Fewer servers are slower ones, which is exact without
 * `logic` and limits in each server. A service that cannot be sampled may also have `logic` that is so short that slower cores go unnoticed.
 */
function ofServers(scenario: Scenario, name: string, servers: number, part: PartLoad): number {
  const service = scenario.services?.[name] as ServiceSpec;
  const { threads, shards, overload, scaling, calls } = service;
  const load = inPlaces(part);
  if (threads !== "none" && !hasSpare(threads, load)) return 1;
  const ofWhole = servers / WHOLE_MIN;
  const hasLimits =
    (overload?.kind ?? "none") !== "none" ||
    scaling !== undefined ||
    Object.values(calls).some((terms) => terms?.pool !== undefined) ||
    (threads !== "none" && shards === 1);
  const longestMs = max(part.loads, ({ rateRps, workMs }) => (rateRps > 0 ? workMs : 0)) ?? 0;
  if (hasLimits || (longestMs > 0 && whyNotSampled(scenario, service) === undefined)) return ofWhole;
  const slowedMs = (longestMs * slowdownOf(scenario, name)) / freeShare(busyCores(part) / part.cores);
  const ofShortWork = (servers * NOTICED * shortestGoalMs(scenario.budgets)) / slowedMs;
  return Math.min(
    Math.max(ofWhole, ofShortWork),
    threads === "none" ? NO_LIMIT : (servers * threads) / placesFor(load),
  );
}

/** The shortest time after which a wait at a service misses a latency budget, or makes a caller give up or call again [ms]. */
export function shortestPatienceMs(scenario: Scenario, name: string): number {
  const { access, budgets, client, services = {}, requests = {} } = scenario;
  const times: number[] = [];
  // The loop also visits the callers that it adds.
  const waiting = new Set([name]);
  for (const called of waiting)
    for (const caller of callersOf(scenario).get(called) ?? []) {
      const { timeout = Number.POSITIVE_INFINITY, hedge = Number.POSITIVE_INFINITY } =
        services[caller]?.calls[called] ?? {};
      times.push(timeout, hedge, ...valuesByHand(scenario, `services.${caller}.calls.${called}.timeout`));
      waiting.add(caller);
    }
  // A request type that calls none of these services cannot be held up, unless it shares the workers of blocking access servers.
  const isHeldUp = (type: string) => {
    const work = requests[type]?.does;
    return access.blocking || !work || callsOf(work).some(({ to }) => waiting.has(serviceOf(to)));
  };
  const ofClients = Math.min(client.timeout.wifi, client.timeout.cellular);
  return Math.min(
    ...times,
    shortestGoalMs(budgets.filter((budget) => !("step" in budget) || isHeldUp(budget.step))),
    ...Object.entries(requests).flatMap(([type, { timeout }]) =>
      isHeldUp(type) ? (timeout ?? ofClients) : [],
    ),
  );
}

const callsService = (service: ServiceSpec, name: string): boolean => calleesOf(service).has(name);

const callersOf = oncePer(({ services = {} }: Scenario) =>
  callersIn(new Map(Object.entries(services).map(([name, service]) => [name, [...calleesOf(service)]]))),
);

const calleesOf = oncePer(
  (service: ServiceSpec) =>
    new Set(listsOf(service).flatMap((work) => callsOf(work).map(({ to }) => serviceOf(to)))),
);
