import { pathOf } from "../result/override-path.ts";

/** Overrides of a scenario, each "path=value", as `--set` takes them. */
export type Overrides = readonly string[];

/** Pairs paths with values. */
export const overridesOf = (paths: readonly string[], values: readonly string[]): string[] =>
  paths.map((path, i) => `${path}=${values[i]}`);

/** Combines overrides. A later one replaces earlier ones of the same value, or of members of it, because `--set` accepts each only once. */
export function mergeOverrides(before: Overrides, more: Overrides): string[] {
  const all = [...before, ...more];
  return all.filter(
    (set, i) => !all.slice(i + 1).some((later) => `${pathOf(set)}.`.startsWith(`${pathOf(later)}.`)),
  );
}

/** Whether two changes set the same key. */
export const shareKey = (first: Overrides, second: Overrides): boolean =>
  first.some((set) => second.some((other) => pathOf(set) === pathOf(other)));

/** Whether two lists of overrides set the same keys, in the same order. */
export const haveSameKeys = (some: Overrides, others: Overrides): boolean =>
  some.map(pathOf).join() === others.map(pathOf).join();

/** Identifies a change, whatever the order of its overrides. */
export const keyOf = (sets: Overrides): string => JSON.stringify(sets.toSorted());
