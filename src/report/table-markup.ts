import {
  cellText,
  isFigureText,
  type ReportCell,
  type ReportTable,
  type Tone,
} from "../result/text/report-table.ts";
import { html, Markup } from "./markup.ts";
import { escapeControls, shorten } from "./safe-text.ts";
import { sentence } from "./sentence.ts";
import { withNbsp } from "./words.ts";

/** A page's tables may hold bars. */
export type PageCell = ReportCell | Markup;

export interface PageTable extends Omit<ReportTable<PageCell>, "marks"> {
  /** Also "whole" for the sum of the rows above, and "opening" for the first row of a section. */
  readonly marks?: readonly {
    readonly tone?: Tone | "whole" | "opening" | undefined;
    readonly more?: readonly string[];
  }[];
  /**
   * Classes of the style, instead of those that follow from the cells. In a "log", the cells of a row follow each other on a phone,
   * without the names of their columns. The last column of a "counted" table is aligned to the right.
   */
  readonly style?: string;
  /** Heads in place of the names of the columns. Each cell then carries its name for phones, and the last cell of a short row fills it. */
  readonly heads?: readonly Markup[];
}

const TEXT_MAX = 200;
/** A line below a row has the whole width, and often ends with what to write. */
const DETAIL_MAX = 600;
/** With more columns, each is as narrow as its longest word. */
const WIDE_MAX = 6;
/** Only text that runs from right to left would rearrange its neighbours. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/;

function cellMarkup(cell: PageCell, lengthMax = TEXT_MAX): Markup | string {
  if (cell instanceof Markup) return cell;
  if (typeof cell !== "string") return sentence(cell, lengthMax);
  const text = withNbsp(shorten(escapeControls(cell), lengthMax));
  return RIGHT_TO_LEFT.test(text) ? html`<bdi>${text}</bdi>` : text;
}

const isFigure = (cell: PageCell): boolean => !(cell instanceof Markup) && isFigureText(cellText(cell));

/**
 * The only function that draws a table on a page. With a caption it scrolls by itself: on a phone the page never scrolls
 * sideways. The first column names the row. Cells and rows have no end tags, which would be a quarter of the text. There are no line breaks
 * between rows, because they would belong to the text of the last cell.
 */
export function tableMarkup({
  caption,
  columns,
  rows,
  marks = [],
  notes = [],
  style,
  heads,
}: PageTable): Markup {
  const hasOnlyFigures = rows.every((row) => row.slice(1).every(isFigure));
  const kind = style ?? (hasOnlyFigures ? "numbers" : columns.length > WIDE_MAX ? "words narrow" : "words");
  const label = (i: number, cells: number) => {
    if (heads && i === cells - 1 && cells < columns.length) return html` colspan="${columns.length - i}"`;
    return heads || (kind.startsWith("words") && style === undefined) ? html` data-th="${columns[i]}"` : null;
  };
  const body = rows.map((row, r) => {
    const { tone, more = [] } = marks[r] ?? {};
    const cells = row.map((cell, i) =>
      i === 0
        ? html`<th scope="row">${cellMarkup(cell)}`
        : html`<td${label(i, row.length)}>${cellMarkup(cell)}`,
    );
    const below = more.map(
      (text) => html`<tr class="more"><td colspan="${row.length}">${cellMarkup(text, DETAIL_MAX)}`,
    );
    return html`<tr${tone === undefined ? null : html` class="${tone}"`}>${cells}${below}`;
  });
  const head =
    columns.length === 0
      ? null
      : html`<thead><tr>${(heads ?? columns).map((name) => html`<th scope="col">${cellMarkup(name)}`)}</thead>`;
  const title =
    caption === "" ? null : html`<caption><span class="caption">${cellMarkup(caption)}</span></caption>`;
  const table = html`<table class="${kind}">${title}${head}<tbody>${body}</tbody></table>`;
  const scrolling =
    caption === ""
      ? table
      : html`<div class="scroll" tabindex="0" role="region" aria-label="${caption}">${table}</div>`;
  return rows.length === 0 && caption !== ""
    ? html`<p>${caption}</p>${notesMarkup(notes)}`
    : html`${scrolling}${notesMarkup(notes)}`;
}

const notesMarkup = (notes: readonly string[]): Markup =>
  html`${notes.map((note) => html`<p class="note">${cellMarkup(note, Infinity)}</p>`)}`;

/** What few readers need stands behind its title. */
export const folded = (title: string, body: Markup | null): Markup | null =>
  body && html`<details><summary>${title}</summary>${body}</details>`;
