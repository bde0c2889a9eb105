/** Finds the provisional verdicts that the error of their scale could decide. */

import { mayStall } from "../../scenario/reasoning/scale/rare-stalls.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Verdict } from "../check/check-report.ts";
import { HEAVIER_LOAD, isClose, isNear } from "../check/close-verdict.ts";
import { isSameLimit } from "../check/exact-verdict.ts";
import type { ScaledRuns } from "./judging.ts";

/** The doubts that need no further run. */
export function knownDoubts({ verdicts, atEnds, replications }: ScaledRuns, scenario: Scenario): Verdict[] {
  const isStrained = replications.some((run) => run.isStrained);
  return verdicts.filter((verdict) => {
    const ofLimit = [verdict, ...atEnds.filter((atEnd) => isSameLimit(atEnd, verdict))];
    return ofLimit.some((one) => isClose(one, scenario, isStrained)) || mayHideStall(verdict, scenario);
  });
}

/** Scaled slices are averaged over the runs, which hides a stall at a random time. */
function mayHideStall({ verdict, budget: index, slices }: Verdict, scenario: Scenario): boolean {
  const budget = scenario.budgets[index];
  return verdict === "pass" && slices.all > 1 && budget !== undefined && mayStall(scenario, budget);
}

export const withHeavierLoad = (scenario: Scenario): Scenario => ({
  ...scenario,
  traffic: { ...scenario.traffic, load: HEAVIER_LOAD * (scenario.traffic.load ?? 1) } as Scenario["traffic"],
});

/** The passes that are near their limits, or missed, in a run with the heavier load. */
export const nearAtHeavierLoad = (
  passes: readonly Verdict[],
  heavier: ScaledRuns,
  scenario: Scenario,
): Verdict[] =>
  passes.filter((pass) =>
    [...heavier.verdicts, ...heavier.atEnds].some((one) => isSameLimit(one, pass) && isNear(one, scenario)),
  );
