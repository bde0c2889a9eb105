import { max, mean, median, pairs, sum } from "d3-array";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { answersMin } from "../../result/measured/simulated-figure.ts";
import { isDraining, isOnlyCatchingUp } from "../../result/parts/draining.ts";
import { UTILISATION_CROWDED } from "../../result/parts/headroom.ts";
import { FULL, type PartLoad, partLoads } from "../../result/parts/part-loads.ts";
import { consumerSkew } from "../../result/parts/queue-utilisation.ts";
import { LAST_WINDOWS, stuckQueues } from "../../result/parts/stuck-queues.ts";
import {
  consumerRows,
  metricsOfRow,
  type UtilisationRow,
  type Values,
} from "../../result/parts/utilisation.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result, TimelineEvent } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { hasClosedClients } from "./closed-clients.ts";

/** A service or a queue that is busier has long backlogs now and then. */
const NEARLY_FULL = 0.9;

/**
 * Whether a longer run may be worse, because a component of any kind is saturated or nearly so when the traffic ends. The last window of the
 * series understates what begins within it, or after it.
 *
 * @param growthSince the factor by which the traffic rises between a time [ms] and its end
 */
export function endsSaturated(result: Result, growthSince: (ms: number) => number): boolean {
  // Clients that wait for their responses keep a service busy, but cannot overload it.
  if (stepsOf(result).every((step) => hasClosedClients(result, step))) return false;
  const { series, clock, timeline } = result;
  const last = Math.max(0, lastPartWindow(result));
  const lastFromMs = series.fromMs + last * series.partWindowMs;
  const isLateChange = ({ kind, atMs, untilMs }: TimelineEvent) =>
    (kind === "fault" || kind === "action") &&
    atMs > lastFromMs &&
    atMs < clock.toMs &&
    (untilMs ?? clock.toMs) >= clock.toMs;
  const shareWithTraffic = Math.min(1, (clock.toMs - lastFromMs) / series.partWindowMs);
  const growth = growthSince(lastFromMs) / shareWithTraffic;
  const isSaturated = (load: PartLoad) => {
    if (load.late !== undefined) return Number(load.late[last]) > 1 && !isDraining(result, load);
    return growth * Number(load.full[last]) > NEARLY_FULL || isAlwaysBusy(lastWindowsOf(result, load.full));
  };
  return lastingLoads(result).some(isSaturated) || hasRisingLatency(result) || timeline.some(isLateChange);
}

/** The loads of all components, except those that only work off the backlog of a spike. */
const lastingLoads = (result: Result): PartLoad[] =>
  partLoads(result).filter((load) => !isOnlyCatchingUp(result, load) && !hasFallingWaits(result, load));

/** A latency still rises if it exceeds all other recent windows by the first factor, and its usual value by the second. */
const RISING = { recent: 1.1, usual: 2 };

/**
 * The utilisation of a service is the mean of its servers, so a single saturated server shows only in the slowest requests. A quantile of too
 * few responses rises by chance, so this takes the highest one that has enough.
 */
const hasRisingLatency = (result: Result): boolean =>
  Object.values(result.series.latency).some((series) => {
    const responses = Number(series.answered?.[lastPartWindow(result)]) / result.scale.k;
    const quantile = (["P99Ms", "P95Ms", "P90Ms"] as const).find((name) => responses >= answersMin(name));
    const latenciesMs = series[`client${quantile ?? "P50Ms"}`] ?? [];
    const recent = lastWindowsOf(result, latenciesMs);
    const lastMs = Number(recent.at(-1));
    const highestMs = max(recent.slice(0, -1), Number) ?? lastMs;
    return lastMs > RISING.recent * highestMs && lastMs > RISING.usual * (median(latenciesMs) ?? lastMs);
  });

/** Waits that fall in two windows in a row, each time below this share, are those of a spike that is draining. */
const FALLING_SHARE = 0.9;

function hasFallingWaits(result: Result, load: PartLoad): boolean {
  const { waitMeanMs, poolWaitMeanMs } = metricsOfRow(result, load);
  const changes = pairs(lastWindowsOf(result, waitMeanMs ?? poolWaitMeanMs).slice(-3));
  return (
    changes.length === 2 && changes.every(([before, after]) => Number(after) < FALLING_SHARE * Number(before))
  );
}

/**
 * Warns of a component that is saturated or nearly so when the traffic ends: "web was saturated, so a longer run may miss budgets". Budgets
 * may be met only because its backlog had no time to grow.
 */
export function saturatedAtEndText(result: Result): Sentence | undefined {
  // Clients that wait for their responses keep a service busy, but cannot overload it.
  if (stepsOf(result).some((step) => hasClosedClients(result, step))) return undefined;
  // Blocked threads have a sentence of their own.
  if (blockedThreadsText(result)) return undefined;
  const saturation = saturationText(result);
  if (saturation === undefined) return undefined;
  return msg`${saturation}, so a longer run may ${result.goals?.length ? "miss budgets" : "have worse results"}`;
}

