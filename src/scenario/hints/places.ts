import { distributeByShares } from "../../result/distribute.ts";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import { count, duration } from "../units/unit.ts";
import { add, remove, set } from "./edit.ts";
import {
  amountOf,
  listOf,
  moved,
  plainWord,
  recordOf,
  type Translate,
  valueAt,
  withNames,
  wordOf,
} from "./written.ts";

/** Other words for `campuses`, as a pattern. */
export const ZONES = "(?:availability)?zones?|az|datacent(?:re|er)s?";
const ZONES_KEY = new RegExp(`^(?:${ZONES})$`);

const zonesOf = (map: JsonRecord): unknown =>
  Object.entries(map).find(([key]) => ZONES_KEY.test(plainWord(key)))?.[1];

/** The names in a list such as `[a, b]` or `[{name: a}, {name: b}]`; undefined if it says more than names, or less. */
function namesIn(campuses: unknown): string[] | undefined {
  const names = listOf(campuses).map((campus) => {
    const { name, id = name } = recordOf(campus);
    return Object.keys(recordOf(campus)).length === 1 ? id : campus;
  });
  return names.length > 0 && names.every((name): name is string => typeof name === "string" && name !== "")
    ? names
    : undefined;
}

/** The campuses of a region, or the one that a hint gives it. None if they cannot be read. */
function campusesOf(region: unknown): string[] {
  const { id, campuses = zonesOf(recordOf(region)) } = recordOf(region);
  return namesIn(campuses ?? (typeof id === "string" ? `${id}-1` : undefined)) ?? [];
}

/** All campuses of a file, also if it calls them `zones`. */
export const allCampuses = (file: JsonRecord): string[] =>
  zonesOf(file) === undefined ? listOf(file.regions).flatMap(campusesOf) : (namesIn(zonesOf(file)) ?? []);

/** The campus that a name means: the first campus if it is the name of a region. */
export function campusFor(name: string, file: JsonRecord): string {
  const region = listOf(file.regions).find((one) => valueAt(one, "id") === name);
  return region === undefined || allCampuses(file).includes(name) ? name : (campusesOf(region)[0] ?? name);
}

export const zonesAsRegion: Translate = (written) => {
  const campuses = namesIn(written.value);
  return campuses && moved(written, "regions", [{ id: "main", users: "100%", campuses }]);
};

export const zonesAsCampuses: Translate = (written) => {
  const campuses = namesIn(written.value);
  return campuses && moved(written, "campuses", campuses);
};

/** `campuses: [{name: a}]` */
export const campusesAsNames: Translate = ({ here, file }) => {
  const written = valueAt(file, ...here);
  const campuses = listOf(written).some(isJsonRecord) ? namesIn(written) : undefined;
  return campuses && { edits: [set(here, campuses)], note: "a data centre has only a name" };
};

export const firstCampus: Translate = ({ path, beside }) =>
  typeof beside.id === "string" && zonesOf(beside) === undefined
    ? {
        edits: [set(path, campusesOf(beside))],
        note: "a region lists its data centres (availability zones) in `campuses`",
      }
    : undefined;

export const allUsers: Translate = ({ path, file }) =>
  listOf(file.regions).length === 1 ? { edits: [set(path, "100%")] } : undefined;

export const regionAsCampus: Translate = ({ path, value, file }) => {
  const campus = campusFor(wordOf(value), file);
  return campus === wordOf(value)
    ? undefined
    : {
        edits: [set(path, campus)],
        note: "this is a region, and a database runs in one of its data centres (`campuses`)",
      };
};

/** `zones: [a, b]` of a service, with `servers` in total. */
export const serversByPlace: Translate = ({ path, here, value, beside }) => {
  const places = listOf(value).map(wordOf);
  const total = amountOf(count, beside.servers);
  if (total === undefined || places.length === 0 || places.includes("")) return undefined;
  const shares = places.map(() => 1 / places.length);
  const each = distributeByShares(Math.max(total, places.length), shares);
  const servers = Object.fromEntries(places.map((place, i) => [place, each[i]]));
  return {
    edits: [set([...here, "servers"], servers), remove(path)],
    note: `\`servers\` names the number in each place, here ${Math.max(total, places.length)} in all`,
  };
};

