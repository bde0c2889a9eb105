import { max } from "d3-array";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Task } from "../../execute/task.ts";
import { rateAt } from "../../experiment/traffic.ts";
import { SEEDS } from "../../search/base-run.ts";
import { runOf } from "../../search/disturbance.ts";
import type { Trials } from "../../search/trials.ts";
import type { AlertStates } from "./alert-states.ts";
import { type Candidate, candidatesOf, limitsFor, type RuleInputs } from "./candidates.ts";
import { type Course, courseOf, fallingBehind } from "./course.ts";
import { type RecordedRun, recordedRun } from "./day.ts";
import { type DisturbedRun, judge, type Outcome, type Plan } from "./judge.ts";
import { levelOf, partsOf } from "./levels.ts";
import { type LostRequests, lostRequests } from "./lost-requests.ts";
import type { LevelMetric } from "./metrics.ts";
import type { Promtool } from "./promtool.ts";
import type { Question } from "./question.ts";
import { whyEmpty } from "./why-empty.ts";

/** Length of the quiet run, which repeats [ms]. */
const QUIET_MS = 300_000;
/** The quiet run has the first of these shares of the load at which nearly all requests succeed, and nothing falls behind. */
const QUIET_LOADS = [1, 1 / 2, 1 / 4, 1 / 8, 1 / 16];
/** The disturbance begins at several moments between two scrapes or evaluations [s]. */
const MOMENT_S = 10;
const MOMENTS = { least: 3, most: 6 };
/** Maximum error rate of a healthy system. */
const HEALTHY_ERROR_RATE = 0.02;
/** Time after the disturbed run in which rules are judged: as long as they look back, within these limits [s]. */
const AFTER_S = { least: 600, most: 1800 };
/** Simulated duration of a disturbance that does not end [s]. */
const ENDLESS_S = 7200;
/** A longer lag that a metric does not show is named as the reason for a silent alert [s]. */
const HIDDEN_LAG_S = 10;

/** What a question about alerts needs besides the scenario. */
export interface AlertInputs extends RuleInputs {
  readonly promtool: Promtool;
}

/** What an alert did with one time between two scrapes. All times are in seconds since the disturbed run's beginning. */
export interface JudgedInterval {
  readonly everyS: number;
  /** Time between two evaluations [s]. */
  readonly evaluatedS: number;
  /** Whether it also fires in a quiet time. */
  readonly isFalse: boolean;
  /** When the alert first fires after the disturbance began, by seed and moment; undefined if it does not fire. */
  readonly fires: readonly (number | undefined)[];
  /** What it did with the first seed. */
  readonly states: AlertStates;
}

/** An alert, and what it did. */
export interface JudgedAlert extends Omit<Candidate, "question"> {
  /** Empty if it cannot be judged. */
  readonly intervals: readonly JudgedInterval[];
  /** When the alert would have fired if the disturbance had gone on; undefined if it never fires. */
  readonly wouldFire?: number | undefined;
}

export interface AlertsFound {
  readonly disturbedRun: RecordedRun;
  /** Share of the load on the quiet day; undefined if any load overloads the system, so false alarms are not judged. */
  readonly quietLoad: number | undefined;
  readonly lost: LostRequests;
  readonly course: Course;
  readonly alerts: readonly JudgedAlert[];
  readonly everyS: readonly number[];
}

/** The runs from which the series for Prometheus are made. */
interface Runs extends Pick<AlertsFound, "disturbedRun" | "quietLoad" | "lost" | "course"> {
  readonly quiet: RecordedRun;
}

/** What promtool has found for one alert. */
interface Evaluations {
  /** One outcome for each time between two scrapes. */
  readonly asSimulated: readonly Outcome[];
  /** The outcome if the disturbance never ends; empty unless that was tested. */
  readonly ifEndless: readonly Outcome[];
  /** Why its expression has no result even then, if that is known. */
  readonly whyEmpty: string | undefined;
}

/**
 * Finds out when alerts fire in the scenario's disturbance, and whether they also fire without it. It simulates disturbed runs and a quiet
 * run, and lets promtool evaluate each alert on their series. An alert that stays silent is evaluated again in an endless disturbance.
 */
export async function alerts(trials: Trials, scenario: Scenario, inputs: AlertInputs): Promise<AlertsFound> {
  const { rules, metrics, everyS, promtool } = inputs;
  await promtool.check(rules);
  const attemptLimitsMs = limitsFor(rules, metrics);
  const disturbedRuns = await recordedDisturbedRuns(trials, scenario, attemptLimitsMs);
  const { quiet, quietLoad } = await quietRun(trials, scenario, attemptLimitsMs);
  const [disturbedRun] = disturbedRuns as [RecordedRun, ...RecordedRun[]];
  const lost = lostRequests(disturbedRun.result, disturbedRun.seconds);
  const course = courseOf(scenario, disturbedRun, quiet, lost);
  const runs = { disturbedRun, quiet, quietLoad, lost, course };

  const candidates = candidatesOf(inputs, disturbedRun.result);
  const questions = candidates.map(({ question }) => question).filter((question) => question !== undefined);
  const evaluationsOf = await evaluate(questions, disturbedRuns, runs, inputs);
  const judgedAlerts = candidates.map(({ question, ...candidate }) =>
    question === undefined
      ? { ...candidate, intervals: [] }
      : judgedAlert(candidate, question, evaluationsOf(question), runs, everyS),
  );
  return { disturbedRun, quietLoad, lost, course, everyS, alerts: judgedAlerts };
}

