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

/** The scenario's own word for a step, part or group of users, or "". */
function ownWord(result: Result, name: string): string {
  const word = scenarioValue(result, "words", name);
  if (typeof word === "string") return word;
  return isJsonRecord(word) ? textMember(word, "many") : "";
}

/** The noun that replaces "NAME requests", if a request type has one. */
export function ownRequestNoun(result: Result, step: Step): Sentence | undefined {
  const own = ownWord(result, step);
  if (own !== "") return [{ name: own }];
  return hasPackets(result) && step === "shake" ? ["shakes"] : undefined;
}

/** Noun for a step's requests: "shakes", "payments". */
export function requestNoun(result: Result, step: Step): Sentence {
  return ownRequestNoun(result, step) ?? [{ name: typeName(step) }, " requests"];
}

/** Names of part families: in the gala, and in other systems. */
const FAMILIES: Readonly<Record<string, readonly [string, string]>> = {
  clusters: ["access servers", "access servers"],
  carriers: ["carrier networks", "users' network"],
  sets: ["sets", "sets"],
  lines: ["lines between regions", "lines between regions"],
  bank: ["bank", "bank"],
};

/** A system with a single set is not divided into sets. Its users know only the database that `read` and `write` use. */
const isUndivided = (result: Result): boolean =>
  !hasPackets(result) && scenarioValue(result, "sets", "count") === 1;

export const familyWord = (result: Result, family: string): string | undefined =>
  family === "sets" && isUndivided(result) ? "database" : FAMILIES[family]?.[hasPackets(result) ? 0 : 1];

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
  const region = placeOf(placeOf(set));
  const isAlone = sets.every((other) => other === set || placeOf(placeOf(other)) !== region);
  return isAlone ? regionName(result, region) : undefined;
}

/** A region's name, or else its id. */
export const regionName = (result: Result, id: string): string =>
  textMember(
    scenarioList(result, "regions").find((region) => textMember(region, "id") === id) ?? {},
    "name",
  ) || id;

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
  if (node === undefined || ownWord(result, part) !== "") return undefined;
  return `${marked(ownWord(result, id) || node.name)} in ${regionName(result, region)}`;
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

/** A part's own word or its name: "Mobile in Shanghai" for a part of a region, "web to store" for calls. */
export function partLabel(result: Result, part: string): string {
  const word = ownWord(result, part);
  if (word !== "") return word;
  const carrier = carrierLabel(result, part);
  if (carrier !== undefined) return carrier;
  const ends = placedCallEnds(part);
  if (ends.length > 1) return ends.map((end) => partLabel(result, end)).join(" to ");
  const nameOf = (id: string) => regionName(result, id);
  const line = parseDirection(part);
  if (line !== undefined)
    return `${partLabel(result, line.name)} from ${nameOf(line.from)} to ${nameOf(line.to)}`;
  const service = withoutPlace(part);
  const within = placeIn(part);
  if (within !== undefined && result.databases?.[service] !== undefined)
    return `${partLabel(result, service)} in ${placeName(result, within)}`;
  if (scenarioList(result, "regions").some((one) => textMember(one, "id") === within))
    return `${partLabel(result, service)} in ${nameOf(within ?? "")}`;
  const [, set, copy] = /^(set-\d+)\/(\d+)$/.exec(part) ?? [];
  if (set !== undefined && !hasPackets(result)) return `no. ${copy} of ${databaseWords(result, set)}`;
  const place = ownerOf(part);
  const region = scenarioList(result, "regions").find((entry) => textMember(entry, "id") === place);
  if (region === undefined || !hasOwner(part)) return databaseWords(result, part);
  const member = withoutOwner(part);
  return `${ownWord(result, member) || member} in ${nameOf(place)}`;
}
