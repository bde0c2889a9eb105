import { ownerOf } from "../../result/component-id.ts";
import { actsOn, type ByTrait, byTrait, hasTrait, isFaultKind } from "../../result/fault-traits.ts";
import { faultKeysOf, scenarioList } from "../../result/resolved.ts";
import type { FaultWords, Incident, Result } from "../../result/result.ts";
import type { FaultHit } from "../../result/schema/fault-hit.ts";
import { hasPackets } from "../../result/steps.ts";
import { FAULT_NOUNS, kind } from "../../result/text/fault-nouns.ts";
import type { FaultKeys } from "../../result/text/fault-size.ts";
import { capitalised } from "../../result/text/message.ts";
import { conjugated, FAULT_CLAUSES, type Tense, unstatedSize } from "./fault-clauses.ts";
import { carrierLabel, partLabel, regionName, regionOfOnlySet } from "./words.ts";

type Portion = NonNullable<FaultHit["portion"]>;

const nounsOf = (kind: string): FaultWords | undefined => (isFaultKind(kind) ? FAULT_NOUNS[kind] : undefined);

/** The components of the faults that can slow a component down, make it fail, or both. */
const GRAY_COMPONENTS: ByTrait<string> = {
  "degrades setDatabase": "set",
  "degrades partner": "external service",
  "degrades servers": "service",
};

/** The state of a component that does not simply fail. */
function adjectiveOf({ frozen, silent, failures, slower, delay }: FaultKeys): string | undefined {
  if (frozen) return "frozen";
  if (silent === 1) return "silent";
  return (slower || delay) && !silent && !failures ? "slow" : undefined;
}

const grayAdjective = (keys: FaultKeys): string => adjectiveOf(keys) ?? "failing";

/** A queue goes on if only some of its consumers stop, or if they are only slow. */
function consumerWords(keys: FaultKeys): FaultWords {
  const state = adjectiveOf(keys) ?? "stopped";
  return keys.consumers === 1
    ? kind(`${state} consumer`, `${state} consumers`, `a consumer of * is ${state}`)
    : kind(`${state} consumers`, `groups of ${state} consumers`, `consumers of * are ${state}`);
}

/**
 * Words for a fault's kind; for an unknown kind, the fault's text.
 *
 * @param unit set if the fault hit only some servers or shards: "slow server" instead of "slow service"
 */
export function faultWords(
  { kind: id, text, words: own }: Pick<Incident, "kind" | "text" | "words">,
  keys: FaultKeys = {},
  unit?: Portion["unit"],
): FaultWords {
  const words = nounsOf(id) ?? own ?? kind(text, text, `*: ${text}`);
  if (keys.kind === "lockTable" && keys.work === undefined)
    return { ...words, happens: "all tables of * are locked" };
  if (keys.kind === "stopConsumers" && (keys.consumers || keys.slower || keys.frozen))
    return { ...words, ...consumerWords(keys) };
  const component = byTrait(GRAY_COMPONENTS, id);
  if (component === undefined) return words;
  const one = `${grayAdjective(keys)} ${unit ?? component}`;
  return { ...words, one, many: `${one}s` };
}

/** What a reader calls the fault that a budget refers to: its own name, or the words for its kind. */
export function calledFault(result: Result, name: string): string {
  const incident = result.incidents?.find(({ kind }) => kind === name);
  return incident === undefined ? (nounsOf(name)?.one ?? name) : faultWordsIn(result, incident).one;
}

/** The name by which budgets refer to a fault. */
export const faultId = ({ name, kind }: Incident): string => name || kind;

/** " in Frankfurt", if a fault hit a service in only one of several regions. */
function inRegionText(result: Result, incident: Incident): string {
  const { service, region, in: campus } = faultKeysOf(result, incident);
  return service && region && !campus && scenarioList(result, "regions").length > 1
    ? ` in ${regionName(result, String(region))}`
    : "";
}

/** Whether a fault was limited to some servers of its service, which an old release did not record. */
export function hasUnknownServers(result: Result, incident: Incident): boolean {
  if (!incident.hit.isInferred || !actsOn(incident, "servers")) return false;
  const keys = faultKeysOf(result, incident);
  return ["servers", "shards", "shard", "cell", "replica", "in"].some((key) => keys[key] !== undefined);
}

/** The part that a fault hit, or both sides of a split: "Shenzhen and Shanghai". */
function labelOf(result: Result, incident: Incident): string {
  const { between } = faultKeysOf(result, incident);
  if (Array.isArray(between)) return between.map((id) => regionName(result, id)).join(" and ");
  const some = hasUnknownServers(result, incident) && !statesServers(result, incident) ? "part of " : "";
  return (
    carrierLabel(result, incident.part, (name) => `“${name}”`) ??
    `${some}${partLabel(result, incident.part)}${inRegionText(result, incident)}`
  );
}

/** The clause of a loss already says which servers are down, but not which shards. */
function statesServers(result: Result, incident: Incident): boolean {
  const keys = faultKeysOf(result, incident);
  return hasTrait(incident, "stops servers") && Boolean(keys.servers || keys.replica || keys.in);
}

const portionOf = (result: Result, incident: Incident): Portion | undefined =>
  statesServers(result, incident) ? undefined : incident.hit.portion;

