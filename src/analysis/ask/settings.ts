import { type AnswerFinding, remedyFindings } from "../../findings/run/answer-text.ts";
import { triedText } from "../../findings/trial-text.ts";
import { pathOf } from "../../result/override-path.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { drawbackOf, effectOf } from "../fixes/drawbacks.ts";
import { quickFixes } from "../fixes/find-fixes.ts";
import { type Found, fixRecord } from "../fixes/fix-list.ts";
import type { Range } from "../fixes/good-range.ts";
import { worsensQuietDay } from "../fixes/quiet-day.ts";
import { isRetry, riskyFindings, type Settings, settings } from "../fixes/setting-ranges.ts";
import { amountText, betterValueText, rangesData, tunedChange } from "../fixes/setting-words.ts";
import { inOtherDisturbances, withManyRuns } from "../fixes/stress-tests.ts";
import { heldAt } from "../search/trial-records.ts";
import type { Trials } from "../search/trials.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";
import { tryOf } from "./cure.ts";

/**
 * Answers `hongbao ask settings`. The search varies each timeout, retry, pool and circuit breaker alone. The answer first advises values
 * that meet missed budgets, and then gives the range in which each other setting may be changed safely.
 */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const search = await settings(trials, scenario);
  const { own: unchanged, screen, ranges, risky } = search;
  const result = await trials.result();
  const missed = unchanged.goalsThatAre("missed");
  const { fixes: valueFixes, rejected } = await testBetterValues(trials, scenario, search);
  // A value with a condition, or one that switches a safeguard off, is a last resort.
  const preferredFixes = valueFixes.filter(({ cure, place }) => cure.condition === undefined && place === 0);
  const combinedFixes = await fixesOfSeveralSettings(trials, scenario, unmetBy(preferredFixes, missed));
  const fixes = [...new Set([...combinedFixes, ...preferredFixes, ...valueFixes])].sort(
    (a, b) => b.cure.goals.length - a.cure.goals.length,
  );

  const stillMissed = unmetBy(fixes, missed);
  const findings: AnswerFinding[] = [
    ...fixes.flatMap((fix) => remedyFindings(result, fix.cure)),
    unmetFinding(stillMissed, fixes, risky),
    ...riskyFindings(risky, stillMissed),
    { kind: "tried", all: rejected },
    ...otherSettingFindings(search, fixes),
    { kind: "unjudged", all: unmetBy(fixes, screen.unjudged) },
    { kind: "close", all: unmetBy(fixes, unchanged.marginalGoals) },
  ];
  const toneIfMissed = fixes.length > 0 ? "warn" : "bad";
  return {
    tone: missed.length === 0 ? "good" : toneIfMissed,
    findings,
    tries: [{ what: "unchanged", outcome: unchanged }, ...fixes.map(tryOf)],
    more: { settings: rangesData(ranges) },
  };
}

/** A fix's record is its member `cure`, in which `goals` are the missed budgets that it meets. */
const unmetBy = (fixes: readonly Found[], budgets: readonly string[]): string[] =>
  budgets.filter((budget) => !fixes.some(({ cure }) => cure.goals.includes(budget)));

/** Tests the better value of each setting that has one. It becomes a fix, or is rejected with a sentence on its drawback. */
async function testBetterValues(
  trials: Trials,
  scenario: Scenario,
  { own: unchanged, screen, ranges }: Settings,
): Promise<{ fixes: Found[]; rejected: string[] }> {
  const experiment = { trials, scenario };
  const fixes: Found[] = [];
  const rejected: string[] = [];
  for (const range of ranges) {
    if (range.better === undefined) continue;
    const { outcome, overrides } = range.better;
    const isWorseWithoutFaults = await worsensQuietDay(experiment, overrides, screen.k);
    const drawback = isWorseWithoutFaults
      ? ({ kind: "harmsQuietDay" } as const)
      : drawbackOf(unchanged, outcome);
    if (drawback !== undefined) {
      rejected.push(triedText({ what: betterValueText(range), ...effectOf(unchanged, outcome, drawback) }));
      continue;
    }
    const change = { ...tunedChange(scenario, range), overrides };
    const nowMet = unchanged.goalsThatAre("missed").filter((budget) => outcome.stateOf(budget) === "kept");
    const cure = trials.withEvidence(fixRecord(unchanged, outcome, { ...change, goals: nowMet }));
    const place = range.isSwitchedOff ? 1 : 0;
    const confirmedFix = await withManyRuns(experiment, unchanged, { change, cure, outcome, place });
    fixes.push(await inOtherDisturbances(experiment, unchanged, confirmedFix));
  }
  return { fixes, rejected };
}

