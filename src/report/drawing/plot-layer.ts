import type { Spec } from "./chart.ts";

/** Name of the invisible layer that owns both scales. */
const PLOT = "plot";
/** An invisible layer that owns both scales, so that a chart without a point still has its axes. */
export const plotLayer = (encoding: Spec): Spec => ({
  name: PLOT,
  data: { values: [] },
  mark: { type: "point", aria: false },
  encoding,
});
const PLACE = `<g class="mark-symbol role-mark ${PLOT}_marks"/>`;

/** Puts a drawing below the first layer of series. */
export function inPlace(svg: string, inside: string): string {
  if (inside !== "" && !svg.includes(PLACE)) throw new Error("a drawing with a title needs a plot layer");
  return svg.replace(PLACE, () => inside);
}
