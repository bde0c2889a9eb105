import type { Chart, Drawing } from "../drawing/chart.ts";
import { timeChart } from "../drawing/time-chart.ts";
import { seriesInk } from "../drawing/tokens.ts";
import { across, familyMetric, peakOf, type View, type WindowValues } from "../view.ts";
import { duration, rate } from "../words.ts";

/** The chart of database reads is folded while their rate stays below this multiple of its mean. */
const USUAL = 3;

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const leftBy = (view: View): WindowValues | undefined =>
  across(familyMetric(view, "sets", "databaseReadsRps"), sum);

const waitedMs = (view: View): number => view.result.caches?.waitMaxMs ?? 0;

function isUsual(view: View): boolean {
  const left = leftBy(view);
  if (left === undefined) return true;
  const usual = sum(left.values.map((value) => value ?? 0)) / Math.max(1, left.values.length);
  return (peakOf(left)?.value ?? 0) <= USUAL * usual && waitedMs(view) < 1;
}

export const cacheReads: Chart = {
  id: "cache-reads",
  title: "Reads of packets: what the caches answered, and what was left to the databases",
  section: "load",
  size: "full",
  draw(view): Drawing | string | null {
    const reads = across(familyMetric(view, "sets", "readsRps"), sum);
    const left = leftBy(view);
    if (reads === undefined || left === undefined) return null;
    if (isUsual(view) && (view.before === undefined || isUsual(view.before))) return null;
    const waited = waitedMs(view);
    const wait = waited >= 1 ? `; a read waited there for up to ${duration(waited)}` : "";
    return timeChart(view, {
      lead: `At most ${rate(peakOf(left)?.value ?? null)} went to the databases${wait}.`,
      series: [
        { name: "reads", mark: "line", ink: seriesInk(3), of: reads },
        { name: "reads sent to the databases", mark: "line", ink: seriesInk(4), of: left },
      ],
      unit: "rate",
      axis: "reads per second, all sets",
    });
  },
};
