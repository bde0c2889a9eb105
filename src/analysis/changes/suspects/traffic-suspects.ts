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
import { meanMs, timesNeeded } from "../../../scenario/flow/times.ts";
import { curvesOf, endOfRound } from "../../../scenario/parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { duration, rate } from "../../../scenario/units/unit.ts";
import { type Suspect, suspectOf } from "./suspects.ts";

/** Traffic during a smaller share of the run is a burst or a job. */
const SHORT = 0.5;

/** Traffic as suspects: bursts, kinds of requests that come only for a while, and kinds that the system does not exist for. Other users are never to blame. */
export function trafficUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { clock, totals } = result;
  const { run, requests = {} } = scenario;
  const { fromMs, toMs } = clock;
  const curves = curvesSeen(scenario, totals);
  return curves.flatMap(([name, curve]) => {
    const parts = trafficPartsOf(curve).filter((part) => part.fromMs < toMs && part.toMs > fromMs);
    const isUsual = (part: TrafficPart) => part.fromMs <= fromMs;
    const usualAt = (atMs: number) =>
      sum(parts, (part) => (isUsual(part) && part.toMs > atMs ? part.rate : 0));
    const usual = usualAt(fromMs);
    const pathsOf = ({ path }: TrafficPart) => `traffic.${name}.${path}`;
    const all = withoutTraffic(name, curve, parts);
    const isAside = requests[name]?.core === false && curves.length > 1 && all.length > 0;
    // Bots and campaigns come for a while, beside the usual traffic. A round is a spike of users.
    const isExtra =
      parts.length > 0 &&
      curve.closed === undefined &&
      !parts.some((part) => isUsual(part) || part.called !== undefined || isLongIn(clock)(part)) &&
      affectsEarlierTraffic(result, name, Math.min(...parts.map((part) => part.fromMs)));
    const bursts = usual === 0 ? [] : parts.filter((part) => !isUsual(part));
    return [
      ...(isAside || isExtra ? [{ ...suspectOf(`the “${name}” requests`, all), isBurst: !isAside }] : []),
      ...withRepeats(bursts).flatMap(([part, ...repeats]) => {
        const which =
          part.called === undefined ? `starting at ${timeOfDay(run.from, part.fromMs)}` : `“${part.called}”`;
        const below = usualAt(part.fromMs);
        const factor = (below + part.rate) / usual;
        if (factor <= 1) return [];
        const times = factor < 100 ? factorText(factor, 2) : roundedCountText(factor);
        const isHighBefore = bursts.some((other) => other.toMs === part.fromMs && other.rate >= part.rate);
        const height = `${times} times the usual “${name}” traffic`;
        const burst =
          repeats.length > 0
            ? `the ${1 + repeats.length} spikes to ${height}`
            : `the ${isHighBefore ? "period with" : part.toMs < toMs ? "spike to" : "rise to"} ${height} (${which})`;
        // Without a step that replaces the usual traffic, that traffic goes on.
        const without = [part, ...repeats].map((one) =>
          pathsOf(one).replace(/\.rate=.+/, `.rate=${rate.print(usual - below)}`),
        );
        return { ...suspectOf(burst, without), isBurst: true };
      }),
    ];
  });
}

/** Whether requests or messages suffered of a kind that was there before these requests began. Requests are no cause of their own failure. */
function affectsEarlierTraffic(result: Result, name: string, sinceMs: number): boolean {
  const { series, scale } = result;
  const beganBefore = (counts: readonly (number | null)[] = [], windowMs: number) =>
    counts.slice(0, Math.floor((sinceMs - series.fromMs) / windowMs)).some(Boolean);
  const slowSteps = slowAnswers(result).map(({ step }) => step);
  const isAffected = (step: Step) =>
    unansweredRequests(result, step).value >= REPORTED_MIN * scale.k || slowSteps.includes(step);
  return (
    stepsOf(result).some(
      (step) =>
        step !== name && isAffected(step) && beganBefore(series.steps[step].offered, series.stepWindowMs),
    ) ||
    lateQueues(result).some(({ queue }) =>
      beganBefore(series.parts.queues?.[queue]?.publishedRps, series.partWindowMs),
    )
  );
}

