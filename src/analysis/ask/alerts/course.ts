import { least, max, sum } from "d3-array";
import { activeFaults } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { peakRateOf, rateAt } from "../../experiment/traffic.ts";
import type { RecordedRun } from "./day.ts";
import { perSecond } from "./levels.ts";
import type { LostRequests } from "./lost-requests.ts";

/** The families of components that can lag, and the column with the age of what waits in them. */
const AGE_COLUMNS = { queues: "oldestAgeMs", replicas: "lagMaxMs" } as const;
/** A component lags while that age is more than `times` its highest in the quiet run, and more than `ms`. */
const LAGGING = { times: 2, ms: 5000 };
/** An age still grows if the last third of a run has this many times the highest age of the first half. */
const GROWING = 1.3;
/** Traffic of this many times the first rate is a spike. */
const SPIKE = 1.1;
/** Errors are over if the run ends with this long a time without an outage [s]. */
const OVER_AFTER_S = 30;
/** Errors are steady if the run's last few seconds have at least half the error rate of its last minute [s]. */
const LAST_S = { few: 5, minute: 60 };

/** How the disturbance of a run begins and ends. All times are in seconds since the run's start. */
export interface Course {
  /** When the first fault begins, requests fail, or a component lags; undefined without any of them. */
  readonly beganS: number | undefined;
  /** The queue or replica that lags then, if that is how the disturbance begins. */
  readonly behind: string | undefined;
  /** Until then, an alert is a false alarm. */
  readonly quietUntilS: number;
  /** What becomes of the errors after the run. `open`: the run does not show it. */
  readonly ending: "over" | "lasts" | "open";
  /** Whether any queue or replica lags. */
  readonly hasBacklog: boolean;
  /** The families with a component that still lags when the traffic ends. */
  readonly stillBehind: readonly string[];
  /** The families with a component whose backlog is yet to come, whatever its level is when the traffic ends. */
  readonly unsettled: readonly string[];
}

/** The first sign of a disturbance. */
interface Onset {
  /** When it is certain. */
  readonly fromS: number;
  /** For a component that lags: its name, and when the age of what waits in it began to rise. */
  readonly component?: string;
  readonly risesS?: number;
}

interface Lag extends Onset {
  readonly family: string;
  readonly lastsToEnd: boolean;
}

export function courseOf(
  scenario: Scenario,
  run: RecordedRun,
  quiet: RecordedRun,
  lost: LostRequests,
): Course {
  const { timeline, clock } = run.result;
  const faults = timeline
    .filter(({ kind }) => kind === "fault")
    .map(({ atMs }) => ({ fromS: Math.max(0, Math.round((atMs - clock.fromMs) / 1000)) }));
  const outages = lost.outages.map(([fromS]) => ({ fromS }));
  const lags = lagsIn(run, quiet);
  const onset = least<Onset>([...faults, ...outages, ...lags], ({ fromS }) => fromS);

  const stillBehind = lags.filter(({ lastsToEnd }) => lastsToEnd).map(({ family }) => family);
  const unsettled = fallingBehind(quiet);
  if (isReplicaLagYetToShow(scenario, run, stillBehind)) unsettled.push("replicas");
  return {
    beganS: onset?.risesS ?? onset?.fromS,
    behind: onset?.component,
    quietUntilS: quietUntilS(scenario, run, onset, faults),
    ending: endingOf(scenario, run, lost),
    hasBacklog: lags.length > 0,
    stillBehind,
    unsettled,
  };
}

/** The queues and replicas that lag at some time of a run. */
function lagsIn(run: RecordedRun, quiet: RecordedRun): Lag[] {
  const quietAges = agesOf(quiet);
  const lags: Lag[] = [];
  for (const { family, component, agesMs } of agesOf(run)) {
    const inQuietRun = quietAges.find((other) => other.family === family && other.component === component);
    const usualMs = LAGGING.times * (max(inQuietRun?.agesMs ?? []) ?? 0);
    const limitMs = Math.max(LAGGING.ms, usualMs);
    const fromS = agesMs.findIndex((ageMs) => ageMs > limitMs);
    if (fromS < 0) continue;
    // An alert on a small backlog fires before the limit is reached, so times count from when the age began to rise.
    const risesS = agesMs.slice(0, fromS).findLastIndex((ageMs) => ageMs <= usualMs) + 1;
    lags.push({ family, component, fromS, risesS, lastsToEnd: (agesMs.at(-1) ?? 0) > limitMs });
  }
  return lags;
}

