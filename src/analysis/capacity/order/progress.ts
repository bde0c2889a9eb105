import type { PlanSoFar, Stage } from "../../../result/capacity/so-far.ts";
import { Stopped, type Store, type Trials } from "../../search/trials.ts";

type RunOptions = Trials["options"];

/** The name of each stage in the progress. */
const STAGE_NAMES: Readonly<Record<Stage, string>> = {
  recommendation: "recommendation",
  minimum: "other options",
  survives: "other options",
  redesign: "other options",
  fullAnswers: "other options",
  limit: "today's limit",
  curve: "comparison",
  comparison: "comparison",
};
const STAGES = Object.keys(STAGE_NAMES) as Stage[];

/** Runs the stages of a plan, and tells which are left and what is known so far. */
export class PlanProgress {
  /** For the runs of all stages. */
  readonly options: RunOptions;
  /** Aborted when a stage fails, so that the others do not go on. */
  private readonly failed = new AbortController();
  /** The stages that have not ended. Most plans need no change of design. */
  private readonly open = new Set<Stage>(STAGES.filter((stage) => stage !== "redesign"));
  private known: Partial<PlanSoFar> = {};

  constructor(options: RunOptions) {
    const { store, signal, onRun } = options;
    const telling: Store = {
      has: (job) => store.has(job),
      read: (key) => store.read(key),
      result: (key) => store.result(key),
      keep: (key, outcome) => {
        onRun?.();
        return store.keep(key, outcome);
      },
    };
    const signals = [this.failed.signal, ...(signal ? [signal] : [])];
    this.options = { ...options, store: telling, signal: AbortSignal.any(signals) };
  }

  async stage<Found>(stage: Stage, work: () => Promise<Found>): Promise<Found> {
    this.open.add(stage);
    this.tellStages();
    try {
      const found = await work();
      this.end(stage);
      return found;
    } catch (error) {
      if (!(error instanceof Stopped)) this.failed.abort();
      throw error;
    }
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
