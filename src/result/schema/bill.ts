import { z } from "zod";
import { allDigitsText, countText } from "../number-text.ts";
import { clip } from "../text/terminal-text.ts";

/** The cost of a system, in the scenario's currency and period. */
export const billSchema = z.strictObject({
  /** "EUR/month" */
  unit: z.string(),
  total: z.number().nonnegative(),
  items: z.array(
    z.strictObject({
      /** "access servers", "Gbps of the lines" */
      of: z.string(),
      count: z.number().nonnegative(),
      /** Unit price. */
      each: z.number().nonnegative(),
      total: z.number().nonnegative(),
    }),
  ),
});

export type Bill = z.infer<typeof billSchema>;

/** Significant digits of a sum, enough to show the price of one server. */
const DIGITS = 6;

/** "84,000 EUR/month" */
export function costText(amount: number, unit: string): string {
  return `${amountText(amount)} ${unit}`;
}

/** "84,000", "0.12", "0.0000696": no decimals from 100 on, three digits for small prices. */
export function amountText(amount: number): string {
  const rounded = Number(amount.toPrecision(DIGITS));
  const places = rounded >= 100 ? 0 : Math.max(4, rounded > 0 ? 2 - Math.floor(Math.log10(rounded)) : 0);
  const [whole = "", fraction = ""] = rounded.toFixed(Math.min(100, places)).split(".");
  const grouped = allDigitsText(Number(whole));
  const decimals = fraction.replace(/0+$/, "");
  return decimals === "" ? grouped : `${grouped}.${decimals}`;
}

/** "Costs 96,760 EUR/month, including 48,000 for 12 sets" */
export function billLines(bill: Bill | undefined, isMaximum = false): string[] {
  if (bill === undefined) return [];
  const [dearest] = bill.items.toSorted((a, b) => b.total - a.total);
  const most =
    dearest === undefined || bill.items.length === 1
      ? ""
      : `, including ${amountText(dearest.total)} for ${countText(dearest.count)} ${dearest.of}`;
  return [clip(`Costs ${isMaximum ? "at most " : ""}${costText(bill.total, bill.unit)}${most}`)];
}
