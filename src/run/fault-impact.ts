import { greatest, groups, max, min, range, sum } from "d3-array";
import type { Latencies, LatencyWindows } from "../model/measure/latencies.ts";
import { BEGUN, COLUMN_DEGRADED, COLUMNS, type RequestCounts } from "../model/measure/step-counts.ts";
import type { WorldSnapshot } from "../model/world-snapshot.ts";
import {
  blockAt,
  blockBefore,
  blockLength,
  calmWindow,
  errorSeries,
  faultEndMs,
  faultPeriods,
  firstWindowOf,
  type ImpactSeries,
  isRaised,
  usualRate,
  windowOf,
} from "../result/derived/fault-periods.ts";
import { LOSS_WINDOW_MS, SLOW_MS } from "../result/derived/loss-windows.ts";
import type { FaultImpact, FaultPeriod, Incident, Result } from "../result/result.ts";
import { hasPackets } from "../result/steps.ts";
import { spreadsAcrossSets } from "../scenario/failures/fault-reach.ts";
import { queuesByName } from "../scenario/parts/queues.ts";
import { inPartWindows } from "./collect/collect-steps.ts";
import { exposedTypesOf, reachTestOf, requestsPiledUp } from "./fault-reach.ts";

interface RunSeries extends ImpactSeries {
  /** The faults that can reach its requests or messages. */
  readonly faults: readonly Incident[];
  /** For slow responses: the number of a window's responses that took longer than a time. */
  readonly countOver?: (window: number, ms: number) => number;
}

/** Adds what was observed during the faults of a run, and the estimate of each fault's own impact. */
export function withFaultImpacts(
  world: WorldSnapshot,
  result: Result,
  counts: RequestCounts,
  latencies: Latencies,
): Result {
  const { incidents = [], clock } = result;
  if (incidents.length === 0) return result;
  const ofRequests = requestSeries(world, result, counts, latencies);
  const ofQueues = lateSeries(world, result);
  const periods = [
    ...requestPeriods(world, result, ofRequests),
    ...ofQueues.flatMap((series) => faultPeriods(result, series.faults, [series])),
  ];
  const withImpact = (fault: Incident): Incident => {
    const reached = [...ofRequests, ...ofQueues].filter(({ faults }) => faults.includes(fault));
    const excess = (kind: FaultImpact["kind"], of?: string, isUntilRecovery = false) =>
      impactOf(
        result,
        fault,
        kind,
        reached.filter((one) => one.kind === kind && one.of === (of ?? one.of)),
        isUntilRecovery,
      );
    const errors = excess("unanswered");
    const late = Object.keys(result.books ?? {}).map((queue) => excess("late", queue));
    // They are an effect of their own only if most of them did not end as errors.
    const repeated = repeatedRequests(result, fault).filter(({ count }) => count > 2 * errors.count);
    const largest = greatest([errors, ...late, ...repeated, excess("stale")], ({ count }) => count);
    const impact = largest?.count ? largest : excess("slow");
    const outage = excess("unanswered", undefined, true);
    const recoveredMs = outage.fromMs + outage.counts.length * outage.windowMs;
    const afterMs = Math.max(0, recoveredMs - Math.max(fault.atMs, world.params.startMs));
    // A line that only services use has no requests inside. Neither has an idle line, but no errors begin with its fault.
    const isAtOnce = outage.fromMs < fault.atMs + PAUSE_WINDOWS * outage.windowMs;
    return {
      ...fault,
      ...((fault.blast === null || (!fault.blast?.inside.requests && isAtOnce)) &&
        outage.count > 0 && { recoveredAfterMs: recoveredMs >= clock.toMs ? null : afterMs }),
      ...(fault.part === "wallet" && {
        touched: { ...fault.touched, creditsLate: excess("late", "wallet").count },
      }),
      harm: impact,
      ...(impact !== errors && errors.count > 0 && { unanswered: errors }),
    };
  };
  return {
    ...result,
    incidents: incidents.map(withImpact),
    faultPeriods: periods.filter((period) => period.counts.length > 0),
  };
}

/** Each request type has the periods of the faults to which it was exposed. Types with the same faults share them. */
function requestPeriods({ params }: WorldSnapshot, result: Result, all: readonly RunSeries[]): FaultPeriod[] {
  const { incidents = [] } = result;
  const exposed = incidents.map(exposedTypesOf(params.scenario, result));
  const hits = ({ of }: RunSeries) => exposed.map((types) => of === undefined || types.includes(of));
  return groups(all, (series) => hits(series).join()).flatMap(([, same]) => {
    const faults = incidents.filter((_, i) => hits(same[0] as RunSeries)[i]);
    return faultPeriods(result, faults, same).map((period) => withSlowness(period, same));
  });
}

