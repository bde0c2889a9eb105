import { max } from "d3-array";
import type { MapItem } from "./diagram.ts";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle from its upper left corner [px]. */
export type Box = Point & Size;

/** Where an item is drawn. Without an item, the points are a thin tie between two parts. */
export interface Spot {
  readonly item?: MapItem;
  /** Its border, or the room of its label. An arrow among too many others has none. */
  readonly box?: Box | undefined;
  /** The height of the services between the name of a set and its notes. */
  readonly insideHeight?: number;
  /** The course of an arrow, a line or a tie. */
  readonly points?: readonly Point[];
}

/** A finished piece of a map. */
export interface Block extends Size {
  readonly spots: readonly Spot[];
}

/** The size that an item needs in the whole run, up to a width. */
export type Measure = (item: MapItem, widthMax: number) => Size;

export function moved({ spots }: Pick<Block, "spots">, right: number, down: number): Spot[] {
  const move = <T extends Point>(point: T): T => ({ ...point, x: point.x + right, y: point.y + down });
  return spots.map((spot) => ({
    ...spot,
    box: spot.box && move(spot.box),
    points: spot.points?.map(move) ?? [],
  }));
}

/** Blocks below each other, centred. Empty blocks take no room. */
export function stacked(blocks: readonly Block[], gap: number): Block {
  const width = max(blocks, (block) => block.width) ?? 0;
  const spots: Spot[] = [];
  let y = 0;
  for (const block of blocks.filter(({ height }) => height > 0)) {
    spots.push(...moved(block, (width - block.width) / 2, y));
    y += block.height + gap;
  }
  return { width, height: Math.max(0, y - gap), spots };
}

/** Splits a list into the fewest rows of at most `lengthMax`, with about equal lengths. */
export function inRows<T>(all: readonly T[], lengthMax: number): T[][] {
  const count = Math.ceil(all.length / Math.max(1, Math.floor(lengthMax)));
  const length = Math.ceil(all.length / count);
  return Array.from({ length: count }, (_, row) => all.slice(row * length, (row + 1) * length));
}

export const vertical = (x: number, fromY: number, toY: number): Point[] => [
  { x, y: fromY },
  { x, y: toY },
];

export const clamp = (value: number, least: number, most: number): number =>
  Math.max(least, Math.min(most, value));
