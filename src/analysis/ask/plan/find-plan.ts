/**
 * Finds a runbook for an incident: which *switches* operators should turn on ("throw"), and when. A switch is a prepared action, such
 * as turning off a feature or adding servers. The method is greedy forward selection:
 *
 *     1. startSearch      run the baseline, without any switch
 *     2. bestTime         find the best time for each switch alone
 *     3. assessSwitch     confirm its effect, and find how late it may come
 *     4. combine          begin with the most helpful switch, and add each switch that helps further
 *     5. faultsToIgnore   list the faults that need no action
 */

import type { Scenario } from "../../../scenario/scenario.ts";
import type { Suspect } from "../../changes/suspects/suspects.ts";
import { switchesOf, type Thrown } from "../../changes/switches.ts";
import { SEEDS } from "../../search/base-run.ts";
import { withManySeeds } from "../../search/doubts.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";
import { assessSwitch, type SwitchEffect } from "./assess-switch.ts";
import { type Combination, combine } from "./combine.ts";
import { type PlanSearch, startSearch } from "./plan-search.ts";
import { bestTime } from "./timing.ts";

export interface Plan extends Combination {
  /** The outcome without action. */
  readonly baseline: TrialOutcome;
  /** The start of the incident [ms]. Switches are turned on then, unless they help only later. */
  readonly beginsMs: number;
  readonly endsMs: number;
  /** Most helpful first. */
  readonly switches: readonly SwitchEffect[];
  /** The outcome with all chosen switches; undefined with fewer than two switches. */
  readonly together: TrialOutcome | undefined;
  /** Faults that need no action, each alone. */
  readonly harmless: readonly Suspect[];
}

export async function findPlan(trials: Trials, scenario: Scenario): Promise<Plan> {
  const search = await startSearch(trials, scenario);
  const effects = await assessEachSwitch(search);
  const helpful = effects.filter(({ does }) => does === "helps").sort(mostHelpfulFirst);
  const unhelpful = effects.filter(({ does }) => does !== "helps");
  // A switch that changes anything at all may still help beside another switch.
  const possibleAdditions = unhelpful.filter(({ outcome }) => !outcome.isSameAs(search.coarseBaseline));
  const combination = await combine(search.rehearsal, helpful, possibleAdditions);
  const harmless = await faultsToIgnore(search);
  return {
    ...combination,
    baseline: search.fineBaseline,
    beginsMs: search.rehearsal.beginsMs,
    endsMs: trials.setup.window.toMs,
    switches: [...helpful, ...unhelpful],
    together: await runTogether(search, combination.thrown),
    harmless,
  };
}

async function assessEachSwitch(search: PlanSearch): Promise<SwitchEffect[]> {
  const effects: SwitchEffect[] = [];
  for (const candidate of switchesOf(search.scenario)) {
    const timed = await bestTime(search.rehearsal, candidate);
    if (timed !== undefined) effects.push(await assessSwitch(search, timed));
  }
  return effects;
}

/** Number of budgets that are met thanks to the switch, apart from those that only warn. */
const requiredBudgetsSaved = ({ saved, outcome }: SwitchEffect): number =>
  saved.filter((budget) => !outcome.isOnlyWarning(budget)).length;

/** Prefers more required budgets saved, then fewer errors, more budgets of any kind saved, and fewer degraded responses. */
const mostHelpfulFirst = (a: SwitchEffect, b: SwitchEffect): number =>
  requiredBudgetsSaved(b) - requiredBudgetsSaved(a) ||
  a.outcome.affectedCount("unanswered") - b.outcome.affectedCount("unanswered") ||
  b.saved.length - a.saved.length ||
  a.outcome.totalOf("degraded") - b.outcome.totalOf("degraded");

/** The faults that miss no budget alone. One coarse run has suggested this; several seeds at the fine scale must confirm it. */
async function faultsToIgnore({ trials, singleFaults, fineK }: PlanSearch): Promise<Suspect[]> {
  const candidates = singleFaults.filter(({ outcome }) => outcome.goalsThatAre("missed").length === 0);
  const outcomes = await trials.run(
    candidates.map(({ overrides }) => ({ overrides, k: fineK, seeds: SEEDS })),
  );
  return candidates.filter((_, i) => clearlyMeetsAllBudgets(outcomes[i])).map(({ fault }) => fault);
}

const clearlyMeetsAllBudgets = (outcome?: TrialOutcome): boolean =>
  outcome?.goalsThatAre("missed").length === 0 && outcome.marginalGoals.length === 0 && !outcome.hasCaveat;

async function runTogether(
  search: PlanSearch,
  switches: readonly Thrown[],
): Promise<TrialOutcome | undefined> {
  if (switches.length < 2) return undefined;
  const outcome = await search.run(switches, SEEDS, search.fineK);
  return withManySeeds(search.trials, search.fineBaseline, outcome);
}
