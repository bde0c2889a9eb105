import { isMemberOf, ownerOf, splitCall } from "../../result/component-id.ts";
import { type ByTrait, byTrait, hasTrait, isFaultKind } from "../../result/fault-traits.ts";
import { kind, OLDER } from "../../result/json/older-fault-words.ts";
import { ownFaultName } from "../../result/json/older-members.ts";
import { type JsonRecord, scenarioList, scenarioValue, shardsIn, textMember } from "../../result/resolved.ts";
import type { FaultWords, Incident, Result } from "../../result/result.ts";
import { serversOf } from "../../result/servers.ts";
import { hasPackets } from "../../result/steps.ts";
import type { FaultKeys } from "../../result/text/fault-size.ts";
import { capitalised } from "../../result/text/message.ts";
import { conjugated, FAULT_CLAUSES, type Tense, unstatedSize } from "./fault-clauses.ts";
import { carrierLabel, partLabel, regionName, regionOfOnlySet, shardWord } from "./words.ts";

const older = (kind: string): FaultWords | undefined =>
  Object.hasOwn(OLDER, kind) ? OLDER[kind as keyof typeof OLDER] : undefined;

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
  unit?: "server" | "shard" | "set",
): FaultWords {
  const words = older(id) ?? own ?? kind(text, text, `*: ${text}`);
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
  return incident === undefined ? (older(name)?.one ?? name) : faultWordsIn(result, incident).one;
}

/** The name by which budgets refer to a fault. */
export const faultId = (result: Result, incident: Incident): string =>
  ownFaultName(result, incident) || incident.kind;

/** The scenario's entries for an incident: several if they hit the part at the same time. */
export const faultsOf = (result: Result, { kind, part, atMs }: Incident): JsonRecord[] =>
  scenarioList(result, "faults").filter(
    (fault) =>
      textMember(fault, "kind") === kind &&
      fault.at === atMs &&
      splitCall(part).every((end) => Object.values(fault).includes(end)),
  );

const keysOf = (result: Result, incident: Incident): FaultKeys =>
  faultsOf(result, incident).find(({ off }) => !off) ?? {};

/** " in Frankfurt", if a fault hit a service in only one of several regions. */
export function inRegionText(result: Result, incident: Incident): string {
  const [region, ...others] = new Set(faultsOf(result, incident).map((fault) => textMember(fault, "region")));
  const isOfService = scenarioValue(result, "services", incident.part) !== undefined;
  return region && others.length === 0 && isOfService && scenarioList(result, "regions").length > 1
    ? ` in ${regionName(result, region)}`
    : "";
}

/** The part that a fault hit, or both sides of a split: "Shenzhen and Shanghai". */
function labelOf(result: Result, incident: Incident): string {
  const { kind, part, atMs } = incident;
  const sides = scenarioList(result, "faults").flatMap(({ kind: other, at, between }) =>
    other === kind && at === atMs && Array.isArray(between) && between.join("-") === part
      ? between.map(String)
      : [],
  );
  return sides.length === 2
    ? sides.map((id) => regionName(result, id)).join(" and ")
    : (carrierLabel(result, part, (name) => `“${name}”`) ??
        `${partLabel(result, part)}${inRegionText(result, incident)}`);
}

/** How many servers or shards of a service a fault hit, and of how many if neither scaling nor an action changes that; undefined if it hit the whole service. */
function serversHit(
  result: Result,
  incident: Incident,
): { hit: number; of?: number; unit: "server" | "shard" | "set" } | undefined {
  // The text of a loss has its number of servers, but not of shards.
  const isOfShards = hasTrait(incident, "stops servers") && !keysOf(result, incident).servers;
  const faults = hasTrait(incident, "degrades servers") || isOfShards ? faultsOf(result, incident) : [];
  const hasNumber = (key: string) =>
    faults.length > 0 && faults.every((fault) => typeof fault[key] === "number");
  if (!hasNumber("servers")) {
    const named = new Set(faults.map(({ shard, cell }) => shard ?? cell));
    const hit = named.has(undefined) ? Math.max(...faults.map(({ shards }) => Number(shards))) : named.size;
    const of = shardsIn(result, incident.part);
    return hit > 0 && hit < of ? { hit, of, unit: shardWord(result, incident.part) } : undefined;
  }
  const { count: of, places, isDefault, scaling } = serversOf(result, incident.part);
  const regions = places.length > 0 ? places : scenarioList(result, "regions");
  // A fault hits this number in each region.
  const hit = Math.max(
    ...faults.map(({ servers, region }) => Number(servers) * (region === undefined ? regions.length : 1)),
  );
  const isResized = scenarioList(result, "actions").some(
    ({ set, off }) => off !== true && set === `services.${incident.part}.servers`,
  );
  if (isDefault || places.length > 1 || isResized || scaling !== undefined) return { hit, unit: "server" };
  return hit < of ? { hit, of, unit: "server" } : undefined;
}

