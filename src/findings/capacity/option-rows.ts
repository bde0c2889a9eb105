import { extent, sum } from "d3-array";
import {
  CASES,
  type CaseResult,
  type Choice,
  caseResultOf,
  costOf,
  judgedLoss,
  type Order,
  type OrderItem,
} from "../../result/capacity/order.ts";
import { durationText } from "../../result/number-text.ts";
import { amountText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import type { Tone } from "../../result/text/report-table.ts";
import {
  addedBy,
  goalIds,
  grownItems,
  growthText,
  isPartlyPriced,
  planCaseText,
  signedText,
  VISIBLE_SHARE_MIN,
  visibleShareText,
} from "./order-table.ts";
import { busyText, ifText } from "./search-words.ts";

/** A cell of the table that compares the options of a capacity plan. */
export interface OptionCell {
  readonly text: string;
  /** The difference from today's system: "+2". */
  readonly change?: string;
  /** The colour of a verdict. */
  readonly tone?: Tone;
  /** The one number of a verdict. */
  readonly errorRate?: string;
  /** The component of a utilisation, or the budgets of a verdict that no errors explain. */
  readonly subject?: string;
  /** A utilisation, for a bar. */
  readonly busy?: number;
}

export interface OptionRow {
  readonly kind: "size" | "cost" | "utilisation" | "degradation" | "verdict";
  readonly name: string;
  /** Smaller lines below the name. */
  readonly remarks?: readonly string[];
  /** One cell for each option. */
  readonly cells: readonly OptionCell[];
}

/** The rows that compare the options, for the page and the terminal. */
export const optionRows = (order: Order): OptionRow[] => [
  ...sizeRows(order),
  ...costRow(order),
  utilisationRow(order),
  ...degradationRow(order),
  ...verdictRows(order),
];

const SIZE_ROWS_MAX = 2;

const itemsOfSize = (choice: Choice, size: OrderItem): OrderItem[] =>
  grownItems(choice).filter(({ what }) => what === size.what);

/** A row for each size that grows. Of many sizes, the servers are added up, and the others only counted. */
function sizeRows({ choices }: Order): OptionRow[] {
  const all = [...new Map(choices.flatMap(grownItems).map((item) => [item.what, item])).values()];
  if (all.length <= SIZE_ROWS_MAX)
    return all.map((size) => (size.texts ? amountRow(choices, size) : countRow(choices, size.what, [size])));
  const servers = all.filter(({ key }) => /^(?:access|services\..+)\.servers$/.test(key));
  const others = all.filter((size) => !servers.includes(size));
  const counted: OptionRow = {
    kind: "size",
    name: servers.length > 0 ? "Other resources increased" : "Resources increased",
    cells: choices.map((choice) => ({
      text: String(others.filter((size) => itemsOfSize(choice, size).length > 0).length),
    })),
  };
  const [first] = servers;
  return [
    ...(first
      ? [
          countRow(
            choices,
            servers.length > 1 ? `Servers of ${servers.length} components` : first.what,
            servers,
          ),
        ]
      : []),
    ...(others.length > 0 ? [counted] : []),
  ];
}

const countRow = (choices: readonly Choice[], name: string, sizes: readonly OrderItem[]): OptionRow => ({
  kind: "size",
  name: capitalised(name),
  cells: choices.map((choice) => {
    const added = sum(sizes, (size) => addedBy(itemsOfSize(choice, size)));
    return {
      text: amountText(added + sum(sizes, ({ total }) => total)),
      ...(added > 0 && { change: signedText(added) }),
    };
  }),
});

/** The row of a size with a unit, such as a bandwidth. It may have several values, which the option's own table lists. */
const amountRow = (choices: readonly Choice[], size: OrderItem): OptionRow => ({
  kind: "size",
  name: capitalised(size.what),
  cells: choices.map((choice) => {
    const items = itemsOfSize(choice, size);
    return { text: items.length > 0 ? `+${growthText(items)}` : "as today" };
  }),
});

function costRow({ bill, choices }: Order): OptionRow[] {
  if (bill === null) return [];
  const cells = choices.map((choice) => ({
    text: `${isPartlyPriced(choice) ? "≥ " : ""}${amountText(bill.total + (costOf(choice) ?? 0))}`,
  }));
  const remarks = choices.some(isPartlyPriced) ? ["≥: an addition has no price"] : [];
  return [{ kind: "cost", name: `Total cost, ${bill.unit}`, remarks, cells }];
}

function utilisationRow({ choices }: Order): OptionRow {
  const isOneComponent = new Set(choices.map(({ busiest }) => busiest)).size === 1;
  const component = isOneComponent ? choices[0]?.busiest : undefined;
  const lengths = extent(choices, ({ busy, busyMs }) => (busy < 1 ? busyMs : undefined));
  const period = [...new Set(lengths.flatMap((ms) => (ms === undefined ? [] : durationText(ms))))].join(
    " to ",
  );
  // Consumers that work off a backlog are always busy, so a queue shows its lag.
  const metrics = new Set(choices.map(({ lagMs }) => (lagMs === undefined ? "utilisation" : "lag")));
  return {
    kind: "utilisation",
    name: `Peak ${[...metrics].join(" or ")}${component === undefined ? "" : ` of ${component}`}`,
    remarks: [
      ...(component === undefined ? ["of what the plan increases"] : []),
      ...(period ? [`mean over ${period}`] : []),
    ],
    cells: choices.map(({ busy, busiest, lagMs }) => ({
      ...(lagMs === undefined ? { text: busyText(busy), busy } : { text: durationText(lagMs, 2) }),
      ...(!isOneComponent && busiest !== undefined && { subject: busiest }),
    })),
  };
}

function degradationRow(order: Order): OptionRow[] {
  const shares = order.choices.map((choice) => caseResultOf(choice, "planned")?.degraded ?? 0);
  if (shares.every((share) => share < VISIBLE_SHARE_MIN)) return [];
  const cells = shares.map((share) => ({ text: visibleShareText(share) }));
  return [
    { kind: "degradation", name: "Degraded responses", remarks: [planCaseText(order, "planned")], cells },
  ];
}

const verdictRows = (order: Order): OptionRow[] =>
  CASES.filter((kind) => caseResultOf(order.choices[0], kind)).map((kind) => ({
    kind: "verdict",
    name: kind === "failure" ? failureName(order) : planCaseText(order, kind),
    remarks: kind === "failure" ? failureRemarks(order) : [],
    cells: verdictCells(order.choices.map((choice) => caseResultOf(choice, kind) as CaseResult)),
  }));

/** The time after a failure in which errors do not count. */
export const graceText = ({ atMs, judgedFromMs }: NonNullable<CaseResult["failure"]>): string =>
  durationText(judgedFromMs - atMs);

function failureName(order: Order): string {
  const { count } = order.failures;
  const failure = caseResultOf(order.choices[0], "failure")?.failure;
  if (count > 1) return `after the worst of ${count} failures`;
  return failure ? ifText(failure.label) : planCaseText(order, "failure");
}

function failureRemarks({ choices }: Order): string[] {
  const shown = choices.flatMap((choice) => caseResultOf(choice, "failure")?.failure ?? []);
  if (shown.length === 0) return [];
  const grace = listText([...new Set(shown.map(graceText))], 4, "or");
  return [
    // Older plans have only the error rate of the whole run.
    shown.every(({ lost }) => lost) ? `first ${grace} not counted` : `budgets skip the first ${grace}`,
  ];
}

const VERDICTS: Readonly<Record<CaseResult["verdict"], { text: string; tone: Tone }>> = {
  met: { text: "met", tone: "good" },
  undecided: { text: "undecided", tone: "warn" },
  overloaded: { text: "overloaded", tone: "bad" },
  missed: { text: "missed", tone: "bad" },
};

/** Error rates may differ by this factor from seed to seed. */
const CHANCE_FACTOR = 1.5;

/** Errors do not explain a miss if an option that meets the budgets has as many. */
function verdictCells(row: readonly CaseResult[]): OptionCell[] {
  const tolerated = Math.max(0, ...row.filter(({ verdict }) => verdict === "met").map(judgedLoss));
  return row.map((caseResult) => ({
    ...VERDICTS[caseResult.verdict],
    errorRate: visibleShareText(judgedLoss(caseResult)),
    ...(judgedLoss(caseResult) < CHANCE_FACTOR * tolerated + VISIBLE_SHARE_MIN &&
      caseResult.goals.length > 0 && { subject: goalIds(caseResult.goals) }),
  }));
}
