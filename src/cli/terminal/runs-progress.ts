import type { Executor, ListProgress } from "../../analysis/execute/executor.ts";
import { durationText } from "../../result/number-text.ts";
import type { ProgressLine } from "./progress-line.ts";

/** A part of a command's work. */
export interface RunsStage {
  /** What its runs are for. A command with a single stage needs no name. */
  readonly name?: string;
  /** Whether it requests all its runs at its start. Their number is then known, and gives a time left. It ends with these runs. */
  readonly isForeseen?: boolean;
}

/** The start of the first run says too little about its time [runs]. */
const WORKED_MIN = 0.5;
/** Items differ in their runs, so the first few say too little about the others. */
const ITEMS_MIN = 3;

/** Whole minutes, or steps of five seconds. */
function roughText(ms: number): string {
  const stepMs = ms > 55_000 ? 60_000 : 5000;
  return durationText(stepMs * Math.max(1, Math.round(ms / stepMs)));
}

const runsText = (runs: number): string => `${runs} run${runs === 1 ? "" : "s"}`;

const total = (lists: readonly ListProgress[], amountOf: (list: ListProgress) => number): number =>
  lists.reduce((sum, list) => sum + amountOf(list), 0);

/** Shows the stage of a command's runs, its time left if that can be known, and the stages that follow. */
export class RunsProgress {
  readonly #line: ProgressLine;
  readonly #now: () => number;
  /** Several lists of runs may be executed at a time. */
  readonly #lists: ListProgress[] = [];
  #stages: readonly RunsStage[] = [];
  /** The lists that were requested in this stage before any of its runs had ended. */
  #firstLists: ListProgress[] = [];
  #startedMs = 0;
  /** The items of this stage that were finished before its first run, because their runs were stored. */
  #storedItems = 0;
  #itemsText: string | undefined;
  #runningMax = 0;

  /** @param now the clock [ms] */
  constructor(line: ProgressLine, now: () => number) {
    this.#line = line;
    this.#now = now;
  }

  /** Takes the stage that begins, and those that follow it. */
  begin(stages: readonly RunsStage[]): void {
    this.#stages = stages;
    this.#firstLists = [];
    this.#storedItems = 0;
    this.#itemsText = undefined;
  }

  /** Measures the stage in items whose number is known although that of their runs is not, such as "failures". */
  countItems(done: number, all: number, unit: string): void {
    if (this.#firstLists.length === 0) this.#storedItems = done;
    const worked = done - this.#storedItems;
    // Many workers begin many items before they finish one.
    const isPaceKnown = worked >= Math.max(ITEMS_MIN, this.#runningMax);
    this.#itemsText = `${done} of ${all} ${unit}${isPaceKnown ? this.#timeLeftText(worked, all - done) : ""}`;
  }

  /** An executor whose runs count as progress. */
  watching(executor: Executor): Executor {
    return {
      execute: (tasks, options) => {
        const list = this.#addList(tasks.length);
        const onProgress = (progress: ListProgress) => {
          Object.assign(list, progress);
          this.#show();
        };
        return executor.execute(tasks, { ...options, onProgress });
      },
      close: () => executor.close(),
    };
  }

  #addList(tasks: number): ListProgress {
    const list = { done: 0, running: 0, tasks, share: 0, events: 0 };
    this.#lists.push(list);
    if (this.#firstLists.length === 0) this.#startedMs = this.#now();
    if (this.#firstLists.every(({ done }) => done === 0)) this.#firstLists.push(list);
    return list;
  }

  #show(): void {
    const [stage, ...following] = this.#stages;
    const count = this.#itemsText ?? (stage?.isForeseen ? this.#foreseenText() : this.#soFarText());
    const name = stage?.name === undefined ? "" : `${stage.name}: `;
    const next = following.length === 0 ? "" : `; then ${following.map(({ name }) => name).join(", ")}`;
    const running = total(this.#lists, (list) => list.running);
    this.#runningMax = Math.max(this.#runningMax, running);
    // A narrow terminal cuts off the end of the line.
    const busy = running === 0 ? "" : `  ${running} running`;
    this.#line.update({
      clock: `${name}${count}${next}${busy}`,
      events: total(this.#lists, ({ events }) => events),
    });
    if (stage?.isForeseen && this.#areFirstListsDone) this.begin(following);
  }

  get #areFirstListsDone(): boolean {
    return this.#firstLists.length > 0 && this.#firstLists.every(({ done, tasks }) => done === tasks);
  }

  #soFarText(): string {
    return `${runsText(total(this.#lists, ({ done }) => done))} so far`;
  }

  #foreseenText(): string {
    const lists = this.#firstLists;
    const runs = total(lists, ({ tasks }) => tasks);
    const count = `${total(lists, ({ done }) => done)} of ${runsText(runs)}`;
    const worked = total(lists, ({ share, tasks }) => share * tasks);
    return worked < WORKED_MIN ? count : `${count}${this.#timeLeftText(worked, runs - worked)}`;
  }

  /** The time for the rest of the stage, at its pace so far. */
  #timeLeftText(worked: number, left: number): string {
    return left === 0 ? "" : `, about ${roughText(((this.#now() - this.#startedMs) * left) / worked)} left`;
  }
}
