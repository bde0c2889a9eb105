/** Decides which unprocessed messages could still miss a budget, and what its metric would be at worst. */

import { mean } from "d3-array";
import { limitedQueue } from "../../result/figures/target.ts";
import type { Result } from "../../result/result.ts";
import { isBuiltIn, queuesByName } from "../../scenario/parts/queues.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { withMore } from "../../stats/log-bins.ts";
import { comparedWithRun, isHarmless, laterBacklog } from "../settling/later-consumers.ts";
import { reachesEnd, type Source, withBadSamples, withLevel, withSlices } from "./doubt.ts";
import { REASONS } from "./message-reasons.ts";
import { queueAtEnd } from "./queue-at-end.ts";

/** Maximum number of windows at the end of a run that show how fast consumers are. */
const RECENT = 6;

/** At worst, every pending message is late. */
export const waitingMessages: Source = (budget, figure, run) => {
  const { name, weight: k, inRunningSets } = queueAtEnd(budget, run);
  const worst = withBadSamples(budget, figure, () => inRunningSets.pending / k);
  return { ...REASONS.waiting(name, inRunningSets.pending, k), worst };
};

/** An overdue message counts with the length of the run, which may be within the limit. At worst, every unprocessed message is beyond it. */
export const unwrittenRecords: Source = (budget, figure, run) => {
  const { name, weight: k, inRunningSets } = queueAtEnd(budget, run);
  const { pending, overdue } = inRunningSets;
  const overdueSamples = Math.round(overdue / k);
  const withoutOverdue = withSlices(figure, (seen) =>
    seen.kind === "times"
      ? {
          ...seen,
          samples: seen.samples - overdueSamples,
          bins: withMore(seen, figure.sliceMs, -overdueSamples),
        }
      : seen,
  );
  const worst = withBadSamples(budget, withoutOverdue, () => overdueSamples + pending / k);
  return { ...REASONS.unprocessed(name, pending + overdue, k), worst };
};

/** How old the last waiting message will be when it is done, if consumers keep their speed. */
export const waitingAge: Source = (budget, figure, run) => {
  const { name, weight, pending, overdue, depth, isAllInProgress } = queueAtEnd(budget, run);
  const isToEnd = reachesEnd(budget, figure, run);
  // Overdue messages beyond the queue's depth are lost, and need no consumer.
  const waiting = isAllInProgress ? 0 : pending + (isToEnd ? Math.min(overdue, depth) : 0);
  if (waiting <= 0) return undefined;
  const { ageMs, publishedAtMs, processedRps } = oldestMessage(name, run.result);
  // Messages that were published after a budget's period do not concern it.
  if (!isToEnd && ageMs > 0 && publishedAtMs >= figure.toMs) return undefined;
  const worst = withLevel(figure, () => ageMs + (1000 * waiting) / processedRps);
  return { ...REASONS.waiting(name, waiting, weight), worst };
};

/** The oldest message of a queue when the run ends, and the speed of the consumers while it waited. */
function oldestMessage(queue: string, { series }: Result) {
  const { oldestAgeMs = [], creditedRps = [], doneRps = creditedRps } = series.parts.queues?.[queue] ?? {};
  const ageMs = oldestAgeMs.at(-1) ?? 0;
  const windows = Math.min(RECENT, Math.floor(ageMs / PART_WINDOW_MS)) || RECENT;
  return {
    ageMs,
    publishedAtMs: series.fromMs + oldestAgeMs.length * PART_WINDOW_MS - ageMs,
    processedRps: mean(doneRps.slice(-windows), (value) => value ?? 0) ?? 0,
  };
}

/** A run may end before its autoscaler stops consumers that the traffic needs. */
export const laterScaleDown: Source = (budget, figure, run) => {
  const { scenario } = run.world.params;
  const name = limitedQueue(budget);
  const later = reachesEnd(budget, figure, run) ? laterBacklog(scenario, name, run.result) : undefined;
  if (later === undefined || isHarmless(later, budget, scenario)) return undefined;
  return comparedWithRun(later, name, run.result) < 0 ? REASONS.laterScaleDown(name, later) : undefined;
};

export const stoppedQueue: Source = (budget, _, run) => {
  const { name, hasOutage, hasTrafficToEnd } = queueAtEnd(budget, run);
  return hasOutage && hasTrafficToEnd ? REASONS.outage(name) : undefined;
};

/** A stuck consumer keeps its messages, however fast the other consumers are. */
export const stuckAge: Source = (budget, figure, run) => {
  const { name, stuckForMs } = queueAtEnd(budget, run);
  if (stuckForMs <= 0 || !reachesEnd(budget, figure, run)) return undefined;
  return {
    ...REASONS.stuckConsumer(name),
    ...(Number.isFinite(stuckForMs) && { worst: withLevel(figure, (ageMs) => ageMs + stuckForMs) }),
  };
};

/** The messages of a built-in queue stop ageing when they are prefetched. */
export const prefetchedAge: Source = (budget, figure, run) => {
  const name = limitedQueue(budget);
  const spec = queuesByName(run.world.params.scenario.queues).get(name);
  if (spec?.prefetch === undefined || !isBuiltIn(name, spec)) return undefined;
  const lagMs = run.result.books?.[name]?.lagMs.max ?? 0;
  return { ...REASONS.prefetched(name), worst: withLevel(figure, (ageMs) => Math.max(ageMs, lagMs)) };
};

export const blockedQueue: Source = (budget, figure, run) => {
  if (!reachesEnd(budget, figure, run)) return undefined;
  const { name, hasBlockedPartition, isPublishingBlocked } = queueAtEnd(budget, run);
  if (hasBlockedPartition) return REASONS.blockedPartition(name);
  return isPublishingBlocked ? REASONS.blockedPublishing(name) : undefined;
};

/** If a queue has lost messages, every pending message may be among them. */
export const goneMessages: Source = (budget, figure, run) => {
  const { name, pending, hasLostMessages } = queueAtEnd(budget, run);
  if (pending <= 0 || !hasLostMessages) return undefined;
  return {
    ...REASONS.lost(name),
    ...(figure.unit === "count" && { worst: withLevel(figure, (count) => count + pending) }),
  };
};

export const neverRight: Source = (budget, _, run) => {
  const { name, caughtUpAtMs } = queueAtEnd(budget, run);
  return caughtUpAtMs === null ? REASONS.stillWrong(name) : undefined;
};

/** With new messages, a queue takes longer to catch up. */
export const caughtUpWithoutTraffic: Source = (budget, _, run) => {
  const { name, caughtUpAtMs, hasTrafficToEnd } = queueAtEnd(budget, run);
  const isInDrain = (caughtUpAtMs ?? 0) > run.result.clock.toMs;
  return hasTrafficToEnd && isInDrain ? REASONS.caughtUpInDrain(name) : undefined;
};

/** Money whose message is gone, and that a repair has yet to find. Money that waits in a queue is late, not missing. */
export const uncreditedMoney: Source = (_, figure, { result }) => ({
  ...REASONS.lostPayments(),
  worst: withLevel(figure, (fen) => fen + (result.money.unrepairedFen ?? 0)),
});
