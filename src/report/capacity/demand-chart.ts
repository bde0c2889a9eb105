import { nice, sort, ticks } from "d3-array";
import { type Demand, type DemandCurve, peakOf } from "../../result/capacity/demand.ts";
import { countText } from "../../result/number-text.ts";
import { Clock } from "../clock.ts";
import type { Spec } from "../drawing/chart.ts";
import { drawSvgs, startDrawing } from "../drawing/draw.ts";
import type { Frame } from "../drawing/tokens.ts";
import { labels } from "../drawing/value-axis.ts";
import { textWidth } from "../first-screen/text-width.ts";
import { html, type Markup, raw } from "../markup.ts";
import { escapeControls, shortenMiddle } from "../safe-text.ts";

/** A rate that a system can carry. */
export interface CapacityLine {
  /** Its name on wide screens, and on phones. The chart adds the rate. */
  readonly label: string;
  readonly short: string;
  readonly perSecond: number;
  /** Other lines are estimates, and dashed. */
  readonly isProven: boolean;
  /** Demand above the line of `today` is red. */
  readonly style: keyof typeof STYLES;
}

const STYLES = {
  today: { color: "var(--ink)", strokeWidth: 1 },
  next: { color: "var(--muted)", strokeWidth: 1 },
};
const ESTIMATE = { strokeDash: [5, 4] };

const HEIGHT_PX = 230;
const TEXT_PX = 13;
const LINE_PX = 16;
const LEFT_PX = 42;
/** Width of the whole drawing [px], and the most letters of a line's name. */
const SCREENS = { wide: { px: 660, letters: 36 }, phone: { px: 366, letters: 16 } };
/** A line above this multiple of the peak would flatten the curve, so it has only its label. */
const HIGHEST = 5;
const RATE_TICKS = 5;

const X = { field: "x", type: "quantitative" };
const Y = { field: "y", type: "quantitative" };

/** The demand over time, with a horizontal line for each capacity. */
export function demandChart(demand: Demand, lines: readonly CapacityLine[]): Markup {
  const peak = peakOf(demand);
  const rates = lines.map(({ perSecond }) => perSecond).filter((rate) => rate <= HIGHEST * peak);
  const [, top] = nice(0, Math.max(peak, ...rates) || 1, RATE_TICKS);
  const curve = demand.rush ?? demand.whole;
  const textOf = (line: CapacityLine, screen: Frame["name"]) =>
    `${shortenMiddle(escapeControls(screen === "wide" ? line.label : line.short), SCREENS[screen].letters)}: ${line.isProven ? "" : "≈ "}${countText(line.perSecond)}${line.perSecond > top ? " ↑" : ""}`;
  const frameOf = (name: Frame["name"]): Frame => {
    const right = 8 + Math.max(16, ...lines.map((line) => textWidth(textOf(line, name), TEXT_PX, true)));
    const width = SCREENS[name].px - LEFT_PX - right;
    return { name, width, height: HEIGHT_PX, left: LEFT_PX, right, top: 10, bottom: 22 };
  };
  const wide = frameOf("wide");
  const phone = frameOf("phone");
  const timesIn = (frame: Frame) => timeTicks(demand.start, curve, frame);
  const limit = lines.find(({ style }) => style === "today")?.perSecond ?? peak;
  const layer = [
    axes(top, [wide, phone].flatMap(timesIn)),
    ...areas(curve, limit),
    ...unsimulatedSpans(demand).map((span) => ({
      data: { values: span.map((x) => ({ x, y: top })) },
      mark: { type: "area", aria: false, color: "var(--page)", opacity: 0.7, orient: "vertical" },
      encoding: { x: X, y: Y },
    })),
    ...placed(lines, top).flatMap(({ line, yPx }) => [
      {
        data: { values: line.perSecond > top ? [] : [{ y: line.perSecond }] },
        mark: { type: "rule", aria: false, ...STYLES[line.style], ...(!line.isProven && ESTIMATE) },
        encoding: { y: Y },
      },
      label(
        { x: 1, wide: textOf(line, "wide"), phone: textOf(line, "phone") },
        {
          text: { expr: `width < ${wide.width} ? datum.phone : datum.wide` },
          align: "left",
          dx: 7,
          y: yPx,
          color: STYLES[line.style].color,
        },
      ),
    ]),
  ];
  startDrawing();
  const svgs = drawSvgs(
    { spec: () => ({ layer }), ticks: (frame) => timesIn(frame).map(([x]) => x) },
    [wide, phone],
    [`Traffic peaks at ${countText(peak)} requests/s`, ...lines.map((line) => textOf(line, "wide"))].join(
      ". ",
    ),
  );
  return html`<div class="demand">${svgs.map(raw)}</div>`;
}

/** The period that the chart shows, if that is not the whole scenario. */
export const chartPeriodText = ({ rush }: Demand): string => (rush ? " during its largest spike" : "");

/** The periods of the chart that no run covers, as shares of its width. */
export function unsimulatedSpans({
  rush,
  whole,
  simulated,
}: Demand): (readonly [from: number, to: number])[] {
  const { fromMs, toMs } = rush ?? whole;
  const xOf = (ms: number) => Math.max(0, Math.min(1, (ms - fromMs) / (toMs - fromMs)));
  return (
    [
      [0, xOf(simulated.fromMs)],
      [xOf(simulated.toMs), 1],
    ] as const
  ).filter(([from, to]) => from < to);
}

/** The end of the chart's legend, if it has a pale part. */
export function unsimulatedText(demand: Demand): string {
  if (unsimulatedSpans(demand).length === 0) return "";
  const clock = new Clock(demand.start);
  const { fromMs, toMs } = demand.simulated;
  return ` Only ${clock.second(fromMs)} to ${clock.second(toMs)} was simulated; the rest is pale.`;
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

const label = (datum: Spec, style: Spec): Spec => ({
  data: { values: [datum] },
  mark: { type: "text", aria: false, fontSize: TEXT_PX, ...style },
  encoding: { x: X },
});

/** Puts each label at the height of its line, or as near to it as the other labels allow. */
function placed(lines: readonly CapacityLine[], top: number): { line: CapacityLine; yPx: number }[] {
  let freePx = 0;
  return sort(lines, ({ perSecond }) => -perSecond).map((line, i) => {
    const lowestPx = HEIGHT_PX - LINE_PX * (lines.length - i - 0.5);
    const yPx = Math.max(freePx, Math.min(lowestPx, HEIGHT_PX * (1 - line.perSecond / top)));
    freePx = yPx + LINE_PX;
    return { line, yPx };
  });
}
