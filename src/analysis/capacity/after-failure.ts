import { judgedGoals } from "../../result/ask/failures.ts";
import { seedsOf } from "../../result/seeds.ts";
import { aboutFile, commandText } from "../../result/text/command-text.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { listText } from "../../result/text/listed.ts";
import type { RequiredFailure } from "../../scenario/failures/required.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { repeatedAt } from "../check/close-verdict.ts";
import { isJudged } from "../check/limit.ts";
import type { Window } from "../execute/task.ts";
import type { GoalsState } from "../experiment/judge.ts";
import { ExperimentPlanner, type LastingExperiment, type LastingPlan } from "../experiment/lasting.ts";
import { plannedFlags, prepare, type Survival, survival } from "../experiment/survival.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import { closeRows } from "../failures/close-rows.ts";
import { Gate } from "../failures/gate.ts";
import { windowOf } from "../search/base-run.ts";
import { Stopped, type Trials } from "../search/trials.ts";
import type { FailureCase } from "./failure-cases.ts";

/** How a system fares after a failure. */
export interface AfterFailure {
  readonly state: GoalsState;
  /** The goals that are not met, and the reason in words. */
  readonly goals: readonly string[];
  readonly why: string | undefined;
  readonly seeds: number;
  /** A run in which the part stays broken. */
  readonly survival: Survival;
  /** Required goals that are about another fault or another time, or have too few samples. */
  readonly unjudged: readonly string[];
  /** The run that repeats it. */
  command(): string;
}

/** A failure that the file does not require gets all seeds of the gate only if its run has fewer events. */
const EVENTS_MAX = 500_000;

/** Puts a system at one load and size through the experiments of the gate. */
export class FailureJudge {
  readonly trials: Trials;
  private readonly scenario: Scenario;
  private readonly planner: ExperimentPlanner;
  private readonly seeds: readonly string[];
  private readonly commandOf: (flags: readonly string[]) => string;

  /** @param search the command of the search */
  constructor(trials: Trials<Window>, search: string) {
    this.scenario = trials.scenarioAt([]) as Scenario;
    this.trials = trials.in(windowOf(this.scenario, trials.setup.window));
    this.planner = new ExperimentPlanner(this.trials);
    this.seeds = seedsOf(trials.setup.seeds[0] ?? this.scenario.run.seed, SHIFTS_MS.length);
    this.commandOf = (flags) => aboutFile(search, "run", commandText(flags));
  }

  plan({ failure }: FailureCase): LastingPlan {
    return this.planner.plan(failure, this.seeds[0] ?? "");
  }

  /** The run of a failure that has not been made. */
  commandOfPlan(one: FailureCase): string {
    const [first] = this.plan(one).experiments as [LastingExperiment];
    return this.commandOf(plannedFlags(this.trials, first));
  }

  /** A short run without a repair. It can refute that a failure is survived, but only `confirm` can show it. @throws Stopped */
  async screen(one: FailureCase): Promise<AfterFailure> {
    const found = await survival(this.trials, this.plan(one), "screen");
    this.stopIfAborted();
    return this.resultOf(found);
  }

  /**
   * Screens several failures. Their first runs are made side by side.
   *
   * @param shouldPass whether all experiments are likely to be needed. Otherwise the first miss of a failure may decide it.
   * @throws Stopped
   */
  async screenAll(cases: readonly FailureCase[], shouldPass: boolean): Promise<AfterFailure[]> {
    const plans = cases.map((one) => this.plan(one));
    await prepare(
      this.trials,
      shouldPass ? plans : plans.map((plan) => ({ ...plan, experiments: plan.experiments.slice(0, 1) })),
    );
    const found: AfterFailure[] = [];
    for (const one of cases) found.push(await this.screen(one));
    return found;
  }

