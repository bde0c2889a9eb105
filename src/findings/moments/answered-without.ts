import { max, min } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { msg, sumAt } from "../../result/text/message.ts";
import { failuresOf, optionalCalls } from "../first-screen/gone-without.ts";
import { TENTH } from "../run/count-text.ts";
import { type Moment, moment, sinceFault, startOf, windowAt } from "./moment.ts";

/** Services that answered without a failed service, if enough users got a degraded answer. */
export function answeredWithout(result: Result): Moment[] {
  const degraded = sumAt(result, "totals", "*", "answered", "degraded");
  if (degraded.value / result.scale.k < REPORTED_MIN) return [];
  const { fromMs, partWindowMs } = result.series;
  const firsts = Object.values(result.series.steps).map((step) =>
    step.degraded.findIndex((count) => count > 0),
  );
  const noticed = startOf(result, "stepWindowMs", min(firsts.filter((window) => window >= 0)) ?? 0);
  const degradedIn = ({ fromMs: from, toMs: to }: Span) =>
    sumAt(result, "series", "steps", "*", "degraded", [windowAt(result, from), windowAt(result, to)]).value;
  return optionalCalls(result).flatMap((call) => {
    // A retry may have made up for a failed call, and single calls fail at any time.
    const failures = failuresOf(result, call);
    const least = TENTH * (max(failures, degradedIn) ?? 0);
    const [first] = failures.filter((span) => degradedIn(span) > least).sort((a, b) => a.fromMs - b.fromMs);
    if (first === undefined) return [];
    const window = Math.round((first.fromMs - fromMs) / partWindowMs);
    const start = sinceFault(result, startOf(result, "partWindowMs", window), partWindowMs);
    // Single calls may fail long before any user notices.
    const at = start.value + partWindowMs <= noticed.value ? noticed : start;
    const text = msg`${{ name: call.caller }} responds without ${{ name: call.to }}`;
    return [moment(result, at, "fallback", text, [], call.caller)];
  });
}
