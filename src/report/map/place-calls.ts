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

/**
 * Puts the parts of a region into rows, with a row of labels between each two. A rank that is too wide takes several rows. Each arrow has
 * its own slot in each row that it passes, so it never crosses a box or another arrow's label.
 */
export function placeCalls(order: CallOrder, arrows: readonly MapArrow[], options: CallOptions): Block {
  const { rows, boxes, courses } = slotsOf(order, arrows, options);
  const width = Math.max(options.room, ...rows.map(breadthOf));
  for (const [{ shape }, slot] of boxes) if (shape === "bar" && !options.isSideways) slot.width = width;
  const used = align(rows, width);
  const ports = new Map([...boxes.values()].map((box) => [box, portsOf(box)]));
  const xOf = (slot: Slot, towards: Slot) => ports.get(slot)?.get(towards) ?? slot.x;

  const heights = rows.map((row) => max(row, (slot) => slot.height) ?? 0);
  const spare = ((options.length ?? 0) - sum(heights)) / rows.length - HEAD;
  const gapMin = clamp(spare, ROW_GAP.min, ROW_GAP.max);
  let height = 0;
  const bottoms = rows.map((row, i) => {
    const shift = max(row, (slot) =>
      max(slot.neighbours, (other) => (other.row < i ? Math.abs(xOf(slot, other) - xOf(other, slot)) : 0)),
    );
    if (i > 0) height += clamp((shift ?? 0) * ROW_GAP.slope, gapMin, ROW_GAP.max) + (i % 2 === 0 ? HEAD : 0);
    for (const slot of row) slot.y = height;
    height += heights[i] ?? 0;
    return height;
  });

  const point = (x: number, y: number): Point => (options.isSideways ? { x: y, y: x } : { x, y });
  const boxOf = (slot: Slot): Box => ({
    ...point(slot.x - slot.width / 2, slot.y),
    ...turned(slot, options),
  });
  const ofArrows = [...courses].map(([item, slots]) => {
    const isUpwards = slots[0] !== boxes.get(item.from);
    const points = pairs(slots).flatMap(([upper, lower], i) => {
      const from = xOf(upper, lower);
      const to = xOf(lower, upper);
      const isLast = i === slots.length - 2;
      return [
        ...(i === 0 ? [point(from, upper.y + upper.height)] : []),
        point(from, (bottoms[upper.row] ?? 0) + (i === 0 && isUpwards ? HEAD : 0)),
        ...(isLast ? [point(to, lower.y - HEAD)] : []),
        point(to, lower.y),
      ];
    });
    const label = slots.at(-2) as Slot;
    return {
      item,
      box: label.width > 0 ? boxOf(label) : undefined,
      points: isUpwards ? points.reverse() : points,
    };
  });
  const ofNodes = [...boxes].map(([item, slot]) => ({ item, box: boxOf(slot) }));
  return { ...turned({ width: used, height }, options), spots: [...ofArrows, ...ofNodes] };
}

const turned = ({ width, height }: Size, { isSideways }: CallOptions): Size =>
  isSideways ? { width: height, height: width } : { width, height };

/** Even rows have the boxes. The course of an arrow has its slots from top to bottom; the last but one is its label. */
function slotsOf(
  { ranks, positionOf, positionAt }: CallOrder,
  arrows: readonly MapArrow[],
  options: CallOptions,
) {
  const { room, isSideways, measure } = options;
  const tiers = tiersOf(ranks, arrows, isSideways ? Infinity : room);
  const rows = range(2 * tiers.length - 1).map((): Slot[] => []);
  const add = (row: number, order: number): Slot => {
    const slot = { width: 0, height: 0, x: 0, y: 0, row, order, neighbours: [] };
    rows[row]?.push(slot);
    return slot;
  };
  const boxes = new Map(
    tiers.flatMap((nodes, i) => nodes.map((node) => [node, add(2 * i, positionOf(node))])),
  );
  const rankOf = (tier: number) => ranks.findIndex((nodes) => nodes.includes(tiers[tier]?.[0] as MapNode));
  const courses = new Map(
    arrows.map((arrow) => {
      const ends = [arrow.from, arrow.to].map((node) => boxes.get(node) as Slot);
      const [upper, lower] = sort(ends, ({ row }) => row) as [Slot, Slot];
      const between = range(upper.row + 1, lower.row).map((row) =>
        add(row, positionAt(arrow, rankOf(Math.floor(row / 2)))),
      );
      const slots = [upper, ...between, lower];
      for (const [a, b] of pairs(slots)) {
        a.neighbours.push(b);
        b.neighbours.push(a);
      }
      return [arrow, slots];
    }),
  );
  for (const [i, nodes] of tiers.entries()) {
    const share = (room - breadthOf(rows[2 * i] ?? [])) / nodes.length;
    const widthMax = isSideways ? BOX_WIDTH.max : clamp(Math.floor(share), BOX_WIDTH.min, BOX_WIDTH.max);
    const widest = max(nodes, (node) => measure(node, widthMax).width) ?? 0;
    for (const node of nodes) {
      const width = node.shape === "bar" && !isSideways ? room : clamp(BOX_WIDTH.usual, widest, widthMax);
      Object.assign(boxes.get(node) as Slot, turned({ width, height: measure(node, width).height }, options));
    }
  }
  // Caches come first, then the labels that show problems, which are the tallest. Labels without room are left out.
  const labels = arrows.map((arrow) => ({ arrow, size: measure(arrow, LABEL_WIDTH_MAX) }));
  for (const { arrow, size } of sort(labels, ({ size }) => -size.height)) {
    const slot = courses.get(arrow)?.at(-2) as Slot;
    const needed = turned(size, options);
    const hasRoom = breadthOf(rows[slot.row] ?? []) + needed.width <= room;
    if (size.height > 0 && (hasRoom || arrow.shape === "cache")) Object.assign(slot, needed);
  }
  // Labels follow the ends of their arrows, so that they add no crossing.
  const orderOf = ({ row, order, neighbours }: Slot) =>
    row % 2 === 0 ? order : sum(neighbours, (end) => end.order);
  return { rows: rows.map((row) => sort(row, orderOf)), boxes, courses };
}

/** Breaks each rank into rows that have room for their boxes and for the arrows that pass. */
function tiersOf(ranks: CallOrder["ranks"], arrows: readonly MapArrow[], room: number): MapNode[][] {
  const above = new Set<MapNode>();
  const fits = (rows: readonly MapNode[][]) =>
    rows.every((row, i) => {
      const side = (node: MapNode) =>
        row.includes(node) ? 0 : above.has(node) || rows.slice(0, i).flat().includes(node) ? -1 : 1;
      const passing = arrows.filter(({ from, to }) => side(from) * side(to) < 0).length;
      return row.length * (BOX_WIDTH.min + GAP) + (passing - 1) * GAP <= room;
    });
  return ranks.flatMap((nodes) => {
    const rows =
      range(nodes.length, 0, -1)
        .map((length) => inRows(nodes, length))
        .find(fits) ?? inRows(nodes, 2);
    for (const node of nodes) above.add(node);
    return rows;
  });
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
