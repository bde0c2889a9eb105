/**
 * Which services are *divided* at a coarse scale: a simulated server then has a part of a real server's cores and threads, and works at the
 * real speed. The model and the limits on the scale both ask this file. Budgets and loads have no say, so they never change the model.
 */

import { extent, min } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { callsOf } from "../flow/operations.ts";
import { activeFaults, valuesByHand } from "../names.ts";
import { faultTarget } from "../parts/faults.ts";
import { namedCampuses, serversPerShard } from "../places/service-places.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { isInCells } from "../services/shards.ts";
import { listsOf, type ServiceSpec, serviceOf } from "../services/work.ts";
import { WHOLE_MIN } from "./pools.ts";

/** How a service's servers are divided. */
export interface Division {
  /** The service is divided at the scales 1/k with a k above the first, and up to the second. Beyond it, no whole core is left to divide. */
  readonly wholeUpTo: number;
  readonly dividedUpTo: number;
  /** By region: the number of equal pieces of each shard, which a fault can take one by one. Each has at least one simulated server. */
  readonly pieces: readonly number[];
  /** Real servers of the smallest piece. */
  readonly smallestPiece: number;
}

/** How a service is divided at a coarse scale; undefined if it needs whole servers. */
export function divisionOf(scenario: Scenario, name: string): Division | undefined {
  const service = scenario.services?.[name];
  if (service === undefined || !isDivisible(scenario, name, service)) return undefined;
  const pieces = scenario.regions.map((_, region) => piecesIn(scenario, name, service, region));
  const sizes = scenario.regions.flatMap(({ users }, region) => {
    const isUsed = users > 0 || typeof service.servers === "object";
    return isUsed
      ? shardsIn(scenario, region, service).map((servers) => servers / (pieces[region] ?? 1))
      : [];
  });
  const smallestPiece = min(sizes) ?? 1;
  const wholeUpTo = Math.max(1, smallestPiece / WHOLE_MIN);
  const dividedUpTo = smallestPiece * (service.cores ?? Number.POSITIVE_INFINITY);
  return { wholeUpTo, dividedUpTo, pieces, smallestPiece };
}

export const hasLimitsOfEachServer = ({ overload, scaling, calls }: ServiceSpec): boolean =>
  (overload !== undefined && overload.kind !== "none") ||
  scaling !== undefined ||
  Object.values(calls).some((terms) => terms?.pool !== undefined);

/** Whether callers keep a pool of connections to each server of a service. */
export const hasPoolsToEachServer = ({ services = {} }: Scenario, name: string): boolean =>
  Object.values(services).some(({ calls }) => calls[name]?.poolTo === "server");

/** Whether only the total of a shard's cores and threads matters, and not the number of its servers. */
const isDivisible = (scenario: Scenario, name: string, service: ServiceSpec): boolean =>
  !Object.hasOwn(scenario.databases ?? {}, name) &&
  hasPlainCores(service) &&
  !hasLimitsOfEachServer(service) &&
  !hasStateInEachServer(service) &&
  !hasPoolsToEachServer(scenario, name) &&
  !callsOwnZone(scenario, service) &&
  !failsChecksByChance(scenario, name, service) &&
  !changesServers(scenario, name) &&
  scenario.regions.every((_, region) => areAlike(shardsIn(scenario, region, service)));

/** Whether calls stay in the caller's data centre. A single simulated server would send them all to one. */
const callsOwnZone = ({ services = {} }: Scenario, service: ServiceSpec): boolean =>
  listsOf(service)
    .flatMap((work) => callsOf(work))
    .some(({ to, from }) => from === "nearest" || services[serviceOf(to)]?.routing === "sameZone");

/** Whether an action or a restart adds and removes servers, which are whole simulated ones. */
export const changesServers = (scenario: Scenario, name: string): boolean =>
  valuesByHand(scenario, `services.${name}.servers`).length > 0 ||
  activeFaults(scenario).some((fault) => hasTrait(fault, "restarts servers") && fault.service === name);

/** Whether threads share whole cores: there is no CPU limit, event loop or crowding. */
function hasPlainCores({ cores, threads, nodeCores, crowding = 0 }: ServiceSpec): boolean {
  const isEventLoop = threads === "none" && cores === 1;
  return Number.isInteger(cores ?? 1) && nodeCores === undefined && crowding === 0 && !isEventLoop;
}

/** Whether a server has a place, connections, peers, breakers or a cache of its own that calls depend on. */
export const hasStateInEachServer = ({
  routing,
  maxConnections,
  threadsPerPeer,
  calls,
}: ServiceSpec): boolean =>
  (routing ?? maxConnections ?? threadsPerPeer) !== undefined ||
  Object.values(calls).some(
    (terms) => terms?.breaker?.location === "server" || terms?.cache?.location === "server",
  );

/** Whether health checks may take out some servers by chance. With one simulated server, they would take all or none. */
function failsChecksByChance(scenario: Scenario, name: string, { health }: ServiceSpec): boolean {
  if (health.passive !== undefined) return true;
  if (health.answeredBy === "nobody") return false;
  if (health.answeredBy === "threads" || health.needs !== undefined) return true;
  return activeFaults(scenario).some((fault) => {
    if (fault.kind !== "grayService" || fault.service !== name) return false;
    const badShare = (fault.failures ?? 0) + (fault.silent ?? 0);
    return badShare > 0 && badShare < 1;
  });
}

/** Real servers of each shard that a region has. */
const shardsIn = (scenario: Scenario, region: number, service: ServiceSpec): number[] =>
  serversPerShard(scenario, region, service).filter((servers) => servers > 0);

/** All divided shards of a region are as large as the smallest, so the real ones may differ by a tenth at most. */
function areAlike(shards: readonly number[]): boolean {
  const [fewest = 0, most = 0] = extent(shards);
  return (most - fewest) * WHOLE_MIN <= fewest;
}

/** Whether a fault takes a service's servers in one data centre. */
export function hitsCampus(fault: Fault, name: string): boolean {
  if (fault.kind === "loseServers" || fault.kind === "grayService")
    return fault.service === name && fault.in !== undefined;
  return faultTarget(fault).to === "campus";
}

/** A shard has a piece in each data centre if a fault takes one, and if they have about equally many of its servers. */
function piecesIn(scenario: Scenario, name: string, service: ServiceSpec, region: number): number {
  if (!activeFaults(scenario).some((fault) => hitsCampus(fault, name))) return 1;
  if (isInCells(service) || namedCampuses(scenario, region, service).length > 0) return 1;
  const campuses = scenario.regions[region]?.campuses.length ?? 1;
  const isEven = shardsIn(scenario, region, service).every(
    (servers) => servers % campuses === 0 || servers >= campuses * WHOLE_MIN,
  );
  return isEven ? campuses : 1;
}
