import { hasTrait } from "../../result/fault-traits.ts";
import { type Headroom, hasLittleHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { estimateLoad, utilisationOf } from "../../scenario/flow/flow.ts";
import { activeFaults } from "../../scenario/names.ts";
import {
  enlarges,
  isServers,
  outside,
  type SizeParameter,
  sizeParametersOf,
} from "../../scenario/parameters/levers.ts";
import { regionOfServers } from "../../scenario/places/new-servers.ts";
import { lostPlaces, survivingServers } from "../../scenario/places/surviving.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { serverCount } from "../../scenario/services/work.ts";
import { limitsExceededBy, shieldedParts, undersizedParameters } from "../changes/lacking.ts";
import { partsHit } from "../changes/settings/disturbed-parts.ts";
import { advisableSizes, amountOf, type Lever, lastResorts, MORE, MOST } from "./sizing.ts";

/** Networks, access servers and databases that are less busy at their peak are not enlarged. */
const USED = 0.2;

/** The sizes that may help a run, in groups from the most likely to the least likely. */
export function sizeCandidates(scenario: Scenario, result: Result) {
  const isOffered = advisableSizes(scenario, result);
  const saturated = [...new Set(undersizedParameters(scenario, result).flat())];
  const lacked = saturated.filter(isOffered);
  const rooms = headroomByPart(result);
  const tight = [...rooms.filter(hasLittleHeadroom), ...shieldedParts(scenario, result)];
  const nearlyLacked = [...new Set(undersizedParameters(scenario, result, tight).flat())].filter(
    (lever) => !saturated.some(({ key }) => key === lever.key),
  );
  const crowded = nearlyLacked.filter(isOffered);
  // A loop of restarts lets the part behind it rest now and then. Among more servers, a bad one gets fewer calls.
  const near = [...saturated, ...nearlyLacked];
  const isOfBadServer = ({ key }: SizeParameter) =>
    activeFaults(scenario).some(
      (fault) =>
        hasTrait(fault, "degrades servers") && fault.servers && key === `services.${fault.service}.servers`,
    ) && near.every((other) => other.key !== key);
  const isLastResort = lastResorts(scenario, result);
  const lastResortsIn = (levers: readonly SizeParameter[]) =>
    levers
      .filter(isLastResort)
      // Machines have whole cores.
      .map((lever) => ({
        ...lever,
        isCounted: lever.key.endsWith(".limit") ? lever.isCounted : Number.isInteger(lever.count),
      }));
  // A queue for several cores rides out a slowdown that overloads as many single servers.
  const cores = near
    .filter(
      (lever) =>
        lever.key.endsWith(".cores") && partsHit(scenario).has(lever.name ?? "") && !isLastResort(lever),
    )
    .map((lever) => ({ ...lever, isCounted: Number.isInteger(lever.count) }));
  // More databases also mean more queues, and would seem to help for that reason.
  const isUsed = (lever: SizeParameter) =>
    (lever.name !== undefined && !lever.key.startsWith("lines.")) ||
    rooms.some(({ load, full }) => enlarges({ ...lever, name: undefined }, load) && full.value >= USED);
  // More servers may help only because each of them brings a pool, which costs nothing.
  const pools = crowded.filter(
    ({ key }) => key.endsWith(".pool") && lacked.some(({ name }) => key.startsWith(`services.${name}.`)),
  );
  // More consumers may use up the connections to a slow partner, which had enough before.
  const isWorthTrying = (lever: SizeParameter) =>
    isOffered(lever) ? isUsed(lever) : lever.key.endsWith(".connections") && isLastResort(lever);
  const fitted = (levers: readonly SizeParameter[]) =>
    levers.map((lever) => withinLimits(scenario, withMaxKept(scenario, whereNeeded(scenario, lever, rooms))));
  return {
    lacked: fitted(lacked),
    pools: fitted(pools),
    crowded: fitted(crowded),
    used: fitted(sizeParametersOf(scenario, rooms).filter(isWorthTrying)),
    lastResorts: fitted(lastResortsIn(near)),
    ofBadServers: fitted(lastResortsIn(sizeParametersOf(scenario).filter(isOfBadServer))),
    cores: fitted(cores),
  };
}

/** Factors on a pool, if the connection limit of its database allows no more. */
const SMALLER = [8, MORE, 3, 2.5, 2, 1.5, 1.25];

/** A pool grows only as far as its database takes connections, and cores only as far as threads can use them. */
function withinLimits(scenario: Scenario, lever: SizeParameter): Lever {
  const threads = Number(scenario.services?.[lever.name ?? ""]?.threads);
  if (lever.key.endsWith(".cores") && threads > lever.count && threads < MOST * lever.count)
    return { ...lever, factorMax: threads / lever.count };
  const fits = (factor: number) => limitsExceededBy(scenario, lever, amountOf(lever, factor)).length === 0;
  const factorMax = !lever.key.endsWith(".pool") || fits(MOST) ? undefined : SMALLER.find(fits);
  return factorMax === undefined ? lever : { ...lever, factorMax };
}

/** A scaling rule whose maximum is enough for the peak keeps it. A higher one would need smaller pools, or cost more. */
function withMaxKept(scenario: Scenario, lever: SizeParameter): SizeParameter {
  const { name = "", key } = lever;
  const service = scenario.services?.[name];
  if (key !== `services.${name}.servers` || service?.scaling === undefined) return lever;
  const load = estimateLoad(scenario).services.get(name);
  if (load === undefined) return lever;
  const most = survivingServers(scenario, service, service.scaling.max);
  return {
    ...lever,
    keepsMax: (utilisationOf(load) * serverCount(service, scenario)) / most < service.scaling.target,
  };
}

/** Servers are added only in the regions that lack them, or else in all, and in no place that a fault takes. */
function whereNeeded(scenario: Scenario, lever: SizeParameter, rooms: readonly Headroom[]): SizeParameter {
  if (!isServers(lever)) return lever;
  const lost = lostPlaces(scenario);
  const lacking = rooms
    .filter((room) => enlarges(lever, room.load) && hasLittleHeadroom(room))
    .map(({ load }) => regionOfServers(scenario, load));
  const needy = scenario.regions.filter(({ id }) => lacking.includes(id) && !lost.includes(id));
  const others = needy.length === 0 ? [] : scenario.regions.filter((region) => !needy.includes(region));
  return outside(scenario, lever, [...lost, ...others.flatMap(({ id, campuses }) => [id, ...campuses])]);
}
