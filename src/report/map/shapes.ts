import type { MapPart } from "./parts.ts";

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The rectangle of a part, from its upper left corner [px]. */
export interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The path of a link, and the centre of its figures. */
export interface Line {
  readonly d: string;
  readonly label: Point;
  /** For a sloping line: the end at which its figures stand instead, on the side that the line bends away from. */
  readonly corner?: Point & { readonly anchor: "start" | "end"; readonly isAbove: boolean };
}

/** Where a map draws its parts and links, by their ids. */
export interface Placement extends Size {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly lines: ReadonlyMap<string, Line>;
  /** The rows of text below the name of a part. */
  readonly rows: number;
}

/** The width of a part in the placement that gives it the least [px]. */
export const narrowest = (part: string, placements: readonly Placement[]): number =>
  Math.min(...placements.map(({ boxes }) => boxes.get(part)?.width ?? 0));

/** Space between parts, around the map, and beside wrapped rows, whose lines need it [px]. */
export const GAP = 18;
export const MARGIN = 2;
export const ROW_MARGIN = 9;

/** Squares of sets and shards at the foot of a part [px]. */
export const CELL = { size: 11, step: 14 };

/** The number of shards of a service. */
const shardsOf = ({ settings }: Partial<MapPart>): number =>
  typeof settings?.shards === "number" && settings.shards > 1 ? settings.shards : 0;

/** The squares of a part: its shards, or the sets of a campus. */
export const cellCount = (part: Partial<MapPart>): number =>
  part.kind === "campus" ? (part.members?.length ?? 0) : shardsOf(part);

export const cellsInRow = ({ width }: Pick<Size, "width">): number =>
  Math.max(1, Math.floor((width - 18) / CELL.step));

/** The widths of parts on a wide map, on a crowded one, in a chain on a phone, and of places and lines of a large system [px]. */
export const WIDTHS = { usual: 168, narrow: 138, inChain: 130, place: 130, line: 152, narrowPlace: 108 };

/** Height of the name with its border, of a row of text, and of the bar [px]. */
const HEIGHTS = { name: 28, row: 17, bar: 14 };
/** The least size of users, which say "100 % unanswered" [px]. */
const USERS = { width: 144, height: 46 };

/** Where the bar of a part begins, below its rows of text [px]. */
export const barTop = (rows: number): number => HEIGHTS.name + rows * HEIGHTS.row + 2;

/** The rows of text below the name of a part, if others have `rows`. */
export const rowsOf = ({ kind }: Partial<MapPart>, rows: number): number =>
  kind === "users" || kind === "access" ? 1 : rows;

/**
 * The size of a part. Its cells need rows of their own.
 *
 * @param rows the rows of text below the names of most parts
 */
export function sizeOf(part: Partial<MapPart>, width: number, rows: number): Size {
  const cells = CELL.step * Math.ceil(cellCount(part) / cellsInRow({ width }));
  return part.kind === "users"
    ? { width: Math.max(width, USERS.width), height: USERS.height }
    : { width, height: barTop(rowsOf(part, rows)) + HEIGHTS.bar + cells };
}

const rounded = (value: number): number => Math.round(value * 10) / 10;

/** An SVG path whose numbers have one decimal. */
export const path = (texts: TemplateStringsArray, ...numbers: readonly number[]): string =>
  texts.map((text, i) => text + (i < numbers.length ? rounded(numbers[i] as number) : "")).join("");

/** Where a line has its figures: at the end that has fewer other lines, so that the figures of neighbours stay apart. */
export type LabelAt = "begin" | "middle" | "end";

interface CurveOptions {
  /** Whether the line goes from top to bottom. */
  readonly isTall?: boolean;
  /** Points that the line passes, so that it avoids other parts. */
  readonly through?: readonly Point[];
  readonly labelAt?: LabelAt;
}

/** A line that rises or falls by at most this much passes between two rows of text [px]. */
const LEVEL = 8;

/** A smooth line from one part to another. */
export function curve(
  from: Box,
  to: Box,
  { isTall = false, through = [], labelAt = "middle" }: CurveOptions = {},
): Line {
  const begin = isTall
    ? { x: from.x + from.width / 2, y: from.y + from.height }
    : { x: from.x + from.width, y: from.y + from.height / 2 };
  const end = isTall ? { x: to.x + to.width / 2, y: to.y } : { x: to.x, y: to.y + to.height / 2 };
  const points = [begin, ...(through.length > 1 ? through : []), end];
  let d = path`M${begin.x},${begin.y}`;
  for (let i = 1; i < points.length; i++) {
    const [a, b] = [points[i - 1] as Point, points[i] as Point];
    const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
    d += isTall ? path`C${a.x},${y} ${b.x},${y} ${b.x},${b.y}` : path`C${x},${a.y} ${x},${b.y} ${b.x},${b.y}`;
  }
  const last = points.length - 1;
  const [a, b] = (labelAt === "end" ? [points[last - 1], end] : [begin, points[1]]) as [Point, Point];
  const part = { begin: 0.32, middle: 0.5, end: 0.68 }[labelAt];
  // The point of a cubic curve whose controls lie half-way: it leaves its ends straight.
  const bend = part * part * (3 - 2 * part);
  const straight = 1.5 * part * (1 - part) + part ** 3;
  const [along, across] = [straight, bend];
  const [at, other] = labelAt === "begin" ? [begin, points[1] as Point] : [end, points[last - 1] as Point];
  const corner = { ...at, anchor: labelAt === "begin" ? "start" : "end", isAbove: other.y > at.y } as const;
  return {
    d,
    ...(!isTall && Math.abs(other.y - at.y) > LEVEL && { corner }),
    label: isTall
      ? { x: a.x + (b.x - a.x) * across, y: a.y + (b.y - a.y) * along }
      : { x: a.x + (b.x - a.x) * along, y: a.y + (b.y - a.y) * across },
  };
}