/** The words for a fault's kind, which tell a slow server from a slow service. */
export function faultWordsIn(result: Result, incident: Incident): FaultWords {
  return faultWords(incident, keysOf(result, incident), serversHit(result, incident)?.unit);
}

/** A fault as a noun: the fault “failover” by its own name, "the cut line", "the slow service data", "the slow server of data". */
export function culprit(result: Result, incident: Incident): string {
  const name = ownFaultName(result, incident);
  if (name !== "") return `the fault “${name}”`;
  const { one, many } = faultWordsIn(result, incident);
  if (!hasTrait(incident, "degrades servers", "degrades partner")) return `the ${one}`;
  // The name of a service or partner says what it is.
  const label = partLabel(result, incident.part);
  const servers = serversHit(result, incident);
  if (servers !== undefined) return `the ${servers.hit === 1 ? one : many} of ${label}`;
  return label.startsWith("the ")
    ? `the ${grayAdjective(keysOf(result, incident))} ${label.slice(4)}`
    : `the ${one} ${label}`;
}

/** Whether a failover began when a copy of a database crashed. The gala's readers know the copies by their names. */
export const isOfPrimary = (result: Result, { kind, part, atMs }: Incident): boolean =>
  hasTrait({ kind }, "stops replica") &&
  !hasPackets(result) &&
  result.timeline.some((one) => one.kind === "failover" && one.atMs === atMs && isMemberOf(part, one.part));

/** Whether a fault's number of servers applies to several regions. A database counts its instances across regions. */
const isInEachRegion = (result: Result, incident: Incident): boolean =>
  keysOf(result, incident).region === undefined &&
  scenarioList(result, "regions").length > 1 &&
  scenarioValue(result, "databases", incident.part) === undefined;

/** The scenario's entry for an incident. Faults of one kind that hit a component together are in the order of their incidents. */
function entryOf(result: Result, incident: Incident): JsonRecord {
  const { kind, part, atMs } = incident;
  const ofPart = faultsOf(result, incident);
  // The name of a component, such as "all sets", need not be among the keys of its fault.
  const entries =
    ofPart.length > 0
      ? ofPart
      : scenarioList(result, "faults").filter((fault) => fault.kind === kind && fault.at === atMs);
  const active = entries.filter(({ off }) => !off);
  const together = (result.incidents ?? []).filter(
    (other) => other.kind === kind && other.atMs === atMs && (ofPart.length === 0 || other.part === part),
  );
  return active[together.indexOf(incident)] ?? active[0] ?? {};
}

/** A clause of `FAULT_CLAUSES`, adapted to the system. */
function clauseFor(result: Result, incident: Incident): string {
  const { kind, part, text } = incident;
  const keys = entryOf(result, incident);
  const owner = partLabel(result, ownerOf(part));
  if (isOfPrimary(result, incident))
    return `the primary of ${owner === "database" ? "the database" : owner} {crashes}`;
  const clause = isFaultKind(kind) ? FAULT_CLAUSES[kind](keys) : undefined;
  if (clause === undefined) return `*: ${text}`;
  if (hasTrait({ kind }, "stops servers") && keys.servers !== undefined && isInEachRegion(result, incident))
    return `${clause} in each of its regions`;
  return owner === "database" ? clause.replace("the database of *", "the *") : clause;
}

function filledClause(result: Result, incident: Incident, tense: Tense, subject: string): string {
  const isPlural = (serversHit(result, incident)?.hit ?? 1) > 1;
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
    size: unstatedSize(entryOf(result, incident)),
  };
}

/** What happened, after the fault's own name: "Fibre broken: the inter-region line sz-sh-main is cut". */
export function faultSentence(result: Result, incident: Incident): string {
  const { what } = faultStatement(result, incident);
  const name = ownFaultName(result, incident);
  return capitalised(name === "" ? what : `${name}: ${what}`);
}

/** What happened, as a clause in the past tense: "data centre c was down". */
export function faultClause(result: Result, incident: Incident): string {
  const label = labelOf(result, incident);
  const { hit, unit } = serversHit(result, incident) ?? {};
  const servers = hit === 1 ? `a ${unit}` : `${hit} ${unit}s`;
  return filledClause(result, incident, "past", hit === undefined ? label : `${servers} of ${label}`);
}

/** "1 slow server", "2 failing shards"; undefined if the fault hit the whole part. */
export function faultyServersText(result: Result, incident: Incident): string | undefined {
  const { hit } = serversHit(result, incident) ?? {};
  const { one, many } = faultWordsIn(result, incident);
  return hit === undefined ? undefined : `${hit} ${hit === 1 ? one : many}`;
}

/** The servers that a fault hit: "1 of 4 servers of node"; undefined if it hit the whole part. */
export function serversHitText(result: Result, incident: Incident): string | undefined {
  const { hit, of, unit } = serversHit(result, incident) ?? {};
  if (hit === undefined) return undefined;
  const servers = (of ?? hit) === 1 ? unit : `${unit}s`;
  return `${hit}${of === undefined ? "" : ` of ${of}`} ${servers} of ${partLabel(result, incident.part)}`;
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
