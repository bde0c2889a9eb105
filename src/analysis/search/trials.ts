import { caveatsOf } from "../../findings/run/caveat.ts";
import type { PlanSoFar } from "../../result/capacity/so-far.ts";
import { decodeResult } from "../../result/decode.ts";
import { judgedRun } from "../../result/derived/evidence.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Evidence, Search, SearchEnd } from "../../result/schema/trials.ts";
import type { FinishedOutcome } from "../../result/sweep/finished-run.ts";
import { letSignalsIn } from "../../run/advance.ts";
import { Interrupted } from "../../run/interrupted.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { InputError } from "../../scenario/input-error.ts";
import type { PlannedRuns } from "../../scenario/reasoning/scale/run-cost.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Executor } from "../execute/executor.ts";
import { finish, type Job, type RunStore } from "../execute/finish.ts";
import { jobOf } from "../execute/job-key.ts";
import type { Store } from "../execute/storing.ts";
import type { Task, Window } from "../execute/task.ts";
import type { Changed, ExperimentSetup, Trial } from "./base-run.ts";
import { outcomeOfRun, TrialOutcome } from "./outcome.ts";
import { RunLog } from "./run-log.ts";

export type { Store };

interface TrialsOptions {
  /** The version of the build that simulates. */
  readonly version: string;
  readonly store: Store;
  readonly executor: Executor;
  /** Collects the runs of several searches; by default only those of these trials. */
  readonly log?: RunLog | undefined;
  /** When aborted, no new run starts. */
  readonly signal?: AbortSignal | undefined;
  /** Takes what a long search knows so far. A final finding is part of the result. */
  readonly onFinding?: (finding: string, isFinal?: boolean) => void;
  /** Takes the names of the stage that a capacity plan is in, and of those that follow. */
  readonly onStages?: (names: readonly string[]) => void;
  /** Takes the estimate of a capacity plan before its first run, and a forecast of its runs. */
  readonly onEstimate?: (plan: PlanSoFar, plannedRuns: () => PlannedRuns[]) => Promise<void>;
  /** Called before slow runs that no forecast has counted. */
  readonly onFurtherCost?: (text: string) => Promise<void>;
  /** Takes the sizes of a capacity plan's purchase as soon as its check has ended. */
  readonly onChecked?: (sizes: Overrides, isRecommended: boolean) => Promise<void>;
  /** Takes what a capacity plan knows so far. */
  readonly onSoFar?: (plan: PlanSoFar) => void;
  /** Maximum number of runs; default unlimited. Beyond it, only stored runs are used. */
  readonly runsMax?: number;
  /** Maximum number of events of all runs. After it, questions with partial answers try nothing new. */
  readonly eventsMax?: number;
  /** The finished run that a search starts from. Runs are then limited by the remaining events. */
  readonly own?: Result;
  /** Additional events for runs at the scenario's own scale. */
  readonly eventsForOwn?: number;
}

/** With a lower limit on runs, a search may need all of them to reach an answer. */
const AMPLE_RUNS = 500;

/** Minimum cost of a run, in events. */
const EVENTS_MIN = 30_000;

/** The search was aborted. Where nothing catches this, the command ends as interrupted. */
export class Stopped extends Interrupted {
  constructor() {
    super("Interrupted before the search ended.");
  }
}

/** The next runs would exceed the limit. */
export class RunLimitError extends Error {}

/** A search needs a variant that the scenario does not accept. The user's file is valid, so the search ends as it does at its limit. */
export class InvalidVariant extends RunLimitError {
  constructor(overrides: Overrides) {
    super(`the search needs a run with ${overrides.join(", ")}, which is not possible in this scenario`);
  }
}

type Blame = Extract<FinishedOutcome, { kind: "failed" }>["blame"];

/** A run threw an error. */
export class RunFailed extends Error {
  readonly blame: Blame;

  constructor(message: string, blame: Blame) {
    super(message);
    this.blame = blame;
  }
}

/** Runs variants of one scenario. Runs that are already stored, also by other questions, are not repeated. */
export class Trials<Of extends Window = Required<Window>> {
  readonly setup: ExperimentSetup<Of>;
  readonly options: TrialsOptions;
  private scenarios = new Map<string, AnyScenario>();
  private eventsOf = new Map<string, number>();
  /** The jobs that calls of `runAffordable` are working on, by their keys. */
  private begun = new Map<string, Promise<void>>();
  private limit = { isReached: false };
  private readonly log: RunLog;
  private isOwnScale = false;

  constructor(setup: ExperimentSetup<Of>, options: TrialsOptions) {
    this.setup = setup;
    this.log = options.log ?? new RunLog();
    this.options = { ...options, log: this.log };
  }

