import { pairs, range } from "d3-array";
import type { Appearance } from "./appearance.ts";
import type { MapItem } from "./diagram.ts";
import {
  BADGE_WIDTH,
  BAR_HEIGHT,
  hasBar,
  INSET,
  iconOf,
  type Label,
  labelOf,
  type Run,
  TITLE_HEIGHT,
} from "./label.ts";
import { HEAD } from "./place-calls.ts";
import { marksWidth, replicaMarks } from "./replica-marks.ts";
import type { Box, Point, Spot } from "./shapes.ts";
import { path, rounded, type SvgElement } from "./svg.ts";

/** Space above the notes of a set, and before its marks [px]. */
const NOTES_GAP = 4;
const MARKS_GAP = 4;

const pathOf = (name: string, d: string, more = {}): SvgElement => ({
  tag: "path",
  attributes: { class: name, d, ...more },
});

const rectOf = (name: string, { x, y, width, height }: Box, rx: number): SvgElement => ({
  tag: "rect",
  attributes: {
    class: name,
    x: rounded(x),
    y: rounded(y),
    width: rounded(width),
    height: rounded(height),
    rx,
  },
});

/** A line through points. It leaves and reaches each point in the direction of its last piece. */
function courseOf(points: readonly Point[]): string {
  const isDown = points.at(-1)?.x === points.at(-2)?.x;
  const pieces = pairs(points).map(([a, b]) => {
    const x = (a.x + b.x) / 2;
    const y = (a.y + b.y) / 2;
    if (a.x === b.x || a.y === b.y) return path`L${b.x},${b.y}`;
    return isDown
      ? path`C${a.x},${y} ${b.x},${y} ${b.x},${b.y}`
      : path`C${x},${a.y} ${x},${b.y} ${b.x},${b.y}`;
  });
  return path`M${points[0]?.x ?? 0},${points[0]?.y ?? 0}` + pieces.join("");
}

export const tieOf = ({ points = [] }: Spot): SvgElement => pathOf("tie", courseOf(points));

/** The stroke of a line, or of an arrow with its head. */
function strokesOf(item: MapItem, points: readonly Point[]): SvgElement[] {
  const [before, tip] = points.slice(-2);
  if (before === undefined || tip === undefined) return [];
  if ("part" in item) return [pathOf("arrow", courseOf(points))];
  const x = HEAD * Math.sign(tip.x - before.x);
  const y = HEAD * Math.sign(tip.y - before.y);
  return [
    pathOf("arrow", courseOf([...points.slice(0, -1), { x: tip.x - x / 2, y: tip.y - y / 2 }])),
    pathOf("head", path`M${tip.x},${tip.y}l${0.6 * y - x},${0.6 * x - y}l${-1.2 * y},${-1.2 * x}Z`),
  ];
}

/** Returns a function that draws an item with one of its appearances. Each drawing has the same elements, so playback only changes their values. */
export function itemDrawer(
  item: MapItem,
  { box, points = [], insideHeight = 0 }: Spot,
  appearances: readonly Appearance[],
): (appearance: Appearance) => SvgElement {
  const strokes = strokesOf(item, points);
  const isLevel = points.length > 0 && points[0]?.y === points[1]?.y;
  const drawBox = box && boxDrawer(item, box, appearances, isLevel, insideHeight);
  const family = "part" in item ? "part" : "link";
  const { id, kind } = "part" in item ? item.part : item.link;
  return (appearance) => {
    return {
      tag: "g",
      attributes: {
        class: [family, kind, `as-${item.shape}`, ...appearance.states].join(" "),
        [`data-${family}`]: id,
      },
      content: [...strokes, ...(drawBox?.(appearance) ?? [])],
    };
  };
}

/** Moves the notes of a label down, so that the parts inside a frame fit between its name and its notes. */
function withSpaceInside(label: Label, insideHeight: number): Label {
  if (insideHeight === 0) return label;
  const runs = label.runs.map((run) =>
    run.tone === "name" ? run : { ...run, y: run.y + insideHeight + NOTES_GAP },
  );
  return { ...label, height: label.height + insideHeight, runs };
}

/**
 * Returns a function that draws a box with its symbol, bar and texts. Every drawing has as many texts and badges as the fullest appearance
 * needs. Those that it does not need get the class "unused".
 *
 * @param isLevel whether the box belongs to a horizontal line or arrow
 */
