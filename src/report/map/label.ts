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
function wrapped({ text, tone }: Note, rowWidth: number): string[] {
  const fits = (row: string) => widthOf(row.trimEnd(), tone) <= rowWidth;
  if (fits(text)) return [text];
  const rows: string[] = [];
  const words = text.split(/(?<=[ _-])(?!%|m?s\b)/);
  for (const piece of words.flatMap((word) => (fits(word) ? word : [...word]))) {
    if (rows.length > 0 && fits(rows.at(-1) + piece)) rows[rows.length - 1] += piece;
    else rows.push(piece);
  }
  return rows.map((row) => row.trimEnd());
}

/** A note, or one row of a wrapped note, and where it starts. */
interface Piece extends Note {
  readonly x: number;
  readonly row: number;
}

/** A note, and the space before it for a symbol or a fault's number [px]. */
interface IndentedNote {
  readonly note: Note;
  readonly indent: number;
}

/** How an item sets its texts, whatever they say. */
interface LabelStyle {
  /** Space on the left and right of the texts, above and below them, and before the name for a symbol [px]. */
  readonly insetX: number;
  readonly insetY: number;
  readonly iconWidth: number;
  readonly isCentred: boolean;
  /** Whether each note begins a row. */
  readonly isStacked: boolean;
  readonly nameTone: Note["tone"];
  readonly metricTone: Note["tone"];
}

function styleOf(item: MapItem): LabelStyle {
  const { shape } = item;
  const kind = "part" in item ? item.part.kind : undefined;
  const isMuted = kind === "campus" || (shape === "tag" && kind !== "line");
  return {
    insetX: shape === "tag" ? 2 : INSET,
    insetY: shape === "tag" ? 0 : 5,
    iconWidth: iconOf(item) === undefined ? 0 : ICON_WIDTH,
    isCentred: shape === "tag" || shape === "cache",
    // Among the calls, each note has its own row, so that boxes and the gaps between them stay narrow.
    isStacked: "link" in item || shape === "box" || shape === "stub" || isSetFrame(item),
    nameTone: isMuted ? "detail" : "name",
    metricTone: isMuted ? "detail" : "plain",
  };
}

/**
 * Lays out the name, the metric (`figure`) and the notes of an item in a box of a width. The metric stands at the right end of the first row
 * if it fits beside the name. Otherwise it follows the name like a note.
 */
export function labelOf(item: MapItem, { name, figure, notes }: Appearance, width: number): Label {
  const { insetX, insetY, iconWidth, isCentred, isStacked, nameTone, metricTone } = styleOf(item);
  const rowWidth = width - 2 * insetX;
  const metricWidth = SPACE + widthOf(figure, "plain");
  const isMetricRight =
    !isCentred && figure !== "" && iconWidth + widthOf(name, nameTone) + metricWidth <= rowWidth;
  const reservedIn = (row: number) => (row === 0 && isMetricRight ? metricWidth : 0);

  const texts: IndentedNote[] = [{ note: { text: name, tone: nameTone }, indent: iconWidth }];
  if (!isMetricRight) texts.push({ note: { text: figure, tone: metricTone }, indent: 0 });
  for (const note of notes) texts.push({ note, indent: note.number === undefined ? 0 : BADGE_WIDTH });
  const { pieces, rowEnds } = fillRows(texts, rowWidth, reservedIn, isStacked);

  const baseline = (row: number) => insetY + row * ROW + 12;
  const runs = pieces.map(({ row, x, ...note }): Run => {
    const centring = isCentred ? (rowWidth - (rowEnds[row] ?? 0)) / 2 : 0;
    return { ...note, x: insetX + x + centring, y: baseline(row) };
  });
  if (isMetricRight)
    runs.splice(1, 0, { text: figure, tone: "plain", x: width - insetX, y: baseline(0), isRight: true });
  return {
    runs,
    width: 2 * insetX + (max(rowEnds, (end, row) => end + reservedIn(row)) ?? 0),
    height: 2 * insetY + rowEnds.length * ROW,
  };
}

/** Puts notes into rows. Unless they are stacked, a note continues the last row if all of it fits there. */
function fillRows(
  notes: readonly IndentedNote[],
  rowWidth: number,
  reservedIn: (row: number) => number,
  isStacked: boolean,
): { pieces: Piece[]; rowEnds: number[] } {
  const pieces: Piece[] = [];
  const rowEnds: number[] = [];
  for (const { note, indent } of notes) {
    if (note.text === "") continue;
    const texts = wrapped(note, rowWidth - indent);
    for (const [i, text] of texts.entries()) {
      const length = widthOf(text, note.tone);
      const lastRow = rowEnds.length - 1;
      const xInLastRow = (rowEnds[lastRow] ?? Infinity) + SPACE + indent;
      const continues =
        !isStacked && texts.length === 1 && xInLastRow + length + reservedIn(lastRow) <= rowWidth;
      const x = continues ? xInLastRow : indent;
      const row = continues ? lastRow : lastRow + 1;
      rowEnds[row] = x + length;
      pieces.push({ text, tone: note.tone, number: i === 0 ? note.number : undefined, x, row });
    }
  }
  return { pieces, rowEnds };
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
