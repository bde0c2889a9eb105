/** Words for the limits that a plan cannot buy, and for what only brief faults need. */
import type { Order, RaisedLimit } from "../../result/capacity/order.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { needsText } from "./shortage-words.ts";

/** "the rate limit of psp from 500/s to 750/s" */
export function raiseText({ what, from, to, texts }: RaisedLimit): string {
  const [before, after] = texts ?? [from, to].map(amountText);
  return `the ${what} from ${before} to ${after}`;
}

/** "raise the rate limit of psp from 500/s to 750/s (needs 600 calls/s, has 500/s)" */
export const limitsText = (limits: readonly RaisedLimit[]): string =>
  `raise ${listText(
    limits.map((limit) => `${raiseText(limit)}${limit.shortage ? ` (${needsText(limit.shortage)})` : ""}`),
    limits.length,
  )}`;

/** "Of that, 400 EUR/month is only for the brief fault “purge”."; none without such a part. */
export function briefFaultTexts(brief: Order["briefFaults"], unit: string | undefined): string[] {
  if (brief === undefined || unit === undefined) return [];
  const { cost, faults } = brief;
  return [
    `Of the price, ${costText(cost, unit)} is only for the brief ${faults.length > 1 ? "faults" : "fault"} ${listText(faults, 3)}.`,
  ];
}
