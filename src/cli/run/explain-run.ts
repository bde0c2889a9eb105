import { explain, type Step, type Wanted } from "../../analysis/after-run/explain.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import { withGoals } from "../../analysis/experiment/budgets.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { liftedDefaultsOf } from "../../scenario/reasoning/parameters/lifted-defaults.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Context } from "../command.ts";
import { readChanged } from "../subject.ts";
import type { LongWorkContext } from "../terminal/progress-line.ts";
import type { RunRequest } from "./read-run.ts";

const STEP_NOTES = {
  causes: "looking for the cause",
  fixes: "looking for a fix",
  seeds: "trying other seeds",
};

interface SearchContext extends LongWorkContext {
  /** Called once other seeds have tried the budgets, before the search for causes. */
  readonly onVerdict: (judged: Result) => Promise<void>;
  /** Called before the first run of the search. Many results need no search, or are too long for one. */
  readonly onSearch: (judged: Result) => Promise<void>;
}

/**
 * Adds to a result what happened without each suspected cause, and the changes that would have helped. The search for changes has no
 * limit with `--advise`; otherwise it is skipped with `--beside`. An error of these searches is returned, not thrown, so that the
 * result can be written first.
 */
export async function withCausesAndFixes(
  { subject, beside, hasCauses, isAdvised, threads: workers }: RunRequest,
  simulated: Result,
  { backend }: Context,
  { progress, signal, onVerdict, onSearch }: SearchContext,
): Promise<{ result: Result; error?: unknown }> {
  if (!simulated.complete || !(hasCauses || isAdvised)) return { result: simulated };
  const threads = await backend.executor(workers);

  // The search reports each step that it begins, with the result so far.
  let resultSoFar = simulated;
  let step: Step = "verdict";
  const showStep = (): void => {
    if (step !== "verdict") progress?.note(STEP_NOTES[step]);
  };
  const onStep: Wanted["onStep"] = async (nextStep, result) => {
    resultSoFar = result;
    step = nextStep;
    if (nextStep === "causes") await onVerdict(result);
    showStep();
  };

  // A step may need no run, so only the executor knows when the search really begins.
  let searchBegun: Promise<void> | undefined;
  const executor: Executor = {
    close: () => threads.close(),
    execute: async (tasks, executeOptions) => {
      if (step !== "verdict") {
        searchBegun ??= onSearch(resultSoFar).then(showStep);
        await searchBegun;
      }
      return threads.execute(tasks, executeOptions);
    },
  };
  try {
    const usualFixes = beside === undefined ? "some" : "none";
    const wanted: Wanted = {
      hasCauses,
      fixes: isAdvised ? "all" : usualFixes,
      skipsIfMet: !isAdvised,
      onStep,
    };
    const read = (more: Overrides): Scenario => withGoals(readChanged(subject, more));
    const defaults = liftedDefaultsOf(subject.scenario, subject.source.tree);
    const setup = { read, window: subject.window, defaults, executor, signal };
    return { result: await explain(simulated, setup, wanted) };
  } catch (error) {
    return { result: resultSoFar, error };
  } finally {
    await executor.close();
  }
}
