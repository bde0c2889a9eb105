import { max, mean, min, pairs, range, sort, sum } from "d3-array";
import { isotonicFit } from "../../stats/isotonic.ts";
import type { CallOrder } from "./call-order.ts";
import type { MapArrow, MapNode } from "./diagram.ts";
import { type Block, type Box, clamp, inRows, type Measure, type Point, type Size } from "./shapes.ts";

/** A box, a label or a passing arrow in its row. Calls go down; a map from left to right is turned at the end. */
interface Slot {
  width: number;
  height: number;
  /** Its centre, and the top of its row. */
  x: number;
  y: number;
  readonly row: number;
  readonly order: number;
  /** The slots that arrows connect it with. */
  readonly neighbours: Slot[];
}

const BOX_WIDTH = { min: 104, usual: 128, max: 190 };
const LABEL_WIDTH_MAX = 104;
/** Space around each slot, between the ends of arrows on a box, and for an arrow's head [px]. */
const GAP = 10;
const PORT_GAP = 12;
export const HEAD = 7;
/** Space between two rows, which grows with the distance that arrows go sideways [px]. */
const ROW_GAP = { min: 14, max: 44, slope: 0.2 };
const SWEEPS = 10;

interface CallOptions {
  /** The width that the rows may have, or their height if calls go from left to right [px]. */
  readonly room: number;
  readonly isSideways?: boolean;
  /** The length that the rows may spread over, in the direction of the calls [px]. */
  readonly length?: number;
  readonly measure: Measure;
}

const breadthOf = (row: readonly Slot[]): number => sum(row, ({ width }) => width + GAP) - GAP;

/** The slots of a map. Even rows have the boxes, and odd rows the labels of arrows. */
interface Grid {
  readonly rows: Slot[][];
  readonly boxes: Map<MapNode, Slot>;
  /** By arrow: its slots from top to bottom. The last but one is its label. */
  readonly courses: Map<MapArrow, Slot[]>;
}

/** Where an arrow leaves a slot on its way to a neighbouring slot [px]. */
type PortX = (slot: Slot, towards: Slot) => number;

/**
 * Lays out the parts of a region in rows, with callers above the parts that they call. Each arrow has its own slot in each row that it
 * passes, so it never crosses a box or another arrow's label. The slots get their sizes first, then their x, then their y.
 */
export function placeCalls(order: CallOrder, arrows: readonly MapArrow[], options: CallOptions): Block {
  const { rows, boxes, courses } = gridOf(order, arrows, options);
  const widthMax = Math.max(options.room, ...rows.map(breadthOf));
  for (const [{ shape }, slot] of boxes) if (shape === "bar" && !options.isSideways) slot.width = widthMax;
  const width = align(rows, widthMax);
  const ports = new Map([...boxes.values()].map((box) => [box, portsOf(box)]));
  const portX: PortX = (slot, towards) => ports.get(slot)?.get(towards) ?? slot.x;
  const bottoms = stackRows(rows, portX, options.length ?? 0);

  const turnedPoint = ({ x, y }: Point): Point => (options.isSideways ? { x: y, y: x } : { x, y });
  const boxOf = (slot: Slot): Box => ({
    ...turnedPoint({ x: slot.x - slot.width / 2, y: slot.y }),
    ...turned(slot, options),
  });
  const arrowSpots = [...courses].map(([item, slots]) => {
    const label = slots.at(-2) as Slot;
    const isUpwards = slots[0] !== boxes.get(item.from);
    const points = pointsOf(slots, isUpwards, portX, bottoms).map(turnedPoint);
    return { item, box: label.width > 0 ? boxOf(label) : undefined, points };
  });
  const nodeSpots = [...boxes].map(([item, slot]) => ({ item, box: boxOf(slot) }));
  return { ...turned({ width, height: bottoms.at(-1) ?? 0 }, options), spots: [...arrowSpots, ...nodeSpots] };
}

const turned = ({ width, height }: Size, { isSideways }: CallOptions): Size =>
  isSideways ? { width: height, height: width } : { width, height };

/** Sets the y of all slots, and returns the bottom of each row. The gaps between the rows grow to fill `length`. */
function stackRows(rows: readonly Slot[][], portX: PortX, length: number): number[] {
  const heights = rows.map((row) => max(row, (slot) => slot.height) ?? 0);
  const spare = (length - sum(heights)) / rows.length - HEAD;
  const gapMin = clamp(spare, ROW_GAP.min, ROW_GAP.max);
  const sidewaysFromAbove = (slot: Slot) =>
    max(slot.neighbours, (other) =>
      other.row < slot.row ? Math.abs(portX(slot, other) - portX(other, slot)) : 0,
    );
  const bottoms: number[] = [];
  let y = 0;
  for (const [i, row] of rows.entries()) {
    const gap = clamp((max(row, sidewaysFromAbove) ?? 0) * ROW_GAP.slope, gapMin, ROW_GAP.max);
    // Above a row of boxes, the heads of arrows need space too.
    if (i > 0) y += gap + (i % 2 === 0 ? HEAD : 0);
    for (const slot of row) slot.y = y;
    y += heights[i] ?? 0;
    bottoms.push(y);
  }
  return bottoms;
}