function boxDrawer(
  item: MapItem,
  box: Box,
  appearances: readonly Appearance[],
  isLevel: boolean,
  insideHeight: number,
): (appearance: Appearance) => SvgElement[] {
  const labels = new Map(
    appearances.map((appearance) => [
      appearance,
      withSpaceInside(labelOf(item, appearance, box.width), insideHeight),
    ]),
  );
  const textCount = Math.max(...Array.from(labels.values(), ({ runs }) => runs.length));
  const badgeCount = Math.max(...Array.from(labels.values(), (label) => numberedRuns(label).length));
  const icon = iconOf(item);
  const symbol = icon
    ? [pathOf("icon", icon, { transform: path`translate(${box.x + INSET},${box.y + 5.5})` })]
    : [];
  const replicaCount = appearances[0]?.replicas?.length ?? 0;
  const marksEnd = {
    x: box.x + box.width - INSET,
    y: box.y + (insideHeight > 0 ? TITLE_HEIGHT / 2 : box.height - BAR_HEIGHT),
  };
  const marksSpace = replicaCount === 0 ? 0 : marksWidth(replicaCount) + MARKS_GAP;
  const barWidth = box.width - 2 * INSET - 4 - marksSpace;
  const barPath = path`M${box.x + INSET + 2},${box.y + box.height - BAR_HEIGHT}h${barWidth}`;
  const hasAnyBar = appearances.some((appearance) => hasBar(item, appearance));
  const alignment = verticalAlignment(item, isLevel);
  return (appearance) => {
    const label = labels.get(appearance) as Label;
    const corner = { x: box.x, y: box.y + alignment * (box.height - label.height) };
    const isBarShown = hasBar(item, appearance) && label.height + BAR_HEIGHT <= box.height;
    const badges = numberedRuns(label);
    let border = box;
    if ("link" in item && item.shape === "tag")
      border = { ...label, x: box.x + (box.width - label.width) / 2, y: corner.y };
    else if (insideHeight > 0) border = { ...box, height: label.height };
    return [
      rectOf("box", border, 6),
      ...symbol,
      ...(hasAnyBar ? barOf(barPath, isBarShown, appearance) : []),
      ...replicaMarks(appearance.replicas ?? [], marksEnd),
      ...range(textCount).map((i) => runOf(corner, label.runs[i])),
      ...range(badgeCount).flatMap((i) => badgeOf(corner, badges[i])),
    ];
  };
}

/** The texts that follow the number of a fault. */
const numberedRuns = ({ runs }: Label): Run[] => runs.filter(({ number }) => number !== undefined);

/** Where a label stands if it does not fill the height of its box: 0 at the top, 1 at the bottom. */
function verticalAlignment(item: MapItem, isLevel: boolean): number {
  if (item.shape !== "tag") return 0;
  // The label of a carrier or a level line stays next to the stroke below it, and that of an arrow on the arrow.
  const isAboveStroke = "part" in item && (isLevel || item.part.kind === "carrier");
  return isAboveStroke ? 1 : 0.5;
}

function barOf(d: string, isShown: boolean, { busy = 0 }: Appearance): SvgElement[] {
  const percent = isShown ? Math.round(100 * Math.min(1, busy)) : 0;
  return [
    pathOf(isShown ? "trough" : "unused", d),
    pathOf(percent > 0 ? "fill" : "unused", d, { pathLength: 100, "stroke-dasharray": `${percent} 200` }),
  ];
}

const textOf = (name: string, corner: Point, { x, y }: Point, content: string): SvgElement => ({
  tag: "text",
  attributes: { class: name, x: Math.round(corner.x + x), y: Math.round(corner.y + y) },
  content,
});

function runOf(corner: Point, run: Run | undefined): SvgElement {
  if (run === undefined) return textOf("unused", corner, { x: 0, y: 0 }, "");
  return textOf(run.isRight ? "right" : run.tone, corner, run, run.text);
}

/** The number of a fault on a disc, before a text. */
function badgeOf(corner: Point, { x = 0, y = 0, number }: Partial<Run> = {}): SvgElement[] {
  const disc = { x: corner.x + x - BADGE_WIDTH, y: corner.y + y - 12, width: 16, height: 16 };
  return [
    rectOf(number ? "disc" : "unused", disc, 8),
    textOf(number ? "digits" : "unused", corner, { x: x - BADGE_WIDTH + 8, y }, String(number ?? "")),
  ];
}
