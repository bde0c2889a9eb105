import type { PurchaseLine, PurchaseTable } from "../../findings/capacity/purchase-table.ts";
import { capitalised } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { type PageCell, tableMarkup } from "../table-markup.ts";

interface Column {
  readonly head: string;
  readonly isShown: boolean;
  /** A cell for each value of a purchase, or only for the first. */
  readonly cells: (line: PurchaseLine) => readonly PageCell[];
}

/** A row for each value of a purchase. The first row has the price of the purchase, and its reason. */
export function purchasesMarkup({ name, unit, lines }: PurchaseTable): Markup {
  const all: Column[] = [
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
    { head: unit ?? "", isShown: unit !== undefined, cells: ({ price }) => [price] },
    {
      head: "Without it",
      isShown: lines.some(({ without }) => without !== undefined),
      cells: ({ without = "" }) => [capitalised(without)],
    },
  ];
  const columns = all.filter(({ isShown }) => isShown);
  return tableMarkup({
    caption: "",
    style: "purchases",
    columns: columns.map(({ head }) => head),
    heads: columns.map(({ head }) => html`${head}`),
    rows: lines.flatMap((line) =>
      line.values.map((_, i) => columns.map(({ cells }) => cells(line)[i] ?? "")),
    ),
    marks: lines.flatMap(({ values }) => values.map((_, i) => (i === 0 ? { tone: "opening" } : {}))),
  });
}
