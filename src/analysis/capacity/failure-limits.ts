import { greatest } from "d3-array";
import type { FailureLimit } from "../../result/capacity/failure-limit.ts";
import type { System } from "../../result/capacity/system.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";
import { overloadIn } from "../experiment/survival.ts";
import { findBoundary } from "../search/limit/boundary.ts";
import { RunLimitError, Trials, unlessRunLimit } from "../search/trials.ts";
import { type AfterFailure, FailureJudge, isPromising } from "./after-failure.ts";
import {
  campusCase,
  type FailureCase,
  failureCases,
  hardestCase,
  shareOfLimitLeft,
} from "./failure-cases.ts";
import { atLoad, faultlessOverrides, type SearchContext } from "./trying.ts";

/** The most runs for the limit after a failure, for each of its rows of the gate. */
const RUNS_PER_ROW = 80;
/** The limit is searched to this factor. Closer to it, chance decides. */
const BRACKET_RATIO_MAX = 1.12;

/** The end of the search for the largest load at which a failure is survived. */
type SurvivedLoad =
  | { readonly kind: "found"; readonly load: number }
  | { readonly kind: "none" }
  | { readonly kind: "too few runs" };

/**
 * The largest load after each failure that must be survived. If the scenario names none, that after the hardest of the usual failures.
 *
 * @param limit the largest load that is tried, apart from today's
 * @param runsMax for all failures together
 */
export async function failureLimits(
  context: SearchContext,
  limit: number,
  runsMax: number,
): Promise<FailureLimit[]> {
  const scenario = context.trials.scenarioAt(atLoad(limit)) as Scenario;
  const hardestFailure = hardestCase(scenario);
  const failures = failureCases(scenario).filter(
    ({ isRequired, id }) => isRequired || id === hardestFailure?.id,
  );
  const limits: FailureLimit[] = [];
  let runsLeft = runsMax;
  for (const failure of failures) {
    const standsForAllDataCentres = !failure.isRequired && failure.campus !== undefined;
    const failureLimit = standsForAllDataCentres
      ? await limitAfterAnyDataCentre(context, failure, limit, runsLeft)
      : await limitAfter(context, failure, limit, Math.min(RUNS_PER_ROW * failure.rows.length, runsLeft));
    runsLeft -= failureLimit.runs;
    limits.push(failureLimit);
  }
  return limits;
}

/**
 * The lowest limit after the loss of a data centre. It searches the limit after one loss, and tries the other losses at that load. If one
 * of them is not survived there, the search is repeated for that one.
 */
async function limitAfterAnyDataCentre(
  context: SearchContext,
  loss: FailureCase,
  limit: number,
  runsMax: number,
  otherLosses = failureCases(context.trials.scenarioAt([]) as Scenario).filter(({ id }) => id !== loss.id),
): Promise<FailureLimit> {
  const failureLimit = await limitAfter(context, loss, limit, Math.min(RUNS_PER_ROW, runsMax));
  if (failureLimit.met === null) return failureLimit;

  const { load } = failureLimit.met;
  const { setup, options } = context.trials;
  const trials = new Trials(setup, { ...options, runsMax: runsMax - failureLimit.runs }).on(atLoad(load));
  const worseLoss = await worstNotSurvived(new FailureJudge(trials, context.command), otherLosses);
  const runs = failureLimit.runs + trials.runs;
  // Stored runs count, too. Otherwise a repeated command would get further, and give another result.
  if (trials.end === "limited" || runs > runsMax)
    return { ...failureLimit, met: null, unknown: "too few runs", runs };
  if (worseLoss === undefined) return { ...failureLimit, runs };

  const remainingLosses = otherLosses.filter((otherLoss) => otherLoss !== worseLoss);
  const lowerLimit = await limitAfterAnyDataCentre(context, worseLoss, load, runsMax - runs, remainingLosses);
  return { ...lowerLimit, runs: runs + lowerLimit.runs };
}

