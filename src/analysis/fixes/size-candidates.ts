import { hasTrait } from "../../result/fault-traits.ts";
import { type Headroom, hasLittleHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { isDatabase } from "../../scenario/databases/is-database.ts";
import { activeFaults } from "../../scenario/names.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { regionOfServers } from "../../scenario/places/new-servers.ts";
import { lostPlaces, survivingServers } from "../../scenario/places/surviving.ts";
import { estimateLoad, utilisationOf } from "../../scenario/reasoning/flow/flow.ts";
import {
  enlarges,
  isServers,
  outside,
  type SizeParameter,
  sizeParametersOf,
} from "../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { serverCount } from "../../scenario/services/work.ts";
import { limitsExceededBy, onlyBuffers, shieldedParts, undersizedParameters } from "../changes/lacking.ts";
import {
  areAllSetsHit,
  partsBeyondHelp,
  partsHit,
  partsSlowed,
} from "../changes/settings/disturbed-parts.ts";
import { amountOf, BOUGHT_MAX, type Lever, MORE, MOST } from "./sizing.ts";

/** Networks, access servers and databases with a lower peak utilisation are not enlarged. */
const UTILISATION_MIN = 0.2;
/** The peak utilisation at which a service that is far too small is tried first. */
const UTILISATION_AMPLE = 0.7;
/** Sizes that operators cannot set: parts of a machine, and the limits of external services. */
const FIXED_SIZE =
  /^((?:services|databases)\..+\.cores|sets\.storage\.(commits|reads)|partners\..+\.limit|bank\..+)$/;
/** Factors to try on a pool, if the connection limit of its database does not allow `MOST`. */
const POOL_FACTORS = [8, MORE, 3, 2.5, 2, 1.5, 1.25];

/** The sizes that may help a run, in groups from the most likely to the least likely. */
type SizeCandidates = {
  /** The sizes of saturated components. */
  readonly saturated: Lever[];
  /** The nearly full pools of saturated services. More servers may help only because each brings a pool, which is free. */
  readonly pools: Lever[];
  readonly nearlySaturated: Lever[];
  /** The sizes of all components with a notable load. */
  readonly used: Lever[];
  /** Sizes that are usually not advised: see `lastResortTest`. */
  readonly lastResorts: Lever[];
  /** The servers of services in which a fault degrades some servers. Among more servers, a bad one gets fewer calls. */
  readonly ofBadServers: Lever[];
  /** The cores of services that a fault hits. Cores that share a queue ride out a slowdown that overloads as many single servers. */
  readonly cores: Lever[];
};

export function sizeCandidates(scenario: Scenario, result: Result): SizeCandidates {
  const isAdvisable = advisableTest(scenario, result);
  const isLastResort = lastResortTest(scenario, result);
  const headrooms = headroomByPart(result);
  const tightComponents = [...headrooms.filter(hasLittleHeadroom), ...shieldedParts(scenario, result)];
  const saturatedSizes = [...new Set(undersizedParameters(scenario, result).flat())];
  const tightSizes = [...new Set(undersizedParameters(scenario, result, tightComponents).flat())].filter(
    (size) => !hasKey(saturatedSizes, size.key),
  );
  // A nearly saturated component counts as busy, too: a loop of restarts in front of it lets it rest now and then.
  const busySizes = [...saturatedSizes, ...tightSizes];

  const saturated = saturatedSizes.filter(isAdvisable);
  const nearlySaturated = tightSizes.filter(isAdvisable);
  const pools = nearlySaturated.filter(
    ({ key }) => key.endsWith(".pool") && saturated.some(({ name }) => key.startsWith(`services.${name}.`)),
  );
  const used = sizeParametersOf(scenario, headrooms).filter((size) => {
    if (isAdvisable(size)) return hasNotableLoad(size, headrooms);
    // More consumers may use up the connections to a slow external service, which had enough before.
    return size.key.endsWith(".connections") && isLastResort(size);
  });
  const ofBadServers = sizeParametersOf(scenario).filter(
    (size) => hasDegradedServers(scenario, size) && !hasKey(busySizes, size.key) && isLastResort(size),
  );
  const cores = busySizes.filter(
    (size) => size.key.endsWith(".cores") && partsHit(scenario).has(size.name ?? "") && !isLastResort(size),
  );

  const withLimits = (sizes: readonly SizeParameter[]) =>
    sizes.map((size) =>
      withFactorNeeded(
        scenario,
        withFactorMax(scenario, keepingScalingMax(scenario, inNeedyRegions(scenario, size, headrooms))),
      ),
    );
  return {
    saturated: withLimits(saturated),
    pools: withLimits(pools),
    nearlySaturated: withLimits(nearlySaturated),
    used: withLimits(used),
    lastResorts: withLimits(busySizes.filter(isLastResort).map(inWholeUnits)),
    ofBadServers: withLimits(ofBadServers.map(inWholeUnits)),
    cores: withLimits(cores.map(inWholeUnits)),
  };
}

const hasKey = (sizes: readonly SizeParameter[], key: string): boolean =>
  sizes.some((size) => size.key === key);

/** `consumerScalingChanges` has the changes of an autoscaler's consumers and partitions. */
const isOfScaledQueue = ({ queues }: Scenario, { key, name = "" }: SizeParameter): boolean =>
  /^queues\..+\.(consumers|partitions)$/.test(key) && queuesByName(queues).get(name)?.scaling !== undefined;

/** Tells whether more of a size may be advised. More of a component that is slow or fails as a whole would fail, too. */
function advisableTest(scenario: Scenario, result: Result): (size: SizeParameter) => boolean {
  const failingComponents = partsBeyondHelp(scenario, result);
  return (size) =>
    !FIXED_SIZE.test(size.key) &&
    !isOfScaledQueue(scenario, size) &&
    !failingComponents.has(size.name ?? "") &&
    !onlyBuffers(scenario, size, ["threads", "overload.rate", "overload.limit"]) &&
    !(size.key.startsWith("sets.") && areAllSetsHit(scenario));
}

/**
 * Tells whether a size is tried for goals that nothing else meets: the servers of a slowed service, the connections to a slowed external service,
 * rate limits, and the cores of a single machine, such as a database.
 */
function lastResortTest(scenario: Scenario, result: Result): (size: SizeParameter) => boolean {
  const slowedComponents = partsSlowed(scenario, result);
  return ({ key, name = "" }) => {
    if (key === `services.${name}.servers` || key === `partners.${name}.connections`)
      return slowedComponents.has(name);
    if (key === `services.${name}.cores`) return (scenario.services?.[name]?.servers ?? 1) === 1;
    return key === `partners.${name}.limit` || key === `databases.${name}.cores`;
  };
}

/** Idle built-in components are left out: more databases also mean more queues, and would seem to help for that reason. */
function hasNotableLoad(size: SizeParameter, headrooms: readonly Headroom[]): boolean {
  const isUserDefined = size.name !== undefined && !size.key.startsWith("lines.");
  if (isUserDefined) return true;
  return headrooms.some(
    ({ load, full: peak }) => enlarges({ ...size, name: undefined }, load) && peak.value >= UTILISATION_MIN,
  );
}

const hasDegradedServers = (scenario: Scenario, { key }: SizeParameter): boolean =>
  activeFaults(scenario).some(
    (fault) =>
      hasTrait(fault, "degrades servers") && fault.servers && key === `services.${fault.service}.servers`,
  );

/** A machine with whole cores gets whole cores. A rate limit stays as it is. */
const inWholeUnits = (size: SizeParameter): SizeParameter =>
  size.key.endsWith(".limit") ? size : { ...size, isCounted: Number.isInteger(size.count) };

/** The servers of a service, or the cores of a database, may have to grow by more than a search usually tries. */
function withFactorNeeded(scenario: Scenario, size: Lever): Lever {
  const { key, name = "" } = size;
  const load = estimateLoad(scenario).services.get(name);
  if (load === undefined || !key.endsWith(isDatabase(name, scenario) ? ".cores" : ".servers")) return size;
  const factorNeeded = utilisationOf(load) / UTILISATION_AMPLE;
  return factorNeeded > BOUGHT_MAX ? { ...size, factorNeeded } : size;
}

/** Cores grow only as far as threads can use them, partitions as far as consumers stand by, and a pool as far as its database takes connections. */
function withFactorMax(scenario: Scenario, size: SizeParameter): Lever {
  if (size.key.endsWith(".partitions")) {
    const { spareConsumers = 0 } = queuesByName(scenario.queues).get(size.name ?? "") ?? {};
    return spareConsumers > 0 ? { ...size, factorMax: 1 + spareConsumers / size.count } : size;
  }
  if (size.key.endsWith(".cores")) {
    const threads = Number(scenario.services?.[size.name ?? ""]?.threads);
    const isLimitedByThreads = threads > size.count && threads < MOST * size.count;
    return isLimitedByThreads ? { ...size, factorMax: threads / size.count } : size;
  }
  const fits = (factor: number) => limitsExceededBy(scenario, size, amountOf(size, factor)).length === 0;
  if (!size.key.endsWith(".pool") || fits(MOST)) return size;
  const factorMax = POOL_FACTORS.find(fits);
  return factorMax === undefined ? size : { ...size, factorMax };
}

/** A scaling rule whose maximum is enough for the peak keeps it. A higher one would need smaller pools, or cost more. */
function keepingScalingMax(scenario: Scenario, size: SizeParameter): SizeParameter {
  const { name = "", key } = size;
  const service = scenario.services?.[name];
  if (key !== `services.${name}.servers` || service?.scaling === undefined) return size;
  const load = estimateLoad(scenario).services.get(name);
  if (load === undefined) return size;
  const serversMax = survivingServers(scenario, service, service.scaling.max);
  const utilisationAtMax = (utilisationOf(load) * serverCount(service, scenario)) / serversMax;
  return { ...size, keepsMax: utilisationAtMax < service.scaling.target };
}

/** Servers are added only in the regions that lack them, or else in all, and in no place that a fault takes. */
function inNeedyRegions(
  scenario: Scenario,
  size: SizeParameter,
  headrooms: readonly Headroom[],
): SizeParameter {
  if (!isServers(size)) return size;
  const faultyPlaces = lostPlaces(scenario);
  const tightRegionIds = headrooms
    .filter((headroom) => enlarges(size, headroom.load) && hasLittleHeadroom(headroom))
    .map(({ load }) => regionOfServers(scenario, load));
  const needyRegions = scenario.regions.filter(
    ({ id }) => tightRegionIds.includes(id) && !faultyPlaces.includes(id),
  );
  const otherRegions =
    needyRegions.length === 0 ? [] : scenario.regions.filter((region) => !needyRegions.includes(region));
  return outside(scenario, size, [
    ...faultyPlaces,
    ...otherRegions.flatMap(({ id, campuses }) => [id, ...campuses]),
  ]);
}
