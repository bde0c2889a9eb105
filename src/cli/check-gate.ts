import { windowOf } from "../ask/base-run.ts";
import { gateNotes, gateRunOf, SHIFTS_MS } from "../ask/failures/gate.ts";
import { surveyFailures } from "../ask/failures/survey.ts";
import { JUDGED_MS } from "../ask/failures/timing.ts";
import { memoryStore } from "../ask/memory-store.ts";
import { type Store, Trials } from "../ask/trials.ts";
import { overloadAfter } from "../capacity/lost-servers.ts";
import { type CheckedScenario, levelOf, type Policy } from "../check/check-report.ts";
import { judgeFailure } from "../check/judge-failure.ts";
import { buildVersion } from "../execute/build-version.ts";
import type { Executor } from "../execute/executor.ts";
import type { FailureSurvey } from "../result/ask/failures.ts";
import { seedsOf } from "../result/seeds.ts";
import { type RequiredFailure, requiredFailures } from "../scenario/failures/required.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { workRangeOf } from "../scenario/services/work-range.ts";
import type { GateSource, Runnable } from "./engine.ts";
import { InputError } from "./input-error.ts";
import { replayCommand } from "./repeat-command.ts";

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
  gate: GateSource,
  options: GateOptions,
): Promise<CheckedScenario> {
  const { scenario, placeAt } = gate;
  const required = requiredFailures(scenario);
  const { surveys, events, broken } = await runSurveys(required, runnable, gate, options);
  const notRun = { why: `not run: ${broken === undefined ? "interrupted" : "an error ended the check"}` };
  const verdicts = required.map((entry) => {
    const { failure, rule, accepted, path } = entry;
    const overload = surveys[0] && overloadOf(scenario, entry, surveys[0]);
    const runs = SHIFTS_MS.map((_, i) => ({
      ...(surveys[i] ? gateRunOf(entry, surveys[i], scenario) : notRun),
      ...(overload && { doubt: overload }),
    }));
    const judged = judgeFailure(runs, accepted);
    const level = levelOf({ verdict: judged.verdict, severity: "error" }, options.policy);
    return { id: failure.id, text: failure.label, rule, ...judged, place: placeAt(...path), level };
  });
  const notes = gateNotes(required, surveys, scenario);
  if (workRangeOf(scenario) !== undefined)
    notes.push("The gate uses the fitted times, not the ends of workRange.");
  return {
    ...checked,
    ...(checked.error === null && broken),
    events: checked.events + events,
    interrupted: options.signal.aborted,
    failures: { seeds: surveys.map(({ seed }) => seed), verdicts, notes },
  };
}

/** A failure may end before the queues of the remaining servers show that these are too few. */
const overloadOf = (scenario: Scenario, { failure, rule }: RequiredFailure, survey: FailureSurvey) =>
  rule === "survive"
    ? [survey, ...survey.rows.filter(({ id }) => id === failure.id)]
        .map(({ atMs }) => overloadAfter(scenario, failure, { fromMs: atMs, toMs: atMs + 2 * JUDGED_MS }))
        .find((message) => message !== undefined)
    : undefined;

/** A survey for each seed, until an interruption or an error. */
async function runSurveys(
  required: readonly RequiredFailure[],
  { file, window }: Runnable,
  { scenario, sets, read }: GateSource,
  { executor, signal, store }: GateOptions,
) {
  const found: { surveys: FailureSurvey[]; events: number; broken?: Broken } = { surveys: [], events: 0 };
  const watched = reportingErrors(executor, (broken) => {
    found.broken ??= broken;
  });
  for (const [i, seed] of seedsOf(scenario.run.seed, SHIFTS_MS.length).entries()) {
    if (signal.aborted || found.broken !== undefined) break;
    const trials = new Trials(
      { sets, read, window: windowOf(scenario, window), seeds: [seed] },
      { version: buildVersion(), store: store ?? memoryStore(), executor: watched, signal },
    );
    try {
      const survey = await surveyFailures(trials, {
        failures: required.map(({ failure }) => failure),
        shiftMs: SHIFTS_MS[i] ?? 0,
        commandOf: (flags) => replayCommand(file, flags),
      });
      found.surveys.push(survey);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      found.broken = { error: error.message, blame: "scenario" };
    }
    found.events += trials.events;
  }
  return found;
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
