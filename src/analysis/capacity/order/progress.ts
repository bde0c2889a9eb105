import { difference } from "d3-array";
import type { PlanSoFar, Stage } from "../../../result/capacity/so-far.ts";
import type { Executor } from "../../execute/executor.ts";
import type { Task } from "../../execute/task.ts";
import { Stopped, type Store, type Trials } from "../../search/trials.ts";

export type RunOptions = Trials["options"];

/** The name of each stage in the progress. */
const STAGE_NAMES: Readonly<Record<Stage, string>> = {
  recommendation: "recommendation",
  confirmation: "confirmation",
  survives: "other options",
  redesign: "other options",
  fullAnswers: "other options",
  limit: "today's limit",
  curve: "comparison",
  comparison: "comparison",
};
const STAGES = Object.keys(STAGE_NAMES) as Stage[];
/** Most plans need no confirmation, and no change of design. */
const RARE_STAGES: readonly Stage[] = ["confirmation", "redesign"];

/** Runs the stages of a plan, and tells which are left and what is known so far. */
export class PlanProgress {
  private readonly options: RunOptions;
  /** Aborted when a stage fails, so that the others do not go on. */
  private readonly failed = new AbortController();
  /** The stages that have not ended. */
  private readonly open = new Set(difference(STAGES, RARE_STAGES));
  /** The runs that each stage has made or reused, by their keys. */
  private readonly runs = new Map<Stage, Map<string, Task>>();
  private known: Partial<PlanSoFar> = {};

  constructor(options: RunOptions) {
    this.options = options;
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
    this.open.add(stage);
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
        this.options.onRun?.();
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
    return STAGES.filter((stage) => this.open.has(stage));
  }

  private tellStages(): void {
    this.options.onStages?.([...new Set(this.stagesLeft.map((stage) => STAGE_NAMES[stage]))]);
  }
}
