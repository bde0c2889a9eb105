import { buildVersion } from "../analysis/execute/build-version.ts";
import type { Executor } from "../analysis/execute/executor.ts";
import { RunFailed, Stopped } from "../analysis/search/trials.ts";
import type { Announcer } from "../analysis/whole-check/terms.ts";
import type { Context } from "./command.ts";
import { EXIT, type ExitCode } from "./exit-code.ts";
import { FoundSoFar } from "./found-so-far.ts";
import { runFailure } from "./input-error.ts";
import { type ExecutionPlace, openQueue } from "./options/open-executor.ts";
import { withProgress } from "./terminal/progress-line.ts";
import { RunsProgress, type RunsStage } from "./terminal/runs-progress.ts";

/** Executor, interruption and progress for a command with many runs. */
export interface RunsContext {
  /** Executes runs and shows their progress, unless `--quiet` is given. */
  executor: Executor;
  /** Aborted by Ctrl-C. */
  signal: AbortSignal;
  /** Removes the progress from the terminal, before anything else is written. */
  endProgress: () => void;
  /** Takes the stage that begins, and those that follow it. The progress shows them. */
  beginStages: (stages: readonly RunsStage[]) => void;
  /** Takes the number of finished items of the stage, and that of all. The time left follows from them. */
  countItems: (done: number, all: number, unit: string) => void;
  /** Prints a message between the lines of the progress. */
  announce: (text: string) => Promise<void>;
}

/** Executes work that needs many runs, by default as one foreseen stage. Closes the executor afterwards, even after an error. */
export async function withRuns<Found>(
  context: Context,
  where: ExecutionPlace,
  work: (runs: RunsContext) => Promise<Found>,
): Promise<Found> {
  const executor = await (typeof where === "number"
    ? context.backend.executor(where)
    : openQueue(where, buildVersion(), context.terminal));
  try {
    return await withProgress(context, ({ progress, signal }) => {
      const runs = progress && new RunsProgress(progress, () => context.terminal.now());
      runs?.begin([{ isForeseen: true }]);
      return work({
        executor: runs?.watching(executor) ?? executor,
        signal,
        endProgress: () => progress?.end(),
        beginStages: (stages) => runs?.begin(stages),
        countItems: (done, all, unit) => runs?.countItems(done, all, unit),
        announce: async (text) => {
          progress?.end();
          await context.terminal.stderr.write(`${text}\n`);
        },
      });
    });
  } finally {
    await executor.close();
  }
}

/** Execution of a search. */
export interface SearchRunsContext extends RunsContext {
  /** Takes what the search knows so far, which is printed if the search takes long or is interrupted. */
  onFinding: (finding: string, isFinal?: boolean) => void;
}

/** Like `withRuns`, for a search, whose runs cannot be foreseen. A failed run ends the search; after an interruption, it says how to continue. */
export async function withSearch(
  file: string,
  context: Context,
  where: ExecutionPlace,
  search: (runs: SearchRunsContext) => Promise<ExitCode>,
): Promise<ExitCode> {
  const searchWithMessages = async (runs: RunsContext) => {
    const found = new FoundSoFar(context.terminal, context.isQuiet ? undefined : runs.endProgress);
    runs.beginStages([]);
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
  return withRuns(context, where, searchWithMessages);
}

/** Names a file in each announcement. */
export const announcerFor = (file: string, { announce, beginStages }: Announcer): Announcer => ({
  announce: (text) => announce(`${file}: ${text}`),
  beginStages,
});
