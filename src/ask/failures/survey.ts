import { budgetIdOf } from "../../answer/first/goal-words.ts";
import type { Task } from "../../execute/task.ts";
import { type FailureRow, type FailureSurvey, judgedGoals } from "../../result/ask/failures.ts";
import { hongbao } from "../../result/command-text.ts";
import { allFailures, type Failure, surveyedFailures } from "../../scenario/failures/catalogue.ts";
import { isAmong, reachOfSteps } from "../../scenario/failures/reach.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { scale } from "../../scenario/units/unit.ts";
import { mergeOverrides, type Overrides } from "../overrides.ts";
import type { Trials } from "../trials.ts";
import { type Effects, effectsOf, type FinishedRun, hasRequests, stepsWithTraffic } from "./effects.ts";
import { experimentOf, type FailureExperiment, secondsText } from "./experiment.ts";
import { omittedKeys } from "./omitted-keys.ts";
import { requestPeaks, startsCovering } from "./peaks.ts";
import { recoveryOf, recoveryTask } from "./recovery.ts";
import { busiestMs, timingOf, windowsOf } from "./timing.ts";
import { outlastsRun, ranked, verdictOf, worstRow } from "./verdict.ts";
import { fitsWindows, goalsThat, isMissed, notJudgedIn } from "./window-goals.ts";

export interface SurveyOptions {
  /** By default, the usual failures of all parts that the file describes. */
  readonly failures?: readonly Failure[] | undefined;
  /** By default, the first seed of the trials. */
  readonly seed?: string;
  /** Whole seconds by which the failures begin later, to meet health checks at another moment [ms]. */
  readonly shiftMs?: number;
  /** The time that spares get to take over. By default `failures.within`, or else it follows from each part's health checks and failovers [ms]. */
  readonly withinMs?: number | undefined;
  /** Returns `hongbao run` for the file with these flags, which include the overrides of the trials. */
  readonly commandOf?: (flags: readonly string[]) => string;
  readonly onProgress?: (done: number, total: number) => void;
}

/** The effects of each experiment by its key, or why they are unknown. */
type Findings = Map<string, (Effects & Pick<FailureRow, "recovery">) | string>;

const keyOf = ({ failure, timing }: FailureExperiment, id = failure.id): string => `${id} ${timing.atMs}`;

/** Breaks parts one at a time, at the peaks of their traffic. An interruption, a limit or a failed run only leaves failures in `notRun`. */
export async function surveyFailures(trials: Trials, options: SurveyOptions = {}): Promise<FailureSurvey> {
  const scenario = trials.scenarioAt([]) as Scenario;
  const all = allFailures(scenario);
  const {
    failures = surveyedFailures(all),
    seed = trials.setup.seeds[0] ?? "",
    shiftMs = 0,
    withinMs = scenario.failures?.within,
  } = options;
  const atMs = busiestMs(scenario, trials.setup.window);
  const wanted = new Set(failures.map(({ id }) => id));
  const needed = new Set([...wanted, ...failures.map(plainLossOf)]);
  const tried = all.filter(({ id }) => needed.has(id));
  const reach = reachOfSteps(scenario);
  const withinOf = (failure: Failure) => timingOf(failure, atMs, withinMs).withinMs;
  const peaks = new Map(
    [...new Set(tried.map(withinOf))].map((ms) => [ms, requestPeaks(scenario, trials.setup.window, ms)]),
  );
  const plans = tried.map((failure) => {
    const own = peaks
      .get(withinOf(failure))
      ?.filter(({ request }) => isAmong(failure, reach.get(request)?.loads));
    const { starts, tooEarly } = startsCovering(own ?? [], atMs);
    const timings = starts.map((ms) => timingOf(failure, ms + shiftMs, withinMs));
    return {
      failure,
      tooEarly,
      experiments: timings.map((timing) => experimentOf(trials, failure, timing, seed)),
    };
  });
  const experimentsOf = (some: typeof plans) => some.flatMap(({ experiments }) => experiments);
  const { findings, baselines, loaded } = await perform(trials, experimentsOf(plans), options);
  const asked = plans.filter(({ failure }) => wanted.has(failure.id));
  await testRecoveries(trials, experimentsOf(asked), findings, options);
  const rows = asked.map(({ failure, tooEarly, experiments }) => {
    const found = experiments.map((experiment) => rowOf(trials, experiment, findings, options));
    const row = found.find((one) => "why" in one) ?? worstRow(found.filter((one) => "verdict" in one));
    const untested = whyUntested(failure, tooEarly, loaded.has(failure.id));
    return "why" in row || row.unused !== undefined || untested === undefined ? row : { ...row, untested };
  });
  const goals = baselines.flatMap(({ result }) => result.goals ?? []);
  return {
    seed,
    start: scenario.run.from,
    atMs: atMs + shiftMs,
    steps: [...new Set(baselines.flatMap(({ result }) => stepsWithTraffic(result)))],
    missedAnyway: judgedGoals(goalsThat(isMissed, goals)),
    notJudged: notJudgedIn(scenario, goals),
    rows: ranked(rows.filter((row) => "verdict" in row)),
    notRun: rows.filter((row) => "why" in row),
  };
}

function whyUntested({ hasWeakerPeer }: Failure, tooEarly: readonly string[], isLoaded: boolean) {
  if (tooEarly.length > 0)
    return `the peak of ${tooEarly.join(", ")} is over before a spare can be judged; begin the run earlier`;
  if (!isLoaded) return "too few requests use the part; raise their rate";
  return hasWeakerPeer
    ? "only the first shard or cell can fail, but another has fewer servers or more users"
    : undefined;
}

