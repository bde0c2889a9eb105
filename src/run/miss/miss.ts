import { range } from "d3-array";
import { isMemberNamed, memberName, ownerOf } from "../../result/component-id.ts";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import type { Goal, Incident, Result } from "../../result/result.ts";
import type { Miss, MissCurve, MissPeriod } from "../../result/schema/miss.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { queueReachOf, reachTestOf } from "../fault-reach.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { badRequestsOf } from "./bad-requests.ts";
import { curveOf, type MissedLimit } from "./curve.ts";
import { worstPartOf } from "./levels.ts";

/** A fault that ended this shortly before a period belongs to it [ms]. */
const JUST_MS = 10_000;
const PERIODS_MAX = 2;

/**
 * What a run shows about a goal whose figure is worse than its limit; undefined for other goals, and if there is nothing to show. A goal that
 * one run leaves undecided gets it, too, because other seeds may decide it.
 */
export function missOf(budget: Budget, figure: Figure, goal: Goal, run: ObservedRun): Miss | undefined {
  const limit = missedLimit(figure, goal);
  if (limit === undefined) return undefined;
  const missed: MissedLimit = { budget, figure, limit };
  const curve = curveOf(missed, run);
  const found = badRequestsOf(missed, run) ?? periodsOfCurve(missed, curve, run);
  const reaches = reachTestOf(run.world.params.scenario, run.result);
  const isInReach = (period: Omit<MissPeriod, "faults">) =>
    delaysLaggingSet(missed, period, run) ?? ((fault: Incident) => reaches(fault, budget));
  const periods = found
    .map((period) => ({ ...period, faults: faultsIn(run.result, period.when ?? figure, isInReach(period)) }))
    .filter(({ when, faults }) => when !== undefined || faults.length > 0);
  return curve === undefined && periods.length === 0 ? undefined : { ...(curve && { curve }), periods };
}

/** For a budget on the lag of a queue in sets: whether a fault can have delayed a set that was beyond the limit in a period. */
function delaysLaggingSet(
  { budget, limit }: MissedLimit,
  { when, behind }: Omit<MissPeriod, "faults">,
  { world, result }: ObservedRun,
): ((fault: Incident) => boolean) | undefined {
  if (!isOn(budget, "message age", "peak") || when === undefined || behind === undefined) return undefined;
  const { fromMs, partWindowMs, parts } = result.series;
  const span = [
    Math.floor((when.fromMs - fromMs) / partWindowMs),
    Math.ceil((when.toMs - fromMs) / partWindowMs),
  ];
  const queue = memberName(behind.part);
  const sets = Object.entries(parts.queues ?? {}).flatMap(([id, { peakAgeMs = [] }]) =>
    isMemberNamed(id, queue) && peakAgeMs.slice(...span).some((ms) => (ms ?? 0) > limit) ? ownerOf(id) : [],
  );
  const reaches = queueReachOf(world, result)(queue);
  return sets.length === 0 ? undefined : (fault) => sets.some((set) => reaches(fault, set));
}

/** A budget that expects a failure is not explained by bad requests or full parts. */
function missedLimit({ better }: Figure, { value, max, min }: Goal): number | undefined {
  if (value === null) return undefined;
  if (better === "less") return max !== null && value > max ? max : undefined;
  return min !== null && value < min ? min : undefined;
}

/** The times in which a curve is beyond its limit, each with its worst part. Without such a time, the budget's whole period counts. */
function periodsOfCurve(
  missed: MissedLimit,
  curve: MissCurve | undefined,
  run: ObservedRun,
): Omit<MissPeriod, "faults">[] {
  const spans = curve === undefined ? [] : spansBeyond(curve, missed.figure.toMs);
  const first = spans[0];
  const last = spans.at(-1);
  if (first === undefined || last === undefined) return [{}];
  const times =
    spans.length > PERIODS_MAX
      ? [{ fromMs: first.fromMs, toMs: last.toMs, isOnAndOff: true as const }]
      : spans;
  return times.map((when) => ({ when, ...worstPartOf(missed, when, run) }));
}

function spansBeyond({ values, better, limit, fromMs, windowMs }: MissCurve, endMs: number): Span[] {
  const isBeyond = (value: number | null = null) =>
    value !== null && (better === "less" ? value > limit : value < limit);
  return mergedSpans(
    range(values.length)
      .filter((w) => isBeyond(values[w]))
      .map((w) => ({ fromMs: fromMs + w * windowMs, toMs: Math.min(endMs, fromMs + (w + 1) * windowMs) })),
  );
}

function faultsIn(
  result: Result,
  { fromMs, toMs }: Span,
  isInReach: (incident: Incident) => boolean,
): number[] {
  return (result.incidents ?? []).flatMap((incident, place) => {
    const endMs = endMsOf(result, incident) ?? Number.POSITIVE_INFINITY;
    return incident.atMs < toMs && endMs >= fromMs - JUST_MS && isInReach(incident) ? place : [];
  });
}
