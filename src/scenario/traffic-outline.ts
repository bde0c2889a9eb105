/** The rates that a file gives its traffic: at a moment, at the peak, and at the lowest. */
import { bisectLeft, bisectRight, greatestIndex, max, min, sum } from "d3-array";
import { power } from "../kernel/power.ts";
import { curvesOf } from "./parts/traffic.ts";
import type { Scenario, TrafficCurve } from "./scenario.ts";
import { meanMs } from "./services/times.ts";

/** A period of traffic: a steady rate or a round. */
interface Stretch {
  fromMs: number;
  toMs: number;
  rateAt(atMs: number): number;
}

/** @param answerMs shortest response time of closed clients */
export function peakRps(curve: TrafficCurve, answerMs = ANSWER_MS): number {
  return (
    outlineOf(curve).peakIn(-Infinity, Infinity) +
    (curve.closed === undefined ? 0 : peakOfClients(curve.closed, answerMs))
  );
}

/** The peak of some curves together in a period, without closed clients [1/s]. */
export const peakRpsIn = (curves: readonly TrafficCurve[], fromMs: number, toMs: number): number =>
  Number(
    outlineOf(...curves)
      .peakIn(fromMs, toMs)
      .toPrecision(9),
  );

/** Gives `Outline.peakIn` for a scenario's curves, by default all, at its `traffic.load`. */
export function peakLoadOf(
  { traffic }: Scenario,
  curves = curvesOf(traffic).map(([, curve]) => curve),
): Outline["peakIn"] {
  const { peakIn } = outlineOf(...curves);
  return (fromMs, toMs) => Number(((traffic.load ?? 1) * peakIn(fromMs, toMs)).toFixed(6));
}

/** The largest factor by which the traffic, or that of one request type, rises between two moments. Measured rates vary, so they count only in total. */
export function trafficGrowth({ traffic }: Scenario, fromMs: number, toMs: number): number {
  const all = curvesOf(traffic).map(([, curve]) => curve);
  const written = all.filter(({ measured }) => measured === undefined).map((curve) => [curve]);
  const factors = [all, ...written].map((curves) => {
    const { peakIn } = outlineOf(...curves);
    return peakIn(toMs, toMs) / peakIn(fromMs, fromMs);
  });
  return Math.max(1, ...factors.filter((factor) => factor > 1));
}

/** The request types that users send after another request. */
export const followingRequests = ({ requests = {} }: Scenario): string[] =>
  Object.values(requests).flatMap(({ then }) => then.map(({ request }) => request));

/** The peak of all curves in a period [1/s], and the traffic whose rate depends on the responses. */
export function offeredLoad(
  scenario: Scenario,
  fromMs: number,
  toMs: number,
): { peakRps: number; clients: number; hasFollowing?: true } {
  const { traffic } = scenario;
  return {
    peakRps: peakLoadOf(scenario)(fromMs, toMs),
    clients: Math.round((traffic.load ?? 1) * sum(curvesOf(traffic), ([, { closed }]) => closed?.clients)),
    ...(followingRequests(scenario).length > 0 && { hasFollowing: true }),
  };
}

/** The sum of some curves, without closed clients. */
interface Outline {
  /** The times at which it bends or jumps. Between two corners the rate is never higher than at both. */
  corners: number[];
  /** At a jump, the higher rate [1/s]. */
  rateAt(atMs: number): number;
  /** The highest rate in [fromMs, toMs); for an empty period, the rate from `fromMs` on [1/s]. */
  peakIn(fromMs: number, toMs: number): number;
}

