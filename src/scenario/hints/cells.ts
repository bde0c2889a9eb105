import type { JsonRecord } from "../../result/resolved.ts";
import { setName } from "../names.ts";
import { count } from "../units/unit.ts";
import { remove, set } from "./edit.ts";
import { amountOf, listOf, namesAt, recordOf, type Translate, valueAt, wordOf } from "./written.ts";

/** The names that a section `cells` lists. */
function membersOf(cells: unknown): string[] {
  const { services, databases, contains } = recordOf(cells);
  return [services, databases, contains].flatMap(listOf).map(wordOf);
}

/** The services that run in cells, in hongbao's words or in a section `cells`. */
export function servicesInCells(file: JsonRecord): string[] {
  const members = membersOf(file.cells);
  return namesAt(file, "services").filter(
    (name) => members.includes(name) || valueAt(file, "services", name, "shards") === "sets",
  );
}

/** Undefined if the file leaves the number to the gala's default, or if further sets join. */
export const cellCount = (file: JsonRecord): number | undefined =>
  valueAt(file, "sets", "joins") === undefined
    ? amountOf(count, valueAt(file, "cells", "count") ?? valueAt(file, "sets", "count"))
    : undefined;

/** The set that a number means. People count from 1, unless they write 0. */
export function setOfNumber(value: unknown, file: JsonRecord): { set: string | undefined; note: string } {
  const number = amountOf(count, value);
  const cells = cellCount(file);
  const nameOf = (index: number) => setName(index, cells ?? 1);
  const names = `the names of sets (cells) start at ${nameOf(0)}`;
  if (number === undefined) return { set: undefined, note: names };
  if (number > (cells ?? number))
    return { set: undefined, note: `${names}, and this file has only ${cells}` };
  const name = nameOf(Math.max(0, number - 1));
  return { set: name, note: number === 0 ? names : `${names}, so number ${number} is ${name}` };
}

const SHARED_DATABASE =
  "all sets share a named database, and only `read: 1` and `write: 1` use a set's own database";

/** `cells: {count: 4, by: user, services: [api], databases: [orders]}`, with the servers of one cell in each service. */
export const cellsAsSets: Translate = ({ path, value, file }) => {
  const {
    count: written,
    routeBy = "user",
    by = routeBy,
    services: _,
    databases: __,
    contains: ___,
    ...others
  } = recordOf(value);
  const cells = amountOf(count, written);
  const members = membersOf(value);
  const services = servicesInCells(file);
  const databases = namesAt(file, "databases").filter((name) => members.includes(name));
  const isKnown = members.every((name) => services.includes(name) || databases.includes(name));
  const isByUser = by === "user" || by === "tenant";
  if (!cells || services.length === 0 || !isByUser || !isKnown || Object.keys(others).length > 0)
    return undefined;
  const inCells = services.flatMap((name) => {
    const at = ["services", name];
    if (valueAt(file, ...at, "shards") === "sets") return [];
    const servers = amountOf(count, valueAt(file, ...at, "servers"));
    const inAll = servers === undefined ? [] : [set([...at, "servers"], servers * cells)];
    return [set([...at, "shards"], "sets"), ...inAll];
  });
  const tenants = by === "tenant" ? "; each user stays in one set, and tenants are not simulated" : "";
  const note = `a cell is called a set, and \`servers\` is the total for all sets${tenants}`;
  return {
    edits: [set(["sets", "count"], written), remove(path), ...inCells],
    note: databases.length === 0 ? note : `${note}; ${SHARED_DATABASE}`,
  };
};

/** `shards: sets` of a database. */
export const databaseInCells: Translate = ({ path, value }) =>
  value === "sets" ? { edits: [remove(path)], note: SHARED_DATABASE } : undefined;
