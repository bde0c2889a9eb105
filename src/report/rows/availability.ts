import { max, range, sum } from "d3-array";
import { degradedShare } from "../../findings/first-screen/left-out.ts";
import { countIn } from "../../findings/form/cells.ts";
import {
  type ErrorCounts,
  errorCountsByEnd,
  errorCountsOf,
  errorRates,
  trafficEnd,
} from "../../result/derived/error-rate.ts";
import { LOSS_WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { availabilityOf, unansweredRequests } from "../../result/derived/unanswered.ts";
import { countText, factorText, percentText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { usedSteps } from "../../result/steps.ts";
import {
  dividedBy,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { html } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { lengthMs } from "../strips/columns.ts";
import type { View } from "../view.ts";
import { duration } from "../words.ts";
import { otherRunKeys, otherRuns, peakOf, topOf } from "./curves.ts";
import {
  area,
  type Curve,
  type Panel,
  type Row,
  type RowGroup,
  twoDigitPercentText,
  type WindowValues,
} from "./row.ts";

/** Up to this length, a run is drawn in its shortest windows [ms]. */
const SHORT_RUN_MS = 90_000;
/** Attempts per request from which on retries are a noticeable load. */
const AMPLIFIED = 1.05;
/** In the order of drawing. */
const SENT = [
  { counts: "attempts", name: "with retries", text: "retries", colour: "var(--late)" },
  { counts: "offered", name: "offered", text: "first attempts", colour: "var(--ok)" },
] as const;
const UNANSWERED = { name: "error rate", unit: "share" } as const;
const HEADS = ["requests", "availability", "degraded"];

type Counts = readonly number[];

/** For each kind of request, the share without an answer. Runs of `--beside` follow, each on a scale of its own. */
export function availability(view: View, axis: Span): Panel | undefined {
  const { result, before } = view;
  const windowMs = lengthMs(axis) <= SHORT_RUN_MS ? result.series.stepWindowMs : LOSS_WINDOW_MS;
  const rows = usedSteps(result).map((step) => {
    const { offered, attempts, full, degraded } = result.series.steps[step];
    const rate = (name: string, counts: Counts) => rateOf(result, name, counts, windowMs);
    const rates = [
      rate("offered", offered),
      ...(result.totals[step].attempts > result.totals[step].offered ? [rate("with retries", attempts)] : []),
      rate("complete responses", full),
      ...(degraded.some(Boolean) ? [rate("degraded", degraded)] : []),
    ];
    const others = otherRuns(view, UNANSWERED, (run) => lossesOf(run, step, windowMs));
    return {
      ...rowOf(step, lossesOf(result, step, windowMs), axis, [...others, ...rates]),
      figures: figuresOf(result, step),
      figuresBefore: before && figuresOf(before.result, step),
    };
  });
  if (rows.length === 0) return undefined;
  const none = unansweredRequests(result).value === 0 ? " This run had no errors." : "";
  const about = `Error rate in each ${duration(windowMs)}.${none}`;
  const own = { ...groupOf(about, rows, axis), keys: otherRunKeys(view, UNANSWERED.name) };
  return {
    id: "availability",
    title: "Availability",
    groups: [own, ...retries(result, axis, windowMs), ...besides(result, axis, windowMs)],
  };
}

/** The windows of a row, each of which joins `length` windows of `series.steps`. */
function gridOf({ series: { fromMs, stepWindowMs } }: Result, windowMs: number) {
  const length = Math.max(1, Math.round(windowMs / stepWindowMs));
  return { length, fromMs, windowMs: length * stepWindowMs };
}

function rateOf(result: Result, name: string, counts: Counts, windowMs: number): Curve {
  const { length, ...grid } = gridOf(result, windowMs);
  const sums = range(0, counts.length, length).map((w) => sum(counts.slice(w, w + length)));
  return { ...grid, name, unit: "rate", values: sums.map((count) => (1000 * count) / grid.windowMs) };
}

/** The kinds of requests whose retries were a noticeable load. */
function retries(result: Result, axis: Span, windowMs: number): RowGroup[] {
  const rows = usedSteps(result).flatMap((step): Row[] => {
    const total = (name: "attempts" | "offered") => sumAt(result, "totals", step, name);
    const each = dividedBy(total("attempts"), total("offered"));
    if (each.value < AMPLIFIED) return [];
    const curves = SENT.map(({ counts, name, colour }) => ({
      ...rateOf(result, name, result.series.steps[step][counts], windowMs),
      look: area(colour),
    }));
    const figures = [[countIn(result, total("attempts"), countText)], [withText(each, factorText)]];
    return [
      {
        name: step,
        fullName: `${step}, attempts`,
        max: topOf(curves, axis),
        curves,
        peak: peakOf(curves, axis),
        figures,
      },
    ];
  });
  const about = html`<b>Attempts</b> a second, each row scaled to its own peak.`;
  return rows.length === 0
    ? []
    : [{ about, keys: SENT.toReversed(), heads: ["attempts", "per request"], rows }];
}

const lossesOf = (result: Result, step: Step, windowMs: number): WindowValues | undefined =>
  usedSteps(result).includes(step) ? errorCurve(result, errorCountsOf(result, step), windowMs) : undefined;

function errorCurve(result: Result, counts: ErrorCounts, windowMs: number): WindowValues {
  const { length, ...grid } = gridOf(result, windowMs);
  return { ...grid, values: errorRates(counts, length) };
}

function rowOf(name: string, losses: WindowValues | undefined, axis: Span, more: readonly Curve[] = []) {
  const own = losses ? [{ ...losses, ...UNANSWERED, look: area("var(--lost)") }] : [];
  const peak = peakOf(own, axis);
  return { name, curves: [...own, ...more], peak: peak && { ...peak, isLoss: true } };
}

function groupOf(about: RowGroup["about"], rows: readonly Row[], axis: Span): RowGroup {
  const top = max(rows, ({ curves }) => topOf(curves, axis)) ?? 0;
  const scale =
    top > 0 && ` The scale${rows.length > 1 ? " of all rows" : ""} is 0 to ${twoDigitPercentText(top)}.`;
  return {
    about: html`${about}${scale}`,
    keys: [],
    heads: HEADS,
    mainHead: "availability",
    rows: rows.map((row) => ({ ...row, max: top })),
  };
}

const figures = (
  result: Result,
  all: SourcedNumber,
  shareAnswered: SourcedNumber,
  shareDegraded: SourcedNumber,
): Sentence[] =>
  all.value === 0
    ? []
    : [
        [countIn(result, all, countText)],
        [withText(shareAnswered, percentText)],
        [withText(shareDegraded, twoDigitPercentText)],
      ];

function figuresOf(result: Result, step: Step): Sentence[] {
  const offered = sumAt(result, "totals", step, "offered");
  return figures(result, offered, availabilityOf(result, step), degradedShare(result, [step]));
}

function besides(result: Result, axis: Span, windowMs: number): RowGroup[] {
  return (result.reruns ?? []).flatMap(({ series = {}, what = "" }, place) => {
    const rows = usedSteps(result).flatMap((step) => {
      const counts = series[step];
      if (counts === undefined) return [];
      const total = (name: "answered" | "unanswered" | "degraded") =>
        sumAt(result, "reruns", place, "series", step, name);
      const all = plus(total("answered"), total("unanswered"));
      const errors = errorCountsByEnd(counts.answered, counts.unanswered, trafficEnd(result));
      return {
        ...rowOf(step, errorCurve(result, errors, windowMs), axis),
        figures: figures(result, all, dividedBy(total("answered"), all), dividedBy(total("degraded"), all)),
      };
    });
    return rows.length === 0 ? [] : groupOf(html`<b><bdi>${shorten(what, 80)}</bdi>.</b>`, rows, axis);
  });
}
