import { difference, sum } from "d3-array";
import type { PlanSoFar, Stage } from "../../../result/capacity/so-far.ts";
import { SHORT_EVENTS } from "../../check/decide.ts";
import type { Executor } from "../../execute/executor.ts";
import type { Task } from "../../execute/task.ts";
import { Stopped, type Store, type Trials } from "../../search/trials.ts";

export type RunOptions = Trials["options"];

/** The name of each stage in the progress, and its usual number of runs. */
const STAGES: Readonly<Record<Stage, { name: string; runs: number }>> = {
  recommendation: { name: "the recommendation", runs: 50 },
  confirmation: { name: "confirming the recommendation", runs: 25 },
  survives: { name: "other options", runs: 25 },
  redesign: { name: "other options", runs: 50 },
  fullAnswers: { name: "other options", runs: 20 },
  limit: { name: "today's limit", runs: 25 },
  curve: { name: "the next bottleneck", runs: 3 },
  comparison: { name: "comparing the options", runs: 14 },
};
/** Most plans need no confirmation, and no change of design. */
const RARE_STAGES: readonly Stage[] = ["confirmation", "redesign"];
/** Checks of short runs take more seeds. */
const SHORT_FACTOR = 1.5;
/** A stage that has used up its usual runs is expected to need this share of its runs so far again. */
const OVERRUN = 0.25;

/** Runs the stages of a plan, and tells how many runs are left and what is known so far. */
export class PlanProgress {
  private readonly options: RunOptions;
  /** Aborted when a stage fails, so that the others do not go on. */
  private readonly failed = new AbortController();
  /** The stages that have not ended, each with its runs so far. */
  private readonly open = new Map<Stage, number>();
  /** The runs that each stage has made or reused, by their keys. */
  private readonly runs = new Map<Stage, Map<string, Task>>();
  private areRunsShort = false;
  private known: Partial<PlanSoFar> = {};

  constructor(options: RunOptions) {
    this.options = options;
    for (const stage of Object.keys(STAGES) as Stage[])
      if (!RARE_STAGES.includes(stage)) this.open.set(stage, 0);
  }

  /**
   * @param work makes its runs with the options that it gets
   * @param yieldsTo work that has priority. Until it has ended, this stage uses only spare workers.
   */
  async stage<Found>(
    stage: Stage,
    work: (options: RunOptions) => Promise<Found>,
    yieldsTo?: Promise<unknown>,
  ): Promise<Found> {
    const { store, executor, signal } = this.options;
    this.open.set(stage, 0);
    this.tellStages();
    const asked = new Map<string, Task>();
    const finished = new Map<string, Task>();
    this.runs.set(stage, finished);
    const counting: Store = {
      has: async (job) => {
        const isStored = await store.has(job);
        (isStored ? finished : asked).set(job.key, job.task);
        return isStored;
      },
      read: (key) => store.read(key),
      result: (key) => store.result(key),
      keep: (key, outcome) => {
        finished.set(key, asked.get(key) as Task);
        this.open.set(stage, (this.open.get(stage) ?? 0) + 1);
        if (stage === "recommendation" && outcome.kind === "done")
          this.areRunsShort = outcome.replication.events < SHORT_EVENTS;
        this.tellRuns();
        return store.keep(key, outcome);
      },
    };
    const yielding: Executor = {
      execute: (tasks, options) => executor.execute(tasks, { ...options, ...(yieldsTo && { yieldsTo }) }),
      close: () => executor.close(),
    };
    try {
      const found = await work({
        ...this.options,
        store: counting,
        executor: yielding,
        signal: AbortSignal.any([this.failed.signal, ...(signal ? [signal] : [])]),
      });
      this.end(stage);
      return found;
    } catch (error) {
      if (!(error instanceof Stopped)) this.failed.abort();
      throw error;
    }
  }

  /** The runs that a stage has made or reused, by their keys. */
  runsOf(stage: Stage): ReadonlyMap<string, Task> {
    return this.runs.get(stage) ?? new Map();
  }

  /** Number of runs that no stage has used besides these stages. */
  runsOnlyOf(stages: readonly Stage[]): number {
    const keysOf = (some: Iterable<Stage>) => [...some].flatMap((stage) => [...this.runsOf(stage).keys()]);
    return difference(keysOf(stages), keysOf(difference(this.runs.keys(), stages))).size;
  }

  /** Records that stages are done, or are not needed. */
  end(...stages: readonly Stage[]): void {
    for (const stage of stages) this.open.delete(stage);
    this.tellStages();
    this.tell(() => ({}));
  }

  /** Adds to what is known. Nothing is told before the first run at the planned traffic, or after the last stage. */
  tell(more: (known: Partial<PlanSoFar>) => Partial<PlanSoFar>): void {
    const { onSoFar } = this.options;
    if (onSoFar === undefined) return;
    this.known = { ...this.known, ...more(this.known), stagesLeft: this.stagesLeft };
    if (this.known.today !== undefined && this.open.size > 0) onSoFar(this.known as PlanSoFar);
  }

  private get stagesLeft(): Stage[] {
    return (Object.keys(STAGES) as Stage[]).filter((stage) => this.open.has(stage));
  }

  private tellStages(): void {
    const { options } = this;
    const [stage] = this.stagesLeft;
    if (stage === undefined) return;
    options.onStage?.(STAGES[stage].name);
    this.tellRuns();
  }

  private tellRuns(): void {
    const factor = this.areRunsShort ? SHORT_FACTOR : 1;
    const left = sum(this.open, ([stage, runs]) =>
      Math.max(factor * STAGES[stage].runs - runs, OVERRUN * runs),
    );
    this.options.onProgress?.(0, Math.ceil(left));
  }
}
