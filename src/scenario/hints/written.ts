import { ownerOf } from "../../result/component-id.ts";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import type { Edit, Path } from "../problem.ts";
import { duration, isQuantity, type Unit } from "../units/unit.ts";
import { remove, set } from "./edit.ts";

/** What a file has at a wrong place. Any of its values may be of any type. */
export interface Written {
  /** Path of the unknown or missing key, or of the wrong value. */
  readonly path: Path;
  readonly value: unknown;
  /** The map that has the key or the value, and its path. */
  readonly beside: JsonRecord;
  readonly here: Path;
  /** The name of the part: "shop" in services.shop.does. */
  readonly name: string;
  /** The whole file, with the defaults that depend on it. */
  readonly file: JsonRecord;
  /** Whether the file itself has a value, and not only a default. */
  readonly has: (path: Path) => boolean;
}

/** The edits that say in hongbao's words what the writer meant, and a note wherever the meaning differs. */
export interface Hint {
  readonly edits: readonly Edit[];
  readonly note?: string | undefined;
}

/** Returns undefined if the file does not say enough: no hint is better than a wrong one. */
export type Translate = (written: Written) => Hint | undefined;

export const recordOf = (value: unknown): JsonRecord => (isJsonRecord(value) ? value : {});

/** The elements of a list; a single value stands for a list of one. */
export const listOf = (value: unknown): unknown[] =>
  value === undefined || value === null ? [] : [value].flat();

/** A text or a number as a text, and otherwise "". `String` would throw for a map of a file, which has no prototype. */
export const wordOf = (value: unknown): string =>
  typeof value === "string" || typeof value === "number" ? String(value) : "";

/** A word in lower case and without separators. */
export const plainWord = (word: string): string => word.toLowerCase().replace(/[\s_-]/g, "");

export const valueAt = (value: unknown, ...path: Path): unknown =>
  path.reduce<unknown>(
    (above, key) =>
      typeof above === "object" && above !== null && Object.hasOwn(above, key)
        ? Reflect.get(above, key)
        : undefined,
    value,
  );

export const namesAt = (value: unknown, ...path: Path): string[] =>
  Object.keys(recordOf(valueAt(value, ...path)));

export function amountOf(unit: Unit<number>, value: unknown): number | undefined {
  const amount = unit.parse(wordOf(value));
  return isQuantity(amount) ? amount : undefined;
}

/** The element of a list that has exactly one. */
export const onlyOf = <T>(list: readonly T[]): T | undefined => (list.length === 1 ? list[0] : undefined);

/** A map with other names for some keys. All other keys stay, so that none is lost in silence. */
export const withNames = (map: JsonRecord, names: Readonly<Record<string, string>>): JsonRecord =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [valueAt(names, key) ?? key, value]));

/** Gives the value of an unknown key to hongbao's key beside it, unless the file has that key, too. */
export function moved(
  { path, here, has }: Written,
  key: string,
  value: unknown,
  note?: string,
): Hint | undefined {
  return has([...here, key]) ? undefined : { edits: [set([...here, key], value), remove(path)], note };
}

/** For a key that only has another name. */
export const renamed =
  (key: string, note?: string): Translate =>
  (written) =>
    moved(written, key, written.value, note);

/** For a length of time that belongs to another key. It also reads "10m", as other tools write minutes. */
export const lengthAs =
  (keys: Path): Translate =>
  ({ path, here, value, has }) => {
    const length = wordOf(value).replace(/(?<=\d)m$/, "min");
    const to = [...here, ...keys];
    return amountOf(duration, length) === undefined || has(to)
      ? undefined
      : { edits: [set(to, length), remove(path)] };
  };

/** For a key without a counterpart. */
export const removed: Translate = ({ path }) => ({ edits: [remove(path)] });

/** The steps of all services' work, also those inside a `part`. */
export function stepsOf(file: JsonRecord): { service: string; path: Path; step: JsonRecord }[] {
  const inList = (steps: unknown, at: Path): { path: Path; step: JsonRecord }[] =>
    (Array.isArray(steps) ? steps : []).flatMap((step, i) => [
      { path: [...at, i], step: recordOf(step) },
      ...inList(recordOf(step).does, [...at, i, "does"]),
    ]);
  return namesAt(file, "services").flatMap((service) => {
    const at = ["services", service, "does"];
    const lists = [at, ...namesAt(file, ...at).map((kind) => [...at, kind])];
    return lists
      .flatMap((list) => inList(valueAt(file, ...list), list))
      .map((found) => ({ ...found, service }));
  });
}

/** "db" for a call of "db/order". */
export const calleeOf = (call: unknown): string => ownerOf(wordOf(call));