  /** Trials of the scenario with these overrides, and perhaps other seeds. Their runs count with these. */
  on(overrides: Overrides, seeds = this.setup.seeds, oftenMissed = this.setup.oftenMissed): Trials<Of> {
    return this.sharingRuns(
      { ...this.setup, seeds, oftenMissed, overrides: mergeOverrides(this.setup.overrides, overrides) },
      this.options,
    );
  }

  /** These trials without their limit on events, for runs that no advice may go without. */
  get withoutEventLimit(): Trials<Of> {
    return this.sharingRuns(this.setup, { ...this.options, eventsMax: Number.POSITIVE_INFINITY });
  }

  /** These trials with another executor, store or listeners. Their runs count with these. */
  withOptions(options: TrialsOptions): Trials<Of> {
    return this.sharingRuns(this.setup, options);
  }

  /** These trials with another scale or period. Their runs count with these. */
  in(window: Required<Window>): Trials {
    return this.sharingRuns({ ...this.setup, window }, this.options);
  }

  private sharingRuns<In extends Window>(setup: ExperimentSetup<In>, options: TrialsOptions): Trials<In> {
    const others = new Trials(setup, options);
    others.eventsOf = this.eventsOf;
    others.scenarios = this.scenarios;
    others.begun = this.begun;
    others.limit = this.limit;
    return others;
  }

  /** Records that a search has left out a trial for lack of runs or events. */
  noteLimit(): void {
    this.limit.isReached = true;
  }

  /** How a search with these trials has ended. */
  get end(): SearchEnd {
    return this.options.signal?.aborted ? "interrupted" : this.limit.isReached ? "limited" : "complete";
  }

  /** For long work between runs, during which no signal would arrive otherwise. */
  async isInterrupted(): Promise<boolean> {
    await letSignalsIn();
    return this.end === "interrupted";
  }

  /** Adds to the record of a change what all of its runs at scale 1/k have shown so far. */
  withEvidence<One extends { readonly set: Overrides; readonly evidence?: Evidence }>(
    record: One,
    k = record.evidence?.k ?? this.setup.window.k ?? 1,
  ): One & { evidence?: Evidence } {
    const { own } = this;
    const isOwn = own !== undefined && record.set.length === 0 && k === own.scale.k;
    const first = isOwn ? judgedRun(own, caveatsOf(own)) : (this.setup.seeds[0] ?? "");
    const evidence = this.log.evidence(this.variantOf(record.set, k), this.scenarioAt(record.set), first);
    return evidence === undefined ? record : { ...record, evidence };
  }

  /** The evidence on the scenario without a change, as a search records it. */
  get unchanged(): Pick<Search, "unchanged"> {
    const { evidence } = this.withEvidence({ set: [] });
    return evidence === undefined ? {} : { unchanged: evidence };
  }

  private variantOf(overrides: Overrides, k: number) {
    return { ...this.setup.window, k, overrides: mergeOverrides(this.setup.overrides, overrides) };
  }

  /** The finished run without overrides. Trials on top of a change have to make their own. */
  private get own(): Result | undefined {
    return this.setup.overrides.length === 0 ? this.options.own : undefined;
  }

  get runs(): number {
    return this.eventsOf.size;
  }

  /** Whether the limit on runs leaves room for trials that an answer can do without. */
  get hasRunsToSpare(): boolean {
    return (this.options.runsMax ?? Number.POSITIVE_INFINITY) >= AMPLE_RUNS;
  }

  /** Number of events of all runs. */
  get events(): number {
    return [...this.eventsOf.values()].reduce((sum, events) => sum + events, 0);
  }

  /** Whether these trials are within the limits, with `leftOver` runs after them. Stored runs always are. */
  async affords(trials: readonly Changed[], leftOver: number): Promise<boolean> {
    const { runsMax = Number.POSITIVE_INFINITY, eventsMax = Number.POSITIVE_INFINITY } = this.options;
    const jobs = trials.flatMap((trial) => this.jobsOf(trial));
    if (this.runs + jobs.length + leftOver <= runsMax && this.events <= eventsMax) return true;
    return this.areStored(jobs);
  }

  /** Number of runs at scale 1/k that the remaining events allow. */
  runsLeftAt(k: number): number {
    const { own, eventsMax = Number.POSITIVE_INFINITY, eventsForOwn = 0 } = this.options;
    if (own === undefined) return Number.POSITIVE_INFINITY;
    const left = eventsMax - this.events;
    // The last coarse run may have exceeded the budget slightly.
    const most = this.isOwnScale
      ? left + eventsForOwn
      : k === own.scale.k
        ? Math.max(0, left) + eventsForOwn
        : left;
    return Math.max(0, Math.floor(most / Math.max(EVENTS_MIN, (own.events * own.scale.k) / k)));
  }

