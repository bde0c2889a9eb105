/**
 * Formats all numbers, for terminals, pages and Markdown: three significant digits by default, no trailing zeros, a unit. Functions here call
 * no other module, because `numberScript` copies their source into reports.
 */

type Size = readonly [from: number, unit: string];

/** Uses the largest unit that gives at least 1 after rounding: 999,600 is "1 M", not "1000 k". */
function inUnits(value: number, digits: number, sizes: readonly Size[], smallest = ""): string {
  const rounded = Number(value.toPrecision(digits));
  const [from, unit] = sizes.find((size) => Math.abs(rounded) >= size[0]) ?? [1, smallest];
  return `${Number((rounded / from).toPrecision(digits))}${unit}`;
}

/** "48", "1.23 k", "14 M", "11 bn". */
export function countText(count: number, digits = 3): string {
  const sizes = [
    [1e12, " tn"],
    [1e9, " bn"],
    [1e6, " M"],
    [1e3, " k"],
  ] as const;
  return inUnits(count, digits, sizes);
}

/** "12/s", "13.9 M/s". */
export function rateText(perSecond: number, digits = 3): string {
  return `${countText(perSecond, digits)}/s`;
}

/**
 * A share as a percentage: "92.3 %". Never 0 % or 100 % unless exact: "99.9984 %". With three digits or more, further digits are cut off, so that
 * no availability is rounded up: 99.985 % has no fourth nine.
 */
export function percentText(share: number, digits = 3): string {
  const percent = 100 * share;
  const missing = 100 - percent;
  // More than three digits are requested to show any difference.
  const places = digits > 3 ? 10 : 4;
  const least = Number(`1e-${places}`);
  if (percent > 0 && percent < least) return `<${least.toFixed(places)} %`;
  if (missing > 0 && missing < least) return `>${(100 - least).toFixed(places)} %`;
  // Near 100 %, the digits of the missing part count.
  const isNearlyAll = missing > 0 && missing < 1;
  const size = isNearlyAll ? 100 * missing : Math.abs(percent);
  const wanted = (isNearlyAll ? Math.max(3, digits + 1) : digits) - 1 - Math.floor(Math.log10(size));
  const shown = Math.min(places, Math.max(0, wanted));
  // Rounding at a far digit removes the error of a binary fraction.
  const cutOff = Number(percent.toFixed(12).slice(0, shown - 12));
  // A tiny share has too few digits left to lose one.
  const isCutOff = isNearlyAll || (digits >= 3 && shown === wanted && percent > 0 && percent < 100);
  return `${withoutZeros((isCutOff ? cutOff : percent).toFixed(shown))} %`;
}

/** A factor without a unit: "14.2". Near 1 it keeps a digit that differs: "1.003". */
export function factorText(factor: number, digits = 3): string {
  const apart = Math.abs(factor - 1);
  if (apart >= 0.01) return countText(factor, digits);
  const places = digits - 3 - Math.floor(Math.log10(apart));
  return withoutZeros(factor.toFixed(Math.min(digits + 1, places)));
}

/** "0.25 ms", "37 ms", "1.2 s", "3 min 20 s", "1 h 5 min". */
export function durationText(durationMs: number, digits = 3): string {
  const rounded = Number(durationMs.toPrecision(digits));
  if (rounded < 1000) return `${rounded} ms`;
  if (rounded < 60_000) return `${Number((rounded / 1000).toPrecision(digits))} s`;
  const exact = durationMs / 1000;
  const places = Math.max(0, digits - 1 - Math.floor(Math.log10(exact)));
  const isLong = digits <= 3 && exact >= 3599.5;
  const seconds = isLong ? 60 * Math.round(exact / 60) : Number(exact.toFixed(places));
  const parts = [
    [Math.floor(seconds / 3600), "h"],
    [Math.floor(seconds / 60) % 60, "min"],
    [Number((seconds % 60).toFixed(places)), "s"],
  ] as const;
  return parts.flatMap(([count, unit]) => (count > 0 ? [`${count} ${unit}`] : [])).join(" ");
}

/** An amount in fen, shown in yuan: "1.63 bn CNY". */
export function moneyText(fen: number): string {
  return `${countText(fen / 100, 3)} CNY`;
}

/** "12 B", "9.2 GB". */
export function sizeText(bytes: number, digits = 3): string {
  const sizes = [
    [1e15, " PB"],
    [1e12, " TB"],
    [1e9, " GB"],
    [1e6, " MB"],
    [1e3, " kB"],
  ] as const;
  return inUnits(bytes, digits, sizes, " B");
}

/** "270 kbps", "1 Gbps". */
export function bandwidthText(bitsPerSecond: number, digits = 3): string {
  const sizes = [
    [1e12, " Tbps"],
    [1e9, " Gbps"],
    [1e6, " Mbps"],
    [1e3, " kbps"],
  ] as const;
  return inUnits(bitsPerSecond, digits, sizes, " bps");
}

function withoutZeros(decimal: string): string {
  return decimal.includes(".") ? decimal.replace(/\.?0+$/, "") : decimal;
}

/** The source of these functions, for scripts in reports, which cannot import. */
export function numberScript(): string {
  return [inUnits, countText, rateText, percentText, durationText, withoutZeros].map(String).join("\n");
}

/** "12,500": a setting, with all its digits. */
export const allDigitsText = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ",");
