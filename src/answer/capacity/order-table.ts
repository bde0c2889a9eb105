import { sum } from "d3-array";
import { amountText } from "../../result/bill.ts";
import {
  CASES,
  type Choice,
  cellOf,
  costOf,
  judgedLoss,
  missesGate,
  type Order,
  type OrderCell,
  type OrderItem,
  type Purpose,
} from "../../result/capacity/order.ts";
import { listText } from "../../result/listed.ts";
import { capitalised } from "../../result/message.ts";
import { percentText } from "../../result/number-text.ts";
import type { ReportTable, Tone } from "../../result/report-table.ts";

/** A cell or a head of the table of choices: a text, and smaller lines below it. */
export interface Entry {
  readonly text: string;
  readonly below: readonly string[];
  readonly tone?: Tone;
  /** The goals that are not met, if no lost requests explain it. */
  readonly goals?: string;
  /** A utilisation, for a bar. */
  readonly busy?: number;
}

export interface ChoiceColumn {
  readonly head: Entry;
  readonly isAmount?: boolean;
  /** The words after the shares below each entry: "lost". */
  readonly shares?: readonly string[];
  entryOf(choice: Choice): Entry;
}

export const PURPOSE_NAMES: Readonly<Record<Purpose, string>> = {
  nothing: "Do nothing",
  minimum: "Minimum",
  reserve: "With reserve",
  survives: "Survives a failure",
  fullAnswers: "Full answers",
};

export const letterOf = ({ choices }: Order, choice: Choice): string =>
  "ABCDE".charAt(choices.indexOf(choice));

/** Of merged choices, doing nothing gives the name, or else the reserve. */
export const purposeOf = ({ purposes }: Choice): Purpose =>
  purposes.find((purpose) => purpose !== "minimum") ?? "minimum";

/** "C With reserve" */
export const choiceName = (order: Order, choice: Choice): string =>
  `${letterOf(order, choice)} ${PURPOSE_NAMES[purposeOf(choice)]}`;

export const recommendedOf = ({ choices, recommended }: Order): Choice | undefined =>
  choices[recommended ?? -1];

/** The mark of the choice that an answer is about. */
export const markOf = (order: Order): { text: string; tone: Tone } =>
  missesGate(order) ? { text: "Gate not passed", tone: "bad" } : { text: "Recommended", tone: "good" };

/** "20 % more work" */
export function caseName({ reserve, assumption }: Order, kind: OrderCell["case"]): string {
  const margin = (way: string) => `${percentText(reserve)} ${way} ${assumption ? "work" : "traffic"}`;
  return {
    planned: "As planned",
    moreWork: margin("more"),
    lessWork: margin("less"),
    failure: "After a failure",
  }[kind];
}

export const signedText = (amount: number): string =>
  `${amount < 0 ? "−" : "+"}${amountText(Math.abs(amount))}`;

const NO_PRICE = "no price";

export function extraCostText(choice: Pick<Choice, "items">): string {
  const cost = costOf(choice);
  return cost === null ? NO_PRICE : signedText(cost);
}

/** Whether the cost of a choice leaves out a part that it enlarges. */
export const isPartlyPriced = ({ items }: Choice): boolean =>
  items.some(({ from, to, cost }) => to > from && cost === null);

/** The table of choices, for the page and the terminal, without the names of the choices. */
export function choiceColumns(order: Order): ChoiceColumn[] {
  const { choices, bill, failures } = order;
  const costs: ChoiceColumn[] =
    bill === null
      ? []
      : [
          {
            head: { text: bill.unit, below: ["whole system"] },
            isAmount: true,
            entryOf: (choice) => ({
              text: extraCostText(choice),
              below: [
                `${isPartlyPriced(choice) ? "≥ " : ""}${amountText(bill.total + (costOf(choice) ?? 0))}`,
              ],
            }),
          },
        ];
  const failure =
    failures.count > 1 ? `the worst of ${failures.count}` : cellOf(choices[0], "failure")?.failure?.label;
  const hasDegraded = choices.some(({ cells }) => cells.some(({ degraded = 0 }) => degraded >= SHARE_MIN));
  return [
    ...sizeColumns(order),
    ...costs,
    {
      head: { text: "Busy at peak", below: [] },
      entryOf: ({ busy }) => ({ text: busy >= 1 ? "full" : percentText(busy, 2), below: [], busy }),
    },
    ...CASES.filter((kind) => cellOf(choices[0], kind)).map((kind): ChoiceColumn => {
      const shares: Share[] = ["lost"];
      if (choices.every((choice) => cellOf(choice, kind)?.failure?.lost)) shares.push("lost at first");
      if (hasDegraded) shares.push("degraded");
      return {
        head: { text: caseName(order, kind), below: kind === "failure" && failure ? [failure] : [] },
        shares,
        entryOf: (choice) => cellEntry(cellOf(choice, kind) as OrderCell, shares),
      };
    }),
  ];
}

const SIZE_COLUMNS_MAX = 2;

/** The rows by which an option is larger than today's system. */
export const grownItems = ({ items }: Choice): OrderItem[] =>
  items.filter(({ from, to, isImplied }) => to > from && !isImplied);

export const addedBy = (items: readonly OrderItem[]): number => sum(items, ({ from, to }) => to - from);

/** The growth of an amount, for the headline and both tables: "7.1 %". */
export const growthText = (items: readonly OrderItem[]): string =>
  percentText(addedBy(items) / (sum(items, ({ from }) => from) || 1), 2);

