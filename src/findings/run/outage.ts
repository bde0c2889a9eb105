import { greatest, max, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { type ErrorPeriod, errorPeriodsOf } from "../../result/derived/outages.ts";
import type { Result } from "../../result/result.ts";

/** Outages are dated by when their requests began, which may be this long before the fault or spike that they met [ms]. */
export const LEAD_MS = 5000;

/** Whether only the last requests of a run failed, in a fault that began when the traffic had ended. That says nothing about a recovery. */
export const isAfterTraffic = (
  { clock, incidents = [] }: Result,
  { fromMs }: Pick<ErrorPeriod, "fromMs">,
): boolean =>
  fromMs >= clock.toMs - LEAD_MS &&
  incidents.some(({ atMs }) => atMs >= clock.toMs && atMs < clock.endedMs) &&
  !incidents.some(({ atMs }) => atMs >= fromMs - LEAD_MS && atMs < clock.toMs);

/** Causes and fixes ignore a period with less than this share of the errors of the largest period. */
const MAIN_SHARE = 0.1;

/** The periods that have most of a run's errors. Empty if there are fewer errors than a coarse scale can tell from chance. */
export function mainOutagesOf(result: Result): ErrorPeriod[] {
  const { k } = result.scale;
  const all = errorPeriodsOf(result);
  const counts = all.map(({ errors }) => errors);
  if (k > 1 && sum(counts) < REPORTED_MIN * k) return [];
  return all.filter(({ errors }) => errors >= MAIN_SHARE * (max(counts) ?? 0));
}

/** An outage that only eases to this share of its error rate has not ended. */
const STILL_BAD = 0.25;

/** The outage that still lasted when the traffic ended, unless it is minor beside an earlier outage. */
export function lastingOutageOf(result: Result): ErrorPeriod | undefined {
  const main = mainOutagesOf(result);
  const lasting = errorPeriodsOf(result).filter(
    ({ isOpenEnded, steps, share }) =>
      isOpenEnded &&
      main.some(
        (one) => one.steps.some((step) => steps.includes(step)) && share.value >= STILL_BAD * one.share.value,
      ),
  );
  return greatest(lasting, ({ errors }) => errors);
}

export const hasLastingOutage = (result: Result): boolean => lastingOutageOf(result) !== undefined;
