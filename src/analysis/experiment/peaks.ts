import { greatest, max, mean, range, sort, sum } from "d3-array";
import type { Span } from "../../result/span.ts";
import { curvesOf, type TrafficCurve } from "../../scenario/parts/traffic.ts";
import { allSets } from "../../scenario/places/sets.ts";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import { primariesTakenBy } from "../../scenario/reasoning/failures/primaries.ts";
import { isAmong, reachOfSteps } from "../../scenario/reasoning/failures/reach.ts";
import { writeCurves } from "../../scenario/reasoning/flow/write-curves.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { outlineOf, peakLoadOf } from "../../scenario/traffic-outline.ts";
import { FAILURE_MS, PART_WINDOW_MS } from "../../scenario/windows.ts";
import { JUDGED_MS, timingOf } from "./timing.ts";

/** A system starts empty, and needs this time to fill [ms]. */
const LEAD_MS = 30_000;

/** The first moment, on a grid of 10 s, from which a minute has most requests [ms]. */
export function busiestMs(scenario: Scenario, { fromMs, toMs }: Span): number {
  const firstMs = 1000 * Math.floor(Math.min(fromMs + LEAD_MS, (fromMs + toMs) / 2) / 1000);
  const peakIn = peakLoadOf(scenario);
  const rates = range(firstMs + PART_WINDOW_MS / 2, toMs, PART_WINDOW_MS).map((ms) => peakIn(ms, ms));
  const windows = FAILURE_MS / PART_WINDOW_MS;
  let best = { start: 0, requests: 0 };
  for (let start = 0; start + windows <= rates.length; start++) {
    const requests = sum(rates.slice(start, start + windows));
    if (requests > 1.001 * best.requests) best = { start, requests };
  }
  return firstMs + best.start * PART_WINDOW_MS;
}

/** Maximum number of moments at which the traffic is read. */
const MOMENTS_MAX = 2000;
/** Traffic at or above this share of the highest rate counts as the peak. */
const TOP = 0.999;
/** Traffic at or above this share of the highest rate counts as the spike around the peak. */
const SPIKE = 0.8;

/** The first period in which the traffic is at its highest. */
export interface Peak extends Span {
  readonly perSecond: number;
  /** The period around it in which the traffic is nearly as high. */
  readonly spike: Span;
}

export function peakOf(scenario: Scenario, { fromMs, toMs }: Span): Peak {
  const stepMs = 1000 * Math.ceil((toMs - fromMs) / 1000 / MOMENTS_MAX);
  const peakIn = peakLoadOf(scenario);
  const rates = range(fromMs, toMs, stepMs).map((ms) => peakIn(ms, ms + stepMs - 1));
  const perSecond = max(rates) ?? 0;
  const top = rates.findIndex((rate) => rate >= TOP * perSecond);
  const above = (share: number): Span => {
    const before = rates.findLastIndex((rate, i) => i < top && rate < share * perSecond);
    const after = rates.findIndex((rate, i) => i > top && rate < share * perSecond);
    return { fromMs: fromMs + (before + 1) * stepMs, toMs: after < 0 ? toMs : fromMs + after * stepMs };
  };
  return { ...above(TOP), perSecond, spike: above(SPIKE) };
}

/** A window covers the peak of a kind of request if it has this share of the peak's requests. */
const COVERED = 0.8;
/** The peak of all traffic decides a system's limit, so a window has to cover nearly all of it. */
const ALL_COVERED = 0.99;

/** A brief survey accepts this share of the peak's requests for a run with a repair. Its run without a repair covers the peak. */
const BRIEFLY_COVERED = 0.5;

/** The busiest half minute of some traffic. */
interface JudgedPeak {
  readonly name: string;
  /** The start of the failure whose spare is judged closest to the peak [ms]. */
  readonly atMs: number;
  /** The requests that a spare is judged by if the failure begins then, as a share of those of the peak. */
  coveredFrom(atMs: number): number;
}

function judgedPeak(
  name: string,
  curve: Pick<TrafficCurve, "background" | "rounds" | "measured">,
  { run }: Scenario,
  { fromMs, toMs }: Span,
  withinMs: number,
): JudgedPeak {
  const { corners, rateAt } = outlineOf(curve);
  // The last traffic of a file continues.
  const rateFrom = (startMs: number) =>
    mean(range(startMs + 500, startMs + JUDGED_MS, 1000), (ms) => rateAt(Math.min(ms, run.to - 1))) ?? 0;
  const starts = sort(
    new Set(
      [fromMs, ...corners]
        .flatMap((ms) => [ms - JUDGED_MS, ms - JUDGED_MS / 2, ms, ms + withinMs])
        .map((ms) => Math.max(fromMs, Math.min(ms, toMs - JUDGED_MS))),
    ),
  );
  const peak = max(starts, rateFrom) ?? 0;
  // Of equal windows, the best has traffic while the spare takes over, too.
  const atMs = greatest(
    starts.map((ms) => Math.max(0, 1000 * Math.round((ms - withinMs) / 1000))),
    (ms: number) => rateFrom(ms + withinMs) + rateFrom(ms) / 1000,
  );
  return { name, atMs: atMs ?? 0, coveredFrom: (ms) => (peak === 0 ? 1 : rateFrom(ms + withinMs) / peak) };
}

