import { figureIn } from "./figure.ts";

/** A raw counter, whose increases count; values such as rates; or numbers that may be either. */
export type SeriesKind = "counter" | "value" | "unclear";

const COUNTER_NAME = /[._](?:total|sum|bucket)$/;
/** Recorded queries have a name of their own: job:http_requests:rate5m. */
const VALUE_NAME = /(?:^|[:._])(?:i?rate|increase|ratio|per_sec(?:ond)?|rps|qps|avg|mean|p\d\d)(?![a-z])/;

/**
 * What the numbers of a metric of Prometheus are. Functions such as rate() and sum() drop the name, so only a series with a name can be a
 * raw counter. A counter rises, and falls only to near 0, at a restart. If it stays the same, its name has to show it.
 */
export function kindOfSeries(name: string, values: readonly number[]): SeriesKind {
  if (COUNTER_NAME.test(name)) return "counter";
  if (VALUE_NAME.test(name) || figureIn(name, []).kind === "level") return "value";
  const isRising = values.every((value, i) => {
    const before = values[i - 1] ?? 0;
    return value >= before || value < before / 10;
  });
  if (!isRising) return "value";
  if (new Set(values).size > 1 || /[._]count$/.test(name)) return "counter";
  return values.length > 1 ? "unclear" : "value";
}