/** The failure whose short run misses by most. If none misses, the first that does not pass the gate, which also judges lost writes. */
async function worstNotSurvived(
  judge: FailureJudge,
  failures: readonly FailureCase[],
): Promise<FailureCase | undefined> {
  const shortRuns = await judge.screenAll(failures, true);
  const misses = shortRuns.filter((shortRun) => !isPromising(shortRun));
  const worstMiss = greatest(misses, ({ survival }) => survival.loss);
  if (worstMiss !== undefined) return failures[shortRuns.indexOf(worstMiss)];
  for (const failure of failures) {
    const { state } = await judge.confirm(failure, true);
    if (state !== "met") return failure;
  }
  return undefined;
}

async function limitAfter(
  context: SearchContext,
  failure: FailureCase,
  limit: number,
  runsMax: number,
): Promise<FailureLimit> {
  const { id, label, isRequired } = failure;
  const { trials, command } = context;
  const today = (trials.scenarioAt([]) as Scenario).traffic.load ?? 1;
  const loads = new TriedLoads(new Trials(trials.setup, { ...trials.options, runsMax }), command, failure);
  const { experiments, untested: whyUntested } = loads.judgeAt(limit).plan(failure);
  const description = { id, label, isRequired, today, withinMs: experiments[0]?.timing.withinMs ?? 0 };

  const untried = {
    ...description,
    unjudged: [],
    met: null,
    missed: null,
    runs: 0,
    command: loads.commandAt(limit),
  };
  if (experiments.some(({ tooLarge }) => tooLarge)) return { ...untried, unknown: "too large to simulate" };
  if (whyUntested !== undefined) return { ...untried, unknown: "not possible in this run", why: whyUntested };

  const survived = await survivedLoad(context, loads, limit, today);
  const { lowestMiss, outcomes } = loads;
  const shownLoad = survived.kind === "found" ? survived.load : (lowestMiss ?? Math.min(...outcomes.keys()));
  const outcome = outcomes.get(shownLoad);
  const record: FailureLimit = {
    ...description,
    unjudged: [...(outcome?.unjudged ?? [])],
    missed: lowestMiss === undefined ? null : { load: lowestMiss },
    runs: loads.trials.runs,
    command: outcome?.command() ?? loads.commandAt(lowestMiss ?? limit),
    met: null,
  };
  if (survived.kind === "too few runs") return { ...record, unknown: "too few runs" };
  if (survived.kind === "none" || outcome === undefined) {
    if (lowestMiss === undefined) record.unknown = "too few requests";
    if (outcome?.why !== undefined) record.why = outcome.why;
    return record;
  }
  const run = await loads.trials.storedRun(outcome.survival.experiment.broken);
  const incident = typeof run === "string" ? undefined : run.result.incidents?.[0];
  return {
    ...record,
    met: { load: survived.load, seeds: outcome.seeds, avoidedAfterMs: incident?.avoidedAfterMs ?? null },
  };
}

/** Searches up to the limit without the failure, and then tries today's load if that is higher. */
async function survivedLoad(
  { trials }: SearchContext,
  loads: TriedLoads,
  limit: number,
  today: number,
): Promise<SurvivedLoad> {
  const shareLeft = shareOfLimitLeft(trials.scenarioAt(atLoad(limit)) as Scenario, loads.failure);
  const survived = await searchUpToLimit(loads, limit * Math.min(1, shareLeft), limit, today).catch(
    unlessRunLimit,
  );
  if (survived === undefined) return { kind: "too few runs" };
  if (survived.kind !== "found" || today <= limit || loads.lowestMiss !== undefined) return survived;

  // The failure replaces the file's own faults. If these have set the limit, today's load may be survived although it is above the limit.
  // Without faults it cannot be, and a short run only looks for a miss to report.
  const hasFaults = faultlessOverrides(trials.scenarioAt([]), trials.setup.window).length > 0;
  const passesToday = await loads.passes(today, hasFaults ? "confirm" : "screen").catch(unlessRunLimit);
  return passesToday && hasFaults ? { kind: "found", load: today } : survived;
}

/**
 * Bisects with short runs, and then lowers the load in growing steps until the gate confirms it. Loads are factors on a guess. The lowest
 * is half of the guess or of today's load.
 *
 * @throws RunLimitError
 */
