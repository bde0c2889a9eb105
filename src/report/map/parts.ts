import type { JsonRecord } from "../../result/resolved.ts";

export type MapPartKind =
  | "users"
  | "service"
  | "database"
  | "replica"
  | "queue"
  | "partner"
  | "region"
  | "carrier"
  | "access"
  | "campus"
  | "set"
  | "line";

/** A part or a place of a system. The map may draw it several times, such as a service in each of its regions. */
export interface MapPart {
  /** "services/shop", "databases/db/replicas/0", "campuses/us-a", "carriers/sz/mobile". */
  readonly id: string;
  readonly kind: MapPartKind;
  /** Its identifier in the scenario. A replica has that of its database, and access servers that of their region. */
  readonly name: string;
  /** The part's object in the scenario's file, if it has one. Places have none. */
  readonly settings?: JsonRecord;
  /** Its name for readers, if that differs: "Shenzhen", "backup line". */
  readonly label?: string;
  /** The sets of a campus, the access clusters of a region, or the two regions of a line. */
  readonly members?: readonly string[];
  readonly region?: string;
  /** For a region without sets: the region whose sets serve its users. */
  readonly setsIn?: string | undefined;
  /** The set whose replicas are marked on this part. */
  readonly replicasOf?: string;
  /** The campus of a set, a replica, or a database's first primary. */
  readonly campus?: string;
  /** The position of a replica in its database's list, of a set among all sets, or of a line in its route. */
  readonly index?: number;
  /** The regions of a service or a queue; absent if it is in all. */
  readonly regions?: readonly string[];
  /** The campuses of a service or a queue, if the result has them. */
  readonly campuses?: readonly string[];
}

/** An arrow on the map. */
export interface MapLink {
  /** "services/shop > partners/provider" */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** A call of the access servers is of the kind "place", and has no rate of its own. */
  readonly kind: "call" | "publish" | "storage" | "place";
  /** The caller's settings for the call, such as its pool and cache. */
  readonly settings?: JsonRecord;
}

/** The parts and links of a system. A map draws them in this order, and finds both by their ids. */
export interface SystemParts {
  readonly parts: ReadonlyMap<string, MapPart>;
  readonly links: ReadonlyMap<string, MapLink>;
  /** The regions whose places are parts of the map. */
  readonly regions?: readonly string[];
}

/** The part for the sets of a system that uses `read` and `write`, but describes no database of its own. */
export const BUILT_IN_DATABASE = "sets";

/** A longer label is a description, and would fill the map. */
const TITLE_MAX = 60;

export const titleOf = ({ name, label = name }: MapPart): string => (label.length > TITLE_MAX ? name : label);

export const partsOfKind = ({ parts }: SystemParts, kind: MapPartKind): MapPart[] =>
  [...parts.values()].filter((part) => part.kind === kind);

/** Whether a service has a cell in each set. */
export const isInCells = ({ settings }: MapPart): boolean => settings?.shards === "sets";

export const byIds = <T extends { readonly id: string }>(all: readonly T[]): Map<string, T> =>
  new Map(all.map((item) => [item.id, item]));
