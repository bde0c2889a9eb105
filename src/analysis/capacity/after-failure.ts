import { judgedGoals } from "../../result/ask/failures.ts";
import { seedsOf } from "../../result/seeds.ts";
import { aboutFile, commandText } from "../../result/text/command-text.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { listText } from "../../result/text/listed.ts";
import type { RequiredFailure } from "../../scenario/reasoning/failures/required.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isJudged } from "../check/limit.ts";
import type { Window } from "../execute/task.ts";
import type { GoalsState } from "../experiment/judge.ts";
import { ExperimentPlanner, type LastingExperiment, type LastingPlan } from "../experiment/lasting.ts";
import { plannedFlags, prepare, type Survival, survival } from "../experiment/survival.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import { Gate } from "../failures/gate.ts";
import { windowOf } from "../search/base-run.ts";
import { Stopped, type Trials } from "../search/trials.ts";
import type { FailureCase } from "./failure-cases.ts";

/** How a system fares after a failure. */
export interface AfterFailure {
  readonly state: GoalsState;
  /** The ids of the budgets that are not met, and the reason in words. */
  readonly goals: readonly string[];
  readonly why: string | undefined;
  readonly seeds: number;
  /** A run in which the component is not repaired. */
  readonly survival: Survival;
  /** Required budgets without a verdict: they are about another fault or another time, or have too few samples. */
  readonly unjudged: readonly string[];
  /** The command that repeats the run. */
  command(): string;
}

/** A failure that the file does not require gets all seeds of the gate only if its run has fewer events. */
const EVENTS_MAX = 500_000;

/**
 * Judges whether a system, at one load and size, survives failures. There are two tests: `screen` is a short run, which can only refute
 * that, and `confirm` runs the failure gate, as `hongbao check` does.
 */
export class FailureJudge {
  readonly trials: Trials;
  private readonly scenario: Scenario;
  private readonly planner: ExperimentPlanner;
  private readonly seeds: readonly string[];
  private readonly commandOf: (flags: readonly string[]) => string;

  constructor(trials: Trials<Window>, searchCommand: string) {
    this.scenario = trials.scenarioAt([]) as Scenario;
    this.trials = trials.in(windowOf(this.scenario, trials.setup.window));
    this.planner = new ExperimentPlanner(this.trials);
    this.seeds = seedsOf(trials.setup.seeds[0] ?? this.scenario.run.seed, SHIFTS_MS.length);
    this.commandOf = (flags) => aboutFile(searchCommand, "run", commandText(flags));
  }

  plan({ failure }: FailureCase): LastingPlan {
    return this.planner.plan(failure, this.seeds[0] ?? "");
  }

  /** The command for the run of a failure, if that run has not been made. */
  commandOfPlan(failure: FailureCase): string {
    const [firstExperiment] = this.plan(failure).experiments as [LastingExperiment];
    return this.commandOf(plannedFlags(this.trials, firstExperiment));
  }

  /** A short run without a repair. @throws Stopped */
  async screen(failure: FailureCase): Promise<AfterFailure> {
    const shortRun = await survival(this.trials, this.plan(failure), "screen");
    this.stopIfAborted();
    return this.outcomeOf(shortRun);
  }

  /**
   * Screens several failures. Their runs are started side by side.
   *
   * @param shouldPass whether to start all experiments of each failure. Otherwise only the first is started, because a miss ends the test.
   * @throws Stopped
   */
  async screenAll(failures: readonly FailureCase[], shouldPass: boolean): Promise<AfterFailure[]> {
    const plans = failures.map((failure) => this.plan(failure));
    const firstExperiments = plans.map((plan) => ({ ...plan, experiments: plan.experiments.slice(0, 1) }));
    await prepare(this.trials, shouldPass ? plans : firstExperiments);
    const outcomes: AfterFailure[] = [];
    for (const failure of failures) outcomes.push(await this.screen(failure));
    return outcomes;
  }

