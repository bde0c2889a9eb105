import { extent, ticks } from "d3-array";
import { type Curves, curvesOf, isBeyond, type Point, pointAt } from "../../findings/capacity/curves.ts";
import { atText, valueText } from "../../findings/capacity/search-words.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityBudget, CapacityResult } from "../../result/capacity/capacity-result.ts";
import { countText } from "../../result/number-text.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import type { Spec } from "../drawing/chart.ts";
import { drawSvgs } from "../drawing/draw.ts";
import { type Frame, LIMIT } from "../drawing/tokens.ts";
import { labels } from "../drawing/value-axis.ts";
import { textWidth } from "../first-screen/text-width.ts";
import { html, type Markup, raw } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { folded } from "../table-markup.ts";
import { counted, withNbsp } from "../words.ts";
import { BESIDE_PX, type LabelPlace, placeLabels } from "./mark-labels.ts";

/** Number of charts that are shown, and that are drawn at all. The table of tested values has every budget. */
const [SHOWN, DRAWN] = [3, 18];
/** Runs beyond this multiple of the highest marked load would squeeze the others. */
const LOAD_FACTOR_MAX = 2;
const TEXT_PX = 13;
/** Height of a row of labels above the plot. */
const ROW_PX = 18;

const SMALL: Frame = { name: "wide", width: 296, height: 104, left: 58, right: 10, top: 8, bottom: 22 };
const LARGE: Frame = { ...SMALL, width: 690, height: 260, bottom: 38 };
const X = { field: "x", type: "quantitative" };
const Y = { field: "y", type: "quantitative" };
const PLAIN_AXIS = { grid: false, tickCount: 10 };

/** Each budget's metric over the tested values. The first budget to break is large. */
export function budgetCurves(result: CapacityResult): Markup | null {
  const curves = curvesOf(result);
  const { budgets, alwaysZero, marks } = curves;
  if (budgets.length === 0) return null;
  const isOfLoad = result.axis === LOAD;
  const end =
    isOfLoad && marks.some(({ name }) => name === "Limit")
      ? LOAD_FACTOR_MAX * (marks.at(-1)?.number ?? 0)
      : Infinity;
  const today = curves.today.filter(({ number }) => number <= end);
  const charts = budgets
    .slice(0, DRAWN)
    .map((budget, i) => chart(result, { ...curves, today }, budget, i === 0));
  const missed = marks.find(({ name }) => name === "Missed");
  const more = charts.slice(SHOWN);
  return html`<section><h2>Budgets ${isOfLoad ? "as the traffic grows" : "at each tested value"}</h2>${isOfLoad && legend(result, curves, budgets[0] as CapacityBudget)}<div class="curves">${charts.slice(0, SHOWN)}</div>
<p class="note">Points are measured; triangles are off the scale. Red: beyond the budget. ${missed && escapeControls(`Grey: between the limit and the first miss, ${atText(result, missed)}. `)}${alwaysZero.length > 0 && escapeControls(`Always 0: ${goalsText(alwaysZero)}.`)}</p>
${more.length > 0 && folded(counted(more.length, "more budget"), html`<div class="curves">${more}</div>`)}</section>`;
}

/** Both systems at the load that the purchase is for; undefined without a purchase. */
function comparedPoints({
  today,
  bought: [bought],
}: Curves): { today: Point | undefined; bought: Point } | undefined {
  return bought && { today: pointAt(today, bought.number), bought };
}

/** Names the curves, with the values of the large chart's large points. Inside the plot, a label could lie on a curve. */
function legend(result: CapacityResult, curves: Curves, budget: CapacityBudget): Markup {
  const compared = comparedPoints(curves);
  const metricAt = (point: Point | undefined) => {
    const value = point?.values[budget.id];
    if (point === undefined || value === undefined) return null;
    const text = withNbsp(figureText(value, budget.unit, budget.max, budget.min));
    return html`: <span${isBeyond(budget, value) && html` class="beyond"`}>${text}</span>`;
  };
  const today = html`<b>Today’s system${result.system?.withoutFaults && " without its faults"}${metricAt(compared?.today)}</b>`;
  if (compared === undefined) return html`<p class="systems">${today}</p>`;
  const where = escapeControls(`${goalsText([budget.id])} ${atText(result, compared.bought)}`);
  return html`<p class="systems">${today} <b class="bought">Option ${curves.letter}${metricAt(compared.bought)}</b> <small>(${where})</small></p>`;
}

/** The range of a metric that a chart shows: twice or three times what its budget allows. */
function rangeOf({ max, min, unit }: CapacityBudget, values: readonly number[]): [number, number] {
  const [least = 0, most = 0] = extent(values);
  const reach = (allowed: number, used: number) => (used > 2 * allowed ? 3 : 2) * allowed || used || 1;
  if (max !== null) return [0, Math.min(unit === "share" ? 1 : Infinity, reach(max, most))];
  if (unit === "share") return [Math.max(0, 1 - reach(1 - (min ?? 0), 1 - least)), 1];
  return [0, Math.max(most, 2 * (min ?? 0))];
}

