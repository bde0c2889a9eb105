/**
 * Measures the trend of a request type's latency, by batch means. The *steady period* is the end of the run, in which neither the traffic nor
 * the components change; `trendPeriod` finds another if events leave none. It is divided into batches, and the mean latency of the last batch is compared with that of the first.
 */
import type { LatencyWindows } from "../../model/measure/latencies.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Figure } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { LogBinSum } from "../../stats/log-bins.ts";
import { outcomesIn } from "../observe/request-outcomes.ts";
import { partsCalledBy } from "../parts-behind.ts";
import { trendPeriod } from "./around-faults.ts";
import { isRelieved } from "./relief.ts";

/** A wait grew by `grownMs` between two measurements that are `apartMs` apart. `samples` requests or messages were simulated in between. */
export type WaitGrowth = Omit<NonNullable<Figure["waits"]>[number], "of">;

const BATCHES = 5;

/** Undefined if the steady period is too short for two batches, if one of the two has no response, or if the growth has ended. */
export function latencyGrowth(
  world: WorldSnapshot,
  result: Result,
  requestType: string,
): WaitGrowth | undefined {
  const { edges: regions, params } = world;
  const typeIndex = params.steps.lastIndexOf(requestType as (typeof params.steps)[number]);
  const steady = trendPeriod({ world, result }, partsCalledBy([requestType], params.scenario), typeIndex);
  const histograms = regions.flatMap(({ latencies }) =>
    latencies.map(({ clientWindows }) => clientWindows[typeIndex] as LatencyWindows),
  );

  // Latencies are recorded by window, so only whole windows of the steady period are used.
  const windowMs = histograms[0]?.windowMs ?? STEP_WINDOW_MS;
  const fromMs = Math.ceil((steady.fromMs - params.fromMs) / windowMs) * windowMs + params.fromMs;
  const toMs = Math.floor((steady.toMs - params.fromMs) / windowMs) * windowMs + params.fromMs;
  const batchMs = batchLengthMs(toMs - fromMs, windowMs, steady.repeatsMs);
  const apartMs = toMs - fromMs - batchMs;
  if (apartMs < batchMs) return undefined;

  const grownMs =
    meanLatencyMs(histograms, toMs - batchMs, batchMs) - meanLatencyMs(histograms, fromMs, batchMs);
  const latencyIn = (window: number) =>
    meanLatencyMs(histograms, params.fromMs + window * PART_WINDOW_MS, PART_WINDOW_MS);
  if (Number.isNaN(grownMs) || isRelieved(steady, params, latencyIn)) return undefined;
  const counts = regions.flatMap((region) => region.counts);
  const { offered } = outcomesIn(counts, [typeIndex], { fromMs, toMs });
  const growth = { grownMs, apartMs, samples: (offered * apartMs) / (toMs - fromMs) };
  if (steady.tail === undefined) return growth;

  const halfMs = Math.max(1, Math.floor((toMs - steady.tail.fromMs) / 2 / windowMs)) * windowMs;
  const meanOf = (startMs: number) => meanLatencyMs(histograms, startMs, halfMs);
  return limitedToTail(growth, (meanOf(toMs - halfMs) - meanOf(toMs - 2 * halfMs)) / halfMs);
}

/**
 * The growth across a fault, as far as it goes on afterwards. Undefined if the wait falls again.
 *
 * @param tailSpeed the growth in the tail of the period, as a share of the time
 */
export const limitedToTail = (growth: WaitGrowth, tailSpeed: number): WaitGrowth | undefined =>
  tailSpeed > 0 ? { ...growth, grownMs: Math.min(growth.grownMs, tailSpeed * growth.apartMs) } : undefined;

/** A batch consists of whole windows. With periodic traffic it consists of whole cycles, so that all batches have the same load. */
function batchLengthMs(steadyMs: number, windowMs: number, cycleMs = 0): number {
  const unitMs = Math.max(windowMs, Math.round(cycleMs / windowMs) * windowMs);
  return Math.max(1, Math.round(steadyMs / BATCHES / unitMs)) * unitMs;
}

function meanLatencyMs(histograms: readonly LatencyWindows[], fromMs: number, lengthMs: number): number {
  const merged = new LogBinSum(32);
  for (const histogram of histograms) merged.add(histogram.between(fromMs, fromMs + lengthMs));
  return merged.mean;
}