/**
 * A part without a spare should cost no more requests when it hangs or is slow than when it is down. Returns the id of the failure
 * that shows this cost, or else the failure's own id.
 */
const plainLossOf = ({ id, group, part, mode, share, reachedAs }: Failure): string =>
  share === 1 && reachedAs !== undefined && (mode === "hangs" || mode === "slow")
    ? `${group}/${part}/down`
    : id;

async function perform(
  trials: Trials,
  experiments: readonly FailureExperiment[],
  { onProgress }: SurveyOptions,
) {
  const tasks = experiments.flatMap(({ baseline, broken, unused, tooLarge }) =>
    tooLarge ? [] : unused ? [baseline] : [baseline, broken],
  );
  await trials.runAffordable(tasks, onProgress);
  const completeRun = async (task: Task) => {
    const run = await trials.storedRun(task);
    return typeof run === "string" || run.result.complete ? run : run.result.incompleteBecause.join("; ");
  };
  const reach = reachOfSteps(trials.scenarioAt([]) as Scenario);
  const baselines = new Map<string, FinishedRun | string>();
  const findings: Findings = new Map();
  const loaded = new Set<string>();
  const find = async (experiment: FailureExperiment) => {
    const { timing, baseline, broken, unused } = experiment;
    const key = JSON.stringify([timing, baseline.k]);
    const usual = baselines.get(key) ?? (await completeRun(baseline));
    baselines.set(key, usual);
    if (typeof usual === "string") return usual;
    if (stepsWithTraffic(usual.result).length === 0) return "no request arrives at that time";
    if (hasRequests(experiment, usual, reach)) loaded.add(experiment.failure.id);
    const run = unused ? usual : await completeRun(broken);
    return typeof run === "string" ? run : effectsOf(experiment, run, usual, reach);
  };
  // One after another, because the results of a large system do not fit into memory together.
  for (const experiment of experiments)
    findings.set(keyOf(experiment), experiment.tooLarge ?? (await find(experiment)));
  return { findings, loaded, baselines: [...baselines.values()].filter((run) => typeof run !== "string") };
}

/** A long backlog looks like a system that stays down, so a longer run follows each such failure. */
async function testRecoveries(
  trials: Trials,
  experiments: readonly FailureExperiment[],
  findings: Findings,
  { onProgress }: SurveyOptions,
): Promise<void> {
  const tests = experiments.flatMap((experiment) => {
    const id = keyOf(experiment);
    const effects = findings.get(id);
    return typeof effects === "object" && outlastsRun(effects)
      ? { id, effects, task: recoveryTask(experiment) }
      : [];
  });
  const before = trials.runs;
  await trials.runAffordable(
    tests.map(({ task }) => task),
    (done, total) => onProgress?.(before + done, before + total),
  );
  for (const { id, effects, task } of tests) {
    const run = await trials.storedRun(task);
    findings.set(
      id,
      typeof run === "string" ? run : { ...effects, recovery: recoveryOf(effects, task, run) },
    );
  }
}

function rowOf(
  trials: Trials,
  experiment: FailureExperiment,
  findings: Findings,
  { commandOf = (flags) => hongbao("run", "FILE", ...flags) }: SurveyOptions,
): FailureRow | FailureSurvey["notRun"][number] {
  const { failure, timing, unused, broken } = experiment;
  const { id, group, part, mode, label, like, hasSpare } = failure;
  const [effects = "", plain = ""] = [id, plainLossOf(failure)].map((of) =>
    findings.get(keyOf(experiment, of)),
  );
  if (typeof effects === "string") return { id, label, why: effects };
  if (typeof plain === "string") return { id, label, why: plain };
  const steps = effects.steps.map((step, i) =>
    plain === effects ? step : { ...step, expected: Math.min(step.expected, plain.steps[i]?.during ?? 1) },
  );
  const judged = { ...effects, steps, hasSpare, ...(unused !== undefined && { unused }) };
  const set = [...experiment.set, ...windowsOfMissed(trials, experiment, effects)];
  const { seed, k, fromMs, toMs } = broken;
  return {
    ...{ id, group, part, mode, label, like: [...like] },
    ...judged,
    verdict: verdictOf(judged),
    omitted: omittedKeys(experiment, effects),
    ...{ ...timing, set, k, fromMs, toMs },
    command: commandOf([
      `--seed=${seed}`,
      ...(broken.scenario.run.scale === 1 && k === 1 ? [] : ["--scale", scale.print(k)]),
      ...["--from", secondsText(fromMs), "--to", secondsText(toMs)],
      ...mergeOverrides(trials.setup.sets, set).flatMap((override) => ["--set", override]),
    ]),
  };
}

/** Gives missed goals their windows, so that a row's command misses them, too, and looks for fixes that meet them there. */
function windowsOfMissed(trials: Trials, { set, timing }: FailureExperiment, { missed }: Effects): Overrides {
  const sets = (trials.scenarioAt(set) as Scenario).budgets.filter(fitsWindows).flatMap((budget) => {
    const window = (["after", "settled"] as const).find((name) =>
      missed[name].some((id) => budgetIdOf({ id }) === budget.id),
    );
    if (window === undefined) return [];
    const { fromMs, toMs } = windowsOf(timing)[window];
    return `budgets.${budget.id}.when={from: ${secondsText(fromMs)}, to: ${secondsText(toMs)}}`;
  });
  return trials.isValid([...set, ...sets]) ? sets : [];
}
