import { median, min, range } from "d3-array";
import {
  BLAST_INSIDE,
  BLAST_OUTSIDE,
  BLAST_UNSEEN,
  BLAST_WINDOW_MS,
  END_ANSWERED,
  END_LATER,
  ENDS,
} from "../model/measure/blast-counts.ts";
import type { Latencies, LatencyWindows } from "../model/measure/latencies.ts";
import type { IncidentSnapshot, WorldSnapshot } from "../model/world-snapshot.ts";
import { unansweredForChart } from "../result/derived/unanswered.ts";
import type { FaultHarm, Incident, Result, Step } from "../result/result.ts";
import { inPartWindows } from "./collect/collect-steps.ts";

type Series = Result["series"];
type Counts = readonly number[];
type Span = readonly [fromMs: number, toMs: number];
/** One kind of harm, in windows. */
type Harm = Omit<FaultHarm, "count" | "counts"> & { readonly counts: Counts };

/** What was counted for a single fault, not multiplied by k. */
interface FaultCounts {
  /** By second since the fault began: how requests ended, in the columns of `BlastCounts`. */
  readonly rows: readonly Counts[];
  /** Attempts that found no access server. */
  readonly missed: number;
  /** By queue and part window: messages that the fault made late. */
  readonly late: readonly { readonly queue: string; readonly counts: Counts }[];
  /** The request types that the fault can reach. */
  readonly steps: readonly string[];
  /** Of all answered requests. */
  readonly latencies: Latencies;
}

/** Requests that a fault delayed may fail this long after its end [ms]. */
const AFTERMATH_MS = 10_000;
/** Answers that take longer than this are slow for a user [ms]. */
const SLOW_MS = 1000;
/** Round times that say how slow most of these answers were, the longest first [ms]. */
const SLOWER_MS = [60, 30, 20, 15, 10, 7, 5, 3, 2].map((seconds) => 1000 * seconds);
/** A step names the harm if it has at least this share of it. */
const MAIN_SHARE_MIN = 0.9;

/**
 * The harm of a fault: the largest of its effects on users; slow answers only if it had no other effect. Unanswered requests are kept beside a
 * larger effect.
 *
 * The gala counts the requests that met a broken set or line, unless they blocked the workers of the access servers, and most errors were of
 * other requests.
 *
 * For other faults, all requests in their reach count that went unanswered until ten seconds after the end of the fault, if they were more than
 * usual. Two such faults at the same time count the same requests, unless the system had recovered from the first one.
 */
export function harmOfFault(
  { params, nowMs, incidents }: WorldSnapshot,
  { atMs, untilMs = nowMs, counts }: IncidentSnapshot,
  series: Series,
  { rows, missed, late, steps, latencies }: FaultCounts,
): { harm: FaultHarm } & Pick<Incident, "unanswered"> {
  const span: Span = [Math.max(atMs, series.fromMs), Math.min(untilMs + AFTERMATH_MS, nowMs)];
  const real = (counts: Counts): Counts => counts.map((count) => params.k * count);
  const isFaulty = (ms: number) =>
    incidents.some(
      (other) =>
        other.atMs <= ms &&
        ms < (other.untilMs ?? Number.POSITIVE_INFINITY) &&
        !hasRecovered(series, other.atMs, atMs),
    );
  const nextOutageMs = min(incidents, (other) =>
    hasRecovered(series, span[0], other.atMs) &&
    hasGrown(
      lostShare(series, [other.atMs, (other.untilMs ?? nowMs) + AFTERMATH_MS]),
      lostShare(series, justBefore(other.atMs)),
    )
      ? other.atMs
      : undefined,
  );
  const ownSpan: Span = [span[0], Math.min(span[1], nextOutageMs ?? nowMs)];
  const inParts = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const run = { series, clock: { ...params, start: "", endedMs: nowMs } };
  const errorsIn = (period: Span, isLarger = hasGrown) =>
    unanswered(run, steps, period, isFaulty, isLarger, nextOutageMs);
  const ofBrokenPart = (): Harm => {
    const met = real(hurtInside(rows.slice(0, Math.ceil((span[1] - atMs) / BLAST_WINDOW_MS))));
    const counted: Span = [span[0], Math.min(ownSpan[1], atMs + rows.length * BLAST_WINDOW_MS)];
    if (params.scenario.access.blocking && sum(met) > 0 && lacksWorkers(series, counted)) {
      const errors = errorsIn(counted);
      if (sum(errors.counts) > 2 * sum(met)) return { ...errors, hasSpread: true };
    }
    const putOff = real(rows.map((row) => row[BLAST_INSIDE + END_LATER] ?? 0));
    const kind = 2 * sum(putOff) > sum(met) ? "putOff" : "unanswered";
    return { kind, fromMs: atMs, windowMs: BLAST_WINDOW_MS, counts: met };
  };
  const isMet = params.scenario.requests === undefined && rows.some((row) => ended(row, BLAST_OUTSIDE) > 0);
  const lost = isMet ? ofBrokenPart() : errorsIn(ownSpan);
  // An attempt that found no server may have been the last one of its request.
  const again = params.k * missed > 2 * sum(lost.counts) ? missed : 0;
  const all: Harm[] = [
    lost,
    ...late.map((group): Harm => ({ kind: "late", of: group.queue, ...inParts, counts: real(group.counts) })),
    // Their times are unknown, so they are spread over the fault.
    {
      kind: "again",
      fromMs: atMs,
      windowMs: Math.max(1, Math.min(untilMs, nowMs) - atMs),
      counts: real([again]),
    },
    { kind: "stale", ...inParts, counts: counts.length > 0 ? oldReads(series, span) : [] },
  ];
  const worst = all.reduce((most, harm) => (sum(harm.counts) > sum(most.counts) ? harm : most));
  if (sum(worst.counts) > 0) {
    const beside = withTotal(isMet ? lost : errorsIn(ownSpan, isOutage));
    return { harm: withTotal(worst), ...(worst !== lost && beside.count > 0 && { unanswered: beside }) };
  }
  const slow = params.steps.flatMap((step, at) => {
    if (!steps.includes(step)) return [];
    const windows = inPartWindows(latencies.clientWindows[at] as LatencyWindows);
    return { step, windows, counts: real(slowAnswers(windows, series, ownSpan)) };
  });
  const main = ofMainStep(slow);
  const named = slow.filter(({ step }) => step === (main.of ?? step));
  const countOver = (ms: number) =>
    sum(named.flatMap(({ windows, counts }) => counts.map((count, w) => count && windows.count(w, ms))));
  const mostOverMs = SLOWER_MS.find((ms) => 2 * params.k * countOver(ms) > sum(main.counts));
  return { harm: withTotal({ kind: "slow", ...inParts, ...main, ...(mostOverMs && { mostOverMs }) }) };
}

