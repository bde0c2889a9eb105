import { greatest, least, max } from "d3-array";
import type { SystemParts } from "../../../../report/map/parts.ts";
import { isMemberOf, mapId, memberId } from "../../../../result/component-id.ts";
import { isJsonRecord } from "../../../../result/resolved.ts";
import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { perSecond } from "../fields/typed-values.ts";
import {
  BLUEPRINTS,
  NEW_CACHE,
  NEW_CONSUMERS,
  NEW_NAMES,
  NEW_RATE,
  type NewPart,
  SECTION_OF,
} from "./blueprints.ts";
import { connect, type PartPath, partPath, rarestFirst, setNeed } from "./calls.ts";
import { addFirstWrite } from "./databases.ts";
import { freeName } from "./names.ts";

/**
 * Adds a part, and connects it as people mean it.
 *
 * @param home the service that uses the part, or that new users call; undefined if there is no service yet
 */
export function addPart(file: EditedText, kind: NewPart, name: string, home: string | undefined): void {
  if (kind === "users") addUsers(file, name, home);
  else addUsedPart(file, kind, name, home);
}

function addUsedPart(
  file: EditedText,
  kind: Exclude<NewPart, "users">,
  name: string,
  home: string | undefined,
): void {
  const part: PartPath = [SECTION_OF[kind], name];
  const regions = file.value(["regions"]);
  const servers = Math.max(2, Array.isArray(regions) ? regions.length : 0);
  const consumers = Math.min(
    NEW_CONSUMERS,
    max(file.keys("queues"), (queue) => consumersOf(file, queue)) ?? NEW_CONSUMERS,
  );
  file.set(part, {
    ...BLUEPRINTS[kind],
    ...(kind === "service" && { servers }),
    ...(kind === "queue" && { consumers }),
  });
  if (home !== undefined) connect(file, ["services", home], part);
  else if (kind === "service") connectFirst(file, name);
  if (home !== undefined && kind === "database") addFirstWrite(file, home, name);
  // Queues and partners are mostly for the rarest requests: orders, not page views.
  if (home === undefined || (kind !== "queue" && kind !== "partner")) return;
  const [, ...others] = rarestFirst(file, home, name);
  for (const request of others) setNeed(file, home, part, request, false);
}

const consumersOf = (file: EditedText, queue: string): number =>
  Number(file.value(["queues", queue, "consumers"]));

/** New users send no more requests than the busiest type of the file does steadily. */
function newRate(file: EditedText): unknown {
  const rates = file
    .keys("traffic")
    .map((request) => file.value(["traffic", request, "background", 0, "rate"]))
    .filter((rate) => rate !== undefined && perSecond(rate) > 0);
  return least([NEW_RATE, greatest(rates, perSecond)], perSecond);
}

function addUsers(file: EditedText, name: string, home: string | undefined): void {
  file.set(["traffic", name], { background: [{ rate: newRate(file) }] });
  const step = home === undefined ? { logic: "1ms" } : { call: ownWork(file, home, name) };
  file.set(["requests", name], { does: [step] });
}

/** A service with work for each kind of request gets work for the new kind: a copy of the first. */
function ownWork(file: EditedText, service: string, request: string): string {
  const path = ["services", service, "does"];
  const [first] = file.keys(...path);
  if (first === undefined) return service;
  if (file.value([...path, request]) === undefined)
    file.set([...path, request], file.value([...path, first]));
  return memberId(service, request);
}

/** The first service answers all users that there are, and uses all other parts, in whatever order people add them. */
function connectFirst(file: EditedText, service: string): void {
  const named = (section: string): PartPath[] =>
    file.keys(section).flatMap((name) => (isSetting(file, section, name) ? [] : [[section, name]]));
  for (const users of named("requests")) connect(file, users, ["services", service]);
  for (const part of ["services", "databases", "queues", "partners"].flatMap(named))
    if (part[1] !== service) connect(file, ["services", service], part);
}

/** `queues` has settings of all queues, too. */
const isSetting = (file: EditedText, section: string, name: string): boolean =>
  section === "queues" && (name === "reconciliation" || !isJsonRecord(file.value([section, name])));

/** The service to which a new part belongs: the chosen one, or the one next to the chosen part; else the first that users call. */
export function homeOf({ parts, links }: SystemParts, chosen: string | undefined): string | undefined {
  const all = [...links.values()];
  const link = chosen === undefined ? undefined : links.get(chosen);
  const near =
    link === undefined
      ? all.flatMap(({ from, to }) => (to === chosen ? [from] : from === chosen ? [to] : []))
      : [link.from, link.to];
  const called = all.filter(({ from }) => isMemberOf(from, "requests")).map(({ to }) => to);
  const id = [chosen ?? "", ...near, ...called, ...parts.keys()].find(
    (part) => parts.get(part)?.kind === "service",
  );
  return id === undefined ? undefined : partPath(id)[1];
}

/** The call that gets a new cache: the chosen one, or that to the service's database. Without a database there is nothing to keep copies of, so it gets one. */
export function callToCache(
  file: EditedText,
  { parts, links }: SystemParts,
  home: string,
  chosen: string | undefined,
): PartPath {
  const own = [...links.values()].filter(
    ({ kind, from }) => kind === "call" && from === mapId("services", home),
  );
  const call =
    own.find(({ id, to }) => id === chosen || to === chosen) ??
    own.find(({ to }) => parts.get(to)?.kind === "database");
  return call === undefined ? ["databases", freeName(file, NEW_NAMES.database)] : partPath(call.to);
}

export function addCache(file: EditedText, service: string, to: PartPath): void {
  if (file.value(to) === undefined) addPart(file, "database", to[1], service);
  const path = ["services", service, "calls", to[1], "cache"];
  if (file.value(path) === undefined) file.set(path, NEW_CACHE);
}
