/** Doubts about messages. Those that a healthy queue is handling when the run ends are neither missing nor wrong. */

import { max, mean, sum } from "d3-array";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { significantCount } from "../../result/derived/significance.ts";
import { countText } from "../../result/number-text.ts";
import { isBuiltIn, queuesByName } from "../../scenario/parts/queues.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { withMore } from "../../stats/log-bins.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { stoppedBooks, unwrittenIn } from "../observe/stopped-queues.ts";
import { limitedQueue } from "../queues-behind.ts";
import { reachesEnd, type Source, withBadSamples, withLevel, withSlices } from "./doubt.ts";

/** Maximum number of windows at the end of a run that show how fast consumers are. */
const RECENT = 6;
/** A queue has stopped if this many of its newest simulated messages in a row never arrived. */
const STOPPED_MIN = 10;

/** The queue of a budget when the run ends. Of the messages that have not arrived, `missing` are overdue and `waiting` are not. */
function queueOf(budget: Budget, { world, result }: ObservedRun) {
  const name = budget.figure === "ledgerError" ? "wallet" : limitedQueue(budget);
  const { owed = 0, written = 0, missing = 0, rightAgainAtMs = 0 } = result.books?.[name] ?? {};
  const series = result.series.parts.queues?.[name] ?? {};
  const books = world.idcs
    .flatMap(({ cells }) => cells.flatMap((cell) => cell.books))
    .filter((book) => book.name === name);
  const { k } = result.scale;
  return {
    name,
    series,
    missing,
    rightAgainAtMs,
    // Sums are inexact if k is not a whole number.
    waiting: k * Math.round((owed - written - missing) / k),
    books,
    centres: books.map(({ centre }) => centre),
    isFedToEnd: (series.publishedRps?.[lastPartWindow(result)] ?? 0) > 0,
  };
}

/** A queue without the messages of its permanently stopped sets, which count in the value of a share or a quantile already. */
function runningQueueOf(budget: Budget, run: ObservedRun) {
  const { name, waiting, missing } = queueOf(budget, run);
  const { k } = run.result.scale;
  const stopped = stoppedBooks(name, run.world).map(({ centre }) => centre);
  return {
    name,
    waiting: waiting - k * sum(stopped, (centre) => unwrittenIn(centre) - centre.missing),
    missing: missing - k * sum(stopped, (centre) => centre.missing),
  };
}

const waitingText = (count: number, queue: string, { result }: ObservedRun): string =>
  `${countText(significantCount(count, result.scale.k))} ${queue} messages are still waiting when the run ends, and may be late: set a longer \`run.drain\` to find out`;

export const waitingMessages: Source = (budget, figure, run) => {
  const { name, waiting } = runningQueueOf(budget, run);
  return {
    why: waitingText(waiting, name, run),
    about: [name],
    worst: withBadSamples(budget, figure, () => waiting / run.result.scale.k),
  };
};

/** A missing record is in the value with the length of the run, which may be within the limit. */
export const unwrittenRecords: Source = (budget, figure, run) => {
  const { name, waiting, missing } = runningQueueOf(budget, run);
  const { k } = run.result.scale;
  const counted = Math.round(missing / k);
  const written = withSlices(figure, (seen) =>
    seen.kind === "times"
      ? { ...seen, samples: seen.samples - counted, bins: withMore(seen, figure.sliceMs, -counted) }
      : seen,
  );
  return {
    why: `${countText(significantCount(waiting + missing, k))} ${name} messages have not arrived when the run ends`,
    about: [name],
    worst: withBadSamples(budget, written, () => counted + waiting / k),
  };
};

/** How old the last waiting message will be when it is done, if consumers stay as fast as they were while the oldest one waited. */
export const waitingAge: Source = (budget, figure, run) => {
  const { name, waiting, missing, series, books } = queueOf(budget, run);
  const { oldestAgeMs = [], depth = [], creditedRps = [], doneRps = creditedRps } = series;
  const isToEnd = reachesEnd(budget, figure, run);
  const untaken = run.result.scale.k * sum(books, ({ queue }) => queue.untaken);
  const all = waiting + (isToEnd ? Math.min(missing, Math.max(untaken, depth.at(-1) ?? 0)) : 0);
  const isAllAtWork = books.every(({ centre, queue }) => unwrittenIn(centre) <= queue.atWork);
  if (all <= 0 || isAllAtWork) return undefined;
  const ageMs = oldestAgeMs.at(-1) ?? 0;
  const oldestFromMs = run.result.series.fromMs + oldestAgeMs.length * PART_WINDOW_MS - ageMs;
  // Messages that were published after a budget's period do not concern it.
  if (!isToEnd && ageMs > 0 && oldestFromMs >= figure.toMs) return undefined;
  const windows = Math.min(RECENT, Math.floor(ageMs / PART_WINDOW_MS)) || RECENT;
  const rate = mean(doneRps.slice(-windows), (value) => value ?? 0) ?? 0;
  return {
    why: waitingText(all, name, run),
    about: [name],
    worst: withLevel(figure, () => ageMs + (1000 * all) / rate),
  };
};

