/** What a resource needs and has, in words. */
import type { Shortage } from "../../result/capacity/order.ts";
import type { SheetRow } from "../../result/capacity/sheet.ts";
import { bandwidthText } from "../../result/number-text.ts";
import { countWithDigits } from "../../result/text/people-text.ts";

/** "8.4", "600/s", "2.5 Gbps" */
export function amountIn(unit: SheetRow["unit"], amount: number): string {
  if (unit === "bandwidth") return bandwidthText(amount);
  const digits =
    amount < 10 ? Number(amount.toPrecision(2)).toString() : countWithDigits(amount, amount < 100 ? 2 : 3);
  return unit === "rate" ? `${digits}/s` : digits;
}

/** "needs 60 cores, has 52", "needs 600 calls/s, has 500/s" */
export function needsText({ resource, unit, needs, has }: Shortage): string {
  const needed = unit === "bandwidth" ? amountIn(unit, needs) : `${amountIn("count", needs)} ${resource}`;
  return `needs ${needed}${unit === "rate" ? "/s" : ""}, has ${amountIn(unit, has)}`;
}

/** "web in east needs 60 cores, has 52" */
export const shortageText = (shortage: Shortage): string =>
  `${shortage.component}${shortage.place && ` (${shortage.place})`} ${needsText(shortage)}`;