const sum = (counts: Counts): number => counts.reduce((total, count) => total + count, 0);

/** Adds the total, and removes empty windows at both ends. */
function withTotal({ fromMs, windowMs, counts, ...harm }: Harm): FaultHarm {
  const first = Math.max(
    0,
    counts.findIndex((count) => count > 0),
  );
  const some = counts.slice(first, counts.findLastIndex((count) => count > 0) + 1);
  return { ...harm, count: sum(some), fromMs: fromMs + first * windowMs, windowMs, counts: some };
}

/** Whether a share of unanswered requests is 2 percentage points larger than usual. */
export const isOutage = (share: number, usual: number): boolean => share - usual > 0.02;

/** Whether a share is clearly larger than usual, however small both are. */
const hasGrown = (share: number, usual: number): boolean =>
  isOutage(share, usual) || share - usual > usual / 2;

const ended = (row: Counts, side: number): number => sum(ENDS.map((_, end) => row[side + end] ?? 0));

/** Requests that met the broken part and got no answer, and members who were not shown a packet. */
function hurtInside(rows: readonly Counts[]): Counts {
  const lost = (row: Counts, side: number) => ended(row, side) - (row[side + END_ANSWERED] ?? 0);
  const share = (side: number) =>
    sum(rows.map((row) => lost(row, side))) / Math.max(1, sum(rows.map((row) => ended(row, side))));
  const isMore = hasGrown(share(BLAST_INSIDE), share(BLAST_OUTSIDE));
  return rows.map((row) => (isMore ? lost(row, BLAST_INSIDE) : 0) + (row[BLAST_UNSEEN] ?? 0));
}

/** The windows of a series that a span covers. */
const windowsIn = ({ fromMs }: Series, windowMs: number, [from, to]: Span): [first: number, end: number] => [
  Math.max(0, Math.floor((from - fromMs) / windowMs)),
  Math.max(0, Math.ceil((to - fromMs) / windowMs)),
];

/** An access cluster may have run out of workers for a part of a window if more than this share of them were busy on average. */
const BUSY_WORKERS_MIN = 0.5;

const lacksWorkers = (series: Series, span: Span): boolean =>
  Object.values(series.parts.clusters ?? {}).some(({ workersUtilisation = [] }) =>
    workersUtilisation
      .slice(...windowsIn(series, series.partWindowMs, span))
      .some((share) => (share ?? 0) > BUSY_WORKERS_MIN),
  );

const justBefore = (ms: number): Span => [ms - AFTERMATH_MS, ms];

/** The sum of some series of all steps over a span. */
function totalIn(series: Series, span: Span, ...names: (keyof Series["steps"][Step])[]): number {
  const windows = windowsIn(series, series.stepWindowMs, span);
  return sum(
    Object.values(series.steps).flatMap((step) =>
      names.map((name) => sum(step[name]?.slice(...windows) ?? [])),
    ),
  );
}

const lostShare = (series: Series, span: Span): number =>
  totalIn(series, span, "refused", "failed") /
  Math.max(1, totalIn(series, span, "refused", "failed", "full", "degraded"));