/** The run ends during an outage of a queue: its newest messages never arrived, and some are overdue. */
export const stoppedQueue: Source = (budget, _, run) => {
  const { name, centres, isFedToEnd } = queueOf(budget, run);
  return isFedToEnd && centres.some(({ missing, lastOwed }) => missing > 0 && lastOwed >= STOPPED_MIN)
    ? {
        why: `the last ${name} messages never arrived, so a longer run may have more that are late or missing`,
        about: [name],
      }
    : undefined;
};

/** A consumer that is faulty, or waits for an external service, keeps its messages, however fast the others are. */
export const stuckAge: Source = (budget, figure, run) => {
  const { name, books } = queueOf(budget, run);
  const stuckMs = max(books, ({ queue }) => queue.stuckForMs) ?? 0;
  if (stuckMs <= 0 || !reachesEnd(budget, figure, run)) return undefined;
  return {
    why: `a consumer still holds ${name} messages when the run ends: set a longer \`run.drain\` to see whether they return`,
    about: [name],
    ...(stuckMs < Number.POSITIVE_INFINITY && { worst: withLevel(figure, (ageMs) => ageMs + stuckMs) }),
  };
};

/** The messages of a built-in queue stop ageing when they are prefetched. */
export const prefetchedAge: Source = (budget, figure, run) => {
  const { name } = queueOf(budget, run);
  const spec = queuesByName(run.world.params.scenario.queues).get(name);
  if (spec?.prefetch === undefined || !isBuiltIn(name, spec)) return undefined;
  const lagMs = run.result.books?.[name]?.lagMs.max ?? 0;
  return {
    why: `the age of ${name} messages does not count the time after a consumer has prefetched them, and some took longer than allowed: use a budget on \`bookLag\` instead`,
    about: [name],
    worst: withLevel(figure, (ageMs) => Math.max(ageMs, lagMs)),
  };
};

/** The run ends while some messages cannot pass: their partition waits for a frozen consumer, or no broker confirms them. */
export const blockedQueue: Source = (budget, figure, run) => {
  const { name, books } = queueOf(budget, run);
  if (!reachesEnd(budget, figure, run)) return undefined;
  if (books.some(({ queue }) => queue.blocksPartition))
    return {
      why: `a partition of ${name} still waits for a frozen consumer when the run ends`,
      about: [name],
    };
  return books.some(({ blockedUntilMs }) => blockedUntilMs > run.result.clock.toMs)
    ? {
        why: `publishing to ${name} still fails when the traffic ends, and the queue's metrics do not count these messages`,
        about: [name],
      }
    : undefined;
};

/** Messages that are gone, but not yet overdue. */
export const goneMessages: Source = (budget, figure, run) => {
  const { name, waiting, centres } = queueOf(budget, run);
  if (waiting <= 0 || centres.every(({ lostFromMs }) => lostFromMs.length === 0)) return undefined;
  return {
    why: `${name} messages were lost, but are not yet overdue when the run ends: set a longer \`run.drain\` to see whether they are repaired`,
    about: [name],
    ...(figure.unit === "count" && { worst: withLevel(figure, (count) => count + waiting) }),
  };
};

export const neverRight: Source = (budget, _, run) => {
  const { name, rightAgainAtMs } = queueOf(budget, run);
  return rightAgainAtMs === null
    ? { why: `records of ${name} are still wrong when the run ends`, about: [name] }
    : undefined;
};

/** With new messages, a queue takes longer to catch up. */
export const caughtUpWithoutTraffic: Source = (budget, _, run) => {
  const { name, rightAgainAtMs, isFedToEnd } = queueOf(budget, run);
  return isFedToEnd && (rightAgainAtMs ?? 0) > run.result.clock.toMs
    ? {
        why: `${name} caught up only after the traffic had ended, so a later \`run.to\` may show a longer time`,
        about: [name],
      }
    : undefined;
};

/** Money whose message is gone, and that a repair has yet to find. Money that waits in a queue is late, not missing. */
export const uncreditedMoney: Source = (_, figure, { result }) => ({
  why: "the messages of some payments were lost, and are not repaired when the run ends: set a longer `run.drain` to see whether they will be",
  worst: withLevel(figure, (fen) => fen + (result.money.unrepairedFen ?? 0)),
});
