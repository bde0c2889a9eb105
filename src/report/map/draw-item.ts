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
  const drawBox =
    box &&
    boxDrawer(item, box, appearances, points.length > 0 && points[0]?.y === points[1]?.y, insideHeight);
  const [family, { id, kind }] = "part" in item ? ["part", item.part] : ["link", item.link];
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

/** Makes room between the name and the notes of a label. */
const around = (label: Label, height: number): Label => ({
  ...label,
  height: label.height + height,
  runs: label.runs.map((run) =>
    run.tone === "name" ? run : { ...run, y: run.y + height + Math.sign(height) * NOTES_GAP },
  ),
});

/** @param isLevel whether the box belongs to a horizontal line or arrow */
function boxDrawer(
  item: MapItem,
  box: Box,
  appearances: readonly Appearance[],
  isLevel: boolean,
  insideHeight: number,
): (appearance: Appearance) => SvgElement[] {
  const labels = new Map(
    appearances.map((appearance) => [appearance, around(labelOf(item, appearance, box.width), insideHeight)]),
  );
  const badgesOf = ({ runs }: Label) => runs.filter(({ number }) => number !== undefined);
  const most = (count: (label: Label) => number) => range(Math.max(...[...labels.values()].map(count)));
  const texts = most(({ runs }) => runs.length);
  const badges = most((label) => badgesOf(label).length);
  const icon = iconOf(item);
  const symbol = icon
    ? [pathOf("icon", icon, { transform: path`translate(${box.x + INSET},${box.y + 5.5})` })]
    : [];
  const marks = appearances[0]?.replicas?.length ?? 0;
  const marksEnd = {
    x: box.x + box.width - INSET,
    y: box.y + (insideHeight > 0 ? TITLE_HEIGHT / 2 : box.height - BAR_HEIGHT),
  };
  const barWidth = box.width - 2 * INSET - 4 - (marks && marksWidth(marks) + MARKS_GAP);
  const bar = path`M${box.x + INSET + 2},${box.y + box.height - BAR_HEIGHT}h${barWidth}`;
  const hasAnyBar = appearances.some((appearance) => hasBar(item, appearance));
  // The label of a carrier or a level line stays next to the stroke below it, and that of an arrow on the arrow.
  const lowered =
    item.shape !== "tag" ? 0 : "part" in item && (isLevel || item.part.kind === "carrier") ? 1 : 0.5;
  return (appearance) => {
    const label = labels.get(appearance) as Label;
    const top = box.y + lowered * (box.height - label.height);
    const textAt = (name: string, { x, y }: Point, content: string): SvgElement => ({
      tag: "text",
      attributes: { class: name, x: Math.round(box.x + x), y: Math.round(top + y) },
      content,
    });
    const isBarShown = hasBar(item, appearance) && label.height + BAR_HEIGHT <= box.height;
    const percent = isBarShown ? Math.round(100 * Math.min(1, appearance.busy ?? 0)) : 0;
    const bars = [
      pathOf(isBarShown ? "trough" : "unused", bar),
      pathOf(percent > 0 ? "fill" : "unused", bar, { pathLength: 100, "stroke-dasharray": `${percent} 200` }),
    ];
    const fitted = { ...label, x: box.x + (box.width - label.width) / 2, y: top };
    const border = insideHeight > 0 ? { ...box, height: label.height } : box;
    return [
      rectOf("box", "link" in item && item.shape === "tag" ? fitted : border, 6),
      ...symbol,
      ...(hasAnyBar ? bars : []),
      ...replicaMarks(appearance.replicas ?? [], marksEnd),
      ...texts.map((i) => {
        const run = label.runs[i];
        return run
          ? textAt(run.isRight ? "right" : run.tone, run, run.text)
          : textAt("unused", { x: 0, y: 0 }, "");
      }),
      ...badges.flatMap((i) => {
        const { x = 0, y = 0, number } = badgesOf(label)[i] ?? {};
        const disc = { x: box.x + x - BADGE_WIDTH, y: top + y - 12, width: 16, height: 16 };
        return [
          rectOf(number ? "disc" : "unused", disc, 8),
          textAt(number ? "digits" : "unused", { x: x - BADGE_WIDTH + 8, y }, String(number ?? "")),
        ];
      }),
    ];
  };
}
