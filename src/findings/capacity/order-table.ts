import { sum } from "d3-array";
import {
  type CaseResult,
  type Choice,
  costOf,
  type Order,
  type OrderItem,
  type Purpose,
} from "../../result/capacity/order.ts";
import { percentText } from "../../result/number-text.ts";
import { amountText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import type { ReportTable } from "../../result/text/report-table.ts";

export const PURPOSE_NAMES: Readonly<Record<Purpose, string>> = {
  nothing: "no change",
  minimum: "just enough",
  reserve: "with headroom",
  survives: "survives a failure",
  fullAnswers: "no degradation",
};

export const letterAt = (index: number): string => "ABCDEF".charAt(index);

/** Of merged choices, doing nothing gives the name, or else the reserve. */
export const purposeOf = ({ purposes }: Choice): Purpose =>
  purposes.find((purpose) => purpose !== "minimum") ?? "minimum";

/** "with 20 % more traffic" */
export function planCaseText({ reserve, assumption }: Order, kind: CaseResult["case"]): string {
  const margin = percentText(reserve);
  return {
    planned: "at the planned traffic",
    moreWork: assumption ? `if processing is ${margin} slower` : `with ${margin} more traffic`,
    lessWork: assumption ? `if processing is ${margin} faster` : `with ${margin} less traffic`,
    failure: "after a failure",
  }[kind];
}

export function quotedText(names: readonly string[], most?: number): string {
  const quoted = names.map((name) => `“${name}”`);
  return listText(quoted, most);
}

export const signedText = (amount: number): string =>
  `${amount < 0 ? "−" : "+"}${amountText(Math.abs(amount))}`;

export const NO_PRICE = "no price";

const extraCostText = (cost: number | null): string => (cost === null ? NO_PRICE : signedText(cost));

/** Whether the cost of a choice leaves out a part that it enlarges. */
export const isPartlyPriced = ({ items }: Pick<Choice, "items">): boolean =>
  items.some(({ from, to, cost }) => to > from && cost === null);

/** The rows by which an option is larger than today's system. */
export const grownItems = ({ items }: Pick<Choice, "items">): OrderItem[] =>
  items.filter(({ from, to, isImplied }) => to > from && !isImplied);

export const addedBy = (items: readonly OrderItem[]): number => sum(items, ({ from, to }) => to - from);

/** The growth of an amount: "7.1 %". */
export const growthText = (items: readonly OrderItem[]): string =>
  percentText(addedBy(items) / (sum(items, ({ from }) => from) || 1), 2);

/** A smaller share is a handful of simulated requests. */
export const VISIBLE_SHARE_MIN = 1e-4;

export const visibleShareText = (share: number): string =>
  share === 0
    ? "0 %"
    : share < VISIBLE_SHARE_MIN
      ? `<${percentText(VISIBLE_SHARE_MIN)}`
      : percentText(share, 2);

/** "Servers of shop in Europe" */
function itemName({ what, label = what, region, campus }: OrderItem): string {
  const place = campus === undefined ? region : `data centre ${campus}`;
  return `${capitalised(label)}${place === undefined ? "" : ` in ${place}`}`;
}

/** The components that each get a value, by the section of its key. */
const COPY_NOUNS: Readonly<Record<string, string>> = {
  carriers: "links",
  sets: "sets",
  queues: "sets",
  databases: "instances",
};

/** The row of a value. If several components get the value, a second row has their number, their total and the cost. */
function itemRows(item: OrderItem, hasPrices: boolean): string[][] {
  const { key, from, to, copies, texts, addedText, cost } = item;
  const added = (copies ?? 1) * (to - from);
  const row = [
    itemName(item),
    texts?.join("\u00a0→ ") ?? [from, to].map(amountText).join("\u00a0→\u00a0"),
    texts ? `+${growthText([item])}` : signedText(to - from),
  ];
  const each = cost === null || texts ? "" : amountText(cost / added);
  const prices = hasPrices ? [each, extraCostText(cost)] : [];
  if (copies === undefined) return [[...row, ...prices]];
  return [
    [...row, ...prices.map(() => "")],
    [
      `\u00a0\u00a0for all ${amountText(copies)} ${COPY_NOUNS[key.split(".")[0] ?? ""] ?? "servers"}`,
      "",
      addedText ? `+${addedText}` : signedText(added),
      ...prices,
    ],
  ];
}

/** Each value that an option changes, by component and place. */
export function itemsTable({ bill }: Pick<Order, "bill">, choice: Pick<Choice, "items">): ReportTable {
  const rows = choice.items.flatMap((item) => itemRows(item, bill !== null));
  const cost = costOf(choice);
  const total = isPartlyPriced(choice) && cost ? "Total of the known prices" : "Total";
  if (bill !== null && choice.items.length > 1) rows.push([total, "", "", "", extraCostText(cost)]);
  return {
    caption: "",
    columns: ["Resource", "Today → new", "Added", ...(bill ? [`${bill.unit} each`, bill.unit] : [])],
    rows,
  };
}