/** Changes of settings that meet a budget which no single value meets, such as calls that fail at once when the pool is full. */
async function fixesOfSeveralSettings(
  trials: Trials,
  scenario: Scenario,
  budgets: readonly string[],
): Promise<readonly Found[]> {
  if (budgets.length === 0) return [];
  const { cures: fixes } = await quickFixes(trials, scenario);
  return fixes.filter(({ cure: { more: addedCapacity, condition, standby, goals } }) => {
    const changesOnlySettings =
      addedCapacity.length === 0 && condition === undefined && standby === undefined;
    return changesOnlySettings && goals.some((budget) => budgets.includes(budget));
  });
}

function unmetFinding(
  stillMissed: readonly string[],
  fixes: readonly Found[],
  risky: Settings["risky"],
): AnswerFinding {
  const isMetWithSomeSeeds = (budget: string) =>
    fixes.some(({ cure }) => cure.unconfirmedGoals?.includes(budget));
  const isMetByRiskyValue = risky.some(({ goals }) => goals.some((budget) => stillMissed.includes(budget)));
  return {
    kind: "unmet",
    all: stillMissed.filter((budget) => !isMetWithSomeSeeds(budget)),
    tried: isMetByRiskyValue ? "advisable setting" : "single setting",
  };
}

/** The settings that no fix changes: the safe range of each, and then those that decide no budget at any value. */
function otherSettingFindings(search: Settings, fixes: readonly Found[]): AnswerFinding[] {
  const { own: unchanged, screen, ranges, free: indecisive } = search;
  const changedKeys = fixes.flatMap(({ cure }) => cure.set.map(pathOf));
  const safeRanges = ranges.filter(({ isGood, dial }) => isGood && !changedKeys.includes(dial.path));
  const findings = safeRanges.map((range) => rangeFinding(range, search));
  // Without a budget that could be judged, nothing is known of any effect.
  if (screen.goals.length > 0) {
    const keys = indecisive.map(({ path }) => path).filter((path) => !changedKeys.includes(path));
    findings.push({ kind: unchanged.goalsThatAre("missed").length > 0 ? "noFix" : "idle", all: keys });
  }
  if (safeRanges.length > 1)
    findings.push({ kind: "eachAlone", all: safeRanges.map(({ dial }) => dial.path) });
  return findings;
}

function rangeFinding(range: Range, { own: unchanged, screen }: Settings): AnswerFinding {
  const { path, text: currentText } = range.dial;
  const rangeText = amountText(range);
  const hasOnlyCurrentValue = rangeText === currentText;
  if (hasOnlyCurrentValue) {
    const kind = isRetry(range.dial) && currentText !== "0" ? "neededRetries" : "noLeeway";
    return { kind, all: [`${path} (now ${currentText})`] };
  }
  // A range also ends where a missed or undecided budget gets worse, or messages are repeated. "Budgets are met in this range" would
  // then suggest that they are missed outside it, so the sentence says only "no worse".
  const outcomesAtEnds = [range.from?.outcome, range.to?.outcome].filter((outcome) => outcome !== undefined);
  const hasUnmetBudgets = unchanged.goalsThatAre("missed").length + unchanged.marginalGoals.length > 0;
  if (hasUnmetBudgets || outcomesAtEnds.some((outcome) => outcome.totalOf("twice") > 0))
    return { kind: "noWorse", setting: path, range: rangeText, now: currentText };
  const condition = `if ${path} is ${rangeText} (now ${currentText})`;
  return { kind: "limit", holds: heldAt(condition, [unchanged, ...outcomesAtEnds], screen.unjudged) };
}
