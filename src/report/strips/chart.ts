import { stretchedChart } from "../drawing/draw.ts";
import { type Markup, raw } from "../markup.ts";
import type { LaneShape } from "./shapes.ts";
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

/** All strips share one Vega-Lite specification, and differ only in their data. */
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

/** The corners of the steps of an area. Between its pieces, the area has no height. */
function cornersOf({ areas }: LaneShape, tone: Tone) {
  return areas
    .filter((area) => area.tone === tone)
    .flatMap(({ left, right, top, bottom }, i, all) => [
      ...(all[i - 1]?.right === left ? [] : [{ left, top: bottom, bottom }]),
      { left, top, bottom },
      { left: right, top, bottom },
      ...(all[i + 1]?.left === right ? [] : [{ left: right, top: bottom, bottom }]),
    ]);
}

/**
 * The chart of a strip, without its labels.
 *
 * @param faults the start of each fault, as a share of the time axis
 */
export function chartSvg(shapes: readonly LaneShape[], faults: readonly number[], heightPx: number): Markup {
  return raw(
    draw(heightPx, {
      faults: faults.map((left) => ({ left })),
      bases: shapes.flatMap(({ lane, bottom }) => (lane.isBar ? [] : { top: bottom + 0.5 })),
      areas: shapes.flatMap((shape, i) =>
        TONES.flatMap((tone) =>
          cornersOf(shape, tone).map((corner) => ({
            ...corner,
            area: `${i} ${tone}`,
            colour: COLOURS[tone],
          })),
        ),
      ),
      outages: shapes.flatMap(({ outages }) => outages),
      levels: shapes.flatMap(({ level }) => level ?? []),
      moments: shapes.flatMap(({ moments }) => moments),
      gaps: shapes.flatMap(({ gaps }) => gaps),
    }),
  );
}
