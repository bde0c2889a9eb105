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
import { cure, quickFixes } from "../fixes/find-fixes.ts";
import type { Found } from "../fixes/fix-list.ts";
import { hasSmallerSize, isRepeatOf } from "../fixes/rank.ts";
import { riskyFindings } from "../fixes/setting-ranges.ts";
import { rangesData } from "../fixes/setting-words.ts";
import { advisedAmount, type ResizeFix, sizeEdits } from "../fixes/sizing.ts";
import { isProven, refutedFixes } from "../fixes/tried-changes.ts";
import { undecidedIn } from "../search/doubts.ts";
import { keyOf, shareKey } from "../search/overrides.ts";
import { unlessRunLimit } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/** Changes that meet missed goals, cheapest first, in the words of the run's report. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { own, result, cures: all, values, left, maybe, ...done } = await cure(trials, scenario);
  const { ranges: tuned = [], risky = [] } = values ?? {};
  const cures = all.filter(
    (found, at) =>
      !all.some((other) => hasSmallerSize(other, found)) &&
      !all.slice(0, at).some((earlier) => isRepeatOf(earlier, found) && isProven(result, earlier.cure)),
  );
  const missed = own.goalsThatAre("missed");
  const shown = cures.filter((found) => isProven(result, found.cure));
  const perhaps = [
    ...maybe.flatMap(({ goals }) => goals),
    ...shown.flatMap(({ cure, outcome }) => [
      ...cure.goals,
      ...(cure.unconfirmedGoals ?? []),
      ...outcome.goalsThatAre("borderline"),
      ...missed.filter((goal) => !cure.missed?.includes(goal) && cure.evidence?.goals[goal]?.unsettled),
    ]),
  ];
  const never = missed.filter((goal) => !perhaps.includes(goal) && !own.isUnprovable(goal));
  const amountsOf = ({ levers, factor }: ResizeFix) =>
    keyOf(levers.map((lever) => `${lever.key}=${advisedAmount(lever, factor)}`));
  const isUntold = (other: ResizeFix) => !cures.some(({ way }) => way && amountsOf(way) === amountsOf(other));
  const tried = [
    ...refutedFixes(
      result,
      all.map(({ cure }) => cure),
    ),
    ...done.tried,
  ];
  const untried = done.untried.map((kind) => UNTRIED[kind]);
  const findings: AnswerFinding[] = [
    ...shown.map((found) =>
      alikeOf(scenario, result, { ...found, others: (found.others ?? []).filter(isUntold) }),
    ),
    ...maybe.map(({ goals, ...way }) => {
      const at = `in a single run with ${moreText(scenario, way)}`;
      return {
        kind: "limit",
        fails: { at, missed: [], met: missed.filter((goal) => goals.includes(goal)) },
      } as const;
    }),
    { kind: "unmet", all: shown.length === 0 ? [] : never },
    // A retry that is advised for a part's errors must not be advised against as well.
    ...riskyFindings(
      risky.filter(({ set }) => !shown.some(({ cure }) => shareKey(cure.set, [set]))),
      left,
    ),
    { kind: "unprovable", all: left.filter((goal) => own.isUnprovable(goal)) },
    ...undecidedIn(own),
    { kind: "unseen", all: own.goalsThatAre("unseen") },
    { kind: "tried", all: values && left.length > 0 ? [UNTRIED.values] : [] },
  ];
  const hasImpactWithinGoals =
    missed.length + cures.length === 0 && own.isShort && trials.hasRunsToSpare && wentWrong(result);
  const ofImpact = hasImpactWithinGoals
    ? await quickFixes(trials, scenario).catch(unlessRunLimit)
    : undefined;
  const fixesOfImpact = (ofImpact?.cures ?? []).filter((found) => isProven(result, found.cure));
  const search: Search = {
    ...((missed.length > 0 || hasImpactWithinGoals) && { fixes: trials.end }),
    ...trials.unchanged,
    tried: [...tried, ...(ofImpact?.tried ?? [])],
    untried: [...done.untried],
  };
  return {
    explained: { ...result, cures: [...cures, ...fixesOfImpact].map(({ cure }) => cure), search },
    tone: missed.length === 0 ? "good" : "plain",
    findings,
    tries: [{ what: "unchanged", outcome: own }, ...[...shown, ...fixesOfImpact].map(tryOf)],
    more: {
      search,
      ...(untried.length === 0 ? {} : { untried: [...untried] }),
      ...(tuned.length === 0 ? {} : { settings: rangesData(tuned) }),
      cures: cures.filter(({ cure: { goals } }) => goals.length > 0).map((found) => dataOf(scenario, found)),
    },
  };
}

/** What a change would do, and other sizes that do as much. */
export function remedyOf(
  scenario: Scenario,
  result: Result,
  found: Pick<Found, "cure" | "others">,
): AnswerFinding[] {
  const own = remedyFindings(result, found.cure);
  return own.length === 0 ? [] : [...own, alikeOf(scenario, result, found)];
}

function alikeOf(
  scenario: Scenario,
  result: Result,
  { cure, others = [] }: Pick<Found, "cure" | "others">,
): AnswerFinding {
  const all = (cure.goals.length === 0 ? [] : others).map(
    (way) =>
      `about ${moreText(scenario, way)}${minimumText(result, way)}${way.condition === undefined ? "" : ` (if ${conditionText(way.condition)})`}`,
  );
  return { kind: "alike", all, tried: goalsText(cure.goals) };
}

/** A scaling rule would stop the added servers again. */
const minimumText = (result: Result, { levers }: ResizeFix): string =>
  levers.some(
    ({ key, name = "" }) => key.endsWith(".servers") && scenarioValue(result, "services", name, "scaling"),
  )
    ? " (as the autoscaler’s minimum)"
    : "";

export const tryOf = ({ change, outcome }: Found): AnswerDetails["tries"][number] => ({
  what: changeText(change),
  outcome,
});

function dataOf(scenario: Scenario, { cure: { goals, set, cost }, way }: Found) {
  const more = (way ? sizeEdits(scenario, way) : []).map(({ key, size: { from, to } }) => ({
    key,
    from,
    to,
  }));
  return { goals, set, more, cost: cost ?? null };
}

const moreText = (scenario: Scenario, way: Pick<ResizeFix, "levers" | "factor">): string =>
  plainText(sizesText(sizeEdits(scenario, way).map(({ size }) => size)));