async function searchUpToLimit(
  loads: TriedLoads,
  guess: number,
  limit: number,
  today: number,
): Promise<SurvivedLoad> {
  const loadAt = (factor: number) => Math.min(limit, Number((factor * guess).toPrecision(4)));
  const passesShortRun = (factor: number) => loads.passes(loadAt(factor), "screen");
  const factorMin = Math.min(today, guess) / 2 / guess;
  const factorMax = limit / guess;
  const boundary = await findBoundary(await passesShortRun(1), passesShortRun, {
    up: [BRACKET_RATIO_MAX, BRACKET_RATIO_MAX ** 2, factorMax].filter(
      (factor) => factor > 1 && factor <= factorMax,
    ),
    down: [0.92, 0.75, 0.4, factorMin].filter((factor) => factor >= factorMin),
    close: BRACKET_RATIO_MAX,
  });
  if (boundary.holds === null) return { kind: "none" };

  let factor = boundary.holds;
  for (let step = Math.sqrt(BRACKET_RATIO_MAX); ; step *= step) {
    const load = loadAt(factor);
    // Whether today's traffic survives matters more than the last few per cent.
    const isTodayUndecided = load < today && today < (loads.lowestMiss ?? limit);
    if (isTodayUndecided && (await loads.passes(today, "confirm"))) return { kind: "found", load: today };
    if (await loads.passes(load, "confirm")) return { kind: "found", load };
    if (factor <= factorMin) return { kind: "none" };
    // If the gate fails without a missed budget, such as for lost data, it often does so at any load. The lowest load shows that at once.
    const outcome = loads.outcomes.get(load);
    const failsWithoutMissedBudget = outcome?.state === "missed" && outcome.goals.length === 0;
    if (failsWithoutMissedBudget && !(await loads.passes(loadAt(factorMin), "confirm")))
      return { kind: "none" };
    factor = Math.max(factorMin, factor / step);
  }
}

/** Runs one failure at several loads, and remembers the outcomes. */
class TriedLoads {
  readonly trials: Trials<Window>;
  readonly failure: FailureCase;
  readonly outcomes = new Map<number, AfterFailure>();
  /** The lowest load that has missed a budget, or overloads a component. */
  lowestMiss: number | undefined;
  private readonly searchCommand: string;

  constructor(trials: Trials<Window>, searchCommand: string, failure: FailureCase) {
    this.trials = trials;
    this.searchCommand = searchCommand;
    this.failure = failure;
  }

  judgeAt(load: number): FailureJudge {
    return new FailureJudge(this.trials.on(atLoad(load)), this.searchCommand);
  }

  commandAt(load: number): string {
    return this.judgeAt(load).commandOfPlan(this.failure);
  }

  /**
   * @param test "screen" is a short run, which passes unless it shows a miss. "confirm" is the gate.
   * @throws RunLimitError
   */
  async passes(load: number, test: "screen" | "confirm"): Promise<boolean> {
    const judge = this.judgeAt(load);
    const isOverloaded = judge.plan(this.failure).experiments.some(overloadIn);
    if (!isOverloaded) {
      // Stored runs count, too. Otherwise a repeated command would get further, and give another result.
      if (this.trials.runs >= (this.trials.options.runsMax ?? Number.POSITIVE_INFINITY))
        throw new RunLimitError();
      const outcome = await judge[test](this.failure);
      if (this.trials.end === "limited") throw new RunLimitError();
      this.outcomes.set(load, outcome);
      if (isPromising(outcome)) return test === "screen" || outcome.state === "met";
    }
    this.lowestMiss = Math.min(load, this.lowestMiss ?? load);
    return false;
  }
}

/** One run of the scenario's own load after the loss of its largest data centre; null if there is no such run. */
export async function lostCampus(
  { trials, command }: SearchContext,
  scenario: Scenario,
): Promise<System["lost"]> {
  const loss = campusCase(scenario);
  if (loss?.campus === undefined) return null;
  const { state, survival } = await new FailureJudge(trials, command).screen(loss);
  if (survival.isMissing) return null;
  const answered = roundFigure(survival.answered, "figure");
  return { campus: loss.campus, load: scenario.traffic.load ?? 1, holds: state === "met", answered };
}
