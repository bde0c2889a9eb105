import { groups, min } from "d3-array";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import { seedsOf } from "../../result/seeds.ts";
import { type RequiredFailure, requiredFailures } from "../../scenario/failures/required.ts";
import { InputError } from "../../scenario/input-error.ts";
import { surveyScale } from "../../scenario/scale/chosen-scale.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import type { Verdict } from "../check/check-report.ts";
import { afterUsualValues, usualOverrides } from "../check/confirmation.ts";
import type { Executor } from "../execute/executor.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import { closeRows } from "../failures/close-rows.ts";
import { Gate } from "../failures/gate.ts";
import { type GateRow, gateNotes, unjudgedIn } from "../failures/gate-row.ts";
import { withProvoked } from "../failures/provoked.ts";
import { type FailureRuns, runsOfFailures } from "../failures/survey-cost.ts";
import { type ExperimentSetup, windowOf } from "../search/base-run.ts";
import { memoryStore } from "../search/memory-store.ts";
import { Trials } from "../search/trials.ts";
import { type ExactAllowance, isAlwaysAffordable } from "./exact-allowance.ts";
import { confirmRows, withRowStandings } from "./exact-gate.ts";
import type { CheckedBudgets, CheckSubject, CheckTerms } from "./terms.ts";

export interface CheckedGate {
  readonly rows: readonly { readonly entry: RequiredFailure; readonly verdict: GateVerdict }[];
  readonly seeds: string[];
  readonly events: number;
  readonly notes: string[];
  /** The budgets that the gate cannot judge. */
  readonly notJudged: string[];
}

type Broken = Pick<CheckedBudgets, "error" | "blame">;

/** Adds the verdicts of a scenario's failure gate to those on its budgets. Each failure gets a verdict, whatever ends the runs. */
export async function withGate<Budgets extends CheckedBudgets>(
  checked: Budgets,
  subject: CheckSubject,
  terms: CheckTerms,
  allowance: ExactAllowance,
): Promise<Budgets & { readonly gate: CheckedGate }> {
  const scenario = subject.scenario as Scenario;
  const { gate, settle, withUsual, events, broken } = await runGate(
    subject,
    checked.verdicts,
    terms,
    allowance,
  );
  const whyMissing = `not run: ${broken === undefined ? "interrupted" : "an error ended the check"}`;
  const notes = gateNotes(gate.rows, gate.surveys);
  if (workRangeOf(scenario) !== undefined)
    notes.push(
      "The gate uses the fitted processing times, and does not test the ends of their range (workRange).",
    );
  return {
    ...checked,
    ...(checked.error === null && broken),
    verdicts: checked.verdicts.map((written) => {
      const provoking = gate.provoking(written.id);
      const { verdict, replay } = withProvoked(written, scenario, provoking);
      const rows = gate.rows.filter(({ entry }) => provoking.some(({ id }) => id === entry.failure.id));
      return replay === undefined ? written : { ...settle(verdict, rows), replay };
    }),
    interrupted: terms.signal.aborted,
    gate: {
      rows: gate.rows.map((row) => ({
        entry: row.entry,
        verdict: afterUsualValues(settle(gate.verdictOf(row, whyMissing), [row]), withUsual.get(row.entry)),
      })),
      seeds: [...new Set(gate.surveys.map(({ seed }) => seed))],
      events,
      notes,
      notJudged: unjudgedIn(gate.rows, gate.surveys),
    },
  };
}

/** The gate's runs without their seeds. If hongbao chooses their scale, none is too fine for a row. */
function setupOf({ window, isScaleChosen, overrides, read, ...subject }: CheckSubject): GateSetup {
  const scenario = subject.scenario as Scenario;
  const stated = windowOf(scenario, window);
  if (!isScaleChosen) return { overrides, read, window: stated };
  const k = surveyScale("run", scenario, window);
  return { overrides, read, window: { ...stated, k }, finestK: 1 };
}

type GateSetup = Omit<ExperimentSetup, "seeds">;

/** A failure has a run with each seed, and one without a repair. */
const RUNS_OF_A_FAILURE = SHIFTS_MS.length + 1;

/** With a single seed, a failure has a run with a repair, one without, and one without the failure. */
const RUNS_OF_A_SEED = 3;

