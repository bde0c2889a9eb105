import { least, max, sum } from "d3-array";
import { activeFaults } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { peakRateOf, rateAt } from "../../experiment/traffic.ts";
import type { RecordedRun } from "./day.ts";
import { perSecond } from "./levels.ts";
import type { LostRequests } from "./lost-requests.ts";

/** The families whose parts can fall behind, and the column with the age of what waits in them. */
const AGES = { queues: "oldestAgeMs", replicas: "lagMaxMs" } as const;
/** A part is behind while this age is more than `times` its highest of the quiet run, and more than `ms`. */
const BEHIND = { times: 2, ms: 5000 };
/** An age still grows if the last third of a run has this many times the highest age of the first half. */
const GROWING = 1.3;
/** Traffic of this many times the first rate is a spike. */
const SPIKE = 1.1;
/** Losses are over if the last `calm` seconds have none. They last if the last `latest` seconds of the last `minute` have half its rate. */
const END_S = { calm: 30, latest: 5, minute: 60 };

/** How the disturbance of a run begins and ends. All times are in seconds since the run's start. */
export interface Course {
  /** When the first fault begins, requests are lost, or a part falls behind; undefined without any of them. */
  readonly beganS: number | undefined;
  /** The queue or replica that falls behind then, if that is how the disturbance begins. */
  readonly behind: string | undefined;
  /** Until then, an alert is a false alarm. */
  readonly quietUntilS: number;
  /** What becomes of the losses after the run. `open`: the run does not show it. */
  readonly ending: "over" | "lasts" | "open";
  /** Whether any queue or replica falls behind. */
  readonly hasBacklog: boolean;
  /** The families with a part that is still behind when the traffic ends. */
  readonly stillBehind: readonly string[];
  /** The families with a part whose backlog is yet to come, whatever its level is when the traffic ends. */
  readonly unsettled: readonly string[];
}

export function courseOf(
  scenario: Scenario,
  run: RecordedRun,
  quiet: RecordedRun,
  lost: LostRequests,
): Course {
  const { timeline, clock } = run.result;
  const faultsS = timeline.flatMap(({ kind, atMs }) =>
    kind === "fault" ? [Math.max(0, Math.round((atMs - clock.fromMs) / 1000))] : [],
  );
  const usual = new Map(agesOf(quiet).map(({ family, part, agesMs }) => [`${family} ${part}`, max(agesMs)]));
  const lagging = agesOf(run).flatMap(({ family, part, agesMs }) => {
    const usualMs = BEHIND.times * (usual.get(`${family} ${part}`) ?? 0);
    const limitMs = Math.max(BEHIND.ms, usualMs);
    const fromS = agesMs.findIndex((ageMs) => ageMs > limitMs);
    if (fromS < 0) return [];
    // An alert on a small backlog fires before the limit is reached, so times count from when the age began to rise.
    const risesS = agesMs.slice(0, fromS).findLastIndex((ageMs) => ageMs <= usualMs) + 1;
    return [{ family, part, fromS, risesS, isLasting: (agesMs.at(-1) ?? 0) > limitMs }];
  });
  const first = least<{ fromS: number; risesS?: number; part?: string }>(
    [...faultsS.map((fromS) => ({ fromS })), ...lost.outages.map(([fromS]) => ({ fromS })), ...lagging],
    ({ fromS }) => fromS,
  );
  const hasSpike = peakRateOf(scenario, clock.fromMs, clock.toMs) > SPIKE * rateAt(scenario, clock.fromMs);
  const undisturbedS = hasSpike || scenario.actions.some(({ off }) => !off) ? 0 : run.seconds;
  const stillBehind = lagging.flatMap(({ family, isLasting }) => (isLasting ? family : []));
  const isReplicaAway =
    stillBehind.includes("replicas") ||
    Object.values(run.result.attempts?.replicas ?? {}).some((lagsMs) => lagsMs.at(-1) === null);
  const isReturning = activeFaults(scenario).some(
    ({ at, for: lasts }) => lasts !== undefined && at + lasts > clock.toMs - 1000 * END_S.minute,
  );
  return {
    beganS: first?.risesS ?? first?.fromS,
    behind: first?.part,
    quietUntilS: first === undefined ? undisturbedS : faultsS.includes(first.fromS) ? first.fromS : 0,
    ending: endingOf(scenario, run, lost),
    hasBacklog: lagging.length > 0,
    stillBehind,
    // A replica learns how far it is behind only when its fault has ended.
    unsettled: [...fallingBehind(quiet), ...(isReplicaAway && isReturning ? ["replicas"] : [])],
  };
}

/** The families with a part that falls further and further behind in a run with steady traffic. */
export const fallingBehind = (run: RecordedRun): string[] =>
  agesOf(run).flatMap(({ family, agesMs }) => {
    const [early = 0, late = 0] = [agesMs.slice(0, run.seconds / 2), agesMs.slice(-run.seconds / 3)].map(
      (some) => max(some),
    );
    return late > Math.max(BEHIND.ms, GROWING * early) ? family : [];
  });

const agesOf = (run: RecordedRun) =>
  Object.entries(AGES).flatMap(([family, column]) =>
    Object.entries(run.result.series.parts[family] ?? {}).map(([part, columns]) => ({
      family,
      part,
      agesMs: perSecond(columns[column], run),
    })),
  );

/** Only a steady last minute may be repeated: losses throughout, and no fault or action that begins or ends in it, or later. */
function endingOf(
  scenario: Scenario,
  { result, seconds }: RecordedRun,
  lost: LostRequests,
): Course["ending"] {
  const last = lost.outages.at(-1);
  if (last === undefined || last[1] < seconds - END_S.calm) return "over";
  const minuteS = Math.min(END_S.minute, seconds);
  const minuteMs = result.clock.toMs - 1000 * minuteS;
  const isChanging = [...activeFaults(scenario), ...scenario.actions.filter(({ off }) => !off)].some(
    ({ at, for: lasts = 0 }) => at + lasts > minuteMs,
  );
  const rateIn = (lastS: number) => sum(lost.perSecond.slice(-lastS)) / lastS;
  const isSteady = last[0] <= seconds - minuteS + END_S.latest && rateIn(END_S.latest) >= rateIn(minuteS) / 2;
  return isSteady && !isChanging ? "lasts" : "open";
}
