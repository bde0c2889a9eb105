import { isJsonRecord } from "../resolved.ts";
import { type AnyResult, valueDiff } from "./diff-results.ts";

/** A result as its file has it, and converted to today's format. */
export interface StoredResult {
  readonly stored: unknown;
  readonly result: AnyResult;
}

/**
 * Two results that differ only where their files do. The conversion of an older result renames and infers values. So a converted value
 * counts only if it agrees with the other side. Otherwise both sides keep the values of their files.
 */
export function comparable(a: StoredResult, b: StoredResult): [AnyResult, AnyResult] {
  return reconciled([a.stored, b.stored], [a.result, b.result]) as [AnyResult, AnyResult];
}

type Pair = readonly [a: unknown, b: unknown];

function reconciled(stored: Pair, converted: Pair): Pair {
  // The conversion has moved or dropped this member. It can still be compared if both files have it.
  if (converted.every((value) => value === undefined)) return stored.includes(undefined) ? converted : stored;
  const all = [...stored, ...converted];
  const at = (key: string | number) => {
    const member = (value: unknown) => Object.getOwnPropertyDescriptor(value, key)?.value;
    return reconciled([member(stored[0]), member(stored[1])], [member(converted[0]), member(converted[1])]);
  };
  const sides = (build: (side: 0 | 1) => unknown): Pair => [build(0), build(1)];
  if (all.every(Array.isArray)) {
    const items = Array.from({ length: Math.max(...all.map(({ length }) => length)) }, (_, i) => at(i));
    return sides((side) => items.map((pair) => pair[side]).filter((item) => item !== undefined));
  }
  if (all.every(isJsonRecord)) {
    const members = [...new Set(all.flatMap(Object.keys))].map((key) => [key, at(key)] as const);
    return sides((side) =>
      Object.fromEntries(
        members.flatMap(([key, pair]) => (pair[side] === undefined ? [] : [[key, pair[side]]])),
      ),
    );
  }
  return valueDiff(...converted).differing === 0 ? converted : stored;
}
