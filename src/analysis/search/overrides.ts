import { type Overrides, pathOf } from "../../result/override-path.ts";

/** Pairs paths with values. */
export const overridesOf = (paths: readonly string[], values: readonly string[]): string[] =>
  paths.map((path, i) => `${path}=${values[i]}`);

/** Whether two changes set the same key. */
export const shareKey = (first: Overrides, second: Overrides): boolean =>
  first.some((set) => second.some((other) => pathOf(set) === pathOf(other)));

/** Whether two lists of overrides set the same keys, in the same order. */
export const haveSameKeys = (some: Overrides, others: Overrides): boolean =>
  some.map(pathOf).join() === others.map(pathOf).join();

/** Identifies a change, whatever the order of its overrides. */
export const keyOf = (overrides: Overrides): string => JSON.stringify(overrides.toSorted());