export function outlineOf(...curves: Pick<TrafficCurve, "background" | "rounds" | "measured">[]): Outline {
  const background = curves.flatMap((curve) => curve.background);
  const rounds = curves.flatMap((curve) => curve.rounds);
  const levels = levelsOf(curves.flatMap(({ measured = [] }) => measured));
  const stretches: Stretch[] = [
    ...background.map(({ from, to, rate }) => ({ fromMs: from, toMs: to, rateAt: () => rate })),
    ...rounds.map(({ at, frames }) => ({
      fromMs: at + (frames[0]?.after ?? 0),
      toMs: at + (frames.at(-1)?.after ?? 0),
      rateAt: (atMs: number) => roundRateAt(frames, atMs - at),
    })),
  ];
  const corners = [
    ...background.flatMap(({ from, to }) => [from, to]),
    ...rounds.flatMap(({ at, frames }) => frames.map(({ after }) => at + after)),
    ...levels.atMs,
  ];
  const rateBefore = (atMs: number) =>
    sum(stretches, ({ fromMs, toMs, rateAt }) => (fromMs < atMs && atMs <= toMs ? rateAt(atMs) : 0)) +
    (levels.rate[bisectLeft(levels.atMs, atMs) - 1] ?? 0);
  const rateFrom = (atMs: number) =>
    sum(stretches, ({ fromMs, toMs, rateAt }) => (fromMs <= atMs && atMs < toMs ? rateAt(atMs) : 0)) +
    (levels.rate[bisectRight(levels.atMs, atMs) - 1] ?? 0);
  const rateAt = (atMs: number) => Math.max(rateBefore(atMs), rateFrom(atMs));
  const peakIn = (fromMs: number, toMs: number) =>
    Math.max(
      rateFrom(fromMs),
      max(corners, (ms) => (fromMs < ms && ms < toMs ? rateAt(ms) : 0)) ?? 0,
      fromMs < toMs ? rateBefore(toMs) : 0,
    );
  return { corners, rateAt, peakIn };
}

/** Assumed shortest response time, for clients that send their next request without a pause [ms]. */
const ANSWER_MS = 10;

/** Highest rate of clients that wait for each answer [1/s]. */
const peakOfClients = ({ clients, think }: NonNullable<TrafficCurve["closed"]>, answerMs: number): number =>
  (1000 * clients) / (answerMs + meanMs(think));

/**
 * The lowest rate of all regions in a period [1/s]. It leaves out rounds, which are short peaks, and rates measured in a single
 * region.
 */
export function lowestRps(
  { background, measured = [] }: TrafficCurve,
  { fromMs, toMs }: { fromMs: number; toMs: number },
): number {
  const everywhere = measured.filter(({ region }) => region === undefined);
  const { atMs, rate } = levelsOf([...background, ...everywhere]);
  const changes = atMs.filter((ms) => fromMs < ms && ms < toMs);
  return min([fromMs, ...changes], (ms) => rate[bisectRight(atMs, ms) - 1] ?? 0) ?? 0;
}

export type MeasuredTraffic = NonNullable<TrafficCurve["measured"]>;

/** The number of requests measured, and the peak rate with its time [ms from the start]. */
export function measuredSize(measured: MeasuredTraffic): {
  requests: number;
  peakRps: number;
  peakAtMs: number;
} {
  const { atMs, rate } = levelsOf(measured);
  const highest = greatestIndex(rate) ?? 0;
  return {
    requests: sum(measured, ({ from, to, rate }) => (rate * (to - from)) / 1000),
    peakRps: rate[highest] ?? 0,
    peakAtMs: atMs[highest] ?? 0,
  };
}

/** The sum of measured rates: a rate from each moment on at which it changes. */
function levelsOf(measured: MeasuredTraffic): { atMs: number[]; rate: number[] } {
  const changes = measured
    .flatMap(({ from, to, rate }) => [
      { atMs: from, by: rate },
      { atMs: to, by: -rate },
    ])
    .sort((a, b) => a.atMs - b.atMs);
  let rate = 0;
  return {
    atMs: changes.map(({ atMs }) => atMs),
    rate: changes.map(({ by }) => {
      rate += by;
      return rate;
    }),
  };
}

/** The rate of a round some time after its start [1/s]. */
export function roundRateAt(frames: TrafficCurve["rounds"][number]["frames"], afterMs: number): number {
  const next = frames.findIndex(({ after }) => after >= afterMs);
  const to = frames[next];
  if (to === undefined) return 0;
  if (to.after === afterMs) return to.rate;
  const from = frames[next - 1];
  if (from === undefined) return 0;
  const progress = (afterMs - from.after) / (to.after - from.after);
  return to.approach === "exponential"
    ? from.rate * power(to.rate / from.rate, progress)
    : from.rate + (to.rate - from.rate) * progress;
}
