import { groups, sum } from "d3-array";
import { isMemberNamed } from "../../../result/component-id.ts";
import type { Headroom } from "../../../result/parts/headroom.ts";
import {
  CARRIER_LINKS,
  mapWords,
  PART_KINDS,
  type PartKind,
  type Size,
  type SizeWords,
  units,
  withName,
  wordsOfSize,
} from "../../../result/parts/kinds.ts";
import type { ResourceId } from "../../../result/parts/utilisation.ts";
import { withWrittenServices, writtenKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { withDatabaseMachines } from "../../databases/machines.ts";
import { setCount } from "../../names.ts";
import type { ServerCounts } from "../../parts/access.ts";
import { queuesByName } from "../../parts/queues.ts";
import { accessServersByRegion } from "../../places/campus-weights.ts";
import { hostsOfCells } from "../../places/cell-places.ts";
import { withNewServers } from "../../places/new-servers.ts";
import { namedServers } from "../../places/service-places.ts";
import { byPlace } from "../../places/surviving.ts";
import type { Scenario } from "../../scenario.ts";
import { isInCells } from "../../services/shards.ts";
import { firstServers, serverCount } from "../../services/work.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { ACCESS_SERVERS, isUndescribed, WAYS } from "../../undescribed-sizes.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { addedCost } from "./bill.ts";
import {
  type CarrierLinks,
  linksToBuy,
  type ResourceLoad,
  resourceLoads,
  withBandwidth,
} from "./carrier-links.ts";
import { type NumberPlace, placesAt } from "./places-at.ts";

/** A number or a size of a part in a scenario, which can be changed. */
export interface SizeParameter extends SizeWords {
  /** Path for `--set`: "partners.provider.connections". */
  readonly key: string;
  readonly isCounted: boolean;
  /** The current number, in the unit of the key; the total if each region has its own number. */
  readonly count: number;
  /** For servers in sets: the number that gives each set one more. */
  readonly step?: number | undefined;
  /** The kinds of parts that it enlarges, and their name; undefined for all names. */
  readonly kinds: readonly PartKind[];
  readonly name: string | undefined;
  readonly size: Size;
  /** Whether the maximum of a scaling rule grows only as far as the new number needs. Otherwise it grows in proportion. */
  readonly keepsMax?: boolean;
  /** For servers: the regions and campuses whose numbers stay as they are. */
  readonly except?: readonly string[];
  /** For the bandwidth of carriers: the links that get it. */
  readonly links?: CarrierLinks;
}

/** Whether more of a size adds capacity to a resource. */
export const enlarges = ({ kinds, name, links }: SizeParameter, load: ResourceId): boolean =>
  kinds.includes(load.kind) &&
  (links?.carriers.some((id) => isMemberNamed(load.part, id)) ?? (name ?? load.name) === load.name);

/** Whether a size counts access servers or the servers of a service, which run in regions and data centres. */
export const isServers = ({ key, name }: Pick<SizeParameter, "key" | "name">): boolean =>
  key === ACCESS_SERVERS || key === `services.${name}.servers`;

/**
 * All sizes of a scenario's parts, in the order in which a request meets them. Parts that are unlimited, or that the file does not describe, are
 * left out.
 *
 * @param rooms the components of a run, which show whether carriers need different bandwidths
 */
export const sizeParametersOf = (scenario: Scenario, rooms: readonly Headroom[] = []): SizeParameter[] =>
  sizeParametersAt(scenario, resourceLoads(rooms));

/** Like `sizeParametersOf`, for loads that need not come from a run. */
export function sizeParametersAt(scenario: Scenario, loads: readonly ResourceLoad[]): SizeParameter[] {
  const links = WAYS.flatMap((way) => linksToBuy(scenario, way, loads));
  return [...links.map(sizeOfLinks), ...sizesBehindCarriers(scenario)];
}

const kindsEnlargedBy = (size: Size): PartKind[] => PART_KINDS.filter(({ larger }) => larger.includes(size));

function sizeOfLinks(links: CarrierLinks): SizeParameter {
  const size = CARRIER_LINKS[links.way][links.isCommon ? "common" : "single"];
  const [carrier] = links.carriers;
  return {
    key: withName(size.keys[0], carrier),
    what: withName(size.what, carrier),
    isCounted: false,
    count: links.bandwidth,
    kinds: kindsEnlargedBy(size),
    name: undefined,
    size,
    links,
  };
}

function sizesBehindCarriers(written: Scenario): SizeParameter[] {
  const scenario = withServers(written);
  const sizes = new Set(PART_KINDS.flatMap(({ family, larger }) => (family === "carriers" ? [] : larger)));
  return [...sizes].flatMap((size) => {
    const [key] = size.keys;
    // A database grows by the size of its machine, because only one instance takes writes.
    const sized = key === "services.*.servers" ? withWrittenServices(scenario) : scenario;
    const names = new Set(
      placesAt(sized, key).flatMap(({ name, value }) =>
        value === NO_LIMIT || size.except?.includes(name ?? "") ? [] : [name],
      ),
    );
    return [...names].flatMap((name): SizeParameter | [] => {
      const described = describedSize(scenario, size, name);
      if (described === undefined) return [];
      const places = placesAt(scenario, key, name);
      const hasStock = typeof scenario.items?.[name ?? ""]?.stock === "number";
      const isUndivided =
        hasOnlyCustomRequests(scenario) && (setCount(scenario) === 1 || isOfAllSets(name, scenario));
      const words =
        key === "items.*.count" && !hasStock ? units("row", " of *") : wordsOfSize(size, isUndivided);
      return {
        key: writtenKey(scenario, withName(key, name)),
        ...mapWords(words, (text) => withName(text, name)),
        isCounted: size.isCounted,
        count: places.reduce((sum, { value }) => sum + value, 0),
        ...(key === "services.*.servers" && { step: setsSharing(scenario, name) }),
        ...(key === "queues.*.consumers" && { keepsMax: true }),
        kinds: kindsEnlargedBy(size),
        name,
        size: described,
      };
    });
  });
}

/** A size without the keys that the file leaves to the defaults; undefined if no other key has a value. */
function describedSize(scenario: Scenario, size: Size, name: string | undefined): Size | undefined {
  const described = size.keys.filter((key) => !isUndescribed(scenario, withName(key, name)));
  if (described.length === size.keys.length) return size;
  const [first, ...others] = described.filter((key) => placesAt(scenario, key, name).length > 0);
  return first === undefined ? undefined : { ...size, keys: [first, ...others] };
}

/**
 * Number of sets that share the servers of a service equally, in the regions that grow. Undefined for a service outside sets, and if the
 * file gives the sets of some regions more servers than others.
 */
function setsSharing(scenario: Scenario, name = "", except: readonly string[] = []): number | undefined {
  const service = scenario.services?.[name];
  if (service === undefined || !isInCells(service)) return undefined;
  const named = namedServers(scenario, service);
  const hosts = hostsOfCells(scenario, named).filter(
    (host) => !except.includes(scenario.regions[host]?.id ?? ""),
  );
  const each = groups(hosts, (host) => host).map(([host, sets]) => (named?.[host] ?? 0) / sets.length);
  return new Set(each).size === 1 ? hosts.length : undefined;
}

/**
 * A service without `servers` is a single machine that grows by threads or cores. It gets its number of servers as a size if neither helps:
 * it has no more threads than cores, or a fault hits that one machine.
 *
 * @param only the name of the service; default: all
 */
function withServers(scenario: Scenario, only?: string): Scenario {
  const isHit = (name: string) =>
    scenario.faults.some((fault) => "servers" in fault && fault.servers === 1 && fault.service === name);
  const some = Object.entries(scenario.services ?? {}).flatMap(([name, service]) =>
    (only ?? name) === name &&
    firstServers(service) === undefined &&
    (Number(service.threads) <= Number(service.cores) || isHit(name))
      ? [[name, { ...service, servers: serverCount(service, scenario) }] as const]
      : [],
  );
  return some.length === 0
    ? scenario
    : { ...scenario, services: { ...scenario.services, ...Object.fromEntries(some) } };
}

/** Servers outside some places; the size as it is if it has servers in none of them, or only there. */
export function outside(scenario: Scenario, lever: SizeParameter, places: readonly string[]): SizeParameter {
  if (!isServers(lever)) return lever;
  const service = scenario.services?.[lever.name ?? ""];
  const all = Object.entries(
    service === undefined
      ? accessServersByRegion(scenario)
      : byPlace(scenario, service, firstServers(service) ?? serverCount(service, scenario)),
  );
  const left = all.filter(([place, count]) => count > 0 && !places.includes(place));
  const count = sum(left, ([, servers]) => servers);
  if (count === 0 || count === sum(all, ([, servers]) => servers)) return lever;
  return {
    ...lever,
    ...mapWords(lever, (text) => `${text} in ${listText(left.map(([place]) => place))}`),
    count,
    step: setsSharing(scenario, lever.name, places),
    except: places,
  };
}

/** The scenario with the numbers of a service's servers written by place; without a service, those of the access servers. */
function withPlaces(scenario: Scenario, name = ""): Scenario {
  const service = scenario.services?.[name];
  if (service === undefined)
    return { ...scenario, access: { ...scenario.access, servers: accessServersByRegion(scenario) } };
  const { servers, scaling } = service;
  const placed = (counts: ServerCounts) => byPlace(scenario, service, counts);
  const written = {
    ...service,
    ...(servers !== undefined && { servers: placed(servers) }),
    ...(scaling && { scaling: { ...scaling, min: placed(scaling.min), max: placed(scaling.max) } }),
  };
  return { ...scenario, services: { ...scenario.services, [name]: written } };
}

const isOfAllSets = (name: string | undefined, { queues }: Scenario): boolean =>
  queuesByName(queues).get(name ?? "")?.isShared === true;

/** Further digits of a new amount are errors of rounding, which a printed command would show. */
const DIGITS = 12;

/** The scenario with a larger number. */
export function resized(scenario: Scenario, lever: SizeParameter, to: number): Scenario {
  const { key: path, size, name, count, keepsMax = false, except, links } = lever;
  if (links !== undefined) return withBandwidth(scenario, links, Number(to.toPrecision(DIGITS)));
  const sized = path === `services.${name}.servers` ? withServers(scenario, name) : scenario;
  const changed = structuredClone(except === undefined ? sized : withPlaces(sized, name));
  for (const key of size.keys) {
    const all = path.startsWith("databases.") ? placesAt(changed, path) : placesAt(changed, key, name);
    const places = all.filter(({ member }) => !except?.includes(member));
    const isKept = keepsMax && key.endsWith(".scaling.max");
    const from = isKept
      ? Math.min(
          to,
          sum(places, ({ value }) => value),
        )
      : count;
    const values = multipliedValues(scenario, lever, places, to / from);
    for (const [i, { value, put }] of places.entries()) put(values[i] ?? value);
  }
  for (const { value, put } of size.shared === undefined ? [] : placesAt(changed, size.shared, name)) {
    const each = Math.floor((value * count) / to);
    // A single seat cannot be split.
    if (each === 0) return scenario;
    put(each);
  }
  return withDatabaseMachines(changed);
}

function multipliedValues(
  scenario: Scenario,
  lever: SizeParameter,
  places: readonly NumberPlace[],
  factor: number,
): number[] {
  const times = (value: number) => Number((value * factor).toPrecision(DIGITS));
  if (!lever.isCounted) return places.map(({ value }) => times(value));
  if (!isServers(lever)) return places.map(({ value }) => Math.round(times(value)));
  const today = places.map(({ member, value }) => [member, value] as const);
  const keptMax = lever.keepsMax ? scenario.services?.[lever.name ?? ""]?.scaling?.max : undefined;
  return withNewServers(scenario, today, Math.round(times(sum(places, ({ value }) => value))), keptMax);
}

/** The additional cost of another number, by the scenario's own prices; undefined if it has none. */
export function extraCost(scenario: Scenario, lever: SizeParameter, to: number): number | undefined {
  return addedCost(scenario, resized(scenario, lever, to));
}