function layer(mark: Spec, values: readonly object[], encoding: Spec): Spec[] {
  return values.length === 0 ? [] : [{ data: { values }, mark: { aria: false, ...mark }, encoding }];
}

/** The chart of one budget: its metric for today's system, and for the capacity option (`bought`) if there is one. */
function chart(result: CapacityResult, curves: Curves, budget: CapacityBudget, isLarge: boolean): Markup {
  const { id, max, min, unit, text, severity } = budget;
  const { today, bought, marks } = curves;
  const range = rangeOf(
    budget,
    [...today, ...bought].flatMap(({ values }) => values[id] ?? []),
  );
  const xAxis = valueAxis(result, curves);
  const lines = marks.filter(({ name }) => name !== "Missed");
  const desk = isLarge ? LARGE : SMALL;
  const labelled = isLarge ? lines : [];
  const wide = withLabels(result, labelled, xAxis.domain, desk);
  const phone = withLabels(result, labelled, xAxis.domain, {
    ...desk,
    name: "phone",
    width: 290,
    height: isLarge ? 200 : 80,
  });
  const plot = { budget, range, isLarge };
  const compared = isLarge ? comparedPoints(curves) : undefined;
  const layers = [
    ...backgroundLayers(plot, marks, xAxis),
    ...layer(
      { type: "rule", color: { expr: "datum.colour" } },
      lines.map(({ name, number }) => ({ x: number, colour: lineColour(name) })),
      { x: X },
    ),
    ...markLabels(labelled, wide, phone),
    ...curve(today, plot, "var(--accent)"),
    ...curve(bought, plot, "var(--good)"),
    ...largePoint(compared?.today, plot, "var(--accent)"),
    ...largePoint(compared?.bought, plot, "var(--good)"),
  ];
  const svgs = drawSvgs(
    { spec: () => ({ layer: layers }), ticks: () => xAxis.ticks.map(([x]) => x) },
    [wide, phone],
    escapeControls(`${text}, over ${xAxis.title}`),
  );
  return html`<figure${isLarge && html` class="large"`}><figcaption><b><bdi>${escapeControls(id)}</bdi></b> ${limitText(max, min, unit, ["≥", "≤"])}${severity === "warn" && " (only warns)"}<small>${withNbsp(escapeControls(text))}</small></figcaption>${svgs.map(raw)}</figure>`;
}

/** The two axes, the red areas beyond the budget, the grey area between the limit and the first miss, and the budget's dashed lines. */
function backgroundLayers(
  { budget, range, isLarge }: Plot,
  marks: Curves["marks"],
  xAxis: ReturnType<typeof valueAxis>,
): Spec[] {
  const { min, max, unit } = budget;
  const beyondBudget: { y: number; y2: number }[] = [];
  if (min !== null) beyondBudget.push({ y: min, y2: range[0] });
  if (max !== null) beyondBudget.push({ y: max, y2: range[1] });
  const levels = [...new Set([...range, ...beyondBudget.map(({ y }) => y)])];
  const lastMet = marks.find(({ name }) => name === "Limit")?.number ?? xAxis.domain[0];
  const firstMissed = marks.find(({ name }) => name === "Missed")?.number ?? lastMet;
  return [
    ...layer({ type: "rect", color: LIMIT.colour, opacity: 0.08 }, beyondBudget, {
      y: {
        ...Y,
        scale: { domain: range, nice: false, zero: false },
        axis: {
          ...PLAIN_AXIS,
          title: null,
          domain: false,
          values: levels,
          labelExpr: labels(levels.map((y) => [y, figureText(y, unit, ...levels)])),
        },
      },
      y2: { field: "y2" },
    }),
    ...layer({ type: "rect", color: "var(--muted)", opacity: 0.1 }, [{ x: lastMet, x2: firstMissed }], {
      x: {
        ...X,
        scale: { domain: xAxis.domain, nice: false, zero: false },
        axis: {
          ...PLAIN_AXIS,
          title: isLarge ? xAxis.title : null,
          values: { expr: "ticks" },
          labelExpr: labels(xAxis.ticks),
        },
      },
      x2: { field: "x2" },
    }),
    ...layer({ type: "rule", color: LIMIT.colour, strokeDash: LIMIT.dash }, beyondBudget, { y: Y }),
  ];
}

type Range = readonly [number, number];

/** What the curves of one chart share. */
interface Plot {
  readonly budget: CapacityBudget;
  readonly range: Range;
  readonly isLarge: boolean;
}

