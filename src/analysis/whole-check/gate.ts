import { groups, min } from "d3-array";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import { type RequiredFailure, requiredFailures } from "../../scenario/reasoning/failures/required.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Verdict } from "../check/check-report.ts";
import { afterUsualValues, usualOverrides } from "../check/confirmation.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import { closeRows } from "../failures/close-rows.ts";
import { Gate } from "../failures/gate.ts";
import { type GateRow, gateNotes, unjudgedIn } from "../failures/gate-row.ts";
import { withProvoked } from "../failures/provoked.ts";
import { type FailureRuns, runsOfFailures } from "../failures/survey-cost.ts";
import { memoryStore } from "../search/memory-store.ts";
import { type ExactAllowance, isAlwaysAffordable } from "./exact-allowance.ts";
import { confirmRows, withRowStandings } from "./exact-gate.ts";
import { GateRunner, setupOfGate } from "./gate-runner.ts";
import type { CheckedBudgets, CheckSubject, CheckTerms } from "./terms.ts";

export interface CheckedGate {
  readonly rows: readonly { readonly entry: RequiredFailure; readonly verdict: GateVerdict }[];
  readonly seeds: string[];
  readonly events: number;
  readonly notes: string[];
  /** The budgets that the gate cannot judge. */
  readonly notJudged: string[];
}

/** Adds the verdicts of a scenario's failure gate to those on its budgets. Each failure gets a verdict, whatever ends the runs. */
export async function withGate<Budgets extends CheckedBudgets>(
  checked: Budgets,
  subject: CheckSubject,
  terms: CheckTerms,
  allowance: ExactAllowance,
): Promise<Budgets & { readonly gate: CheckedGate }> {
  const scenario = subject.scenario as Scenario;
  const gate = new Gate(requiredFailures(scenario), terms.commandOf);
  const runner = new GateRunner(subject, terms);
  await runner.addSeeds(gate, { k: runner.setup.window.k });
  const judged = { gate, runner, scaleOf: scalesOf(gate, runner.setup.window.k) };
  const standings = await confirmCloseRows(judged, checked.verdicts, subject, terms, allowance);
  const withUsual = await verdictsWithUsualValues(judged, terms);

  const standingOf = (row: GateRow) =>
    judged.scaleOf(row) === 1 ? { isConfirmed: true } : standings.get(row);
  const settle = <Of extends Pick<GateVerdict, "verdict" | "why">>(
    verdict: Of,
    rows: readonly GateRow[],
  ): Of => (subject.isScaleChosen ? withRowStandings(verdict, rows.map(standingOf)) : verdict);
  const { events, broken } = runner;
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

/** A failure has a run with each seed, and one without a repair. */
const RUNS_OF_A_FAILURE = SHIFTS_MS.length + 1;

/** With a single seed, a failure has a run with a repair, one without, and one without the failure. */
const RUNS_OF_A_SEED = 3;

/** The runs that the gate will roughly make. */
export function runsOfGate(subject: CheckSubject): FailureRuns[] {
  const failures = requiredFailures(subject.scenario as Scenario).map(({ failure }) => failure);
  return runsOfFailures(setupOfGate(subject), failures, RUNS_OF_A_FAILURE);
}

type ScaleOfRow = (row: GateRow) => number;

/** The finest scale that each row has had so far. */
function scalesOf({ rows }: Gate, usualK: number): ScaleOfRow {
  const scales = new Map(rows.map((row) => [row, min(row.seen, ({ k }) => k) ?? usualK]));
  return (row) => scales.get(row) ?? 1;
}

/** A gate whose seeds have run. */
interface JudgedGate {
  readonly gate: Gate;
  readonly runner: GateRunner;
  readonly scaleOf: ScaleOfRow;
}

/** Confirms each close row at 1/1, if hongbao chose the scale. */
function confirmCloseRows(
  { gate, runner, scaleOf }: JudgedGate,
  budgets: readonly Verdict[],
  { scenario, isScaleChosen, acceptsLargeEstimates, window }: CheckSubject,
  { signal, store, announce }: CheckTerms,
  allowance: ExactAllowance,
): ReturnType<typeof confirmRows> {
  const isDue = isScaleChosen && (!acceptsLargeEstimates || isAlwaysAffordable(scenario as Scenario, window));
  const close = isDue ? closeRows(gate, budgets).filter((row) => scaleOf(row) > 1) : [];
  const exactSetup = { ...runner.setup, window: { ...runner.setup.window, k: 1 } };
  return confirmRows(gate, close, {
    k: window.k ?? 1,
    allowance,
    store: store ?? memoryStore(),
    announce,
    isCutShort: () => runner.isCutShort,
    runsOf: ({ entry }) => runsOfFailures(exactSetup, [entry.failure], RUNS_OF_A_SEED),
    addSeeds: (exact, seeds, limited, exceeded) =>
      runner.addSeeds(exact, { k: 1, seeds, store: limited, signal: AbortSignal.any([signal, exceeded]) }),
  });
}

/** The verdicts of the rows that assume a key, with its usual other value. */
async function verdictsWithUsualValues(
  { gate, runner, scaleOf }: JudgedGate,
  { commandOf }: CheckTerms,
): Promise<Map<RequiredFailure, GateVerdict>> {
  const verdicts = new Map<RequiredFailure, GateVerdict>();
  const usualOf = (rows: readonly GateRow[]) => usualOverrides(rows.map((row) => gate.verdictOf(row)));
  const assuming = gate.rows.filter((row) => usualOf([row]).length > 0);
  for (const [k, rows] of groups(assuming, scaleOf)) {
    const other = new Gate(
      rows.map(({ entry }) => entry),
      commandOf,
    );
    await runner.addSeeds(other, { k, changes: usualOf(rows) });
    for (const row of other.rows) verdicts.set(row.entry, other.verdictOf(row, "not run"));
  }
  return verdicts;
}
