import { greatest, max, range } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { View } from "../view.ts";
import { type Curve, type Key, line, type Peak, type Unit, type WindowValues } from "./row.ts";

type Values = WindowValues["values"];

/** The values of a part's metric, or of a latency, at their times. */
export const inPartWindows = ({ series }: Result, values: Values = []): WindowValues => ({
  fromMs: series.fromMs,
  windowMs: series.partWindowMs,
  values,
});

/** The highest value of each window; null where no series has a sample. */
export const highestOfAll = (all: readonly Values[]): Values =>
  all.length === 1
    ? (all[0] as Values)
    : range(max(all, ({ length }) => length) ?? 0).map((w) => max(all, (values) => values[w]) ?? null);

/** The first window on the axis with the highest value of any curve; undefined without a value above 0. */
export function peakOf(curves: readonly Curve[], axis: Span): Peak | undefined {
  const peaks = curves.flatMap((curve) => {
    const { fromMs, windowMs, values } = curve;
    const first = Math.max(0, Math.floor((axis.fromMs - fromMs) / windowMs));
    const w = greatest(range(first, (axis.toMs - fromMs) / windowMs), (at) => values[at] ?? 0) ?? -1;
    const value = values[w] ?? 0;
    return value > 0
      ? { curve, value, fromMs: fromMs + w * windowMs, toMs: fromMs + (w + 1) * windowMs }
      : [];
  });
  return greatest(peaks, ({ value }) => value);
}

/** The value at the top of a row that has room for all curves that are drawn. */
export const topOf = (curves: readonly Curve[], axis: Span): number =>
  peakOf(
    curves.filter(({ look }) => look !== undefined),
    axis,
  )?.value ?? 0;

const BEFORE = "var(--ink)";
const SEEDS = "var(--muted)";

/**
 * Lines for the same quantity in other runs: the run before a change, and the worst of several seeds.
 *
 * @param valuesOf undefined for a run without this quantity
 */
export function otherRuns(
  view: View,
  { name, unit }: { readonly name: string; readonly unit: Unit },
  valuesOf: (result: Result) => WindowValues | undefined,
): Curve[] {
  const before = view.before && valuesOf(view.before.result);
  const seeds =
    view.seeds.length === 0 ? [] : [view, ...view.seeds].flatMap((one) => valuesOf(one.result) ?? []);
  const worst = seeds[0] && { ...seeds[0], values: highestOfAll(seeds.map(({ values }) => values)) };
  return [
    ...(worst ? [{ ...worst, name: `${name}, worst seed`, unit, look: line(SEEDS) }] : []),
    ...(before ? [{ ...before, name: `${name} in A`, unit, look: line(BEFORE) }] : []),
  ];
}

/** The legend of `otherRuns`. */
export const otherRunKeys = ({ before, seeds }: View, name: string): Key[] => [
  ...(seeds.length > 0
    ? [{ text: `${name} in the worst of ${seeds.length + 1} seeds`, colour: SEEDS, isLine: true }]
    : []),
  ...(before ? [{ text: `${name} in A`, colour: BEFORE, isLine: true }] : []),
];
