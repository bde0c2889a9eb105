import { callId, hasOwner, isMemberOf, mapId, memberName, ownerOf } from "../../result/component-id.ts";
import { utilisationRows } from "../../result/parts/utilisation.ts";
import { isJsonRecord, scenarioList, scenarioValue, textMember } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  BUILT_IN_DATABASE,
  byIds,
  isInCells,
  type MapLink,
  type MapPart,
  type SystemParts,
} from "./parts.ts";
import { SeriesNames } from "./series-names.ts";

type Node = Result["topology"]["nodes"][number];

/** What the map needs to know of a result to show its places. */
export type SimulatedPlaces = Pick<Result, "scenario" | "steps" | "series" | "timeline" | "topology">;

const nodesOf = ({ topology }: SimulatedPlaces, kind: Node["kind"]): Node[] =>
  topology.nodes.filter((node) => node.kind === kind);

/** The region of a campus, or the campus of a set. */
export const placeOf = (result: SimulatedPlaces, kind: "idc" | "set", id: string): string =>
  result.topology.nodes.find((node) => node.kind === kind && node.id === id)?.in ?? "";

/** The texts in an unchecked list of a scenario. */
export const namesIn = (list: unknown): string[] => (Array.isArray(list) ? list.map(String) : []);

/**
 * Adds to the parts of a file the places and built-in parts that its run has used. Every run has regions, carriers and sets, but the map
 * shows them only if the scenario describes them, uses them, or has a fault in them.
 */
export function withPlaces(system: SystemParts, result: SimulatedPlaces): SystemParts {
  const fileParts = [...system.parts.values()];
  const isGala = hasPackets(result) || fileParts.length === 0;
  const sets = shownSets(fileParts, result, isGala || system.parts.has(BUILT_IN_DATABASE));
  const showsCarriers = isGala || mentionsCarriers(result);
  if (!showsCarriers && !mentionsPlaces(fileParts, result)) {
    const parts = sets.length > 1 ? [...fileParts, ...sets] : withOnlySet(fileParts, sets[0], result);
    return { ...system, parts: byIds(parts) };
  }

  const regions = [...new Set(nodesOf(result, "idc").map((node) => node.in))];
  const showsAccess = showsCarriers || regions.length > 1 || scenarioValue(result, "defaults") !== "neutral";
  const names = new SeriesNames(result);
  const placedParts = regions.flatMap((region) => regionAndCampuses(result, region, sets));
  if (showsCarriers) placedParts.push(...carriersOf(result));
  if (showsAccess) placedParts.push(...regions.map((region) => accessOf(result, region)));
  placedParts.push(...sets, ...linesOf(result, regions));
  if (isGala) placedParts.push(...builtInParts(result));
  placedParts.push(...fileParts.flatMap((part) => located(part, result, names)));
  const parts = byIds(placedParts);
  const calls = callsOfAccess(result, regions).filter(({ from, to }) => parts.has(from) && parts.has(to));
  return { parts, links: byIds([...system.links.values(), ...calls]), regions };
}

/** The sets, if they store data, have services, or do work. Sets that store data show their replicas. */
function shownSets(fileParts: readonly MapPart[], result: SimulatedPlaces, storesData: boolean): MapPart[] {
  if (storesData) return setsOf(result).map((set) => ({ ...set, replicasOf: set.name }));
  return fileParts.some(isInCells) || hasBusySets(result) ? setsOf(result) : [];
}

const faultsOf = (result: SimulatedPlaces) =>
  scenarioList(result, "faults").filter(({ off }) => off !== true);

const mentionsCarriers = (result: SimulatedPlaces): boolean =>
  isWritten(result, /^carriers\.(entries|uplink|downlink)\./) ||
  faultsOf(result).some(({ carrier }) => carrier !== undefined);

const mentionsPlaces = (fileParts: readonly MapPart[], result: SimulatedPlaces): boolean =>
  !hasDefaultRegion(result) ||
  fileParts.some(({ settings }) => namesIn(settings?.replicas).length > 0) ||
  faultsOf(result).some(({ idc, region, between }) => (idc ?? region ?? between) !== undefined);

/** Whether the user has set any of these keys. */
const isWritten = ({ scenario }: SimulatedPlaces, keys: RegExp): boolean =>
  scenario.assumptions.some(({ mark, path }) => mark === "yours" && keys.test(path));

/** An only set has no box, so the database shows the replicas that the file describes. */
const withOnlySet = (parts: MapPart[], set: MapPart | undefined, result: SimulatedPlaces): MapPart[] =>
  set && isWritten(result, /^sets\.storage\.(replicas|write|read)$/)
    ? parts.map((part) => (part.id === BUILT_IN_DATABASE ? { ...part, replicasOf: set.name } : part))
    : parts;

/** Whether any set has a limit, and work. */
export const hasBusySets = (result: SimulatedPlaces): boolean =>
  utilisationRows(result, "sets").some(({ busy }) => busy.some(Boolean));

