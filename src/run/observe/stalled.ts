import { sum } from "d3-array";
import type { RequestCounts } from "../../model/measure/step-counts.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Span } from "../../result/span.ts";
import { countIn, outcomesIn } from "./request-outcomes.ts";

/** A shorter time without answers is an outage only if requests fail [s]. */
const STALL_S = 10;

/**
 * The seconds in which a step gives no answer at all. Requests that arrive shortly before the end of a lock are answered after it, but the
 * system has not recovered while they wait. Retries may bring about a stall after their fault has ended.
 *
 * @param overMs the end of the fault. After it, only a long stall counts.
 */
export function stalledSeconds(
  counts: readonly RequestCounts[],
  step: number,
  seconds: readonly Span[],
  overMs: number,
): ReadonlySet<Span> {
  const stalls: Span[][] = [[]];
  for (const second of seconds)
    if (countIn(counts, [step], second).answered === 0) stalls.at(-1)?.push(second);
    else stalls.push([]);
  const isOutage = (stall: readonly Span[]) => {
    const outcomes = stall.map((second) => outcomesIn(counts, [step], second));
    const isOfFault = stall.some((second, i) => second.toMs <= overMs && (outcomes[i]?.offered ?? 0) > 0);
    return (
      sum(outcomes, ({ offered }) => offered) >= REPORTED_MIN &&
      (stall.length >= STALL_S || (isOfFault && outcomes.some(({ refused, failed }) => refused + failed > 0)))
    );
  };
  return new Set(stalls.filter(isOutage).flat());
}
