import { groups, sum } from "d3-array";
import { slowAnswers } from "../../../findings/run/slow-answers.ts";
import { lateQueues } from "../../../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../../result/derived/unanswered.ts";
import { factorText } from "../../../result/number-text.ts";
import type { Result, Step } from "../../../result/result.ts";
import { stepsOf } from "../../../result/steps.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { roundedCountText } from "../../../result/text/people-text.ts";
import { curvesOf, endOfRound } from "../../../scenario/parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../../scenario/scenario.ts";
import { meanMs, timesNeeded } from "../../../scenario/services/times.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { duration, rate } from "../../../scenario/units/unit.ts";
import { type Suspect, suspectOf } from "./suspects.ts";

/** Traffic that lasts for less than this share of the run is a burst or a job. */
const SHORT_SHARE = 0.5;
/** A request type is rare compared with another that is more than this many times as frequent. */
const RARE_RATIO = 10;
/** This many equal spikes, or more, are one suspect, as those of a timer are. */
const REPEATS_MIN = 3;

/** A piece of a request type's traffic curve: a steady rate (`background`) or a spike (`rounds`). */
interface TrafficPart {
  readonly fromMs: number;
  readonly toMs: number;
  readonly rate: number;
  /** The override that removes it, relative to its curve. */
  readonly path: string;
  /** The name of a spike. A steady rate has none. */
  readonly called?: string;
}

/** The traffic of one request type during a run. */
interface Traffic {
  readonly requestType: string;
  readonly curve: TrafficCurve;
  readonly parts: readonly TrafficPart[];
  /** The usual traffic, which is there when the run begins. */
  readonly usualParts: readonly TrafficPart[];
  /** The parts that begin later. */
  readonly bursts: readonly TrafficPart[];
}

/** Bursts that are one suspect: a single burst, or equal spikes that repeat. */
interface BurstGroup {
  readonly first: TrafficPart;
  readonly members: readonly TrafficPart[];
}

/**
 * The traffic that may have caused a missed budget, each with the overrides that remove it: whole request types, and bursts on top of a type's
 * usual traffic. The usual traffic of core requests is never to blame.
 */
export function trafficUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const curves = curvesWithRequests(scenario, result);
  const suspects: Suspect[] = [];
  for (const [requestType, curve] of curves) {
    const traffic = trafficDuring(result.clock, requestType, curve);
    const removal = withoutTraffic(requestType, curve, traffic.parts);
    const wholeType = suspectOf(`the “${requestType}” requests`, removal);
    const isNonCore = scenario.requests?.[requestType]?.core === false;
    if (isNonCore && curves.length > 1 && removal.length > 0) suspects.push({ ...wholeType, isBurst: false });
    else if (isPassingExtraLoad(traffic, result)) suspects.push({ ...wholeType, isBurst: true });
    suspects.push(...burstSuspects(traffic, scenario, result));
  }
  return suspects;
}

function trafficDuring({ fromMs, toMs }: Result["clock"], requestType: string, curve: TrafficCurve): Traffic {
  const parts = trafficPartsOf(curve).filter((part) => part.fromMs < toMs && part.toMs > fromMs);
  const usualParts = parts.filter((part) => part.fromMs <= fromMs);
  const bursts = parts.filter((part) => part.fromMs > fromMs);
  return { requestType, curve, parts, usualParts, bursts };
}

/** Whether a request type comes only for a while, as bots and campaigns do, and other traffic suffers. */
function isPassingExtraLoad({ requestType, curve, parts, usualParts }: Traffic, result: Result): boolean {
  if (curve.closed !== undefined || usualParts.length > 0 || !areShortAndSteady(parts, result)) return false;
  const startMs = Math.min(...parts.map((part) => part.fromMs));
  return affectsEarlierTraffic(result, requestType, startMs);
}

/** Whether there is traffic, and all of it is steady rates that last a short time. A spike does not count, because it consists of users. */
function areShortAndSteady(parts: readonly TrafficPart[], { clock }: Result): boolean {
  const shortMs = SHORT_SHARE * (clock.toMs - clock.fromMs);
  return parts.length > 0 && parts.every((part) => !isSpike(part) && part.toMs - part.fromMs < shortMs);
}

const isSpike = (part: TrafficPart): boolean => part.called !== undefined;

/** Whether another request type or a queue suffered that was active before `startMs`. Requests are no cause of their own failure. */
function affectsEarlierTraffic(result: Result, requestType: string, startMs: number): boolean {
  const { series, scale } = result;
  const wasActiveBefore = (counts: readonly (number | null)[] = [], windowMs: number) =>
    counts.slice(0, Math.floor((startMs - series.fromMs) / windowMs)).some(Boolean);
  const slowTypes = slowAnswers(result).map(({ step }) => step);
  const isAffected = (type: Step) =>
    unansweredRequests(result, type).value >= REPORTED_MIN * scale.k || slowTypes.includes(type);

  const affectedTypes = stepsOf(result).filter((type) => type !== requestType && isAffected(type));
  if (affectedTypes.some((type) => wasActiveBefore(series.steps[type].offered, series.stepWindowMs)))
    return true;
  return lateQueues(result).some(({ queue }) =>
    wasActiveBefore(series.parts.queues?.[queue]?.publishedRps, series.partWindowMs),
  );
}

