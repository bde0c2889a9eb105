import { LAG_MIN_MS } from "../../result/derived/lag-min.ts";
import { hasLateCredits, lateQueues } from "../../result/derived/late-messages.ts";
import { type Spell, spellsWhere } from "../../result/derived/spells.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import type { Result } from "../../result/result.ts";
import { maxAt, minus, msg, type SourcedNumber, withTimeText } from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";
import { startOf } from "../moments/moment.ts";
import { userFacingQueues } from "../undelivered.ts";
import { lasting } from "./cells.ts";
import { queueLagMetric } from "./reactions.ts";

/** A window ends with a backlog if the oldest message has waited longer than this [ms]. */
const BACKLOG_AGE_MS = 1000;
/** Minimum number of simulated messages in a backlog. */
const BACKLOG_MIN = 5;
/** A queue falls behind if its lag grows by this factor. */
const GROWTH_MIN = 1.5;
/** Queues exist to absorb backlogs up to this duration [ms]. */
const BURST_MAX_MS = 60_000;

/** The long backlogs of queues, as entries of the timeline. */
export function backlogEntries(result: Result) {
  return userFacingQueues(result).flatMap((queue) =>
    longBacklogs(result, queue).map((spell) => {
      const { at, duration } = periodOf(result, spell);
      const lag = lasting(lagIn(result, queue, spell), 2);
      return {
        event: "queueLag" as const,
        atMs: at.value,
        at: withTimeText(result, at),
        part: queue,
        text: msg`the queue ${{ name: partLabel(result, queue) }} has a backlog for ${lasting(duration)}, and lags by up to ${lag}`,
      };
    }),
  );
}

/**
 * The periods of over a minute in which a queue fell behind, although its messages were not reported as late. The lag decides, not the
 * utilisation, because one set or partition may be overloaded while most consumers are idle.
 */
export function longBacklogs(result: Result, queue: string): Spell[] {
  const { depth = [], oldestAgeMs = [] } = result.series.parts.queues?.[queue] ?? {};
  // Single messages may be old because they wait for a retry.
  const hasBacklog = oldestAgeMs.map(
    (ageMs, w) => (ageMs ?? 0) > BACKLOG_AGE_MS && (depth[w] ?? 0) >= BACKLOG_MIN * result.scale.k,
  );
  const hasLateMessages = hasLateCredits(result) || lateQueues(result).some((late) => late.queue === queue);
  return spellsWhere(hasBacklog).filter(([from, to]) => {
    if (periodOf(result, [from, to]).duration.value <= BURST_MAX_MS) return false;
    const lagMs = lagIn(result, queue, [from, to]).value;
    if (hasLateMessages && lagMs > allowedLagMs(result, queue).value) return false;
    // Consumers that catch up after a pause, or wait for full batches, have their highest lag from the start.
    const firstLagMs = lagIn(result, queue, [from, from + 1]).value;
    return lagMs > LAG_MIN_MS.queue && lagMs > GROWTH_MIN * firstLagMs;
  });
}

/** A backlog is measured at the end of each window. */
function periodOf(result: Result, [from, to]: Spell) {
  const at = startOf(result, "partWindowMs", from + 1);
  return { at, duration: minus(startOf(result, "partWindowMs", to), at) };
}

/** The highest lag of a backlog, which ends in the window after its spell. */
const lagIn = (result: Result, queue: string, [from, to]: Spell): SourcedNumber =>
  maxAt(result, "series", "parts", "queues", queue, queueLagMetric(result, queue), [from, to + 1]);
