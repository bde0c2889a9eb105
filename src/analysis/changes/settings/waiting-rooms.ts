import { groups, max } from "d3-array";
import { durationText } from "../../../result/number-text.ts";
import { hasNoHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import { listText } from "../../../result/text/listed.ts";
import { estimateLoad, partsOfFlow, utilisationOf } from "../../../scenario/flow/flow.ts";
import { curvesOf, endOfRound } from "../../../scenario/parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../../scenario/scenario.ts";
import { duration, rate } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "./change.ts";

type Round = TrafficCurve["rounds"][number];

/** A spike is worth spreading if that lowers its peak at least to this share. */
const FLATTER = 0.7;
/** Nobody waits for a spike that takes more than this many times as long. */
const LONGER_MAX = 10;
/** Share of its capacity that each part may use while a spread spike lasts. */
const SAFE = 0.8;

/** A waiting room for the spikes that saturated a component: all users come in, but at an even rate. Only a scenario's author knows whether they can wait. */
export function waitingRooms(scenario: Scenario, result: Result): SettingChange[] {
  const all = spreadSpikes(scenario, result, true).filter(({ round }) => saturates(round, result));
  return groups(all, ({ name }) => name).map(([name, spikes]) => ({
    what: `a waiting room that spreads ${spikes.length === 1 ? "the spike" : `${spikes.length} spikes`} of “${name}” requests over ${listText([...new Set(spikes.map(({ lastsMs }) => durationText(lastsMs)))])}`,
    overrides: spikes.flatMap(({ overrides }) => overrides),
    condition: onlyIf("peopleWait", max(spikes, ({ waitMs }) => waitMs) ?? 0),
    isFeltByUsers: true,
  }));
}

/**
 * Whether a component lacked capacity during a spike. A component that refuses far more than it is busy is broken instead. Consumers do not
 * count, because a waiting room would only move their delay to where no budget measures it.
 */
function saturates(round: Round, result: Result): boolean {
  const { fromMs, partWindowMs } = result.series;
  const startOf = (window: number) => fromMs + window * partWindowMs;
  const isDuring = (window: number) => startOf(window) < endOfRound(round) && startOf(window + 1) > round.at;
  return headroomByPart(result, isDuring).some(
    (part) => hasNoHeadroom(part) && 2 * part.full.value >= part.lost && part.load.kind.mayLag === undefined,
  );
}

/** A slower start of non-core requests that begin in a spike, such as the visits that an own newsletter causes. */
export const slowerStarts = (scenario: Scenario, result: Result): SettingChange[] =>
  spreadSpikes(scenario, result, false).map(({ name, lastsMs, overrides }) => ({
    what: `spreading the “${name}” requests over ${durationText(lastsMs)}`,
    condition: onlyIf("controlsTiming"),
    overrides,
  }));

interface SpreadSpike {
  readonly name: string;
  readonly round: Round;
  readonly lastsMs: number;
  /** The longest time that anybody waits. */
  readonly waitMs: number;
  readonly overrides: readonly string[];
}

/** Spikes of core or other requests at an even rate: the highest that all parts can answer, or else one that lasts until the end of the run. */
function spreadSpikes(scenario: Scenario, { clock }: Result, areCore: boolean): SpreadSpike[] {
  const { traffic, run, requests = {} } = scenario;
  return curvesOf(traffic).flatMap(([name, { rounds }]) =>
    rounds.flatMap((round, i): SpreadSpike[] => {
      const { at, frames } = round;
      if ((requests[name]?.core ?? true) !== areCore || at >= clock.toMs || at < clock.fromMs) return [];
      const users = usersIn(frames);
      const least = users / (run.to - at);
      const most = answerableRate(scenario, name, i);
      const perSecond = most < FLATTER * peakOf(round) ? Math.max(least, most) : least;
      const lastsMs = Math.min(toSeconds(users / perSecond), run.to - at);
      const isTooLong = lastsMs > LONGER_MAX * Math.max(...frames.map(({ after }) => after));
      if (isTooLong || !(perSecond < FLATTER * peakOf(round))) return [];
      const even = rate.print(Number((users / lastsMs).toPrecision(3)));
      const lasts = duration.print(lastsMs);
      const path = `traffic.${name}.rounds.${i}.frames`;
      const waits = waitsIn(frames, perSecond);
      const waitMs = Math.max(0, ...waits);
      // At an even rate, the users of a slow ramp would come in long before they arrive.
      const earlyMs = -Math.min(0, ...(waitMs === 0 ? waits : waits.slice(0, waits.indexOf(waitMs))));
      if (areCore && earlyMs > waitMs / 2) return [];
      const overrides = [`${path}=[{after: 0s, rate: ${even}}, {after: ${lasts}, rate: ${even}}]`];
      return [{ name, round, lastsMs, waitMs: toSeconds(waitMs), overrides }];
    }),
  );
}

const toSeconds = (ms: number): number => 1000 * Math.ceil(ms / 1000);

const peakOf = ({ frames }: Round): number => Math.max(...frames.map((frame) => frame.rate));

/** The highest rate of a spike at which no part has more work than is safe, computed without a simulation. */
function answerableRate(scenario: Scenario, name: string, place: number): number {
  const curve = Object.fromEntries(curvesOf(scenario.traffic))[name] as TrafficCurve;
  const own = curve.rounds[place] as Round;
  const peak = peakOf(own);
  // The peak of a spike at another time would hide this one.
  const others = curve.rounds.filter(
    (round) => round !== own && round.at < endOfRound(own) && own.at < endOfRound(round),
  );
  const usedAt = (perSecond: number) => {
    const frames = own.frames.map((frame) => ({ ...frame, rate: perSecond as typeof frame.rate }));
    const rounds = [...others, { ...own, frames }];
    const traffic = { ...scenario.traffic, [name]: { ...curve, rounds } };
    return partsOfFlow(estimateLoad({ ...scenario, traffic })).map(utilisationOf);
  };
  const without = usedAt(0);
  const withSpike = usedAt(peak);
  const shares = withSpike.map((used, i) => {
    const usual = without[i] ?? 0;
    return used > usual ? Math.max(0, SAFE - usual) / (used - usual) : Number.POSITIVE_INFINITY;
  });
  return Math.min(...shares) * peak;
}

/** Requests of a round, in the unit of its rates times ms. */
const usersIn = (frames: Round["frames"]): number =>
  frames.slice(1).reduce((sum, { after, rate: to, approach }, i) => {
    const { after: since, rate: from } = frames[i] as Round["frames"][number];
    const isExponential = approach === "exponential" && from > 0 && to > 0 && from !== to;
    return sum + (after - since) * (isExponential ? (to - from) / Math.log(to / from) : (from + to) / 2);
  }, 0);

/** Times between the arrival of a round's users and their admission at an even rate, in order, with the longest and the shortest [ms]. */
function waitsIn(frames: Round["frames"], perSecond: number): number[] {
  // The queue outside grows until as many people come as are let in.
  const moments = frames.flatMap((frame, i) => {
    const next = frames[i + 1];
    if (next === undefined || (frame.rate - perSecond) * (next.rate - perSecond) >= 0) return [frame];
    const share = (frame.rate - perSecond) / (frame.rate - next.rate);
    const after = frame.after + share * (next.after - frame.after);
    return [frame, { ...frame, after, rate: perSecond } as typeof frame];
  });
  return moments.map(({ after }, i) => usersIn(moments.slice(0, i + 1)) / perSecond - after);
}