/** A neutral scenario without `regions` gets a region that its readers have never heard of. */
const hasDefaultRegion = (result: SimulatedPlaces): boolean =>
  scenarioList(result, "regions").every(
    ({ name, campuses }) => name === "Main" && namesIn(campuses).join() === "main-1,main-2,main-3",
  );

function regionAndCampuses(result: SimulatedPlaces, region: string, sets: readonly MapPart[]): MapPart[] {
  const written = scenarioList(result, "regions").find(({ id }) => id === region) ?? {};
  const label = textMember(written, "name") || region;
  const setsIn = textMember(written, "orders") || undefined;
  const campuses = nodesOf(result, "idc")
    .filter((node) => node.in === region)
    .map(({ id: name }): MapPart => {
      const members = sets.filter(({ campus }) => campus === name).map((set) => set.name);
      return { id: mapId("campuses", name), kind: "campus", name, region, members };
    });
  return [{ id: mapId("regions", region), kind: "region", name: region, label, setsIn }, ...campuses];
}

const setsOf = (result: SimulatedPlaces): MapPart[] =>
  nodesOf(result, "set").map(({ id: name, in: campus }, index) => {
    return {
      id: mapId("sets", name),
      kind: "set",
      name,
      index,
      campus,
      region: placeOf(result, "idc", campus),
    };
  });

const carriersOf = (result: SimulatedPlaces): MapPart[] =>
  nodesOf(result, "carrier").map(({ id, name: label, in: region }) => {
    const name = memberName(id);
    return {
      id: mapId("carriers", id),
      kind: "carrier",
      name,
      label: label === name ? `carrier ${name}` : label,
      region,
    };
  });

function accessOf(result: SimulatedPlaces, region: string): MapPart {
  const clusters = nodesOf(result, "cluster").filter((node) => node.in === region);
  const members = clusters.map(({ id }) => id);
  return {
    id: mapId("access", region),
    kind: "access",
    name: region,
    label: "Access servers",
    region,
    members,
  };
}

function linesOf(result: SimulatedPlaces, regions: readonly string[]): MapPart[] {
  const routes = scenarioList(result, "routes").map(({ lines }) => namesIn(lines));
  return scenarioList(result, "lines").flatMap((line): MapPart[] => {
    const name = textMember(line, "id");
    const members = regions.filter((region) => namesIn(line.between).includes(region));
    const route = routes.find((lines) => lines.includes(name)) ?? [];
    const index = route.indexOf(name);
    const label = route.length === 2 ? `${index === 0 ? "main" : "backup"} line` : name;
    return members.length === 2
      ? [{ id: mapId("lines", name), kind: "line", name, label, index, members }]
      : [];
  });
}

/** The gala's queues, each as one part although every set has its own; and the bank, if a fault names it. */
function builtInParts(result: SimulatedPlaces): MapPart[] {
  const queues = Object.keys(result.series.parts.queues ?? {})
    .filter((name) => !hasOwner(name))
    .map((name): MapPart => ({ id: mapId("queues", name), kind: "queue", name, label: `${name} queue` }));
  return scenarioList(result, "faults").some(({ partner }) => partner === "bank")
    ? [...queues, { id: mapId("partners", "bank"), kind: "partner", name: "bank" }]
    : queues;
}

/** The services that the gala's own steps call. */
const callsOfAccess = (result: SimulatedPlaces, regions: readonly string[]): MapLink[] =>
  Object.values(scenarioValue(result, "chain", "calls") ?? {}).flatMap((call) =>
    regions.map((region): MapLink => {
      const from = mapId("access", region);
      const to = mapId("services", ownerOf(String(call)));
      return { id: callId(from, to), from, to, kind: "place" };
    }),
  );

/** A part of the file with its places. A database is followed by its replicas. */
function located(part: MapPart, result: SimulatedPlaces, names: SeriesNames): MapPart[] {
  const { id, name, settings = {} } = part;
  const at = (campus: string) => ({ campus, region: placeOf(result, "idc", campus) });
  if (isMemberOf(id, "databases")) {
    const replicas = Array.isArray(settings.replicas) ? settings.replicas.filter(isJsonRecord) : [];
    return [
      { ...part, ...at(textMember(settings, "primary") || (nodesOf(result, "idc")[0]?.id ?? "")) },
      ...replicas.map((settings, index): MapPart => {
        const place = at(textMember(settings, "in"));
        return { ...part, id: mapId(id, "replicas", index), kind: "replica", index, settings, ...place };
      }),
    ];
  }
  if (isMemberOf(id, "queues")) {
    // Without `in`, a queue stands beside each set, or beside the first if all sets share it.
    const sets = nodesOf(result, "set").slice(0, isJsonRecord(settings.consumers) ? 1 : undefined);
    const campuses = [...new Set(namesIn(settings.in ?? sets.map((set) => set.in)))];
    return [{ ...part, campuses, regions: [...new Set(campuses.map((campus) => at(campus).region))] }];
  }
  if (!isMemberOf(id, "services")) return [part];
  const regions = [...new Set(names.of("services", name).flatMap(({ region }) => region ?? []))];
  const service = { ...part, campuses: namesIn(result.topology.servers?.[name]) };
  return [regions.length > 0 ? { ...service, regions } : service];
}
