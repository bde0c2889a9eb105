import { extent } from "d3-array";
import { durationText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { usedSteps } from "../../result/steps.ts";
import { type Sentence, withText } from "../../result/text/message.ts";
import {
  latencyOfRun,
  QUANTILES,
  type Quantile,
  quantileOverTime,
  type Side,
  singleQuantile,
} from "../latency-over-time.ts";
import { html } from "../markup.ts";
import type { View } from "../view.ts";
import { inPartWindows, otherRunKeys, otherRuns, peakOf, topOf } from "./curves.ts";
import { MEASURED, MEASURED_KEY, measuredLines } from "./measured.ts";
import { area, type Panel, type Row, type RowGroup } from "./row.ts";

const COLOURS = { p99: "var(--ok)", p90: "var(--l4)", p50: "var(--whole)" };
const HEADS = QUANTILES.map(({ name }) => name).toReversed();

const SIDES = { client: "At the client", service: "Service latency" } as const;

/** Rows share a scale if their peaks differ by at most this factor. */
const SHARED_MAX = 5;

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
  const quantileKeys = QUANTILES.toReversed().map(({ name }) => ({
    text: name === "p99" ? "p99 (only where enough responses were simulated)" : name,
    colour: COLOURS[name],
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

const quantileOf = (result: Result, step: Step, side: Side, quantile: Quantile) =>
  answeredSteps(result, side).includes(step)
    ? inPartWindows(result, quantileOverTime(result, step, side, quantile))
    : undefined;

/** Other runs get a line for one quantile. */
function comparedQuantile({ result, before }: View, side: Side): Quantile {
  const runs = before ? [result, before.result] : [result];
  const charts = runs.flatMap((run) => answeredSteps(run, side).map((step) => [run, step] as const));
  return singleQuantile(charts, side);
}

function rowOf(view: View, step: Step, side: Side, compared: Quantile, axis: Span): Row {
  const { result, before } = view;
  const own = QUANTILES.flatMap((quantile) => {
    const windows = quantileOf(result, step, side, quantile);
    return windows
      ? { ...windows, ...quantile, unit: "ms" as const, look: area(COLOURS[quantile.name]) }
      : [];
  });
  const curves = [
    ...own,
    ...otherRuns(view, { name: compared.name, unit: "ms" }, (run) => quantileOf(run, step, side, compared)),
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
    ? HEADS.map((name) => [withText(latencyOfRun(result, step, side, name), (ms) => durationText(ms, 2))])
    : [];
