import type { Sheet } from "../../../result/capacity/sheet.ts";
import type { PlanSoFar, Stage } from "../../../result/capacity/so-far.ts";
import { Stopped, type Trials } from "../../search/trials.ts";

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
  /** The stages that have not ended. */
  private readonly open = new Set<Stage>();
  private known: Partial<PlanSoFar>;

  constructor(options: RunOptions, sheet?: Sheet) {
    this.known = { sheet };
    const signals = [this.failed.signal, ...(options.signal ? [options.signal] : [])];
    this.options = { ...options, signal: AbortSignal.any(signals) };
  }

  /** Records that stages will follow. */
  expect(...stages: readonly Stage[]): void {
    for (const stage of stages) this.open.add(stage);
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

  private end(stage: Stage): void {
    this.open.delete(stage);
    this.tellStages();
    this.tell(() => ({}));
  }

  /** Adds to what is known, and returns that. Nothing is told before the estimate, or after the last stage. */
  tell(more: (known: Partial<PlanSoFar>) => Partial<PlanSoFar>): PlanSoFar {
    const { onSoFar } = this.options;
    if (onSoFar !== undefined)
      this.known = { ...this.known, ...more(this.known), stagesLeft: this.stagesLeft };
    const plan = this.known as PlanSoFar;
    if (this.known.estimate !== undefined && this.open.size > 0) onSoFar?.(plan);
    return plan;
  }

  private get stagesLeft(): Stage[] {
    return STAGES.filter((stage) => this.open.has(stage));
  }

  private tellStages(): void {
    this.options.onStages?.([...new Set(this.stagesLeft.map((stage) => STAGE_NAMES[stage]))]);
  }
}