interface SeedOptions extends Partial<Pick<CheckTerms, "store" | "signal">> {
  readonly k: number;
  readonly changes?: Overrides;
  /** The number of seeds that the gate has afterwards; by default, all. */
  readonly seeds?: number;
}

/** The runs that the gate will roughly make. */
export function runsOfGate(subject: CheckSubject): FailureRuns[] {
  const failures = requiredFailures(subject.scenario as Scenario).map(({ failure }) => failure);
  return runsOfFailures(setupOf(subject), failures, RUNS_OF_A_FAILURE);
}

/**
 * Runs the gate's seeds, until an interruption or an error. At a chosen scale, it confirms each close row at 1/1. `withUsual` has the
 * verdicts of the rows that assume a key, with its usual other value.
 */
async function runGate(
  subject: CheckSubject,
  budgets: readonly Verdict[],
  { executor, signal, store, version, announce, beginStages, commandOf }: CheckTerms,
  allowance: ExactAllowance,
) {
  const { isScaleChosen, acceptsLargeEstimates, window } = subject;
  const scenario = subject.scenario as Scenario;
  const setup = setupOf(subject);
  const gate = new Gate(requiredFailures(scenario), commandOf);
  const found: { events: number; broken?: Broken } = { events: 0 };
  const watched = reportingErrors(executor, (broken) => {
    found.broken ??= broken;
  });
  const isCutShort = () => signal.aborted || found.broken !== undefined;
  await addSeeds(gate, { k: setup.window.k });
  const scales = new Map(gate.rows.map((row) => [row, min(row.seen, ({ k }) => k) ?? setup.window.k]));
  const scaleOf = (row: GateRow) => scales.get(row) ?? 1;
  const needsConfirming = isScaleChosen && (!acceptsLargeEstimates || isAlwaysAffordable(scenario, window));
  const close = needsConfirming ? closeRows(gate, budgets).filter((row) => scaleOf(row) > 1) : [];
  const exactSetup = { ...setup, window: { ...setup.window, k: 1 } };
  const standings = await confirmRows(gate, close, {
    k: window.k ?? 1,
    allowance,
    store: store ?? memoryStore(),
    announce,
    isCutShort,
    runsOf: ({ entry }) => runsOfFailures(exactSetup, [entry.failure], RUNS_OF_A_SEED),
    addSeeds: (exact, seeds, limited, exceeded) =>
      addSeeds(exact, { k: 1, seeds, store: limited, signal: AbortSignal.any([signal, exceeded]) }),
  });
  const standingOf = (row: GateRow) => (scaleOf(row) === 1 ? { isConfirmed: true } : standings.get(row));
  const settle = <Of extends Pick<GateVerdict, "verdict" | "why">>(
    judged: Of,
    rows: readonly GateRow[],
  ): Of => (isScaleChosen ? withRowStandings(judged, rows.map(standingOf)) : judged);

  const withUsual = new Map<RequiredFailure, GateVerdict>();
  const usualOf = (rows: readonly GateRow[]) => usualOverrides(rows.map((row) => gate.verdictOf(row)));
  const assuming = gate.rows.filter((row) => usualOf([row]).length > 0);
  for (const [k, rows] of groups(assuming, scaleOf)) {
    const other = new Gate(
      rows.map(({ entry }) => entry),
      commandOf,
    );
    await addSeeds(other, { k, changes: usualOf(rows) });
    for (const row of other.rows) withUsual.set(row.entry, other.verdictOf(row, "not run"));
  }
  return { gate, settle, withUsual, ...found };

  async function addSeeds(gate: Gate, options: SeedOptions): Promise<void> {
    const { k, changes = [], seeds: seedsMax = SHIFTS_MS.length, signal: ownSignal = signal } = options;
    const overrides = mergeOverrides(setup.overrides, changes);
    const seeds = seedsOf(scenario.run.seed, seedsMax);
    for (const [i, seed] of [...seeds.entries()].slice(gate.seedsTaken)) {
      if (isCutShort() || ownSignal.aborted) return;
      beginStages([{ name: `failure gate, seed ${i + 1} of ${seeds.length}` }]);
      const trials = new Trials(
        { ...setup, overrides, window: { ...setup.window, k }, seeds: [seed] },
        { version, store: options.store ?? store ?? memoryStore(), executor: watched, signal: ownSignal },
      );
      try {
        await gate.addSeed(trials, seed);
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        found.broken = { error: error.message, blame: "scenario" };
      }
      found.events += trials.events;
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
