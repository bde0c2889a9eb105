import { greatest, groups, max, mean, min, range, sort, sum } from "d3-array";
import type { WorldSnapshot } from "../model/world-snapshot.ts";
import { memberId } from "../result/component-id.ts";
import { faultEndMs, isRaised } from "../result/derived/fault-periods.ts";
import { messageWeight } from "../result/derived/significance.ts";
import { actsOn } from "../result/fault-traits.ts";
import type { FaultPeriod, Incident, Result, Step } from "../result/result.ts";
import { hasPackets } from "../result/steps.ts";
import { queuesByName } from "../scenario/parts/queues.ts";
import { queueName, reachOfSteps } from "../scenario/reasoning/failures/reach.ts";
import { serviceOf } from "../scenario/services/work.ts";
import { queueReachOf } from "./fault-reach.ts";
import { BACKLOG_MIN, type BacklogShares, backlogShares } from "./queue-backlog.ts";
import { offeredByPartWindow } from "./spike-share.ts";

/** The late and missing messages that one fault added to a queue. */
export interface LateMessages {
  readonly fault: Incident;
  readonly queue: string;
  readonly sets: readonly string[];
  /** By the window in which they were due. */
  readonly counts: readonly number[];
}

/** One queue of one set. */
interface Book {
  readonly queue: string;
  readonly set: string;
  /** Late and missing messages, by the window in which they were due. */
  readonly late: readonly number[];
  readonly allowedMs: number;
  /** By window: the requests that publish to the queue. */
  readonly requests: readonly number[];
  /** The faults that can reach it, the most direct first. Equally direct faults that begin together share a group. */
  readonly suspects: readonly Suspect[];
}