/** Only a fault has a sharp beginning. A spike, an action or a growing overload may rightly raise an alert before any impact shows. */
function quietUntilS(
  scenario: Scenario,
  run: RecordedRun,
  onset: Onset | undefined,
  faults: readonly Onset[],
): number {
  if (onset !== undefined) return faults.some(({ fromS }) => fromS === onset.fromS) ? onset.fromS : 0;
  const { fromMs, toMs } = run.result.clock;
  const hasSpike = peakRateOf(scenario, fromMs, toMs) > SPIKE * rateAt(scenario, fromMs);
  const hasAction = scenario.actions.some(({ off }) => !off);
  return hasSpike || hasAction ? 0 : run.seconds;
}

/** A replica learns how far it is behind only when its fault has ended. The run does not show that if the fault ends in its last minute or later. */
function isReplicaLagYetToShow(
  scenario: Scenario,
  { result }: RecordedRun,
  stillBehind: readonly string[],
): boolean {
  const lacksFinalLag = Object.values(result.attempts?.replicas ?? {}).some(
    (lagsMs) => lagsMs.at(-1) === null,
  );
  const lastMinuteMs = result.clock.toMs - 1000 * LAST_S.minute;
  const hasLateEnd = activeFaults(scenario).some(
    ({ at, for: lastsMs }) => lastsMs !== undefined && at + lastsMs > lastMinuteMs,
  );
  return (stillBehind.includes("replicas") || lacksFinalLag) && hasLateEnd;
}

/** The families with a component that lags more and more in a run with steady traffic. */
export function fallingBehind(run: RecordedRun): string[] {
  const growing = agesOf(run).filter(({ agesMs }) => {
    const earlyMs = max(agesMs.slice(0, run.seconds / 2)) ?? 0;
    const lateMs = max(agesMs.slice(-run.seconds / 3)) ?? 0;
    return lateMs > Math.max(LAGGING.ms, GROWING * earlyMs);
  });
  return growing.map(({ family }) => family);
}

/** For each queue and replica, the age of what waits in it, second by second. */
const agesOf = (run: RecordedRun) =>
  Object.entries(AGE_COLUMNS).flatMap(([family, column]) =>
    Object.entries(run.result.series.parts[family] ?? {}).map(([component, columns]) => ({
      family,
      component,
      agesMs: perSecond(columns[column], run),
    })),
  );

/** Errors are taken to last only after a steady last minute: with errors throughout, and no fault or action that begins or ends in it, or later. */
function endingOf(
  scenario: Scenario,
  { result, seconds }: RecordedRun,
  lost: LostRequests,
): Course["ending"] {
  const lastOutage = lost.outages.at(-1);
  if (lastOutage === undefined) return "over";
  const [outageFromS, outageToS] = lastOutage;
  if (outageToS < seconds - OVER_AFTER_S) return "over";

  const minuteS = Math.min(LAST_S.minute, seconds);
  const lastMinuteMs = result.clock.toMs - 1000 * minuteS;
  const events = [...activeFaults(scenario), ...scenario.actions.filter(({ off }) => !off)];
  const isChanging = events.some(({ at, for: lastsMs = 0 }) => at + lastsMs > lastMinuteMs);
  const errorRpsInLast = (lengthS: number) => sum(lost.perSecond.slice(-lengthS)) / lengthS;
  const fillsLastMinute = outageFromS <= seconds - minuteS + LAST_S.few;
  const isSteady = fillsLastMinute && errorRpsInLast(LAST_S.few) >= errorRpsInLast(minuteS) / 2;
  return isSteady && !isChanging ? "lasts" : "open";
}