/** `backup: {bandwidth: 100Mbps}` of a line is a second line, which has the first one's values where it names none. */
export const backupAsLine: Translate = ({ path, value, beside, file, has }) => {
  const { id, between, bandwidth, delay } = withNames(beside, { latency: "delay" });
  if (!isJsonRecord(value) || typeof id !== "string" || between === undefined) return undefined;
  const own = withNames(value, { name: "id", latency: "delay" });
  const line = withoutUndefined({ id: `${id}-backup`, between, bandwidth, delay, ...own });
  if (listOf(file.lines).some((other) => valueAt(other, "id") === line.id)) return undefined;
  const routes = listOf(has(["routes"]) ? file.routes : []).flatMap((route, i) =>
    listOf(valueAt(route, "lines")).includes(id) ? add(["routes", i, "lines"], line.id) : [],
  );
  return { edits: [remove(path), add(["lines"], line), ...routes], note: "a backup is a line of its own" };
};

/** A route detects a cut after this number of hellos, which are at most this far apart by default. */
const HELLOS = 4;
const HELLO_MS = 1000;

/** `backup` and `failover` of all lines. These belong to routes, which a file writes all or none. */
export const linesAsRoutes: Translate = ({ file, has }) => {
  const lines = listOf(file.lines).map(recordOf);
  // Removing `backup` loses nothing if it is a flag, or names a line that comes later anyway.
  const saysMore = ({ backup = false }: JsonRecord, i: number) =>
    typeof backup !== "boolean" && !lines.slice(i + 1).some(({ id }) => id === backup);
  if (lines.some(saysMore)) return undefined;
  const ofId = new Map(lines.map((line) => [line.id, line]));
  const used = lines.map((line, i) =>
    ["backup", "failover"].flatMap((key) => (key in line ? remove(["lines", i, key]) : [])),
  );
  const failoversMs = lines.flatMap(({ failover }) =>
    failover === undefined ? [] : [amountOf(duration, failover)],
  );
  if (failoversMs.some((ms) => !ms)) return undefined;
  const before = listOf(file.routes).map(recordOf);
  const changes = before.map((route) => {
    const own = listOf(route.lines).map((id) => ofId.get(id) ?? { id });
    const ordered = own.toSorted((a, b) => Number(a.backup === true) - Number(b.backup === true));
    const [failoverMs] = ordered.flatMap(({ failover }) => amountOf(duration, failover) ?? []);
    return {
      ...(ordered.every((line, i) => line === own[i]) ? {} : { lines: ordered.map(({ id }) => id) }),
      ...(failoverMs === undefined ? {} : switchingIn(failoverMs)),
    };
  });
  const order = "the first line between two regions is the main line, and later ones are its backups";
  if (changes.every((change) => Object.keys(change).length === 0))
    return failoversMs.length === 0 ? { edits: used.flat(), note: order } : undefined;
  const routes = before.map(({ via, ...route }, i) =>
    withoutUndefined({ ...route, via: listOf(via).length === 0 ? undefined : via, ...changes[i] }),
  );
  const edits = has(["routes"])
    ? changes.flatMap((change, i) => Object.entries(change).map(([key, to]) => set(["routes", i, key], to)))
    : [set(["routes"], routes)];
  const time = `. A failover takes ${HELLOS} missed hello packets, a second apart by default, plus \`switchTime\``;
  const note = `a route lists the main line first, then its backups${failoversMs.length === 0 ? "" : time}`;
  return { edits: [...edits, ...used.flat()], note };
};

/** The keys of a route that detects a cut and switches lines within this time in all. */
function switchingIn(totalMs: number): JsonRecord {
  const everyMs = Math.max(1, Math.min(HELLO_MS, Math.floor(totalMs / (HELLOS + 1))));
  return {
    ...(everyMs === HELLO_MS ? {} : { hello: { every: duration.print(everyMs) } }),
    switchTime: duration.print(Math.max(0, totalMs - HELLOS * everyMs)),
  };
}
