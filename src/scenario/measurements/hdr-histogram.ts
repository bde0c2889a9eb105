import { splitUnit } from "./column.ts";

const NAMES = /^\s*"?Value"?[\s,]+"?Percentile"?[\s,]+"?TotalCount/im;
const ROW = /^\s*(\d+(?:\.\d+)?)[\s,]+[\d.]+[\s,]+(\d+)(?:[\s,]|$)/;

/**
 * Turns the percentiles that HdrHistogram and wrk2 print into a table of buckets: each row has a value, and the number of all values up
 * to it. Lines keep their numbers.
 *
 * @param column "Value [us]" for values in another unit than ms
 * @returns undefined for other texts
 */
export function hdrHistogram(text: string, column: string | undefined): string | undefined {
  const names = NAMES.exec(text);
  if (names === null) return undefined;
  const lines = text.split("\n");
  const above = text.slice(0, names.index + names[0].length).split("\n").length;
  const buckets = lines.slice(above).map((line) => {
    const [, value, count] = ROW.exec(line) ?? [];
    return value === undefined ? undefined : ([value, count] as const);
  });
  // Successive percentiles may have the same value. The last one has the number of all values up to it.
  const last = new Map(buckets.map((bucket, i) => [Number(bucket?.[0]), i]));
  const rows = buckets.map((bucket, i) =>
    bucket === undefined || last.get(Number(bucket[0])) !== i ? "" : bucket.join(),
  );
  const { unit = "ms" } = splitUnit(column ?? "");
  return [...Array<string>(above - 1).fill(""), `le [${unit}],count`, ...rows].join("\n");
}
