import type { PurchaseLine, PurchaseTable } from "../../findings/capacity/purchase-table.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { type PageCell, type PageTable, tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";

interface Column {
  readonly head: string;
  readonly isShown: boolean;
  /** A cell for each value of a purchase, or only for the first. */
  readonly cells: (line: PurchaseLine) => readonly PageCell[];
}

/** A row for each value of a purchase. The first row has the price of the purchase, and its reason. */
export function purchasesMarkup(table: PurchaseTable): Markup {
  const { unit, lines } = table;
  const columns = columnsOf(table).filter(({ isShown }) => isShown);
  return tableMarkup({
    caption: "",
    style: "purchases",
    columns: columns.map(({ head }) => head),
    heads: columns.map(({ head }) => (head === unit ? priceMarkup(head) : html`${head}`)),
    rows: lines.flatMap((line) =>
      line.values.map((_, i) => columns.map(({ cells }) => cells(line)[i] ?? "")),
    ),
    marks: lines.flatMap(marksOf),
  });
}

const priceMarkup = (text: string): Markup => html`<span class="price">${escapeControls(text)}</span>`;

const columnsOf = ({ name, unit, lines }: PurchaseTable): Column[] => [
  { head: name, isShown: true, cells: ({ values }) => values.map(({ what }) => what) },
  {
    head: "Where",
    isShown: lines.some(({ values }) => values.some(({ where }) => where !== "")),
    cells: ({ values }) => values.map(({ where }) => where),
  },
  {
    head: "Today → new",
    isShown: true,
    cells: ({ values }) =>
      values.map(({ change, total }) => html`<b>${change}</b>${total && html` <small>${total}</small>`}`),
  },
  { head: unit ?? "", isShown: unit !== undefined, cells: ({ price }) => [priceMarkup(price)] },
  {
    head: "Why",
    isShown: lines.some(({ reason }) => reason !== undefined),
    cells: ({ reason = "" }) => [html`${withNbsp(escapeControls(reason))}`],
  },
];

/** A phone has no room for the column of reasons, and shows a line below the purchase instead. */
function marksOf({ values, reason }: PurchaseLine): NonNullable<PageTable["marks"]> {
  return values.map((_, i) => ({
    tone: i === 0 ? "opening" : undefined,
    more: reason !== undefined && i === values.length - 1 ? [reason] : [],
  }));
}
