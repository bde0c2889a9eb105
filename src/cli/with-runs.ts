import type { Executor, ListProgress } from "../analysis/execute/executor.ts";
import { type Arguments, type Context, flag } from "./command.ts";
import { EXIT, type ExitCode } from "./exit-code.ts";
import { FoundSoFar } from "./found-so-far.ts";
import { runFailure } from "./input-error.ts";
import { type ExecutionPlace, openExecutor } from "./options/open-executor.ts";
import { type ProgressLine, withProgress } from "./terminal/progress-line.ts";

/** Executor, interruption and progress for a command with many runs. */
export interface RunsContext {
  /** Executes runs and shows their progress, unless `--quiet` is given. */
  executor: Executor;
  /** Aborted by Ctrl-C. */
  signal: AbortSignal;
  /** Removes the progress from the terminal, before anything else is written. */
  endProgress: () => void;
  /** Takes a search's count of its runs and its estimate of their total, which progress shows until it is reached. */
  onProgress: (done: number, total: number) => void;
  /** Names the stage that the progress belongs to. */
  onStage: (stage: string) => void;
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
  const planned = { done: 0, total: 0 };
  try {
    return await withProgress(args, context.terminal, ({ progress, signal }) =>
      work({
        executor:
          progress === undefined
            ? executor
            : withProgressLine(progress, executor, isSearch ? planned : undefined),
        signal,
        endProgress: () => progress?.end(),
        onProgress: (done, total) => Object.assign(planned, { done, total }),
        onStage: (stage) => progress?.beginStage(stage),
      }),
    );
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
  const { RunFailed, Stopped } = await import("../analysis/ask/trials/trials.ts");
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

/** An executor that shows the total progress of all lists of runs that it executes in parallel. */
function withProgressLine(
  line: ProgressLine,
  executor: Executor,
  search?: { done: number; total: number },
): Executor {
  const lists: ListProgress[] = [];
  const sum = (amountOf: (list: ListProgress) => number) =>
    lists.reduce((total, list) => total + amountOf(list), 0);
  return {
    execute: (runs, options) => {
      const index = lists.push({ done: 0, tasks: runs.length, share: 0, events: 0 }) - 1;
      const onProgress = (progress: ListProgress) => {
        lists[index] = progress;
        const done = sum((list) => list.done);
        const tasks = sum((list) => list.tasks);
        const worked = sum((list) => list.share * list.tasks);
        const events = sum((list) => list.events);
        if (search === undefined)
          line.update({ clock: `${done} of ${tasks} runs`, share: worked / tasks, events });
        else if (search.done < search.total)
          line.update({ clock: `${search.done} of about ${search.total} runs`, events });
        else line.update({ clock: `${done} runs done${runningText(tasks - done, worked - done)}`, events });
      };
      return executor.execute(runs, { ...options, onProgress });
    },
    close: () => executor.close(),
  };
}

/** ", 3 running (40 %)" */
const runningText = (runs: number, worked: number): string =>
  runs === 0 ? "" : `, ${runs} running (${Math.max(0, Math.floor((100 * worked) / runs))} %)`;
