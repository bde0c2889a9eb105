import { greatest, groups, max, min, range, sum } from "d3-array";
import type { Latencies, LatencyWindows } from "../model/measure/latencies.ts";
import { BEGUN, COLUMN_DEGRADED, COLUMNS, type RequestCounts } from "../model/measure/step-counts.ts";
import type { WorldSnapshot } from "../model/world-snapshot.ts";
import {
  addedCounts,
  blockAt,
  blockBefore,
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
import type { Span } from "../result/span.ts";
import { stepsOf } from "../result/steps.ts";
import { inPartWindows } from "./collect/collect-steps.ts";
import type { CollectedDatabase } from "./databases/collect-databases.ts";
import { exposedTypesOf, isRerouted, reachTestOf } from "./fault-reach.ts";
import { type LateMessages, lateMessagesOf, latePeriods } from "./late-messages.ts";
import { type LoadShares, ruleSpans, spikeShareOf, switchedOffSpans } from "./spike-share.ts";
import { staleReadsOf } from "./stale-reads.ts";

interface RunSeries extends ImpactSeries {
  /** The faults that can reach its requests or messages. */
  readonly faults: readonly Incident[];
  /** For slow responses: the number of a window's responses that took longer than a time. */
  readonly countOver?: (window: number, ms: number) => number;
}

type TypesByFault = ReadonlyMap<Incident, ReturnType<ReturnType<typeof exposedTypesOf>>>;
type SpikeShare = ReturnType<typeof spikeShareOf>;

/** Adds what was observed during the faults of a run, and the estimate of each fault's own impact. */
export function withFaultImpacts(
  world: WorldSnapshot,
  result: Result,
  counts: RequestCounts,
  latencies: Latencies,
  databases: readonly CollectedDatabase[],
): Result {
  const { incidents = [], clock } = result;
  if (incidents.length === 0) return result;
  const typesOf = exposedTypesOf(world.params.scenario, result);
  const types = new Map(incidents.map((fault) => [fault, typesOf(fault)]));
  const spikeShare = spikeShareOf(world.params.scenario, result);
  const ofRequests = requestSeries(world, result, { counts, latencies, types, spikeShare });
  const ofReads = staleReadsOf(world, result, databases).map(({ isDirect, ...reads }): RunSeries => {
    const { fromMs, partWindowMs: windowMs } = result.series;
    const series = { kind: "stale", fromMs, windowMs, ...reads } as const;
    return withSpikes(series, spikeShare, (fault, { byLoad, byRise }, window) =>
      isDirect(fault, window) ? byRise : byLoad,
    );
  });
  const ofQueues = lateMessagesOf(world, result);
  const periods = [
    ...requestPeriods(result, types, ofRequests),
    ...ofReads.flatMap((series) => faultPeriods(result, series.faults, [series])),
    ...latePeriods(world, result, ofQueues),
  ];
  const withImpact = (fault: Incident): Incident => {
    const reached = [...ofRequests, ...ofReads].filter(({ faults }) => faults.includes(fault));
    const excess = (kind: FaultImpact["kind"], isUntilRecovery = false) =>
      impactOf(
        result,
        fault,
        kind,
        reached.filter((one) => one.kind === kind),
        isUntilRecovery,
      );
    const errors = excess("unanswered");
    const late = ofQueues.filter((one) => one.fault === fault).map((one) => lateImpact(result, one));
    // They are an effect of their own only if most of them did not end as errors.
    const repeated = repeatedRequests(result, fault).filter(({ count }) => count > 2 * errors.count);
    const largest = greatest([errors, ...late, ...repeated, excess("stale")], ({ count }) => count);
    const impact = largest?.count ? largest : excess("slow");
    const outage = excess("unanswered", true);
    const recoveredMs = outage.fromMs + outage.counts.length * outage.windowMs;
    const afterMs = Math.max(0, recoveredMs - Math.max(fault.atMs, world.params.startMs));
    // A line that only services use has no requests inside. Neither has an idle line, but no errors begin with its fault.
    const isAtOnce = outage.fromMs < fault.atMs + PAUSE_WINDOWS * outage.windowMs;
    return {
      ...fault,
      ...((fault.blast === null || (!fault.blast?.inside.requests && isAtOnce)) &&
        outage.count > 0 && { recoveredAfterMs: recoveredMs >= clock.toMs ? null : afterMs }),
      ...(fault.part === "wallet" && {
        touched: { ...fault.touched, creditsLate: late.find(({ of }) => of === "wallet")?.count ?? 0 },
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
function requestPeriods(result: Result, types: TypesByFault, all: readonly RunSeries[]): FaultPeriod[] {
  const { incidents = [] } = result;
  const hits = ({ of }: RunSeries) =>
    [...types.values()].map(({ exposed }) => of === undefined || exposed.includes(of));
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

/**
 * Adds the rate that a series would have without a fault.
 *
 * @param rateOf derives that rate from the shares that the load explains
 */
const withSpikes = (
  series: RunSeries,
  spikeShare: SpikeShare,
  rateOf: (fault: Incident, shares: LoadShares, window: number) => number,
): RunSeries => ({
  ...series,
  rateWithout: (faults) => {
    const shareIn = spikeShare(series, faults[0]?.atMs ?? 0);
    return (window) => min(faults, (fault) => rateOf(fault, shareIn(window), window)) ?? 0;
  },
});

/** If the load alone degrades this share of the responses, it is at the rules' thresholds. Chance then decides which sets follow. */
const RULES_SHARE_MIN = 0.05;

interface Sources {
  readonly counts: RequestCounts;
  readonly latencies: Latencies;
  readonly types: TypesByFault;
  readonly spikeShare: SpikeShare;
}

function requestSeries(
  { params, edges }: WorldSnapshot,
  result: Result,
  { counts: { windows }, latencies, types, spikeShare }: Sources,
): RunSeries[] {
  const { k, steps, scenario } = params;
  const { incidents = [], series, clock } = result;
  const reaches = reachTestOf(scenario, result);
  const inSeconds = { fromMs: series.fromMs, windowMs: series.stepWindowMs };
  const inParts = { fromMs: series.fromMs, windowMs: series.partWindowMs };
  const seconds = range(Math.floor(series.fromMs / series.stepWindowMs), windows.windows);
  const parts = range((clock.endedMs - series.fromMs) / series.partWindowMs);
  const switchedOff = switchedOffSpans(scenario);
  /** Whether the requests that began in a window may have met one of some spans. */
  const isDuring = (spans: readonly Span[], window: number) => {
    const ms = series.fromMs + window * series.stepWindowMs;
    return spans.some(({ fromMs, toMs }) => fromMs < ms + 2 * series.stepWindowMs && ms < toMs);
  };
  const ofTypes = stepsOf(result).flatMap((step): RunSeries[] => {
    const at = steps.lastIndexOf(step);
    const byRules = ruleSpans(scenario, result, step);
    const isHit = (fault: Incident) => !isRerouted(fault) && types.get(fault)?.hit.includes(step) === true;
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
      withSpikes(
        {
          kind: "slow",
          ...common,
          ...inParts,
          counts: slow,
          totals: parts.map((w) => countOver(w)),
          countOver,
        },
        spikeShare,
        (fault, { byLoad, byRise }) => (isHit(fault) ? byRise : byLoad),
      ),
      // Rules react to load. Without one, responses lack the reply of a failing service.
      withSpikes(
        { kind: "degraded", ...common, ...inSeconds, counts: degraded, totals: series.steps[step].offered },
        spikeShare,
        (fault, { byLoad, byRise }, window) => {
          // The usual rate covers the earlier switches.
          const byOperators = switchedOff.filter(({ fromMs }) => fromMs > fault.atMs - LOSS_WINDOW_MS);
          if (isDuring(byOperators, window)) return 1;
          if (isDuring(byRules, window)) return byLoad < RULES_SHARE_MIN ? byLoad : 1;
          return isHit(fault) ? byRise : byLoad;
        },
      ),
    ];
  });
  const unseen = seconds.map((w) => k * sum(edges, (edge) => edge.unseen[w]));
  const faults = incidents.filter(({ blast }) => blast !== null);
  return [...ofTypes, { kind: "unseen", ...inSeconds, counts: unseen, faults }];
}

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
  const counted = trimmed(result, totals, all[0]?.windowMs ?? result.series.partWindowMs);
  const { count, counts, fromMs, windowMs } = counted;
  const countOf = (name?: string) => sum(excesses, (one, i) => (all[i]?.of === name ? sum(one) : 0));
  const of = all.find((one) => count > 0 && countOf(one.of) >= MAIN_SHARE_MIN * count)?.of;
  return { kind, ...(of && { of }), ...slowness(all, fromMs, fromMs + counts.length * windowMs), ...counted };
}

/** Late messages are dated by when they were due. */
const lateImpact = (result: Result, { queue, counts }: LateMessages): FaultImpact => ({
  kind: "late",
  of: queue,
  ...trimmed(result, counts, result.series.partWindowMs),
});

/** The windows from the first count to the last. */
function trimmed({ series }: Result, all: readonly number[], windowMs: number) {
  const first = Math.max(0, all.findIndex(Boolean));
  const counts = all.slice(first, all.findLastIndex(Boolean) + 1);
  return { count: sum(counts), fromMs: series.fromMs + first * windowMs, windowMs, counts };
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
  const usual = usualRate(series, fault.atMs, untilMs);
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
  return addedCounts(series, [fault], { first, end, usual, k });
}
