import {
  hasOwner,
  ownerOf,
  parseDirection,
  placedCallEnds,
  placeIn,
  segmentsOf,
  withoutOwner,
  withoutPlace,
} from "../../result/component-id.ts";
import type { PartLoad } from "../../result/parts/part-loads.ts";
import { setOfRow, type UtilisationRow } from "../../result/parts/utilisation.ts";
import { isJsonRecord, scenarioList, scenarioValue, textMember } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import type { Sentence } from "../../result/text/message.ts";
import { typeName } from "../../result/text/type-name.ts";

/** The word that the scenario's `words` has for a request type, component or group of users, or "". */
function wordInScenario(result: Result, name: string): string {
  const word = scenarioValue(result, "words", name);
  if (typeof word === "string") return word;
  return isJsonRecord(word) ? textMember(word, "many") : "";
}

/** The noun that replaces "NAME requests", if a request type has one. */
export function ownRequestNoun(result: Result, step: Step): Sentence | undefined {
  const word = wordInScenario(result, step);
  if (word !== "") return [{ name: word }];
  return hasPackets(result) && step === "shake" ? ["shakes"] : undefined;
}

/** Noun for the requests of a type: "shakes", "payments". */
export function requestNoun(result: Result, step: Step): Sentence {
  return ownRequestNoun(result, step) ?? [{ name: typeName(step) }, " requests"];
}

/** Names of the families of components. */
const FAMILIES: Readonly<Record<string, string>> = {
  clusters: "access servers",
  carriers: "carrier networks",
  sets: "sets",
  lines: "lines between regions",
  bank: "bank",
};

/** A system with a single set is not divided into sets. Its users know only the database that `read` and `write` use. */
const isUndivided = (result: Result): boolean =>
  !hasPackets(result) && scenarioValue(result, "sets", "count") === 1;

export function familyWord(result: Result, family: string): string | undefined {
  if (family === "sets" && isUndivided(result)) return "database";
  // Only the gala, which has red packets, speaks of carriers.
  if (family === "carriers" && !hasPackets(result)) return "users' network";
  return FAMILIES[family];
}

/** "replica 1 of set-00" for "set-00/1". A system that is not divided into sets has "database" instead of "set-00". */
export function databaseWords(result: Result, name: string): string {
  if (hasPackets(result)) return name;
  const text = name.replace(/\b(set-\d+)\/(\d+)\b/g, "replica $2 of $1");
  return isUndivided(result) ? text.replace(/^set-\d+\//, "").replace(/\bset-\d+\b/g, "database") : text;
}

/** The word for a group of a service's servers that has its own data. */
export const shardWord = (result: Result, service: string): "set" | "shard" =>
  scenarioValue(result, "services", service, "shards") === "sets" ? "set" : "shard";

/** The name of a set's region, if all other sets are in other regions. Undefined for other components, and for a system's only set. */
export function regionOfOnlySet(result: Result, set: string): string | undefined {
  const sets = Object.keys(result.series.parts.sets ?? {});
  if (sets.length < 2 || !sets.includes(set)) return undefined;
  const placeOf = (part: string) => result.topology.nodes.find(({ id }) => id === part)?.in ?? "";
  // A set is in a data centre, which is in a region.
  const regionOf = (part: string) => placeOf(placeOf(part));
  const region = regionOf(set);
  const isAlone = sets.every((other) => other === set || regionOf(other) !== region);
  return isAlone ? regionName(result, region) : undefined;
}

const regionWithId = (result: Result, id: string) =>
  scenarioList(result, "regions").find((region) => textMember(region, "id") === id);

/** A region's name, or else its id. */
export const regionName = (result: Result, id: string): string =>
  textMember(regionWithId(result, id) ?? {}, "name") || id;

/** "data centre b". Other places, such as regions, keep their names. */
export function placeName(result: Result, id: string): string {
  const isDataCentre = scenarioList(result, "regions").some(
    ({ campuses }) => Array.isArray(campuses) && campuses.includes(id),
  );
  return isDataCentre ? `data centre ${id}` : id;
}

/** A carrier by its name on the map: "Mobile in Shanghai". Undefined for other components. */
export function carrierLabel(
  result: Result,
  part: string,
  marked = (name: string) => name,
): string | undefined {
  const node = result.topology.nodes.find(({ id, kind }) => id === part && kind === "carrier");
  const [region = "", id = ""] = segmentsOf(part);
  if (node === undefined || wordInScenario(result, part) !== "") return undefined;
  return `${marked(wordInScenario(result, id) || node.name)} in ${regionName(result, region)}`;
}

/** A row of the table of utilisation: "mails in set-02", "backup from North to South". */
export function rowLabel(result: Result, row: UtilisationRow): string {
  const set = setOfRow(result, row);
  return set === undefined ? partLabel(result, row.part) : `${partLabel(result, row.name)} in ${set}`;
}

/** The resource that a load describes, which may be that of one data centre: "api in data centre c". */
export const loadLabel = (result: Result, load: PartLoad): string =>
  load.busiest
    ? `${partLabel(result, load.name)} in data centre ${load.busiest.dataCentre}`
    : rowLabel(result, load);

/** The label of a component: the scenario's word for it, or else words that follow from the form of its id. */
export function partLabel(result: Result, id: string): string {
  const word = wordInScenario(result, id);
  // If a request type has the same name, words with `many` are for its requests.
  const isForRequests =
    isJsonRecord(scenarioValue(result, "words", id)) && scenarioValue(result, "requests", id);
  if (word !== "" && !isForRequests) return word;
  return (
    carrierLabel(result, id) ??
    callLabel(result, id) ??
    lineLabel(result, id) ??
    placedLabel(result, id) ??
    replicaLabel(result, id) ??
    regionMemberLabel(result, id) ??
    databaseWords(result, id)
  );
}

/** "web to store" */
function callLabel(result: Result, id: string): string | undefined {
  const ends = placedCallEnds(id);
  return ends.length > 1 ? ends.map((end) => partLabel(result, end)).join(" to ") : undefined;
}

/** "backup from North to South" */
function lineLabel(result: Result, id: string): string | undefined {
  const line = parseDirection(id);
  if (line === undefined) return undefined;
  return `${partLabel(result, line.name)} from ${regionName(result, line.from)} to ${regionName(result, line.to)}`;
}

/** "store in East" for "store:east", and "db in data centre b" for "db:b". */
function placedLabel(result: Result, id: string): string | undefined {
  const place = placeIn(id);
  if (place === undefined) return undefined;
  const name = withoutPlace(id);
  if (result.databases?.[name] !== undefined)
    return `${partLabel(result, name)} in ${placeName(result, place)}`;
  return regionWithId(result, place)
    ? `${partLabel(result, name)} in ${regionName(result, place)}`
    : undefined;
}

/** "no. 1 of set-00" for "set-00/1". */
function replicaLabel(result: Result, id: string): string | undefined {
  const [, set, replica] = /^(set-\d+)\/(\d+)$/.exec(id) ?? [];
  if (set === undefined || hasPackets(result)) return undefined;
  return `no. ${replica} of ${databaseWords(result, set)}`;
}

/** A component whose id begins with that of its region: "access in Shanghai". */
function regionMemberLabel(result: Result, id: string): string | undefined {
  const region = ownerOf(id);
  if (!hasOwner(id) || regionWithId(result, region) === undefined) return undefined;
  const member = withoutOwner(id);
  return `${wordInScenario(result, member) || member} in ${regionName(result, region)}`;
}
