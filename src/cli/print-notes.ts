/** What commands say about their subject, before or after its runs. */

import { type FailureRuns, finerFailuresNotes } from "../analysis/failures/survey-cost.ts";
import { hasGate } from "../analysis/whole-check/terms.ts";
import { clockPeriodText } from "../result/text/verdict-table.ts";
import { longWarmUpNotes } from "../run/settling/warm-up.ts";
import { whyNoQuantile } from "../scenario/budgets/unknown-spread.ts";
import { architectureOf } from "../scenario/by-kind.ts";
import { notesOn } from "../scenario/reasoning/notes/notes.ts";
import { costNotes, type PlannedRuns, runCost } from "../scenario/reasoning/scale/run-cost.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import type { Context } from "./command.ts";
import { validationCommand } from "./repeat-command.ts";
import { type OpenedFile, partialPeriod, type Subject } from "./subject.ts";
import type { Terminal } from "./terminal/terminal.ts";

export async function printAbout(
  file: string,
  notes: readonly string[],
  { terminal }: Context,
): Promise<void> {
  for (const note of notes) await terminal.stderr.write(`${file}: ${note}\n`);
}

/** Prints which subjects run at another scale than their files say, or at one that is too coarse. */
export async function printScales(subjects: readonly Subject[], { terminal }: Context): Promise<void> {
  const lines = subjects.flatMap(({ file, scaleNote }) => (scaleNote ? `${file}: ${scaleNote}\n` : []));
  for (const line of new Set(lines)) await terminal.stderr.write(line);
}

/** Prints that the runs cover only a part of the scenario, and that a long warm-up makes them longer. */
export async function printPeriod({ file, scenario, window }: Subject, context: Context): Promise<void> {
  const architecture = architectureOf(scenario);
  if (architecture === undefined || context.isQuiet) return;
  const { from, begin } = architecture.run;
  const period = partialPeriod(scenario, window);
  const notes = period
    ? [`only the time ${clockPeriodText(from, period.fromMs, period.toMs)} is judged`]
    : [];
  await printAbout(file, [...notes, ...longWarmUpNotes(architecture, window.fromMs ?? begin)], context);
}

/** A number of runs of a scenario in its window; nothing for a lab. */
export function plannedRuns(
  { scenario, window }: Pick<Subject, "scenario" | "window">,
  runs: number,
): PlannedRuns[] {
  const architecture = architectureOf(scenario);
  return architecture ? [{ k: architecture.run.scale, ...window, scenario: architecture, runs }] : [];
}

/**
 * Prints the time of a slow command before it begins, and what limits its scale.
 *
 * @param planned the runs of its scenarios, the main one first
 * @param ofFailures the runs of a survey or of a gate
 */
export async function printCost(
  file: string,
  planned: readonly PlannedRuns[],
  context: Context,
  ofFailures: readonly FailureRuns[] = [],
): Promise<void> {
  const [main, ...others] = [...planned, ...ofFailures];
  if (main === undefined || context.isQuiet) return;
  const notes = costNotes(runCost([main, ...others]));
  if (ofFailures.length > 0) notes.splice(1, 0, ...finerFailuresNotes(ofFailures, main.k));
  await printAbout(file, notes, context);
}

/** Prints the warnings on a file. Notes that only say how it was read become one line, with the command that shows them. */
export async function printWarnings(
  { file, scenario, source, overrides }: OpenedFile,
  warnings: readonly string[],
  context: Context,
): Promise<void> {
  await printAbout(file, warnings, context);
  const { length } = notesOn(scenario, source, "count");
  if (length === 0) return;
  const count = length === 1 ? "1 note" : `${length} notes`;
  await context.terminal.stderr.write(
    `${count} on how the file was read: ${validationCommand(file, overrides)}\n`,
  );
}

/** Names the budgets that a search leaves out, because they have no verdict at any load. */
export async function noteUnjudgedGoals(scenario: AnyScenario, { stderr }: Terminal): Promise<void> {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return;
  for (const budget of architecture.budgets) {
    const why = whyNoQuantile(budget, architecture);
    if (why !== undefined) await stderr.write(`Note: budget “${budget.id}” is left out: ${why}\n`);
  }
}

/** For commands that give verdicts on budgets only. */
export async function noteUnjudgedGate(opened: OpenedFile, context: Context): Promise<void> {
  if (hasGate(opened))
    await printAbout(opened.file, ["this command ignores the failure gate; hongbao check tests it"], context);
}
