/**
 * Finds the burst of messages that brings a queue closest to its allowed lag. The method is the processor-demand test of deadline scheduling:
 * for every span of time windows, compare the work that arrives with the work that can be done by its deadline.
 *
 *     utilisation = messages that arrive in the span / capacity in the span and the allowed lag after it
 *     capacity    = messages processed / busy time of the consumers * time in which consumers are available
 *
 * Above 1, messages are late.
 */
import type { Result } from "../result.ts";
import { constant, dividedBy, times } from "../text/message.ts";
import { metricSum, type Peak, prefixSums, type Span, sumBetween } from "./load-windows.ts";
import { allowedLagMs, type PartLoad } from "./part-loads.ts";

interface Burst {
  readonly span: Span;
  /** The span and the allowed lag after it, as far as there is data. */
  readonly spanWithLag: Span;
  /** The time until the deadline in which consumers are available [windows]. */
  readonly availableTime: number;
}

/** The worst burst within any of the `searched` spans; undefined if no message arrived and was processed. */
export function burstUtilisation(
  result: Result,
  load: PartLoad,
  searched: readonly Span[],
): Peak | undefined {
  const burst = cachedWorstBurst(result, load, searched);
  if (burst === undefined) return undefined;
  // The search uses plain numbers for speed. Its result is calculated again, with numbers that record their source.
  const { arrivedMetric, processedMetric } = metricsOf(result, load);
  const arrived = metricSum(result, load, arrivedMetric, burst.span);
  const processed = metricSum(result, load, processedMetric, burst.spanWithLag);
  const busyTime = metricSum(result, load, load.kind.metric, burst.spanWithLag);
  const capacity = times(dividedBy(processed, busyTime), constant(burst.availableTime));
  return { span: burst.span, utilisation: dividedBy(arrived, capacity) };
}

/** The search takes quadratic time in each set, and many parts of a report ask for it. */
const knownBursts = new WeakMap<object, Map<string, Burst | undefined>>();

function cachedWorstBurst(result: Result, load: PartLoad, searched: readonly Span[]): Burst | undefined {
  const { metrics } = metricsOf(result, load);
  const known = knownBursts.getOrInsert(metrics, new Map());
  const key = `${allowedLagMs(result, load.name).value} ${searched}`;
  return known.getOrInsertComputed(key, () => worstBurst(result, load, searched));
}

function worstBurst(result: Result, load: PartLoad, searched: readonly Span[]): Burst | undefined {
  const lagWindows = allowedLagMs(result, load.name).value / result.series.partWindowMs;
  const sums = rangeSumsOf(result, load);
  let worst: Burst | undefined;
  let highest = 0;
  for (const [dataStart, dataEnd] of searched)
    for (let from = dataStart; from < dataEnd; from++)
      for (let to = from + 1; to <= dataEnd; to++) {
        const lagEnd = Math.min(dataEnd, Math.ceil(to + lagWindows));
        const processed = sumBetween(sums.processed, from, lagEnd);
        // The capacity is unknown until a message has been processed.
        if (processed <= 0) continue;
        // The exact deadline is `to + lagWindows`. It may lie within the last window, or beyond the data.
        const availableTime = sumBetween(sums.availableTime, from, lagEnd) + to + lagWindows - lagEnd;
        const utilisation =
          (sumBetween(sums.arrived, from, to) * sumBetween(sums.busyTime, from, lagEnd)) /
          processed /
          availableTime;
        if (utilisation > highest) {
          highest = utilisation;
          worst = { span: [from, to], spanWithLag: [from, lagEnd], availableTime };
        }
      }
  return worst;
}

/** The prefix sums of each term of the formula. */
function rangeSumsOf(result: Result, load: PartLoad) {
  const { metrics, arrivedMetric, processedMetric } = metricsOf(result, load);
  const busyShares = load.full;
  const windows = busyShares.length;
  const valueIn = (metric: string, window: number) => metrics[metric]?.[window] ?? 0;
  // Consumers that process nothing in spite of a backlog are down.
  const isAvailable = (window: number) =>
    valueIn(processedMetric, window) > 0 || valueIn("depth", window) <= 0;
  return {
    arrived: prefixSums(windows, (window) => valueIn(arrivedMetric, window)),
    processed: prefixSums(windows, (window) => valueIn(processedMetric, window)),
    busyTime: prefixSums(windows, (window) => busyShares[window] ?? 0),
    availableTime: prefixSums(windows, (window) => (isAvailable(window) ? 1 : 0)),
  };
}

/** A queue's time series, and the names of the two that count its messages. */
function metricsOf(result: Result, { kind, part }: PartLoad) {
  const metrics = result.series.parts[kind.family]?.[part] ?? {};
  const processedMetric = kind.mayLag?.done.find((name) => Object.hasOwn(metrics, name)) ?? "";
  return { metrics, arrivedMetric: kind.mayLag?.came ?? "", processedMetric };
}
