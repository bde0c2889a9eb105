import { groups, range, sum } from "d3-array";
import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import type { STEPS } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { curvesOf, customTraffic } from "../../parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import type { WorkStep } from "../../services/operations.ts";
import { meanMs, timesNeeded } from "../../services/times.ts";
import { accessTimeOf, hasOnlyCustomRequests, packetSends } from "../../steps.ts";
import { lowestRps, peakRps, peakRpsIn } from "../../traffic-outline.ts";

/** Rates at which steps and requests begin [1/s]: at the peak of all traffic, or the lowest rates in a period. */
export interface StartRates {
  /** The built-in steps. Packets are won at their release rate, and each shared packet causes grabs of its group. */
  readonly steps: Readonly<Record<(typeof STEPS)[number], number>>;
  /** The shakes that win a packet. */
  readonly wonRps: number;
  /** The scenario's requests, including requests that follow other requests. */
  readonly requests: ReadonlyMap<string, number>;
}

/**
 * The rates at which requests begin: the lowest in the period `during`, or the peak rates without a period.
 *
 * @param succeededShare the share of a request's users who go on to the requests that follow it
 */
export function begunIn(
  scenario: Scenario,
  during: Span | undefined,
  succeededShare: (request: string) => number = () => 1,
): StartRates {
  const shakeRps = rateOf(scenario.traffic.shake, scenario, during);
  const sendRps = rateOf(packetSends(scenario), scenario, during);
  // The lowest rate of wins is 0, because winning depends on chance.
  const packets = packetRates(scenario, shakeRps, sendRps, during === undefined);
  return { ...packets, requests: requestRates(scenario, during, succeededShare) };
}

/** @param responseMs how long each client of a closed loop waits for a response */
function rateOf(
  curve: TrafficCurve,
  scenario: Scenario,
  during: Span | undefined,
  responseMs?: number,
): number {
  const { load = 1 } = scenario.traffic;
  if (during === undefined) return load * peakRps(curve, responseMs);
  return load * (lowestRps(curve, during) * scenario.access.admit);
}

/** Each request type has its own traffic, and the requests that follow other types. */
function requestRates(
  scenario: Scenario,
  during: Span | undefined,
  succeededShare: (request: string) => number,
): Map<string, number> {
  const { traffic, requests = {} } = scenario;
  const rates = new Map<string, number>();
  for (const [name, { does }] of Object.entries(requests)) {
    const curve = customTraffic(traffic, name);
    if (curve === undefined) continue;
    // Clients that wait for each response send only as fast as the responses come.
    const responseMs = curve.closed === undefined ? undefined : meanResponseMs(name, does, scenario);
    rates.set(name, rateOf(curve, scenario, during, responseMs));
  }
  for (const name of inOrderOfUse(scenario)) {
    const { admit = 1, then: followers = [] } = requests[name] ?? {};
    const admittedShare = during === undefined ? 1 : admit;
    const rateRps = (rates.get(name) ?? 0) * admittedShare;
    rates.set(name, rateRps);
    for (const { request, share } of followers)
      rates.set(request, (rates.get(request) ?? 0) + rateRps * succeededShare(name) * share);
  }
  return rates;
}

function meanResponseMs(request: string, work: readonly WorkStep[], scenario: Scenario): number {
  return meanMs(accessTimeOf(request, scenario)) + timesNeeded(scenario, meanMs).ofWork(work);
}

/** Packets are won by shaking, or sent. One with shares for others is shared with a group, whose members grab it and open its shares. */
export function packetRates(
  { packets: { won, personal, release, group } }: Scenario,
  shake: number,
  send: number,
  isReleasing: boolean,
): Omit<StartRates, "requests"> {
  const wonRps = isReleasing ? Math.min(shake, release.rate) : 0;
  const bySize = (kind: typeof won, rateRps: number) =>
    kind.shares.map(({ shares, weight }) => ({
      rateRps: rateRps * weight,
      sharesForOthers: Math.max(0, shares - kind.kept),
    }));
  const packets = [...bySize(won, wonRps), ...bySize(personal, send)];
  const share = sum(packets, ({ rateRps, sharesForOthers }) => (sharesForOthers > 0 ? rateRps : 0));
  const open = sum(packets, ({ rateRps, sharesForOthers }) => rateRps * sharesForOthers);
  const grabbingMembers = Math.min(group.max, meanMs(group.members)) * group.taking;
  return { steps: { shake, send, share, open, grab: Math.max(open, share * grabbingMembers) }, wonRps };
}

/** The request types, each before those that follow it. Following every path instead takes exponential time. */
function inOrderOfUse({ requests = {} }: Scenario): string[] {
  const followers = new Map(
    Object.entries(requests).map(([name, { then }]) => [name, then.map(({ request }) => request)]),
  );
  return traverseCalls(followers.keys(), followers).calledFirst.toReversed();
}