/** The words for a fault's kind, which tell a slow server from a slow service. */
export function faultWordsIn(result: Result, incident: Incident): FaultWords {
  const words = faultWords(incident, faultKeysOf(result, incident), portionOf(result, incident)?.unit);
  // The plural stays, because a group of faults may hit other replicas, too.
  return hasTrait(incident, "stops replica") && isOfPrimary(result, incident)
    ? { ...words, one: "crashed primary" }
    : words;
}

/** A fault as a noun: the fault “failover” by its own name, "the cut line", "the slow service data", "the slow server of data". */
export function culprit(result: Result, incident: Incident): string {
  const name = incident.name;
  if (name !== "") return `the fault “${name}”`;
  const { one, many } = faultWordsIn(result, incident);
  if (!hasTrait(incident, "degrades servers", "degrades partner")) return `the ${one}`;
  // The name of a service or partner says what it is.
  const label = partLabel(result, incident.part);
  const servers = portionOf(result, incident);
  if (servers !== undefined) return `the ${servers.count === 1 ? one : many} of ${label}`;
  return label.startsWith("the ")
    ? `the ${grayAdjective(faultKeysOf(result, incident))} ${label.slice(4)}`
    : `the ${one} ${label}`;
}

/** Whether a crashed copy of a database was its primary. The gala's readers know the copies by their names. */
export const isOfPrimary = (result: Result, incident: Incident): boolean =>
  !hasPackets(result) && incident.hit.primaries.includes(incident.part);

/** Whether a fault's number of servers applies to several regions. A database counts its instances across regions. */
const isInEachRegion = ({ hit }: Incident): boolean =>
  new Set(hit.shards.flatMap(({ region, instance }) => (instance === undefined ? region : []))).size > 1;

/** A clause of `FAULT_CLAUSES`, adapted to the system. */
function clauseFor(result: Result, incident: Incident): string {
  const { kind, part, text } = incident;
  const keys = faultKeysOf(result, incident);
  const owner = partLabel(result, ownerOf(part));
  if (isOfPrimary(result, incident))
    return `the primary of ${owner === "database" ? "the database" : owner} {crashes}`;
  const clause = isFaultKind(kind) ? FAULT_CLAUSES[kind](keys) : undefined;
  if (clause === undefined) return `*: ${text}`;
  if (hasTrait({ kind }, "stops servers") && keys.servers !== undefined && isInEachRegion(incident))
    return `${clause} in each of its regions`;
  return owner === "database" ? clause.replace("the database of *", "the *") : clause;
}

function filledClause(result: Result, incident: Incident, tense: Tense, subject: string): string {
  const isPlural = (portionOf(result, incident)?.count ?? 1) > 1;
  return conjugated(clauseFor(result, incident), tense, isPlural).replace("*", () => subject);
}

/** What a fault does, and how strongly. */
export interface FaultStatement {
  /** "queue wallet stops processing" */
  readonly what: string;
  /** The start of `what`, up to the component: "queue wallet". */
  readonly subject: string;
  /** "calls take 20 s longer"; empty for a fault without a size. */
  readonly size: string;
}

export function faultStatement(result: Result, incident: Incident): FaultStatement {
  const component = oneOfMany(result, incident);
  const [before = ""] = clauseFor(result, incident).split("*");
  return {
    what: filledClause(result, incident, "present", component),
    subject: `${before}${component}`,
    size: unstatedSize(faultKeysOf(result, incident)),
  };
}

/** What happened, after the fault's own name: "Fibre broken: the inter-region line sz-sh-main is cut". */
export function faultSentence(result: Result, incident: Incident): string {
  const { what } = faultStatement(result, incident);
  const name = incident.name;
  return capitalised(name === "" ? what : `${name}: ${what}`);
}

/** What happened, as a clause in the past tense: "data centre c was down". */
export function faultClause(result: Result, incident: Incident): string {
  const label = labelOf(result, incident);
  const { count: hit, unit } = portionOf(result, incident) ?? {};
  const servers = hit === 1 ? `${unit === "instance" ? "an" : "a"} ${unit}` : `${hit} ${unit}s`;
  return filledClause(result, incident, "past", hit === undefined ? label : `${servers} of ${label}`);
}

/** "1 slow server", "2 failing shards"; undefined if the fault hit the whole part. */
export function faultyServersText(result: Result, incident: Incident): string | undefined {
  const { count: hit } = portionOf(result, incident) ?? {};
  const { one, many } = faultWordsIn(result, incident);
  return hit === undefined ? undefined : `${hit} ${hit === 1 ? one : many}`;
}

/** The servers that a fault hit: "1 of 4 servers of node"; undefined if it hit the whole part. */
function serversHitText(result: Result, incident: Incident): string | undefined {
  const portion = portionOf(result, incident);
  return (
    portion &&
    `${portion.count} of ${portion.of} ${portion.unit}s of ${partLabel(result, incident.part)}${inRegionText(result, incident)}`
  );
}

/** The part that was hit, and how many of its kind there are: "set-07 (1 of 12 sets)", "1 of 9 shards of data". */
function oneOfMany(result: Result, incident: Incident): string {
  const { part } = incident;
  const sets = Object.keys(result.series.parts.sets ?? {});
  const name = labelOf(result, incident);
  const region = regionOfOnlySet(result, part);
  if (region !== undefined) return `${name} (the only set in ${region})`;
  if (sets.length > 1 && sets.includes(part)) return `${name} (1 of ${sets.length} sets)`;
  return serversHitText(result, incident) ?? name;
}
