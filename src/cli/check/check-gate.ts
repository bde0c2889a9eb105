import { type CheckedScenario, levelOf, type Policy } from "../../analysis/check/check-report.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import { SHIFTS_MS } from "../../analysis/experiment/timing.ts";
import { Gate } from "../../analysis/failures/gate.ts";
import { gateNotes, unjudgedIn } from "../../analysis/failures/gate-row.ts";
import { withProvoked } from "../../analysis/failures/provoked.ts";
import { windowOf } from "../../analysis/search/base-run.ts";
import { memoryStore } from "../../analysis/search/memory-store.ts";
import { type Store, Trials } from "../../analysis/search/trials.ts";
import { seedsOf } from "../../result/seeds.ts";
import { requiredFailures } from "../../scenario/failures/required.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import type { GateSource, Runnable } from "../engine.ts";
import { InputError } from "../input-error.ts";
import { replayCommand } from "../repeat-command.ts";

export interface GateOptions {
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
  const { gate, events, broken } = await runGate(runnable, source, options);
  const whyMissing = `not run: ${broken === undefined ? "interrupted" : "an error ended the check"}`;
  const verdicts = gate.rows.map((row) => {
    const judged = gate.verdictOf(row, whyMissing);
    const level = levelOf({ verdict: judged.verdict, severity: "error" }, options.policy);
    return { ...judged, place: placeAt(...row.entry.path), level };
  });
  const notes = gateNotes(gate.rows, gate.surveys, scenario);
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
      seeds: gate.surveys.map(({ seed }) => seed),
      verdicts,
      notes,
      ...(notJudged.length > 0 && { notJudged }),
    },
  };
}

/** Runs the gate's seeds, until an interruption or an error. */
async function runGate(
  { file, window }: Runnable,
  { scenario, overrides, read }: GateSource,
  { executor, signal, store }: GateOptions,
) {
  const gate = new Gate(requiredFailures(scenario), (flags) => replayCommand(file, flags));
  const found: { events: number; broken?: Broken } = { events: 0 };
  const watched = reportingErrors(executor, (broken) => {
    found.broken ??= broken;
  });
  for (const seed of seedsOf(scenario.run.seed, SHIFTS_MS.length)) {
    if (signal.aborted || found.broken !== undefined) break;
    const trials = new Trials(
      { overrides, read, window: windowOf(scenario, window), seeds: [seed] },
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
  return { gate, ...found };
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
