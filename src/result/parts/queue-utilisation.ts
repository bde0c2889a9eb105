/**
 * Finds how much of a queue's capacity is used. Messages may wait for an *allowed lag*, so consumers that are busy for a while are not yet at
 * their limit. A queue has three limits:
 *
 *     overflow    the queue has no free place, and its consumers are saturated
 *     burst       a burst of messages must be processed within the allowed lag
 *     sustained   in the long run, consumers cannot be busy for more than all of the time
 *
 * An overflow decides alone. Otherwise the nearer of the other two limits counts. `load.full` is the consumers' busy share of each time window.
 */
import { lastPartWindow } from "../derived/last-window.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { constant, dividedBy, type SourcedNumber, times } from "../text/message.ts";
import { burstUtilisation } from "./burst-utilisation.ts";
import {
  isSaturated,
  meanUtilisation,
  metricSum,
  type Peak,
  peakIn,
  type Span,
  spansWithData,
  type WindowFilter,
} from "./load-windows.ts";
import { FULL, type PartLoad } from "./part-loads.ts";
import { peakUtilisation } from "./peak-utilisation.ts";
import { isGrowing } from "./stuck-queues.ts";

/** Undefined if the queue processed nothing in the included windows. */
export function queueUtilisation(result: Result, load: PartLoad, isIncluded: WindowFilter): Peak | undefined {
  const average = peakOfAverageConsumer(result, load, spansWithData(load.full, isIncluded));
  if (average === undefined) return undefined;
  return firstOverflow(result, load, isIncluded) ?? peakOfBusiestConsumer(result, load.name, average);
}

function firstOverflow(result: Result, load: PartLoad, isIncluded: WindowFilter): Peak | undefined {
  const { placesUtilisation = [] } = result.series.parts[load.kind.family]?.[load.part] ?? {};
  const first = load.full.findIndex(
    (busyShare, window) =>
      isSaturated(busyShare) && isSaturated(placesUtilisation[window]) && isIncluded(window),
  );
  return first < 0 ? undefined : peakIn(result, load, first);
}

function peakOfAverageConsumer(result: Result, load: PartLoad, searched: readonly Span[]): Peak | undefined {
  const burst = burstUtilisation(result, load, searched);
  if (burst === undefined) return undefined;
  // Consumers whose calls fail complete nothing, which looks like a lack of capacity. If they always kept up, only their busy time counts.
  const wasEverLate = (load.late ?? []).some((shareOfAllowedLag) => (shareOfAllowedLag ?? 0) >= FULL);
  const alwaysKeptUp = !wasEverLate && !load.full.some(isSaturated);
  if (alwaysKeptUp && isSaturated(burst.utilisation.value)) return peakUtilisation(result, load, searched);

  const span = longestSpanWithTraffic(result, searched);
  if (span === undefined) return burst;
  const sustained = sustainedUtilisation(result, load, span);
  const isNearerLimit = sustained.value > burst.utilisation.value;
  if (!isNearerLimit) return burst;
  const isOnlyCatchingUp = isSaturated(sustained.value) && !isGrowing(result, { load });
  return isOnlyCatchingUp ? burst : { span, utilisation: sustained };
}

function longestSpanWithTraffic(result: Result, searched: readonly Span[]): Span | undefined {
  const trafficEnd = lastPartWindow(result) + 1;
  // Red-packet traffic comes in short spikes, so only the whole run shows its sustained load.
  const showsSustainedLoad = ([from, to]: Span) => !hasPackets(result) || (from === 0 && to === trafficEnd);
  const lengthOf = ([from, to]: Span) => to - from;
  return searched
    .map(([from, to]): Span => [from, Math.min(to, trafficEnd)])
    .filter((span) => lengthOf(span) > 0 && showsSustainedLoad(span))
    .sort((a, b) => lengthOf(b) - lengthOf(a))[0];
}

/** The share of a span that the consumers need for the messages that arrive in it. */
function sustainedUtilisation(result: Result, load: PartLoad, span: Span): SourcedNumber {
  const busyShare = meanUtilisation(result, load, span);
  const arrived = metricSum(result, load, load.kind.mayLag?.came ?? "", span);
  const processed = metricSum(result, load, load.kind.mayLag?.done[0] ?? "", span);
  // In a span that starts later than the run, consumers may also process the backlog of an earlier fault.
  const mayIncludeOldBacklog = span[0] > 0 && processed.value > 0;
  return mayIncludeOldBacklog ? times(busyShare, dividedBy(arrived, processed)) : busyShare;
}

function peakOfBusiestConsumer(result: Result, queue: string, average: Peak): Peak {
  const skew = consumerSkew(result, queue);
  return skew === undefined
    ? average
    : { ...average, utilisation: times(average.utilisation, constant(skew)) };
}

/** The load of a queue's busiest consumer, as a multiple of the mean. Undefined unless partitions have owners, which cannot help each other. */
export function consumerSkew(result: Result, name: string): number | undefined {
  const setting = (...keys: string[]) => scenarioValue(result, "queues", name, ...keys);
  const partitions = setting("partitions");
  const hotKeyShare = Number(setting("largest") ?? 0);
  const most = setting("scaling") === undefined ? ["consumers"] : ["scaling", "max"];
  const consumers = setting(...most, "all") ?? setting(...most);
  if (setting("readBy") !== "owner" || typeof partitions !== "number" || typeof consumers !== "number")
    return undefined;
  const activeConsumers = Math.min(consumers, partitions);
  // The busiest consumer gets the messages of the hottest key, and owns the most partitions.
  const busiestShare =
    hotKeyShare + ((1 - hotKeyShare) * Math.ceil(partitions / activeConsumers)) / partitions;
  return busiestShare * activeConsumers;
}
