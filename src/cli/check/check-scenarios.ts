import {
  allVerdicts,
  CHECK_FORMAT,
  CHECK_VERSION,
  type CheckedScenario,
  type CheckReport,
  levelOf,
  type Policy,
  VERDICTS,
  type Verdict,
} from "../../analysis/check/check-report.ts";
import { isSurelyClose, withCloseEnds } from "../../analysis/check/close-verdict.ts";
import { type CoarseScale, coarseVerdict } from "../../analysis/check/coarse-verdict.ts";
import { Decision } from "../../analysis/check/decide.ts";
import { budgetFigures, describedIn } from "../../analysis/check/figures-of-runs.ts";
import { LOOKS, looksFor } from "../../analysis/check/limit.ts";
import { type Evaluator, type ReplicationOutcome, replicate } from "../../analysis/execute/replicate.ts";
import { confirmPasses } from "../../analysis/experiment/confirm-passes.ts";
import { warningText } from "../../findings/run/caveat.ts";
import { engineVersion } from "../../result/engine-version.ts";
import { busyText, neededScale } from "../../result/figures/busy-components.ts";
import { asksForGood, type Replication } from "../../result/figures/figure.ts";
import type { Need } from "../../result/parts/need.ts";
import { conditionsOf } from "../../result/parts/needs.ts";
import { keysSentence, needsSentence } from "../../result/parts/needs-text.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import { seedsOf } from "../../result/seeds.ts";
import { msg, plainText } from "../../result/text/message.ts";
import { runAmongText } from "../../result/text/seed-text.ts";
import { withoutProvoked } from "../../scenario/budgets/provoked.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { offeredLoad } from "../../scenario/checks/traffic.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import type { Checkable, Runnable } from "../engine.ts";
import { atScale } from "../options/chosen-window.ts";
import { partialPeriod, scaleOf } from "../options/window-options.ts";
import { replayCommand } from "../repeat-command.ts";
import type { RunsStage } from "../terminal/runs-progress.ts";
import type { GateOptions } from "./check-gate.ts";
import { runsThatCount, type ScaledRuns } from "./chosen-scale-runs.ts";
import { keepingMisses, type SeenRuns, withRows } from "./seen-misses.ts";

interface CheckOptions extends GateOptions {
  /** Undefined for the default schedule. */
  looks: readonly number[] | undefined;
  /** Receives the runs that a page draws. */
  seenRuns?: SeenRuns;
  /** Whether to search for the defaults that decide a missed budget. */
  testsDefaults?: boolean;
}

/** The stages after the first seeds. Their runs depend on the verdicts so far. */
function laterStages(scenarios: readonly Runnable[]): RunsStage[] {
  const further = { name: "more runs as needed" };
  if (scenarios.every(({ gate }) => gate === undefined)) return [further];
  return scenarios.length === 1
    ? [further, { name: "failure gate" }]
    : [{ name: "more runs and failure gates" }];
}

/** Checks scenarios in parallel, as far as there are workers. The report keeps their order. */
export async function checkScenarios(
  scenarios: readonly Runnable[],
  leftOut: readonly Checkable[],
  options: CheckOptions,
): Promise<CheckReport> {
  options.beginStages([{ name: "first seeds", isForeseen: true }, ...laterStages(scenarios)]);
  // Several scenarios are in different stages at the same time, so none of them names its stages.
  const optionsOfEach = scenarios.length === 1 ? options : { ...options, beginStages: () => {} };
  const checked = await Promise.all(scenarios.map((scenario) => checkScenario(scenario, optionsOfEach)));
  const most = Math.max(...LOOKS, ...checked.map(({ seeds }) => seeds.length));
  return reportOf(checked, options.looks ?? looksFor(0).filter((seeds) => seeds <= most), leftOut);
}

