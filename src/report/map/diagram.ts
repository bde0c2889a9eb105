import { isMemberOf, mapId } from "../../result/component-id.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import {
  BUILT_IN_DATABASE,
  isInCells,
  type MapLink,
  type MapPart,
  partsOfKind,
  type SystemParts,
  titleOf,
} from "./parts.ts";

/**
 * How something is drawn. A box is a part among the calls, and a stub stands there for a part that is elsewhere. Tiles fill frames, bars have
 * the whole width, and a tag is a text without a border.
 */
export type Shape = "box" | "stub" | "tile" | "bar" | "frame" | "tag";

/** One drawing of a part. Its figures are those of its region, cell or instance. */
export interface MapNode {
  /** Unique on the map. */
  readonly key: string;
  readonly part: MapPart;
  readonly shape: Shape;
  readonly region?: string | undefined;
  /** The set of a cell. */
  readonly set?: MapPart;
  /** The machine of a database, as results name it: "us-a", "us-a#2". */
  readonly instance?: string;
  /** The nodes in the frame of a campus or a set. */
  readonly inside?: readonly MapNode[];
  /** A text that never changes: "in us", "runs web, login". */
  readonly detail?: string;
}

/** One drawing of a link, within a region. */
export interface MapArrow {
  readonly key: string;
  readonly link: MapLink;
  readonly shape: "tag" | "cache";
  readonly from: MapNode;
  readonly to: MapNode;
}

export type MapItem = MapNode | MapArrow;

/** A region from top to bottom. A system without places has one, without a frame. */
export interface RegionDiagram {
  readonly frame: MapNode | undefined;
  readonly carriers: readonly MapNode[];
  readonly callers: readonly MapNode[];
  readonly arrows: readonly MapArrow[];
  /** Campuses, or sets if the map has no campuses. */
  readonly homes: readonly MapNode[];
}

/** What a map draws, and what contains what. Only lines leave a region, so no arrow crosses a frame. */
export interface Diagram {
  /** Parts of all regions together: requests, and the gala's queues. */
  readonly above: readonly MapNode[];
  readonly below: readonly MapNode[];
  readonly regions: readonly RegionDiagram[];
  readonly lines: readonly MapNode[];
  /** All of these, each frame before its content. */
  readonly items: readonly MapItem[];
}

/** Maximum number of services that a campus names. */
const NAMES_MAX = 6;
const CALLERS: ReadonlySet<string> = new Set(["users", "service", "database", "queue", "partner"]);

const nodeOf = (part: MapPart, shape: Shape, region = part.region): MapNode => ({
  key: `${part.id} ${shape} ${region ?? ""}`,
  part,
  shape,
  region,
});

/** Sets and carriers stand in grids of small, equal boxes. Besides its faults, each has room for one note. */
export const isOneOfMany = (item: MapItem): boolean =>
  "part" in item && item.shape !== "frame" && (item.part.kind === "set" || item.part.kind === "carrier");

/** A set with services has its notes below them, and its border grows with its notes. So a healthy set has no gap. */
export const isSetFrame = (item: MapItem): boolean =>
  "part" in item && item.shape === "frame" && item.part.kind === "set";

/** Items with the same key get the same size, so that the rows of campuses and regions line up. */
export function sizeKeyOf(item: MapItem): string {
  if ("link" in item) return item.link.id;
  if (isSetFrame(item)) return "set frame";
  return isOneOfMany(item) || item.part.kind === "access" ? item.part.kind : `${item.part.id} ${item.shape}`;
}

const withInside = (node: MapNode): MapNode[] => [node, ...(node.inside ?? []).flatMap(withInside)];

export function diagramOf(system: SystemParts): Diagram {
  const parts = [...system.parts.values()].filter(({ kind }) => CALLERS.has(kind));
  const users = partsOfKind(system, "access").length > 0 ? partsOfKind(system, "users") : [];
  const shared = parts.filter(({ id, settings }) => settings === undefined && id !== BUILT_IN_DATABASE);
  const callers = parts.filter((part) => !users.includes(part) && !shared.includes(part));
  const frames = partsOfKind(system, "region");
  const regions = (frames.length > 0 ? frames : [undefined]).map((frame) => regionOf(system, callers, frame));
  const above = users.map((part) => ({
    ...nodeOf(part, "tile"),
    detail: frames.length > 1 ? "in all regions" : "",
  }));
  const below = shared.map((part) => nodeOf(part, "bar"));
  const lines = partsOfKind(system, "line").map((part) => nodeOf(part, "tag"));
  const inRegions = regions.flatMap(({ frame, carriers, arrows, callers, homes }) =>
    [frame ?? [], carriers, arrows, callers, homes.flatMap(withInside)].flat(),
  );
  return { above, below, regions, lines, items: [...above, ...inRegions, ...lines, ...below] };
}