/** Postponed requests, and attempts that found no access server. Only their totals are known, so the whole fault is one window. */
function repeatedRequests(result: Result, fault: Incident): FaultImpact[] {
  const { atMs, blast, touched } = fault;
  const windowMs = Math.max(1, faultEndMs(result, fault) - atMs);
  const impact = (kind: FaultImpact["kind"], count = 0) => ({
    kind,
    count,
    fromMs: atMs,
    windowMs,
    counts: [count],
  });
  // Requests that do not need the broken part may be postponed by an overload.
  const [inside = 0, outside = 0] = [blast?.inside, blast?.outside].map(
    (side) => (side?.later ?? 0) / (side?.requests || 1),
  );
  return [
    impact("putOff", inside > 2 * outside ? blast?.inside.later : 0),
    impact("again", touched.attemptsWithoutAccess),
  ];
}

function requestSeries(
  { params, edges }: WorldSnapshot,
  result: Result,
  { windows }: RequestCounts,
  latencies: Latencies,
): RunSeries[] {
  const { k, steps, scenario } = params;
  const { incidents = [], series, clock } = result;
  const reaches = reachTestOf(scenario, result);
  const inSeconds = { fromMs: series.fromMs, windowMs: series.stepWindowMs };
  const inParts = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const seconds = range(Math.floor(series.fromMs / series.stepWindowMs), windows.windows);
  const parts = range((clock.endedMs - series.fromMs) / series.partWindowMs);
  const ofTypes = steps.flatMap((step, at): RunSeries[] => {
    const errors = {
      ...errorSeries(result, step),
      faults: incidents.filter((fault) => reaches(fault, { step })),
    };
    const common = { of: step, faults: errors.faults };
    const times = inPartWindows(latencies.clientWindows[at] as LatencyWindows);
    const countOver = (window: number, ms?: number) => k * times.count(window, ms);
    const slow = parts.map((w) => countOver(w, SLOW_MS));
    const degraded = seconds.map((w) => k * windows.at(at * COLUMNS + COLUMN_DEGRADED + BEGUN, w));
    return [
      errors,
      {
        kind: "slow",
        ...common,
        ...inParts,
        counts: slow,
        totals: parts.map((w) => countOver(w)),
        countOver,
      },
      { kind: "degraded", ...common, ...inSeconds, counts: degraded, totals: series.steps[step].offered },
    ];
  });
  const unseen = seconds.map((w) => k * sum(edges, (edge) => edge.unseen[w]));
  const stale = series.parts.staleness?.all?.oldReads?.map((count) => count ?? 0) ?? [];
  const faults = incidents.filter(({ blast }) => blast !== null);
  return [
    ...ofTypes,
    { kind: "unseen", ...inSeconds, counts: unseen, faults },
    { kind: "stale", ...inParts, counts: stale, faults },
  ];
}

/** Late and missing messages of each queue. Sets that the same faults can reach share a series. */
function lateSeries(world: WorldSnapshot, result: Result): RunSeries[] {
  const { scenario, k, fromMs } = world.params;
  const { incidents = [], series } = result;
  const reaches = reachTestOf(scenario, result);
  const confinedTo = new Map(
    incidents.map((fault) => [fault, requestsPiledUp(result, fault) ? [] : setsOf(world, fault)]),
  );
  const books = world.idcs.flatMap(({ cells }) =>
    cells.flatMap(({ books, parts }) =>
      books.map(({ name, centre }) => ({ name, set: parts.name, late: centre.lateByWindow })),
    ),
  );
  return groups(books, ({ name }) => name).flatMap(([queue, all]) => {
    // Of the gala's queues, only that of payments affects users.
    const isNoticed = !hasPackets(result) || queue === "wallet";
    const reaching = incidents.filter(
      (fault) => (isNoticed || fault.part === queue) && reaches(fault, { queue }),
    );
    const isShared = spreadsAcrossSets(queue, scenario);
    const faultsOf = (set = "") =>
      reaching.filter(
        (fault) => isShared || !confinedTo.get(fault)?.length || confinedTo.get(fault)?.includes(set),
      );
    const allowedMs = queuesByName(scenario.queues).get(queue)?.allowedLag ?? 0;
    return groups(all, ({ set }) =>
      faultsOf(set)
        .map((fault) => incidents.indexOf(fault))
        .join(),
    ).map(([, same]) => {
      const faults = faultsOf(same[0]?.set);
      const counts = range(max(same, ({ late }) => late.length) ?? 0).map(
        (w) => k * sum(same, ({ late }) => late[w]),
      );
      const own = {
        kind: "late",
        of: queue,
        fromMs: fromMs - allowedMs,
        windowMs: series.partWindowMs,
        counts,
        faults,
      } as const;
      // The first fault also delays the messages that are waiting, but not yet late.
      const firstWindow = (ms: number) =>
        windowOf(own, faults.some(({ atMs }) => atMs < ms) ? ms : ms - allowedMs);
      return { ...own, firstWindow };
    });
  });
}