/** Runs promtool for all alerts, and returns a look-up of its results. A `Question` is an alert, rewritten for the simulated series. */
async function evaluate(
  questions: readonly Question[],
  disturbedRuns: readonly RecordedRun[],
  { disturbedRun, quiet, lost, course }: Runs,
  { promtool, everyS }: AlertInputs,
): Promise<(question: Question) => Evaluations> {
  const plans = everyS.map((intervalS) => planFor(intervalS, disturbedRuns, course));
  const asSimulated = await judge(questions, plans, { promtool, quiet });

  // An alert might yet fire if it is silent, or if it does not always fire and the run leaves open how the disturbance ends.
  const mightYetFire = (question: Question) => {
    const outcomes = asSimulated.get(question) ?? [];
    return isSilent(outcomes) || (course.ending === "open" && !alwaysFires(outcomes));
  };
  const retested = lost.total === 0 ? [] : questions.filter(mightYetFire);
  const [shortestS = 0] = everyS;
  const endlessRun = endless(disturbedRun, lost);
  const ifEndless = await judge(retested, [{ everyS: shortestS, disturbedRuns: () => [endlessRun] }], {
    promtool,
    quiet,
  });

  const stillSilent = retested.filter((question) => isSilent(ifEndless.get(question) ?? []));
  const reasons = await whyEmpty(stillSilent, {
    promtool,
    quiet,
    everyS: shortestS,
    disturbedRun: endlessRun,
  });
  return (question) => ({
    asSimulated: asSimulated.get(question) ?? [],
    ifEndless: ifEndless.get(question) ?? [],
    whyEmpty: reasons.get(question),
  });
}

function judgedAlert(
  candidate: Omit<Candidate, "question">,
  question: Question,
  evaluations: Evaluations,
  runs: Runs,
  everyS: readonly number[],
): JudgedAlert {
  const intervals: JudgedInterval[] = [];
  for (const [i, outcome] of evaluations.asSimulated.entries()) {
    if ("reason" in outcome) return { ...candidate, reason: outcome.reason, intervals: [] };
    intervals.push(intervalOf(outcome, everyS[i] ?? 0, runs.course, runs.quietLoad !== undefined));
  }
  if (dependsOnWhatFollows(question, evaluations, runs))
    return { ...candidate, reason: { kind: "end", what: "" }, intervals: [] };
  const never = candidate.never ?? evaluations.whyEmpty ?? whyLagIsHidden(question, runs.disturbedRun);
  const [endlessFirings] = firingsOf(evaluations.ifEndless);
  return { ...candidate, never, intervals, wouldFire: endlessFirings?.[0] };
}

/** Whether an alert has not fired within the run, and may or may not fire later, depending on how the disturbance goes on. */
function dependsOnWhatFollows(
  question: Question,
  { asSimulated, ifEndless }: Evaluations,
  runs: Runs,
): boolean {
  if (firesInRun(asSimulated, runs.disturbedRun)) return false;
  if (readsBacklogAtEnd(question, runs)) return true;
  return runs.course.ending === "open" && !isSilent(ifEndless);
}

/** For each evaluated run, the seconds at which the alert fires. */
const firingsOf = (outcomes: readonly Outcome[]): (readonly number[])[] =>
  outcomes
    .filter((outcome) => "disturbedRuns" in outcome)
    .flatMap(({ disturbedRuns }) => disturbedRuns.map(({ firing }) => firing));

const isSilent = (outcomes: readonly Outcome[]): boolean =>
  outcomes.every((outcome) => "disturbedRuns" in outcome) && firingsOf(outcomes).flat().length === 0;

/** Whether an alert always fires, even if quiet times follow the run. */
const alwaysFires = (outcomes: readonly Outcome[]): boolean =>
  firingsOf(outcomes).every((firing) => firing.length > 0);

/** Whether, with some time between two scrapes, an alert fires before the end of each run. */
const firesInRun = (outcomes: readonly Outcome[], { seconds }: RecordedRun): boolean =>
  outcomes.some((outcome) => firingsOf([outcome]).every((firing) => firing.some((atS) => atS <= seconds)));

/** Whether an alert reads a backlog that is left at the end of the run. It would go on to grow or shrink, which the series do not show. */
function readsBacklogAtEnd({ needs }: Question, { course, disturbedRun, quiet }: Runs): boolean {
  return needs.some(({ metric }) => {
    if (metric.is !== "level") return false;
    if (course.unsettled.includes(metric.family)) return true;
    if (!course.stillBehind.includes(metric.family)) return false;
    return partsOf(metric, disturbedRun.result).some((component) => {
      const finalLevel = levelOf(metric, component, disturbedRun).at(-1) ?? 0;
      const quietLevel = max(levelOf(metric, component, quiet), (level) => level) ?? 0;
      return finalLevel > 2 * quietLevel;
    });
  });
}

