import { max } from "d3-array";
import type { CallOrder } from "./call-order.ts";
import { isSetFrame, type MapNode, type RegionDiagram } from "./diagram.ts";
import { TITLE_HEIGHT } from "./label.ts";
import { placeCalls } from "./place-calls.ts";
import { type Block, type Box, inRows, type Measure, moved, type Spot, stacked, vertical } from "./shapes.ts";

/** Space between tiles, inside a campus or a set, inside a region, and for a tie [px]. */
const GAP = 4;
const PADDING = 3;
const REGION_PADDING = 7;
export const TIE = 10;
/** The least widths in a grid [px]. Three campuses fit on a phone. */
const WIDTH_MIN = { place: 100, tile: 136 };

/** Nodes in equal columns, each with the nodes inside it. */
export function placeGrid(nodes: readonly MapNode[], room: number, measure: Measure): Block {
  const isPlace = nodes.every(({ part }) => part.kind === "campus" || part.kind === "carrier");
  const rows = inRows(nodes, (room + GAP) / (WIDTH_MIN[isPlace ? "place" : "tile"] + GAP));
  const width = (room + GAP) / (rows[0]?.length ?? 1) - GAP;
  const blocks = rows.map((row): Block => {
    const cells = row.map((item) => ({
      item,
      top: measure(item, width).height,
      inside: placeGrid(item.inside ?? [], width - 2 * PADDING, measure),
    }));
    const top = max(cells, (cell) => cell.top) ?? 0;
    const height = top + (max(cells, ({ inside }) => inside.height && inside.height + PADDING) ?? 0);
    const spots = cells.flatMap(({ item, inside }, i): Spot[] => {
      const x = i * (width + GAP);
      const box = { x, y: 0, width, height };
      return isSetFrame(item)
        ? [{ item, box, insideHeight: inside.height + PADDING }, ...moved(inside, x + PADDING, TITLE_HEIGHT)]
        : [{ item, box }, ...moved(inside, x + PADDING, top)];
    });
    return { width: room, height, spots };
  });
  return stacked(blocks, GAP);
}

/** Adds a tie above or below each box that touches this edge of a block. */
export function tied(block: Block, edge: "top" | "bottom"): Block {
  const touches = ({ y, height }: Box) => (edge === "top" ? y < 1 : y + height > block.height - 1);
  const y = edge === "top" ? -TIE : block.height;
  const ties = block.spots.flatMap(({ box }): Spot[] =>
    box && touches(box) ? [{ points: vertical(box.x + box.width / 2, y, y + TIE) }] : [],
  );
  return { ...block, spots: [...block.spots, ...ties] };
}

/** A sideways map may be drawn this much smaller, and its labels may make it this high [px]. */
const SHRINK_MAX = 1.1;
const SIDEWAYS_HEIGHT = 520;

/** A region with its frame, which is the first spot. It is wider than its room only if it has too many arrows. */
export function placeRegion(region: RegionDiagram, order: CallOrder, room: number, measure: Measure): Block {
  const { frame, carriers, callers, arrows, homes } = region;
  const inner = frame === undefined ? room : room - 2 * REGION_PADDING;
  const down = placeCalls(order, arrows, { room: inner, measure });
  const sideways =
    carriers.length > 0 || arrows.length === 0
      ? down
      : placeCalls(order, arrows, { room: SIDEWAYS_HEIGHT, isSideways: true, length: inner, measure });
  const calls =
    sideways.width <= SHRINK_MAX * inner && sideways.height < Math.max(SIDEWAYS_HEIGHT, 1.5 * down.height)
      ? sideways
      : down;
  const width = Math.max(inner, calls.width);
  const below = placeGrid(homes, width, measure);
  const isAccessOnly = callers.length === 1 && callers[0]?.shape === "bar";
  const upper = stacked([tied(placeGrid(carriers, width, measure), "bottom"), calls], TIE);
  const content = isAccessOnly ? stacked([upper, tied(below, "top")], TIE) : stacked([upper, below], 2 * TIE);
  if (frame === undefined) return content;
  const top = measure(frame, room).height;
  const size = { width: width + 2 * REGION_PADDING, height: top + content.height + REGION_PADDING };
  return {
    ...size,
    spots: [{ item: frame, box: { x: 0, y: 0, ...size } }, ...moved(content, REGION_PADDING, top)],
  };
}
