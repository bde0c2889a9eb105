import { countIn, lasting } from "../../findings/form/cells.ts";
import { countText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import { type Path, type Sentence, sumAt } from "../../result/text/message.ts";
import { html } from "../markup.ts";
import { replicaLagsOf } from "../replica-lag.ts";
import type { View } from "../view.ts";
import { duration } from "../words.ts";
import { inPartWindows, otherRunKeys, otherRuns, peakOf, topOf } from "./curves.ts";
import { area, type Curve, type Panel, type Row, type RowGroup, type WindowValues } from "./row.ts";

/** In the order of drawing. Each count includes those that follow it. */
const READS = [
  { metric: "reads", name: "reads", text: "fresh", colour: "var(--grid)" },
  { metric: "staleReads", name: "stale", text: "stale", colour: "var(--ok)" },
  { metric: "oldReads", name: "over 1 s", text: "stale by over 1 s", colour: "var(--late)" },
] as const;

/** Users notice a lag from this length on [ms]. */
const NOTICED_MS = 1000;
const LAG = { name: "longest lag", unit: "ms" } as const;

/** Stale reads, and the lag of replicas. */
export function oldData(view: View, axis: Span): Panel | undefined {
  const all = [reads(view, axis), lags(view, axis)].filter(({ rows }) => rows.length > 0);
  return all.length === 0 ? undefined : { id: "old-data", title: "Stale data", groups: all };
}

const readsOf = (result: Result, metric: string): WindowValues | undefined => {
  const values = result.series.parts.staleness?.all?.[metric];
  return values && inPartWindows(result, values);
};

function reads(view: View, axis: Span): RowGroup {
  const { result, before } = view;
  const recorded = READS.filter(({ metric }) => readsOf(result, metric));
  const curves = [
    ...recorded.map(
      ({ metric, name, colour }): Curve => ({
        ...(readsOf(result, metric) as WindowValues),
        name,
        unit: "count",
        look: area(colour),
      }),
    ),
    ...otherRuns(view, { name: "stale", unit: "count" }, (run) => readsOf(run, "staleReads")),
  ];
  const figuresOf = (run: Result): Sentence[] =>
    recorded.map(({ metric }) => {
      const path: Path =
        metric === "oldReads" ? ["series", "parts", "staleness", "all", metric] : ["staleness", metric];
      return readsOf(run, metric) ? [countIn(run, sumAt(run, ...path), countText)] : [];
    });
  const row: Row = {
    name: hasPackets(result) ? "reads of replicas" : "all reads",
    max: topOf(curves, axis),
    curves,
    peak: peakOf(curves.slice(0, 1), axis),
    figures: figuresOf(result),
    figuresBefore: before && figuresOf(before.result),
  };
  const hasReplicas = hasPackets(result) || Object.keys(result.series.parts.replicas ?? {}).length > 0;
  const meaning =
    Object.keys(result.databases ?? {}).length > 0
      ? " A read of a named database is stale only if it misses a write of its own user."
      : "";
  return {
    about: `Reads in each ${duration(result.series.partWindowMs)}.${meaning}`,
    keys: [...recorded, ...otherRunKeys(view, "stale")],
    heads: recorded.map(({ name }) => name),
    rows: hasReplicas && row.peak ? [row] : [],
  };
}

function lagOf(result: Result, database: string | undefined): WindowValues | undefined {
  const lag = replicaLagsOf(result).find((one) => one.database === database);
  return lag && inPartWindows(result, lag.values);
}

const longestLag = (result: Result, database: string | undefined): Sentence[] =>
  replicaLagsOf(result)
    .filter((one) => one.database === database)
    .map(({ peak }) => [lasting(peak, 2)]);

function lags(view: View, axis: Span): RowGroup {
  const { result, before } = view;
  const { mark, shades } = area("var(--ok)");
  const look = { mark, shades: [...shades, [NOTICED_MS, "var(--late)"] as const] };
  const rows = replicaLagsOf(result).flatMap(({ database, values, peak }): Row[] => {
    const own = { ...inPartWindows(result, values), ...LAG, look };
    const curves = [own, ...otherRuns(view, LAG, (run) => lagOf(run, database))];
    const top = topOf(curves, axis);
    const row = {
      name: database ?? "all replicas",
      max: Math.max(NOTICED_MS, top),
      curves,
      peak: peakOf([own], axis),
      figures: [[lasting(peak, 2)]],
      figuresBefore: before && longestLag(before.result, database),
    };
    return top > 0 ? [row] : [];
  });
  return {
    about: html`<b>Lag</b> of the replica that is furthest behind.`,
    keys: [{ text: `${duration(NOTICED_MS)} or more`, colour: "var(--late)" }, ...otherRunKeys(view, "lag")],
    heads: ["longest"],
    rows,
  };
}
