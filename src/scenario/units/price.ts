import { plainDecimal } from "./decimal.ts";
import type { NotAQuantity } from "./unit.ts";

/** A price. Its currency and period are the user's own words. */
export interface Price {
  amount: number;
  /** "EUR/month" */
  unit: string;
}

const SIZES: Readonly<Record<string, number>> = { "": 0, k: 3, 万: 4, M: 6, 亿: 8, G: 9 };
/** Units of bandwidth in a price, as powers of ten [bit/s]. */
const BANDWIDTHS: Readonly<Record<string, number>> = { kbps: 3, Mbps: 6, Gbps: 9, Tbps: 12 };

const NUMBER = String.raw`(\d+(?:\.\d+)?)(?:(k|M|G|万|亿) )? ?`;
const WORD = String.raw`([^\s\d/.,+-][^\s/]*)`;
const PRICE = new RegExp(`^${NUMBER}${WORD}/${WORD}$`);
const BANDWIDTH_PRICE = new RegExp(`^${NUMBER}${WORD}/(${Object.keys(BANDWIDTHS).join("|")})/${WORD}$`);

const AMOUNT_MAX = 1e12;

/** How to write and read a kind of price. */
export interface PriceNotation {
  readonly name: string;
  readonly expected: string;
  readonly example: string;
  /** Regular expression for editors. */
  readonly pattern: string;
  parse(text: string): Price | NotAQuantity;
  print(price: Price): string;
}

/** 900 EUR/month, 4k EUR/month, 0.12 $/h */
export const price: PriceNotation = {
  name: "price",
  print: ({ amount, unit }) => `${plainDecimal(amount)} ${unit}`,
  expected: "a price such as 900 EUR/month or 4k EUR/month",
  example: "900 EUR/month",
  pattern: PRICE.source,
  parse: (text) => {
    const [, digits, size, currency, span] = PRICE.exec(text) ?? [];
    if (currency === undefined || span === undefined) return { why: whyNoPrice(text) };
    return priceFrom(digits, size, currency, span, 0);
  },
};

/** 50 EUR/Gbps/month: the price of 1 Gbps, in any unit of bandwidth. */
export const bandwidthPrice: PriceNotation = {
  name: "price of bandwidth",
  print: ({ amount, unit }) => `${plainDecimal(amount)} ${unit.replace("/", "/Gbps/")}`,
  expected: "a price of bandwidth such as 50 EUR/Gbps/month",
  example: "50 EUR/Gbps/month",
  pattern: BANDWIDTH_PRICE.source,
  parse: (text) => {
    const [, digits, size, currency, bandwidthUnit, span] = BANDWIDTH_PRICE.exec(text) ?? [];
    if (currency === undefined || bandwidthUnit === undefined || span === undefined)
      return {
        why: isPrice(price.parse(text))
          ? "it does not say how much bandwidth the price is for"
          : whyNoPrice(text),
      };
    return priceFrom(digits, size, currency, span, 9 - (BANDWIDTHS[bandwidthUnit] ?? 9));
  },
};

/** The notation with this name in a leaf's metadata; undefined if it is no price. */
export const priceNamed = (name: string): PriceNotation | undefined =>
  [price, bandwidthPrice].find((notation) => notation.name === name);

export function isPrice(parsed: Price | NotAQuantity): parsed is Price {
  return "amount" in parsed;
}

function priceFrom(
  digits = "",
  size = "",
  currency: string,
  span: string,
  exponent: number,
): Price | NotAQuantity {
  // "4k/month" has a factor, but no currency.
  if (currency in SIZES) return { why: "it has no currency" };
  const amount = Number(`${digits}e${(SIZES[size] ?? 0) + exponent}`);
  return amount <= AMOUNT_MAX
    ? { amount, unit: `${currency}/${span}` }
    : { why: `it is above the maximum of ${AMOUNT_MAX}` };
}

function whyNoPrice(text: string): string {
  const [number = ""] = /^\d+(?:\.\d+)?/.exec(text) ?? [];
  const rest = text.slice(number.length);
  if (number === "")
    return text.startsWith("-") ? "it may not be negative" : "it does not start with a number";
  if (/^[,'’_\u00a0\u202f ]\d/.test(rest)) return "digits may not be grouped";
  if (rest.trim() === "" || rest in SIZES) return "it has no unit";
  if (!rest.includes("/")) return "it has no period, such as /month";
  return "its unit is not a currency and a period";
}
