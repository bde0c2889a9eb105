/** What a resource needs and has, in words. */
import type { Shortage } from "../../result/capacity/order.ts";
import type { SheetRow } from "../../result/capacity/sheet.ts";
import { bandwidthText } from "../../result/number-text.ts";
import { countWithDigits } from "../../result/text/people-text.ts";
import { type Headroom, whenText } from "./order-table.ts";

/** "8.4", "600/s", "2.5 Gbps" */
export function amountIn(unit: SheetRow["unit"], amount: number): string {
  if (unit === "bandwidth") return bandwidthText(amount);
  const digits =
    amount < 10 ? Number(amount.toPrecision(2)).toString() : countWithDigits(amount, amount < 100 ? 2 : 3);
  return unit === "rate" ? `${digits}/s` : digits;
}

/** "needs 60 cores, has 52", "needs 600 calls/s, has 500/s" */
export function needsText({ resource, unit, needs, has }: Shortage): string {
  const about = amountIn(unit, needs) === amountIn(unit, has) && needs > has ? "just over " : "";
  const amount = amountIn(unit === "rate" ? "count" : unit, needs);
  const noun = amount === "1" ? resource.replace(/s$/, "") : resource;
  const needed = `${about}${amount}${unit === "bandwidth" ? "" : ` ${noun}`}`;
  return `needs ${needed}${unit === "rate" ? "/s" : ""}, has ${amountIn(unit, has)}`;
}

/** "if processing is 20 % slower", "during the fault “purge”" */
export const situationText = (headroom: Headroom | undefined, shortage: Shortage): string =>
  shortage.fault === undefined ? whenText(headroom, shortage) : `during the fault ${shortage.fault}`;
