import { greatest, groups, least, max, sum } from "d3-array";
import { memberName } from "../../../result/component-id.ts";
import { areEquallyBusy, headroomByPart } from "../../../result/parts/headroom.ts";
import { mapWords, type SizeWords, units } from "../../../result/parts/kinds.ts";
import type { PartLoad } from "../../../result/parts/part-loads.ts";
import type { ResourceId } from "../../../result/parts/utilisation.ts";
import type { Result } from "../../../result/result.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { isDatabase } from "../../../scenario/databases/is-database.ts";
import { activeActions } from "../../../scenario/names.ts";
import { totalOf } from "../../../scenario/parts/access.ts";
import { settingOfQueue } from "../../../scenario/parts/actions.ts";
import { type QueueSpec, queuesByName } from "../../../scenario/parts/queues.ts";
import { accessServersByRegion, clustersOfCampus } from "../../../scenario/places/campus-weights.ts";
import { regionOfServers } from "../../../scenario/places/new-servers.ts";
import { namedCampuses, serversPerShard } from "../../../scenario/places/service-places.ts";
import { byPlace, lostPlaces } from "../../../scenario/places/surviving.ts";
import { type ResourceLoad, resourceLoads } from "../../../scenario/reasoning/parameters/carrier-links.ts";
import {
  extraCost,
  type SizeParameter,
  sizeParametersAt,
} from "../../../scenario/reasoning/parameters/levers.ts";
import { PARTITIONS } from "../../../scenario/reasoning/sheet/resource.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { type ServiceSpec, serverCount } from "../../../scenario/services/work.ts";
import { isUndescribed } from "../../../scenario/undescribed-sizes.ts";
import { NO_LIMIT } from "../../../scenario/units/unit.ts";
import { limitOverrides } from "../../changes/settings/consumer-scaling.ts";
import { peakOf } from "../../experiment/peaks.ts";
import { serversOfLabel } from "../findings.ts";
import { hasOneThread, limitsOf, shardsOf } from "./limits.ts";
import { isOfService, type Place, type Size, sizeOfLever } from "./size.ts";

/** @param result a run of today's system */
export const sizesOf = (scenario: Scenario, result: Result): Size[] =>
  sizesAt(scenario, resourceLoads(headroomByPart(result))).filter(({ isLimit }) => !isLimit);

/**
 * All that can be bought of the components that the file describes, and then the limits that cannot.
 *
 * @param loads tell which regions and carriers are equally busy
 */
export function sizesAt(scenario: Scenario, loads: readonly ResourceLoad[]): Size[] {
  const levers = sizeParametersAt(scenario, loads);
  const of = (family: string) => levers.filter(({ kinds }) => kinds.some((kind) => kind.family === family));
  const services = Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    if (hasOneThread(scenario, name)) return shardsOf(scenario, name, service);
    // A second server would not share the writes of a database.
    if (isDatabase(name, scenario) && (service.servers === undefined || serverCount(service, scenario) === 1))
      return of("services")
        .filter((lever) => lever.name === name && !lever.key.endsWith(".servers"))
        .map(sizeOfLever);
    const words = serverWordsIn(scenario, name);
    if (service.scaling) return scalingLimits(scenario, name, words, service);
    const servers = byRegions(scenario, serviceServers(scenario, name, words, service), loads);
    const relieves = (resource: ResourceId) => isOfService(name, resource);
    return [
      ...servers.flatMap((size) => (service.shards === 1 ? withLostApart(scenario, size) : size)),
      ...setByHand(scenario, { key: `services.${name}.servers`, ...words, relieves }),
    ];
  });
  return [
    ...(of("clusters").length > 0 ? byRegions(scenario, accessServers(scenario), loads) : []),
    ...services,
    ...sizesOfSets(scenario, of("sets")),
    ...of("queues").flatMap((lever) => sizesOfQueue(scenario, lever)),
    ...of("lines").map(sizeOfLever),
    ...of("carriers").map(sizeOfLever),
    ...of("calls")
      .map(sizeOfLever)
      .flatMap((size) => [size, ...setByHand(scenario, size)]),
    ...limitsOf(scenario, levers),
  ].filter(
    ({ key, today, scales }) =>
      (today > 0 || (scales?.startsWith("queues.") ?? false)) && !isUndescribed(scenario, key),
  );
}

