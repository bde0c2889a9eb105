import type { Executor } from "../analysis/execute/executor.ts";
import { type Arguments, type Context, flag } from "./command.ts";
import { EXIT, type ExitCode } from "./exit-code.ts";
import { FoundSoFar } from "./found-so-far.ts";
import { runFailure } from "./input-error.ts";
import { type ExecutionPlace, openExecutor } from "./options/open-executor.ts";
import { withProgress } from "./terminal/progress-line.ts";
import { RunsProgress } from "./terminal/runs-progress.ts";

/** Executor, interruption and progress for a command with many runs. */
export interface RunsContext {
  /** Executes runs and shows their progress, unless `--quiet` is given. */
  executor: Executor;
  /** Aborted by Ctrl-C. */
  signal: AbortSignal;
  /** Removes the progress from the terminal, before anything else is written. */
  endProgress: () => void;
  /** Takes a search's count of its runs and its estimate of their total. Progress shows the time for the difference. */
  onProgress: (done: number, total: number) => void;
  /** Names the stage that the progress belongs to. */
  onStage: (stage: string) => void;
  /** Prints that runs are repeated at another scale. Progress then begins again. */
  announce: (text: string) => Promise<void>;
  /** The terminal's clock [ms]. */
  now: () => number;
}

/**
 * Executes work that needs many runs. Closes the executor afterwards, even after an error.
 *
 * @param isSearch whether the number of runs depends on their outcomes, so that progress has no exact total
 */
export async function withRuns<Found>(
  args: Arguments,
  context: Context,
  where: ExecutionPlace,
  work: (runs: RunsContext) => Promise<Found>,
  isSearch = false,
): Promise<Found> {
  const executor = await openExecutor(where, context);
  try {
    return await withProgress(args, context.terminal, ({ progress, signal }) => {
      const runs = progress && new RunsProgress(progress, isSearch);
      return work({
        executor: runs?.watching(executor) ?? executor,
        signal,
        endProgress: () => progress?.end(),
        onProgress: (done, total) => runs?.expect(total - done),
        onStage: (stage) => progress?.beginStage(stage),
        announce: async (text) => {
          progress?.end();
          runs?.restart();
          await context.terminal.stderr.write(`${text}\n`);
        },
        now: () => context.terminal.now(),
      });
    });
  } finally {
    await executor.close();
  }
}

/** Execution of a search. */
interface SearchRunsContext extends RunsContext {
  /** Takes what the search knows so far, which is printed if the search takes long or is interrupted. */
  onFinding: (finding: string, isFinal?: boolean) => void;
}

/** Like `withRuns`, for a search. A failed run ends the search; after an interruption, it says how to continue. */
export async function withSearch(
  file: string,
  args: Arguments,
  context: Context,
  where: ExecutionPlace,
  search: (runs: SearchRunsContext) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { RunFailed, Stopped } = await import("../analysis/search/trials.ts");
  const searchWithMessages = async (runs: RunsContext) => {
    const found = new FoundSoFar(context.terminal, flag(args, "quiet") ? undefined : runs.endProgress);
    try {
      return await search({ ...runs, onFinding: found.tell });
    } catch (error) {
      runs.endProgress();
      if (error instanceof RunFailed) throw runFailure(`${file}: ${error.message}`, error.blame);
      if (!(error instanceof Stopped)) throw error;
      await found.print();
      await context.terminal.stderr.write("Finished runs are stored: repeat the command to continue\n");
      return EXIT.interrupted;
    }
  };
  return withRuns(args, context, where, searchWithMessages, true);
}
