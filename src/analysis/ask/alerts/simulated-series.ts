import type { Day, RecordedRun, SeriesOfRun } from "./day.ts";
import type { Labels } from "./labels.ts";
import { levelOf } from "./levels.ts";
import type { LevelMetric, RequestMetric } from "./metrics.ts";
import type { Need } from "./needs.ts";
import { passes } from "./promql.ts";
import { type Ended, type Reporter, reportersOf } from "./reporters.ts";

export interface InputSeries {
  readonly series: string;
  readonly values: string;
}

/** Share of requests that fail with an error on any day. Without such errors, a rule that divides by the wrong series would seem right. */
const ALWAYS_FAILING = 1e-4;

/** The series of a need, with the samples of a day. Empty if the system has no such part. */
export function seriesOf(need: Need, day: Day): InputSeries[] {
  const { metric } = need;
  return metric.is === "level" ? levels(need, metric, day) : counters(need, metric, day);
}

const isAlways = () => true;
const NONE: SeriesOfRun = { values: [], isReported: isAlways };

function levels(need: Need, metric: LevelMetric, day: Day): InputSeries[] {
  const { disturbedRun, quiet } = day.options;
  return reportersOf(metric, need.view, disturbedRun.result).map((reporter) => {
    const ofRun = (run: RecordedRun): SeriesOfRun => {
      const values = levelOf(metric, reporter.service, run);
      return { values: values.map((value) => value ?? 0), isReported: (second) => values[second] !== null };
    };
    const series = seriesName(need.name, labelsOf(need, reporter));
    return { series, values: day.levels(ofRun(disturbedRun), ofRun(quiet)) };
  });
}

/** Attempts that a series counts. */
interface Group {
  readonly labels: Labels;
  /** The labels without the status, which the processes that count have in common. */
  readonly processes: string;
  readonly ended: Ended[];
  /** Answered attempts of the same processes, some of which fail on any day. */
  readonly answered: Ended[];
}

function counters(need: Need, metric: RequestMetric, day: Day): InputSeries[] {
  const { disturbedRun, quiet } = day.options;
  const runs = [disturbedRun, quiet].map(({ result, seconds }) => {
    const reporters = reportersOf(metric, need.view, result);
    return { seconds, groups: groupsOf(need, metric, reporters), isReported: reportedOf(need, reporters) };
  });
  const groups = new Map(runs.flatMap((run) => [...run.groups]));
  return [...groups].flatMap(([key, { labels, processes }]) => {
    const line = (more: Labels, pick: (ended: Ended) => readonly number[], isCount = true): InputSeries => {
      const [ofDisturbance = NONE, ofQuiet = NONE] = runs.map((run) => ({
        values: valuesOf(run.groups.get(key), run.seconds, pick, isCount),
        isReported: run.isReported(processes),
      }));
      return {
        series: seriesName(need.name, { ...labels, ...more }),
        values: day.counts(ofDisturbance, ofQuiet, need.windowS),
      };
    };
    if (need.name.endsWith("_sum"))
      return [line({}, ({ tookMs }) => tookMs.map((ms) => (ms * metric.unit) / 1000), false)];
    if (!need.name.endsWith("_bucket")) return [line({}, ({ attempts }) => attempts)];
    const limitsMs = disturbedRun.result.attempts?.limitsMs ?? [];
    return [
      ...limitsMs.map((limitMs, i) =>
        line({ le: String((limitMs * metric.unit) / 1000) }, ({ attempts, longer }) =>
          attempts.map((count, second) => count - (longer[i]?.[second] ?? 0)),
        ),
      ),
      line({ le: "+Inf" }, ({ attempts }) => attempts),
    ];
  });
}

/** The attempts of a run by the labels of their series. */
function groupsOf(need: Need, metric: RequestMetric, reporters: readonly Reporter[]): Map<string, Group> {
  const groups = new Map<string, Group>();
  const groupFor = (reporter: Reporter, status: number): Group | undefined => {
    if (
      metric.only !== undefined &&
      !passes({ label: "", operator: "=~", value: metric.only }, String(status))
    )
      return undefined;
    const own = labelsOf(need, reporter);
    const texts = Object.entries(need.statuses).map(([label, format]) => [label, format(status)]);
    const labels = { ...own, ...Object.fromEntries(texts) };
    const key = JSON.stringify(labels);
    return groups.getOrInsert(key, { labels, processes: JSON.stringify(own), ended: [], answered: [] });
  };
  for (const reporter of reporters) {
    for (const ended of reporter.ended) groupFor(reporter, ended.status)?.ended.push(ended);
    const answered = reporter.ended.filter(({ status }) => status === 200);
    groupFor(reporter, 500)?.answered.push(...answered);
  }
  return groups;
}

/** Whether any of the processes with these labels runs, second by second. */
function reportedOf(
  need: Need,
  reporters: readonly Reporter[],
): (processes: string) => SeriesOfRun["isReported"] {
  return (processes) => {
    const runs = reporters
      .filter((reporter) => JSON.stringify(labelsOf(need, reporter)) === processes)
      .map((reporter) => reporter.runs);
    if (runs.includes(undefined)) return isAlways;
    return (second) =>
      runs.some((periods) =>
        periods?.some(([fromS, toS]) => second >= fromS && second < (toS ?? Number.POSITIVE_INFINITY)),
      );
  };
}

/** What a group counts in each second. */
function valuesOf(
  group: Group | undefined,
  seconds: number,
  pick: (ended: Ended) => readonly number[],
  isCount: boolean,
): number[] {
  const values = new Array<number>(seconds).fill(0);
  const add = (counts: readonly number[], factor: number): void => {
    for (let second = 0; second < seconds; second++)
      values[second] = (values[second] ?? 0) + factor * (counts[second] ?? 0);
  };
  for (const ended of group?.ended ?? []) add(pick(ended), 1);
  if (isCount) for (const { attempts } of group?.answered ?? []) add(attempts, ALWAYS_FAILING);
  return values;
}

const labelsOf = ({ roles }: Need, reporter: Reporter): Labels =>
  Object.fromEntries(Object.entries(roles).map(([label, role]) => [label, reporter[role]]));

const seriesName = (name: string, labels: Labels): string =>
  `${name}{${Object.entries(labels)
    .map(([label, value]) => `${label}=${JSON.stringify(value)}`)
    .join(",")}}`;
