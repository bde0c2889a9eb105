import { extent, ticks } from "d3-array";
import {
  type Curves,
  curvesOf,
  isBeyond,
  type Point,
  pointAt,
  trendsOf,
} from "../../findings/capacity/curves.ts";
import { atText, valueTexts } from "../../findings/capacity/search-words.ts";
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

/** Number of charts that are shown, and that are drawn at all. The table of tested values has every budget. */
const [SHOWN, DRAWN] = [3, 18];
/** Runs beyond this multiple of the highest marked load would squeeze the others. */
const LOAD_FACTOR_MAX = 2;
const TEXT_PX = 13;

const SMALL: Frame = { name: "wide", width: 296, height: 104, left: 58, right: 10, top: 8, bottom: 22 };
const LARGE: Frame = { ...SMALL, width: 690, height: 250, top: 38, bottom: 38 };
const X = { field: "x", type: "quantitative" };
const Y = { field: "y", type: "quantitative" };

/** Each budget's metric over the tested values. The first budget to break is large. */
export function budgetCurves(result: CapacityResult): Markup | null {
  const curves = curvesOf(result);
  const { budgets, alwaysZero, bought, letter, marks } = curves;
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
  return html`<section><h2>Budgets ${isOfLoad ? "as the traffic grows" : "at each tested value"}</h2><div class="curves">${charts.slice(0, SHOWN)}</div>
<p class="note">${isOfLoad && `Today’s system${result.system?.withoutFaults ? " without its faults" : ""}: `}● several runs, ○ one run, △ off the scale. A line joins only values that differ by more than chance. ${bought.length > 0 && html`<b class="tone good">◆ Option ${letter}.</b> `}Red: beyond the budget. ${missed && escapeControls(`Grey: between the limit and the first miss, ${atText(result, missed)}. `)}${alwaysZero.length > 0 && escapeControls(`Always 0: ${goalsText(alwaysZero)}.`)}</p>
${more.length > 0 && folded(counted(more.length, "more budget"), html`<div class="curves">${more}</div>`)}</section>`;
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

function chart(result: CapacityResult, curves: Curves, budget: CapacityBudget, isLarge: boolean): Markup {
  const { id, max, min, unit, text, severity } = budget;
  const { today, bought, marks, letter } = curves;
  const range = rangeOf(
    budget,
    [...today, ...bought].flatMap(({ values }) => values[id] ?? []),
  );
  const bounds = [
    { y: min, y2: range[0] },
    { y: max, y2: range[1] },
  ].flatMap(({ y, y2 }) => (y === null ? [] : { y, y2 }));
  const levels = [...new Set([...range, ...bounds.map(({ y }) => y)])];
  const trends = trendsOf(result, curves, budget);
  const across = valueAxis(result, curves);
  const [limit, missed] = ["Limit", "Missed"].map((name) => marks.find((mark) => mark.name === name)?.number);
  const lines = marks.filter(({ name }) => name !== "Missed");
  const wide = isLarge ? LARGE : SMALL;
  const phone: Frame = { ...wide, name: "phone", width: 290, height: isLarge ? 200 : 80 };
  const compared = isLarge ? bought[0] : undefined;
  const plain = { grid: false, tickCount: 10 };
  const layers = [
    ...layer({ type: "rect", color: LIMIT.colour, opacity: 0.08 }, bounds, {
      y: {
        ...Y,
        scale: { domain: range, nice: false, zero: false },
        axis: {
          ...plain,
          title: null,
          domain: false,
          values: levels,
          labelExpr: labels(levels.map((y) => [y, figureText(y, unit, ...levels)])),
        },
      },
      y2: { field: "y2" },
    }),
    ...layer(
      { type: "rect", color: "var(--muted)", opacity: 0.14 },
      [{ x: limit ?? across.domain[0], x2: missed ?? limit ?? across.domain[0] }],
      {
        x: {
          ...X,
          scale: { domain: across.domain, nice: false, zero: false },
          axis: {
            ...plain,
            title: isLarge ? across.title : null,
            values: { expr: "ticks" },
            labelExpr: labels(across.ticks),
          },
        },
        x2: { field: "x2" },
      },
    ),
    ...layer({ type: "rule", color: LIMIT.colour, strokeDash: LIMIT.dash }, bounds, { y: Y }),
    ...layer(
      { type: "rule", color: { expr: "datum.colour" } },
      lines.map(({ name, number }) => ({
        x: number,
        colour: name === "Limit" ? "var(--ink)" : "var(--waiting)",
      })),
      { x: X },
    ),
    ...(isLarge ? markLabels(result, lines, across.domain, phone) : []),
    ...curve(today, budget, range, trends, {
      colour: "var(--accent)",
      shape: "circle",
      size: isLarge ? 64 : 36,
    }),
    ...curve(bought, budget, range, trends, {
      colour: "var(--good)",
      shape: "diamond",
      size: isLarge ? 110 : 60,
    }),
    ...pointLabel("A", compared && pointAt(today, compared.number), budget, range, across.domain),
    ...pointLabel(letter, compared, budget, range, across.domain),
  ];
  const svgs = drawSvgs(
    { spec: () => ({ layer: layers }), ticks: () => across.ticks.map(([x]) => x) },
    [wide, phone],
    escapeControls(`${text}, over ${across.title}`),
  );
  return html`<figure${isLarge && html` class="large"`}><figcaption><b><bdi>${escapeControls(id)}</bdi></b> ${limitText(max, min, unit, ["≥", "≤"])}${severity === "warn" && " (only warns)"}<small>${withNbsp(escapeControls(text))}</small></figcaption>${svgs.map(raw)}</figure>`;
}

type Range = readonly [number, number];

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

function curve(
  points: readonly Point[],
  budget: CapacityBudget,
  range: Range,
  trends: ReturnType<typeof trendsOf>,
  { colour, shape, size }: { colour: string; shape: string; size: number },
): Spec[] {
  const all = points.flatMap(({ number: x, seeds, values: { [budget.id]: y } }) =>
    y === undefined ? [] : { x, y, seeds },
  );
  const joined = trends(all.map(({ y }) => y)).flatMap((ends, line) =>
    ends.map((i) => ({ ...all[i], line })),
  );
  const dots = all.map(({ x, y, seeds }) => ({
    x,
    y: clamped(y, range),
    fill: seeds > 1 ? colour : "var(--page)",
    shape: y > range[1] ? "triangle-up" : y < range[0] ? "triangle-down" : shape,
  }));
  return [
    ...layer({ type: "line", color: colour, strokeWidth: 2, clip: true }, joined, {
      x: X,
      y: Y,
      detail: { field: "line", type: "nominal" },
    }),
    ...layer(
      {
        type: "point",
        size,
        opacity: 1,
        stroke: colour,
        strokeWidth: 1.5,
        fill: { expr: "datum.fill" },
        shape: { expr: "datum.shape" },
      },
      dots,
      { x: X, y: Y },
    ),
  ];
}

/** "B: 15.2 s", beside its point. */
function pointLabel(
  letter: string | undefined,
  point: Point | undefined,
  budget: CapacityBudget,
  range: Range,
  domain: Range,
): Spec[] {
  const value = point?.values[budget.id];
  const isOfPurchase = letter !== "A";
  // Within the budget, today's point may be too near that of the purchase for two labels.
  if (point === undefined || value === undefined || !(isOfPurchase || isBeyond(budget, value))) return [];
  // The curve of a purchase goes to the right.
  const isLeft = shareOf(point.number, domain) > (isOfPurchase ? 0.3 : 0.7);
  const mark = {
    type: "text",
    text: `${letter}: ${figureText(value, budget.unit, budget.max, budget.min)}`,
    color: isBeyond(budget, value) ? "var(--bad)" : "var(--good)",
    fontSize: TEXT_PX,
    fontWeight: "bold",
    align: isLeft ? "right" : "left",
    dx: isLeft ? -8 : 8,
    dy: shareOf(value, range) < 0.12 ? -8 : 14,
  };
  return layer(mark, [{ x: point.number, y: clamped(value, range) }], { x: X, y: Y });
}

/** The name and value above each vertical line, or as near to it as the other labels allow. */
function markLabels(result: CapacityResult, marks: Curves["marks"], domain: Range, phone: Frame): Spec[] {
  const texts = marks.map((mark) => ({ name: mark.name, value: valueTexts(result, mark)[0] }));
  const gapPx = 8 + Math.max(36, ...texts.map(({ value }) => textWidth(value, TEXT_PX, true)));
  const [widePx, phonePx] = [LARGE, phone].map(({ width, right }) => {
    let lastPx = -Infinity;
    return marks.map(({ number }, i) => {
      lastPx = clamped(width * shareOf(number, domain), [
        lastPx + gapPx,
        width + right - gapPx * (marks.length - i - 0.5),
      ]);
      return lastPx;
    });
  });
  const values = texts.map((text, i) => ({ ...text, wide: widePx?.[i], phone: phonePx?.[i] }));
  const mark = {
    type: "text",
    color: "var(--ink)",
    fontSize: TEXT_PX,
    x: { expr: `width < ${LARGE.width} ? datum.phone : datum.wide` },
  };
  return [
    ...layer({ ...mark, y: -28 }, values, { text: { field: "name" } }),
    ...layer({ ...mark, y: -13, fontWeight: "bold" }, values, { text: { field: "value" } }),
  ];
}
