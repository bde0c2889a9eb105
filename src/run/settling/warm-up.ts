/** How much a run simulates before its measured time, if that begins in the middle of the scenario. */
import { min } from "d3-array";
import { durationText } from "../../result/number-text.ts";
import { activeActions, activeFaults } from "../../scenario/names.ts";
import { faultTarget, faultText } from "../../scenario/parts/faults.ts";
import { budgetOnBacklog, isRemembered } from "../../scenario/reasoning/failures/remembered-faults.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { warmUpFor } from "./backlog.ts";

/**
 * Time to fill an empty system [ms]. Some group members react later: the first 10 s have 12 % too few grabs, and 24 % with half the warm-up.
 */
const WARM_UP_MS = 60_000;

/** The shortest reported windows last a second, so a run begins on a whole second. */
export const wholeSecondMs = (ms: number): number => Math.floor(ms / 1000) * 1000;

/** The warm-up before a part of a run [ms]. With a budget on an age or a lag, the simulation starts when that of the whole run does. */
export function warmUpMsOf(scenario: Scenario, fromMs: number): number {
  const isFromStart = budgetOnBacklog(scenario) !== undefined;
  const beginMs = isFromStart ? Math.min(fromMs, wholeSecondMs(scenario.run.begin)) : fromMs;
  return fromMs - beginMs + shortWarmUpMs(scenario, beginMs);
}

/** The warm-up of a run that begins at `beginMs` [ms]. It includes the queues that the traffic leaves by calculation, and remembered events. */
export function shortWarmUpMs(scenario: Scenario, beginMs: number): number {
  if (beginMs === 0) return 0;
  const ofEvents = beginMs - (firstRememberedMs(scenario, beginMs) ?? beginMs) + WARM_UP_MS;
  return Math.min(beginMs, Math.max(ofEvents, warmUpFor(scenario, beginMs, WARM_UP_MS)));
}

function firstRememberedMs(scenario: Scenario, beginMs: number): number | undefined {
  const actions = budgetOnBacklog(scenario) === undefined ? [] : activeActions(scenario);
  const events = [...activeFaults(scenario), ...actions];
  return min(events, ({ at }) => (isRemembered(scenario, at, beginMs) ? at : undefined));
}

/** Announces a warm-up that an earlier fault, or a budget on an age or a lag, makes longer than usual. */
export function longWarmUpNotes(scenario: Scenario, fromMs: number): string[] {
  const budget = budgetOnBacklog(scenario);
  const warmUpMs = warmUpMsOf(scenario, fromMs);
  const isFromStart = budget !== undefined && fromMs > scenario.run.begin;
  if (warmUpMs <= WARM_UP_MS || !(isFromStart || firstRememberedMs(scenario, fromMs) !== undefined))
    return [];
  const length = `each run warms up for ${durationText(warmUpMs, 2)}`;
  if (budget === undefined) return [`${length}, from before the first fault, because its effects may last`];
  const since = isFromStart ? "from the start of the run" : "from before the first fault or action";
  return [`${length}, ${since}, because an earlier backlog counts for the budget “${budget.id}”`];
}

/** A sentence for each earlier fault whose effects a run that begins at `fromMs` does not include. */
export const forgottenFaults = (scenario: Scenario, fromMs: number): string[] =>
  activeFaults(scenario)
    .filter(({ at }) => at < fromMs && !isRemembered(scenario, at, fromMs))
    .map(
      (fault) =>
        `the fault “${faultText(fault)}” (${faultTarget(fault).part}) began ${durationText(fromMs - fault.at, 2)} before the simulated period, so the backlog that it left is missing`,
    );
