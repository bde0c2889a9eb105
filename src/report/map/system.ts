import { callId, mapId, ownerOf } from "../../result/component-id.ts";
import { isDatabaseName } from "../../result/database-name.ts";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import {
  BUILT_IN_DATABASE,
  type MapLink,
  type MapPart,
  type MapPartKind,
  type SystemParts,
} from "./parts.ts";
import { type SimulatedPlaces, withPlaces } from "./places.ts";

export { withPlaces };

const STORAGE_WORK = new Set(["read", "write", "take", "keep"]);

const memberOf = (record: unknown, name: string): JsonRecord => {
  const value = isJsonRecord(record) && Object.hasOwn(record, name) ? record[name] : undefined;
  return isJsonRecord(value) ? value : {};
};
const entriesOf = (record: unknown, name: string): [string, JsonRecord][] =>
  Object.entries(memberOf(record, name)).flatMap(([key, value]) =>
    isJsonRecord(value) ? [[key, value]] : [],
  );

/** A service is what its key `is` says; else a database if it has a limit that only databases have, or the name of a database. */
const serviceKind = (name: string, { is, maxConnections }: JsonRecord): MapPartKind =>
  kindIn(is) ?? (maxConnections !== undefined || isDatabaseName(name) ? "database" : "service");

const kindIn = (is: unknown): MapPartKind | undefined =>
  (["service", "database", "queue"] as const).find((kind) => kind === is);

/** A system while it is read, with its parts and links by their ids. */
interface Draft {
  readonly parts: Map<string, MapPart>;
  readonly links: Map<string, MapLink>;
  /** The settings of all queues, including those that get no messages. */
  readonly queues: JsonRecord;
}

/** A part that does work, and the settings of its calls by the name of the called part. */
interface Caller {
  readonly id: string;
  readonly calls: JsonRecord;
}

/**
 * The parts and links that a scenario describes with `requests`, `services`, `queues` and `partners`. Other systems have none.
 *
 * @param given the parsed YAML file, which may be incomplete or wrong, or the resolved scenario of a result
 */
export function systemOfScenario(given: unknown): SystemParts {
  const scenario = withWrittenServices(given);
  const draft: Draft = {
    parts: declaredParts(scenario),
    links: new Map(),
    queues: memberOf(scenario, "queues"),
  };
  for (const [name, { does }] of entriesOf(scenario, "requests"))
    addWork(draft, { id: mapId("requests", name), calls: {} }, does);
  for (const [name, service] of entriesOf(scenario, "services")) {
    const caller = { id: mapId("services", name), calls: memberOf(service, "calls") };
    // A service has a list of work, or a list for each kind of call.
    addWork(draft, caller, isJsonRecord(service.does) ? Object.values(service.does) : service.does);
    for (const [, { whenFailed }] of entriesOf(service, "calls")) addWork(draft, caller, whenFailed);
  }
  for (const [name, { calls }] of entriesOf(scenario, "queues"))
    if (calls !== undefined) addCall(draft, { id: mapId("queues", name), calls: {} }, String(calls));

  const { parts, links } = draft;
  const words = memberOf(scenario, "words");
  for (const [id, part] of parts) {
    const label = words[part.name];
    if (typeof label === "string") parts.set(id, { ...part, label });
  }
  return { parts, links };
}

/** The parts that are shown even if nothing calls them. */
function declaredParts(scenario: unknown): Map<string, MapPart> {
  const parts = new Map<string, MapPart>();
  const add = (family: string, kindOf: (name: string, settings: JsonRecord) => MapPartKind): void => {
    for (const [name, settings] of entriesOf(scenario, family)) {
      const id = mapId(family, name);
      parts.set(id, { id, kind: kindOf(name, settings), name, settings });
    }
  };
  add("requests", () => "users");
  add("services", serviceKind);
  add("databases", () => "database");
  add("partners", (_, { is }) => kindIn(is) ?? "partner");
  return parts;
}

/** Adds a link for each step that calls, publishes or stores something. Steps may contain lists of further steps. */
function addWork(draft: Draft, caller: Caller, work: unknown): void {
  if (Array.isArray(work)) for (const step of work) addWork(draft, caller, step);
  if (!isJsonRecord(work)) return;
  for (const [verb, value] of Object.entries(work)) {
    if (verb === "call") addCall(draft, caller, String(value));
    else if (verb === "publish") addPublishing(draft, caller.id, String(value));
    else if (STORAGE_WORK.has(verb)) addStorage(draft, caller.id);
    else addWork(draft, caller, value);
  }
}

function addCall(draft: Draft, caller: Caller, called: string): void {
  const name = ownerOf(called);
  const to =
    [mapId("partners", name), mapId("databases", name)].find((id) => draft.parts.has(id)) ??
    mapId("services", name);
  addLink(draft, { from: caller.id, to, kind: "call", settings: memberOf(caller.calls, name) });
}

/** Each scenario has queues by default. Only those that get messages become parts of the system. */
function addPublishing(draft: Draft, from: string, name: string): void {
  const id = mapId("queues", name);
  if (!draft.parts.has(id))
    draft.parts.set(id, { id, kind: "queue", name, settings: memberOf(draft.queues, name) });
  addLink(draft, { from, to: id, kind: "publish" });
}

function addStorage(draft: Draft, from: string): void {
  const id = BUILT_IN_DATABASE;
  if (!draft.parts.has(id)) draft.parts.set(id, { id, kind: "database", name: "database" });
  addLink(draft, { from, to: id, kind: "storage" });
}

/** Adds a link once, if it connects two different parts that exist. */
function addLink({ parts, links }: Draft, link: Omit<MapLink, "id">): void {
  const { from, to } = link;
  const id = callId(from, to);
  if (from !== to && parts.has(from) && parts.has(to) && !links.has(id)) links.set(id, { id, ...link });
}

/** The parts and links of a simulated system: its services, and the places in which they are. */
export const systemOfResult = (result: SimulatedPlaces): SystemParts =>
  withPlaces(systemOfScenario(result.scenario.resolved), result);