  /** Whether the scenario accepts these overrides. */
  isValid(overrides: Overrides): boolean {
    try {
      this.scenarioAt(overrides);
      return true;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return false;
    }
  }

  /** Returns the outcome of each trial. @throws InvalidVariant, or as `replications` does */
  async run(trials: readonly Trial[]): Promise<TrialOutcome[]> {
    const invalid = trials.find(({ overrides }) => !this.isValid(overrides));
    if (invalid !== undefined) this.refuse(new InvalidVariant(invalid.overrides));
    const { own } = this;
    const { seeds } = this.setup;
    const isOwn = ({ overrides, k, seeds: count }: Trial) =>
      own !== undefined &&
      overrides.length === 0 &&
      k === own.scale.k &&
      Math.min(count, seeds.length) === 1 &&
      seeds[0] === own.seed;
    const others = trials.filter((trial) => !isOwn(trial));
    const all = await this.replications(others);
    for (const [i, { overrides, k }] of others.entries())
      this.log.add(this.variantOf(overrides, k), all[i] ?? []);
    return trials.map((trial) => {
      const scenario = this.scenarioAt(trial.overrides);
      return own !== undefined && isOwn(trial)
        ? outcomeOfRun(own, scenario as Scenario, trial)
        : new TrialOutcome(trial, scenario, all[others.indexOf(trial)] ?? []);
    });
  }

  /** @throws as `run` does */
  async runOne(trial: Trial): Promise<TrialOutcome> {
    return (await this.run([trial]))[0] as TrialOutcome;
  }

  /** The outcome of a trial; undefined if it was not run, because it is invalid or no more runs are allowed. */
  async runIfAffordable(trial: Trial): Promise<TrialOutcome | undefined> {
    if (!this.isValid(trial.overrides)) return undefined;
    try {
      return await this.runOne(trial);
    } catch (error) {
      if (error instanceof RunLimitError || error instanceof Stopped) return undefined;
      throw error;
    }
  }

  /** Returns the runs of each variant. @throws Stopped, RunLimitError, or RunFailed with the message of the run */
  async replications(trials: readonly Changed[]): Promise<Replication[][]> {
    const jobs = trials.map((trial) => this.jobsOf(trial));
    await this.perform(jobs.flat());
    return Promise.all(
      trials.map(async ({ overrides }, i) => {
        const replications: Replication[] = [];
        for (const job of jobs[i] ?? []) replications.push(await this.replicationOf(job, overrides));
        return replications;
      }),
    );
  }

  /** The full result with the scenario's own seed; default without overrides. @throws as `replications` does */
  async result(overrides: Overrides = []): Promise<Result> {
    if (this.own !== undefined && overrides.length === 0) return this.own;
    const [job] = this.jobsOf({ overrides, seeds: 1 }) as [Job];
    return this.resultOf(job.task);
  }

  /** The full result of one run. @throws as `replications` does */
  async resultOf(run: Task): Promise<Result> {
    const job = jobOf({ ...run, withResult: true }, this.options.version);
    await this.perform([job]);
    const text = await this.options.store.result(job.key);
    if (text === undefined) await this.replicationOf(job, []);
    return decodeResult(text ?? "");
  }

  /** Runs scenarios that were derived from this one in code. @throws as `replications` does */
  async runAll(tasks: readonly Task[]): Promise<Replication[]> {
    const jobs = tasks.map((task) => jobOf(task, this.options.version));
    await this.perform(jobs);
    return Promise.all(jobs.map((job) => this.replicationOf(job, [])));
  }

  /**
   * Runs the first tasks, as many as the limit on runs allows, until it is interrupted. Stored runs are free, and concurrent calls share
   * their runs. See `storedRun`.
   */
  async runAffordable(tasks: readonly Task[]): Promise<void> {
    const jobs = new Map(tasks.map((task) => jobOf(task, this.options.version)).map((job) => [job.key, job]));
    const ofOthers = [...jobs.keys()].flatMap((key) => this.begun.get(key) ?? []);
    const newJobs = [...jobs.values()].filter(({ key }) => !this.begun.has(key));
    const finished = this.finishAffordable(newJobs);
    for (const { key } of newJobs) this.begun.set(key, finished);
    try {
      await finished;
    } finally {
      for (const { key } of newJobs) this.begun.delete(key);
    }
    await Promise.all(ofOthers);
  }

  private async finishAffordable(jobs: readonly Job[]): Promise<void> {
    const { store, executor, signal, runsMax = Number.POSITIVE_INFINITY } = this.options;
    const missing: Job[] = [];
    for (const job of jobs) if (!(await store.has(job))) missing.push(job);
    const allowed = missing.slice(0, Math.max(0, runsMax - this.runs));
    if (allowed.length < missing.length) this.noteLimit();
    const keep: RunStore["keep"] = (key, outcome) => store.keep(key, outcome);
    if (allowed.length > 0) await finish(allowed, { has: async () => false, keep }, executor, signal);
  }

