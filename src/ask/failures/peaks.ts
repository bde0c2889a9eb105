import { greatest, max, mean, range, sort } from "d3-array";
import type { Span } from "../../result/span.ts";
import { outlineOf } from "../../scenario/checks/traffic.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { JUDGED_MS } from "./timing.ts";

/** A window covers a peak if it has this share of the peak's requests. */
const COVERED = 0.8;

/** The busiest half minute of a kind of request. */
export interface RequestPeak {
  readonly request: string;
  /** The start of the failure whose spare is judged closest to the peak [ms]. */
  readonly atMs: number;
  /** Whether the spare of a failure that begins then is judged at the peak. */
  isCoveredFrom(atMs: number): boolean;
}

/** The peaks of the file's own requests, for spares that take over within some time. */
export function requestPeaks(
  { traffic, requests = {}, run }: Scenario,
  { fromMs, toMs }: Span,
  withinMs: number,
): RequestPeak[] {
  return curvesOf(traffic).flatMap(([request, curve]) => {
    if (!Object.hasOwn(requests, request)) return [];
    const { corners, rateAt } = outlineOf(curve);
    // The last traffic of a file continues.
    const rateFrom = (startMs: number) =>
      mean(range(startMs + 500, startMs + JUDGED_MS, 1000), (ms) => rateAt(Math.min(ms, run.to - 1))) ?? 0;
    const starts = sort(
      new Set(
        [fromMs, ...corners]
          .flatMap((ms) => [ms - JUDGED_MS, ms - JUDGED_MS / 2, ms, ms + withinMs])
          .map((ms) => Math.max(fromMs, Math.min(ms, toMs - JUDGED_MS))),
      ),
    );
    const peak = max(starts, rateFrom) ?? 0;
    // Of equal windows, the best has traffic while the spare takes over, too.
    const atMs = greatest(
      starts.map((ms) => Math.max(0, 1000 * Math.round((ms - withinMs) / 1000))),
      (ms: number) => rateFrom(ms + withinMs) + rateFrom(ms) / 1000,
    );
    const isCoveredFrom = (ms: number) => rateFrom(ms + withinMs) >= COVERED * peak;
    return { request, atMs: atMs ?? 0, isCoveredFrom };
  });
}

/** The starts of a failure that cover all peaks, and the requests whose peaks come too early for any start. */
export function startsCovering(peaks: readonly RequestPeak[], firstMs: number) {
  const starts = [firstMs];
  const tooEarly: string[] = [];
  for (const { request, atMs, isCoveredFrom } of peaks) {
    if (starts.some(isCoveredFrom)) continue;
    if (!starts.includes(atMs)) starts.push(atMs);
    if (!isCoveredFrom(atMs)) tooEarly.push(request);
  }
  return { starts, tooEarly };
}