/** The points of an arrow, from its caller to its head. It runs straight through each row, and sideways only between rows. */
function pointsOf(
  slots: readonly Slot[],
  isUpwards: boolean,
  portX: PortX,
  bottoms: readonly number[],
): Point[] {
  const points: Point[] = [];
  for (const [i, [upper, lower]] of pairs(slots).entries()) {
    const upperX = portX(upper, lower);
    const lowerX = portX(lower, upper);
    const isFirst = i === 0;
    const isLast = i === slots.length - 2;
    if (isFirst) points.push({ x: upperX, y: upper.y + upper.height });
    points.push({ x: upperX, y: (bottoms[upper.row] ?? 0) + (isFirst && isUpwards ? HEAD : 0) });
    if (isLast) points.push({ x: lowerX, y: lower.y - HEAD });
    points.push({ x: lowerX, y: lower.y });
  }
  return isUpwards ? points.reverse() : points;
}

/** The slots with their sizes, in their order within each row. A _rank_ has the parts at one depth of calls, and a _tier_ is one row of a rank. */
function gridOf(order: CallOrder, arrows: readonly MapArrow[], options: CallOptions): Grid {
  const tiers = tiersOf(order.ranks, arrows, options.isSideways ? Infinity : options.room);
  const grid = emptyGrid(tiers, order, arrows);
  sizeBoxes(grid, tiers, options);
  sizeLabels(grid, arrows, options);
  // Labels follow the ends of their arrows, so that they add no crossing.
  const orderOf = (slot: Slot) =>
    slot.row % 2 === 0 ? slot.order : sum(slot.neighbours, (end) => end.order);
  return { ...grid, rows: grid.rows.map((row) => sort(row, orderOf)) };
}

/** A slot without a size for each box, and for each arrow in each row that it passes. */
function emptyGrid(
  tiers: readonly MapNode[][],
  { ranks, positionOf, positionAt }: CallOrder,
  arrows: readonly MapArrow[],
): Grid {
  const rows = range(2 * tiers.length - 1).map((): Slot[] => []);
  const addSlot = (row: number, order: number): Slot => {
    const slot = { width: 0, height: 0, x: 0, y: 0, row, order, neighbours: [] };
    rows[row]?.push(slot);
    return slot;
  };
  const boxes = new Map(
    tiers.flatMap((nodes, i) => nodes.map((node) => [node, addSlot(2 * i, positionOf(node))])),
  );
  const rankOf = (tier: number) => ranks.findIndex((nodes) => nodes.includes(tiers[tier]?.[0] as MapNode));
  const courses = new Map<MapArrow, Slot[]>();
  for (const arrow of arrows) {
    const ends = [arrow.from, arrow.to].map((node) => boxes.get(node) as Slot);
    const [upper, lower] = sort(ends, ({ row }) => row) as [Slot, Slot];
    const between = range(upper.row + 1, lower.row).map((row) =>
      addSlot(row, positionAt(arrow, rankOf(Math.floor(row / 2)))),
    );
    const slots = [upper, ...between, lower];
    for (const [above, below] of pairs(slots)) {
      above.neighbours.push(below);
      below.neighbours.push(above);
    }
    courses.set(arrow, slots);
  }
  return { rows, boxes, courses };
}

/** The boxes of a row are equally wide, and share the space that passing arrows leave. */
function sizeBoxes({ rows, boxes }: Grid, tiers: readonly MapNode[][], options: CallOptions): void {
  const { room, isSideways, measure } = options;
  for (const [i, nodes] of tiers.entries()) {
    const share = (room - breadthOf(rows[2 * i] ?? [])) / nodes.length;
    const widthMax = isSideways ? BOX_WIDTH.max : clamp(Math.floor(share), BOX_WIDTH.min, BOX_WIDTH.max);
    const widest = max(nodes, (node) => measure(node, widthMax).width) ?? 0;
    for (const node of nodes) {
      const width = node.shape === "bar" && !isSideways ? room : clamp(BOX_WIDTH.usual, widest, widthMax);
      Object.assign(boxes.get(node) as Slot, turned({ width, height: measure(node, width).height }, options));
    }
  }
}

/** Gives labels their space, the tallest first, because those show caches and problems. A label that does not fit is left out, except a cache. */
function sizeLabels({ rows, courses }: Grid, arrows: readonly MapArrow[], options: CallOptions): void {
  const labels = arrows.map((arrow) => ({ arrow, size: options.measure(arrow, LABEL_WIDTH_MAX) }));
  for (const { arrow, size } of sort(labels, ({ size }) => -size.height)) {
    const slot = courses.get(arrow)?.at(-2) as Slot;
    const needed = turned(size, options);
    const fits = breadthOf(rows[slot.row] ?? []) + needed.width <= options.room;
    if (size.height > 0 && (fits || arrow.shape === "cache")) Object.assign(slot, needed);
  }
}

