import { groups, max, pairs, sum } from "d3-array";
import { durationText } from "../../../result/number-text.ts";
import { hasNoHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import { listText } from "../../../result/text/listed.ts";
import { curvesOf, endOfRound } from "../../../scenario/parts/traffic.ts";
import { estimateLoad, partsOfFlow, utilisationOf } from "../../../scenario/reasoning/flow/flow.ts";
import type { Scenario, TrafficCurve } from "../../../scenario/scenario.ts";
import { duration, rate } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "./change.ts";

/** A spike of traffic. Its frames give the rate at some moments after its start. */
type Spike = TrafficCurve["rounds"][number];
type Frame = Spike["frames"][number];

/** A spike is worth spreading if that lowers its peak below this share. */
const PEAK_SHARE_MAX = 0.7;
/** Nobody waits for a spike that takes more than this many times as long. */
const STRETCH_MAX = 10;
/** The utilisation that each component may reach while a spread spike lasts. */
const UTILISATION_MAX = 0.8;

/** The requests of a spike, let in at an even rate. */
interface SpreadSpike {
  readonly requestType: string;
  readonly spike: Spike;
  readonly lastsMs: number;
  /** The longest time that a user waits. */
  readonly waitMs: number;
  /** Whether users would be let in long before they arrive, as those of a slow ramp would. No waiting room can do that. */
  readonly admitsTooEarly: boolean;
  readonly override: string;
}

/** A waiting room for the spikes that saturated a component: all users come in, but at an even rate. Only a scenario's author knows whether they can wait. */
export function waitingRooms(scenario: Scenario, result: Result): SettingChange[] {
  const spikes = spreadSpikes(scenario, result, "core").filter(
    ({ spike, admitsTooEarly }) => !admitsTooEarly && saturates(spike, result),
  );
  return groups(spikes, ({ requestType }) => requestType).map(([requestType, group]) => {
    const spikesText = group.length === 1 ? "the spike" : `${group.length} spikes`;
    const durations = new Set(group.map(({ lastsMs }) => durationText(lastsMs)));
    return {
      what: `a waiting room that spreads ${spikesText} of “${requestType}” requests over ${listText([...durations])}`,
      overrides: group.map(({ override }) => override),
      condition: onlyIf("peopleWait", max(group, ({ waitMs }) => waitMs) ?? 0),
      isFeltByUsers: true,
    };
  });
}

/** A slower start of non-core requests that come in a spike, such as the visits that a company's newsletter causes. */
export const slowerStarts = (scenario: Scenario, result: Result): SettingChange[] =>
  spreadSpikes(scenario, result, "nonCore").map(({ requestType, lastsMs, override }) => ({
    what: `spreading the “${requestType}” requests over ${durationText(lastsMs)}`,
    condition: onlyIf("controlsTiming"),
    overrides: [override],
  }));

/** Whether a component lacked capacity during a spike. */
function saturates(spike: Spike, result: Result): boolean {
  const { fromMs, partWindowMs } = result.series;
  const startOf = (window: number) => fromMs + window * partWindowMs;
  const isDuringSpike = (window: number) =>
    startOf(window) < endOfRound(spike) && startOf(window + 1) > spike.at;
  return headroomByPart(result, isDuringSpike).some((component) => {
    // A component that refuses far more than its utilisation explains is broken, not saturated.
    const isBusy = 2 * component.full.value >= component.lost;
    // A waiting room would only move the lag of a queue to where no budget measures it.
    const isQueue = component.load.kind.mayLag !== undefined;
    return hasNoHeadroom(component) && isBusy && !isQueue;
  });
}

/** The spikes that begin during the run and are worth spreading. */
function spreadSpikes(scenario: Scenario, { clock }: Result, requests: "core" | "nonCore"): SpreadSpike[] {
  const spikes: SpreadSpike[] = [];
  for (const [requestType, curve] of curvesOf(scenario.traffic)) {
    const isCore = scenario.requests?.[requestType]?.core ?? true;
    if (isCore !== (requests === "core")) continue;
    for (const spike of curve.rounds) {
      if (spike.at < clock.fromMs || spike.at >= clock.toMs) continue;
      const spread = spreadEvenly(scenario, requestType, curve, spike);
      if (spread !== undefined) spikes.push(spread);
    }
  }
  return spikes;
}

/** Spreads a spike at the highest rate that all components can answer, but at most until the end of the run. Undefined if that gains little, or takes too long. */
function spreadEvenly(
  scenario: Scenario,
  requestType: string,
  curve: TrafficCurve,
  spike: Spike,
): SpreadSpike | undefined {
  const { frames } = spike;
  const volume = volumeOf(frames);
  const timeLeftMs = scenario.run.to - spike.at;
  const rateMax = PEAK_SHARE_MAX * peakOf(spike);
  const slowestRate = volume / timeLeftMs;
  const answerableRate = highestSafeRate(scenario, requestType, curve, spike);
  // If the calculation sees hardly any overload, it gives no rate to aim at.
  const evenRate = answerableRate < rateMax ? Math.max(slowestRate, answerableRate) : slowestRate;
  const lastsMs = Math.min(roundUpToSeconds(volume / evenRate), timeLeftMs);
  const isFlatter = evenRate < rateMax;
  if (!isFlatter || lastsMs > STRETCH_MAX * Math.max(...frames.map(({ after }) => after))) return undefined;

  // A negative wait means that users are let in before they arrive.
  const waitsMs = waitsAt(frames, evenRate);
  const waitMs = Math.max(0, ...waitsMs);
  const waitsBeforeLongest = waitMs === 0 ? waitsMs : waitsMs.slice(0, waitsMs.indexOf(waitMs));
  const admitsTooEarly = -Math.min(0, ...waitsBeforeLongest) > waitMs / 2;

  const rateText = rate.print(Number((volume / lastsMs).toPrecision(3)));
  const evenFrames = `[{after: 0s, rate: ${rateText}}, {after: ${duration.print(lastsMs)}, rate: ${rateText}}]`;
  const override = `traffic.${requestType}.rounds.${curve.rounds.indexOf(spike)}.frames=${evenFrames}`;
  return { requestType, spike, lastsMs, waitMs: roundUpToSeconds(waitMs), admitsTooEarly, override };
}

const roundUpToSeconds = (ms: number): number => 1000 * Math.ceil(ms / 1000);

const peakOf = ({ frames }: Spike): number => Math.max(...frames.map((frame) => frame.rate));

/** The highest rate of a spike at which no component exceeds `UTILISATION_MAX`, interpolated from the loads without it and at its peak. */
function highestSafeRate(scenario: Scenario, requestType: string, curve: TrafficCurve, spike: Spike): number {
  // The estimate takes the peak of all traffic, so a spike at another time would hide this one.
  const overlappingSpikes = curve.rounds.filter(
    (other) => other !== spike && other.at < endOfRound(spike) && spike.at < endOfRound(other),
  );
  const utilisationsAt = (rateRps: number) => {
    const frames = spike.frames.map((frame) => ({ ...frame, rate: rateRps as Frame["rate"] }));
    const rounds = [...overlappingSpikes, { ...spike, frames }];
    const traffic = { ...scenario.traffic, [requestType]: { ...curve, rounds } };
    return partsOfFlow(estimateLoad({ ...scenario, traffic })).map(utilisationOf);
  };
  const peakRps = peakOf(spike);
  const withoutSpike = utilisationsAt(0);
  const safeShares = utilisationsAt(peakRps).map((atPeak, component) => {
    const usual = withoutSpike[component] ?? 0;
    return atPeak > usual
      ? Math.max(0, UTILISATION_MAX - usual) / (atPeak - usual)
      : Number.POSITIVE_INFINITY;
  });
  return Math.min(...safeShares) * peakRps;
}

/** The area under the rate of a spike [requests/s × ms]. */
function volumeOf(frames: readonly Frame[]): number {
  return sum(pairs(frames), ([start, end]) => {
    const isExponential =
      end.approach === "exponential" && start.rate > 0 && end.rate > 0 && start.rate !== end.rate;
    const meanRate = isExponential
      ? (end.rate - start.rate) / Math.log(end.rate / start.rate)
      : (start.rate + end.rate) / 2;
    return (end.after - start.after) * meanRate;
  });
}

/** How long users wait to be let in at an even rate [ms], at moments in order that include those of the longest and the shortest wait. */
function waitsAt(frames: readonly Frame[], evenRate: number): number[] {
  // A wait is longest or shortest where the rate of arrivals crosses the even rate, so these moments are added.
  const moments = frames.flatMap((frame, i) => {
    const next = frames[i + 1];
    if (next === undefined || (frame.rate - evenRate) * (next.rate - evenRate) >= 0) return [frame];
    const share = (frame.rate - evenRate) / (frame.rate - next.rate);
    const after = frame.after + share * (next.after - frame.after);
    return [frame, { ...frame, after, rate: evenRate } as Frame];
  });
  return moments.map(({ after }, i) => volumeOf(moments.slice(0, i + 1)) / evenRate - after);
}
