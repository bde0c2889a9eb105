import type { Scenario, TrafficCurve } from "../../scenario/scenario.ts";
import type { Steps } from "../network/step-function.ts";
import { Curve, type RateFactor } from "../traffic/curve.ts";
import { shakeGaps } from "./clients.ts";

/**
 * The traffic of one kind of request, as a curve of first attempts.
 *
 * @param region includes this region's measured traffic, scaled as if all users behaved like its users; default: the
 * sum of all regions' traffic
 * @param moves factors for the number of users over time
 */
export function trafficCurve(
  scenario: Scenario,
  curve: TrafficCurve,
  region?: Region,
  moves: readonly RateFactor[] = [],
): Curve {
  const { population, traffic } = scenario;
  const { load = 1 } = traffic;
  // Users shake less often when operators make clients pause for longer.
  const paces = shakeGaps(scenario).map(({ atMs, gapMs }) => ({ atMs, factor: population.shakeGap / gapMs }));
  const { background, rounds, measured = [] } = curve;
  const params = {
    backgrounds: background.map(({ from, to, rate }) => ({ fromMs: from, toMs: to, rateRps: load * rate })),
    rounds: rounds.map(({ name, at, frames }) => ({
      name,
      atMs: at,
      frames: frames.map(({ after, rate, approach }) => ({ afterMs: after, rateRps: load * rate, approach })),
    })),
    measured: [...new Set(measured.map((interval) => interval.region))]
      .filter((id) => region === undefined || id === undefined || (id === region.id && region.users > 0))
      .map((id) => {
        const share = region === undefined || id === undefined ? 1 : region.users;
        return measured
          .filter((interval) => interval.region === id)
          .map(({ from, to, rate }) => ({ fromMs: from, toMs: to, rateRps: (load * rate) / share }));
      }),
  };
  return new Curve(params, curve === traffic.shake ? paces : moves);
}

type Region = Pick<Scenario["regions"][number], "id" | "users">;

/** The curve for the users of one region. @param share the share of them that it is for, over time; default: all */
export function curveIn(
  scenario: Scenario,
  curve: TrafficCurve,
  whole: Curve,
  region: Region,
  share?: Steps,
): Curve {
  const hasOwn = curve.measured?.some((interval) => interval.region !== undefined) ?? false;
  const moves =
    share === undefined || share.isConstant
      ? []
      : Array.from(share.values, (factor, i) => ({ atMs: Math.max(-1, share.fromMs[i]), factor }));
  return hasOwn || moves.length > 0
    ? trafficCurve(scenario, curve, hasOwn ? region : undefined, moves)
    : whole;
}
