import { stretchedChart } from "../drawing/draw.ts";
import { type Markup, raw } from "../markup.ts";
import type { Box, LaneShape } from "./shapes.ts";
import { TONES, type Tone } from "./strip.ts";

const COLOURS: Readonly<Record<Tone, string>> = {
  context: "var(--grid)",
  served: "var(--whole)",
  degraded: "var(--ok)",
  late: "var(--late)",
  lost: "var(--lost)",
  waiting: "var(--grid)",
};

const x = { field: "left", type: "quantitative", scale: { domain: [0, 1] }, axis: null };
const y = { field: "top", type: "quantitative", scale: null, axis: null, stack: null };
const BOX = { x, x2: { field: "right" }, y, y2: { field: "bottom" } };
const LINE = { x, y, detail: { field: "line" }, stroke: { field: "colour", scale: null } };

/** All strips and rows share one Vega-Lite specification, and differ only in their data. */
const draw = stretchedChart({
  layer: [
    { data: { name: "faults" }, mark: { type: "rule", stroke: "var(--grid)" }, encoding: { x } },
    { data: { name: "bases" }, mark: { type: "rule", stroke: "var(--rule)" }, encoding: { y } },
    {
      data: { name: "areas" },
      mark: { type: "area", orient: "vertical", order: false, opacity: 1 },
      encoding: { x, y, y2: BOX.y2, detail: { field: "area" }, fill: { field: "colour", scale: null } },
    },
    {
      data: { name: "lines" },
      mark: { type: "line", order: false, strokeWidth: 1 },
      encoding: LINE,
    },
    { data: { name: "boldLines" }, mark: { type: "line", order: false, strokeWidth: 2 }, encoding: LINE },
    {
      data: { name: "outages" },
      mark: { type: "rect", filled: false, stroke: COLOURS.lost, strokeWidth: 1.2, strokeDash: [4, 3] },
      encoding: BOX,
    },
    {
      data: { name: "levels" },
      mark: { type: "rule", stroke: "var(--muted)", strokeDash: [2, 3] },
      encoding: { y },
    },
    { data: { name: "moments" }, mark: { type: "rect", fill: "var(--accent)" }, encoding: BOX },
    { data: { name: "gaps" }, mark: { type: "rect", fill: COLOURS.lost }, encoding: BOX },
  ],
});

/** The steps of one colour, in order of time. */
interface Steps {
  readonly colour: string;
  readonly boxes: readonly Box[];
}

/** All that a chart over time shows, from back to front. */
interface Layers {
  /** The start of each fault, as a share of the time axis. */
  readonly faults: readonly number[];
  /** Base lines [px from the top]. */
  readonly bases: readonly number[];
  readonly areas: readonly Steps[];
  /** Lines along the tops of boxes. */
  readonly lines?: readonly Steps[];
  readonly boldLines?: readonly Steps[];
  readonly outages?: readonly Box[];
  readonly levels?: readonly Box[];
  readonly moments?: readonly Box[];
  readonly gaps?: readonly Box[];
}

/** Between its pieces, an area has no height. */
const areaCorners = ({ colour, boxes }: Steps, area: number) =>
  boxes
    .flatMap(({ left, right, top, bottom }, i) => [
      ...(boxes[i - 1]?.right === left ? [] : [{ left, top: bottom, bottom }]),
      { left, top, bottom },
      { left: right, top, bottom },
      ...(boxes[i + 1]?.left === right ? [] : [{ left: right, top: bottom, bottom }]),
    ])
    .map((corner) => ({ ...corner, area, colour }));

/** A new line begins after each gap. */
function lineCorners({ colour, boxes }: Steps, curve: number) {
  let piece = 0;
  return boxes.flatMap(({ left, right, top }, i) => {
    if (boxes[i - 1]?.right !== left) piece++;
    return [left, right].map((side) => ({ left: side, top, line: `${curve} ${piece}`, colour }));
  });
}

/** A chart over time, without its labels. It takes the width of its container. */
export const layersSvg = (
  heightPx: number,
  { faults, bases, areas, lines = [], boldLines = [], ...boxes }: Layers,
): Markup =>
  raw(
    draw(heightPx, {
      ...boxes,
      faults: faults.map((left) => ({ left })),
      bases: bases.map((bottom) => ({ top: bottom + 0.5 })),
      areas: areas.flatMap(areaCorners),
      lines: lines.flatMap(lineCorners),
      boldLines: boldLines.flatMap(lineCorners),
    }),
  );

/**
 * The chart of a strip, without its labels.
 *
 * @param faults the start of each fault, as a share of the time axis
 */
export const chartSvg = (shapes: readonly LaneShape[], faults: readonly number[], heightPx: number): Markup =>
  layersSvg(heightPx, {
    faults,
    bases: shapes.flatMap(({ lane, bottom }) => (lane.isBar ? [] : bottom)),
    areas: shapes.flatMap(({ areas }) =>
      TONES.map((tone) => ({ colour: COLOURS[tone], boxes: areas.filter((area) => area.tone === tone) })),
    ),
    boldLines: shapes.map(({ line }) => ({ colour: COLOURS.served, boxes: line })),
    outages: shapes.flatMap(({ outages }) => outages),
    levels: shapes.flatMap(({ levels }) => levels),
    moments: shapes.flatMap(({ moments }) => moments),
    gaps: shapes.flatMap(({ gaps }) => gaps),
  });
