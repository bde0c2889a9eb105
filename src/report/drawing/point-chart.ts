import { extent, nice, ticks } from "d3-array";
import { escapeControls, shortenMiddle } from "../safe-text.ts";
import type { PageTable } from "../table-markup.ts";
import { axisBelow, roomForTitle } from "./axis-title.ts";
import type { Drawing, Key, Spec } from "./chart.ts";
import { plotLayer } from "./plot-layer.ts";
import { type Frame, LIMIT, seriesInk } from "./tokens.ts";
import { labels } from "./value-axis.ts";

/** A figure at a place of the axis, perhaps with its interval. */
export interface Point {
  x: number;
  y: number;
  low: number | null;
  high: number | null;
}

export interface PointChart {
  lead: string;
  /** Points of one series are joined by a line, in the order of x, unless `scattered`. */
  series: readonly { name: string; points: readonly Point[] }[];
  scattered: boolean;
  /** Whether to draw dots; default true. Many dots would hide the line. */
  dots?: boolean;
  x: Omit<PlaceAxis, "at">;
  y: { title: string; text: (value: number) => string };
  /** Horizontal lines at the limits of budgets. */
  limits: readonly number[];
  table: PageTable;
}

const LEVELS = 4;
const across = { field: "x", type: "quantitative" };
const up = { field: "y", type: "quantitative" };

/** Means with their intervals, over the varied value. */
export function pointChart(chart: PointChart): Drawing {
  const many = chart.series.length > 1;
  const keys = chart.series.map(({ name }, i): Key => ({ name, ink: seriesInk(i) }));
  const limit: Key[] = chart.limits.length > 0 ? [{ name: "limit of a budget", ink: LIMIT }] : [];
  return {
    lead: chart.lead,
    spec: () => specOf(chart),
    ticks: (frame) => fitting(chart.x.ticks, frame).map(({ at }) => at),
    axisTitle: { text: chart.y.title, abovePx: 12 },
    frame: (frame) => roomForTitle(chart.y.title, { ...frame, top: 26 }),
    keys: [...(many ? keys : []), ...limit],
    table: chart.table,
  };
}

/** The axis starts at 0, or at a round number if all values are far from 0. */
function domainOf({ series, limits }: PointChart): [number, number] {
  const points = series.flatMap((line) => line.points);
  const ends = points.flatMap(({ y, low, high }) => [y, low ?? y, high ?? y]);
  const [lowest = 0, most = 0] = extent([...ends, ...limits]);
  // Older documents may have intervals below 0 for figures that are never negative.
  const least = points.every(({ y }) => y >= 0) ? Math.max(0, lowest) : lowest;
  const from = least > 0.5 * most ? least : Math.min(0, least);
  return least === most ? nice(Math.min(0, from), most || 1, LEVELS) : nice(from, most, LEVELS);
}

function specOf(chart: PointChart): Spec {
  const { series, x, y, limits } = chart;
  const domain = domainOf(chart);
  const levels = ticks(...domain, LEVELS);
  const axes = {
    x: {
      ...across,
      scale: { domain: x.domain, nice: false, zero: false },
      axis: axisBelow(
        x.title,
        x.ticks.map(({ at, text }) => [at, text]),
      ),
    },
    y: {
      ...up,
      scale: { domain, nice: false, zero: false },
      axis: {
        values: levels,
        labelExpr: labels(levels.map((v) => [v, y.text(v)])),
        title: null,
        grid: true,
        labelOverlap: false,
      },
    },
  };
  return {
    layer: [
      plotLayer(axes),
      ...(x.breakAt === undefined ? [] : [breakLayer(x.breakAt)]),
      ...limits.map((at) => ({
        data: { values: [{ y: at }] },
        mark: {
          type: "rule",
          aria: false,
          stroke: LIMIT.colour,
          strokeDash: LIMIT.dash,
          strokeWidth: 1.5,
        },
        encoding: { y: up },
      })),
      ...series.flatMap(({ points }, i) => layersOf(points, i, chart)),
    ],
  };
}

/** Marks a gap in an axis. */
function breakLayer(at: number): Spec {
  return {
    data: { values: [{ x: at }] },
    mark: { type: "rule", aria: false, stroke: "var(--ink)", strokeDash: [2, 6], strokeWidth: 1 },
    encoding: { x: across },
  };
}

