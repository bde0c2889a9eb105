/** The findings of `ask edge` on the disturbances that it did not pick for its search, each run alone. */
import { groups } from "d3-array";
import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { durationText } from "../../../result/number-text.ts";
import { SEEDS } from "../../search/base-run.ts";
import { lastingFindings } from "../../search/limit/lasting.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";
import { findBudgetLimit, type RecoveryLimits, type RecoverySearch } from "./find-recovery-limit.ts";
import { mayStayDown } from "./recovery-limit.ts";

const ALONE = "without the other faults";

/** The budgets that each of the other disturbances misses, now or if it lasts longer. The system may recover and still miss a budget. */
export async function otherBudgetFindings({
  others,
  budgetLimit,
  isAssumed,
}: RecoveryLimits): Promise<AnswerFinding[]> {
  if (isAssumed) return [];
  const findings: AnswerFinding[] = [];
  for (const runs of others) {
    const missed = await budgetsMissedBy(runs, budgetLimit.without);
    if (budgetLimit.without.isQuick && runs.trials.hasRunsToSpare)
      findings.push(...(await shortLimitFindings(runs)));
    const at = `if ${runs.words.lasts} ${durationText(runs.disturbance.lastsMs)}, as in the scenario`;
    if (missed.length > 0) findings.push({ kind: "limit", given: ALONE, fails: { at, missed } });
  }
  return findings;
}

async function budgetsMissedBy(runs: DisturbanceRuns, undisturbed: TrialOutcome): Promise<string[]> {
  const missedWith = async (seeds: number) => {
    const outcome = await runs.ownRun(runs.disturbance.lastsMs, seeds);
    return outcome.goalsThatAre("missed").filter((budget) => undisturbed.stateOf(budget) === "kept");
  };
  if ((await missedWith(1)).length === 0) return [];
  return missedWith(runs.trials.hasRunsToSpare ? SEEDS : 1);
}

/** The duration at which a budget is missed, with only the warnings that put it in doubt. */
async function shortLimitFindings(runs: DisturbanceRuns): Promise<AnswerFinding[]> {
  const limit = await findBudgetLimit(runs);
  if (limit.kept === undefined || limit.missed === undefined) return [];
  return lastingFindings(runs.words, limit, ALONE).filter(
    ({ kind }, i) => i === 0 || kind === "caveat" || kind === "tipping",
  );
}

/** First the disturbances that the system did not recover from, then those on which seeds disagree, then those that it always recovered from. */
export async function otherRecoveryFindings({ others }: RecoverySearch): Promise<AnswerFinding[]> {
  const shortestDownMs = ({ tried }: DisturbanceRuns) => Math.min(...tried.down);
  const longestRecoveredMs = ({ tried }: DisturbanceRuns) => Math.max(...tried.back);
  const down: DisturbanceRuns[] = [];
  const unsure: DisturbanceRuns[] = [];
  const recovered: DisturbanceRuns[] = [];
  for (const runs of others) {
    if (runs.tried.down.length > 0) down.push(runs);
    else if (await mayStayDown(runs, longestRecoveredMs(runs))) unsure.push(runs);
    else recovered.push(runs);
  }
  return [
    ...groups(down, shortestDownMs).map(([lastsMs, group]) => groupFinding(group, lastsMs, false)),
    ...unsure.map((runs) => groupFinding([runs], longestRecoveredMs(runs), null)),
    ...groups(recovered, longestRecoveredMs).map(([lastsMs, group]) => groupFinding(group, lastsMs, true)),
  ];
}

/** @param isBack whether the system recovered; null if seeds disagree */
function groupFinding(
  group: readonly DisturbanceRuns[],
  lastsMs: number,
  isBack: boolean | null,
): AnswerFinding {
  const tried = [{ lastsMs, isBack }];
  if (group.length === 1 && group[0]) return { kind: "recovery", lasts: group[0].words.lasts, tried };
  return {
    kind: "recovery",
    lasts: "one of these faults lasts",
    faults: group.map(({ words }) => words.one),
    tried,
  };
}
