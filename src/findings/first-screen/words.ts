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
  sets: ["sets", "database"],
  lines: ["lines between regions", "lines between regions"],
  bank: ["bank", "bank"],
};

export const familyWord = (result: Result, family: string): string | undefined =>
  FAMILIES[family]?.[hasPackets(result) ? 0 : 1];

/** Replaces the gala's "set-00" by "database". Several keep their ids, by which the file names them. */
export function databaseWords(result: Result, name: string): string {
  if (hasPackets(result)) return name;
  const isOne = scenarioValue(result, "sets", "count") === 1;
  return name
    .replace(/^set-\d+\/(?=\D)/, isOne ? "" : "$&")
    .replace(/\b(set-\d+)\/(\d+)\b/g, "replica $2 of $1")
    .replace(/(?<!database )\bset-\d+\b/g, (set) => (isOne ? "database" : `database ${set}`));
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
  const [region = "", id = ""] = part.split("/");
  if (node === undefined || ownWord(result, part) !== "") return undefined;
  return `${marked(ownWord(result, id) || node.name)} in ${regionName(result, region)}`;
}

/** A part's own word or its name: "Mobile in Shanghai" for a part of a region, "web to store" for calls. */
export function partLabel(result: Result, part: string): string {
  const word = ownWord(result, part);
  if (word !== "") return word;
  const carrier = carrierLabel(result, part);
  if (carrier !== undefined) return carrier;
  const ends = part.split(" > ");
  if (ends.length > 1) return ends.map((end) => partLabel(result, end)).join(" to ");
  const nameOf = (id: string) => regionName(result, id);
  const [, line, from, to] = /^(.+):([^:>]+)>([^:>]+)$/.exec(part) ?? [];
  if (line !== undefined && from !== undefined && to !== undefined)
    return `${partLabel(result, line)} from ${nameOf(from)} to ${nameOf(to)}`;
  const [service, within] = part.split(":");
  if (service !== undefined && within !== undefined && result.databases?.[service] !== undefined)
    return `${partLabel(result, service)} in ${placeName(result, within)}`;
  if (
    service !== undefined &&
    scenarioList(result, "regions").some((one) => textMember(one, "id") === within)
  )
    return `${partLabel(result, service)} in ${nameOf(within ?? "")}`;
  const [, set, copy] = /^(set-\d+)\/(\d+)$/.exec(part) ?? [];
  if (set !== undefined && !hasPackets(result)) return `no. ${copy} of ${databaseWords(result, set)}`;
  const [place = "", ...rest] = part.split("/");
  const region = scenarioList(result, "regions").find((entry) => textMember(entry, "id") === place);
  if (region === undefined || rest.length === 0) return databaseWords(result, part);
  return `${ownWord(result, rest.join("/")) || rest.join("/")} in ${nameOf(place)}`;
}
