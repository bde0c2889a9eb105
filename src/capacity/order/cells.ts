import { greatest, sum } from "d3-array";
import { windowOf } from "../../ask/base-run.ts";
import { addedGoals, USUAL_GOAL } from "../../ask/goals.ts";
import { mergeOverrides, type Overrides } from "../../ask/overrides.ts";
import type { Trials } from "../../ask/trials.ts";
import { answeredIn } from "../../check/figures-of-runs.ts";
import type { Window } from "../../execute/task.ts";
import type { OrderCell } from "../../result/capacity/order.ts";
import { aboutFile, commandText } from "../../result/command-text.ts";
import { saturatedBottlenecks } from "../../result/parts/bottlenecks.ts";
import { type Headroom, hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { roundFigure } from "../../result/round-figure.ts";
import { flowText } from "../../scenario/edit/flow-text.ts";
import { begunTogether } from "../../scenario/flow/rates.ts";
import { coarsestScale, SLOWDOWN_MAX } from "../../scenario/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { scale } from "../../scenario/units/unit.ts";
import { type FailureCase, failureCases } from "../failure-cases.ts";
import { hasHiddenOverload } from "./hidden-overload.ts";
import type { Reading } from "./smallest.ts";
import { type Judgement, judgementOf, type Proof, type ScenarioTask } from "./verdict.ts";

/** A column of the table. The overrides of failures depend on the sizes, so `sets` lacks them. */
export interface Case {
  readonly kind: OrderCell["case"];
  readonly sets: Overrides;
}

export const PLANNED: Case = { kind: "planned", sets: [] };
export const FAILURE: Case = { kind: "failure", sets: [] };

/** A cell with the runs behind it. */
export interface Outcome extends Reading, Pick<Judgement, "runs"> {
  readonly cell: OrderCell;
  /** The result of the first seed. */
  readonly result: Result;
}

/** A cell needs a scale at which runs would take far longer than the user expects. */
export class TooCoarse extends Error {
  readonly scales: { k: number; decidingK: number };

  constructor(k: number, decidingK: number) {
    super("the scale is too coarse for an order");
    this.scales = { k, decidingK };
  }
}

/** A run with fewer simulated requests takes seconds, so it gets whatever scale it needs. */
const AFFORDABLE_REQUESTS = 1e6;
const BEST_FIRST: readonly OrderCell["verdict"][] = ["met", "undecided", "overloaded", "missed"];

/** Simulates and judges sizes in the cases of an order. */
export class Cells {
  private readonly trials: Trials<Window>;
  private readonly search: string;
  /** Failures that do not fit into the run, or need a scale at which the system is too large. */
  readonly untested: readonly FailureCase[];
  private readonly known = new Map<string, Outcome>();

  /**
   * @param trials at the planned load
   * @param search the command of the search
   */
  constructor(trials: Trials<Window>, search: string) {
    this.trials = trials;
    this.search = search;
    const scenario = this.read([]);
    this.untested = failureCases(scenario, trials.setup.window).filter(
      ({ sets, window }) => !trials.isValid(sets) || !this.affords(scenario, window),
    );
  }

  readonly read = (sets: Overrides): Scenario => this.trials.scenarioAt(sets) as Scenario;

  failuresWith(sizes: Overrides): FailureCase[] {
    return failureCases(this.read(sizes), this.trials.setup.window).filter(({ id }) =>
      this.untested.every((other) => other.id !== id),
    );
  }

  /** Of several failures, the worst decides, and the parts of all count. @throws TooCoarse */
  async outcome(sizes: Overrides, column: Case, proof: Proof): Promise<Outcome> {
    const key = JSON.stringify([sizes, column, proof]);
    const outcome = this.known.get(key) ?? (await this.judged(sizes, column, proof));
    this.known.set(key, outcome);
    return outcome;
  }

  /** A command about the file at the planned load. */
  command(verb: string, words: readonly string[], sets: Overrides): string {
    const all = mergeOverrides(this.trials.setup.sets, sets).flatMap((set) => ["--set", set]);
    return aboutFile(this.search, verb, commandText([...words, ...all]));
  }

  private async judged(sizes: Overrides, column: Case, proof: Proof): Promise<Outcome> {
    const guess = proof === "guess" ? undefined : await this.outcome(sizes, column, "guess");
    if (guess?.isEnough === false) return guess;
    const variants = (column.kind === "failure" ? this.failuresWith(sizes) : [undefined]).map((failure) => {
      const sets = mergeOverrides(sizes, (failure ?? column).sets);
      return { failure, sets, task: this.taskOf(sets, failure?.window ?? this.trials.setup.window) };
    });
    await this.trials.runAll(variants.map(({ task }) => ({ ...task, withResult: true })));
    const all: Outcome[] = [];
    for (const { failure, sets, task } of variants) {
      const result = await this.trials.resultOf(task);
      const { verdict, goals, isEnough, runs } = await judgementOf(
        this.trials,
        task,
        hasHiddenOverload(task.scenario, result, failure),
        proof,
      );
      const cell: OrderCell = {
        case: column.kind,
        verdict,
        goals,
        seeds: runs.length,
        ...sharesOf(task.scenario, runs),
        ...(failure && {
          failure: {
            id: failure.id,
            label: labelOf(failure),
            atMs: failure.atMs,
            judgedFromMs: failure.judgedFromMs,
          },
        }),
        command: this.checkCommand(sets, task),
      };
      all.push({ cell, isEnough, runs, result, ...partsIn(result, failure?.judgedFromMs ?? 0) });
    }
    const lacking = all.filter(({ isEnough }) => !isEnough);
    const worst = greatest(
      lacking.length > 0 ? lacking : all,
      ({ cell }) => BEST_FIRST.indexOf(cell.verdict) + cell.lost / 2,
    ) as Outcome;
    return {
      ...worst,
      rooms: all.flatMap(({ rooms }) => rooms),
      bottlenecks: (busyMin) => lacking.flatMap(({ bottlenecks }) => bottlenecks(busyMin)),
    };
  }

  private affords(scenario: Scenario, { k, fromMs, toMs }: Required<Window>): boolean {
    const requests = (begunTogether(scenario) * (toMs - fromMs)) / 1000 / k;
    return (
      requests <= AFFORDABLE_REQUESTS || windowOf(scenario, this.trials.setup.window).k <= SLOWDOWN_MAX * k
    );
  }

  private taskOf(sets: Overrides, window: Window): ScenarioTask {
    const scenario = this.read(sets);
    const { k, fromMs, toMs } = windowOf(scenario, window);
    const needed = Math.min(k, coarsestScale(scenario));
    if (!this.affords(scenario, { k: needed, fromMs, toMs })) throw new TooCoarse(k, needed);
    return {
      scenario,
      seed: this.trials.setup.seeds[0] ?? scenario.run.seed,
      ...window,
      ...(needed < k && { k: needed }),
    };
  }

  private checkCommand(sets: Overrides, task: ScenarioTask): string {
    const { scenario, seed } = task;
    const { run } = scenario;
    const { k, fromMs, toMs } = windowOf(scenario, task);
    const flags = [
      ...(k === run.scale ? [] : ["--scale", scale.print(k)]),
      ...(fromMs === run.begin ? [] : ["--from", `${fromMs / 1000}s`]),
      ...(toMs === run.to ? [] : ["--to", `${toMs / 1000}s`]),
    ];
    return this.command("check", flags, [
      ...sets,
      ...(seed === run.seed ? [] : [`run.seed=${seed}`]),
      ...(addedGoals(scenario).length === 0 ? [] : [`budgets=${flowText([USUAL_GOAL])}`]),
      // A check would otherwise add the failures of the gate to the case.
      ...(scenario.failures === undefined ? [] : ["failures=null"]),
    ]);
  }
}

function sharesOf({ ladder }: Scenario, runs: Judgement["runs"]): Pick<OrderCell, "lost" | "degraded"> {
  const asked = sum(runs, ({ people }) => sum(Object.values(people?.asked ?? {})));
  const degraded = sum(runs, ({ people }) => people?.degraded) / Math.max(1, asked);
  const hasLadder = ladder.rungs.length + (ladder.access?.rungs.length ?? 0) > 0;
  return {
    lost: roundFigure(1 - answeredIn(runs), "share"),
    ...(hasLadder && { degraded: roundFigure(degraded, "share") }),
  };
}

/** The parts of a run, from a time on. */
function partsIn(result: Result, sinceMs: number): Pick<Reading, "rooms" | "bottlenecks"> {
  const { fromMs, partWindowMs } = result.series;
  const rooms = headroomByPart(result, (window) => fromMs + (window + 1) * partWindowMs > sinceMs);
  const idOf = ({ load }: Headroom) => `${load.kind.family} ${load.part} ${load.metric}`;
  return {
    rooms,
    bottlenecks: (busyMin) => {
      const busy = new Map(
        rooms
          .filter((room) => hasNoHeadroom(room) || room.full.value >= busyMin)
          .map((room) => [idOf(room), room]),
      );
      const isBusy = (room: Headroom) => busy.has(idOf(room));
      return saturatedBottlenecks(result, isBusy, isBusy).flatMap((room) => busy.get(idOf(room)) ?? []);
    },
  };
}

/** The catalogue's label of a server has the number of servers, which differs from row to row. */
const labelOf = ({ label, failure: { group, part, modeLabel } }: FailureCase): string =>
  group === "server" ? `A server of ${part}: ${modeLabel}` : label;
