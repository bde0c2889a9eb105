import { callId, mapId } from "../../../../result/component-id.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { KEYS_OF_POOL } from "../../../../scenario/parts/services.ts";
import { addCache } from "../changes/add-part.ts";
import { DATABASE_CALL, NEW_CACHE } from "../changes/blueprints.ts";
import {
  cachedFor,
  connect,
  disconnect,
  isWrite,
  needsOf,
  type PartPath,
  partPath,
  rarestFirst,
  removeCache,
  setCached,
  setNeed,
} from "../changes/calls.ts";
import { addFirstWrite, queriesIn, setWrites } from "../changes/databases.ts";
import { goWithout } from "../changes/fixes.ts";
import type { ValidDraft } from "../draft.ts";
import { type Action, checkbox, type Field, removal } from "../fields/controls.ts";
import { fieldAt, fieldsAt, writeKey } from "../fields/schema-fields.ts";
import { allKeys, type Panel, type Section } from "./panel.ts";

const CALLED = ["services", "databases", "partners"];
/** The sections whose parts a part can call or fill. */
const TARGETS: Readonly<Record<string, readonly string[]>> = {
  requests: [...CALLED, "queues"],
  services: [...CALLED, "queues"],
  queues: CALLED,
};

/** Draws an arrow between two parts of the map. */
export const connection = ({ system }: ValidDraft, from: string, to: string): Action => ({
  edit(file) {
    const caller = partPath(from);
    const called = partPath(to);
    if (
      !TARGETS[caller[0]]?.includes(called[0]) ||
      [caller, called].some((part) => file.value(part) === undefined)
    )
      throw new InputError("Arrows lead from users, services and queues to the components that they call.");
    if (system.links.has(callId(from, to))) throw new InputError("These components are already connected.");
    connect(file, caller, called);
    if (caller[0] === "services" && file.keys(...called, "writes").length > 0)
      addFirstWrite(file, caller[1], called[1]);
  },
});

/** The calls of a part, and a menu that adds one. */
export function callsSection(draft: ValidDraft, path: PartPath): Section {
  const id = mapId(...path);
  const { file, system } = draft;
  const others = (TARGETS[path[0]] ?? [])
    .flatMap((section) => file.keys(section).map((name) => ({ name, to: mapId(section, name) })))
    .filter(({ to }) => to !== id && system.parts.has(to) && !system.links.has(callId(id, to)));
  const menu: Field = {
    label: "New call to",
    value: "",
    options: ["", ...others.map(({ name }) => name)],
    enter: (text) => connection(draft, id, others.find(({ name }) => name === text)?.to ?? ""),
  };
  const links = [...system.links.values()].filter(({ from }) => from === id);
  return {
    title: "Calls",
    fields: others.length > 0 ? [menu] : [],
    buttons: links.map((link) => ({ label: `→ ${partPath(link.to)[1]}`, opens: link.id })),
  };
}

/** For each service that calls a part: the kinds of request for which it does, and for a database how. @param only one of these services */
export function needsSections(draft: ValidDraft, to: PartPath, only?: string): Section[] {
  const { file, system } = draft;
  const callers = file
    .keys("services")
    .filter(
      (name) => name === (only ?? name) && system.links.has(callId(mapId("services", name), mapId(...to))),
    );
  return callers.flatMap((service) => [
    {
      title: `${service} needs it for`,
      fields: needsOf(file, service, to[1]).map(({ request, isNeeded }) =>
        checkbox(request, isNeeded, (isOn) => removal((file) => setNeed(file, service, to, request, isOn))),
      ),
    },
    {
      title: `Queries of ${service}`,
      fields: to[0] === "databases" ? queryFields(draft, service, to[1]) : [],
    },
  ]);
}