/** Whether the losses since the start of a fault had ended ten seconds before a later time, and no requests have piled up. */
function hasRecovered(series: Series, sinceMs: number, byMs: number): boolean {
  // The window in which a later fault begins has that fault's losses.
  const recent = justBefore(byMs - ((byMs - series.fromMs) % series.stepWindowMs));
  if (recent[0] < sinceMs) return false;
  const before = justBefore(sinceMs);
  const share = lostShare(series, recent);
  const hasEnded =
    !hasGrown(share, lostShare(series, before)) ||
    share < (1 - MAIN_SHARE_MIN) * lostShare(series, [sinceMs, recent[1]]);
  // By Little's law, the ratio of these counts is the further time that a request takes, in windows.
  const waiting = totalIn(series, recent, "inFlight") - totalIn(series, before, "inFlight");
  return hasEnded && waiting * series.stepWindowMs < SLOW_MS * totalIn(series, recent, "offered");
}

/**
 * Unanswered requests of the steps that lost a larger share than in the ten seconds before the fault.
 *
 * @param isFaulty whether a fault that may explain an outage is in effect at a time
 * @param nextOutageMs when a later fault causes an outage of its own
 */
function unanswered(
  result: Pick<Result, "series" | "clock">,
  steps: readonly string[],
  [fromMs, toMs]: Span,
  isFaulty: (ms: number) => boolean,
  isLarger: (share: number, usual: number) => boolean,
  nextOutageMs = Number.POSITIVE_INFINITY,
): Harm {
  const { series, clock } = result;
  const { stepWindowMs: windowMs } = series;
  const hurt = Object.entries(series.steps).flatMap(([step, { full, degraded }]) => {
    if (!steps.includes(step)) return [];
    const lost = unansweredForChart(result, step as Step);
    const share = (from: number, to: number) => {
      const windows = windowsIn(series, windowMs, [from, to]);
      const [bad = 0, ...good] = [lost, full, degraded].map((counts) => sum(counts.slice(...windows)));
      return bad / Math.max(1, bad + sum(good));
    };
    const usual = share(fromMs - AFTERMATH_MS, fromMs);
    if (!isLarger(share(fromMs, toMs), usual)) return [];
    // An overload may outlast its fault, unless another fault explains it.
    let endMs = toMs;
    while (endMs < clock.endedMs && !isFaulty(endMs) && isOutage(share(endMs, endMs + AFTERMATH_MS), usual))
      endMs += AFTERMATH_MS;
    return [
      { step, counts: lost.slice(...windowsIn(series, windowMs, [fromMs, Math.min(endMs, nextOutageMs)])) },
    ];
  });
  const [first] = windowsIn(series, windowMs, [fromMs, toMs]);
  return { kind: "unanswered", fromMs: series.fromMs + first * windowMs, windowMs, ...ofMainStep(hurt) };
}

/** The counts of the step that has nearly all of them, or else their sums. */
function ofMainStep(steps: readonly { step: string; counts: Counts }[]): Pick<Harm, "of" | "counts"> {
  const longest = Math.max(0, ...steps.map(({ counts }) => counts.length));
  const counts = Array.from({ length: longest }, (_, w) => sum(steps.map((step) => step.counts[w] ?? 0)));
  const main = steps.find((step) => sum(counts) > 0 && sum(step.counts) >= MAIN_SHARE_MIN * sum(counts));
  return main === undefined ? { counts } : { of: main.step, counts: main.counts };
}

/** Reads by part window that returned data more than a second old. */
function oldReads(series: Series, span: Span): Counts {
  const [first, end] = windowsIn(series, series.partWindowMs, span);
  const old = series.parts.staleness?.all?.oldReads ?? [];
  const isMore =
    (old[first] ?? 0) > 2 * (old[first - 1] ?? 0) || (old[first + 1] ?? 0) > 2 * (old[first - 1] ?? 0);
  return old.map((count, w) => (isMore && w >= first && w < end ? (count ?? 0) : 0));
}

/** Slow answers of a window count if they are more than this share, and twice their share before the fault. Mobile networks cause fewer. */
const SLOW_SHARE_MIN = 0.02;
/** Number of windows before the fault that show how many answers are slow without it. */
const USUAL_WINDOWS = 6;

/** Slow answers of a step by part window. */
function slowAnswers(latencies: LatencyWindows, series: Series, span: Span): Counts {
  const [first, end] = windowsIn(series, series.partWindowMs, span);
  const shareIn = (w: number) => latencies.count(w, SLOW_MS) / Math.max(1, latencies.count(w));
  const after = range(end, end + USUAL_WINDOWS).filter((w) => latencies.count(w) > 0);
  // If the run begins with the fault, only the time after the fault shows what is usual.
  const usual =
    first > 0 ? Math.max(...range(first - USUAL_WINDOWS, first).map(shareIn)) : (median(after, shareIn) ?? 0);
  // A share above a half cannot double.
  const least = Math.max(SLOW_SHARE_MIN, Math.min(2 * usual, (1 + usual) / 2));
  return Array.from({ length: end }, (_, w) =>
    w >= first && shareIn(w) > least ? latencies.count(w, SLOW_MS) : 0,
  );
}