/** Breaks each rank into the longest rows that have room for their boxes and for the arrows that pass. */
function tiersOf(ranks: CallOrder["ranks"], arrows: readonly MapArrow[], room: number): MapNode[][] {
  const tiers: MapNode[][] = [];
  for (const nodes of ranks) {
    const splits = range(nodes.length, 0, -1).map((length) => inRows(nodes, length));
    const fitting = splits.find((rows) =>
      rows.every((row, i) => leastWidth(row, [...tiers, ...rows.slice(0, i)], arrows) <= room),
    );
    tiers.push(...(fitting ?? inRows(nodes, 2)));
  }
  return tiers;
}

/** The width that a row needs for its narrowest boxes, and for the arrows between a row above it and a row below it [px]. */
function leastWidth(
  row: readonly MapNode[],
  rowsAbove: readonly MapNode[][],
  arrows: readonly MapArrow[],
): number {
  const above = new Set(rowsAbove.flat());
  const passing = arrows.filter(
    ({ from, to }) => !row.includes(from) && !row.includes(to) && above.has(from) !== above.has(to),
  );
  return row.length * (BOX_WIDTH.min + GAP) + (passing.length - 1) * GAP;
}

/** Moves each slot towards its neighbours, so that arrows become straight. Returns the width that the rows then take, from 0. */
function align(rows: readonly Slot[][], width: number): number {
  const all = rows.flat();
  for (const slot of all) slot.x = width / 2;
  // Rows with room to spare use some of it.
  const gaps = rows.map((row) => GAP + Math.min(GAP, (width - breadthOf(row)) / row.length));
  for (let sweep = 0; sweep < SWEEPS; sweep++)
    for (const i of [...rows.keys(), ...[...rows.keys()].reverse()]) {
      const row = rows[i] ?? [];
      const gap = gaps[i] ?? GAP;
      // The first sweeps centre each slot among its neighbours. The later ones straighten the arrows.
      const wanted = row.map((slot) =>
        sweep < SWEEPS / 2 ? (mean(slot.neighbours, (other) => other.x) ?? slot.x) : straightened(slot),
      );
      const centres = spread(
        wanted,
        row.map((slot) => slot.width + gap),
        -gap / 2,
        width + gap / 2,
      );
      for (const [place, slot] of row.entries()) slot.x = centres[place] ?? 0;
    }
  const left = min(all, (slot) => slot.x - slot.width / 2) ?? 0;
  for (const slot of all) slot.x -= left;
  return Math.round(max(all, (slot) => slot.x + slot.width / 2) ?? 0);
}

const isBox = ({ row, width }: Slot): boolean => row % 2 === 0 && width > 0;

/** The position at which an arrow bends once at most. It may end anywhere on a box. Boxes stay where they are. */
function straightened(slot: Slot): number {
  if (isBox(slot)) return slot.x;
  const nearest = (x: number, end: Slot) => {
    const reach = isBox(end) ? Math.max(0, end.width / 2 - 1.5 * PORT_GAP) : 0;
    return clamp(x, end.x - reach, end.x + reach);
  };
  // Arrows fan out at the end that has more of them.
  const fan = (end: Slot) => (isBox(end) ? end.neighbours.filter(({ row }) => row === slot.row).length : 0);
  const [quiet, crowded] = sort(slot.neighbours, fan, ({ row }) => -row) as [Slot, Slot];
  return nearest(nearest(quiet.x, crowded), quiet);
}

/** Where the arrows meet a box, by the slots that they come from. */
function portsOf({ x, width, row, neighbours }: Slot): Map<Slot, number> {
  return new Map(
    [row - 1, row + 1].flatMap((side) => {
      const slots = sort(
        neighbours.filter((slot) => slot.row === side),
        (slot) => slot.x,
      );
      const reach = width / 2 - PORT_GAP;
      const gap = Math.min(PORT_GAP, (2 * reach) / slots.length);
      const ports = spread(
        slots.map((slot) => slot.x),
        slots.map(() => gap),
        x - reach,
        x + reach,
      );
      return slots.map((slot, i) => [slot, ports[i] ?? x]);
    }),
  );
}

/** The centres nearest to the wanted ones that keep their order, their widths and the limits (isotonic regression). */
function spread(wanted: readonly number[], widths: readonly number[], from: number, to: number): number[] {
  const packed = widths.map((width, i) => sum(widths.slice(0, i)) + width / 2);
  const shifts = isotonicFit(wanted.map((x, i) => x - (packed[i] ?? 0)));
  return shifts.map((shift, i) => clamp(shift, from, to - sum(widths)) + (packed[i] ?? 0));
}
