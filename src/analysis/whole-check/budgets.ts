/** The verdicts on a scenario's budgets from runs at one scale. */

import { sum } from "d3-array";
import type { Replication } from "../../result/figures/figure.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import { seedsOf } from "../../result/seeds.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { withoutProvoked } from "../../scenario/budgets/provoked.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { CoarseScale } from "../../scenario/reasoning/scale/command-scale.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { levelOf, type Verdict } from "../check/check-report.ts";
import { coarseVerdict } from "../check/coarse-verdict.ts";
import { Decision } from "../check/decide.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import { LOOKS } from "../check/limit.ts";
import type { Executor } from "../execute/executor.ts";
import { type ReplicationOutcome, replicate } from "../execute/replicate.ts";
import type { ScaledRuns } from "./judging.ts";
import type { CheckedBudgets, CheckSubject, CheckTerms, CheckVerdict } from "./terms.ts";

export async function checkBudgets(
  subject: CheckSubject,
  terms: CheckTerms,
): Promise<ScaledRuns & { readonly checked: CheckedBudgets }> {
  const { policy, executor, signal } = terms;
  const { scenario, window, tooCoarse } = subject;
  // No number of seeds passes a budget at a scale that is too coarse.
  const looks = terms.looks ?? (tooCoarse === undefined ? undefined : LOOKS);
  const architecture = architectureOf(scenario);
  const range = architecture && workRangeOf(architecture);
  // At a coarse scale, or with a range of work, a miss may still become undecided.
  const failsCheck = (missed: Verdict) =>
    tooCoarse === undefined && range === undefined && levelOf(missed, policy) === "error";
  const judge = async (anyScenario: AnyScenario, runner = executor) => {
    const decision = new Decision(limitsOf(scenario), looks, { failsCheck, rareSeeds: "further" });
    const seeds = (wanted: number) => seedsOf(scenario.run.seed, wanted);
    const replicated = await replicate({ scenario: anyScenario, ...window }, seeds, decision, runner, {
      signal,
    });
    return { replicated, verdicts: decision.all };
  };
  const missTexts = new Map<string, string>();
  const { replicated, verdicts } = await judge(scenario, keepingMisses(executor, missTexts));
  const { replications } = replicated;
  const decisive = await atDecidingScale(subject, replicated, verdicts, terms);
  const ends = await Promise.all((range?.ends ?? []).map((end) => judge(end)));
  const isSure = ({ id, verdict }: Verdict) =>
    verdict === "no data" ||
    ends.every((end) => end.verdicts.some((other) => other.id === id && other.verdict === verdict));
  const sure = verdicts.map(
    (verdict): Verdict =>
      range === undefined || isSure(verdict) ? verdict : { ...verdict, verdict: "undecided", why: range.why },
  );
  const atEnds = ends.flatMap((end) => end.verdicts);
  return {
    checked: {
      ...replicated,
      window,
      verdicts: withDoubts(sure, replications, tooCoarse, decisive),
      events: sum(replications, ({ events }) => events),
      missTexts,
    },
    replications: [replicated, ...ends.map((end) => end.replicated)].flatMap((runs) => runs.replications),
    verdicts: withoutProvoked(sure, architecture?.failures && architecture),
    atEnds,
    isCutShort: signal.aborted || replicated.error !== null,
  };
}

/** An executor that also keeps the text of each result that shows a miss, by seed. */
const keepingMisses = (executor: Executor, texts: Map<string, string>): Executor => ({
  ...executor,
  async execute(tasks, options) {
    const outcomes = await executor.execute(
      tasks.map((task) => ({ ...task, withResult: "ifMissed" })),
      options,
    );
    for (const outcome of outcomes)
      if (outcome.kind === "done" && outcome.result !== undefined)
        texts.set(outcome.replication.seed, outcome.result);
    return outcomes;
  },
});

/** A run at the deciding scale takes at most as long as this number of coarse runs: about as many as a check may take. */
const COARSE_RUNS_MAX = 20;

/** If budgets fail at a scale that is too coarse, judges them by one run at the deciding scale, unless that takes too long. */
async function atDecidingScale(
  subject: CheckSubject,
  { interrupted, error }: ReplicationOutcome,
  judged: readonly Verdict[],
  { executor, signal }: CheckTerms,
): Promise<readonly Verdict[]> {
  const { scenario, window, tooCoarse } = subject;
  const k = window.k ?? architectureOf(scenario)?.run.scale;
  if (tooCoarse === undefined || k === undefined || k > COARSE_RUNS_MAX * tooCoarse.decidingK) return [];
  if (interrupted || error !== null || !judged.some(({ verdict }) => verdict === "fail")) return [];
  const decision = new Decision(limitsOf(scenario), [1]);
  const task = { scenario, ...window, k: tooCoarse.decidingK };
  const seeds = () => seedsOf(scenario.run.seed, 1);
  const { replications } = await replicate(task, seeds, decision, executor, { signal });
  return replications.every((run) => run.complete) ? decision.all : [];
}

/**
 * Withholds the verdicts that a coarse scale cannot give, and adds to each pass what it assumes.
 *
 * @param decisive verdicts of a run at the deciding scale, if that of the others is too coarse
 */
export function withDoubts(
  judged: readonly Verdict[],
  replications: readonly Replication[],
  tooCoarse: CoarseScale | undefined,
  decisive: readonly Verdict[] = [],
): CheckVerdict[] {
  return judged.map((measured) => {
    const atFinerScale = decisive.find(({ id }) => id === measured.id);
    const verdict = tooCoarse === undefined ? measured : coarseVerdict(measured, tooCoarse, atFinerScale);
    if (verdict.verdict !== "pass") return verdict;
    return { ...verdict, ...mergedAssumptions(budgetFigures(replications, verdict.id)) };
  });
}
