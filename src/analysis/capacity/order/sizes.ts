import { greatest, groups, least, sum } from "d3-array";
import { memberName } from "../../../result/component-id.ts";
import { areEquallyBusy, type Headroom, headroomByPart } from "../../../result/parts/headroom.ts";
import { mapWords, type SizeWords, units } from "../../../result/parts/kinds.ts";
import type { PartLoad } from "../../../result/parts/part-loads.ts";
import type { Result } from "../../../result/result.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { isDatabase } from "../../../scenario/databases/is-database.ts";
import { isUndescribed } from "../../../scenario/defaults/undescribed-sizes.ts";
import { activeActions } from "../../../scenario/names.ts";
import {
  enlarges,
  extraCost,
  type SizeParameter,
  sizeParametersOf,
} from "../../../scenario/parameters/levers.ts";
import { totalOf } from "../../../scenario/parts/access.ts";
import { accessServersByRegion, clustersOfCampus } from "../../../scenario/places/campus-weights.ts";
import { regionOfServers } from "../../../scenario/places/new-servers.ts";
import { namedCampuses, serversPerShard } from "../../../scenario/places/service-places.ts";
import { byPlace, lostPlaces } from "../../../scenario/places/surviving.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { type ServiceSpec, serverCount } from "../../../scenario/services/work.ts";
import { busyOf } from "../../changes/demand.ts";
import { peakOf } from "../../experiment/peaks.ts";
import { serverWords } from "../findings.ts";

/** Servers in a region, or in a campus that the file names. */
export interface Place {
  readonly id: string;
  readonly region: string;
  readonly today: number;
}

/** A number that a purchase can raise. */
export interface Size extends Required<SizeWords> {
  readonly key: string;
  readonly today: number;
  /** It grows to multiples of this number; 0 for an amount, such as a bandwidth. */
  readonly unit: number;
  /** Where its servers stand. Other places have other sizes with the same key. */
  readonly places?: readonly Place[];
  /** The service, if each set has its own servers of it. */
  readonly inSets?: ServiceSpec;
  /** The service whose scaling rule it limits. */
  readonly scales?: string;
  /** For the limit of a scaling rule: words for the servers with which the service starts, which rise with the minimum. */
  readonly wordsAtStart?: SizeWords;
  /** For the servers that an action sets: the key of those before it, which they must not be fewer than. */
  readonly follows?: string;
  /** For all but servers. */
  readonly lever?: SizeParameter;
  relieves(load: PartLoad): boolean;
}

/** The regions of a size; empty if it is for all of them. */
export function placeText({ regions }: Scenario, { places = [] }: Size): string {
  const own = regions.filter(({ id }) => places.some(({ region }) => region === id));
  return regions.length > 1 ? listText(own.map(({ name }) => name)) : "";
}

/**
 * All that can be bought, of the components that the file describes. The limits of partners and banks belong to others, and the rows of items to the design.
 *
 * @param result a run of today's system
 */
export function sizesOf(scenario: Scenario, result: Result): Size[] {
  const rooms = headroomByPart(result);
  const levers = sizeParametersOf(scenario, rooms);
  const of = (family: string) => levers.filter(({ kinds }) => kinds.some((kind) => kind.family === family));
  const services = Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    // A second server would not share the writes of a database.
    if (isDatabase(name, scenario) && (service.servers === undefined || serverCount(service, scenario) === 1))
      return of("services")
        .filter((lever) => lever.name === name && !lever.key.endsWith(".servers"))
        .map(sizeOfLever);
    const words = serverWords(result, name);
    if (service.scaling) return scalingLimits(scenario, name, words, service);
    const servers = byRegions(scenario, serviceServers(scenario, name, words, service), rooms);
    return [
      ...servers.flatMap((size) => (service.shards === 1 ? withLostApart(scenario, size) : size)),
      ...serversByHand(scenario, name, words),
    ];
  });
  // More slots in a queue would only fill up later.
  const consumers = of("queues")
    .filter(({ kinds }) => kinds.some(({ mayLag }) => mayLag))
    .map(
      (lever): Size => ({
        ...sizeOfLever(lever),
        relieves: ({ kind, name }) => kind.family === "queues" && memberName(name) === lever.name,
      }),
    );
  return [
    ...(of("clusters").length > 0 ? byRegions(scenario, accessServers(scenario), rooms) : []),
    ...services,
    ...sizesOfSets(scenario, of("sets")),
    ...consumers,
    ...of("lines").map(sizeOfLever),
    ...of("carriers").map(sizeOfLever),
    ...of("calls").map(sizeOfLever),
  ].filter(({ key, today }) => today > 0 && !isUndescribed(scenario, key));
}

export function sizeOfLever(lever: SizeParameter): Size {
  const { key, what, one = what, count, isCounted } = lever;
  // A fraction of a core would be a CPU limit, which makes servers stand still.
  const isWhole = isCounted || (key.endsWith(".cores") && Number.isInteger(count));
  return {
    key,
    what,
    one,
    lever,
    today: count,
    unit: Number(isWhole),
    relieves: (load) => enlarges(lever, load),
  };
}

/** More sets or larger ones: for each resource the cheaper way, and without prices the larger set. */
function sizesOfSets(scenario: Scenario, levers: readonly SizeParameter[]): Size[] {
  const costs = new Map(
    levers.map((lever) => [lever, extraCost(scenario, lever, 2 * lever.count) || Number.POSITIVE_INFINITY]),
  );
  const bestFor = (kind: PartLoad["kind"]) =>
    least(levers.filter(({ kinds }) => kinds.includes(kind)).reverse(), (lever) => costs.get(lever));
  return levers.map((lever) =>
    sizeOfLever({ ...lever, kinds: lever.kinds.filter((kind) => bestFor(kind) === lever) }),
  );
}