/** The document of a check. */
export function reportOf(
  scenarios: CheckedScenario[],
  looks: readonly number[],
  leftOut: readonly Checkable[] = [],
): CheckReport {
  const verdicts = scenarios.flatMap(allVerdicts);
  const count = (word: string) => verdicts.filter(({ verdict }) => verdict === word).length;
  return {
    format: CHECK_FORMAT,
    version: CHECK_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    looks: [...looks],
    scenarios,
    leftOut: leftOut.map(({ file, scenario: { name } }) => ({ file, name })),
    counts: Object.fromEntries(VERDICTS.map((word) => [word, count(word)])) as CheckReport["counts"],
  };
}

async function checkScenario(runnable: Runnable, options: CheckOptions): Promise<CheckedScenario> {
  const found = runnable.isScaleChosen
    ? await checkAtChosenScale(runnable, options)
    : await checkBudgets(runnable, options, false);
  const judged = await withConfirmedPasses(found, options);
  const checked =
    options.testsDefaults && judged.verdicts.some(({ verdict }) => verdict !== "pass")
      ? await (await import("./check-defaults.ts")).withDefaultsOfCheck(judged, found.ran, options)
      : judged;
  if (runnable.gate === undefined) return checked;
  return (await import("./check-gate.ts")).withGate(checked, runnable, runnable.gate, options);
}

/** The verdicts on the budgets from runs at one scale. */
interface CheckedBudgets extends ScaledRuns {
  readonly checked: CheckedScenario;
  /** The scenario at that scale. */
  readonly ran: Runnable;
}

async function withConfirmedPasses(
  { checked, ran: { scenario: anyScenario, window, liftable }, replications: runs }: CheckedBudgets,
  options: CheckOptions,
): Promise<CheckedScenario> {
  const scenario = architectureOf(anyScenario);
  if (scenario === undefined || liftable === undefined) return checked;
  const { read } = await liftable();
  return confirmPasses(checked, { ...options, scenario, read, window, runs });
}

async function checkAtChosenScale(runnable: Runnable, options: CheckOptions): Promise<CheckedBudgets> {
  const { found, choice } = await runsThatCount(
    runnable,
    (k, isProvisional) => checkBudgets(atScale(runnable, k), options, isProvisional),
    options,
    laterStages([runnable]),
  );
  return { ...found, checked: { ...found.checked, chosenScale: choice } };
}

/** Ends the runs of a decision once more seeds are of no use at this scale. */
function endingEarly(decision: Decision, { isScaleChosen }: Runnable, isProvisional: boolean): Evaluator {
  let isOver = false;
  return {
    get wanted() {
      return isOver ? undefined : decision.wanted;
    },
    see(replications) {
      decision.see(replications);
      const isDiscarded = isScaleChosen === true && neededScale(replications) !== undefined;
      isOver = isDiscarded || (isProvisional && decision.all.some(isSurelyClose));
    },
  };
}

/** @param isProvisional whether a close verdict will be repeated at a finer scale */
async function checkBudgets(
  runnable: Runnable,
  options: CheckOptions,
  isProvisional: boolean,
): Promise<CheckedBudgets> {
  const { policy, executor, signal } = options;
  const { scenario, window, limits, tooCoarse } = runnable;
  // No number of seeds passes a budget at a scale that is too coarse.
  const looks = options.looks ?? (tooCoarse === undefined ? undefined : LOOKS);
  const architecture = architectureOf(scenario);
  const range = architecture && workRangeOf(architecture);
  // At a coarse scale, or with a range of work, a miss may still become undecided.
  const failsCheck = (missed: Verdict) =>
    tooCoarse === undefined && range === undefined && levelOf(missed, policy) === "error";
  const judge = async (anyScenario: AnyScenario, runner = executor) => {
    const decision = new Decision(limits, looks, { failsCheck, rareSeeds: "further" });
    const seeds = (wanted: number) => seedsOf(scenario.run.seed, wanted);
    const evaluator = endingEarly(decision, runnable, isProvisional);
    const replicated = await replicate({ scenario: anyScenario, ...window }, seeds, evaluator, runner, {
      signal,
    });
    return { replicated, verdicts: decision.all };
  };
  const texts = new Map<string, string>();
  const { replicated, verdicts } = await judge(scenario, keepingMisses(executor, texts));
  const decisive = await atDecidingScale(runnable, replicated, verdicts, options);
  const ends = await Promise.all((range?.ends ?? []).map((end) => judge(end)));
  const isSure = ({ id, verdict }: Verdict) =>
    verdict === "no data" ||
    ends.every((end) => end.verdicts.some((other) => other.id === id && other.verdict === verdict));
  const sure = verdicts.map(
    (verdict): Verdict =>
      range === undefined || isSure(verdict) ? verdict : { ...verdict, verdict: "undecided", why: range.why },
  );
  const atEnds = ends.flatMap((end) => end.verdicts);
  const checked = checkedScenario(runnable, replicated, sure, policy, decisive);
  return {
    checked: withRows(checked, texts, runnable.flags, options.seenRuns),
    ran: runnable,
    replications: [replicated, ...ends.map((end) => end.replicated)].flatMap((runs) => runs.replications),
    verdicts: withoutProvoked(withCloseEnds(sure, atEnds, scenario), runnable.gate?.scenario),
    isCutShort: signal.aborted || replicated.error !== null,
  };
}

