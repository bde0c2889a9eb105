import { z } from "zod";
import { unitOf } from "../csv/header.ts";
import { resultSchema } from "../result.ts";

/** A figure of the whole run, with its path in the result: "grabs.lockTimeouts". */
interface Count {
  readonly path: string;
  readonly meaning: string;
  readonly unit: string;
  /** `null` if the run has no such part, or no sample. */
  readonly value: number | null;
}

/** All counts of a result, or of one of its members, in schema order. */
export function countsOf(result: object, member?: string): Count[] {
  const shape = Object.entries(resultSchema.shape).filter(
    ([name]) => member === undefined || name === member,
  );
  return walk(Object.fromEntries(shape), result, "");
}

/** Paths of all counts that budgets can name, with `books.NAME` for a queue. */
export const COUNT_PATHS = countsOf({ books: { NAME: {} } })
  .filter(({ unit }) => unit === "count")
  .map(({ path }) => path) as [string, ...string[]];

/** The queue that the path of a count names: "wallet" in "books.wallet.late". */
export const queueOfCount = (path: string): string | undefined => /^books\.([^.]+)\./.exec(path)?.[1];

function walk(
  shape: Readonly<Record<string, unknown>>,
  values: object | undefined,
  at: string,
  unitAbove = "count",
): Count[] {
  return Object.entries(shape).flatMap(([name, member]): Count[] => {
    const value = (values as Record<string, unknown> | undefined)?.[name];
    const path = `${at}${name}`;
    const unit = unitOf(name) === "count" ? unitAbove : unitOf(name);
    const schema = member instanceof z.ZodOptional ? member.unwrap() : member;
    const inside = typeof value === "object" && value !== null ? value : undefined;
    if (schema instanceof z.ZodObject) return walk(schema.shape, inside, `${path}.`, unit);
    // Only queues: deeper records list single parts.
    if (at === "" && schema instanceof z.ZodRecord)
      return walk(
        Object.fromEntries(Object.keys(inside ?? {}).map((key) => [key, schema.valueType])),
        inside,
        `${path}.`,
      );
    const meaning = (member as z.ZodType).description;
    if (meaning === undefined) return [];
    // A missing optional count is 0 if the run has the part.
    const none = member instanceof z.ZodOptional && values !== undefined ? 0 : null;
    return [{ path, meaning, unit, value: typeof value === "number" ? value : none }];
  });
}
