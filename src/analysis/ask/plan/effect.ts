import { sum } from "d3-array";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { judgesAnswers } from "../../../result/figures/figure-groups.ts";
import { brokenGoals, reducedImpacts, type TrialOutcome } from "../../search/outcome.ts";

/** A switch is worth using if it reduces an impact by at least this share. */
export const WORTH = 0.2;

/** What a switch does to budgets and users. */
export interface Effect {
  readonly does: "helps" | "harms" | "nothing";
  /** Budgets that are met only with the switch. */
  readonly saved: readonly string[];
  /** Budgets that are met only without it. */
  readonly spoiled: readonly string[];
}

export const isHelp = (before: TrialOutcome, after: TrialOutcome): boolean =>
  effectOf(before, after).does === "helps";

export const isAsGood = (before: TrialOutcome, after: TrialOutcome): boolean =>
  before.goalsThatAre("kept").every((budget) => after.stateOf(budget) === "kept") &&
  reducedImpacts(after, before).length === 0;

/** Compares the runs with a switch to those without it. A serious drawback outweighs any benefit, and a benefit outweighs a small drawback. */
export function effectOf(before: TrialOutcome, after: TrialOutcome): Effect {
  const unmet = [...new Set([...before.goalsThatAre("missed"), ...before.missedInRun])];
  const saved = unmet.filter((budget) => after.stateOf(budget) === "kept");
  const spoiled = brokenGoals(before, after);
  // A required budget is worth any number of budgets that only warn.
  const isRequired = (budget: string) => !before.isOnlyWarning(budget);
  const spoiledCount = saved.some(isRequired) ? spoiled.filter(isRequired).length : spoiled.length;

  const increasedImpacts = reducedImpacts(after, before);
  // More errors are acceptable if the switch saves a budget by refusing only requests that are not core.
  const isLoadShedding = saved.length > 0 && spoiledCount === 0 && after.lostCore <= before.lostCore;
  const addsErrors = increasedImpacts.includes("unanswered") && !isLoadShedding;
  if (addsErrors || spoiledCount > saved.length || after.losesMoreMessages(before))
    return { does: "harms", saved, spoiled };

  if (
    saved.length > spoiledCount ||
    reducesRelevantImpact(before, after, unmet) ||
    savesOneRequestType(before, after)
  )
    return { does: "helps", saved, spoiled };
  return { does: increasedImpacts.length > 0 ? "harms" : "nothing", saved, spoiled };
}

/** Fewer late messages do not count if all unmet budgets are about requests. */
function reducesRelevantImpact(before: TrialOutcome, after: TrialOutcome, unmet: readonly string[]): boolean {
  const isAboutRequests = (budget: string) => judgesAnswers(before.budgetOf(budget));
  const areMessagesRelevant = unmet.length === 0 || !unmet.every(isAboutRequests);
  return reducedImpacts(before, after, WORTH).some((impact) => impact !== "late" || areMessagesRelevant);
}

/** Whether the errors of some request type are halved. A fault may hit a rare type, whose errors hardly show among all. */
const savesOneRequestType = (before: TrialOutcome, after: TrialOutcome): boolean =>
  Object.entries(before.peopleBySeed[0]?.unanswered ?? {}).some(
    ([type, errors]) =>
      errors - after.affectedCount("unanswered", type) >= Math.max(REPORTED_MIN * before.trial.k, errors / 2),
  );

/** Whether, with one seed, a trial has far more errors than another, or misses more budgets without having far fewer errors. */
export function faresWorse(outcome: TrialOutcome, other: TrialOutcome, seedIndex: number): boolean {
  const errors = errorsOfSeed(outcome, seedIndex);
  const otherErrors = errorsOfSeed(other, seedIndex);
  if (errors === undefined || otherErrors === undefined) return false;
  const isFarMore = (a: number, b: number) => a > (1 + WORTH) * b + REPORTED_MIN * outcome.trial.k;
  const missesMore = outcome.clearlyMissedIn(seedIndex).length > other.goalsMissedIn(seedIndex).length;
  return isFarMore(errors, otherErrors) || (missesMore && !isFarMore(otherErrors, errors));
}

/** Undefined if that seed did not run, or its run was stopped early. */
function errorsOfSeed({ replications }: TrialOutcome, seedIndex: number): number | undefined {
  const { people: counts, lost: stoppedBy } = replications[seedIndex] ?? {};
  if (counts === undefined || stoppedBy !== undefined) return undefined;
  return sum(Object.values(counts.unanswered));
}
