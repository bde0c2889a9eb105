import { count, extent } from "d3-array";
import { answersMin } from "../../result/measured/simulated-figure.ts";
import { durationText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { usedSteps } from "../../result/steps.ts";
import { type Sentence, sumAt, withText } from "../../result/text/message.ts";
import { html } from "../markup.ts";
import type { View } from "../view.ts";
import { inPartWindows, otherRunKeys, otherRuns, peakOf, topOf } from "./curves.ts";
import { MEASURED, MEASURED_KEY, measuredLines } from "./measured.ts";
import { area, type Panel, type Row, type RowGroup } from "./row.ts";

/** In the order of drawing. */
const QUANTILES = [
  { name: "p99", metric: "P99Ms", colour: "var(--ok)" },
  { name: "p90", metric: "P90Ms", colour: "var(--l4)" },
  { name: "p50", metric: "P50Ms", colour: "var(--whole)" },
] as const;
type Quantile = (typeof QUANTILES)[number];
const HEADS = QUANTILES.map(({ name }) => name).toReversed();

const SIDES = { client: "At the client", service: "Service latency" } as const;
type Side = keyof typeof SIDES;

/** Rows share a scale if their peaks differ by at most this factor. */
const SHARED_MAX = 5;
/** Share of the windows that a quantile needs for the line of another run. */
const DENSE = 0.9;

const answeredSteps = (result: Result, side: Side): Step[] =>
  usedSteps(result).filter((step) => result.latencyMs[step][side].count > 0);

/** Quantiles of the latency for each kind of request, at the times at which the requests began. */
export function latency(view: View, axis: Span): Panel | undefined {
  const groups = (["client", "service"] as const)
    .map((side) => groupOf(view, side, axis))
    .filter(({ rows }) => rows.length > 0);
  return groups.length === 0 ? undefined : { id: "latency", title: "Latency", groups };
}

function groupOf(view: View, side: Side, axis: Span): RowGroup {
  const compared = comparedQuantile(view, side);
  const rows = answeredSteps(view.result, side).map((step) => rowOf(view, step, side, compared, axis));
  const [least = 0, most = 0] = extent(rows, ({ max }) => max || undefined);
  const isShared = rows.length > 1 && most <= SHARED_MAX * least;
  const quantileKeys = QUANTILES.toReversed().map(({ name, colour }) => ({
    text: name === "p99" ? "p99 (only where enough responses were simulated)" : name,
    colour,
  }));
  const isMeasured = rows.some(({ curves }) => curves.some(({ look }) => look === MEASURED));
  return {
    about: html`<b>${SIDES[side]},</b> ${isShared ? "all rows on one scale" : "each row scaled to its own peak"}.`,
    keys: [
      ...(side === "client" ? quantileKeys : []),
      ...otherRunKeys(view, compared.name),
      ...(isMeasured ? [MEASURED_KEY] : []),
    ],
    heads: HEADS,
    mainHead: "p99",
    rows: isShared ? rows.map((row) => ({ ...row, max: most })) : rows,
  };
}

/** A quantile over time, without the windows that have too few answers for it. Older results lack the number of answers. */
function quantileOf(result: Result, step: Step, side: Side, metric: string) {
  if (!answeredSteps(result, side).includes(step)) return undefined;
  const { answered, [`${side}${metric}`]: recorded = [] } = result.series.latency[step];
  const least = answered === undefined ? 0 : answersMin(metric) * result.scale.k;
  return inPartWindows(
    result,
    recorded.map((value, w) => ((answered?.[w] ?? 0) >= least ? value : null)),
  );
}

/** Other runs get a line for one quantile: the highest that nearly all windows have, because windows with trouble have few answers. */
function comparedQuantile({ result, before }: View, side: Side): Quantile {
  const isDense = (run: Result, step: Step, metric: string) => {
    const windowsWith = (name: string) => count(quantileOf(run, step, side, name)?.values ?? []);
    return windowsWith(metric) >= DENSE * windowsWith("P50Ms");
  };
  const runs = before ? [result, before.result] : [result];
  return (
    QUANTILES.find(({ metric }) =>
      runs.every((run) => answeredSteps(run, side).every((step) => isDense(run, step, metric))),
    ) ?? QUANTILES[2]
  );
}

function rowOf(view: View, step: Step, side: Side, compared: Quantile, axis: Span): Row {
  const { result, before } = view;
  const own = QUANTILES.flatMap(({ name, metric, colour }) => {
    const windows = quantileOf(result, step, side, metric);
    return windows ? { ...windows, name, metric, unit: "ms" as const, look: area(colour) } : [];
  });
  const curves = [
    ...own,
    ...otherRuns(view, { name: compared.name, unit: "ms" }, (run) =>
      quantileOf(run, step, side, compared.metric),
    ),
    ...own.flatMap(({ name, metric }) => measuredLines(view, `latency.${step}.${side}${metric}`, name)),
  ];
  const peak = peakOf(own, axis);
  return {
    name: step,
    fullName: `${step}, ${SIDES[side].toLowerCase()}`,
    max: topOf(curves, axis),
    curves,
    peak: peak && { ...peak, prefix: peak.curve.name },
    figures: figuresOf(result, step, side),
    figuresBefore: before && figuresOf(before.result, step, side),
  };
}

const figuresOf = (result: Result, step: Step, side: Side): Sentence[] =>
  answeredSteps(result, side).includes(step)
    ? HEADS.map((name) => [
        withText(sumAt(result, "latencyMs", step, side, name), (ms) => durationText(ms, 2)),
      ])
    : [];