function queryFields(draft: ValidDraft, service: string, database: string): Field[] {
  const { file } = draft;
  const does = ["services", service, "does"];
  const reads = queriesIn(file, does, database).filter(({ step }) => !isWrite(file, step));
  const source = reads.slice(0, 1).map(({ step, path }) =>
    fieldAt(draft, [...path, "from"], "Reads from", {
      value: step.from ?? "primary",
      write(file, value) {
        for (const read of reads) writeKey(file, draft, [...read.path, "from"], value);
      },
    }),
  );
  if (["reads", "writes"].some((kind) => file.keys("databases", database, kind).length === 0)) return source;
  const requests = rarestFirst(file, service, database);
  const writes = (requests.length === 0 ? [undefined] : requests).map((request) => {
    const work = request !== undefined && file.keys(...does).includes(request) ? [...does, request] : does;
    const isWriting = queriesIn(file, work, database).some(({ step }) => isWrite(file, step));
    return checkbox(request === undefined ? "Writes" : `Writes for ${request}`, isWriting, (isOn) => ({
      edit: (file) => setWrites(file, service, database, request, isOn),
    }));
  });
  return [...source, ...writes];
}

/** The panel of an arrow. */
export function callPanel(draft: ValidDraft, id: string): Panel | undefined {
  const link = draft.system.links.get(id);
  if (link === undefined) return undefined;
  const from = partPath(link.from);
  const to = partPath(link.to);
  const isOfService = from[0] === "services";
  return {
    name: `${from[1]} → ${to[1]}`,
    kind: link.kind === "publish" ? "Messages" : "Calls",
    path: isOfService ? [...from, "calls", to[1]] : from,
    remove:
      link.kind === "call" || link.kind === "publish"
        ? removal((file) => disconnect(file, from, to))
        : undefined,
    sections: isOfService
      ? [
          ...(link.kind === "call" ? termsSections(draft, from[1], to) : []),
          ...needsSections(draft, to, from[1]),
        ]
      : [],
  };
}

/** The caller's settings for a call. */
function termsSections(draft: ValidDraft, service: string, to: PartPath): Section[] {
  const [, target] = to;
  const path = ["services", service, "calls", target];
  const written = (key: string) => draft.file.value([...path, key]);
  const hasCache = written("cache") !== undefined;
  const terms = [
    ...fieldsAt(draft, path, { timeout: "Timeout", retries: "Retries" }, DATABASE_CALL),
    fieldAt(draft, [...path, "pool"], "Concurrent calls per server", {
      guess: DATABASE_CALL.pool,
      write(file, pool) {
        writeKey(file, draft, [...path, "pool"], pool);
        if (pool === undefined)
          for (const key of KEYS_OF_POOL) writeKey(file, draft, [...path, key], undefined);
        else writeKey(file, draft, [...path, "whenFull"], written("whenFull") ?? DATABASE_CALL.whenFull);
      },
    }),
    ...(written("pool") === undefined ? [] : fieldsAt(draft, path, { whenFull: "Further calls" })),
    checkbox("Circuit breaker", written("breaker") !== undefined, (isOn) => ({
      edit: (file) => writeKey(file, draft, [...path, "breaker"], isOn ? {} : undefined),
    })),
    checkbox("Respond without it if it fails", (written("whenFailed") ?? "fail") !== "fail", (isOn) => ({
      edit: (file) => (isOn ? goWithout(file, [service], target) : file.remove([...path, "whenFailed"])),
    })),
    checkbox("Cache", hasCache, (isOn) =>
      removal((file) => (isOn ? addCache(file, service, to) : removeCache(file, service, target))),
    ),
  ];
  const cache = () => [
    ...fieldsAt(draft, [...path, "cache"], { hit: "Hit rate", entries: "Entries" }, NEW_CACHE),
    ...cachedFor(draft.file, service, target).map(({ request, isCached }) =>
      checkbox(`Serves ${request}`, isCached, (isOn) => ({
        edit: (file) => setCached(file, service, target, request, isOn),
      })),
    ),
  ];
  return [
    { title: "Settings", fields: terms },
    { title: "Cache", fields: hasCache ? cache() : [] },
    allKeys(draft, path),
  ];
}
