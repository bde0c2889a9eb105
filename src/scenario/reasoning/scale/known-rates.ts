/**
 * The services whose rate of calls the traffic's curves tell. Their samples get that rate, and the simulated calls only have to show that it
 * no longer holds (`model/services/sample/expectation.ts`). So these services allow a coarser scale.
 */
import { max, sum } from "d3-array";
import { actsOn, hasTrait } from "../../../result/fault-traits.ts";
import { oncePer } from "../../../result/once-per.ts";
import type { Span } from "../../../result/span.ts";
import { activeActions, activeFaults, periodOfFault, valuesByHand } from "../../names.ts";
import { curvesOf } from "../../parts/traffic.ts";
import { accessServersByRegion } from "../../places/campus-weights.ts";
import { namedCampuses, serversPerShard } from "../../places/service-places.ts";
import { remember } from "../../remember.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { isInCells } from "../../services/shards.ts";
import { type ServiceSpec, serviceOf } from "../../services/work.ts";
import { estimateLoad, utilisationOf } from "../flow/flow.ts";
import { type CallsOfRequests, callersOfKind, usualCalls } from "../flow/known-calls.ts";
import { movedToService, movesCalls } from "../flow/moved-load.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { definedQueues } from "../flow/work-loads.ts";
import { withDormantWork } from "./dormant-work.ts";
import type { ExplainedLimit } from "./pools.ts";
import { slowdownOf } from "./services.ts";

/** With a known rate, a sample needs this many times fewer simulated calls. At four times this gain, it meets faults too late. */
export const KNOWN_RATE_GAIN = 5;

/** A limit that keeps enough simulated calls, with the limit that replaces it if their rate is known. */
export interface RateLimit extends ExplainedLimit {
  readonly knownK?: number;
}

/** Between these loads, the chance in a count of few calls decides whether a service overflows. */
const NEAR_SATURATION = { from: 0.75, to: 1.5 };
/** A data centre may have this share more callers than the mean. */
const ZONE_EXCESS = 0.07;

/**
 * Whether the limits on a service's simulated calls may be `KNOWN_RATE_GAIN` times as coarse. Its samples use that rate only at scales that
 * need this gain (`hasFewCalls`). They still have to count the calls that faults add, such as the misses of a lost cache.
 */
export function hasKnownRate(scenario: Scenario, name: string): boolean {
  const kinds = kindsWithKnownRate(scenario, name);
  if (kinds.size === 0) return false;
  const withAllWork = withDormantWork(scenario);
  const flow = estimateLoad(withAllWork);
  const { loads = [] } = flow.services.get(name) ?? {};
  // The other kinds then vary no more than all did at the finer scale.
  const isMostlyKnown = (["workMs", "heldMs"] as const).every(
    (time) =>
      KNOWN_RATE_GAIN * sum(loads, (load) => (kinds.has(load.kind) ? 0 : load.rateRps * load[time])) <=
      sum(loads, (load) => load.rateRps * load[time]),
  );
  if (!isMostlyKnown || periodsOfMoves(scenario, name).length === 0) return isMostlyKnown;
  const usualLoad = max(shardLoads(withAllWork, flow, name), utilisationOf) ?? 0;
  const load = usualLoad * slowdownOf(scenario, name) * movedToService(scenario, name);
  return load < NEAR_SATURATION.from || load > NEAR_SATURATION.to;
}

type KnownKinds = ReadonlyMap<string, CallsOfRequests>;

/** The kinds of a service's work whose usual calls follow from the traffic. */
export const kindsWithKnownRate = (scenario: Scenario, name: string): KnownKinds =>
  knownKindsIn(scenario)(name, () => findKnownKinds(scenario, name));

const knownKindsIn = oncePer((_: Scenario) => remember<KnownKinds>());

function findKnownKinds(scenario: Scenario, name: string): KnownKinds {
  if (!hasKnownTraffic(scenario) || !hasKnownShares(scenario, name)) return new Map();
  const { loads = [] } = estimateLoad(scenario).services.get(name) ?? {};
  return new Map(
    loads.flatMap(({ kind }) => {
      const calls = isDelayedOrCold(scenario, kind)
        ? undefined
        : usualCalls(scenario, kind, withDormantWork(scenario));
      return calls === undefined ? [] : [[kind, calls]];
    }),
  );
}

/** Whether all requests are admitted, and the regions divide them by their users. */
const hasKnownTraffic = ({ access, requests = {}, traffic }: Scenario): boolean =>
  [access, ...Object.values(requests)].every(({ admit }) => admit === 1) &&
  curvesOf(traffic).every(([, { measured = [] }]) => measured.every(({ region }) => region === undefined));