/** A crash loses the writes that replicas lack. The periods before it stand for a short and a long lag [ms]. */
const LAGS_MS = [1000, 10_000] as const;
/** A crash meets the peak of writes if both periods have this share of the peak's writes. */
const WRITES_COVERED = 0.95;

/** The moment at which a crash loses most writes, and whether a crash at another moment loses nearly as many. */
function peakOfWrites(curves: readonly TrafficCurve[], { fromMs, toMs }: Span) {
  const { corners, rateAt } = outlineOf(...curves);
  const rateBefore = (ms: number, lagMs: number) => mean(range(ms - lagMs + 500, ms, 1000), rateAt) ?? 0;
  const [shortMs, longMs] = LAGS_MS;
  const moments = [fromMs, ...corners]
    .flatMap((ms) => [ms, ms + shortMs, ms + longMs])
    .map((ms) => 1000 * Math.round(Math.max(fromMs + shortMs, Math.min(ms, toMs)) / 1000));
  const atMs =
    greatest(
      sort(new Set(moments)),
      (ms: number) => rateBefore(ms, shortMs) + rateBefore(ms, longMs) / 1000,
    ) ?? toMs;
  return {
    atMs,
    isCoveredAt: (ms: number) =>
      LAGS_MS.every((lagMs) => rateBefore(ms, lagMs) >= WRITES_COVERED * rateBefore(atMs, lagMs)),
  };
}

/** The usual length of brief errors [ms]. */
const BRIEF_MS = 10_000;

/** The start at which a failure causes most brief errors, and the share of the highest rate with which another start begins. */
function peakOfErrors(curves: readonly TrafficCurve[], { fromMs, toMs }: Span) {
  const { corners, rateAt, peakIn } = outlineOf(...curves);
  const rateFrom = (ms: number, forMs: number) => mean(range(ms + 500, ms + forMs, 1000), rateAt) ?? 0;
  const moments = [fromMs, ...corners]
    .flatMap((ms) => [ms - BRIEF_MS, ms])
    .map((ms) => 1000 * Math.round(Math.max(fromMs, Math.min(ms, toMs - 1000)) / 1000));
  const atMs =
    greatest(sort(new Set(moments)), (ms: number) => rateFrom(ms, BRIEF_MS) + rateFrom(ms, 1000) / 1000) ??
    fromMs;
  const peak = peakIn(fromMs, toMs);
  return { atMs, coveredAt: (ms: number) => (peak === 0 ? 1 : peakIn(ms, ms + 999) / peak) };
}

/** The moments at which a failure has to begin, and the traffic whose peak comes too early for any of them. */
export interface Starts {
  readonly starts: number[];
  readonly tooEarly: string[];
}

/** The moments at which a failure with a repair begins [ms]. */
export interface RepairedStarts extends Starts {
  /** Starts at a peak of writes or of traffic. Their spare may be judged after the spike. */
  readonly further: number[];
  /** Those of all starts that are at the peak of the component's requests. There is at least one. */
  readonly atPeak: number[];
}

/** Finds the starts at which failures meet the peaks of a scenario. */
export class Peaks {
  /** The start of the busiest minute [ms]. */
  readonly busiestMs: number;
  private readonly scenario: Scenario;
  private readonly span: Span;
  private readonly reach: ReturnType<typeof reachOfSteps>;
  /** By the time that spares get. */
  private readonly known = new Map<number, { all: JudgedPeak; ofRequests: JudgedPeak[] }>();
  /** By database; undefined stands for the sets. */
  private readonly knownWrites = new Map<string | undefined, ReturnType<typeof peakOfWrites>>();

  constructor(scenario: Scenario, span: Span) {
    this.scenario = scenario;
    this.span = span;
    this.busiestMs = busiestMs(scenario, span);
    this.reach = reachOfSteps(scenario);
  }

  /** The peaks at which a part can fail: those after its set has joined. */
  of({ set }: Failure): Peaks {
    const { scenario, span } = this;
    const fromMs = allSets(scenario).find((one) => one.set === set)?.joinsAtMs ?? 0;
    if (fromMs <= span.fromMs) return this;
    return new Peaks(scenario, { fromMs, toMs: Math.max(span.toMs, fromMs + FAILURE_MS) });
  }

