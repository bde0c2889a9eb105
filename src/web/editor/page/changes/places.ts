import { sum } from "d3-array";
import { mapId } from "../../../../result/component-id.ts";
import { type EditedText, memberOf, type Path } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { idcIds } from "../../../../scenario/names.ts";
import type { ServerCounts } from "../../../../scenario/parts/access.ts";
import { campusesOfCache } from "../../../../scenario/places/locations.ts";
import type { Draft, ValidDraft } from "../draft.ts";
import { NEW_FAILOVER, NEW_LINE } from "./blueprints.ts";
import { removeReplica } from "./databases.ts";
import { freeName } from "./names.ts";
import { serversByPlace, setServers } from "./servers.ts";
import { addListedSet, hasSetPerRegion, keepSetsInPlace } from "./sets.ts";

/** Writes out a list that the file has by default, so that one of its elements can change. */
export function writeList(file: EditedText, draft: Draft, path: Path): void {
  const list = draft.presetAt(path);
  if (file.value(path) === undefined && Array.isArray(list) && list.length > 0) file.set(path, list);
}

/** Default lines are named after their regions, so both are written out before either changes. */
export function writePlaces(file: EditedText, draft: ValidDraft): void {
  for (const key of ["regions", "lines"]) writeList(file, draft, [key]);
}

/** Shares of users are rounded to hundredths of a percent. */
const WHOLE = 10_000;

/** Divides all users among the regions, in proportion to their weights. */
function divideUsers(file: EditedText, weights: readonly number[]): void {
  const upTo = (end: number) =>
    Math.round(
      WHOLE * (sum(weights) === 0 ? end / weights.length : sum(weights.slice(0, end)) / sum(weights)),
    );
  for (const i of weights.keys())
    file.set(["regions", i, "users"], `${(100 * (upTo(i + 1) - upTo(i))) / WHOLE}%`);
}

/** Gives a region a share of the users. The other regions divide the rest. */
export function setUsers(file: EditedText, draft: ValidDraft, region: number, share: number): void {
  const { regions } = draft.scenario;
  const others = sum(regions.toSpliced(region, 1), ({ users }) => users);
  const weights = regions.map(
    ({ users }) => (1 - share) * (others === 0 ? 1 / (regions.length - 1) : users / others),
  );
  writePlaces(file, draft);
  divideUsers(file, weights.with(region, share));
}

/** Adds a data centre to a region. Sets stay where they are. */
export function addZone(file: EditedText, draft: ValidDraft, region: number, zone: string): void {
  const { scenario } = draft;
  const regions = scenario.regions.map((spec, i) =>
    i === region ? { ...spec, campuses: [...spec.campuses, zone] } : spec,
  );
  writePlaces(file, draft);
  file.add(["regions", region, "campuses"], zone);
  keepSetsInPlace(file, scenario, { ...scenario, regions });
}

/** Adds a region with one zone, its share of the users, lines to all others, a set, and a copy of each service. Databases and other sets stay where they are. */
export function addRegion(file: EditedText, draft: ValidDraft, id: string): void {
  const { scenario, system } = draft;
  const { regions, access } = scenario;
  writePlaces(file, draft);
  const zone = freeName(file, `${id}-1`);
  file.add(["regions"], { id, users: "0%", campuses: [zone] });
  divideUsers(file, [...regions.map(({ users }) => users), 1 / regions.length]);
  const bandwidth = file.value(["lines", 0, "bandwidth"]) ?? NEW_LINE.bandwidth;
  for (const other of regions)
    addLine(file, freeName(file, `${other.id}-${id}`), [other.id, id], { ...NEW_LINE, bandwidth });
  if (regions.length === 1 && file.value(["access", "elsewhere"]) === undefined)
    file.set(["access", "elsewhere"], NEW_FAILOVER.users);
  if (typeof access.servers === "object")
    file.set(["access", "servers", id], Math.max(...Object.values(access.servers)));
  if (!hasSetPerRegion(file, scenario)) addListedSet(file, scenario, id, zone);
  for (const name of file.keys("services")) {
    if (scenario.services?.[name]?.shards === "sets") continue;
    const isDatabase = system.parts.get(mapId("services", name))?.kind === "database";
    setServers(
      file,
      scenario,
      name,
      id,
      isDatabase ? 0 : Math.max(...serversByPlace(scenario, name).values()),
    );
  }
}

