import { ambiguityOf } from "../../result/capacity/ambiguity.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { valueWithUnit } from "./search-words.ts";

/** Tested loads have four digits, so a plan may differ from its own run by this factor. */
const ROUNDED = 1.0005;

const isAtMost = (load: number, other: number): boolean => load <= ROUNDED * other;
export const isSameLoad = (load: number, other: number): boolean =>
  load === other || (isAtMost(load, other) && isAtMost(other, load));

export const placeOf = (load: number): Place => ({ number: load, text: String(load) });

/** "225 requests/s" */
export const loadText = (result: CapacityResult, load: number): string =>
  valueWithUnit(result, placeOf(load));

/** Today's load, the planned one, and the one that the answer is about. All are undefined if the search varied another key. */
export function loadsOf({
  axis,
  system,
  order,
  afterFailures,
}: CapacityResult): Partial<Record<"today" | "plan" | "wanted", number | undefined>> {
  if (axis !== LOAD) return {};
  const today = system?.own.load ?? (order ? order.load / order.growth : afterFailures?.[0]?.today);
  const plan = order?.load ?? system?.plan?.load;
  return { today, plan, wanted: plan ?? today };
}

/** Whether the runs support no figure that a reader could buy by. */
export const isWithheld = (result: CapacityResult): boolean =>
  result.tooCoarse !== undefined || ambiguityOf(result) !== undefined;

/** The one limit that all outputs show. */
export function shownLimit(result: CapacityResult): Place | undefined {
  return result.gap === undefined ? theLimit(result) : undefined;
}

/** The verdict on a load, given a load that meets all budgets and a load that does not. */
export const verdictBetween = (load: number, met = 0, missed = Number.POSITIVE_INFINITY) =>
  isAtMost(load, met) ? "met" : isAtMost(missed, load) ? "missed" : "undecided";

/** What the search for the limit says about today's system at a load. */
export function verdictAt(result: CapacityResult, load: number): "met" | "missed" | "undecided" {
  const { status, from, to, proven, limit, missed, gap, workRangeDoubt } = result;
  if (workRangeDoubt !== undefined || gap !== undefined || result.find === "smallest") return "undecided";
  return verdictBetween(
    load,
    (status === "all hold" ? to : proven?.at)?.number,
    (status === "none holds" ? from : (missed ?? limit?.high))?.number,
  );
}
