import { nice, ticks } from "d3-array";
import { loadText, shownLimit } from "../../findings/capacity/loads.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { type Demand, type DemandCurve, peakOf } from "../../result/capacity/demand.ts";
import { countText } from "../../result/number-text.ts";
import { Clock } from "../clock.ts";
import type { Spec } from "../drawing/chart.ts";
import { drawSvgs } from "../drawing/draw.ts";
import type { Frame } from "../drawing/tokens.ts";
import { labels } from "../drawing/value-axis.ts";
import { html, type Markup, raw } from "../markup.ts";

const WIDE: Frame = { name: "wide", width: 590, height: 200, left: 46, right: 24, top: 10, bottom: 22 };
const PHONE: Frame = { ...WIDE, name: "phone", width: 290 };
const RATE_TICKS = 5;

const X = { field: "x", type: "quantitative" };
const Y = { field: "y", type: "quantitative" };

/** The traffic over time, red above today's limit. Constant traffic needs no chart. */
export function demandChart(result: CapacityResult): Markup | null {
  const { order, system } = result;
  const demand = (order ?? system)?.demand;
  if (!demand || !system || new Set(demand.whole.perSecond).size === 1) return null;
  const peak = peakOf(demand);
  const load = shownLimit(result)?.number ?? Number.POSITIVE_INFINITY;
  const limit = Math.min(peak, (system.own.perSecond * load) / system.own.load);
  const [, top] = nice(0, peak || 1, RATE_TICKS);
  const curve = demand.rush ?? demand.whole;
  const timesIn = (frame: Frame) => timeTicks(demand.start, curve, frame);
  const unsimulated = unsimulatedSpans(demand);
  const layer = [
    axes(top, [WIDE, PHONE].flatMap(timesIn)),
    ...areas(curve, limit),
    ...unsimulated.map((span) => ({
      data: { values: span.map((x) => ({ x, y: top })) },
      mark: { type: "area", aria: false, color: "var(--page)", opacity: 0.7, orient: "vertical" },
      encoding: { x: X, y: Y },
    })),
  ];
  const svgs = drawSvgs(
    { spec: () => ({ layer }), ticks: (frame) => timesIn(frame).map(([x]) => x) },
    [WIDE, PHONE],
    `Traffic peaks at ${countText(peak)} requests/s`,
  );
  return html`<h3>${order ? "Planned" : "Today’s"} traffic</h3>
<p class="note">Requests/s${demand.rush && " during the largest spike"}.${limit < peak && ` Red: above today’s limit of ${loadText(result, load)}.`}${unsimulated.length > 0 && " Pale: not simulated."}</p><div class="demand">${svgs.map(raw)}</div>`;
}

/** The periods of the chart that no run covers, as shares of its width. */
export function unsimulatedSpans({
  rush: spike,
  whole,
  simulated,
}: Demand): (readonly [from: number, to: number])[] {
  const { fromMs, toMs } = spike ?? whole;
  const xOf = (ms: number) => Math.max(0, Math.min(1, (ms - fromMs) / (toMs - fromMs)));
  return (
    [
      [0, xOf(simulated.fromMs)],
      [xOf(simulated.toMs), 1],
    ] as const
  ).filter(([from, to]) => from < to);
}

/** Least distance between two times on the axis [px]. */
const TICK_PX = 56;

function timeTicks(start: string, { fromMs, toMs }: DemandCurve, { width }: Frame): [number, string][] {
  const clock = new Clock(start);
  return clock
    .ticks(fromMs, toMs, width / TICK_PX)
    .map((ms) => [(ms - fromMs) / (toMs - fromMs), clock.time(ms)]);
}

function axes(top: number, times: readonly (readonly [number, string])[]): Spec {
  const levels = ticks(0, top, RATE_TICKS);
  const plain = { title: null, grid: false, labelOverlap: false, labelFlush: false };
  const rateLabels = labels(levels.map((level) => [level, countText(level)]));
  return {
    data: { values: [] },
    mark: { type: "point", aria: false },
    encoding: {
      x: {
        ...X,
        scale: { domain: [0, 1] },
        axis: { ...plain, values: { expr: "ticks" }, labelExpr: labels(times) },
      },
      y: {
        ...Y,
        scale: { domain: [0, top], nice: false },
        axis: { ...plain, domain: false, values: levels, labelExpr: rateLabels },
      },
    },
  };
}

function areas({ perSecond }: DemandCurve, limit: number): Spec[] {
  const area = (color: string, low: number, high: number): Spec => ({
    data: {
      values: perSecond.map((rate, i) => ({
        x: i / (perSecond.length - 1),
        y: Math.max(low, Math.min(high, rate)),
        low,
      })),
    },
    mark: { type: "area", aria: false, color, orient: "vertical" },
    encoding: { x: X, y: Y, y2: { field: "low" } },
  });
  const peak = Math.max(...perSecond);
  return [area("var(--l4)", 0, limit), ...(peak > limit ? [area("var(--lost)", limit, peak)] : [])];
}