function layersOf(points: readonly Point[], i: number, { scattered, dots = true }: PointChart): Spec[] {
  const { colour, dash } = seriesInk(i);
  const sorted = [...points].sort((a, b) => a.x - b.x);
  const whiskers = sorted.filter(({ low, high }) => low !== null && high !== null);
  const values = sorted.map(({ x, y }, order) => ({ x, y, order }));
  return [
    {
      data: { values: whiskers.map(({ x, low, high }) => ({ x, y: low, y2: high })) },
      mark: { type: "rule", aria: false, stroke: colour, strokeWidth: 1.25, clip: true },
      encoding: { x: across, y: up, y2: { field: "y2" } },
    },
    ...(scattered
      ? []
      : [
          {
            data: { values },
            mark: {
              type: "line",
              aria: false,
              clip: true,
              stroke: colour,
              strokeWidth: 1.5,
              ...(dash === undefined ? {} : { strokeDash: dash }),
            },
            encoding: { x: across, y: up, order: { field: "order", type: "quantitative" } },
          },
        ]),
    ...(dots
      ? [
          {
            data: { values },
            mark: {
              type: "point",
              aria: false,
              filled: true,
              size: 24,
              opacity: 1,
              fill: colour,
              stroke: null,
            },
            encoding: { x: across, y: up },
          },
        ]
      : []),
  ];
}

/** Leaves out ticks at regular distances until the rest fits. */
function fitting<T extends { text: string }>(all: readonly T[], { width }: Frame): T[] {
  const widest = Math.max(1, ...all.map(({ text }) => text.length)) * 7 + 12;
  const room = Math.max(2, Math.floor(width / widest));
  const each = Math.ceil(all.length / room);
  return all.filter((_, i) => i % each === 0);
}

/** The places of varied values on an axis. */
export interface PlaceAxis {
  title: string;
  /** The place of a value, by its text. */
  at(value: string): number;
  ticks: readonly { at: number; text: string }[];
  domain: readonly [number, number];
  /** The gap between 0 and the smallest power, on a logarithmic axis. */
  breakAt?: number;
}

const LABEL_MAX = 14;

/**
 * Numbers with the same unit have a linear axis, or a logarithmic one if most of them would crowd at the left end. Other values
 * keep their order.
 */
export function placeAxis(path: string, values: readonly string[]): PlaceAxis {
  const title = escapeControls(path);
  const known = [...new Set(values)];
  const quantities = known.map((value) => /^(\d+(?:\.\d+)?)(.*)$/s.exec(value));
  const suffix = quantities[0]?.[2] ?? "";
  const numeric = known.length > 1 && quantities.every((quantity) => quantity?.[2] === suffix);
  if (!numeric) {
    const places = new Map(known.map((value, i) => [value, i]));
    return {
      title,
      at: (value) => places.get(value) ?? 0,
      ticks: known.map((value, at) => ({ at, text: shortenMiddle(escapeControls(value), LABEL_MAX) })),
      domain: [-0.5, known.length - 0.5],
    };
  }
  const numbers = known.map((value) => Number.parseFloat(value)).sort((a, b) => a - b);
  const powers = numbers.filter((number) => number > 0);
  const isCrowded = crowds(powers);
  // 0 has no logarithm. It stands a step before the smallest value.
  const [least = 1, most = 1] = extent(powers);
  const step = Math.log10(most / least) / Math.max(1, powers.length - 1);
  const place = (number: number): number =>
    isCrowded ? (number > 0 ? Math.log10(number) : Math.log10(least) - step) : number;
  const [low = 0, high = 1] = extent(numbers);
  const room = (place(high) - place(low)) * 0.04;
  const at = numbers.length <= 8 || isCrowded ? numbers : ticks(low, high, 8);
  return {
    title,
    at: (value) => place(Number.parseFloat(value)),
    ticks: at.map((number) => ({ at: place(number), text: `${number}${suffix}` })),
    domain: [place(low) - room, place(high) + room],
    ...(isCrowded && powers.length < numbers.length ? { breakAt: Math.log10(least) - step / 2 } : {}),
  };
}

/** Whether most of the ascending positive numbers lie in the first tenth of the range, as in 1, 10, 100, 1000. */
function crowds(powers: readonly number[]): boolean {
  return powers.length > 1 && (powers[powers.length >> 1] as number) <= 0.1 * (powers.at(-1) as number);
}
