import type { Recovery, Replication } from "../../../result/figures/figure.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { steadyMs } from "../../../run/recovery/recovered.ts";
import { queueOverload } from "../../../run/settling/overload.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import { coarsestScale } from "../../../scenario/reasoning/scale/scale-notes.ts";
import type { Action, Scenario } from "../../../scenario/scenario.ts";
import type { Task } from "../../execute/task.ts";
import { type Disturbance, disturbancesOf, ownRunWith, runOf } from "../../search/disturbance.ts";
import { type DisturbanceWords, disturbanceWords } from "../../search/disturbance-words.ts";
import { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";

/** Target number of events of a run. Larger runs use a coarser scale, if it still allows a verdict. */
const EVENTS = 1e6;

interface Changes {
  readonly overrides?: Overrides;
  /** The index of the seed. */
  readonly seed?: number;
  readonly steadyMs?: number;
  readonly k?: number;
}

/** Runs with one kind of fault or spike, at any load and of any duration. */
export class DisturbanceRuns {
  readonly trials: Trials;
  readonly disturbance: Disturbance;
  /** Overrides that add the fault, or leave out the other faults. */
  readonly overrides: Overrides;
  /** The number of runs that the search may still do, together with other searches. */
  readonly runs: { left: number };
  /** The scale 1/k of the search. */
  k: number;
  /** Durations that the system recovers from at today's load, and others [ms]. */
  readonly tried = { back: [] as number[], down: [] as number[] };

  constructor(trials: Trials, disturbance: Disturbance, overrides: Overrides, runs: { left: number }) {
    this.trials = trials;
    this.disturbance = disturbance;
    this.overrides = overrides;
    this.runs = runs;
    this.k = trials.setup.window.k;
  }

  get words(): DisturbanceWords {
    return disturbanceWords(this.disturbance, this.trials.scenarioAt([]) as Scenario);
  }

  changed(overrides: Overrides = []): Scenario {
    return this.trials.scenarioAt([...this.overrides, ...overrides]) as Scenario;
  }

  /** Whether the system is well without a disturbance. Its run decides the scale of the search. */
  async isWell(load = 1): Promise<boolean> {
    this.runs.left--;
    const [{ recovery, events }] = (await this.trials.runAll([this.task(load, 0, {})])) as [Replication];
    const coarsest = Math.max(this.k, coarsestScale(this.changed()));
    this.k = Math.min(coarsest, Math.max(this.k, Math.round((this.k * events) / EVENTS)));
    return recovery?.how === "back";
  }

  /** Whether all consumers can do their work, by calculation. A short run hardly shows a small overload. */
  keepsUp(load: number): boolean {
    const { scenario, ...window } = runOf(this.changed(), this.disturbance, load, 0);
    return [...queuesByName(scenario.queues).keys()].every(
      (queue) => queueOverload(queue, scenario, window) === undefined,
    );
  }

  async recovery(load: number, lastsMs: number, changes: Changes = {}): Promise<Recovery> {
    const [{ recovery }] = (await this.trials.runAll([this.task(load, lastsMs, changes)])) as [Replication];
    return recovery ?? { how: "neither", afterMs: null };
  }

  /** Repeats a run of the search with another seed, at the scenario's own scale, and watches it for the whole time. */
  checked(load: number, lastsMs: number, overrides: Overrides = [], seed = 1): Promise<Recovery> {
    const { k } = this.trials.setup.window;
    return this.recovery(load, lastsMs, { overrides, seed, k, steadyMs: steadyMs(this.changed(overrides)) });
  }

  /** Whether the system recovers in a run of the search. */
  async recovers(load: number, lastsMs: number, overrides: Overrides = []): Promise<boolean> {
    this.runs.left--;
    const isBack = (await this.recovery(load, lastsMs, { overrides })).how === "back";
    if (load === 1 && overrides.length === 0) this.tellKnown(lastsMs, isBack);
    return isBack;
  }

  private tellKnown(lastsMs: number, isBack: boolean): void {
    const { back, down } = this.tried;
    (isBack ? back : down).push(lastsMs);
    const texts = [
      ...(back.length > 0 ? [`recovers from ${durationText(Math.max(...back), 2)}`] : []),
      ...(down.length > 0 ? [`does not recover from ${durationText(Math.min(...down), 2)}`] : []),
    ];
    this.trials.options.onFinding?.(`the system ${texts.join(", and ")} of ${this.words.one}`);
  }

  /** The scenario's own run, with a disturbance of another duration. */
  async ownRun(lastsMs: number, seeds: number, load = 1): Promise<TrialOutcome> {
    const { window } = this.trials.setup;
    const own = this.changed();
    // The faults to replace are those of this scenario.
    const [disturbance = this.disturbance] = disturbancesOf(own, window.fromMs, window.toMs);
    const traffic = { ...own.traffic, ...(load !== 1 && { load: load * (own.traffic.load ?? 1) }) };
    const scenario = ownRunWith({ ...own, traffic } as Scenario, disturbance, lastsMs);
    const tasks = this.trials.setup.seeds.slice(0, seeds).map((seed) => ({ scenario, seed, ...window }));
    return new TrialOutcome({ overrides: [], k: window.k, seeds }, scenario, await this.trials.runAll(tasks));
  }

  /** Whether runs are so short that the search can afford trials that its answer could do without. */
  async isSmall(): Promise<boolean> {
    return this.trials.hasRunsToSpare && (await this.ownRun(0, 1)).isQuick;
  }

  resultAfter(lastsMs: number): Promise<Result> {
    this.runs.left--;
    return this.trials.resultOf(this.task(1, lastsMs, {}));
  }

  /** The run of `checked` at today's load without any disturbance. */
  quietResult(): Promise<Result> {
    const { k } = this.trials.setup.window;
    return this.trials.resultOf(this.task(1, 0, { seed: 1, k, steadyMs: steadyMs(this.changed()) }));
  }

  private task(load: number, lastsMs: number, { overrides, seed = 0, steadyMs, k = this.k }: Changes): Task {
    const changed = this.changed(overrides);
    const isOwn = ({ set, at }: Action) =>
      this.changed().actions.some((own) => own.set === set && own.at === at);
    const before = { ...changed, actions: changed.actions.filter(isOwn) };
    const { scenario, ...how } = runOf(before, this.disturbance, load, lastsMs, steadyMs);
    // The actions of a remedy begin and end with the disturbance.
    for (const action of changed.actions.filter((one) => !isOwn(one)))
      scenario.actions.push({ ...action, at: how.disturbance.atMs, for: lastsMs });
    return { scenario, seed: this.trials.setup.seeds[seed] ?? "", k, ...how };
  }
}