/** A replica that receives nothing reports no lag, however far it is behind. */
function whyLagIsHidden({ needs }: Question, run: RecordedRun): string | undefined {
  const highestLagS = (metric: LevelMetric) =>
    max(
      partsOf(metric, run.result).flatMap((replica) => levelOf(metric, replica, run)),
      (lagS) => lagS,
    ) ?? 0;
  const isHidden = needs.some(({ metric }) => {
    if (metric.is !== "level" || metric.lagOf !== "received") return false;
    const realLagS = highestLagS({ ...metric, lagOf: "all" });
    return realLagS > HIDDEN_LAG_S && highestLagS(metric) < realLagS / 10;
  });
  return isHidden
    ? "a replica is lagging, but its metric counts only the writes that it has received"
    : undefined;
}

/** The disturbed runs with several seeds, each beginning at another moment between two scrapes. */
function planFor(everyS: number, runs: readonly RecordedRun[], { ending }: Course): Plan {
  const [{ seconds }] = runs as [RecordedRun, ...RecordedRun[]];
  const judgedS = (backS: number) => seconds + Math.min(AFTER_S.most, Math.max(AFTER_S.least, backS));
  return {
    everyS,
    disturbedRuns: (periodS) => {
      const count = Math.min(MOMENTS.most, Math.max(MOMENTS.least, Math.ceil(periodS / MOMENT_S)));
      return Array.from({ length: count }, (_, i) => ({
        run: runs[i % runs.length] as RecordedRun,
        age: i % 2 === 0 ? 1 : 2,
        lateS: Math.round((i * periodS) / count),
        holdsFromS: ending === "lasts" ? seconds : undefined,
        judgedS,
      }));
    },
  };
}

/** A run in which the minute with the most errors repeats for hours. */
const endless = (run: RecordedRun, { worstS }: LostRequests): DisturbedRun => ({
  run,
  age: 1,
  lateS: 0,
  holdsFromS: worstS,
  judgedS: () => worstS + ENDLESS_S,
});

function intervalOf(
  { disturbedRuns, evaluatedS }: Extract<Outcome, { disturbedRuns: unknown }>,
  everyS: number,
  { beganS, quietUntilS }: Course,
  isQuietKnown: boolean,
): JudgedInterval {
  const isQuiet = (atS: number) => atS < quietUntilS;
  return {
    everyS,
    evaluatedS,
    states: disturbedRuns[0] ?? { pending: [], firing: [] },
    isFalse: isQuietKnown && disturbedRuns.some(({ firing }) => firing.some(isQuiet)),
    fires: disturbedRuns.map(({ firing }) => {
      const atS = firing.find((second) => !isQuiet(second));
      return atS === undefined ? undefined : Math.max(beganS ?? atS, atS);
    }),
  };
}

/** Runs the scenario with three seeds. */
async function recordedDisturbedRuns(
  trials: Trials,
  scenario: Scenario,
  attemptLimitsMs: readonly number[],
): Promise<RecordedRun[]> {
  const { window, seeds } = trials.setup;
  const tasks = seeds
    .slice(0, SEEDS)
    .map((seed): Task => ({ scenario, seed, ...window, attemptLimitsMs, withResult: true }));
  await trials.runAll(tasks);
  const runs: RecordedRun[] = [];
  for (const task of tasks) runs.push(recordedRun(await trials.resultOf(task)));
  return runs;
}

/** Runs the scenario without faults and spikes, as its traffic was at the beginning. A load that overloads the system is lowered. */
async function quietRun(
  trials: Trials,
  scenario: Scenario,
  attemptLimitsMs: readonly number[],
): Promise<{ quiet: RecordedRun; quietLoad: number | undefined }> {
  const { window, seeds } = trials.setup;
  // A run that begins without traffic has only that of its end to offer.
  const isHeldAtStart = rateAt(scenario, window.fromMs) > 0;
  const beginning = { kind: "faults", faults: [], atMs: window.fromMs, lastsMs: 1, isHeldAtStart } as const;
  const runAt = async (load: number): Promise<RecordedRun> => {
    const { scenario: undisturbed, fromMs } = runOf(scenario, beginning, load, 0);
    const period = { k: window.k, fromMs, toMs: fromMs + QUIET_MS };
    const task = {
      scenario: undisturbed,
      seed: seeds[0] ?? "",
      ...period,
      attemptLimitsMs,
      withResult: true,
    };
    await trials.runAll([task]);
    return recordedRun(await trials.resultOf(task));
  };
  let quiet: RecordedRun | undefined;
  for (const quietLoad of QUIET_LOADS) {
    quiet = await runAt(quietLoad);
    const { share } = lostRequests(quiet.result, quiet.seconds);
    if (share <= HEALTHY_ERROR_RATE && fallingBehind(quiet).length === 0) return { quiet, quietLoad };
  }
  return { quiet: quiet as RecordedRun, quietLoad: undefined };
}
