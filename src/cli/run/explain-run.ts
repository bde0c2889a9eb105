import type { Step, Wanted } from "../../analysis/after-run/explain.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import type { Result } from "../../result/result.ts";
import type { RunOptions } from "../../run/run-options.ts";
import { type Arguments, type Context, flag } from "../command.ts";
import type { LoadedScenario } from "../engine.ts";
import type { ProgressLine } from "../terminal/progress-line.ts";

const STEP_NOTES = {
  causes: "looking for the cause",
  fixes: "looking for a fix",
  seeds: "trying other seeds",
};

interface SearchContext {
  readonly args: Arguments;
  readonly context: Context;
  readonly progress: ProgressLine | undefined;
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
  scenario: LoadedScenario,
  options: RunOptions,
  simulated: Result,
  { args, context, progress, onVerdict, onSearch }: SearchContext,
): Promise<{ result: Result; error?: unknown }> {
  const isAdvised = flag(args, "advise");
  const hasCauses = !flag(args, "no-why");
  if (!simulated.complete || !(hasCauses || isAdvised)) return { result: simulated };

  const stop = new AbortController();
  const checkStop = () => {
    if (options.shouldStop?.() === true) stop.abort();
  };
  checkStop();
  const stopTimer = setInterval(checkStop, 200);
  const threads = await context.engine.executor(options.threads ?? 1);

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
      // A short search could end before the timer notices a Ctrl-C.
      checkStop();
      return threads.execute(tasks, executeOptions);
    },
  };
  try {
    const wanted: Wanted = { hasCauses, fixes: wantedFixes(args), skipsIfMet: !isAdvised, onStep };
    return {
      result: await scenario.explain(options, simulated, { ...wanted, executor, signal: stop.signal }),
    };
  } catch (error) {
    return { result: resultSoFar, error };
  } finally {
    clearInterval(stopTimer);
    await executor.close();
  }
}

function wantedFixes(args: Arguments): Wanted["fixes"] {
  if (flag(args, "advise")) return "all";
  return args.beside === undefined ? "some" : "none";
}
