import { extent, greatest, mean } from "d3-array";
import type { Wait } from "../../result/measured/prediction.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { type Gauge, measuredIn, type Row, simulatedOver } from "./dashboard.ts";
import type { Latency, Stretch } from "./stretches.ts";

/** Maximum number of steps in each part of the chart. */
const STEPS = 40;
/** The chart also shows the time around each period, as a share of its length. */
const BESIDE = { quiet: 0.5, peak: 1.5 };

/** The latencies of the request that was most frequent in the peak: around the quiet period, and before and during the peak. */
export function waitsIn(
  rows: readonly Row[],
  { quiet, peak }: { readonly quiet: Stretch; readonly peak: Stretch },
  latencies: readonly Latency[],
  runs: readonly Result[],
): { figure: string; parts: Wait[][] } {
  const rateOf = ({ request }: Latency) => mean(peak.rows, (row) => row.rates.get(request)) ?? 0;
  const shown = latencies.filter(({ middle }) => measuredIn(peak.rows, middle) !== undefined);
  const { middle } = (greatest(shown, rateOf) ?? latencies[0]) as Latency;
  const lengthOf = ({ fromMs, toMs }: Span) => toMs - fromMs;
  const aside = BESIDE.quiet * lengthOf(quiet);
  const isQuietFirst = quiet.fromMs < peak.fromMs;
  const ofQuiet = isQuietFirst
    ? { fromMs: quiet.fromMs - aside, toMs: Math.min(quiet.toMs + aside, peak.fromMs) }
    : { fromMs: Math.max(quiet.fromMs - aside, peak.toMs), toMs: quiet.toMs + aside };
  const ofPeak = {
    fromMs: Math.max(isQuietFirst ? ofQuiet.toMs : 0, peak.fromMs - BESIDE.peak * lengthOf(peak)),
    toMs: peak.toMs,
  };
  const begunMs = peak.beginMs ?? peak.fromMs;
  const predictedIn = (span: Span) =>
    span.fromMs < begunMs || span.toMs > peak.toMs
      ? []
      : runs.flatMap((run) => simulatedOver([run], middle, span) ?? []);
  return {
    figure: middle.name,
    parts: (isQuietFirst ? [ofQuiet, ofPeak] : [ofPeak, ofQuiet]).map((part) => {
      const own = rows.filter(({ fromMs, toMs }) => fromMs >= part.fromMs && toMs <= part.toMs);
      const size = Math.ceil(own.length / STEPS);
      return own.flatMap((_, i) =>
        i % size === 0 ? [stepOf(own.slice(i, i + size), middle, predictedIn)] : [],
      );
    }),
  };
}

function stepOf(rows: readonly Row[], gauge: Gauge, predictedIn: (span: Span) => readonly number[]): Wait {
  const span = { fromMs: rows[0]?.fromMs ?? 0, toMs: rows.at(-1)?.toMs ?? 0 };
  const measured = measuredIn(rows, gauge);
  const [least, most] = extent(predictedIn(span));
  return {
    ...span,
    load: mean(rows, ({ load }) => load) ?? 0,
    ...(measured === undefined ? {} : { measured }),
    ...(least === undefined || most === undefined ? {} : { predicted: [least, most] }),
  };
}
