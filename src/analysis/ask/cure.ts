import { type AnswerFinding, remedyFindings } from "../../findings/run/answer-text.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import { sizesText } from "../../findings/sizes-text.ts";
import { UNTRIED } from "../../findings/trial-text.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { Search } from "../../result/schema/trials.ts";
import { plainText } from "../../result/text/message.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { changeText } from "../changes/change.ts";
import { conditionText } from "../changes/condition.ts";
import { type Cures, cure, quickFixes } from "../fixes/find-fixes.ts";
import type { Found } from "../fixes/fix-list.ts";
import { hasSmallerSize, isRepeatOf } from "../fixes/rank.ts";
import { riskyFindings } from "../fixes/setting-ranges.ts";
import { rangesData } from "../fixes/setting-words.ts";
import { advisedAmount, type ResizeFix, sizeEdits } from "../fixes/sizing.ts";
import { isProven, refutedFixes } from "../fixes/tried-changes.ts";
import { undecidedIn } from "../search/doubts.ts";
import { keyOf, shareKey } from "../search/overrides.ts";
import type { Try } from "../search/trial-records.ts";
import { unlessRunLimit } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/**
 * Answers `hongbao ask cure`: which fixes meet the missed budgets? The fixes go into the run's result (`explained`), so that they get the
 * same words as in its report. The findings add what that report lacks. A fix's record is its member `cure`, in which `goals` are the
 * budgets that it meets.
 */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const search = await cure(trials, scenario);
  const { own: unchanged, result } = search;
  const missed = unchanged.goalsThatAre("missed");
  const fixes = withoutRepeats(search.cures, result);
  const provenFixes = fixes.filter((fix) => isProven(result, fix.cure));
  const refuted = refutedFixes(
    result,
    search.cures.map((fix) => fix.cure),
  );
  const findings = findingsOf(scenario, search, fixes, provenFixes);

  // A run may meet all budgets although users had errors. If runs are cheap, a quick search then looks for fixes of that impact.
  const searchesImpact =
    missed.length + fixes.length === 0 && unchanged.isShort && trials.hasRunsToSpare && wentWrong(result);
  const impactSearch = searchesImpact ? await quickFixes(trials, scenario).catch(unlessRunLimit) : undefined;
  const impactFixes = (impactSearch?.cures ?? []).filter((fix) => isProven(result, fix.cure));

  const ending = missed.length > 0 || searchesImpact ? { fixes: trials.end } : {};
  const searchRecord: Search = {
    ...ending,
    ...trials.unchanged,
    tried: [...refuted, ...search.tried, ...(impactSearch?.tried ?? [])],
    untried: [...search.untried],
  };
  return {
    explained: { ...result, cures: [...fixes, ...impactFixes].map((fix) => fix.cure), search: searchRecord },
    tone: missed.length === 0 ? "good" : "plain",
    findings,
    tries: [{ what: "unchanged", outcome: unchanged }, ...provenFixes.map(tryOf), ...impactFixes.map(tryOf)],
    more: { search: searchRecord, ...fixesData(scenario, search, fixes) },
  };
}

/** Leaves out a fix if a smaller size does the same, or if it repeats an earlier fix that is proven. */
const withoutRepeats = (fixes: readonly Found[], result: Result): Found[] =>
  fixes.filter((fix, index) => {
    if (fixes.some((other) => hasSmallerSize(other, fix))) return false;
    return !fixes
      .slice(0, index)
      .some((earlier) => isRepeatOf(earlier, fix) && isProven(result, earlier.cure));
  });

function findingsOf(
  scenario: Scenario,
  search: Cures,
  fixes: readonly Found[],
  provenFixes: readonly Found[],
): AnswerFinding[] {
  const {
    own: unchanged,
    result,
    values: settingSearch,
    left: unfixedBudgets,
    maybe: unconfirmedSizes,
  } = search;
  const findings: AnswerFinding[] = [];
  for (const { cure, others: otherSizes = [] } of provenFixes) {
    const newSizes = otherSizes.filter((resize) => !isAmongFixes(resize, fixes));
    findings.push(alternativesFinding(scenario, result, cure, newSizes));
  }
  for (const resize of unconfirmedSizes) {
    const met = unchanged.goalsThatAre("missed").filter((budget) => resize.goals.includes(budget));
    findings.push({
      kind: "limit",
      fails: { at: `in a single run with ${resizeText(scenario, resize)}`, missed: [], met },
    });
  }
  if (provenFixes.length > 0) findings.push({ kind: "unmet", all: hopelessBudgets(search, provenFixes) });
  // The answer must not warn against a setting, such as more retries, that one of its fixes changes.
  const riskyValues = (settingSearch?.risky ?? []).filter(
    ({ set: override }) => !provenFixes.some(({ cure }) => shareKey(cure.set, [override])),
  );
  findings.push(
    ...riskyFindings(riskyValues, unfixedBudgets),
    { kind: "unprovable", all: unfixedBudgets.filter((budget) => unchanged.isUnprovable(budget)) },
    ...undecidedIn(unchanged),
    { kind: "unseen", all: unchanged.goalsThatAre("unseen") },
  );
  if (settingSearch && unfixedBudgets.length > 0) findings.push({ kind: "tried", all: [UNTRIED.values] });
  return findings;
}

