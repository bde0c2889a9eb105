import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import { UNTRIED } from "../../findings/trial-text.ts";
import type { Search } from "../../result/schema/trials.ts";
import { type Change, changeText, sizesOf } from "../changes/change.ts";
import { conditionText } from "../changes/condition.ts";
import { type Cures, cure } from "../fixes/find-fixes.ts";
import type { Found } from "../fixes/fix-list.ts";
import { riskyFindings } from "../fixes/setting-ranges.ts";
import { rangesData } from "../fixes/setting-words.ts";
import { isProven, refutedFixes } from "../fixes/tried-changes.ts";
import { undecidedIn } from "../search/doubts.ts";
import { shareKey } from "../search/overrides.ts";
import type { Try } from "../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/**
 * Answers `hongbao ask cure`: which fixes meet the missed budgets? The fixes go into the run's result (`explained`), so that they get the
 * same words as in its report. The findings add what that report lacks. A fix's record is its member `cure`, in which `goals` are the
 * budgets that it meets.
 */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const search = await cure(trials, scenario);
  const { own: unchanged, result, cures: fixes } = search;
  const records = fixes.map((fix) => fix.cure);
  const provenFixes = fixes.filter((fix) => isProven(result, fix.cure));
  const searchRecord: Search = {
    ...(search.aims.length > 0 && { fixes: trials.end }),
    ...trials.unchanged,
    tried: [...refutedFixes(result, records), ...search.tried],
    untried: [...search.untried],
  };
  return {
    explained: { ...result, cures: records, search: searchRecord },
    tone: unchanged.goalsThatAre("missed").length === 0 ? "good" : "plain",
    findings: findingsOf(search, provenFixes),
    tries: [{ what: "unchanged", outcome: unchanged }, ...provenFixes.map(tryOf)],
    more: { search: searchRecord, ...fixesData(search) },
  };
}

function findingsOf(search: Cures, provenFixes: readonly Found[]): AnswerFinding[] {
  const { own: unchanged, values: settingSearch, left: unfixedBudgets } = search;
  const findings = provenFixes.map(alternativesFinding);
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
function hopelessBudgets({ own: unchanged, tried }: Cures, fixes: readonly Found[]): string[] {
  const mayMeet = ({ cure, outcome }: Found, budget: string) =>
    cure.goals.includes(budget) ||
    cure.unconfirmedGoals?.includes(budget) ||
    outcome.stateOf(budget) === "borderline" ||
    (!cure.missed?.includes(budget) && cure.evidence.goals[budget]?.unsettled);
  return unchanged
    .goalsThatAre("missed")
    .filter((budget) => !fixes.some((fix) => mayMeet(fix, budget)))
    .filter(
      (budget) => !tried.some(({ meets, drawback }) => meets.includes(budget) && drawback === undefined),
    )
    .filter((budget) => !unchanged.isUnprovable(budget));
}

/** "Also worth trying for budget core: 12 servers of web instead of 8." */
function alternativesFinding({ cure: { goals: metBudgets }, others = [] }: Found): AnswerFinding {
  const textOf = (change: Change) =>
    change.condition ? `${changeText(change)} (if ${conditionText(change.condition)})` : changeText(change);
  return {
    kind: "alike",
    all: metBudgets.length === 0 ? [] : others.map(textOf),
    tried: goalsText(metBudgets),
  };
}

export const tryOf = ({ change, outcome }: Found): Try => ({ what: changeText(change), outcome });

type AnswerData = NonNullable<AnswerDetails["more"]>;

/** The members of the answer that programs read. */
function fixesData({ untried, values: settingSearch, cures: fixes }: Cures): AnswerData {
  const data: AnswerData = {};
  if (untried.length > 0) data.untried = untried.map((kind) => UNTRIED[kind]);
  if (settingSearch && settingSearch.ranges.length > 0) data.settings = rangesData(settingSearch.ranges);
  data.cures = fixes
    .filter(({ cure }) => cure.goals.length > 0)
    .map(({ cure: { goals, set, cost }, change }) => {
      const more = sizesOf(change).map(({ key, size }) => ({ key, from: size.from, to: size.to }));
      return { goals, set, more, cost: cost ?? null };
    });
  return data;
}
