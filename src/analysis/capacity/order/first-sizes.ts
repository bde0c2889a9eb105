/** Estimates sizes by the utilisation law, so that a search starts near its result. */
import { min, rollups } from "d3-array";
import type { Overrides } from "../../../result/override-path.ts";
import type { Headroom } from "../../../result/parts/headroom.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { AppliedDegradationRule } from "./full-answers.ts";
import { countIn, type Layout } from "./layout.ts";
import { busyOf, type Size } from "./sizes.ts";
import { multiplied, type Reading, type SizeSearch } from "./smallest.ts";

/** The utilisation for which first sizes are computed. */
const TARGET = 0.9;

/** More sets would be another design, and larger pools may overload the service that they protect. */
const canBeAmple = ({ key }: Size): boolean => key !== "sets.count" && !key.endsWith(".pool");

/** A system in which no component that can be bought is short of capacity. */
export const ampleLayout = (search: Pick<SizeSearch, "sizes" | "floor" | "ceiling" | "isValid">): Layout =>
  multiplied(
    search,
    search.floor,
    search.sizes.filter(canBeAmple),
    (size) => countIn(search.ceiling, size) / countIn(search.floor, size),
  );

/**
 * The sizes for the demand in one run of an ample system, in which no bottleneck hides another. If that run misses a budget, it may not
 * show the demand, and the result is the floor.
 *
 * @param avoided degradation rules whose thresholds count as saturation
 */
export async function firstSizes(
  search: SizeSearch,
  measure: (ample: Layout) => Promise<Reading>,
  avoided: readonly AppliedDegradationRule[],
): Promise<Layout> {
  const { floor } = search;
  const sizes = search.sizes.filter(canBeAmple);
  const ample = ampleLayout(search);
  const { isEnough, rooms } = await measure(ample);
  if (!isEnough) return floor;
  const factorOf = (size: Size) =>
    (countIn(ample, size) * busyOf(size, rooms)) /
    (countIn(floor, size) * TARGET * thresholdOf(size, rooms, avoided));
  // A scaling rule decides how many of its servers run, so their utilisation does not tell its limits.
  const lacking = sizes.filter((size) => size.scales === undefined && factorOf(size) > 1);
  return multiplied(search, floor, lacking, factorOf);
}

const thresholdOf = (
  size: Size,
  rooms: readonly Headroom[],
  rungs: readonly AppliedDegradationRule[],
): number =>
  min(rungs, (rung) => (rooms.some(({ load }) => size.relieves(load) && rung.watches(load)) ? rung.on : 1)) ??
  1;

/** Applies degradation rules at any load. An ample system would not degrade, and so overstate the demand. */
export const forcedRungs = (rungs: readonly AppliedDegradationRule[]): Overrides =>
  rungs.flatMap(({ key }) => [`${key}.on=0.01%`, `${key}.off=0%`]);

/** The utilisation of a queue refers to its `allowedLag`, but a purchase has to meet its budgets. */
export const budgetedLags = ({ budgets }: Scenario): Overrides =>
  rollups(
    budgets.flatMap((budget) => (budget.figure === "queueAge" && budget.severity === "error" ? budget : [])),
    (same) => min(same, ({ max }) => max),
    ({ queue }) => queue,
  ).flatMap(([queue, ms]) => (ms ? `queues.${queue}.allowedLag=${ms}ms` : []));
