import { sum } from "d3-array";
import type { Chart, Drawing, Series } from "../drawing/chart.ts";
import { timeChart } from "../drawing/time-chart.ts";
import { seriesInk } from "../drawing/tokens.ts";
import { hasMembers, limitsIn } from "../limits.ts";
import { highest, partMetric, type View } from "../view.ts";
import { countLabel, duration } from "../words.ts";

/** A chart with a line for each named database that has the metric. */
function chartOf(
  about: Pick<Chart, "id" | "title">,
  { metric, figure, axis }: { metric: string; figure: string; axis: string },
  leadOf: (all: readonly NonNullable<View["result"]["databases"]>[string][]) => string,
): Chart {
  return {
    ...about,
    section: "money",
    size: "half",
    draw(view): Drawing | string {
      const { databases = {} } = view.result;
      const lead = leadOf(Object.values(databases));
      const series = Object.keys(databases).flatMap((name, i): Series[] => {
        const of = partMetric(view, "databases", name, metric);
        return of?.values.some(Boolean) ? [{ name, mark: "line", ink: seriesInk(i), of }] : [];
      });
      if (series.length === 0) return lead;
      return timeChart(view, {
        lead,
        series,
        unit: "ms",
        axis,
        limits: limitsIn(view, "ms", hasMembers({ figure })),
      });
    },
  };
}

export const writeOutages = chartOf(
  { id: "write-outages", title: "Time without writes" },
  { metric: "outageMs", figure: "rto", axis: "time without an acknowledged write" },
  (all) => `Writes stopped for up to ${duration(highest(all.map(({ rtoMs }) => rtoMs ?? 0)))}.`,
);

export const lostWrites = chartOf(
  { id: "lost-writes", title: "Lost writes" },
  { metric: "lostPeriodMs", figure: "rpo", axis: "period of writes that went with the primary" },
  (all) =>
    `Acknowledged writes lost: ${countLabel(sum(all, (one) => one.lostWrites))} of ${countLabel(sum(all, ({ writes }) => writes))}.`,
);
