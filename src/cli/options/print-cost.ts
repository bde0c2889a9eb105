import type { FailureRuns } from "../../analysis/failures/survey-cost.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { PlannedRuns } from "../../scenario/scale/run-cost.ts";
import { type Arguments, flag } from "../command.ts";
import type { Runnable } from "../engine.ts";
import type { Terminal } from "../terminal/terminal.ts";

export interface CostOutput {
  readonly args: Arguments;
  readonly terminal: Terminal;
}

/** A number of runs of a scenario in its window; nothing for a lab. */
export function plannedRuns(
  { scenario, window }: Pick<Runnable, "scenario" | "window">,
  runs: number,
): PlannedRuns[] {
  const architecture = architectureOf(scenario);
  return architecture === undefined
    ? []
    : [{ k: architecture.run.scale, ...window, scenario: architecture, runs }];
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
  { args, terminal }: CostOutput,
  ofFailures: readonly FailureRuns[] = [],
): Promise<void> {
  const [main, ...others] = [...planned, ...ofFailures];
  if (main === undefined || flag(args, "quiet")) return;
  const { costNotes, runCost } = await import("../../scenario/scale/run-cost.ts");
  const notes = costNotes(runCost([main, ...others]));
  if (ofFailures.length > 0) {
    const { finerFailuresNotes } = await import("../../analysis/failures/survey-cost.ts");
    notes.splice(1, 0, ...finerFailuresNotes(ofFailures, main.k));
  }
  for (const note of notes) await terminal.stderr.write(`${file}: ${note}\n`);
}
