import type { Overrides } from "../../result/override-path.ts";
import { curvesOf, endOfRound, type TrafficCurve } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { flowText } from "../../scenario/text/flow-text.ts";
import { peakLoadOf, peakRpsIn, roundRateAt } from "../../scenario/traffic-outline.ts";
import { rate } from "../../scenario/units/unit.ts";
import { type Runs, secondsText } from "./runs.ts";

export type Round = TrafficCurve["rounds"][number];

/** The rate of a round at a moment [1/s]. */
export const rateIn = ({ at, frames }: Round, ms: number): number => roundRateAt(frames, ms - at);

/** First attempts a second at a moment, without those of clients that wait for their answers. */
export const rateAt = (scenario: Scenario, ms: number): number => peakRateOf(scenario, ms, ms);

/** The highest rate in a period [1/s]. */
export const peakRateOf = (scenario: Scenario, fromMs: number, toMs: number): number =>
  peakLoadOf(scenario)(fromMs, toMs);

/** The scenario's own run, made longer with the traffic of its end. */
export function goingOn(scenario: Scenario, endMs: number, toMs: number): Scenario {
  const changed = structuredClone(scenario);
  for (const [, curve] of curvesOf(changed.traffic)) {
    const rate = peakRpsIn([curve], endMs - 1, endMs - 1);
    const until = <Of extends { from: number; to: number }>(all: readonly Of[]) =>
      all.filter(({ from }) => from < endMs).map((part) => ({ ...part, to: Math.min(part.to, endMs) }));
    curve.background = [...until(curve.background), ...(rate > 0 ? [{ from: endMs, to: toMs, rate }] : [])];
    if (curve.measured !== undefined) curve.measured = until(curve.measured);
    curve.rounds = curve.rounds.filter(({ at }) => at < endMs).map((round) => cutRound(round, endMs));
  }
  return { ...changed, budgets: [] };
}

function cutRound(round: Round, endMs: number): Round {
  if (endOfRound(round) <= endMs) return round;
  const next = round.frames.find(({ after }) => round.at + after >= endMs);
  const last = { ...next, after: endMs - round.at, rate: rateIn(round, endMs) };
  return { ...round, frames: [...round.frames.filter(({ after }) => after < last.after), last] } as Round;
}

/** Makes a short run longer. Traffic that ends with the run goes on at its last rate. */
export function lastingUntil(runs: Pick<Runs, "scenarioAt">, toMs: number): Overrides {
  const short = runs.scenarioAt([]) as Scenario;
  const endMs = short.run.to;
  if (toMs <= endMs) return [];
  const longer = `run.to=${secondsText(toMs)}`;
  const scenario = runs.scenarioAt([longer]) as Scenario;
  const shortCurves = new Map(curvesOf(short.traffic));
  const traffic = curvesOf(scenario.traffic).flatMap(([name, { background, measured = [], rounds }]) => {
    // A rate without `to` has grown with the run already.
    const fixed = background.filter(({ to }, i) => to === shortCurves.get(name)?.background[i]?.to);
    const ends = [...fixed, ...measured].map(({ to }) => to).concat(rounds.map(endOfRound));
    const lastMs = ends.reduce((last, ms) => Math.max(last, ms), 0);
    if (lastMs < endMs || lastMs >= toMs) return [];
    const key = `traffic.${name}.background`;
    if (measured.length + rounds.length === 0)
      return background.flatMap(({ to }, i) => (to === lastMs ? `${key}.${i}.to=${secondsText(toMs)}` : []));
    const held = new Map(curvesOf(goingOn(scenario, lastMs, toMs).traffic)).get(name)?.background ?? [];
    const levels = held.map((level) => ({
      from: secondsText(Math.max(0, level.from)),
      to: secondsText(level.to),
      rate: rate.print(Number(level.rate.toFixed(6))),
    }));
    return `${key}=${flowText(levels.filter((_, i) => (held[i]?.to ?? 0) > 0))}`;
  });
  return [longer, ...traffic];
}