interface Suspect {
  readonly faults: readonly Incident[];
  readonly directness: number;
  /** Whether other sets can take over the work of a set or a region. */
  readonly movesWork: boolean;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Gives each late message to the fault that made it late, if there is one. See "The impact of a fault" in the README of `result`. */
export function lateMessagesOf(world: WorldSnapshot, result: Result): LateMessages[] {
  const owned = booksOf(world, result).flatMap((book) =>
    ownersOf(result, book).flatMap(({ suspect, count }, window) =>
      count > 0 ? (suspect?.faults ?? []).map((fault) => ({ ...book, fault, window, count })) : [],
    ),
  );
  return groups(
    owned,
    ({ fault }) => fault,
    ({ queue }) => queue,
  ).flatMap(([fault, queues]) =>
    queues.map(([queue, all]) => {
      const counts = range(1 + (max(all, ({ window }) => window) ?? 0)).fill(0);
      for (const { window, count } of all) counts[window] = (counts[window] ?? 0) + count;
      return { fault, queue, sets: [...new Set(all.map(({ set }) => set))], counts };
    }),
  );
}

/** A period lasts until its last late message was published. Messages that were already waiting count until the fault's end. */
export function latePeriods(
  world: WorldSnapshot,
  result: Result,
  all: readonly LateMessages[],
): FaultPeriod[] {
  const { incidents = [], clock, series } = result;
  const same = groups(all, ({ fault, queue, sets, counts }) => [fault.atMs, queue, sets, counts].join(" "));
  return same.map(([, shared]) => {
    const { fault, queue, sets, counts } = shared[0] as LateMessages;
    const fromMs = Math.max(fault.atMs, clock.fromMs);
    const dueMs = series.fromMs + counts.length * series.partWindowMs;
    const lastMs = Math.max(dueMs - allowedMsOf(world, queue), Math.min(dueMs, faultEndMs(result, fault)));
    return {
      incidents: shared.map((one) => incidents.indexOf(one.fault)),
      fromMs,
      toMs: Math.min(clock.endedMs, Math.max(lastMs, fromMs + series.stepWindowMs)),
      counts: [{ kind: "late", of: queue, count: sum(counts), before: 0, sets: [...sets] }],
    };
  });
}

const allowedMsOf = ({ params }: WorldSnapshot, queue: string): number =>
  queuesByName(params.scenario.queues).get(queue)?.allowedLag ?? 0;

function booksOf(world: WorldSnapshot, result: Result): Book[] {
  const { scenario } = world.params;
  const reachOf = queueReachOf(world, result);
  const withLate = world.idcs.flatMap(({ cells }) =>
    cells.flatMap(({ books, parts }) =>
      books.flatMap(({ name, weight, centre: { lateByWindow } }) =>
        lateByWindow.some(Boolean)
          ? { queue: name, set: parts.name, late: Array.from(lateByWindow, (count) => weight * count) }
          : [],
      ),
    ),
  );
  return groups(withLate, ({ queue }) => queue).flatMap(([queue, books]) => {
    const spec = queuesByName(scenario.queues).get(queue);
    const publishers = [...reachOfSteps(scenario)].flatMap(([step, { loads }]) =>
      // Of the gala's request types, only "open" publishes.
      loads.has(queueName(queue)) && (step === "open" || scenario.requests?.[step]) ? (step as Step) : [],
    );
    const requests = offeredByPartWindow(result, publishers);
    // Of the gala's queues, only that of payments affects users.
    const noticed = (result.incidents ?? []).filter(
      ({ part }) => !hasPackets(result) || queue === "wallet" || part === queue,
    );
    const reaches = reachOf(queue);
    return books.map((book) => {
      const directnessOf = ({ part, hit }: Incident) => {
        if (part === queue) return 2;
        const isHome = spec?.in === undefined ? hit.sets.includes(book.set) : spec.in.includes(part);
        return Number(isHome || part === serviceOf(spec?.calls ?? ""));
      };
      const reaching = noticed.filter((fault) => reaches(fault, book.set));
      const suspects = groups(reaching, directnessOf, ({ atMs }) => atMs).flatMap(([directness, starts]) =>
        starts.map(([fromMs, faults]) => {
          const toMs = max(faults, (fault) => faultEndMs(result, fault)) ?? fromMs;
          const movesWork = faults.some(
            (fault) =>
              actsOn(fault, "region") ||
              (fault.hit.sets.length > 0 && fault.hit.sets.length < world.plan.sets.length),
          );
          return { faults, directness, movesWork, fromMs, toMs };
        }),
      );
      return {
        ...book,
        allowedMs: allowedMsOf(world, queue),
        requests,
        suspects: sort(suspects, ({ directness }) => -directness),
      };
    });
  });
}

/** A backlog explains late messages if it holds at least this share of the messages that are processed in the allowed lag. */
const EXPLAINING_SHARE_MIN = 0.25;

/** By window: the fault that made its messages late, and their number. */
function ownersOf(result: Result, book: Book): { suspect?: Suspect | undefined; count: number }[] {
  const { late, allowedMs, requests, suspects } = book;
  const { fromMs, partWindowMs, parts } = result.series;
  const { k } = result.scale;
  const weight = messageWeight(result, book.queue);
  const metrics = parts.queues?.[memberId(book.set, book.queue)] ?? {};
  const read = (metric: string, factor = 1) => (metrics[metric] ?? []).map((value) => factor * (value ?? 0));
  const [published, processed] = [
    read("publishedRps", partWindowMs / 1000),
    read("creditedRps", partWindowMs / 1000),
  ];
  const [depth, lagsMs] = [read("depth"), read("peakAgeMs")];
  const startOf = (window: number) => fromMs + window * partWindowMs;

  /** Of the most direct faults between two times, the one that covers most of the window from the first time. */
  const suspectBetween = (firstMs: number, lastMs: number) => {
    // Requests that piled up arrive after the end of a fault.
    const active = suspects.filter((one) => one.fromMs < lastMs && one.toMs + partWindowMs > firstMs);
    return greatest(
      active.filter(({ directness }) => directness === active[0]?.directness),
      (one) => Math.min(one.toMs, firstMs + partWindowMs) - Math.max(one.fromMs, firstMs),
    );
  };
  const shares = backlogShares(
    { published, processed, depth, requests, utilisation: read("utilisation") },
    // The first window also has the backlog of the warm-up.
    (w) => suspectBetween(w === 0 ? Number.NEGATIVE_INFINITY : startOf(w), startOf(w + 1)),
    k,
  );

  // Some messages are late in a healthy system, too, such as those that always fail.
  const firstMs = min(suspects, (one) => one.fromMs) ?? fromMs;
  const publishedFor = (window: number) => published[window - Math.floor(allowedMs / partWindowMs)] ?? 0;
  const earlier = range(Math.floor((firstMs - fromMs) / partWindowMs));
  const usualShare = Math.min(1, sum(earlier, (w) => late[w]) / sum(earlier, publishedFor) || 0);

  return late.map((count, w) => {
    const around = shares.slice(Math.max(0, w - 1), w + 1);
    const waiting = max([depth[w - 1] ?? 0, depth[w] ?? 0]) ?? 0;
    const inAllowedLag = ((processed[w] ?? 0) * allowedMs) / partWindowMs;
    const lagMs = lagsMs[w] ?? 0;
    const adder = greatest(
      around.flatMap(({ added }) => [...added]),
      ([, added]) => added,
    )?.[0];
    if (lagMs > allowedMs && waiting >= Math.max(BACKLOG_MIN * k, EXPLAINING_SHARE_MIN * inAllowedLag))
      return isLateAnyway(around, lagMs / partWindowMs, allowedMs / partWindowMs)
        ? { count: 0 }
        : { suspect: adder, count };
    // These messages were lost, held up on their way, or tried again.
    const total = Math.max(count, publishedFor(w));
    const isMore = isRaised(
      { kind: "late", totals: [] },
      { count, total, rate: count / total },
      usualShare,
      weight,
    );
    return {
      suspect: suspectBetween(startOf(w) - allowedMs, startOf(w + 1)) ?? adder,
      count: isMore ? weight * Math.round((count - usualShare * total) / weight) : 0,
    };
  });
}

/** Whether the messages of a backlog would be late without faults, too. Lags are in windows. */
function isLateAnyway(shares: readonly BacklogShares<Suspect>[], lag: number, allowedLag: number): boolean {
  const own = sum(shares, (share) => share.own);
  const ownShare = own / (own + sum(shares, ({ added }) => sum(added.values())));
  return Math.max(lag * ownShare, mean(shares, ({ ownLag }) => ownLag) ?? 0) > allowedLag;
}