  /**
   * Screens a failure, and then runs its rows of the gate. The first row that does not pass decides.
   *
   * @param isBrief whether one seed is enough, unless the file requires the failure
   * @throws Stopped
   */
  async confirm(failure: FailureCase, isBrief = false): Promise<AfterFailure> {
    const screened = await this.screen(failure);
    if (screened.state === "missed" || screened.survival.isMissing) return screened;

    const run = await this.trials.storedRun(screened.survival.experiment.broken);
    const isLongRun = typeof run !== "string" && run.replication.events >= EVENTS_MAX;
    const isOneSeedEnough = !failure.isRequired && (isLongRun || isBrief);
    const gate = await this.gate(failure.rows, isOneSeedEnough ? 1 : SHIFTS_MS.length);
    const decidingRow = gate.rows.find((row) => gate.verdictOf(row).verdict !== "pass") ?? gate.rows[0];
    if (decidingRow === undefined) return screened;

    const verdict = gate.verdictOf(decidingRow);
    const runWithoutRepair = decidingRow.survivals.at(-1) ?? screened.survival;
    const outcome = { ...this.outcomeOf(runWithoutRepair), seeds: verdict.runs };
    if (verdict.verdict === "pass") return { ...outcome, state: "met", goals: [], why: undefined };
    // The gate runs a failure with and without a repair. If the run without one is to blame, its outcome already says why.
    const lastSeed = decidingRow.seen.at(-1);
    if (lastSeed?.lasting !== undefined && outcome.state !== "met") return outcome;
    return {
      ...outcome,
      ...whyGateFails(verdict, lastSeed),
      command: () => verdict.replay ?? outcome.command(),
    };
  }

  /** Runs rows of the gate with this many of its seeds, or until one of them cannot pass. @throws Stopped */
  async gate(rows: readonly RequiredFailure[], seeds = SHIFTS_MS.length): Promise<Gate> {
    const gate = new Gate(rows, this.commandOf);
    for (const seed of this.seeds.slice(0, seeds)) {
      await gate.addSeed(this.trials, seed, { isVerdictEnough: true });
      this.stopIfAborted();
      if (gate.rows.some((row) => gate.verdictOf(row).verdict !== "pass")) break;
    }
    return gate;
  }

  private stopIfAborted(): void {
    if (this.trials.end === "interrupted") throw new Stopped();
  }

  private outcomeOf(run: Survival): AfterFailure {
    const { state, goals, why, judged, isMissing } = run;
    const requiredIds = this.scenario.budgets
      .filter((budget) => budget.severity === "error" && isJudged(budget))
      .map(({ id }) => id);
    return {
      state,
      goals,
      why,
      seeds: 1,
      survival: run,
      unjudged: isMissing ? [] : requiredIds.filter((id) => !judged.includes(id)),
      command: () => this.commandOf(run.flags()),
    };
  }
}

/** Translates the verdict on a row of the gate that does not pass. */
function whyGateFails(
  { verdict, misses, why, outcome }: ReturnType<Gate["verdictOf"]>,
  lastSeed: Gate["rows"][number]["seen"][number] | undefined,
): Pick<AfterFailure, "state" | "goals" | "why"> {
  const meaning = outcome === null ? "" : `: ${FAILURE_OUTCOMES[outcome].meaning}`;
  const omittedKeys = lastSeed?.omitted ?? [];
  const hint =
    omittedKeys.length > 0 ? ` (the scenario does not set ${listText(omittedKeys)}; untested as a fix)` : "";
  const generalReason = `the failure gate does not pass${meaning}${hint}`;
  if (misses > 0) {
    const goals = lastSeed ? judgedGoals(lastSeed.missed) : [];
    return { state: "missed", goals, why: goals.length > 0 && why !== null ? why : generalReason };
  }
  const isUntested = verdict === "no data" || lastSeed?.untested !== undefined;
  const goals = lastSeed ? judgedGoals(lastSeed.undecided) : [];
  return { state: isUntested ? "untested" : "undecided", goals, why: why ?? generalReason };
}

/** Whether a screened failure may still be survived: a longer run may decide what a short one leaves open. */
export const isPromising = ({ state }: AfterFailure): boolean => state !== "missed" && state !== "overloaded";

/** The file's own budgets that are not met. The gate adds budgets for core request types, which the user has never seen; `why` covers those. */
export const writtenGoals = ({ goals, survival: { experiment } }: AfterFailure): string[] =>
  goals.filter((id) => !experiment.goals.some(({ goal, addedFor }) => goal.id === id && addedFor));