  /**
   * All starts of a failure with a repair, for the gate and the survey. Some come early enough for the spare to meet the peak. Health checks
   * then act before the spike, so one start is at the peak itself.
   *
   * @param shiftMs delays the starts for the spare. The further starts would miss a short spike.
   * @param isBrief leaves out a start if another meets half of its traffic
   */
  withRepair(failure: Failure, shiftMs: number, isBrief: boolean): RepairedStarts {
    const { withinMs } = timingOf(failure, 0, this.scenario.failures?.within);
    const forSpare = this.ofRequests(failure, withinMs, isBrief);
    const starts = forSpare.starts.map((ms) => ms + shiftMs);
    const further = this.ofWrites(failure, starts);
    const peak = peakOfErrors(this.curvesUsing(failure), this.span);
    const shareMin = isBrief ? BRIEFLY_COVERED : COVERED;
    const atPeak = [...starts, ...further].filter((ms) => ms === peak.atMs || peak.coveredAt(ms) >= shareMin);
    if (atPeak.length > 0) return { ...forSpare, starts, further, atPeak };
    return { ...forSpare, starts, further: [...further, peak.atMs], atPeak: [peak.atMs] };
  }

  /**
   * The busiest minute, and the peaks of those of the file's own requests that use the part.
   *
   * @param isBrief of two starts in the same spike, keeps only the busiest minute
   */
  private ofRequests(failure: Failure, withinMs: number, isBrief = false): Starts {
    const found: Starts = { starts: [this.busiestMs], tooEarly: [] };
    for (const { name, atMs, coveredFrom } of this.peaksFor(withinMs).ofRequests) {
      const isCovered = found.starts.some((ms) => coveredFrom(ms) >= COVERED);
      if (isCovered || !isAmong(failure, this.reach.get(name)?.loads)) continue;
      const isSkipped = isBrief && this.isJustBefore(atMs) && coveredFrom(this.busiestMs) >= BRIEFLY_COVERED;
      if (!isSkipped && !found.starts.includes(atMs)) found.starts.push(atMs);
      if (coveredFrom(atMs) < COVERED) found.tooEarly.push(name);
    }
    return found;
  }

  /**
   * As `ofRequests`, and a start that has the spare judged at the peak of all traffic.
   *
   * @param isBrief of two starts in the same spike, keeps only the earlier start, whose failure lasts through the busiest minute
   */
  ofAllTraffic(failure: Failure, withinMs: number, isBrief = false): Starts {
    const { name, atMs, coveredFrom } = this.peaksFor(withinMs).all;
    const { starts, tooEarly } = this.ofRequests(failure, withinMs);
    const isCovered = starts.some((ms) => coveredFrom(ms) >= ALL_COVERED);
    if (!isCovered) starts.push(atMs);
    // The file's own requests have peaks of their own.
    const isEarly = !isCovered && !hasOnlyCustomRequests(this.scenario) && coveredFrom(atMs) < COVERED;
    return {
      starts: isBrief && starts.some((ms) => this.isJustBefore(ms)) ? starts.slice(1) : starts,
      tooEarly: isEarly ? [name] : tooEarly,
    };
  }

  /** The further starts that a failure needs to take each primary at its highest rate of writes. */
  ofWrites(failure: Failure, starts: readonly number[]): number[] {
    const { scenario, span, knownWrites } = this;
    const further: number[] = [];
    for (const name of primariesTakenBy(failure, scenario)) {
      const database = scenario.databases?.[name];
      // Only a failover loses writes.
      if ((database?.replicas.length ?? scenario.sets.storage.replicas - 1) === 0) continue;
      const key = database && name;
      const peak = knownWrites.getOrInsertComputed(key, () => peakOfWrites(writeCurves(scenario, key), span));
      if (![...starts, ...further].some(peak.isCoveredAt)) further.push(peak.atMs);
    }
    return further;
  }

  private curvesUsing(failure: Failure): TrafficCurve[] {
    return curvesOf(this.scenario.traffic).flatMap(([name, curve]) =>
      !this.reach.has(name) || isAmong(failure, this.reach.get(name)?.loads) ? curve : [],
    );
  }

  /** Whether a failure that begins then reaches into the busiest minute. */
  private isJustBefore(atMs: number): boolean {
    return atMs < this.busiestMs && this.busiestMs < atMs + FAILURE_MS;
  }

  private peaksFor(withinMs: number) {
    const { scenario, span, known } = this;
    const curves = curvesOf(scenario.traffic);
    const together = {
      background: curves.flatMap(([, { background }]) => background),
      rounds: curves.flatMap(([, { rounds }]) => rounds),
      measured: curves.flatMap(([, { measured = [] }]) => measured),
    };
    return known.getOrInsertComputed(withinMs, () => ({
      all: judgedPeak("all traffic", together, scenario, span, withinMs),
      ofRequests: curves.flatMap(([name, curve]) =>
        Object.hasOwn(scenario.requests ?? {}, name) ? judgedPeak(name, curve, scenario, span, withinMs) : [],
      ),
    }));
  }
}

/** Why a failure cannot be tested at all of its peaks. */
export const tooEarlyText = ({ tooEarly }: Starts): string | undefined =>
  tooEarly.length === 0
    ? undefined
    : `the peak of ${tooEarly.join(", ")} is over before redundancy can take over; begin the run earlier`;
