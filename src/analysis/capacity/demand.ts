import { max, maxIndex, range } from "d3-array";
import type { Demand, DemandCurve } from "../../result/capacity/demand.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import { requestsInBusiestSecond } from "../../scenario/reasoning/flow/rates.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { outlineOf } from "../../scenario/traffic-outline.ts";
import type { Window } from "../execute/task.ts";
import { windowOf } from "../search/base-run.ts";

const POINTS = 180;
/** A spike lasts while the rate is above this share of its peak. */
const SPIKE_MIN = 0.25;
/** A spike gets a curve of its own if it lasts less than this share of the scenario. */
const SHORT = 0.1;

/** The requests of all kinds over time. Requests that follow other requests are added in proportion. */
export function demandOf(
  scenario: Scenario,
  window: Window,
  peakPerSecond = requestsInBusiestSecond(scenario),
): Demand {
  const curves = curvesOf(scenario.traffic).map(([, curve]) => curve);
  const { corners, peakIn } = outlineOf(...curves);
  const factor = peakPerSecond / (peakIn(-Infinity, Infinity) || 1);
  const highestIn = (fromMs: number, toMs: number) => roundFigure(factor * peakIn(fromMs, toMs), "rate");
  const curveIn = (fromMs: number, toMs: number): DemandCurve => {
    const timeOf = (point: number) => fromMs + (point * (toMs - fromMs)) / POINTS;
    return { fromMs, toMs, perSecond: range(POINTS).map((i) => highestIn(timeOf(i), timeOf(i + 1))) };
  };
  // A file may end its runs before its traffic ends.
  const whole = curveIn(0, Math.max(scenario.run.to, max(corners) ?? 0));
  const [from, to] = spikeIn(whole.perSecond);
  const { fromMs, toMs } = windowOf(scenario, window);
  return {
    start: scenario.run.from,
    whole,
    ...(to - from < SHORT && { rush: curveIn(Math.round(from * whole.toMs), Math.round(to * whole.toMs)) }),
    simulated: { fromMs, toMs, peakPerSecond: highestIn(fromMs, toMs) },
  };
}

/** Start and end of the largest spike, as shares of the whole time. */
function spikeIn(rates: readonly number[]): [from: number, to: number] {
  const peak = maxIndex(rates);
  const isCalm = (rate: number) => rate < SPIKE_MIN * (rates[peak] ?? 0);
  const before = rates.findLastIndex((rate, i) => i < peak && isCalm(rate));
  const after = rates.findIndex((rate, i) => i > peak && isCalm(rate));
  return [(before + 1) / rates.length, after < 0 ? 1 : after / rates.length];
}