/** Adds a line. If the two regions have a line already, the new one is its backup. */
export function addLine(
  file: EditedText,
  id: string,
  between: readonly string[],
  size: Record<keyof typeof NEW_LINE, unknown>,
): void {
  file.add(["lines"], { id, between, ...size });
  if (file.value(["routes"]) === undefined) return;
  const route = file
    .items("routes")
    .findIndex((_, i) => between.every((end) => file.items("routes", i, "between").includes(end)));
  if (route < 0) file.add(["routes"], { id, between, lines: [id] });
  else file.add(["routes", route, "lines"], id);
}

export function removeLine(file: EditedText, draft: ValidDraft, id: string): void {
  writePlaces(file, draft);
  removeItems(file, ["lines"], (line) => memberOf(line, "id") === id);
  for (const i of file.items("routes").keys())
    removeItems(file, ["routes", i, "lines"], (line) => line === id);
}

export function removeRegion(file: EditedText, draft: ValidDraft, region: number): void {
  const { regions } = draft.scenario;
  const { id = "", campuses = [] } = regions[region] ?? {};
  const others = regions.toSpliced(region, 1);
  const [heir] = others;
  if (heir === undefined) throw new InputError("A system needs a region.");
  writePlaces(file, draft);
  vacate(file, draft, [id, ...campuses], heir.id);
  file.remove(["regions", region]);
  divideUsers(
    file,
    others.map(({ users }) => users),
  );
  for (const [i, { orders }] of others.entries()) if (orders === id) file.remove(["regions", i, "orders"]);
  for (const key of ["lines", "routes"])
    removeItems(file, [key], (item) => [memberOf(item, "between")].flat().includes(id));
  for (const i of file.items("routes").keys()) removeItems(file, ["routes", i, "via"], (via) => via === id);
  file.remove(["access", "servers", id]);
  if (others.length === 1) file.remove(["access", "elsewhere"]);
}

export function removeZone(file: EditedText, draft: ValidDraft, region: number, zone: string): void {
  writePlaces(file, draft);
  vacate(file, draft, [zone], draft.scenario.regions[region]?.id ?? "");
  removeItems(file, ["regions", region, "campuses"], (id) => id === zone);
}

/** Removes the servers and replicas in some places, and the places of caches there. Primaries, listed sets, and services that run nowhere else, move to the region `heir`. */
function vacate(file: EditedText, { scenario }: ValidDraft, places: readonly unknown[], heir: string): void {
  const moveServers = (path: Path, servers: ServerCounts | undefined) => {
    if (typeof servers !== "object" || !Object.keys(servers).some((place) => places.includes(place))) return;
    const left = Object.entries(servers).filter(([place, count]) => count > 0 && !places.includes(place));
    file.setWhole(path, left.length > 0 ? Object.fromEntries(left) : { [heir]: sum(Object.values(servers)) });
  };
  for (const name of file.keys("services")) {
    const { servers, scaling, calls = {} } = scenario.services?.[name] ?? {};
    moveServers(["services", name, "servers"], servers);
    for (const end of ["min", "max"] as const)
      moveServers(["services", name, "scaling", end], scaling?.[end]);
    for (const [to, terms] of Object.entries(calls))
      if (campusesOfCache(terms?.cache).some((campus) => places.includes(campus)))
        file.remove(["services", name, "calls", to, "cache", "in"]);
  }
  const zone = scenario.regions.find(({ id }) => id === heir)?.campuses.find((id) => !places.includes(id));
  for (const [name, { primary = idcIds(scenario)[0], replicas }] of Object.entries(
    scenario.databases ?? {},
  )) {
    if (places.includes(primary)) file.set(["databases", name, "primary"], zone);
    for (const [i, replica] of [...replicas.entries()].reverse())
      if (places.includes(replica.in)) removeReplica(file, name, i);
  }
  if (scenario.sets.in?.some((home) => places.includes(home)))
    file.set(
      ["sets", "in"],
      scenario.sets.in.map((home) => (places.includes(home) ? zone : home)),
    );
  for (const name of file.keys("queues"))
    removeItems(file, ["queues", name, "in"], (id) => places.includes(id));
}

export function removeItems(file: EditedText, path: Path, isGone: (item: unknown) => boolean): void {
  for (const [i, item] of [...file.items(...path).entries()].reverse())
    if (isGone(item)) file.remove([...path, i]);
}
