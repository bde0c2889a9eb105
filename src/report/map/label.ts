import { max } from "d3-array";
import { textWidth } from "../first-screen/text-width.ts";
import type { Appearance, Note } from "./appearance.ts";
import { isSetFrame, type MapItem } from "./diagram.ts";
import { ICONS } from "./icons.ts";
import type { Size } from "./shapes.ts";

/** A piece of text on one row, from the upper left corner of its box to the start of its baseline [px]. */
export interface Run extends Note {
  readonly x: number;
  readonly y: number;
  /** Whether `x` is the end of the text. */
  readonly isRight?: boolean;
}

/** The texts of an item at a moment. Texts wrap, so that none is ever cut. Its size includes the insets. */
export interface Label extends Size {
  readonly runs: readonly Run[];
}

/** Space between a border and the texts, for a symbol, for a fault's number, and below the texts for a bar [px]. */
export const INSET = 7;
const ICON_WIDTH = 19;
export const BADGE_WIDTH = 19;
export const BAR_HEIGHT = 9;
const ROW = 16;
const SPACE = 7;
/** Height of a label that has only a name [px]. */
export const TITLE_HEIGHT = 26;

/** `style/system-map.css` has the same sizes and weights. */
const widthOf = (text: string, tone: Note["tone"]): number =>
  textWidth(text, tone === "name" ? 13 : 12, ["name", "fault", "lost", "active"].includes(tone));

export const iconOf = (item: MapItem): string | undefined =>
  "part" in item ? ICONS[item.part.kind === "replica" ? "database" : item.part.kind] : undefined;

export const hasBar = ({ shape }: MapItem, { busy }: Appearance): boolean =>
  busy !== undefined && shape !== "tag" && shape !== "frame";

/** Breaks a text after spaces and hyphens, but not before a unit. A word that is too long breaks anywhere. */
function wrapped({ text, tone }: Note, room: number): string[] {
  const fits = (row: string) => widthOf(row.trimEnd(), tone) <= room;
  if (fits(text)) return [text];
  const rows: string[] = [];
  for (const piece of text
    .split(/(?<=[ _-])(?!%|m?s\b)/)
    .flatMap((word) => (fits(word) ? word : [...word]))) {
    if (rows.length > 0 && fits(rows.at(-1) + piece)) rows[rows.length - 1] += piece;
    else rows.push(piece);
  }
  return rows.map((row) => row.trimEnd());
}

/** Sets the name, the figure and the notes of an item into a box of a width. */
export function labelOf(item: MapItem, { name, figure, notes }: Appearance, width: number): Label {
  const { shape } = item;
  const kind = "part" in item ? item.part.kind : undefined;
  const isCentred = shape === "tag" || shape === "cache";
  const [inset, top] = shape === "tag" ? [2, 0] : [INSET, 5];
  const room = width - 2 * inset;
  // Among the calls, each note has its own row, so that boxes and the gaps between them stay narrow.
  const isStacked = kind === undefined || shape === "box" || shape === "stub" || isSetFrame(item);
  const isQuiet = kind === "campus" || (shape === "tag" && kind !== "line");
  const title: Note = { text: name, tone: isQuiet ? "detail" : "name" };
  const icon = iconOf(item) === undefined ? 0 : ICON_WIDTH;
  const figureWidth = SPACE + widthOf(figure, "plain");
  const isRight = !isCentred && figure !== "" && icon + widthOf(name, title.tone) + figureWidth <= room;
  const reserved = (row: number) => (row === 0 && isRight ? figureWidth : 0);

  /** Where each row ends so far. */
  const ends: number[] = [];
  const placed: (Note & { x: number; row: number })[] = [];
  const add = (note: Note, indent: number): void => {
    if (note.text === "") return;
    const rows = wrapped(note, room - indent);
    for (const [i, text] of rows.entries()) {
      const length = widthOf(text, note.tone);
      const after = (ends.at(-1) ?? Infinity) + SPACE + indent;
      const continues = !isStacked && rows.length === 1 && after + length + reserved(ends.length - 1) <= room;
      const [x, row] = continues ? [after, ends.length - 1] : [indent, ends.length];
      ends[row] = x + length;
      placed.push({ text, tone: note.tone, number: i === 0 ? note.number : undefined, x, row });
    }
  };
  add(title, icon);
  if (!isRight) add({ text: figure, tone: isQuiet ? "detail" : "plain" }, 0);
  for (const note of notes) add(note, note.number === undefined ? 0 : BADGE_WIDTH);

  const baseline = (row: number) => top + row * ROW + 12;
  const runs = placed.map(({ row, x, ...note }): Run => {
    return { ...note, x: inset + x + (isCentred ? (room - (ends[row] ?? 0)) / 2 : 0), y: baseline(row) };
  });
  if (isRight) runs.splice(1, 0, { text: figure, tone: "plain", x: width - inset, y: baseline(0), isRight });
  return {
    runs,
    width: 2 * inset + (max(ends, (end, row) => end + reserved(row)) ?? 0),
    height: 2 * top + ends.length * ROW,
  };
}

/** The size that all appearances of an item need, up to a width. In a tile, notes may take the place of the bar. */
export function sizeOf(item: MapItem, appearances: readonly Appearance[], widthMax: number): Size {
  const sizes = appearances.map((appearance) => {
    const { width, height } = labelOf(item, appearance, widthMax);
    const isCrowded =
      height > 2 * ROW &&
      item.shape === "tile" &&
      appearance.notes.some(({ tone }) => tone !== "detail" && tone !== "active");
    const hasMarksBelow = Boolean(appearance.replicas?.length) && !isSetFrame(item);
    const hasFoot = hasMarksBelow || (hasBar(item, appearance) && !isCrowded);
    return { width, height: height + (hasFoot ? BAR_HEIGHT : 0) };
  });
  return { width: max(sizes, ({ width }) => width) ?? 0, height: max(sizes, ({ height }) => height) ?? 0 };
}