/** A load has ticks at round rates. The unit of another key is known only from its tested values. */
function valueAxis(
  { axis, system }: CapacityResult,
  { today, bought, marks }: Curves,
): { domain: Range; title: string; ticks: [number, string][] } {
  const [low = 0, high = 0] = extent([...today, ...bought, ...marks], ({ number }) => number);
  const margin = 0.05 * (high - low) || 1;
  const domain = [low - margin, high + margin] as const;
  if (axis !== LOAD) {
    const ends = today.filter(({ number }) => number === low || number === high);
    return { domain, title: escapeControls(axis), ticks: ends.map(({ number, text }) => [number, text]) };
  }
  const rate = system ? system.own.perSecond / system.own.load : 1;
  return {
    domain,
    title: system ? "requests/s at the peak" : "times the scenario’s traffic",
    ticks: ticks(rate * Math.max(0, domain[0]), rate * domain[1], 5).map((tick) => [
      tick / rate,
      countText(tick),
    ]),
  };
}

const clamped = (value: number, [low, high]: Range): number => Math.max(low, Math.min(high, value));
const shareOf = (value: number, [low, high]: Range): number => (value - low) / (high - low);

const lineColour = (name: string): string => (name === "Limit" ? "var(--ink)" : "var(--waiting)");

function shapeOf(value: number, [low, high]: Range): string {
  if (value > high) return "triangle-up";
  return value < low ? "triangle-down" : "circle";
}

/** One line for a system, with its runs as small points. */
function curve(points: readonly Point[], { budget, range, isLarge }: Plot, colour: string): Spec[] {
  const dots = points.flatMap(({ number: x, values: { [budget.id]: value } }) =>
    value === undefined ? [] : { x, y: clamped(value, range), shape: shapeOf(value, range) },
  );
  const line = { type: "line", color: colour, strokeWidth: isLarge ? 2.5 : 2, strokeJoin: "round" };
  const size = isLarge ? 36 : 22;
  const dot = {
    type: "point",
    filled: true,
    color: colour,
    opacity: 0.65,
    shape: { expr: "datum.shape" },
    size: { expr: `datum.shape === "circle" ? ${size} : ${3 * size}` },
  };
  return [...layer(line, dots, { x: X, y: Y }), ...layer(dot, dots, { x: X, y: Y })];
}

/** Marks a value that the legend names. */
function largePoint(point: Point | undefined, { budget, range }: Plot, colour: string): Spec[] {
  const value = point?.values[budget.id];
  if (point === undefined || value === undefined) return [];
  const dot = {
    type: "point",
    filled: true,
    color: colour,
    opacity: 1,
    size: 110,
    shape: shapeOf(value, range),
  };
  return layer(dot, [{ x: point.number, y: clamped(value, range) }], { x: X, y: Y });
}

/** A frame with room for the labels above its vertical lines. */
interface LabelledFrame extends Frame {
  readonly texts: readonly string[];
  readonly places: readonly LabelPlace[];
}

function withLabels(
  result: CapacityResult,
  marks: Curves["marks"],
  domain: Range,
  frame: Frame,
): LabelledFrame {
  const texts = marks.map((mark) => `${mark.name} ${valueText(result, mark)}`);
  const places = placeLabels(
    marks.map(({ number }, i) => ({
      xPx: frame.width * shareOf(number, domain),
      widthPx: textWidth(texts[i] ?? "", TEXT_PX, true),
    })),
    [-frame.left, frame.width + frame.right],
  );
  const rows = Math.max(0, ...places.map(({ row }) => row + 1));
  return { ...frame, top: frame.top + rows * ROW_PX, texts, places };
}

/** The name and value of each vertical line. The line ends below a centred text, and runs along a text beside it. */
function markLabels(marks: Curves["marks"], wide: LabelledFrame, phone: LabelledFrame): Spec[] {
  const values = marks.map(({ name, number }, i) => ({
    x: number,
    text: wide.texts[i],
    colour: lineColour(name),
    wide: wide.places[i],
    phone: phone.places[i],
  }));
  const place = `datum[width < ${wide.width} ? "phone" : "wide"]`;
  const bottomPx = `(-6 - ${ROW_PX} * ${place}.row)`;
  const line = {
    type: "rule",
    color: { expr: "datum.colour" },
    y: 0,
    y2: { expr: `${bottomPx} - (${place}.align === "center" ? 0 : ${TEXT_PX + 1})` },
  };
  const text = {
    type: "text",
    color: "var(--ink)",
    fontSize: TEXT_PX,
    fontWeight: "bold",
    baseline: "bottom",
    align: { expr: `${place}.align` },
    dx: { expr: `{ left: ${BESIDE_PX}, center: 0, right: -${BESIDE_PX} }[${place}.align]` },
    y: { expr: bottomPx },
  };
  return [...layer(line, values, { x: X }), ...layer(text, values, { x: X, text: { field: "text" } })];
}
