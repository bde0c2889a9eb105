/** The test for a growing backlog, of any kind: the age of its oldest work at the end of a period, minus that age at the start. */
import { max, mean, range, sum } from "d3-array";
import type { Span } from "../../result/span.ts";
import { inPartWindows } from "../../scenario/budgets/budget-span.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { TAIL_SHARE } from "./around-faults.ts";
import { type BacklogPeriod, backlogPeriod } from "./backlog-period.ts";
import type { Backlog } from "./budget-backlogs.ts";
import { limitedToTail, type WaitGrowth } from "./latency-growth.ts";
import { isRelieved } from "./relief.ts";

/** Growth continues if it keeps at least this share of its speed. A backlog remains if it keeps this share of its age. */
const CONTINUED_SHARE = 0.25;

/**
 * Undefined if the growth is under control, has ended, or cannot be measured.
 *
 * @param judged the period of a budget, which later growth does not concern
 */
export function backlogTrend(backlog: Backlog, judged: Span, run: ObservedRun): WaitGrowth | undefined {
  const { params } = run.world;
  const period = backlog.peakAgesMs.some(Boolean) ? backlogPeriod(backlog, run) : undefined;
  if (period === undefined || judged.toMs <= growthStartMs(period)) return undefined;
  const { fromMs, toMs } = inPartWindows(period, params.fromMs);
  // The age before the first window is unknown.
  const from = Math.max(1, windowAt(fromMs, params));
  const to = windowAt(toMs, params);
  if (to <= from || to > backlog.peakAgesMs.length) return undefined;
  const peakBefore = (window: number) => ageBefore(backlog.peakAgesMs, window, period);
  const grownMs = peakBefore(to) - peakBefore(from);
  const apartMs = (to - from) * PART_WINDOW_MS;
  const continuedMs = (CONTINUED_SHARE * Math.abs(grownMs)) / (to - from);
  const arrivals = (sum(backlog.arrivalsRps.slice(from, to)) * PART_WINDOW_MS) / 1000;
  const growth = { grownMs, apartMs, samples: arrivals / params.k };

  if (period.tail !== undefined) {
    if (isRelieved(period, params, (window) => backlog.agesMs[window] ?? 0)) return undefined;
    const first = Math.min(to - 1, Math.ceil((period.tail.fromMs - params.fromMs) / PART_WINDOW_MS));
    const age = (window: number) => ageBefore(backlog.agesMs, window, period);
    const speed = (age(to) - age(first)) / ((to - first) * PART_WINDOW_MS);
    return backlog.isUnderControl?.(first, to, speed) ? undefined : limitedToTail(growth, speed);
  }
  const tail = Math.ceil(TAIL_SHARE * (to - from));
  const hasLevelledOff = peakBefore(to) - peakBefore(to - tail) <= tail * continuedMs;
  const isUnderControl = backlog.isUnderControl?.(from, to, grownMs / apartMs) ?? hasLevelledOff;
  return isUnderControl || !outlastsEvents(backlog, period, continuedMs, params) ? undefined : growth;
}

/** Growth may have begun only with the last permanent fault or change within the period. */
const growthStartMs = (period: BacklogPeriod): number =>
  max(period.laterEvents, ({ toMs }) => (toMs < period.toMs ? toMs : undefined)) ?? period.fromMs;

/**
 * Whether a backlog still grows after the events that came too late to measure a trend after them, such as added consumers.
 *
 * @param continuedMs minimum growth in each window
 */
function outlastsEvents({ agesMs }: Backlog, period: BacklogPeriod, continuedMs: number, run: Span): boolean {
  const end = windowAt(run.toMs, run);
  const windowAfter = (ms: number) => Math.min(end - 1, Math.ceil((ms - run.fromMs) / PART_WINDOW_MS));
  const age = (window: number) => ageBefore(agesMs, window, period);
  const hasGrownSince = (window: number, ageMs = age(window)) =>
    age(end) - ageMs > (end - window) * continuedMs;

  const relievedMs = max(period.laterEvents, ({ reliefMs }) => reliefMs);
  if (relievedMs !== undefined) {
    // An autoscaler or a degradation rule lets a backlog rise and fall, so only a new maximum counts.
    const window = windowAfter(relievedMs);
    return hasGrownSince(window, max(range(windowAt(period.fromMs, run), window + 1), age));
  }
  // Other events may stop the arrivals for a while, so it is enough that the backlog remains, or grows again.
  return age(end) >= CONTINUED_SHARE * age(windowAt(period.toMs, run)) || hasGrownSince(end - 1);
}

const windowAt = (ms: number, run: Span): number => Math.floor((ms - run.fromMs) / PART_WINDOW_MS);

/** The age in the window before this one. With periodic traffic, the mean over the windows of one cycle. */
function ageBefore(agesMs: Backlog["agesMs"], window: number, { repeatsMs = 0 }: BacklogPeriod): number {
  const windows = Math.max(1, Math.round(repeatsMs / PART_WINDOW_MS));
  return mean(agesMs.slice(Math.max(0, window - windows), window)) ?? 0;
}
