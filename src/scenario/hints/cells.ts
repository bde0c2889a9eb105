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

export const cellCount = (file: JsonRecord): number | undefined =>
  amountOf(count, valueAt(file, "cells", "count") ?? valueAt(file, "sets", "count"));

/** The set that a number means. People count from 1, unless they write 0. */
export function setOfNumber(value: unknown, file: JsonRecord): { set: string | undefined; note: string } {
  const [number, cells = 1] = [amountOf(count, value), cellCount(file)];
  const names = `cells, or sets, are named ${setName(0, cells)} to ${setName(cells - 1, cells)}`;
  if (number === undefined || number > cells) return { set: undefined, note: names };
  const name = setName(Math.max(0, number - 1), cells);
  return { set: name, note: number === 0 ? names : `${names}, so number ${number} is ${name}` };
}

export const SHARED_DATABASE =
  "a named database in each cell is not simulated: all cells share it, and only the steps `read: 1` and `write: 1` use a cell's own";

/** `cells: {count: 4, by: user, services: [api], databases: [orders]}`, with the servers of one cell in each service. */
export const cellsAsSets: Translate = ({ path, value, file }) => {
  const {
    count: written,
    by = "user",
    services: _,
    databases: __,
    contains: ___,
    ...others
  } = recordOf(value);
  const [cells, members, services] = [amountOf(count, written), membersOf(value), servicesInCells(file)];
  const databases = namesAt(file, "databases").filter((name) => members.includes(name));
  const isKnown = members.every((name) => services.includes(name) || databases.includes(name));
  if (!cells || services.length === 0 || by !== "user" || !isKnown || Object.keys(others).length > 0)
    return undefined;
  const inCells = services.flatMap((name) => {
    const at = ["services", name];
    if (valueAt(file, ...at, "shards") === "sets") return [];
    const servers = amountOf(count, valueAt(file, ...at, "servers")) ?? 1;
    return [set([...at, "shards"], "sets"), set([...at, "servers"], servers * cells)];
  });
  const note = "a cell is called a set, and `servers` counts those of all cells";
  return {
    edits: [set(["sets", "count"], written), remove(path), ...inCells],
    note: databases.length === 0 ? note : `${note}; ${SHARED_DATABASE}`,
  };
};
