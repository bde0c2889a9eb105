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
import type { Promtool } from "./promtool.ts";
import type { Question } from "./question.ts";
import { whyEmpty } from "./why-empty.ts";

/** Length of the quiet run, which repeats [ms]. */
const QUIET_MS = 300_000;
/** The quiet run has the first of these shares of the load at which nearly all requests are answered, and nothing falls behind. */
const QUIET_LOADS = [1, 1 / 2, 1 / 4, 1 / 8, 1 / 16];
/** The disturbance begins at several moments between two scrapes or evaluations [s]. */
const MOMENT_S = 10;
const MOMENTS = { least: 3, most: 6 };
/** Maximum share of requests that are lost in a healthy system. */
const HEALTHY = 0.02;
/** Time after the disturbed run in which rules are judged: as long as they look back, within these limits [s]. */
const AFTER_S = { least: 600, most: 1800 };
/** Simulated duration of a disturbance that does not end [s]. */
const ENDLESS_S = 7200;
/** A longer lag that a metric does not show is named as the reason for a silent alert [s]. */
const HIDDEN_S = 10;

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

/** Finds out when alerts fire in the scenario's disturbance, and whether they also fire without it. */
export async function alerts(trials: Trials, scenario: Scenario, inputs: AlertInputs): Promise<AlertsFound> {
  const { rules, metrics, everyS, promtool } = inputs;
  await promtool.check(rules);
  const attemptLimitsMs = limitsFor(rules, metrics);
  const disturbedRuns = await recordedDisturbedRuns(trials, scenario, attemptLimitsMs);
  const { quiet, quietLoad } = await quietRun(trials, scenario, attemptLimitsMs);
  const [disturbedRun] = disturbedRuns as [RecordedRun, ...RecordedRun[]];
  const lost = lostRequests(disturbedRun.result, disturbedRun.seconds);
  const course = courseOf(scenario, disturbedRun, quiet, lost);
  const candidates = candidatesOf(inputs, disturbedRun.result);
  const questions = candidates.flatMap(({ question }) => question ?? []);

  const how = { promtool, quiet };
  const outcomes = await judge(
    questions,
    everyS.map((every) => planFor(every, disturbedRuns, course)),
    how,
  );
  const isWatched = (question: Question) =>
    isSilent(outcomes.get(question)) || (course.ending === "open" && !alwaysFires(outcomes.get(question)));
  const silent = lost.total === 0 ? [] : questions.filter(isWatched);
  const [firstS = 0] = everyS;
  const later = await judge(
    silent,
    [{ everyS: firstS, disturbedRuns: () => [endless(disturbedRun, lost)] }],
    how,
  );
  const empty = await whyEmpty(
    silent.filter((question) => isSilent(later.get(question))),
    { promtool, quiet, everyS: firstS, disturbedRun: endless(disturbedRun, lost) },
  );
  /** Whether an alert that has not fired yet may or may not fire, depending on how the disturbance goes on. */
  const isUndecided = (question: Question) => {
    if (firesInRun(outcomes.get(question), disturbedRun)) return false;
    if (readsBacklogAtEnd(question, course, disturbedRun, quiet)) return true;
    return course.ending === "open" && !isSilent(later.get(question));
  };
  return {
    disturbedRun,
    quietLoad,
    lost,
    course,
    everyS,
    alerts: candidates.map(({ question, ...candidate }) => {
      if (question === undefined) return { ...candidate, intervals: [] };
      const own = outcomes.get(question) ?? [];
      const failed = own.find((outcome) => "reason" in outcome);
      if (failed !== undefined) return { ...candidate, reason: failed.reason, intervals: [] };
      if (isUndecided(question)) return { ...candidate, reason: { kind: "end", what: "" }, intervals: [] };
      const [endlessly] = later.get(question) ?? [];
      return {
        ...candidate,
        never: candidate.never ?? empty.get(question) ?? whyLagIsHidden(question, disturbedRun),
        intervals: own.flatMap((outcome, i) =>
          "reason" in outcome ? [] : [intervalOf(outcome, everyS[i] ?? 0, course, quietLoad !== undefined)],
        ),
        wouldFire:
          endlessly !== undefined && "disturbedRuns" in endlessly
            ? endlessly.disturbedRuns[0]?.firing[0]
            : undefined,
      };
    }),
  };
}

/** When an alert fires in each disturbed run, with each time between two scrapes. */
const firingsOf = (outcomes: readonly Outcome[] = []): (readonly number[])[] =>
  outcomes.flatMap((outcome) =>
    "reason" in outcome ? [] : outcome.disturbedRuns.map(({ firing }) => firing),
  );

const isSilent = (outcomes: readonly Outcome[] = []): boolean =>
  outcomes.every((outcome) => "disturbedRuns" in outcome) && firingsOf(outcomes).flat().length === 0;

/** Whether an alert always fires, even if quiet times follow the run. */
const alwaysFires = (outcomes?: readonly Outcome[]): boolean =>
  firingsOf(outcomes).every((firing) => firing.length > 0);

/** Whether, with some time between two scrapes, an alert fires before the end of each run. */
const firesInRun = (outcomes: readonly Outcome[] | undefined, { seconds }: RecordedRun): boolean =>
  outcomes?.some((outcome) =>
    firingsOf([outcome]).every((firing) => firing.some((atS) => atS <= seconds)),
  ) === true;

/** A backlog that is left at the end of a run goes on to grow or shrink. Neither a quiet time nor a repeated minute shows that. */
const readsBacklogAtEnd = (
  { needs }: Question,
  { stillBehind, unsettled }: Course,
  run: RecordedRun,
  quiet: RecordedRun,
) =>
  needs.some(({ metric }) => metric.is === "level" && unsettled.includes(metric.family)) ||
  needs.some(
    ({ metric }) =>
      metric.is === "level" &&
      stillBehind.includes(metric.family) &&
      partsOf(metric, run.result).some(
        (part) =>
          (levelOf(metric, part, run).at(-1) ?? 0) >
          2 * (max(levelOf(metric, part, quiet), (value) => value) ?? 0),
      ),
  );

/** A replica that receives nothing reports no lag, however far it is behind. */
function whyLagIsHidden({ needs }: Question, run: RecordedRun): string | undefined {
  const isHidden = needs.some(({ metric }) => {
    if (metric.is !== "level" || metric.lagOf !== "received") return false;
    const [reported = 0, real = 0] = [metric, { ...metric, lagOf: "all" as const }].map((one) =>
      max(
        partsOf(one, run.result).flatMap((part) => levelOf(one, part, run)),
        (lagS) => lagS,
      ),
    );
    return real > HIDDEN_S && reported < real / 10;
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
    const { scenario: calm, fromMs } = runOf(scenario, beginning, load, 0);
    const period = { k: window.k, fromMs, toMs: fromMs + QUIET_MS };
    const task = { scenario: calm, seed: seeds[0] ?? "", ...period, attemptLimitsMs, withResult: true };
    await trials.runAll([task]);
    return recordedRun(await trials.resultOf(task));
  };
  let quiet: RecordedRun | undefined;
  for (const quietLoad of QUIET_LOADS) {
    quiet = await runAt(quietLoad);
    const { share } = lostRequests(quiet.result, quiet.seconds);
    if (share <= HEALTHY && fallingBehind(quiet).length === 0) return { quiet, quietLoad };
  }
  return { quiet: quiet as RecordedRun, quietLoad: undefined };
}
