/** Runs the seeds of a failure gate, until an interruption or an error. */
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { seedsOf } from "../../result/seeds.ts";
import { InputError } from "../../scenario/input-error.ts";
import { surveyScale } from "../../scenario/reasoning/scale/chosen-scale.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Executor } from "../execute/executor.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import type { Gate } from "../failures/gate.ts";
import { type ExperimentSetup, windowOf } from "../search/base-run.ts";
import { memoryStore } from "../search/memory-store.ts";
import { Trials } from "../search/trials.ts";
import type { CheckedBudgets, CheckSubject, CheckTerms } from "./terms.ts";

type GateSetup = Omit<ExperimentSetup, "seeds">;
type Broken = Pick<CheckedBudgets, "error" | "blame">;

/** The gate's runs without their seeds. If hongbao chooses their scale, none is too fine for a row. */
export function setupOfGate({ window, isScaleChosen, overrides, read, ...subject }: CheckSubject): GateSetup {
  const scenario = subject.scenario as Scenario;
  const stated = windowOf(scenario, window);
  if (!isScaleChosen) return { overrides, read, window: stated };
  const k = surveyScale("run", scenario, window);
  return { overrides, read, window: { ...stated, k }, finestK: 1 };
}

interface SeedOptions extends Partial<Pick<CheckTerms, "store" | "signal">> {
  readonly k: number;
  readonly changes?: Overrides;
  /** The number of seeds that the gate has afterwards; by default, all. */
  readonly seeds?: number;
}

export class GateRunner {
  readonly setup: GateSetup;
  events = 0;
  broken: Broken | undefined;
  private readonly firstSeed: string;
  private readonly terms: CheckTerms;

  constructor(subject: CheckSubject, terms: CheckTerms) {
    this.setup = setupOfGate(subject);
    this.firstSeed = (subject.scenario as Scenario).run.seed;
    this.terms = terms;
  }

  get isCutShort(): boolean {
    return this.terms.signal.aborted || this.broken !== undefined;
  }

  async addSeeds(gate: Gate, options: SeedOptions): Promise<void> {
    const { setup, terms } = this;
    const { k, changes = [], seeds: count = SHIFTS_MS.length, signal = terms.signal } = options;
    const overrides = mergeOverrides(setup.overrides, changes);
    const seeds = seedsOf(this.firstSeed, count);
    const executor = reportingErrors(terms.executor, (broken) => {
      this.broken ??= broken;
    });
    for (const [i, seed] of [...seeds.entries()].slice(gate.seedsTaken)) {
      if (this.isCutShort || signal.aborted) return;
      terms.beginStages([{ name: `failure gate, seed ${i + 1} of ${seeds.length}` }]);
      const trials = new Trials(
        { ...setup, overrides, window: { ...setup.window, k }, seeds: [seed] },
        { version: terms.version, store: options.store ?? terms.store ?? memoryStore(), executor, signal },
      );
      try {
        await gate.addSeed(trials, seed);
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        this.broken = { error: error.message, blame: "scenario" };
      }
      this.events += trials.events;
    }
  }
}

/** A survey only lists a run that threw as not run, but a check has exit codes for that. */
function reportingErrors(executor: Executor, onError: (broken: Broken) => void): Executor {
  return {
    close: () => executor.close(),
    execute: (tasks, options) =>
      executor.execute(tasks, {
        ...options,
        onOutcome: (outcome, i) => {
          if (outcome.kind === "failed")
            onError({
              error: `seed ${tasks[i]?.seed}: ${outcome.message}`,
              ...(outcome.blame && { blame: outcome.blame }),
            });
          return options?.onOutcome?.(outcome, i);
        },
      }),
  };
}