/** Whether each set, or each data centre with `routing: sameZone`, gets a fixed share of the calls. Rows of items lie in any set. */
function hasKnownShares(scenario: Scenario, name: string): boolean {
  const { services = {}, items, regions, sets } = scenario;
  const spec = services[name];
  if (spec?.routing === "sameZone")
    return !isInCells(spec) && spec.shards === 1 && hasEvenZones(scenario, name);
  const hasOwnSets = regions.every(({ id, orders = id }) => orders === id);
  return !isInCells(spec) || (items === undefined && sets.joins.length === 0 && hasOwnSets);
}

function hasEvenZones(scenario: Scenario, name: string): boolean {
  const { services = {}, regions } = scenario;
  const path = servicesOnPath(scenario, name).flatMap((on) => services[on] ?? []);
  const isDirect = path.every(isZoned);
  return regions.every(({ id, campuses: { length: zones } }, region) => {
    const excessOf = (servers: number) => (Math.ceil(servers / zones) * zones) / servers - 1;
    const isEven = (spec: ServiceSpec): boolean => {
      const servers = sum(serversPerShard(scenario, region, spec));
      if (isInCells(spec) || servers < zones || namedCampuses(scenario, region, spec).length > 0)
        return false;
      // Its calls come from where its own callers are.
      if (isZoned(spec)) return true;
      return (spec.scaling === undefined ? excessOf(servers) : (zones - 1) / servers) <= ZONE_EXCESS;
    };
    return (
      path.every(isEven) && (!isDirect || excessOf(accessServersByRegion(scenario)[id] ?? 1) <= ZONE_EXCESS)
    );
  });
}

const isZoned = ({ routing }: ServiceSpec): boolean => routing === "sameZone";

/** A service, and all that call it directly or indirectly. */
function servicesOnPath(scenario: Scenario, name: string): string[] {
  const { loads = [] } = estimateLoad(scenario).services.get(name) ?? {};
  return [...new Set(loads.flatMap(({ kind }) => [...callersOfKind(scenario, kind).kinds].map(serviceOf)))];
}

/** Whether a kind's calls wait in a queue on their way, or pass a cache that each new server has to fill. */
function isDelayedOrCold(scenario: Scenario, kind: string): boolean {
  const { kinds } = callersOfKind(scenario, kind);
  const isResized = (name: string) =>
    scenario.services?.[name]?.scaling !== undefined ||
    valuesByHand(scenario, `services.${name}.servers`).length > 0;
  return (
    definedQueues(scenario).some(([, { calls }]) => calls !== undefined && kinds.has(calls)) ||
    cachesOn(scenario, [...kinds].map(serviceOf)).some(
      ({ caller, isInServers }) => isInServers && isResized(caller),
    )
  );
}

/** The caches between some services. */
const cachesOn = ({ services = {} }: Scenario, path: readonly string[]) =>
  path.flatMap((caller) =>
    Object.entries(services[caller]?.calls ?? {}).flatMap(([callee, { cache } = {}]) =>
      cache !== undefined && path.includes(callee)
        ? { caller, isInServers: cache.location === "server" }
        : [],
    ),
  );

/** The periods in which faults or operators may move further calls to a shard of a service. Its samples then go by their count. */
export function periodsOfMoves(scenario: Scenario, name: string): Span[] {
  const [faults, actions] = [activeFaults(scenario), activeActions(scenario)];
  const spec = scenario.services?.[name];
  if (spec === undefined || faults.length + actions.length === 0) return [];
  const isDatabase = Object.hasOwn(scenario.databases ?? {}, name);
  const isMoved = movesCalls(scenario, name);
  const dependsOnPlaces =
    isDatabase || isZoned(spec) || cachesOn(scenario, servicesOnPath(scenario, name)).length > 0;
  const mayMove = (fault: Fault): boolean => {
    // Requests that never arrived come later, and look like first attempts.
    if (actsOn(fault, "carrier", "access", "line")) return true;
    const isOwn = "service" in fault && fault.service === name;
    if (isOwn && !isDatabase && !isInCells(spec)) return isZoned(spec) && takesServers(fault);
    return isMoved || (dependsOnPlaces && (takesServers(fault) || actsOn(fault, "region", "dataCentre")));
  };
  return [...faults.filter(mayMove), ...(isMoved ? actions : [])].map(periodOfFault);
}

const takesServers = (fault: Fault): boolean => hasTrait(fault, "stops servers", "restarts servers");