/** A column for each size that is bought. Of many sizes, the servers are added up, and the others only counted. */
function sizeColumns({ choices }: Order): ChoiceColumn[] {
  const all = [...new Map(choices.flatMap(grownItems).map((item) => [item.what, item])).values()];
  const rowsIn = (choice: Choice, size: OrderItem) =>
    grownItems(choice).filter(({ what }) => what === size.what);
  const total = (text: string, sizes: readonly OrderItem[]): ChoiceColumn => ({
    head: { text: capitalised(text), below: [sizes.some(({ copies }) => copies) ? "then" : "in all"] },
    isAmount: true,
    entryOf: (choice) => {
      const added = sum(sizes, (size) => addedBy(rowsIn(choice, size)));
      return { text: signedText(added), below: [amountText(added + sum(sizes, (size) => size.total))] };
    },
  });
  const grown = (size: OrderItem): ChoiceColumn => ({
    head: { text: capitalised(size.what), below: ["then"] },
    isAmount: true,
    entryOf: (choice) => {
      const own = rowsIn(choice, size);
      const ofOthers = choices.map((other) => rowsIn(other, size)).find(({ length }) => length > 0) ?? [];
      const values =
        own.length > 0 ? own.map(({ texts }) => texts?.[1]) : ofOthers.map(({ texts }) => texts?.[0]);
      return { text: `+${growthText(own)}`, below: [values.join(" / ")] };
    },
  });
  if (all.length <= SIZE_COLUMNS_MAX)
    return all.map((size) => (size.texts ? grown(size) : total(size.what, [size])));
  const servers = all.filter(({ key }) => /^(?:access|services\..+)\.servers$/.test(key));
  const others = all.filter((size) => !servers.includes(size));
  const counted: ChoiceColumn = {
    head: { text: servers.length > 0 ? "Other sizes" : "Sizes", below: [] },
    isAmount: true,
    entryOf: (choice) => ({
      text: `${others.filter((size) => rowsIn(choice, size).length > 0).length} raised`,
      below: [],
    }),
  };
  const [first] = servers;
  return [
    ...(first
      ? [total(servers.length > 1 ? `Servers of ${servers.length} parts` : first.what, servers)]
      : []),
    ...(others.length > 0 ? [counted] : []),
  ];
}

const VERDICTS: Readonly<Record<OrderCell["verdict"], { text: string; tone: Tone }>> = {
  met: { text: "Goals met", tone: "good" },
  undecided: { text: "Undecided", tone: "warn" },
  overloaded: { text: "Overloaded", tone: "bad" },
  missed: { text: "Missed", tone: "bad" },
};

/** A smaller share is a handful of simulated requests. */
const SHARE_MIN = 1e-4;

export const shareText = (share: number): string =>
  share === 0 ? "none" : share < SHARE_MIN ? `<${percentText(SHARE_MIN)}` : percentText(share, 2);

export const goalIds = (goals: readonly string[]): string =>
  listText(
    goals.map((id) => `“${id}”`),
    2,
  );

const SHARES = {
  lost: judgedLoss,
  "lost at first": ({ failure }: OrderCell) => failure?.lost?.atFirst ?? 0,
  degraded: ({ degraded = 0 }: OrderCell) => degraded,
};
type Share = keyof typeof SHARES;

const cellEntry = (cell: OrderCell, shares: readonly Share[]): Entry => ({
  ...VERDICTS[cell.verdict],
  ...(judgedLoss(cell) < SHARE_MIN && cell.goals.length > 0 && { goals: goalIds(cell.goals) }),
  below: shares.map((name) => shareText(SHARES[name](cell))),
});

/** "Servers of shop in Europe" */
function itemName({ what, label = what, region, campus }: OrderItem): string {
  const place = campus ?? region;
  return `${capitalised(label)}${place === undefined ? "" : ` in ${place}`}`;
}

/** The row of a value. If several components get the value, a second row has their number, their total and the cost. */
function itemRows(item: OrderItem, hasPrices: boolean): string[][] {
  const { from, to, copies, texts, addedText, cost } = item;
  const added = (copies ?? 1) * (to - from);
  const row = [
    itemName(item),
    texts?.join("\u00a0→ ") ?? [from, to].map(amountText).join("\u00a0→\u00a0"),
    texts ? `+${growthText([item])}` : signedText(to - from),
  ];
  const each = cost === null || texts ? "" : amountText(cost / added);
  const prices = hasPrices ? [each, cost === null ? NO_PRICE : signedText(cost)] : [];
  if (copies === undefined) return [[...row, ...prices]];
  return [
    [...row, ...prices.map(() => "")],
    [
      `\u00a0\u00a0for all ${amountText(copies)}`,
      "",
      addedText ? `+${addedText}` : signedText(added),
      ...prices,
    ],
  ];
}

/** Each value that an option changes, by component and place. With prices, the last row is the total. */
export function itemsTable({ bill }: Order, choice: Choice): ReportTable {
  const rows = choice.items.flatMap((item) => itemRows(item, bill !== null));
  return {
    caption: "",
    columns: ["Part", "Today → then", "Order", ...(bill ? ["Each", bill.unit] : [])],
    rows: bill && rows.length > 0 ? [...rows, ["Total", "", "", "", extraCostText(choice)]] : rows,
  };
}
