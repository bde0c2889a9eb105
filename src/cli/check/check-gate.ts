import { groups, min } from "d3-array";
import {
  type CheckedScenario,
  levelOf,
  type Policy,
  type Verdict,
} from "../../analysis/check/check-report.ts";
import { repeatedAt } from "../../analysis/check/close-verdict.ts";
import { afterUsualValues, usualOverrides } from "../../analysis/check/confirmation.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import { SHIFTS_MS } from "../../analysis/experiment/timing.ts";
import { closeRows } from "../../analysis/failures/close-rows.ts";
import { Gate } from "../../analysis/failures/gate.ts";
import { type GateRow, gateNotes, unjudgedIn } from "../../analysis/failures/gate-row.ts";
import { withProvoked } from "../../analysis/failures/provoked.ts";
import { type FailureRuns, runsOfFailures } from "../../analysis/failures/survey-cost.ts";
import { surveyScale } from "../../analysis/failures/survey-scale.ts";
import { type ExperimentSetup, windowOf } from "../../analysis/search/base-run.ts";
import { memoryStore } from "../../analysis/search/memory-store.ts";
import { type Store, Trials } from "../../analysis/search/trials.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import { seedsOf } from "../../result/seeds.ts";
import { listText } from "../../result/text/listed.ts";
import { type RequiredFailure, requiredFailures } from "../../scenario/failures/required.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import type { GateSource, Runnable } from "../engine.ts";
import { InputError } from "../input-error.ts";
import { replayCommand } from "../repeat-command.ts";
import type { Announcer } from "./chosen-scale-runs.ts";

export interface GateOptions extends Announcer {
  policy: Policy;
  executor: Executor;
  signal: AbortSignal;
  /** Keeps the gate's runs; by default, they stay in memory until their seed is judged. */
  store?: Store | undefined;
}

type Broken = Pick<CheckedScenario, "error" | "blame">;

/** Adds the verdicts of a scenario's failure gate to those on its budgets. Each failure gets a verdict, whatever ends the runs. */
export async function withGate(
  checked: CheckedScenario,
  runnable: Runnable,
  source: GateSource,
  options: GateOptions,
): Promise<CheckedScenario> {
  const { scenario, placeAt } = source;
  const { gate, withUsual, events, broken } = await runGate(runnable, source, checked.verdicts, options);
  const whyMissing = `not run: ${broken === undefined ? "interrupted" : "an error ended the check"}`;
  const verdicts = gate.rows.map((row) => {
    const judged = afterUsualValues(gate.verdictOf(row, whyMissing), withUsual.get(row.entry));
    const level = levelOf({ verdict: judged.verdict, severity: "error" }, options.policy);
    return { ...judged, place: placeAt(...row.entry.path), level };
  });
  const notes = gateNotes(gate.rows, gate.surveys);
  const notJudged = unjudgedIn(gate.rows, gate.surveys);
  if (workRangeOf(scenario) !== undefined)
    notes.push(
      "The gate uses the fitted processing times, and does not test the ends of their range (workRange).",
    );
  return {
    ...checked,
    ...(checked.error === null && broken),
    verdicts: checked.verdicts.map((written) => {
      const { verdict, replay } = withProvoked(written, scenario, gate.provoking(written.id));
      return replay === undefined ? written : { ...verdict, replay, level: levelOf(verdict, options.policy) };
    }),
    events: checked.events + events,
    interrupted: options.signal.aborted,
    failures: {
      seeds: [...new Set(gate.surveys.map(({ seed }) => seed))],
      verdicts,
      notes,
      ...(notJudged.length > 0 && { notJudged }),
    },
  };
}

/** The gate's runs without their seeds. If hongbao chooses their scale, none is too fine for a row. */
function setupOf({ window, isScaleChosen }: Runnable, { scenario, overrides, read }: GateSource): GateSetup {
  const stated = windowOf(scenario, window);
  if (!isScaleChosen) return { overrides, read, window: stated };
  const k = surveyScale("run", scenario, window);
  return { overrides, read, window: { ...stated, k }, finestK: 1 };
}

type GateSetup = Omit<ExperimentSetup, "seeds">;

/** A failure has a run with each seed, and one without a repair. */
const RUNS_OF_A_FAILURE = SHIFTS_MS.length + 1;

/** The runs that the gate will roughly make. */
export function runsOfGate(runnable: Runnable, source: GateSource): FailureRuns[] {
  const failures = requiredFailures(source.scenario).map(({ failure }) => failure);
  return runsOfFailures(setupOf(runnable, source), failures, RUNS_OF_A_FAILURE);
}

/**
 * Runs the gate's seeds, until an interruption or an error. At a chosen scale, it repeats each close row once at a finer one. `withUsual` has the
 * verdicts of the rows that assume a key, with its usual other value.
 */
async function runGate(
  runnable: Runnable,
  source: GateSource,
  budgets: readonly Verdict[],
  { executor, signal, store, announce, beginStages }: GateOptions,
) {
  const { file, isScaleChosen } = runnable;
  const { scenario } = source;
  const setup = setupOf(runnable, source);
  const commandOf = (flags: readonly string[]) => replayCommand(file, flags);
  const gate = new Gate(requiredFailures(scenario), commandOf);
  const found: { events: number; broken?: Broken } = { events: 0 };
  const watched = reportingErrors(executor, (broken) => {
    found.broken ??= broken;
  });
  const isCutShort = () => signal.aborted || found.broken !== undefined;
  await addSeeds(gate, setup.window.k);
  const scaleOf = ({ seen }: GateRow) => min(seen, ({ k }) => k) ?? setup.window.k;
  const scaledRows =
    isScaleChosen && !isCutShort() ? closeRows(gate, budgets).filter((row) => scaleOf(row) > 1) : [];
  for (const [k, rows] of groups(scaledRows, (row) => repeatedAt(scaleOf(row)))) {
    if (!isCutShort()) await announce(`${file}: ${provisionalText(gate, rows, k)}`);
    gate.reopen(rows);
    await addSeeds(gate, k);
  }

  const withUsual = new Map<RequiredFailure, GateVerdict>();
  const usualOf = (rows: readonly GateRow[]) => usualOverrides(rows.map((row) => gate.verdictOf(row)));
  const assuming = gate.rows.filter((row) => usualOf([row]).length > 0);
  for (const [k, rows] of groups(assuming, scaleOf)) {
    const other = new Gate(
      rows.map(({ entry }) => entry),
      commandOf,
    );
    await addSeeds(other, k, usualOf(rows));
    for (const row of other.rows) withUsual.set(row.entry, other.verdictOf(row, "not run"));
  }
  return { gate, withUsual, ...found };

  async function addSeeds(gate: Gate, k: number, changes: Overrides = []): Promise<void> {
    const overrides = mergeOverrides(setup.overrides, changes);
    const seeds = seedsOf(scenario.run.seed, SHIFTS_MS.length);
    for (const [i, seed] of seeds.entries()) {
      if (isCutShort()) return;
      beginStages([{ name: `failure gate, seed ${i + 1} of ${seeds.length}` }]);
      const trials = new Trials(
        { ...setup, overrides, window: { ...setup.window, k }, seeds: [seed] },
        { version: buildVersion(), store: store ?? memoryStore(), executor: watched, signal },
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

function provisionalText(gate: Gate, rows: readonly GateRow[], k: number): string {
  const verdicts = rows.map((row) => `${row.entry.failure.id} (provisional: ${gate.verdictOf(row).verdict})`);
  return `a chosen scale does not decide a close case, so the gate repeats at 1/${k}: ${listText(verdicts)}`;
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
