/** Words for the limits that a plan cannot buy, and for what only brief faults need. */
import type { Order, RaisedLimit } from "../../result/capacity/order.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import type { Headroom } from "./order-table.ts";
import { needsText, situationText } from "./shortage-words.ts";

/** "the rate limit of psp from 500/s to 750/s" */
export function raiseText({ what, from, to, texts }: RaisedLimit): string {
  const [before, after] = texts ?? [from, to].map(amountText);
  return `the ${what} from ${before} to ${after}`;
}

/** "raise the rate limit of psp from 500/s to 750/s (needs 720 calls/s, has 500/s, with 20 % more traffic)" */
export function limitsText(limits: readonly RaisedLimit[], headroom: Headroom | undefined): string {
  const textOf = (limit: RaisedLimit) => {
    const { shortage } = limit;
    const why = shortage && ` (${needsText(shortage)}, ${situationText(headroom, shortage)})`;
    return `${raiseText(limit)}${why ?? ""}`;
  };
  return `raise ${listText(limits.map(textOf), limits.length)}`;
}

/** "Of that, 400 EUR/month is only for the brief fault “purge”."; none without such a part. */
export function briefFaultTexts(brief: Order["briefFaults"], unit: string | undefined): string[] {
  if (brief === undefined || unit === undefined) return [];
  const { cost, faults } = brief;
  return [
    `Of the price, ${costText(cost, unit)} is only for the brief ${faults.length > 1 ? "faults" : "fault"} ${listText(faults, 3)}.`,
  ];
}
