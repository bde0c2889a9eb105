import { explain } from "../../../src/analysis/after-run/explain.ts";
import type { QUESTIONS } from "../../../src/analysis/ask/questions.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { SEEDS_MAX, windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import type { Result } from "../../../src/result/result.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { run } from "../../../src/run/run.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { asked } from "../../analysis/ask/asked.ts";
import { scenarioOf } from "../laws/small-night.ts";

export type Question = keyof typeof QUESTIONS;

/** Reads a system with changes, as `--set` takes them. */
export type Read = (set: readonly string[]) => Scenario;

export function readerOf(text: string): Read {
  const filesRead = new FilesRead();
  return (set) => scenarioOf(text, set, filesRead);
}

/** How far a run searches. `hongbao run` goes on to the fixes, which take most of the time. */
export const SEARCHES = ["none", "causes", "fixes"] as const;

/** The result of `hongbao run`. */
export async function explained(
  read: Read,
  search: (typeof SEARCHES)[number] = "fixes",
  seedsMax = SEEDS_MAX,
): Promise<Result> {
  return explain(
    await run(read([])),
    { read: (set) => withGoals(read(set)), window: {}, executor: inProcess(), seedsMax },
    { hasCauses: search !== "none", fixes: search === "fixes" ? "some" : "none" },
  );
}

/** Answers the questions of `hongbao ask` about a system. They share their runs. */
export function questioned(text: string, seeds = SEEDS_MAX) {
  const written = readerOf(text);
  const read: Read = (set) => withGoals(written(set));
  const scenario = read([]);
  const setup = { overrides: [], read, window: windowOf(scenario), seeds: seedsOf(scenario.run.seed, seeds) };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  return { read, trials, ask: (question: Question) => asked(question, { trials, scenario }) };
}
