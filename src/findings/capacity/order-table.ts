import {
  type CaseResult,
  type Choice,
  costOf,
  type Order,
  type Purpose,
} from "../../result/capacity/order.ts";
import { percentText } from "../../result/number-text.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { uncapitalised } from "../../result/text/message.ts";

export const PURPOSE_NAMES: Readonly<Record<Purpose, string>> = {
  nothing: "no change",
  minimum: "just enough",
  reserve: "with headroom",
  survives: "survives a failure",
  fullAnswers: "no degradation",
  closest: "best found",
};

export const letterAt = (index: number): string => "ABCDEF".charAt(index);

/** Of merged choices, doing nothing gives the name, or else the reserve. */
export const purposeOf = ({ purposes }: Choice): Purpose =>
  purposes.find((purpose) => purpose !== "minimum") ?? "minimum";

/** The share of headroom, and whether it is for slower processing or for more traffic. */
export interface Headroom {
  readonly reserve: number;
  readonly isOfWork: boolean;
}

export const headroomOf = ({ reserve, assumption }: Order): Headroom => ({
  reserve,
  isOfWork: assumption !== null,
});

/** "with 20 % more traffic" */
export function planCaseText({ reserve, isOfWork }: Headroom, kind: CaseResult["case"]): string {
  const margin = percentText(reserve);
  return {
    planned: "at the planned traffic",
    moreWork: isOfWork ? `if processing is ${margin} slower` : `with ${margin} more traffic`,
    lessWork: isOfWork ? `if processing is ${margin} faster` : `with ${margin} less traffic`,
    failure: "after a failure",
  }[kind];
}

/** "if data centre b is down", "at the planned traffic" */
export function whenText(
  headroom: Headroom | undefined,
  { case: kind, failure }: Pick<CaseResult, "case"> & { readonly failure?: { label: string } | undefined },
): string {
  if (failure) return `if ${uncapitalised(failure.label)}`;
  return headroom ? planCaseText(headroom, kind) : "at the peak";
}

export function quotedText(names: readonly string[], most?: number): string {
  const quoted = names.map((name) => `“${name}”`);
  return listText(quoted, most);
}

export const signedText = (amount: number): string =>
  `${amount < 0 ? "−" : "+"}${amountText(Math.abs(amount))}`;

/** The added cost of an option or a purchase. */
export interface Price {
  /** Null without a price. */
  readonly cost: number | null;
  /** Whether the cost leaves out something that has no price. */
  readonly isPartlyPriced?: boolean;
}

export const priceOf = ({ items }: Pick<Choice, "items">): Price => ({
  cost: costOf({ items }),
  isPartlyPriced: items.some(({ from, to, cost }) => to > from && cost === null),
});

/** For a table: "+400", "≥ +700" */
export function addedCostText({ cost, isPartlyPriced }: Price): string {
  if (cost === null) return "no price";
  return `${isPartlyPriced ? "≥ " : ""}${signedText(cost)}`;
}

/** For a sentence: "400 EUR/month", "at least 700 EUR/month"; undefined without a price. */
export function priceText({ cost, isPartlyPriced }: Price, unit: string | undefined): string | undefined {
  if (unit === undefined || !cost) return undefined;
  return `${isPartlyPriced ? "at least " : ""}${costText(cost, unit)}`;
}

/** "add capacity for 400 EUR/month" */
export function addText(price: Price, unit: string | undefined): string {
  const amount = priceText(price, unit);
  return amount === undefined ? "add capacity" : `add capacity for ${amount}`;
}

/** A smaller share is a handful of simulated requests. */
export const VISIBLE_SHARE_MIN = 1e-4;

export const visibleShareText = (share: number): string =>
  share === 0
    ? "0 %"
    : share < VISIBLE_SHARE_MIN
      ? `<${percentText(VISIBLE_SHARE_MIN)}`
      : percentText(share, 2);
