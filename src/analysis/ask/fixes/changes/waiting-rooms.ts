import { groups, max } from "d3-array";
import { lateQueues } from "../../../../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../../../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../../../result/derived/unanswered.ts";
import { durationText } from "../../../../result/number-text.ts";
import type { Result } from "../../../../result/result.ts";
import { timeOfDay } from "../../../../result/text/clock-text.ts";
import { maxAt } from "../../../../result/text/message.ts";
import { estimateLoad, partsOfFlow, utilisationOf } from "../../../../scenario/flow/flow.ts";
import { curvesOf, customTraffic, endOfRound } from "../../../../scenario/parts/traffic.ts";
import type { Scenario, TrafficCurve } from "../../../../scenario/scenario.ts";
import { duration, rate } from "../../../../scenario/units/unit.ts";
import { onlyIf } from "../../condition.ts";
import type { SettingChange } from "./change.ts";

type Round = TrafficCurve["rounds"][number];

/** A rush is worth spreading if that lowers its peak at least to this share. */
const FLATTER = 0.7;
/** Nobody waits for a rush that takes more than this many times as long. */
const LONGER_MAX = 10;
/** Two rates are worth a run each if one is this many times the other. */
const CLEARLY_FASTER = 1.1;
/** Share of its capacity that each part may use while a spread rush lasts. */
const SAFE = 0.8;

/** A waiting room for each rush of people: all of them come in, but at an even rate. Only a scenario's author knows whether they can wait. */
export function waitingRooms(scenario: Scenario, result: Result): SettingChange[] {
  const all = spreadRushes(scenario, result, true).filter(({ waitMs }) => waitMs <= waitMaxMs(result));
  const room = (what: string, rushes: readonly SpreadRush[]): SettingChange => ({
    what: `a waiting room that spreads ${what}`,
    overrides: rushes.flatMap(({ overrides }) => overrides),
    condition: onlyIf("peopleWait", max(rushes, ({ waitMs }) => waitMs) ?? 0),
    isFeltByUsers: true,
  });
  return groups(all, ({ name }) => name).flatMap(([name, rushes]) => {
    const heavy = rushes.some(({ isTooHigh }) => isTooHigh)
      ? rushes.filter(({ isTooHigh }) => isTooHigh)
      : rushes;
    const shortest = heavy.filter((rush, i) => heavy[i - 1]?.atMs !== rush.atMs);
    const isOnly = customTraffic(scenario.traffic, name)?.rounds.length === 1;
    const when = ({ atMs }: SpreadRush) => (isOnly ? "" : ` at ${timeOfDay(scenario.run.from, atMs)}`);
    return [
      ...(shortest.length === 1
        ? []
        : [
            room(
              `${heavy.length < rushes.length ? "the highest spikes" : "each spike"} of “${name}” requests`,
              shortest,
            ),
          ]),
      ...[...new Set([...heavy, ...rushes])].map((rush) =>
        room(`the spike of “${name}” requests${when(rush)} over ${durationText(rush.lastsMs)}`, [rush]),
      ),
    ];
  });
}

/** If only messages are late, a longer wait than theirs merely moves the delay to where no goal measures it. */
function waitMaxMs(result: Result): number {
  const isOnlyLate =
    lateQueues(result).length > 0 &&
    unansweredRequests(result).value < REPORTED_MIN * result.scale.k &&
    !result.goals?.some(({ figure, isKept }) => isKept === false && figure === "latency");
  return isOnlyLate ? maxAt(result, "books", "*", "lagMs", "max").value : Number.POSITIVE_INFINITY;
}

/** A slower start of non-core requests that begin in a rush, such as the visits that an own newsletter causes. */
export const slowerStarts = (scenario: Scenario, result: Result): SettingChange[] =>
  spreadRushes(scenario, result, false).map(({ name, lastsMs, overrides }) => ({
    what: `spreading the “${name}” requests over ${durationText(lastsMs)}`,
    condition: onlyIf("controlsTiming"),
    overrides,
  }));

interface SpreadRush {
  readonly name: string;
  readonly atMs: number;
  readonly lastsMs: number;
  /** The longest time that anybody waits. */
  readonly waitMs: number;
  /** Whether its peak alone gives some part more work than it can do. */
  readonly isTooHigh: boolean;
  readonly overrides: readonly string[];
}

/** Rushes of core or other requests at an even rate: the highest that all parts can answer, and one until the end of the run. */
function spreadRushes(scenario: Scenario, { clock }: Result, areCore: boolean): SpreadRush[] {
  const { traffic, run, requests = {} } = scenario;
  return curvesOf(traffic).flatMap(([name, { rounds }]) =>
    rounds.flatMap((round, i): SpreadRush[] => {
      const { at, frames } = round;
      if ((requests[name]?.core ?? true) !== areCore || at >= clock.toMs || at < clock.fromMs) return [];
      const users = usersIn(frames);
      const least = users / (run.to - at);
      const most = answerableRate(scenario, name, i);
      return [...(most > CLEARLY_FASTER * least ? [most] : []), least].flatMap((perSecond) => {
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
        return {
          name,
          atMs: at,
          lastsMs,
          waitMs: toSeconds(waitMs),
          isTooHigh: most < FLATTER * peakOf(round),
          overrides: [`${path}=[{after: 0s, rate: ${even}}, {after: ${lasts}, rate: ${even}}]`],
        };
      });
    }),
  );
}

const toSeconds = (ms: number): number => 1000 * Math.ceil(ms / 1000);

const peakOf = ({ frames }: Round): number => Math.max(...frames.map((frame) => frame.rate));

/** The highest rate of a rush at which no part has more work than is safe, computed without a simulation. */
function answerableRate(scenario: Scenario, name: string, place: number): number {
  const curve = Object.fromEntries(curvesOf(scenario.traffic))[name] as TrafficCurve;
  const own = curve.rounds[place] as Round;
  const peak = peakOf(own);
  // The peak of a rush at another time would hide this one.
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
  const withRush = usedAt(peak);
  const shares = withRush.map((used, i) => {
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