/** The sets to which a fault is confined; empty for other faults. */
const setsOf = ({ incidents, plan }: WorldSnapshot, { kind, part, atMs }: Incident): string[] =>
  incidents
    .filter((one) => one.kind === kind && one.part === part && one.atMs === atMs && one.idcs === undefined)
    .flatMap(({ sets, cells }) => [...cells, ...sets.flatMap((set) => plan.sets[set]?.name ?? [])]);

/** Round times that say how slow most slow responses were, the longest first [ms]. */
const SLOWER_MS = [60, 30, 20, 15, 10, 7, 5, 3, 2].map((seconds) => 1000 * seconds);

function slowness(all: readonly RunSeries[], fromMs: number, toMs: number): { mostOverMs?: number } {
  const countOver = (ms: number) =>
    sum(all, (one) =>
      sum(range(windowOf(one, fromMs), windowOf(one, toMs, Math.ceil)), (w) => one.countOver?.(w, ms)),
    );
  const half = countOver(SLOW_MS) / 2;
  const mostOverMs = SLOWER_MS.find((ms) => countOver(ms) > half);
  return mostOverMs === undefined ? {} : { mostOverMs };
}

function withSlowness(period: FaultPeriod, all: readonly RunSeries[]): FaultPeriod {
  const listed = all.filter(({ kind, of }) =>
    period.counts.some((one) => one.kind === kind && one.of === of),
  );
  return { ...period, ...slowness(listed, period.fromMs, period.toMs) };
}

/** A request type names an impact if it has at least this share of it. */
const MAIN_SHARE_MIN = 0.9;

/** The sum of the excesses of some series with the same windows. */
function impactOf(
  result: Result,
  fault: Incident,
  kind: FaultImpact["kind"],
  all: readonly RunSeries[],
  isUntilRecovery: boolean,
): FaultImpact {
  const excesses = all.map((series) => excessOf(result, fault, series, isUntilRecovery));
  const totals = range(max(excesses, ({ length }) => length) ?? 0).map((w) => sum(excesses, (one) => one[w]));
  const first = Math.max(
    0,
    totals.findIndex((count) => count > 0),
  );
  const counts = totals.slice(first, totals.findLastIndex((count) => count > 0) + 1);
  const count = sum(counts);
  const countOf = (name?: string) => sum(excesses, (one, i) => (all[i]?.of === name ? sum(one) : 0));
  const of = all.find((one) => count > 0 && countOf(one.of) >= MAIN_SHARE_MIN * count)?.of;
  const windowMs = all[0]?.windowMs ?? result.series.partWindowMs;
  // This dates late messages by when they were due.
  const fromMs = result.series.fromMs + first * windowMs;
  return {
    kind,
    ...(of && { of }),
    ...slowness(all, fromMs, fromMs + counts.length * windowMs),
    count,
    fromMs,
    windowMs,
    counts,
  };
}

/** Calm seconds between two faults that show a recovery from the first one. */
const PAUSE_WINDOWS = 3;

/**
 * By window, the counts above the usual rate, until the fault has ended and ten seconds are calm. A later fault takes over if it follows ten
 * calm seconds, or the end of this fault.
 *
 * @param isUntilRecovery whether errors still count if they continue into a later fault without a pause
 */
function excessOf(result: Result, fault: Incident, series: RunSeries, isUntilRecovery: boolean): number[] {
  const { k } = result.scale;
  const untilMs = faultEndMs(result, fault);
  const isOfOwnQueue = series.kind === "late" && series.of === fault.part;
  const usual = isOfOwnQueue ? 0 : usualRate(series, fault.atMs, untilMs);
  const takesOver = ({ atMs }: Incident) => {
    if (atMs < untilMs)
      return atMs >= fault.atMs + LOSS_WINDOW_MS && !isRaised(series, blockBefore(series, atMs), usual, k);
    const next = firstWindowOf(series, atMs);
    return !isUntilRecovery || !isRaised(series, blockAt(series, next - PAUSE_WINDOWS, next), usual, k);
  };
  const nextMs =
    min(
      series.faults.filter((other) => other.atMs > fault.atMs && takesOver(other)),
      ({ atMs }) => atMs,
    ) ?? Number.POSITIVE_INFINITY;
  const first = firstWindowOf(series, fault.atMs);
  const end = calmWindow(series, untilMs, firstWindowOf(series, nextMs), usual, k);
  return series.counts.slice(0, end).map((count, w) => {
    if (count === 0 || w < first) return 0;
    const block = blockAt(series, w - ((w - first) % blockLength(series)), end);
    const excess = count - usual * (series.totals?.[w] ?? 1);
    return isRaised(series, block, usual, k) ? k * Math.max(0, Math.round(excess / k)) : 0;
  });
}