/** The bursts that lift a request type above its usual rate. */
function burstSuspects(traffic: Traffic, scenario: Scenario, { clock }: Result): Suspect[] {
  const usualRateAt = (atMs: number) => sum(traffic.usualParts, (part) => (part.toMs > atMs ? part.rate : 0));
  const usualRate = usualRateAt(clock.fromMs);
  if (usualRate === 0) return [];

  const suspects: Suspect[] = [];
  for (const group of groupRepeats(traffic.bursts)) {
    const remainingRate = usualRateAt(group.first.fromMs);
    const factor = (remainingRate + group.first.rate) / usualRate;
    if (factor <= 1) continue;
    // A steady rate may have replaced the usual traffic. Without the burst, that traffic goes on.
    const replacedRate = rate.print(usualRate - remainingRate);
    const overrides = group.members.map(({ path }) =>
      `traffic.${traffic.requestType}.${path}`.replace(/\.rate=.+/, `.rate=${replacedRate}`),
    );
    const name = burstName(group, factor, traffic, scenario, clock.toMs);
    suspects.push({ ...suspectOf(name, overrides), isBurst: true });
  }
  return suspects;
}

function groupRepeats(bursts: readonly TrafficPart[]): BurstGroup[] {
  // A steady rate is its own key, so it is equal to no other part.
  const shapeOf = (part: TrafficPart) => (isSpike(part) ? `${part.rate} ${part.toMs - part.fromMs}` : part);
  return groups(bursts, shapeOf).flatMap(([, members]) => {
    if (members.length >= REPEATS_MIN) return [{ first: members[0] as TrafficPart, members }];
    return members.map((burst) => ({ first: burst, members: [burst] }));
  });
}

/** "the spike to 3 times the usual “browse” traffic (starting at 12:00)" */
function burstName(
  { first, members }: BurstGroup,
  factor: number,
  { requestType, bursts }: Traffic,
  { run }: Scenario,
  runEndMs: number,
): string {
  const times = factor < 100 ? factorText(factor, 2) : roundedCountText(factor);
  const height = `${times} times the usual “${requestType}” traffic`;
  if (members.length > 1) return `the ${members.length} spikes to ${height}`;

  const label = isSpike(first) ? `“${first.called}”` : `starting at ${timeOfDay(run.from, first.fromMs)}`;
  const followsHigherBurst = bursts.some((other) => other.toMs === first.fromMs && other.rate >= first.rate);
  if (followsHigherBurst) return `the period with ${height} (${label})`;
  if (first.toMs < runEndMs) return `the spike to ${height} (${label})`;
  return `the rise to ${height} (${label})`;
}

/** Rare request types whose work takes longer than a missed latency budget of frequent ones allows. The frequent ones may have waited for the same core. */
export function longRequestsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { totals } = result;
  const latencyMisses = slowAnswers(result);
  const { ofWork: meanMsOf } = timesNeeded(scenario, meanMs);
  const holdsUpOthers = (requestType: string) => {
    const workMs = meanMsOf(scenario.requests?.[requestType]?.does ?? []);
    const count = totals[requestType]?.offered ?? 0;
    return latencyMisses.some(
      ({ step, limitMs }) => workMs > limitMs.value && totals[step].offered > RARE_RATIO * count,
    );
  };
  return curvesWithRequests(scenario, result)
    .filter(([requestType]) => holdsUpOthers(requestType))
    .map(([requestType, curve]) =>
      suspectOf(`the “${requestType}” requests`, withoutTraffic(requestType, curve)),
    );
}

/** Jobs: non-core request types that come only for a short time, and could run at another time. */
export function jobsIn(
  scenario: Scenario,
  result: Result,
): { readonly name: string; readonly parts: readonly TrafficPart[] }[] {
  return curvesWithRequests(scenario, result)
    .map(([name, curve]) => ({ name, parts: trafficPartsOf(curve) }))
    .filter(
      ({ name, parts }) => scenario.requests?.[name]?.core === false && areShortAndSteady(parts, result),
    );
}

/** Overrides that remove the traffic of all request types but one. */
export const withOnlyTraffic = ({ traffic }: Scenario, keptType: string): string[] =>
  curvesOf(traffic)
    .filter(([requestType]) => requestType !== keptType)
    .flatMap(([requestType, curve]) => withoutTraffic(requestType, curve));

/** Overrides that remove these parts of a request type's traffic, and its closed clients. */
function withoutTraffic(
  requestType: string,
  curve: TrafficCurve,
  parts: readonly TrafficPart[] = trafficPartsOf(curve),
): string[] {
  const overrides = parts.map(({ path }) => `traffic.${requestType}.${path}`);
  if (curve.closed !== undefined) overrides.push(`traffic.${requestType}.closed=null`);
  return overrides;
}

/** The curves of the request types that occurred in the run. Empty if the scenario has built-in request types. */
function curvesWithRequests(scenario: Scenario, { totals }: Result) {
  if (!hasOnlyCustomRequests(scenario)) return [];
  return curvesOf(scenario.traffic).filter(([requestType]) => (totals[requestType]?.offered ?? 0) > 0);
}

export function trafficPartsOf({ background, rounds }: TrafficCurve): TrafficPart[] {
  const steadyRates = background.map(({ from, to, rate }, i) => ({
    fromMs: from,
    toMs: to,
    rate,
    path: `background.${i}.rate=0/s`,
  }));
  const spikes = rounds.map(({ name, at, frames }, i) => {
    // Budgets may cover the period of a spike, so a removed spike keeps its length.
    const length = duration.print(endOfRound({ at: 0, frames }));
    return {
      fromMs: at,
      toMs: endOfRound({ at, frames }),
      called: name,
      rate: Math.max(...frames.map(({ rate }) => rate)),
      path: `rounds.${i}.frames=[{after: 0s, rate: 0/s}, {after: ${length}, rate: 0/s}]`,
    };
  });
  return [...steadyRates, ...spikes];
}
