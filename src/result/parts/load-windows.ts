/** Reads a component's load over ranges of time windows. Sums are `SourcedNumber`s, which record where in the result they come from. */
import { range, sum } from "d3-array";
import type { Result } from "../result.ts";
import { constant, dividedBy, type SourcedNumber, sumAt, times } from "../text/message.ts";
import { FULL, type PartLoad } from "./part-loads.ts";
import { dataCentreFactor } from "./utilisation.ts";

/** A range of time windows; `to` is excluded. */
export type Span = readonly [from: number, to: number];

export type WindowFilter = (window: number) => boolean;

/** A component's busiest time, and its load then, as a share of its capacity. */
export interface Peak {
  readonly span: Span;
  readonly utilisation: SourcedNumber;
}

/** Whether a resource is practically always in use. False without data. */
export const isSaturated = (utilisation: number | null | undefined): boolean => (utilisation ?? 0) >= FULL;

/** The sum of one of a component's metrics over a span, or its value in one window. */
export const metricSum = (
  result: Result,
  load: PartLoad,
  metric: string,
  windows: Span | number,
): SourcedNumber => sumAt(result, "series", "parts", load.kind.family, load.part, metric, windows);

export const meanUtilisation = (result: Result, load: PartLoad, span: Span): SourcedNumber =>
  whereBusiest(
    result,
    load,
    span,
    dividedBy(metricSum(result, load, load.kind.metric, span), constant(span[1] - span[0])),
  );

/** How many times as busy as the mean a component's busiest data centre is during a span. Windows count by their load. */
export function busiestFactor(result: Result, load: PartLoad, span: Span): number {
  const windows = range(...span);
  const busy = (window: number) => load.busy[window] ?? 0;
  const inBusiest = sum(windows, (window) => busy(window) * dataCentreFactor(result, load, window));
  return inBusiest / sum(windows, busy) || 1;
}

/** The utilisation of a component's busiest data centre, from the mean of all. */
function whereBusiest(result: Result, load: PartLoad, span: Span, mean: SourcedNumber): SourcedNumber {
  if (load.busiest === undefined) return mean;
  const factor = busiestFactor(result, load, span);
  return mean.value * factor < 1 ? times(mean, constant(factor)) : constant(1);
}

/** A peak that consists of a single window. */
export const peakIn = (result: Result, load: PartLoad, window: number): Peak => ({
  span: [window, window + 1],
  utilisation: whereBusiest(
    result,
    load,
    [window, window + 1],
    metricSum(result, load, load.kind.metric, window),
  ),
});

/** Ranges of neighbouring windows that are included and have a value. */
export function spansWithData(values: readonly (number | null)[], isIncluded: WindowFilter): Span[] {
  const spans: Span[] = [];
  let from = 0;
  for (let window = 0; window <= values.length; window++) {
    if (window < values.length && (values[window] ?? null) !== null && isIncluded(window)) continue;
    if (window > from) spans.push([from, window]);
    from = window + 1;
  }
  return spans;
}

/** The sum of all values before each window, with which `sumBetween` takes constant time. */
export function prefixSums(windows: number, valueIn: (window: number) => number): Float64Array {
  const upTo = new Float64Array(windows + 1);
  for (let window = 0; window < windows; window++)
    upTo[window + 1] = (upTo[window] as number) + valueIn(window);
  return upTo;
}

export const sumBetween = (sums: Float64Array, from: number, to: number): number =>
  (sums[to] as number) - (sums[from] as number);
