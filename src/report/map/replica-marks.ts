import { html, type Markup } from "../markup.ts";
import type { Point } from "./shapes.ts";
import { path, type SvgElement, svgMarkup } from "./svg.ts";

const circle = (radius: number): string =>
  `m${-radius},0a${radius},${radius} 0 1 0 ${2 * radius},0a${radius},${radius} 0 1 0 ${-2 * radius},0`;

/** Each state has a shape of its own, so that it needs no colour. The paths start at the centre. */
const MARKS = {
  primary: { text: "primary", shape: circle(3) },
  synced: { text: "in sync", shape: circle(3) },
  behind: { text: "lagging", shape: "m0,-3l3,6h-6z" },
  stopped: { text: "down", shape: "m-3,-3l6,6m0,-6l-6,6" },
} as const;

export type ReplicaState = keyof typeof MARKS;

/** Distance between two marks, and the maximum width of all marks of a set [px]. */
const PITCH = 10;
const WIDTH_MAX = 50;

export const marksWidth = (count: number): number => Math.min(WIDTH_MAX, count * PITCH);

/** A row of marks that ends at a point. Many marks are drawn smaller. */
export function replicaMarks(states: readonly ReplicaState[], { x, y }: Point): SvgElement[] {
  const scale = (marksWidth(states.length) / (states.length * PITCH)).toFixed(2);
  return states.map((state, i) => ({
    tag: "path",
    attributes: {
      class: `replica-mark ${state}`,
      transform: `${path`translate(${x},${y})`}scale(${scale})`,
      d: `M${(i + 0.5 - states.length) * PITCH + 1},0${MARKS[state].shape}`,
    },
  }));
}

export const replicaLegend = (): Markup =>
  html`<p class="muted replica-legend">Replicas of a set: ${(Object.keys(MARKS) as ReplicaState[]).map(
    (state) =>
      html`<span><svg width="14" height="10" aria-hidden="true">${replicaMarks([state], { x: 8, y: 5 }).map(svgMarkup)}</svg>${MARKS[state].text}</span> `,
  )}</p>`;