  /** The stored run of a task that asks for its result, or why there is none. */
  async storedRun(task: Task): Promise<{ replication: Replication; result: Result } | string> {
    const { version, store, signal } = this.options;
    const job = jobOf(task, version);
    const outcome = await store.read(job.key);
    const text = await store.result(job.key);
    if (outcome?.kind === "failed") return outcome.message;
    // If runs were left out, a result with the same key may be that of other limits of the budgets.
    if (outcome === undefined || text === undefined || (this.end !== "complete" && !(await store.has(job))))
      return signal?.aborted ? "interrupted" : "it needs more --runs";
    this.eventsOf.set(job.key, outcome.replication.events);
    return { replication: outcome.replication, result: decodeResult(text) };
  }

  /** The window of a variant. At a scale that hongbao chose, a variant that needs a finer one gets it. Coarser trials only screen. */
  private windowOf(scenario: AnyScenario, k = this.setup.window.k): Window {
    const { window, finestK } = this.setup;
    if (k === undefined) return window;
    const architecture = architectureOf(scenario);
    if (finestK === undefined || architecture === undefined || k > (window.k ?? k)) return { ...window, k };
    const validK = Math.min(k, coarsestScale(architecture));
    return { ...window, k: validK >= finestK ? validK : k };
  }

  private async perform(jobs: readonly Job[]): Promise<void> {
    const keys = new Set([...this.eventsOf.keys(), ...jobs.map(({ key }) => key)]);
    const { store, executor, signal, runsMax = Number.POSITIVE_INFINITY } = this.options;
    if (keys.size > runsMax && !(await this.areStored(jobs))) this.refuse();
    if (this.options.own !== undefined) await this.take(jobs);
    await finish(jobs, store, executor, signal);
    if (signal?.aborted) throw new Stopped();
  }

  /** Reserves events for jobs, which mostly have one scale. @throws RunLimitError if too few are left */
  private async take(jobs: readonly Job[]): Promise<void> {
    const missing = new Map<string, number>();
    for (const job of jobs) if (!(await this.areStored([job]))) missing.set(job.key, job.task.k ?? 1);
    const k = jobs[0]?.task.k ?? 1;
    if (missing.size > this.runsLeftAt(k)) this.refuse();
    // A variant may need a finer scale than the run, and then takes far more events than the others.
    const finerScales = [...missing.values()].filter((each) => each < (this.options.own?.scale.k ?? 1));
    if (finerScales.some((each) => finerScales.length > this.runsLeftAt(each))) this.refuse();
    this.isOwnScale ||= missing.size > 0 && k === this.options.own?.scale.k;
  }

  private refuse(reason = new RunLimitError()): never {
    this.noteLimit();
    throw reason;
  }

  private async areStored(jobs: readonly Job[]): Promise<boolean> {
    for (const job of jobs) if (!(await this.options.store.has(job))) return false;
    return true;
  }

  private jobsOf({ overrides, seeds, k, until = [], withResult = false }: Changed): Job[] {
    const { setup, options } = this;
    const scenario = this.scenarioAt(overrides);
    const window = this.windowOf(scenario, k);
    return setup.seeds.slice(0, seeds).map((seed, i) => {
      const isWanted = withResult && i === 0;
      const whole = jobOf({ scenario, seed, ...window, ...(isWanted && { withResult }) }, options.version);
      // A complete run makes one that may end early unnecessary.
      if (until.length === 0 || this.eventsOf.has(whole.key)) return whole;
      return jobOf({ ...whole.task, until }, options.version);
    });
  }

  /** The scenario with these overrides. It is cached, because reading takes as long as a small simulation. */
  scenarioAt(overrides: Overrides): AnyScenario {
    const all = mergeOverrides(this.setup.overrides, overrides);
    const key = JSON.stringify(all);
    return this.scenarios.getOrInsertComputed(key, () => this.setup.read(all));
  }

  private async replicationOf({ key, task }: Job, overrides: Overrides): Promise<Replication> {
    const outcome = await this.options.store.read(key);
    if (outcome?.kind === "done") {
      this.eventsOf.set(key, outcome.replication.events);
      return outcome.replication;
    }
    const why = outcome === undefined ? "its stored result is missing" : outcome.message;
    throw new RunFailed(`${[...overrides, `seed ${task.seed}`].join(", ")}: ${why}`, outcome?.blame);
  }
}

/** For `catch`: a search that runs out of runs has found nothing. */
export function unlessRunLimit(error: unknown): undefined {
  if (!(error instanceof RunLimitError)) throw error;
}