/** Why the scale of some runs allows no verdict: the scenario needs a finer one, or a light component has become busy. */
function coarseScaleOf(
  { tooCoarse }: Runnable,
  replications: readonly Replication[],
): CoarseScale | undefined {
  const needed = neededScale(replications);
  if (needed === undefined) return tooCoarse;
  const decidingK = Math.min(needed.k, tooCoarse?.decidingK ?? needed.k);
  return { decidingK, why: `${busyText({ ...needed, k: decidingK })}; use --scale 1/${decidingK}` };
}

/** A run at the deciding scale takes at most as long as this number of coarse runs: about as many as a check may take. */
const COARSE_RUNS_MAX = 20;

/** If budgets fail at a scale that is too coarse, judges them by one run at the deciding scale, unless that takes too long. */
async function atDecidingScale(
  runnable: Runnable,
  { replications: coarseRuns, interrupted, error }: ReplicationOutcome,
  judged: readonly Verdict[],
  { executor, signal }: CheckOptions,
): Promise<readonly Verdict[]> {
  const { scenario, window, limits, isScaleChosen } = runnable;
  const k = scaleOf(scenario, window);
  // At a chosen scale, all runs are repeated instead.
  const tooCoarse = isScaleChosen ? undefined : coarseScaleOf(runnable, coarseRuns);
  if (tooCoarse === undefined || k === null || k > COARSE_RUNS_MAX * tooCoarse.decidingK) return [];
  if (interrupted || error !== null || !judged.some(({ verdict }) => verdict === "fail")) return [];
  const decision = new Decision(limits, [1]);
  const task = { scenario, ...window, k: tooCoarse.decidingK };
  const seeds = () => seedsOf(scenario.run.seed, 1);
  const { replications } = await replicate(task, seeds, decision, executor, { signal });
  return replications.every((run) => run.complete && run.tooCoarse === undefined) ? decision.all : [];
}

/**
 * The verdicts on one scenario, each with the budget's position in the file and its effect on the exit code.
 *
 * @param decisive verdicts of a run at the deciding scale, if that of the others is too coarse
 */