  /**
   * The failure's rows of the gate.
   *
   * @param isBrief whether one seed is enough, unless the file requires the failure
   * @throws Stopped
   */
  async confirm(one: FailureCase, isBrief = false): Promise<AfterFailure> {
    const screened = await this.screen(one);
    if (screened.state === "missed" || screened.survival.isMissing) return screened;
    const run = await this.trials.storedRun(screened.survival.experiment.broken);
    const isLong = typeof run !== "string" && run.replication.events >= EVENTS_MAX;
    const gate = await this.gate(one.rows, one.isRequired || !(isLong || isBrief) ? SHIFTS_MS.length : 1);
    const row = gate.rows.find((some) => gate.verdictOf(some).verdict !== "pass") ?? gate.rows[0];
    if (row === undefined) return screened;
    const { verdict, misses, why, outcome, replay, runs } = gate.verdictOf(row);
    const found = { ...this.resultOf(row.survivals.at(-1) ?? screened.survival), seeds: runs };
    if (verdict === "pass") return { ...found, state: "met", goals: [], why: undefined };
    const seen = row.seen.at(-1);
    const isOfLasting = seen?.lasting !== undefined && found.state !== "met";
    if (isOfLasting) return found;
    const isUntested = verdict === "no data" || seen?.untested !== undefined;
    const goals = seen ? judgedGoals(misses > 0 ? seen.missed : seen.undecided) : [];
    const omitted = seen?.omitted.length
      ? ` (the scenario does not set ${listText(seen.omitted)}; untested as a fix)`
      : "";
    return {
      ...found,
      state: misses > 0 ? "missed" : isUntested ? "untested" : "undecided",
      goals,
      why:
        why === null || (misses > 0 && goals.length === 0)
          ? `the failure gate does not pass${outcome === null ? "" : `: ${FAILURE_OUTCOMES[outcome].meaning}`}${omitted}`
          : why,
      command: () => replay ?? found.command(),
    };
  }

  /** Runs rows of the gate with this many of its seeds, or until one of them cannot pass. @throws Stopped */
  async gate(rows: readonly RequiredFailure[], seeds = SHIFTS_MS.length): Promise<Gate> {
    const gate = new Gate(rows, this.commandOf);
    await this.addSeedsWhilePassing(gate, this.trials, seeds);
    return gate;
  }

  /** A gate whose close rows are repeated once at a finer scale, as in a `check` at a chosen scale. */
  async gateAtChosenScale(rows: readonly RequiredFailure[]): Promise<Gate> {
    const gate = new Gate(rows, this.commandOf);
    for (const seed of this.seeds) await this.addSeed(gate, this.trials, seed);
    const close = closeRows(gate, []);
    if (close.length === 0) return gate;
    gate.reopen(close);
    const { window } = this.trials.setup;
    await this.addSeedsWhilePassing(gate, this.trials.in({ ...window, k: repeatedAt(window.k) }));
    return gate;
  }

  private async addSeedsWhilePassing(gate: Gate, trials: Trials, seeds = SHIFTS_MS.length): Promise<void> {
    for (const seed of this.seeds.slice(0, seeds)) {
      await this.addSeed(gate, trials, seed);
      if (gate.rows.some((row) => gate.verdictOf(row).verdict !== "pass")) return;
    }
  }

  private async addSeed(gate: Gate, trials: Trials, seed: string): Promise<void> {
    await gate.addSeed(trials, seed, { isVerdictEnough: true });
    this.stopIfAborted();
  }

  private stopIfAborted(): void {
    if (this.trials.end === "interrupted") throw new Stopped();
  }

  private resultOf(found: Survival): AfterFailure {
    const { state, goals, why, judged, isMissing } = found;
    const required = this.scenario.budgets.filter(
      (budget) => budget.severity === "error" && isJudged(budget),
    );
    return {
      state,
      goals,
      why,
      seeds: 1,
      survival: found,
      unjudged: required.flatMap(({ id }) => (isMissing || judged.includes(id) ? [] : id)),
      command: () => this.commandOf(found.flags()),
    };
  }
}

/** Whether a screened failure may still be survived: a longer run may decide what a short one leaves open. */
export const isPromising = ({ state }: AfterFailure): boolean => state !== "missed" && state !== "overloaded";

/** The goals that are not met, without those that were added for core request types. The reader has never seen these, and `why` covers them. */
export const writtenGoals = ({ goals, survival: { experiment } }: AfterFailure): string[] =>
  goals.filter((id) => !experiment.goals.some(({ goal, addedFor }) => goal.id === id && addedFor));