/** A kind of requests may hold up another one that is this many times as frequent. */
const RARE = 10;

/** Rare requests that usually take longer than a missed goal on the latency of frequent ones allows. These may have waited for the same core. */
export function longRequestsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { totals } = result;
  const slow = slowAnswers(result);
  const { ofWork } = timesNeeded(scenario, meanMs);
  return curvesSeen(scenario, totals).flatMap(([name, curve]) => {
    const workMs = ofWork(scenario.requests?.[name]?.does ?? []);
    const isInTheWay = slow.some(
      ({ step, limitMs }) =>
        workMs > limitMs.value && totals[step].offered > RARE * (totals[name]?.offered ?? 0),
    );
    return isInTheWay ? suspectOf(`the “${name}” requests`, withoutTraffic(name, curve)) : [];
  });
}

/** From this number on, equal rounds are one suspect, as the rounds of a timer are. */
const REPEATS_MIN = 3;

function withRepeats(bursts: readonly TrafficPart[]): [TrafficPart, ...TrafficPart[]][] {
  const equal = groups(bursts, (part) =>
    part.called === undefined ? part : `${part.rate} ${part.toMs - part.fromMs}`,
  );
  return equal.flatMap(([, parts]) =>
    parts.length < REPEATS_MIN
      ? parts.map((part): [TrafficPart] => [part])
      : [parts as [TrafficPart, ...TrafficPart[]]],
  );
}

/** Non-core requests during a short time only, which could run at another time. A round is a spike of users. */
export function jobsIn(
  scenario: Scenario,
  { clock, totals }: Result,
): { readonly name: string; readonly parts: readonly TrafficPart[] }[] {
  return curvesSeen(scenario, totals).flatMap(([name, curve]) => {
    const parts = trafficPartsOf(curve);
    const isJob =
      scenario.requests?.[name]?.core === false &&
      parts.length > 0 &&
      !parts.some((part) => part.called !== undefined || isLongIn(clock)(part));
    return isJob ? [{ name, parts }] : [];
  });
}

/** Overrides that leave only one kind of requests. */
export const withOnlyTraffic = ({ traffic }: Scenario, kept: string): string[] =>
  curvesOf(traffic).flatMap(([name, curve]) => (name === kept ? [] : withoutTraffic(name, curve)));

const withoutTraffic = (name: string, curve: TrafficCurve, parts = trafficPartsOf(curve)): string[] => [
  ...parts.map(({ path }) => `traffic.${name}.${path}`),
  ...(curve.closed === undefined ? [] : [`traffic.${name}.closed=null`]),
];

const curvesSeen = (scenario: Scenario, totals: Result["totals"]) =>
  hasOnlyCustomRequests(scenario)
    ? curvesOf(scenario.traffic).filter(([name]) => (totals[name]?.offered ?? 0) > 0)
    : [];

const isLongIn =
  ({ fromMs, toMs }: Result["clock"]) =>
  (part: TrafficPart): boolean =>
    part.toMs - part.fromMs >= SHORT * (toMs - fromMs);

/** A steady rate or a round of a request's traffic. */
interface TrafficPart {
  readonly fromMs: number;
  readonly toMs: number;
  readonly rate: number;
  /** The override that removes it, below its curve. */
  readonly path: string;
  readonly called?: string;
}

export const trafficPartsOf = ({ background, rounds }: TrafficCurve): TrafficPart[] => [
  ...background.map(({ from, to, rate }, i) => ({
    fromMs: from,
    toMs: to,
    rate,
    path: `background.${i}.rate=0/s`,
  })),
  ...rounds.map(({ name, at, frames }, i) => ({
    fromMs: at,
    toMs: endOfRound({ at, frames }),
    called: name,
    rate: Math.max(...frames.map(({ rate }) => rate)),
    // Budgets may cover the period of a spike, so it keeps its length.
    path: `rounds.${i}.frames=[{after: 0s, rate: 0/s}, {after: ${duration.print(endOfRound({ at: 0, frames }))}, rate: 0/s}]`,
  })),
];