export function checkedScenario(
  runnable: Runnable,
  { replications, interrupted, error, blame }: ReplicationOutcome,
  judged: readonly Verdict[],
  policy: Policy,
  decisive: readonly Verdict[] = [],
): CheckedScenario {
  const {
    file,
    scenario,
    sha256,
    simulation,
    places,
    defaultsAt,
    window,
    flags,
    dataWarnings = [],
  } = runnable;
  const tooCoarse = coarseScaleOf(runnable, replications);
  const verdicts = judged.map((verdict) =>
    tooCoarse === undefined
      ? verdict
      : coarseVerdict(
          verdict,
          tooCoarse,
          decisive.find(({ id }) => id === verdict.id),
        ),
  );
  const onlyIf = conditionOf(replications, verdicts);
  const has = (word: Verdict["verdict"]) => verdicts.some(({ verdict }) => verdict === word);
  const caveat = has("pass") && !has("fail") ? caveatOf(replications) : undefined;
  const set = flags.filter((_, i) => flags[i - 1] === "--set");
  const architecture = architectureOf(scenario);
  const load =
    architecture &&
    offeredLoad(architecture, window.fromMs ?? architecture.run.begin, window.toMs ?? architecture.run.to);
  const period = partialPeriod(scenario, window);
  return {
    file,
    name: scenario.name,
    ...(set.length === 0 ? {} : { set }),
    sha256,
    simulation,
    start: architecture?.run.from ?? null,
    k: scaleOf(scenario, window),
    ...(period && { period }),
    seeds: replications.map(({ seed }) => seed),
    events: replications.reduce((sum, { events }) => sum + events, 0),
    ...(load && { load: { ...load, warnings: [...dataWarnings] } }),
    interrupted,
    error,
    ...(blame === undefined ? {} : { blame }),
    ...(onlyIf === undefined
      ? {}
      : { onlyIf: { text: onlyIf, place: defaultsAt ?? { file, line: null, column: null } } }),
    ...(caveat && { caveat }),
    ...(architecture?.plan !== undefined && { hasPlan: true as const }),
    verdicts: verdicts.map((verdict) => ({
      ...verdict,
      measures: describedIn(budgetFigures(replications, verdict.id)).measures,
      place: places[verdict.budget] ?? { file, line: null, column: null },
      replay: verdict.worst === null ? null : replayCommand(file, [`--seed=${verdict.worst.seed}`, ...flags]),
      level: levelOf(verdict, policy),
      ...(verdict.verdict === "pass" && mergedAssumptions(budgetFigures(replications, verdict.id))),
    })),
  };
}

/** The conditions under which budgets pass although the scenario does not state them: the maximum need of all seeds. */
function conditionOf(replications: readonly Replication[], verdicts: readonly Verdict[]): string | undefined {
  const figures = replications.flatMap(({ budgets }) => budgets);
  const isGood = (verdict: Verdict) =>
    verdict.verdict === "pass" &&
    figures.some((figure) => figure.id === verdict.id && asksForGood(figure, verdict));
  if (!verdicts.some(isGood)) return undefined;
  const most = new Map<string, Need>();
  for (const need of replications.flatMap(({ needs = [] }) => needs))
    if (need.most > (most.get(need.key)?.most ?? 0)) most.set(need.key, need);
  const conditions = conditionsOf([...most.values()]);
  if (conditions.length === 0) return undefined;
  return plainText(msg`This assumes that ${needsSentence(conditions, "has")}. ${keysSentence(conditions)}`);
}

/** The warning of the first run that has one, and the number of runs with a warning. */
function caveatOf(replications: readonly Replication[]): string | undefined {
  // Longer runs replace the warning of saturation, except for a queue within its allowed lag.
  const endsSaturated = replications.some((run) => run.endsSaturated);
  const warned = replications.flatMap(({ seed, caveats = [] }) => {
    const shown = caveats.filter(({ kind }) => kind !== "saturated" || !endsSaturated);
    const caveat = warningText(shown.map(({ kind, text }) => ({ kind, text: `${text} (warning[${kind}])` })));
    return caveat === undefined ? [] : { seed, caveat };
  });
  const [first] = warned;
  if (first === undefined) return undefined;
  const run = runAmongText(
    first.seed,
    replications.map(({ seed }) => seed),
  );
  if (warned.length === 1) return `In ${run} (--seed=${first.seed}), ${first.caveat}.`;
  const isInAll = warned.length === replications.length;
  if (isInAll && warned.every(({ caveat }) => caveat === first.caveat))
    return `In all ${replications.length} runs, ${first.caveat}.`;
  const runs = `${isInAll ? "All" : `${warned.length} of`} ${replications.length} runs`;
  return `${runs} have a warning. For example, in ${run} (--seed=${first.seed}), ${first.caveat}.`;
}
