import { max, sort, sum } from "d3-array";
import { callOrderOf } from "./call-order.ts";
import type { Diagram, MapNode } from "./diagram.ts";
import { placeGrid, placeRegion, TIE, tied } from "./place-frames.ts";
import { type Block, type Measure, moved, type Spot, stacked, vertical } from "./shapes.ts";

/** Two regions stand side by side from this width on, with this space for their lines [px]. */
const PAIR = { roomMin: 760, gap: 124 };
/** The least width of a line that goes down, with its label; and the space around lines [px]. */
const LINE_WIDTH_MIN = 78;
const LINE_GAP = 12;
/** Wider requests would each seem to belong to the region below them [px]. */
const USERS_WIDTH = 212;

interface Regions {
  readonly count: number;
  readonly place: (region: number, room: number) => Block;
  /** The lines from a region to a later one. */
  readonly lines: readonly { readonly item: MapNode; readonly from: number; readonly to: number }[];
  readonly measure: Measure;
}

/** The position of everything on a map, for all moments of a run. @param room the width that the map should keep to [px] */
export function placementOf(diagram: Diagram, room: number, measure: Measure): Block {
  const placers = diagram.regions.map((region) => {
    const order = callOrderOf(region);
    return (width: number) => placeRegion(region, order, width, measure);
  });
  const lines = diagram.lines.map((item) => {
    const [from = 0, to = 0] = (item.part.members ?? []).map((end) =>
      diagram.regions.findIndex(({ frame }) => frame?.part.name === end),
    );
    return { item, from, to };
  });
  const count = placers.length;
  const regions: Regions = { count, lines, measure, place: (i, width) => placers[i]?.(width) as Block };
  const isPaired = room >= PAIR.roomMin && (count === 2 || count === 3);
  const middle = isPaired ? sideBySide(regions, room) : inColumn(regions, room);
  const above = placeGrid(diagram.above, Math.min(middle.width, USERS_WIDTH * diagram.above.length), measure);
  const below = stacked(
    diagram.below.map((bar) => placeGrid([bar], middle.width, measure)),
    TIE / 2,
  );
  // A tie to only some regions would say that the others have no part in the queues.
  const isTied = below.height > 0 && count === (isPaired ? 2 : 1);
  return stacked([above, isTied ? tied(middle, "bottom") : middle, below], TIE);
}

/** Two regions with their lines between them. A third region stands below both. */
function sideBySide({ count, place, lines, measure }: Regions, room: number): Block {
  const between = (a: number, b: number) =>
    lines.filter(({ from, to }) => from === a && to === b).map(({ item }) => item);
  const [left, right] = [0, 1].map((region) => place(region, (room - PAIR.gap) / 2)) as [Block, Block];
  const across = stacked(
    between(0, 1).map((item) => {
      const box = { x: 0, y: 0, width: PAIR.gap, height: measure(item, PAIR.gap).height };
      const y = box.height + LINE_GAP / 2;
      return {
        ...box,
        height: y,
        spots: [
          {
            item,
            box,
            points: [
              { x: 0, y },
              { x: PAIR.gap, y },
            ],
          },
        ],
      };
    }),
    2 * LINE_GAP,
  );
  const height = Math.max(left.height, right.height, across.height + 2 * LINE_GAP);
  const stretched = ({ spots }: Block) =>
    spots.map((spot, i) => (i === 0 && spot.box ? { ...spot, box: { ...spot.box, height } } : spot));
  const rightX = left.width + PAIR.gap;
  const width = rightX + right.width;
  const spots = [
    ...stretched(left),
    ...moved({ spots: stretched(right) }, rightX, 0),
    ...moved(across, left.width, (height - across.height) / 2),
  ];
  if (count === 2) return { width, height, spots };
  const third = place(2, 0.7 * width);
  const thirdX = (width - third.width) / 2;
  const down = linesDown(
    [...columnsOf(between(0, 2), thirdX, left.width), ...columnsOf(between(1, 2), rightX, width - thirdX)],
    measure,
  );
  return stacked([{ width, height, spots }, { ...down, width }, third], 0);
}

/** Regions below each other. A line that skips a region passes it on the right. */
function inColumn({ count, place, lines, measure }: Regions, room: number): Block {
  const far = sort(
    lines.filter(({ from, to }) => to > from + 1),
    ({ from }) => -from,
    ({ to }) => to,
  );
  const rails = far.length * LINE_GAP;
  const leaving = Array.from({ length: count }, (_, region) =>
    sort(
      lines.filter(({ from }) => from === region),
      ({ to }) => to,
    ),
  );
  const inner = Math.max(room - rails, ...leaving.map(({ length }) => length * LINE_WIDTH_MIN));
  const rows = leaving.map((own, region) => {
    const block = place(region, inner);
    const down = linesDown(
      columnsOf(
        own.map(({ item }) => item),
        0,
        inner,
      ),
      measure,
    );
    const turns = own.filter((line) => far.includes(line)).length * LINE_GAP;
    return { own, block, down, height: block.height + (region === count - 1 ? 0 : down.height + turns) };
  });
  const topOf = (region: number) => sum(rows.slice(0, region), ({ height }) => height);
  const width = max(rows, ({ block }) => block.width) ?? 0;
  const spots = rows.flatMap(({ own, block, down }, region) => {
    const bottom = topOf(region) + block.height;
    const starts = moved(down, 0, bottom);
    const courses = own.map((line, i): Spot => {
      const x = starts[i]?.points?.[0]?.x ?? 0;
      if (!far.includes(line)) return { ...starts[i], points: vertical(x, bottom, topOf(line.to)) };
      const turn = bottom + down.height + (own.length - 1 - i) * LINE_GAP;
      const entry = topOf(line.to) + (far.filter(({ to }) => to === line.to).indexOf(line) + 1) * LINE_GAP;
      const rail = vertical(width + (far.indexOf(line) + 1) * LINE_GAP, turn, entry);
      const end = { x: rows[line.to]?.block.width ?? width, y: entry };
      return { ...starts[i], points: [...vertical(x, bottom, turn), ...rail, end] };
    });
    return [...moved(block, 0, topOf(region)), ...courses];
  });
  return { width: width + rails, height: topOf(count), spots };
}

const columnsOf = (lines: readonly MapNode[], fromX: number, toX: number) =>
  lines.map((item, i) => ({
    item,
    x: fromX + ((i + 0.5) * (toX - fromX)) / lines.length,
    room: (toX - fromX) / lines.length,
  }));

/** Lines that go down, each with its label on its right. */
function linesDown(columns: ReturnType<typeof columnsOf>, measure: Measure): Omit<Block, "width"> {
  const labels = columns.map(({ item, x, room }) => ({ item, x, size: measure(item, room - LINE_GAP) }));
  const height = (max(labels, ({ size }) => size.height) ?? 0) + 3 * LINE_GAP;
  const spots = labels.map(({ item, x, size }) => {
    const box = { ...size, x: x - size.width / 2 + LINE_GAP / 2, y: (height - size.height) / 2 };
    return { item, box, points: vertical(box.x - LINE_GAP / 2, 0, height) };
  });
  return { height, spots };
}
