import type { Executor, ListProgress } from "../../analysis/execute/executor.ts";
import type { ProgressLine } from "./progress-line.ts";

/** A search that has used up its estimate is expected to need this share of its runs so far again. */
const OVERRUN = 0.25;
/** The start of the first run says too little about its time [runs]. */
const WORKED_MIN = 0.5;

/** Shows the progress of all runs of a command, and the time that the rest will take. */
export class RunsProgress {
  readonly #line: ProgressLine;
  readonly #isSearch: boolean;
  /** Several lists of runs may be executed at a time. */
  readonly #lists: ListProgress[] = [];
  #expected: number | undefined;

  /** @param isSearch whether the number of runs depends on their outcomes */
  constructor(line: ProgressLine, isSearch: boolean) {
    this.#line = line;
    this.#isSearch = isSearch;
  }

  /** Takes the number of runs that a search expects to finish from now on. It replaces earlier estimates. */
  expect(runs: number): void {
    this.#expected = this.#total(({ done }) => done) + runs;
  }

  /** Forgets finished runs, because the next ones take much longer. */
  restart(): void {
    for (const [index, { done, tasks }] of this.#lists.entries())
      if (done === tasks) this.#lists[index] = { done: 0, running: 0, tasks: 0, share: 0, events: 0 };
    this.#line.restart();
  }

  /** An executor whose runs count as progress. */
  watching(executor: Executor): Executor {
    return {
      execute: (tasks, options) => {
        const index = this.#lists.push({ done: 0, running: 0, tasks: tasks.length, share: 0, events: 0 }) - 1;
        const onProgress = (progress: ListProgress) => {
          this.#lists[index] = progress;
          this.#show();
        };
        return executor.execute(tasks, { ...options, onProgress });
      },
      close: () => executor.close(),
    };
  }

  #total(amountOf: (list: ListProgress) => number): number {
    return this.#lists.reduce((sum, list) => sum + amountOf(list), 0);
  }

  #show(): void {
    const done = this.#total((list) => list.done);
    const asked = this.#total((list) => list.tasks);
    const worked = this.#total((list) => list.share * list.tasks);
    const events = this.#total((list) => list.events);
    const running = this.#total((list) => list.running);
    const busy = running > 0 ? `, ${running} running` : "";
    if (!this.#isSearch) {
      this.#line.update({ clock: `${done} of ${asked} runs`, share: worked / asked, events });
    } else if (this.#expected === undefined) {
      this.#line.update({ clock: `${done} runs done${busy}`, events });
    } else {
      const all = Math.max(asked, this.#expected > done ? this.#expected : Math.ceil((1 + OVERRUN) * done));
      const guess = worked >= WORKED_MIN ? { share: worked / all, isGuess: true } : {};
      this.#line.update({ clock: `${done} of about ${all} runs${busy}`, ...guess, events });
    }
  }
}
