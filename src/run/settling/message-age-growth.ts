/**
 * Measures the trend of a queue's lag: the age of its oldest message at the end of the steady period, minus that age at the start. The *steady
 * period* is the end of the run, in which neither the traffic nor the components change.
 *
 * A higher age is harmless, and is not reported, in two cases:
 * - The consumers keep up. The age then varies only because the oldest message may be waiting for a retry.
 * - The backlog is draining.
 */
import { max, mean, sum } from "d3-array";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { isMemberNamed } from "../../result/component-id.ts";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { highestLevel, queueAgeOf } from "../../result/figures/part-levels.ts";
import type { Result } from "../../result/result.ts";
import { inPartWindows } from "../../scenario/budgets/budget-span.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { serviceOf } from "../../scenario/services/work.ts";
import { isDraining } from "./draining.ts";
import type { WaitGrowth } from "./latency-growth.ts";
import { steadySpan } from "./steady-span.ts";

/** Consumers that stay below this utilisation have spare capacity. */
const UTILISATION_BUSY = 0.8;
/** A queue is not blocked if its consumers process at least this share of the published messages. */
const PROCESSED_SHARE_MIN = 0.8;

/** Undefined if the growth is harmless or cannot be measured. */
export function messageAgeGrowth(
  world: WorldSnapshot,
  result: Result,
  queue: string,
): WaitGrowth | undefined {
  const { scenario, fromMs: runStartMs, k: realPerSimulated } = world.params;
  const { calls, order, readBy } = queuesByName(scenario.queues).get(queue) ?? {};
  const components = new Set(calls === undefined ? [queue] : [queue, serviceOf(calls)]);
  const steady = steadyPeriod(world, result, components);
  const { fromMs, toMs } = inPartWindows(steady, runStartMs);
  const startAgeMs = ageMsBefore(result, queue, fromMs, steady.repeatsMs);
  const endAgeMs = ageMsBefore(result, queue, toMs, steady.repeatsMs);
  const apartMs = toMs - fromMs;
  if (startAgeMs === undefined || endAgeMs === undefined || apartMs <= 0) return undefined;
  const grownMs = endAgeMs - startAgeMs;

  const windowMs = result.series.partWindowMs;
  const { published, processed, peakUtilisation, backlogs } = activityOf(
    result,
    queue,
    (fromMs - runStartMs) / windowMs,
    (toMs - runStartMs) / windowMs,
  );
  const isBlocked = grownMs >= apartMs / 2 && processed < PROCESSED_SHARE_MIN * published;
  // An idle consumer cannot help if messages wait for each other, or for the owner of their partition.
  const canAnyConsumerHelp = order !== "user" && readBy !== "owner";
  const keepsUp = canAnyConsumerHelp && peakUtilisation < UTILISATION_BUSY && !isBlocked;
  if (keepsUp || backlogs.every(isDraining)) return undefined;
  return { grownMs, apartMs, samples: (published * windowMs) / 1000 / realPerSimulated };
}

/** A permanent fault near the end leaves no steady period. The period then includes such faults, because their backlog would keep growing. */
function steadyPeriod(world: WorldSnapshot, result: Result, components: ReadonlySet<string>) {
  const steady = steadySpan(world, result, components);
  if (steady.fromMs < steady.toMs) return steady;
  const timeline = result.timeline.filter(
    (event) => event.kind !== "fault" || endMsOf(result, event) !== null,
  );
  return steadySpan(world, { ...result, timeline }, components);
}

/** The age of the oldest message in the window before `endMs`. With periodic traffic, the mean over the windows of one cycle. */
function ageMsBefore(result: Result, queue: string, endMs: number, cycleMs = 0): number | undefined {
  const windowMs = result.series.partWindowMs;
  const windows = Math.max(1, Math.round(cycleMs / windowMs));
  const ages = Array.from({ length: windows }, (_, i) => {
    const toMs = endMs - i * windowMs;
    const age = highestLevel(result, queueAgeOf(queue), undefined, { fromMs: toMs - windowMs, toMs });
    return age.kind === "level" ? age.value : null;
  });
  return mean(ages);
}

/** What all instances of a queue did in a range of windows. `published` and `processed` are sums of the windows' rates [1/s]. */
function activityOf(result: Result, queue: string, fromWindow: number, toWindow: number) {
  const instances = Object.entries(result.series.parts.queues ?? {}).flatMap(([id, metrics]) =>
    isMemberNamed(id, queue) ? [metrics] : [],
  );
  const inRange = (values: readonly (number | null)[] = []) => values.slice(fromWindow, toWindow).map(Number);
  const total = (metric: "publishedRps" | "doneRps" | "creditedRps") =>
    sum(instances, (metrics) => sum(inRange(metrics[metric])));
  return {
    published: total("publishedRps"),
    processed: total("doneRps") + total("creditedRps"),
    peakUtilisation: max(instances, ({ utilisation }) => max(inRange(utilisation))) ?? 0,
    backlogs: instances.map(({ depth, oldestAgeMs }) => ({
      depths: inRange(depth),
      ages: inRange(oldestAgeMs),
    })),
  };
}
