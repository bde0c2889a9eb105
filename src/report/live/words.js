// Texts of tooltips. The page contains the number functions as text (assets.ts), so the import is only for tests and editors.
import { countText, durationText, percentText, rateText } from "../../result/number-text.ts";

/** A value of a chart in its unit. */
export function said(value, unit) {
  if (value === null || value === undefined) return "no data";
  if (unit === "ms") return durationText(value);
  if (unit === "share") return percentText(value);
  if (unit === "rate") return rateText(value);
  return countText(value);
}

/** Clock time of the scenario, to the second or, on the minute, to the minute. */
export function clock(ms, startOfDayMs, short) {
  const two = (n) => String(n).padStart(2, "0");
  const s = Math.floor((((startOfDayMs + ms) % 86_400_000) + 86_400_000) / 1000) % 86_400;
  const text = `${two(Math.floor(s / 3600))}:${two(Math.floor(s / 60) % 60)}`;
  return short && s % 60 === 0 ? text : `${text}:${two(s % 60)}`;
}
