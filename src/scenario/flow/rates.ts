import { sum } from "d3-array";
import type { STEPS } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { lowestRps, peakRps } from "../checks/traffic.ts";
import { curvesOf, customTraffic } from "../parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../scenario.ts";
import { accessTimeOf, hasOnlyCustomRequests } from "../steps.ts";
import type { WorkStep } from "./operations.ts";
import { meanMs, timesNeeded } from "./times.ts";

/** Rates at which steps and requests begin [1/s]: at the peak of all traffic, or the lowest rates in a period. */
interface StartRates {
  /** The built-in steps. Packets are won at their release rate, and each shared packet causes grabs of its group. */
  readonly steps: Readonly<Record<(typeof STEPS)[number], number>>;
  /** The scenario's requests, including requests that follow other requests. */
  readonly requests: ReadonlyMap<string, number>;
}

/** @param succeededShare the share of a request's users who go on to the requests that follow it */
export function begunIn(
  scenario: Scenario,
  during: Span | undefined,
  succeededShare: (request: string) => number = () => 1,
): StartRates {
  const { traffic, requests = {}, packets, access } = scenario;
  const rateOf = (curve: TrafficCurve, admit = 1, answerMs?: number): number =>
    (traffic.load ?? 1) *
    (during === undefined ? peakRps(curve, answerMs) : lowestRps(curve, during) * admit * access.admit);
  // Clients who wait for their answers never hold more places than there are clients.
  const answerMs = (name: string, does: readonly WorkStep[]): number =>
    meanMs(accessTimeOf(name, scenario)) + timesNeeded(scenario, meanMs).ofWork(does);

  const begun = new Map<string, number>();
  const add = (name: string, rateRps: number): void => {
    begun.set(name, (begun.get(name) ?? 0) + rateRps);
    for (const next of requests[name]?.then ?? [])
      add(next.request, rateRps * succeededShare(name) * next.share);
  };
  for (const [name, { admit, does }] of Object.entries(requests)) {
    const curve = customTraffic(traffic, name);
    if (curve === undefined) continue;
    add(name, rateOf(curve, admit, curve.closed && answerMs(name, does as readonly WorkStep[])));
  }

  const { won, personal, release, group } = packets;
  const shake = rateOf(traffic.shake);
  const send = rateOf(traffic.send);
  const packetsOf = (kind: typeof won, rateRps: number) =>
    kind.shares.map(({ shares, weight }) => ({
      rateRps: rateRps * weight,
      forOthers: Math.max(0, shares - kind.kept),
    }));
  // The lowest rate of wins is 0, because winning depends on chance.
  const wonRps = during === undefined ? Math.min(shake, release.rate) : 0;
  const all = [...packetsOf(won, wonRps), ...packetsOf(personal, send)];
  const share = sum(all, ({ rateRps, forOthers }) => (forOthers > 0 ? rateRps : 0));
  const open = sum(all, ({ rateRps, forOthers }) => rateRps * forOthers);
  const members = Math.min(group.max, meanMs(group.members)) * group.taking;
  return { requests: begun, steps: { shake, send, share, open, grab: Math.max(open, share * members) } };
}

/** Number of requests of all kinds that begin in the busiest second. */
export function begunTogether(scenario: Scenario): number {
  const { traffic, requests = {} } = scenario;
  const curves = curvesOf(traffic);
  if (!hasOnlyCustomRequests(scenario) || curves.some(([, { closed }]) => closed !== undefined)) {
    const begun = begunIn(scenario, undefined);
    return sum([...begun.requests.values(), ...Object.values(begun.steps)]);
  }
  // Peaks at different times do not add up.
  const withFollowers = (name: string, curve: TrafficCurve): TrafficCurve[] => [
    curve,
    ...(requests[name]?.then ?? []).flatMap((next) =>
      withFollowers(next.request, following(curve, next.share, meanMs(next.after))),
    ),
  ];
  const all = curves.flatMap(([name, curve]) => withFollowers(name, curve));
  const together = {
    background: all.flatMap(({ background }) => background),
    rounds: all.flatMap(({ rounds }) => rounds),
    measured: all.flatMap(({ measured = [] }) => measured),
  };
  return (traffic.load ?? 1) * peakRps(together);
}

/** The traffic of a request that a share of the users send some time after another one. */
function following(
  { background, rounds, measured = [] }: TrafficCurve,
  share: number,
  afterMs: number,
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