/** More slots in a queue would only fill up later. */
function sizesOfQueue(scenario: Scenario, lever: SizeParameter): Size[] {
  if (!lever.kinds.some(({ mayLag }) => mayLag)) return [];
  const { name = "" } = lever;
  const consumers = settingOfQueue(name);
  const size: Size = {
    ...sizeOfLever(lever),
    relieves: ({ kind, name: queue }) =>
      kind.family === "queues" && kind !== PARTITIONS && memberName(queue) === name,
  };
  const spec = queuesByName(scenario.queues).get(name) as QueueSpec;
  const scales = `queues.${name}`;
  if (lever.key !== consumers) {
    // More partitions alone help only if they keep consumers idle.
    const hasIdle = Boolean(spec.spareConsumers);
    return [
      { ...size, growsWith: spec.scaling ? scales : consumers, ...(!hasIdle && { relieves: () => false }) },
    ];
  }
  if (spec.scaling === undefined) return [size, ...setByHand(scenario, size)];
  const { min, max } = spec.scaling;
  // A maximum beyond the partitions has no effect, so a purchase of these comes first.
  const reached = Math.max(min, Math.min(max, spec.consumersMax ?? max));
  return Object.entries({ min, max: reached }).map(
    ([end, today]): Size => ({
      ...limitOfRule(scales, end, size),
      today,
      unit: 1,
      relieves: size.relieves,
      overridesAt: (count) =>
        end === "max" && count <= max ? [] : limitOverrides(name, spec, { [end]: count }),
    }),
  );
}

/** @param scales the key of the service or queue */
const limitOfRule = (scales: string, end: string, words: Required<SizeWords>) => ({
  key: `${scales}.scaling.${end}`,
  ...mapWords(words, (text) => `${text} (scaling ${end === "min" ? "minimum" : "maximum"})`),
  scales,
});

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

/** What the last action in force during the peak sets a size to. That action would undo any other purchase of that size. */
function setByHand(scenario: Scenario, size: Pick<Size, "key" | "what" | "one" | "relieves">): Size[] {
  const { actions, run } = scenario;
  const setting = activeActions(scenario).filter(({ set }) => set === size.key);
  if (setting.length === 0) return [];
  const { fromMs, toMs } = peakOf(scenario, { fromMs: run.begin, toMs: run.to });
  const action = greatest(
    setting.filter(({ at, for: lastsMs = NO_LIMIT }) => at < toMs && at + lastsMs > fromMs),
    ({ at }) => at,
  );
  if (action === undefined) return [];
  const byHand: Size = {
    key: `actions.${actions.indexOf(action)}.to`,
    ...mapWords(size, (text) => `${text} (from ${timeOfDay(run.from, action.at)})`),
    today: Number(action.to),
    unit: 1,
    follows: size.key,
    relieves: size.relieves,
  };
  return [byHand];
}

/** The words of a service's servers. The scenario may have its own, such as "web servers". */
function serverWordsIn({ words = {} }: Scenario, service: string): Required<SizeWords> {
  const word = words[service];
  return serversOfLabel(typeof word === "string" ? word : service);
}

/** A scaling rule may stop too early, or start from too few servers for a sudden spike. Limits by place, and those of sets, have a size for each region. */
function scalingLimits(
  scenario: Scenario,
  name: string,
  words: Required<SizeWords>,
  service: ServiceSpec,
): Size[] {
  const { min = 0, max = 0 } = service.scaling ?? {};
  return Object.entries({ min, max }).flatMap(([end, limit]): Size[] => {
    const own = {
      ...limitOfRule(`services.${name}`, end, words),
      wordsAtStart: mapWords(words, (text) => `${text} (at the start)`),
    };
    if (typeof min === "number" && typeof max === "number" && !isInCells(service))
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
  loads: readonly ResourceLoad[],
): RegionalSize[] {
  const loadOf = (size: Size) =>
    max(loads, ({ resource, load }) => (size.relieves(resource) ? load : 0)) ?? 0;
  const shapes = regions.map(({ users, campuses }, i) =>
    [users, campuses.length, sizes[i]?.today, sizes[i]?.unit].join(),
  );
  const firstTwins = sizes.map((size, i) =>
    sizes.find((other, j) => shapes[i] === shapes[j] && areEquallyBusy(loadOf(size), loadOf(other))),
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