/** Requests that users send some time after a first request, per first request. */
export interface Wave {
  readonly share: number;
  readonly afterMs: number;
}

/** A request and all that follow it. Waves of the same second are merged. */
function wavesOf(first: string, scenario: Scenario, weightOf: (request: string) => number): Wave[] {
  const merged = (waves: readonly Wave[]): Wave[] =>
    groups(waves, ({ afterMs }) => Math.round(afterMs / 1000)).map(([, sameSecond]) => ({
      share: sum(sameSecond, ({ share }) => share),
      afterMs: sameSecond[0]?.afterMs ?? 0,
    }));
  const waves = new Map<string, Wave[]>([[first, [{ share: 1, afterMs: 0 }]]]);
  for (const name of inOrderOfUse(scenario))
    for (const { request, share, after } of scenario.requests?.[name]?.then ?? []) {
      const pauseMs = meanMs(after);
      const later = (waves.get(name) ?? []).map((wave) => ({
        share: wave.share * share,
        afterMs: wave.afterMs + pauseMs,
      }));
      waves.set(request, merged([...(waves.get(request) ?? []), ...later]));
    }
  return merged(
    [...waves].flatMap(([name, ofType]) => {
      const weight = weightOf(name);
      return ofType.map(({ share, afterMs }) => ({ share: weight * share, afterMs }));
    }),
  );
}

/** A pause between two requests is one of this many quantiles. Waves are merged if their times differ by less than this share. */
const PAUSES = { quantiles: 32, resolution: 1 / 16 };

/** The requests of one type that follow each request of another. Unlike `wavesOf`, these waves spread as the users' pauses do. */
export function spreadWavesOf(first: string, last: string, scenario: Scenario): Wave[] {
  const stepOf = ({ afterMs }: Wave) => Math.round(Math.log1p(afterMs / 100) / PAUSES.resolution);
  const merged = (waves: readonly Wave[]): Wave[] =>
    groups(waves, stepOf).map(([, near]) => {
      const share = sum(near, (wave) => wave.share);
      return { share, afterMs: sum(near, (wave) => wave.share * wave.afterMs) / share };
    });
  const waves = new Map<string, Wave[]>([[first, [{ share: 1, afterMs: 0 }]]]);
  for (const name of inOrderOfUse(scenario))
    for (const { request, share, after } of scenario.requests?.[name]?.then ?? []) {
      if (share === 0 || !waves.has(name)) continue;
      const pause = compileDistribution(after);
      const later = range(PAUSES.quantiles).flatMap((i) =>
        (waves.get(name) ?? []).map((wave) => ({
          share: (wave.share * share) / PAUSES.quantiles,
          afterMs: wave.afterMs + pause.quantile((i + 0.5) / PAUSES.quantiles),
        })),
      );
      waves.set(request, merged([...(waves.get(request) ?? []), ...later]));
    }
  return waves.get(last) ?? [];
}

/** The traffic of all request types, including those that follow others, each multiplied by its weight. */
export const weightedCurves = (scenario: Scenario, weightOf: (request: string) => number): TrafficCurve[] =>
  curvesOf(scenario.traffic).flatMap(([name, curve]) =>
    wavesOf(name, scenario, weightOf).map((wave) => following(curve, wave)),
  );

/** Number of requests of all kinds that begin in the busiest second of the traffic, even if the run ends before it. */
export function requestsInBusiestSecond(scenario: Scenario): number {
  const { traffic } = scenario;
  const curves = curvesOf(traffic);
  if (!hasOnlyCustomRequests(scenario) || curves.some(([, { closed }]) => closed !== undefined)) {
    const begun = begunIn(scenario, undefined);
    return sum([...begun.requests.values(), ...Object.values(begun.steps)]);
  }
  // Peaks at different times do not add up.
  const all = weightedCurves(scenario, () => 1);
  return (traffic.load ?? 1) * peakRpsIn(all, Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
}

/** The traffic of a request that a share of the users send some time after another one. */
function following(
  { background, rounds, measured = [] }: TrafficCurve,
  { share, afterMs }: Wave,
): TrafficCurve {
  const later = <Level extends { from: number; to: number; rate: number }>(level: Level): Level => ({
    ...level,
    from: level.from + afterMs,
    to: level.to + afterMs,
    rate: share * level.rate,
  });
  return {
    background: background.map(later),
    measured: measured.map(later),
    rounds: rounds.map((round) => ({
      ...round,
      at: round.at + afterMs,
      frames: round.frames.map((frame) => ({ ...frame, rate: share * frame.rate })),
    })),
  };
}
