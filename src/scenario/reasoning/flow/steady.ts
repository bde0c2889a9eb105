import { pairs, sort, sum } from "d3-array";
import type { Span } from "../../../result/span.ts";
import { curvesOf } from "../../parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../scenario.ts";
import { outlineOf } from "../../traffic-outline.ts";

/** The mean rate of a curve in a period [1/s]. It is a little too low where the rate changes exponentially. */
function meanRps(curve: TrafficCurve, { fromMs, toMs }: Span): number {
  const { corners, rateAt } = outlineOf(curve);
  const times = [fromMs, ...sort(corners.filter((atMs) => fromMs < atMs && atMs < toMs)), toMs];
  return sum(pairs(times), ([from, to]) => rateAt((from + to) / 2) * ((to - from) / (toMs - fromMs)));
}

/** A scenario whose traffic always has the mean rates of a period. It releases packets only if that period does. */
export function withSteadyTraffic(scenario: Scenario, period: Span): Scenario {
  const { traffic, run, packets } = scenario;
  const curves = curvesOf(traffic).map(([name, curve]) => {
    const background = [{ from: 0, to: run.to, rate: meanRps(curve, period) }];
    return [name, { ...curve, background, rounds: [], measured: [] }];
  });
  const { release } = packets;
  const hasRound = meanRps({ ...traffic.shake, background: [], measured: [] }, period) > 0;
  const rate = hasRound || release.during === "always" ? release.rate : (0 as typeof release.rate);
  return {
    ...scenario,
    traffic: { ...traffic, ...Object.fromEntries(curves) },
    packets: { ...packets, release: { ...release, rate } },
  };
}
