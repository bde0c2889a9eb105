/** Places the labels above the vertical lines of a chart. A label never leaves its line: it moves to one side of it, or up. */
import { least, sum } from "d3-array";

export interface MarkLabel {
  /** The position of its line. */
  readonly xPx: number;
  readonly widthPx: number;
}

export interface LabelPlace extends MarkLabel {
  /** The part of the text that touches the line. */
  readonly align: "center" | "left" | "right";
  /** 0 is the row next to the plot. The line continues up to this row. */
  readonly row: number;
}

/** Distance between a line and a text beside it. */
export const BESIDE_PX = 4;
/** Least distance between two texts, or between a text and the line of another. */
const GAP_PX = 3;
const ALIGNS = ["center", "right", "left"] as const;
const COSTS = { side: 1, row: 3, collision: 100 };

type Span = readonly [fromPx: number, toPx: number];

/** The best of all arrangements. A chart has at most three labels, and so 729 arrangements. */
export function placeLabels(labels: readonly MarkLabel[], frame: Span): LabelPlace[] {
  let arrangements: LabelPlace[][] = [[]];
  for (const label of labels) {
    const places = labels.flatMap((_, row) => ALIGNS.map((align) => ({ ...label, align, row })));
    arrangements = arrangements.flatMap((others) => places.map((place) => [...others, place]));
  }
  return least(arrangements, (places) => sum(places, (place) => costOf(place, places, frame))) ?? [];
}

function costOf(place: LabelPlace, all: readonly LabelPlace[], frame: Span): number {
  const [fromPx, toPx] = spanOf(place);
  const isCutOff = fromPx < frame[0] || toPx > frame[1];
  const isCovered = all.some((other) => other !== place && covers(other, place));
  if (isCutOff || isCovered) return COSTS.collision;
  return COSTS.row * place.row + (place.align === "center" ? 0 : COSTS.side);
}

/** Whether the text of a label in the same row, or the line of a higher label, is in the way of a text. */
function covers(other: LabelPlace, place: LabelPlace): boolean {
  if (other.row < place.row) return false;
  const [fromPx, toPx] = spanOf(place);
  const [otherFromPx, otherToPx] = other.row === place.row ? spanOf(other) : [other.xPx, other.xPx];
  // Two texts in a row need more room, or they would read as one.
  const gapPx = other.row === place.row ? 2 * GAP_PX : GAP_PX;
  return otherFromPx < toPx + gapPx && fromPx < otherToPx + gapPx;
}

function spanOf({ xPx, widthPx, align }: LabelPlace): Span {
  if (align === "left") return [xPx + BESIDE_PX, xPx + BESIDE_PX + widthPx];
  if (align === "right") return [xPx - BESIDE_PX - widthPx, xPx - BESIDE_PX];
  return [xPx - widthPx / 2, xPx + widthPx / 2];
}
