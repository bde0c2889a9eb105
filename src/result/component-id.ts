/**
 * Builds and parses the ids of components. Results store these ids, so their grammar must not change:
 *
 *     member     owner/name          set-00/1, db/replica-a   a replica
 *                                    set-00/wallet            a set's queue
 *                                    sz/mobile                a region's carrier
 *                                    s1/access, s1/access/7   a data centre's cluster, and one of its servers
 *                                    web/buy, db/order        a service's kind of work or feature; a query
 *     call       caller > callee     web > store              the caller is "access" for the access servers
 *                                    web > store/3            the breaker for one shard
 *     placed     name:place          store:east, store:3      a service in a region, or its shard if there is one region
 *                                    store:east/3             both
 *                                    db:replica-a             an instance of a database
 *                                    web > store:east         a call in the caller's region
 *     direction  line:from>to        sz-sh:sz>sh              a line or a route, from one region to another
 *     on the map section/name        services/web, carriers/sz/mobile, databases/db/replicas/0
 *                                    services/web > queues/mails
 *
 * An id does not say what it names: "sz/mobile" and "web/buy" have the same form. Its family in `series.parts`, or the kind of its event, does.
 * The ids of failures and budgets, and the names of random streams, are not ids of components.
 *
 * All layers and the browser use this file, so it imports nothing.
 */

// Members

export const memberId = (owner: string, name: string | number): string => `${owner}/${name}`;

/** ["s1", "access", "7"] for "s1/access/7". */
export const segmentsOf = (id: string): string[] => id.split("/");

export const hasOwner = (id: string): boolean => id.includes("/");

/** "s1" for "s1/access/7", and for "s1". */
export const ownerOf = (id: string): string => segmentsOf(id)[0] as string;

/** "access/7" for "s1/access/7". An id without an owner stays as it is. */
export const withoutOwner = (id: string): string => id.slice(id.indexOf("/") + 1);

/** "wallet" for "set-00/wallet", and for "wallet". */
export const memberName = (id: string): string => segmentsOf(id).at(-1) as string;

/** "s1/access" for "s1/access/7". The id must have an owner. */
export const withoutMemberName = (id: string): string => id.slice(0, id.lastIndexOf("/"));

/** "set-7/1" for "set-007/1". Users may write the number of a set with any count of leading zeros. */
export const withoutSetZeros = (id: string): string => id.replace(/\bset-0+(?=\d)/g, "set-");

export const isMemberOf = (id: string, owner: string): boolean => id.startsWith(`${owner}/`);

export const isSelfOrMemberOf = (id: string, owner: string): boolean => id === owner || isMemberOf(id, owner);

/** Whether it is any owner's member with this name. The name alone is not. */
export const isMemberNamed = (id: string, name: string): boolean => id.endsWith(`/${name}`);

// Places

/** @param place a region, a shard, both or neither; or an instance of a database */
export const placedId = (name: string, ...place: readonly (string | number)[]): string =>
  place.length === 0 ? name : `${name}:${place.join("/")}`;

export const hasPlace = (id: string): boolean => id.includes(":");

/** "east/3" for "store:east/3": the whole place, which need not be a region. */
export const placeIn = (id: string): string | undefined => id.split(":")[1];

/** "store" for "store:east/3", "web > store" for "web > store:east", "sz-sh" for "sz-sh:sz>sh". */
export const withoutPlace = (id: string): string => id.split(":")[0] as string;

/** Whether the id is `name`, with or without a place. */
export const isSelfOrPlaced = (id: string, name: string): boolean => id === name || id.startsWith(`${name}:`);

/** ["store", "east", "3"] for "store:east/3", ["set-00", "1"] for "set-00/1". */
export const nameAndQualifiers = (id: string): string[] => id.split(/[:/]/);

/** The id without its place and its member: "store" for "store:east/3", "web > store" for "web > store/3". */
export const unqualified = (id: string): string => nameAndQualifiers(id)[0] as string;

// Calls

/** @param ends the caller and the callee. A single name stays as it is. */
export const callId = (...ends: readonly string[]): string => ends.join(" > ");

export const isCallId = (id: string): boolean => id.includes(" > ");

/** The inverse of `callId`. A place stays at the last end; `callEnds` drops it. */
export const splitCall = (id: string): string[] => id.split(" > ");

/** ["web", "store"] for "web > store:east", ["store"] for "store:east". */
export const callEnds = (id: string): string[] => splitCall(withoutPlace(id));

/** ["web:east", "store"] for "web > store:east", because the place of a call is the caller's. */
export const placedCallEnds = (id: string): string[] =>
  splitCall(id.replace(/^([^:]+) > ([^:]+)(:.+)$/, "$1$3 > $2"));

/** "cards" for "shop > cards:eu", "shop > cards/2" and "cards:eu". */
export const calleeOf = (id: string): string => unqualified(splitCall(id).at(-1) as string);

export const isCallFrom = (id: string, caller: string): boolean => id.startsWith(`${caller} > `);

/** @param id without a place */
export const isCallTo = (id: string, callee: string): boolean => id.endsWith(` > ${callee}`);

// Directions of lines and routes

export const directionId = (name: string, from: string, to: string): string => `${name}:${from}>${to}`;

/** The inverse of `directionId`; undefined for other ids. */
export function parseDirection(id: string): { name: string; from: string; to: string } | undefined {
  const [, name, from = "", to = ""] = /^(.+):([^:>]+)>([^:>]+)$/.exec(id) ?? [];
  return name === undefined ? undefined : { name, from, to };
}

export function hasDirection(id: string, from: string, to: string): boolean {
  return id.endsWith(directionId("", from, to));
}

// The map and the editor

/** @param path the section, such as "services", and the names in it. The id is parsed like that of a member. */
export const mapId = (...path: readonly (string | number)[]): string => path.join("/");
