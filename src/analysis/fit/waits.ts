import { extent, greatest, mean, range } from "d3-array";
import type { Wait } from "../../result/measured/prediction.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { type Gauge, measuredIn, type Row, simulatedOver } from "./dashboard.ts";
import type { Latency, Stretch } from "./stretches.ts";

/** Maximum number of points in each panel of the chart. */
const POINTS_MAX = 40;
/** The chart also shows the time around each period, as a share of its length. */
const MARGIN = { quiet: 0.5, peak: 1.5 };

interface Periods {
  readonly quiet: Stretch;
  readonly peak: Stretch;
}

/**
 * The data of the chart in a fit's report: the measured and predicted latency of the request type that was most frequent in the peak. The
 * chart has two panels (`parts`), one around the quiet period, and one before and during the peak.
 */
export function waitsIn(
  rows: readonly Row[],
  periods: Periods,
  latencies: readonly Latency[],
  runs: readonly Result[],
): { figure: string; parts: Wait[][] } {
  const { peak } = periods;
  const rateOf = ({ request }: Latency) => mean(peak.rows, (row) => row.rates.get(request)) ?? 0;
  const measuredAtPeak = latencies.filter(({ middle }) => measuredIn(peak.rows, middle) !== undefined);
  const { middle: gauge } = (greatest(measuredAtPeak, rateOf) ?? latencies[0]) as Latency;
  const panels = panelSpans(periods).map((span) => {
    const panelRows = rows.filter((row) => isWithin(row, span));
    return chunksOf(panelRows).map((chunk) => pointOf(chunk, gauge, peak, runs));
  });
  return { figure: gauge.name, parts: panels };
}

/** The two panels in the order of time, without overlap. */
function panelSpans({ quiet, peak }: Periods): Span[] {
  const quietMarginMs = MARGIN.quiet * (quiet.toMs - quiet.fromMs);
  const quietFromMs = quiet.fromMs - quietMarginMs;
  const quietToMs = quiet.toMs + quietMarginMs;
  const peakFromMs = peak.fromMs - MARGIN.peak * (peak.toMs - peak.fromMs);
  if (quiet.fromMs < peak.fromMs) {
    const quietPanel = { fromMs: quietFromMs, toMs: Math.min(quietToMs, peak.fromMs) };
    return [quietPanel, { fromMs: Math.max(quietPanel.toMs, peakFromMs), toMs: peak.toMs }];
  }
  const peakPanel = { fromMs: Math.max(0, peakFromMs), toMs: peak.toMs };
  return [peakPanel, { fromMs: Math.max(quietFromMs, peak.toMs), toMs: quietToMs }];
}

const isWithin = (inner: Span, outer: Span): boolean =>
  inner.fromMs >= outer.fromMs && inner.toMs <= outer.toMs;

/** Divides rows into groups of neighbours, one for each point. */
function chunksOf(rows: readonly Row[]): Row[][] {
  const size = Math.ceil(rows.length / POINTS_MAX);
  return range(0, rows.length, size).map((from) => rows.slice(from, from + size));
}

/** A point has a prediction only within the simulated time: the lowest and the highest of the seeds. */
function pointOf(rows: readonly Row[], gauge: Gauge, peak: Stretch, runs: readonly Result[]): Wait {
  const span = { fromMs: rows[0]?.fromMs ?? 0, toMs: rows.at(-1)?.toMs ?? 0 };
  let point: Wait = { ...span, load: mean(rows, ({ load }) => load) ?? 0 };
  const measured = measuredIn(rows, gauge);
  if (measured !== undefined) point = { ...point, measured };
  const simulatedSpan = { fromMs: peak.beginMs ?? peak.fromMs, toMs: peak.toMs };
  if (!isWithin(span, simulatedSpan)) return point;
  const [lowest, highest] = extent(runs, (run) => simulatedOver([run], gauge, span));
  return lowest === undefined ? point : { ...point, predicted: [lowest, highest] };
}