const isOfService = (name: string, load: PartLoad): boolean =>
  load.kind.family === "services" && load.name === name;

/** The servers that the last action before the end of the peak sets. That action would take away any others that a plan buys. */
function serversByHand(scenario: Scenario, name: string, words: Required<SizeWords>): Size[] {
  const { actions, run } = scenario;
  const follows = `services.${name}.servers`;
  const setting = activeActions(scenario).filter(({ set }) => set === follows);
  if (setting.length === 0) return [];
  const { toMs } = peakOf(scenario, { fromMs: run.begin, toMs: run.to });
  const action = greatest(
    setting.filter(({ at }) => at < toMs),
    ({ at }) => at,
  );
  if (action === undefined) return [];
  const size: Size = {
    key: `actions.${actions.indexOf(action)}.to`,
    ...mapWords(words, (text) => `${text} (from ${timeOfDay(run.from, action.at)})`),
    today: Number(action.to),
    unit: 1,
    follows,
    relieves: (load) => isOfService(name, load),
  };
  return [size];
}

/** A scaling rule may stop too early, or start from too few servers for a sudden spike. Limits by place have a size for each region. */
function scalingLimits(
  scenario: Scenario,
  name: string,
  words: Required<SizeWords>,
  service: ServiceSpec,
): Size[] {
  const { min = 0, max = 0 } = service.scaling ?? {};
  return Object.entries({ min, max }).flatMap(([end, limit]): Size[] => {
    const own = {
      key: `services.${name}.scaling.${end}`,
      ...mapWords(words, (text) => `${text} (scaling ${end === "min" ? "minimum" : "maximum"})`),
      scales: name,
      wordsAtStart: mapWords(words, (text) => `${text} (at the start)`),
    };
    if (typeof min === "number" && typeof max === "number")
      return [{ ...own, today: totalOf(limit), unit: 1, relieves: (load) => isOfService(name, load) }];
    const placed = { ...service, servers: byPlace(scenario, service, limit) };
    return serviceServers(scenario, name, words, placed).map((size) => ({ ...size, ...own }));
  });
}

type RegionalSize = Size & { readonly places: readonly Place[] };

/** Access servers come in whole clusters if that rounds their number by less than this share. */
const ROUNDING_MAX = 0.04;

function accessServers(scenario: Scenario): RegionalSize[] {
  const servers = accessServersByRegion(scenario);
  return scenario.regions.map(({ id, campuses }) => {
    const today = servers[id] ?? 0;
    const clusters = campuses.length * clustersOfCampus(scenario).length;
    return {
      key: "access.servers",
      ...units("access server"),
      today,
      unit: clusters <= ROUNDING_MAX * today ? clusters : 1,
      places: [{ id, region: id, today }],
      relieves: (load) => load.kind.family === "clusters" && regionOfServers(scenario, load) === id,
    };
  });
}

function serviceServers(
  scenario: Scenario,
  name: string,
  words: Required<SizeWords>,
  service: ServiceSpec,
): RegionalSize[] {
  return scenario.regions.map(({ id }, region) => {
    const shards = serversPerShard(scenario, region, service).filter((servers) => servers > 0);
    const today = sum(shards);
    const campuses = namedCampuses(scenario, region, service).map(([campus, servers]) => ({
      id: campus,
      region: id,
      today: servers,
    }));
    return {
      key: `services.${name}.servers`,
      ...words,
      today,
      // A shard without a new server would be saturated as early as before.
      unit: shards.length,
      ...(isInCells(service) && { inSets: service }),
      places: campuses.length > 0 ? campuses : [{ id, region: id, today }],
      relieves: (load) => isOfService(name, load) && regionOfServers(scenario, load) === id,
    };
  });
}

/** Servers in data centres that the file's faults take are a size of their own. Only other cases may need them, however few they are. */
function withLostApart(scenario: Scenario, size: RegionalSize): RegionalSize[] {
  const lost = lostPlaces(scenario);
  const parts = groups(size.places, ({ id }) => lost.includes(id));
  if (parts.length === 1) return [size];
  return parts.map(([, places]) => ({
    ...size,
    places,
    today: sum(places, ({ today }) => today),
    unit: new Set(places.map(({ region }) => region)).size,
  }));
}

/** Joins the sizes of equal regions, so that chance does not give one of them more servers. */
function byRegions(
  { regions }: Scenario,
  sizes: readonly RegionalSize[],
  rooms: readonly Headroom[],
): RegionalSize[] {
  const shapes = regions.map(({ users, campuses }, i) =>
    [users, campuses.length, sizes[i]?.today, sizes[i]?.unit].join(),
  );
  const firstTwins = sizes.map((size, i) =>
    sizes.find(
      (other, j) => shapes[i] === shapes[j] && areEquallyBusy(busyOf(size, rooms), busyOf(other, rooms)),
    ),
  );
  return sizes.map((size) => {
    const twins = sizes.filter((_, i) => firstTwins[i] === size);
    return {
      ...size,
      today: size.today * twins.length,
      unit: size.unit * twins.length,
      places: twins.flatMap(({ places }) => places),
      relieves: (load) => twins.some((twin) => twin.relieves(load)),
    };
  });
}
