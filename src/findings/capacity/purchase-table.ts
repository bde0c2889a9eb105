/** What an option buys, with one line for each purchase. Page and terminal draw the same table. */
import type { Choice, OrderItem, Shortfall } from "../../result/capacity/order.ts";
import { amountText } from "../../result/schema/bill.ts";
import { capitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { addedCostText, type Headroom, priceOf, signedText, whenText } from "./order-table.ts";
import { needsText, situationText } from "./shortage-words.ts";

/** A value that a purchase changes, in one place. */
interface ChangedValue {
  /** Empty if it is that of the value before. */
  readonly what: string;
  /** Empty if the system has only one place. */
  readonly where: string;
  /** "3 → 5" */
  readonly change: string;
  /** If several components get the value: "+7.2Gbps in all". */
  readonly total: string | undefined;
}

export interface PurchaseLine {
  readonly values: readonly ChangedValue[];
  readonly price: string;
  /** Why it is needed, in sentences: "Needs 60 cores, has 52 at the planned traffic." */
  readonly reason: string | undefined;
}

export interface PurchaseTable {
  /** The head of the first column: "Option B". */
  readonly name: string;
  /** The unit of the prices; undefined without prices. */
  readonly unit: string | undefined;
  readonly lines: readonly PurchaseLine[];
}

type Bought = Pick<Choice, "items" | "purchases">;

type Reasons = Omit<NonNullable<Choice["purchases"]>[number], "items">;

/** @param headroom that of the plan, for the words of the cases in which a purchase is needed */
export function purchaseTable(
  name: string,
  bought: Bought,
  unit: string | undefined,
  headroom?: Headroom,
): PurchaseTable {
  const lines = purchasesOf(bought).map(({ items, reasons }) => {
    const neededBy = items.find((item) => item.neededBy !== undefined)?.neededBy;
    const clauses = [
      reasons && reasonText(headroom, reasons),
      neededBy && `the minimum must be in place by ${neededBy}`,
    ];
    return {
      values: items.map((item, i) => changedValue(item, items[i - 1])),
      price: addedCostText(priceOf({ items })),
      reason: clauses.flatMap((clause) => (clause ? `${capitalised(clause)}.` : [])).join(" ") || undefined,
    };
  });
  return { name, unit, lines };
}

/** The items of each purchase. Items that the plan has assigned to no purchase are grouped by their size and region. */
function purchasesOf({
  items,
  purchases = [],
}: Bought): { items: OrderItem[]; reasons: Reasons | undefined }[] {
  const purchaseOf = (item: OrderItem) => purchases.find((one) => one.items.includes(items.indexOf(item)));
  // The minimum and the maximum of a scaling rule have one price.
  const groupOf = ({ key, what, region, isImplied }: OrderItem) =>
    isImplied || key.includes(".scaling.") ? key.split(".")[1] : `${what} in ${region}`;
  return [...Map.groupBy(items, (item) => purchaseOf(item) ?? groupOf(item))].map(([purchase, together]) => ({
    items: together,
    reasons: typeof purchase === "string" ? undefined : purchase,
  }));
}

const FOLLOWS = {
  sets: "the new sets need their own servers",
  connections: "more servers need smaller pools, so that the database accepts all their connections",
};

/** A demand above the capacity is the plainest reason. Otherwise a missed budget says more. */
function reasonText(
  headroom: Headroom | undefined,
  { shortage, without, follows }: Reasons,
): string | undefined {
  const isShort = shortage !== undefined && shortage.needs > shortage.has;
  if (without !== undefined && !isShort) return `with less, ${shortfallText(headroom, without)}`;
  if (shortage === undefined) return follows && FOLLOWS[follows];
  const { place, isAtMinimum } = shortage;
  const when = situationText(headroom, shortage);
  const figures = `${place.includes("one ") ? `${place.split(", ").at(-1)} ` : ""}${needsText(shortage)}`;
  if (isAtMinimum) return `scaling is too slow: ${figures} at its minimum, ${when}`;
  return `${figures}, ${when}${isShort ? "" : ". That leaves too little for waits and bursts"}`;
}

const nameOf = ({ what, label = what }: OrderItem): string => label;

const changeText = ({ from, to, texts }: OrderItem): string =>
  (texts ?? [from, to].map(amountText)).join(" → ");

function changedValue(item: OrderItem, before: OrderItem | undefined): ChangedValue {
  const { from, to, copies, addedText } = item;
  const added = addedText ? `+${addedText}` : signedText((copies ?? 1) * (to - from));
  return {
    what: before && nameOf(before) === nameOf(item) ? "" : capitalised(nameOf(item)),
    where: [placeText(item), copiesText(item)].filter(Boolean).join(", "),
    change: changeText(item),
    total: copies === undefined ? undefined : `${added} in all`,
  };
}

const placeText = ({ region, campus }: OrderItem): string | undefined =>
  campus === undefined ? region : `data centre ${campus}`;

/** The components that each get a value, by the section of its key. */
const COPY_NOUNS: Readonly<Record<string, string>> = {
  carriers: "links",
  sets: "sets",
  queues: "sets",
  databases: "instances",
};

function copiesText({ key, copies }: OrderItem): string | undefined {
  if (copies === undefined) return undefined;
  return `each of ${amountText(copies)} ${COPY_NOUNS[key.split(".")[0] ?? ""] ?? "servers"}`;
}

export function shortfallText(headroom: Headroom | undefined, shortfall: Shortfall): string {
  const { verdict, goals, failure } = shortfall;
  const when = whenText(headroom, shortfall);
  if (verdict === "overloaded") return `the system is overloaded ${when}`;
  if (goals.length === 0 && failure && verdict === "missed") return `the system does not survive ${when}`;
  if (goals.length === 0) return `a budget is ${verdict} ${when}`;
  return `${goalsText(goals)} ${goals.length === 1 ? "is" : "are"} ${verdict} ${when}`;
}

/** A short line for each size, with all its places: "servers of web: 1 → 2 in a, 1 → 3 in b". */
export function changeTexts(items: readonly OrderItem[]): string[] {
  const bought = items.filter(({ isImplied }) => !isImplied);
  return [...Map.groupBy(bought, nameOf)].map(([name, values]) => {
    const changes = values.map((item) => {
      const place = item.campus ?? item.region;
      return place === undefined ? changeText(item) : `${changeText(item)} in ${place}`;
    });
    return `${name}: ${changes.join(", ")}`;
  });
}
