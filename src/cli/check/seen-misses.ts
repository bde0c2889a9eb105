import type { CheckedScenario, Judged } from "../../analysis/check/check-report.ts";
import { missRows } from "../../findings/form/miss-rows.ts";
import { decodeResult } from "../../result/decode.ts";
import type { Result } from "../../result/result.ts";
import type { Seen } from "../../result/schema/miss.ts";
import { commandText, hongbao } from "../../result/text/command-text.ts";
import { worstFirst } from "../../result/text/verdict-table.ts";
import { fileWord, replayCommand } from "../repeat-command.ts";

/** The run from which the rows of each missed budget are. A page draws it. */
export type SeenRuns = Map<Seen, Result>;

/**
 * Adds its rows to each missed budget. They are from one run, the worst for the first budget, so that they agree. A budget that this run does not
 * miss brings its own worst run.
 *
 * @param texts the results of the check's runs, by seed
 * @param flags the options of the check that a run has, too
 */
export function withRows(
  scenario: CheckedScenario,
  texts: ReadonlyMap<string, string>,
  flags: readonly string[],
  runs?: SeenRuns,
): CheckedScenario {
  const { file } = scenario;
  const results: Result[] = [];
  const seenOf = ({ id, worst }: Judged): Seen | undefined => {
    const goalIn = (result: Result) =>
      result.goals?.find((goal) => goal.id === id && goal.miss !== undefined);
    const text = texts.get(worst?.seed ?? "");
    const isKnown = (result: Result) => result.seed === worst?.seed || goalIn(result) !== undefined;
    if (text !== undefined && !results.some(isKnown)) results.push(decodeResult(text));
    const result = results.find(goalIn);
    const goal = result && goalIn(result);
    if (result === undefined || goal === undefined) return undefined;
    const options = [`--seed=${result.seed}`, ...flags];
    const seen = {
      seed: result.seed,
      rows: missRows(result, goal).map(({ kind, what, detail }) => ({ kind, what, detail })),
      replay: replayCommand(file, options),
      ask: `${hongbao("ask")} ${fileWord(file)} why ${commandText(options)}`,
    };
    runs?.set(seen, result);
    return seen;
  };
  const missed = worstFirst(scenario.verdicts).filter(({ verdict }) => verdict === "fail");
  const found = new Map(missed.map((judged) => [judged, seenOf(judged)]));
  const verdicts = scenario.verdicts.map((judged) => {
    const seen = found.get(judged);
    return seen === undefined ? judged : { ...judged, seen };
  });
  return { ...scenario, verdicts };
}