function regionOf(system: SystemParts, parts: readonly MapPart[], frame: MapPart | undefined): RegionDiagram {
  const region = frame?.name;
  const here = (kind: MapPart["kind"]) => partsOfKind(system, kind).filter((part) => part.region === region);
  const access = here("access").map((part) => nodeOf(part, "bar"));
  const all = [...access, ...parts.map((part) => callerOf(system, part, region))];
  const nodes = new Map(all.map((node) => [node.part.id, node]));
  const arrows = [...system.links.values()].flatMap((link): MapArrow[] => {
    // Access servers make the first call of each request.
    const from = nodes.get(link.from) ?? (isMemberOf(link.from, "requests") ? access[0] : undefined);
    const to = nodes.get(link.to);
    if (from === undefined || to === undefined || from.shape === "stub") return [];
    const shape = isJsonRecord(link.settings?.cache) ? "cache" : "tag";
    return [{ key: `${link.id} ${region ?? ""}`, link, shape, from, to }];
  });
  // A partner is drawn in the regions that call it, and in all if it has no caller yet.
  const isElsewhere = ({ shape, part }: MapNode) =>
    shape === "stub" ||
    (part.id === BUILT_IN_DATABASE && frame !== undefined) ||
    (part.kind === "partner" && [...system.links.values()].some(({ to }) => to === part.id));
  const sets = partsOfKind(system, "set").map((set) => setNode(set, parts));
  const tiles = [...sets, ...instancesOf(system)];
  return {
    frame: frame && nodeOf(frame, "frame", region),
    carriers: here("carrier").map((part) => nodeOf(part, "tag")),
    callers: all.filter((node) => !isElsewhere(node) || arrows.some(({ to }) => to === node)),
    arrows,
    homes: frame === undefined ? sets : here("campus").map((campus) => campusOf(campus, tiles, parts)),
  };
}

function callerOf({ parts }: SystemParts, part: MapPart, region: string | undefined): MapNode {
  if (part.campus !== undefined) return nodeOf(part, "stub", region);
  if (region === undefined || part.regions?.includes(region) !== false) return nodeOf(part, "box", region);
  const setsIn = isInCells(part) && parts.get(mapId("regions", region))?.setsIn;
  const hosts = (setsIn ? [setsIn] : part.regions)
    .flatMap((host) => parts.get(mapId("regions", host)) ?? [])
    .map(titleOf);
  return { ...nodeOf(part, "stub", region), detail: `in ${hosts.join(", ")}` };
}

/** A set, with a node for each of its services. */
export function setNode(set: MapPart, parts: readonly MapPart[]): MapNode {
  const inside = parts
    .filter((part) => isInCells(part) && part.regions?.includes(set.region ?? "") !== false)
    .map((part) => ({ ...nodeOf(part, "tile", set.region), key: `${part.id} ${set.id}`, set }));
  return { ...nodeOf(set, inside.length > 0 ? "frame" : "tile"), inside };
}

/** The names that results give to the machines of a database, from their campuses. */
const instanceNames = (campuses: readonly string[]): string[] =>
  campuses.map((campus, i) => {
    const earlier = campuses.slice(0, i).filter((other) => other === campus).length;
    return earlier === 0 ? campus : `${campus}#${earlier + 1}`;
  });

const instancesOf = (system: SystemParts): MapNode[] =>
  partsOfKind(system, "database").flatMap((database) => {
    const all = [database, ...partsOfKind(system, "replica").filter(({ name }) => name === database.name)];
    const names = instanceNames(all.map(({ campus = "" }) => campus));
    return all.map((part, i) => ({ ...nodeOf(part, "tile"), instance: names[i] ?? "" }));
  });

function campusOf(campus: MapPart, tiles: readonly MapNode[], parts: readonly MapPart[]): MapNode {
  const inside = tiles.filter(({ part }) => part.campus === campus.name);
  const names = parts.filter((part) => !isInCells(part) && part.campuses?.includes(campus.name)).map(titleOf);
  const listed = names.length > NAMES_MAX ? `${names.length} components` : names.join(", ");
  const sets = campus.members?.length ?? 0;
  const drawn = inside.filter(({ part }) => part.kind === "set").length;
  const details = [listed === "" ? [] : `runs ${listed}`, drawn < sets ? `${drawn} of ${sets} sets` : []];
  return { ...nodeOf(campus, "frame"), inside, detail: details.flat().join("; ") };
}
