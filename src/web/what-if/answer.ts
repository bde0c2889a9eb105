import { stringify } from "yaml";
import { compareSides, incompleteOf, type Side } from "../../analysis/check/compare/compare-sides.ts";
import { drawReport } from "../../report/draw-report.ts";
import { columnOf } from "../../report/what-if/column.ts";
import { encodeResult } from "../../result/encode.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { standardFigures } from "../../result/figures/standard-figures.ts";
import type { Result } from "../../result/result.ts";
import { withScale } from "../../result/text/command-text.ts";
import { worldOptionsOf } from "../../run/run-options.ts";
import { simulate } from "../../run/simulate.ts";
import { finerScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { writtenScenario } from "../../scenario/write/written.ts";
import { type EditorFile, editorFile } from "./editor-file.ts";
import { changedScenario, namesOf, type Parameter, parameterAt } from "./question.ts";
import type { SimulatedRun, Window, WorkerRequest } from "./worker-request.ts";

/** Messages from the worker: its progress, then the answer or an error. */
export type WorkerMessage = { share: number } | { done: Answer } | { failed: string };

/** The answers to `check`, `file`, `names`, `parameter`, `run` and `draw`. */
type Answer =
  | { problems: string[]; yaml: string }
  | EditorFile
  | { names: string[] }
  | { parameter: Parameter | undefined }
  | SimulatedRun
  | { page: string };

export async function answer(asked: WorkerRequest, onShare: (share: number) => void): Promise<Answer> {
  const { resolved, version } = asked.base;
  switch (asked.ask) {
    case "check": {
      const changed = changedScenario(resolved, asked.sets);
      if ("problems" in changed) return { problems: changed.problems, yaml: "" };
      return { problems: [], yaml: yamlOf(changed.scenario, asked) };
    }
    case "file": {
      const scenario = validScenario(asked);
      const window = asked.sets.length === 0 ? asked.window : decidingWindow(scenario, asked.window);
      return editorFile(scenario, asked.seed, window);
    }
    case "names":
      return { names: namesOf(resolved) };
    case "parameter":
      return { parameter: parameterAt(resolved, asked.path) };
    case "run": {
      const scenario = validScenario(asked);
      const { seed, sets } = asked;
      // Without changes, the scale of the original run is kept.
      const window = sets.length === 0 ? asked.window : decidingWindow(scenario, asked.window);
      const command = window.k === asked.window.k ? asked.command : withScale(asked.command, window.k);
      const progress = {
        progressEveryMs: 1000,
        onProgress: (progress: { share: number }) => onShare(progress.share),
      };
      const { result, budgets } = await simulate(scenario, { ...window, seed, ...progress }, { version });
      return ranOf({ ...result, command }, budgets);
    }
    case "draw":
      // The page that shows the report has its style already.
      return { page: pageOf(asked, version).replace("<style></style>", "") };
  }
}

/** The scenario with overrides that have been checked. */
function validScenario({ base, sets }: Extract<WorkerRequest, { ask: "file" | "run" }>): Scenario {
  const changed = changedScenario(base.resolved, sets);
  if ("problems" in changed) throw new Error(changed.problems.join("\n"));
  return changed.scenario;
}

/** Like `hongbao run`, this uses a finer scale if the given one is a little too coarse for a verdict. */
function decidingWindow(scenario: Scenario, window: Window): Window {
  return { ...window, k: finerScale(scenario, window) ?? window.k };
}

/**
 * A complete scenario file, which gives the same run without options. If a later `run.begin` would lose a backlog, it measures from its start.
 * If a fault, an action or a budget does not fit into the period, the file has the whole run, and says so.
 */
function yamlOf(scenario: Scenario, { window, seed }: Extract<WorkerRequest, { ask: "check" }>): string {
  const { k, fromMs, toMs } = decidingWindow(scenario, window);
  const warmUpMsOf = (options: Window) => worldOptionsOf(scenario, options).warmUpMs;
  const hasSameWarmUp = warmUpMsOf(window) === warmUpMsOf({ ...window, hasShortWarmUp: true });
  const whole = { ...scenario, run: { ...scenario.run, seed, scale: k } };
  const part = { ...whole, run: { ...whole.run, begin: hasSameWarmUp ? fromMs : whole.run.begin, to: toMs } };
  if ("scenario" in changedScenario(part, [])) return stringify(writtenScenario(part));
  const note = `# This is the whole run. For the report's period, add --from ${fromMs / 1000}s --to ${toMs / 1000}s.`;
  return `${note}\n${stringify(writtenScenario(whole))}`;
}

function ranOf(result: Result, budgets: Figure[]): SimulatedRun {
  const { seed, events, complete, incompleteBecause } = result;
  const figures = standardFigures(result);
  return {
    result: encodeResult(result),
    column: columnOf(result),
    replication: { seed, events, complete, incompleteBecause, budgets, figures },
  };
}

/** A report that compares two runs, like `hongbao compare --html`. */
function pageOf({ before, after, sets }: Extract<WorkerRequest, { ask: "draw" }>, version: string): string {
  const [first, changed] = [before[0], after[0]].map((ran) => ran && (JSON.parse(ran.result) as Result));
  if (first === undefined || changed === undefined) throw new Error("there is nothing to draw");
  const assets = { style: "", script: "" };
  const sides = [sideOf(before, first, []), sideOf(after, changed, sets)] as const;
  const pairs = { a: sides[0].replications, b: sides[1].replications, paired: true };
  const several = after.length > 1 ? { comparison: compareSides(...sides, pairs, [], version) } : {};
  return drawReport(changed, { before: first, ...several }, assets);
}

/** One side of a comparison, from its runs with several seeds. */
function sideOf(runs: readonly SimulatedRun[], result: Result, overrides: readonly string[]): Side {
  const { scenario, engine, scale } = result;
  const replications = runs.map(({ replication }) => replication);
  return {
    about: {
      file: "FILE",
      name: scenario.name,
      description: scenario.description,
      sha256: scenario.sha256,
      flags: overrides.flatMap((set) => ["--set", set]),
      engine: engine.version,
      k: scale.k,
      seeds: replications.map(({ seed }) => seed),
      incomplete: incompleteOf(replications),
    },
    scenario,
    replications,
    result,
  };
}