/** Beside other missed goals, nothing else would warn of a queue whose messages are not late yet. */
export function growingQueueText(result: Result): Sentence | undefined {
  const name = stuckQueues(result).find((queue) => !result.books?.[queue]?.late);
  if (name === undefined) return undefined;
  return msg`the consumers of ${{ name }} were saturated, so a longer run may have worse results`;
}

/** Names what is saturated. Stuck queues and services come first, then connection pools, then consumers that only just keep up. */
function saturationText(result: Result): Sentence | undefined {
  const loads = lastingLoads(result);
  const saturatedLoads = loads.filter(({ full }) => (full[lastPartWindow(result)] ?? 0) > FULL);
  const service =
    saturatedLoads.find(({ kind }) => kind.family === "services" || kind.family === "items") ??
    loads.find((load) => load.kind.family === "services" && isAlwaysBusy(lastWindowsOf(result, load.full)));
  const isNearly = service !== undefined && isOnlyNearlyFull(lastWindowsOf(result, service.full));

  const [queue] = stuckQueues(result);
  if (queue !== undefined) {
    const alsoService = service === undefined || isNearly ? [] : msg`${{ name: service.name }} and `;
    return msg`${alsoService}the consumers of ${{ name: queue }} were saturated`;
  }
  // A service at its rate limit may have idle threads and cores.
  if (service?.kind.metric === "limitUtilisation")
    return msg`${{ name: service.name }} was ${isNearly ? "close to" : "at"} its admission limit`;
  if (service !== undefined) return msg`${{ name: service.name }} was ${saturatedWords(isNearly)}`;
  const pool = saturatedLoads.find(({ kind }) => kind.family === "calls");
  if (pool !== undefined) return msg`the pool from ${{ name: partLabel(result, pool.name) }} was saturated`;
  if (hasPackets(result)) return undefined;
  const other = saturatedLoads.find(({ kind }) => kind.family !== "queues");
  if (other !== undefined) return msg`the ${other.kind.one} ${{ name: other.name }} was saturated`;
  return Object.keys(result.books ?? {})
    .flatMap((name) => consumerRows(result, name))
    .map((consumers) => busyConsumersText(result, consumers))
    .find((text) => text !== undefined);
}

/** Names consumers that are nearly always busy; undefined if they have headroom. */
function busyConsumersText(result: Result, consumers: UtilisationRow): Sentence | undefined {
  const { name } = consumers;
  const { ready, depth, publishedRps, doneRps } = metricsOfRow(result, consumers);
  // A consumer that is always busy with batches that are not full can take more.
  const batchSize = Number(scenarioValue(result, "queues", name, "batch", "size"));
  const waiting = (ready ?? depth)?.[lastPartWindow(result)] ?? 0;
  if (batchSize > 1 && waiting < batchSize) return undefined;

  const utilisations = lastWindowsOf(result, consumers.busy);
  const utilisation = mean(utilisations) ?? 0;
  // The owner of a hot partition may be busy while the other consumers are idle.
  const hasHotPartition = scenarioValue(result, "queues", name, "largest") !== undefined;
  const ownerUtilisation = (consumerSkew(result, name) ?? 0) * utilisation;
  if (hasHotPartition && ownerUtilisation > NEARLY_FULL)
    return msg`the hot partition of ${{ name }} was ${saturatedWords(ownerUtilisation < FULL)}`;

  // Count only the work on new messages, and not that on a backlog.
  const newShare = sum(lastWindowsOf(result, publishedRps)) / sum(lastWindowsOf(result, doneRps));
  const steadyUtilisation = utilisation * Math.min(1, newShare);
  if (steadyUtilisation > NEARLY_FULL && isCrowded(utilisations))
    return msg`the consumers of ${{ name }} were ${saturatedWords(steadyUtilisation < FULL)}`;
  return undefined;
}

const saturatedWords = (isNearly: boolean): string => (isNearly ? "nearly saturated" : "saturated");

const lastWindowsOf = (result: Result, values: Values | undefined): Values =>
  values?.slice(0, lastPartWindow(result) + 1).slice(-LAST_WINDOWS) ?? [];

const isCrowded = (utilisations: Values): boolean =>
  utilisations.every((share) => (share ?? 0) > UTILISATION_CROWDED);

const isAlwaysBusy = (utilisations: Values): boolean =>
  isCrowded(utilisations) && (mean(utilisations) ?? 0) > NEARLY_FULL;

/** A component that is nearly full all the time is full in single windows by chance. */
const isOnlyNearlyFull = (utilisations: Values): boolean =>
  isCrowded(utilisations) && (mean(utilisations) ?? 0) < FULL;