/** The missed budgets that no fix meets even perhaps: with some seeds, in a single run, or in a run without a verdict. */
function hopelessBudgets(
  { own: unchanged, maybe: unconfirmedSizes }: Cures,
  fixes: readonly Found[],
): string[] {
  const mayMeet = ({ cure, outcome }: Found, budget: string) =>
    cure.goals.includes(budget) ||
    cure.unconfirmedGoals?.includes(budget) ||
    outcome.stateOf(budget) === "borderline" ||
    (!cure.missed?.includes(budget) && cure.evidence.goals[budget]?.unsettled);
  return unchanged
    .goalsThatAre("missed")
    .filter((budget) => !fixes.some((fix) => mayMeet(fix, budget)))
    .filter((budget) => !unconfirmedSizes.some(({ goals }) => goals.includes(budget)))
    .filter((budget) => !unchanged.isUnprovable(budget));
}

function isAmongFixes(resize: ResizeFix, fixes: readonly Found[]): boolean {
  const sizesKey = ({ levers, factor }: ResizeFix) =>
    keyOf(levers.map((lever) => `${lever.key}=${advisedAmount(lever, factor)}`));
  return fixes.some(
    ({ way: fixResize }) => fixResize !== undefined && sizesKey(fixResize) === sizesKey(resize),
  );
}

/** What a fix would do, and other sizes that do as much. */
export function fixFindings(
  scenario: Scenario,
  result: Result,
  { cure, others: otherSizes = [] }: Found,
): AnswerFinding[] {
  const effects = remedyFindings(result, cure);
  return effects.length === 0 ? [] : [...effects, alternativesFinding(scenario, result, cure, otherSizes)];
}

/** "Also worth trying for budget core: about 12 servers of web instead of 8." */
function alternativesFinding(
  scenario: Scenario,
  result: Result,
  { goals: metBudgets }: Found["cure"],
  resizes: readonly ResizeFix[],
): AnswerFinding {
  const textOf = (resize: ResizeFix) => {
    // An autoscaler would stop the added servers again, unless they are its minimum.
    const minimum = addsAutoscaledServers(resize, result) ? " (as the autoscaler’s minimum)" : "";
    const condition = resize.condition === undefined ? "" : ` (if ${conditionText(resize.condition)})`;
    return `about ${resizeText(scenario, resize)}${minimum}${condition}`;
  };
  return {
    kind: "alike",
    all: metBudgets.length === 0 ? [] : resizes.map(textOf),
    tried: goalsText(metBudgets),
  };
}

const addsAutoscaledServers = ({ levers }: ResizeFix, result: Result): boolean =>
  levers.some(
    ({ key, name = "" }) => key.endsWith(".servers") && scenarioValue(result, "services", name, "scaling"),
  );

const resizeText = (scenario: Scenario, resize: ResizeFix): string =>
  plainText(sizesText(sizeEdits(scenario, resize).map(({ size }) => size)));

export const tryOf = ({ change, outcome }: Found): Try => ({ what: changeText(change), outcome });

type AnswerData = NonNullable<AnswerDetails["more"]>;

/** The members of the answer that programs read. */
function fixesData(
  scenario: Scenario,
  { untried, values: settingSearch }: Cures,
  fixes: readonly Found[],
): AnswerData {
  const data: AnswerData = {};
  if (untried.length > 0) data.untried = untried.map((kind) => UNTRIED[kind]);
  if (settingSearch && settingSearch.ranges.length > 0) data.settings = rangesData(settingSearch.ranges);
  data.cures = fixes
    .filter(({ cure }) => cure.goals.length > 0)
    .map(({ cure: { goals, set, cost }, way: resize }) => {
      const edits = resize ? sizeEdits(scenario, resize) : [];
      const more = edits.map(({ key, size }) => ({ key, from: size.from, to: size.to }));
      return { goals, set, more, cost: cost ?? null };
    });
  return data;
}
