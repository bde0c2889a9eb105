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

/**
 * The parts and links that a scenario describes with `requests`, `services`, `queues` and `partners`. Other systems have none.
 *
 * @param given the parsed YAML file, which may be incomplete or wrong, or the resolved scenario of a result
 */
export function systemOfScenario(given: unknown): SystemParts {
  const scenario = withWrittenServices(given);
  const parts = new Map<string, MapPart>();
  const links = new Map<string, MapLink>();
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
  const queues = memberOf(scenario, "queues");

  const link = (from: string, to: string, kind: MapLink["kind"], settings?: JsonRecord): void => {
    const id = callId(from, to);
    if (from === to || !parts.has(from) || !parts.has(to) || links.has(id)) return;
    links.set(id, { id, from, to, kind, ...(settings === undefined ? {} : { settings }) });
  };
  const call = (from: string, target: unknown, calls: JsonRecord): void => {
    const name = ownerOf(String(target));
    const to =
      [mapId("partners", name), mapId("databases", name)].find((id) => parts.has(id)) ??
      mapId("services", name);
    link(from, to, "call", memberOf(calls, name));
  };
  const publish = (from: string, queue: unknown): void => {
    const name = String(queue);
    const id = mapId("queues", name);
    // Each scenario has queues by default. Only those that get messages are parts of the system.
    if (!parts.has(id)) parts.set(id, { id, kind: "queue", name, settings: memberOf(queues, name) });
    link(from, id, "publish");
  };
  /** Follows the work of a request or a service, which may contain lists of further work. */
  const follow = (from: string, work: unknown, calls: JsonRecord): void => {
    if (Array.isArray(work)) for (const step of work) follow(from, step, calls);
    if (!isJsonRecord(work)) return;
    for (const [verb, value] of Object.entries(work)) {
      if (verb === "call") call(from, value, calls);
      else if (verb === "publish") publish(from, value);
      else if (STORAGE_WORK.has(verb)) {
        if (!parts.has(BUILT_IN_DATABASE))
          parts.set(BUILT_IN_DATABASE, { id: BUILT_IN_DATABASE, kind: "database", name: "database" });
        link(from, BUILT_IN_DATABASE, "storage");
      } else follow(from, value, calls);
    }
  };
  for (const [name, { does }] of entriesOf(scenario, "requests")) follow(mapId("requests", name), does, {});
  for (const [name, service] of entriesOf(scenario, "services")) {
    const from = mapId("services", name);
    const calls = memberOf(service, "calls");
    // A service has a list of work, or a list for each kind of call.
    follow(from, isJsonRecord(service.does) ? Object.values(service.does) : service.does, calls);
    for (const [, { whenFailed }] of entriesOf(service, "calls")) follow(from, whenFailed, calls);
  }
  for (const [name, { calls }] of entriesOf(scenario, "queues"))
    if (calls !== undefined) call(mapId("queues", name), calls, {});
  const words = memberOf(scenario, "words");
  for (const [id, part] of parts) {
    const label = words[part.name];
    if (typeof label === "string") parts.set(id, { ...part, label });
  }
  return { parts, links };
}

/** The parts and links of a simulated system: its services, and the places in which they are. */
export const systemOfResult = (result: SimulatedPlaces): SystemParts =>
  withPlaces(systemOfScenario(result.scenario.resolved), result);
