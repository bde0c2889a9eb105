import { hasTrait } from "../../result/fault-traits.ts";
import { listText } from "../../result/text/listed.ts";
import type { Fault } from "../../scenario/scenario.ts";
import { whollyHit } from "../changes/settings/disturbed-parts.ts";
import { standbysOf } from "../changes/settings/partners.ts";
import { withoutFaults } from "../changes/suspects/suspects.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import type { FixSearch, Found } from "./fix-list.ts";

/**
 * Prepares the advice for parts that fail as a whole. It runs the scenario without faults at once, while there are runs left. The returned
 * function names the parts whose faults alone miss goals that are met without faults. It also takes the goals that other fixes leave missed.
 */
export async function standbyAdvice(
  search: FixSearch,
): Promise<(goals: readonly string[], isComplete: boolean, missed?: string[]) => Promise<Found[]>> {
  const { scenario, list } = search;
  const hit = [...whollyHit(scenario, list.result)].filter(
    ([part]) => standbysOf(scenario, part).length === 0,
  );
  const faultless = hit.length === 0 ? undefined : await withOnly(search, []);
  // Without a complete search, something may still help a part that runs. One that is down needs a standby anyway.
  const down = hit.filter(([, faults]) => faults.every((fault) => hasTrait(fault, "stops servers")));
  const early = new Map<string, TrialOutcome | undefined>();
  for (const [part, faults] of down) early.set(part, await withOnly(search, faults));
  return async (goals, isComplete, missed = []) => {
    const ofFaults = goals.filter((goal) => faultless?.stateOf(goal) === "kept");
    const parts: string[] = [];
    for (const [part, faults] of ofFaults.length === 0 ? [] : isComplete ? hit : down) {
      const alone = early.get(part) ?? (await withOnly(search, faults));
      if (ofFaults.some((goal) => alone?.stateOf(goal) === "missed")) parts.push(part);
    }
    const { own } = list;
    if (parts.length === 0) return [];
    // At best, a standby undoes these faults. Another fault may have the same impact.
    const undone = hit.flatMap(([part, faults]) => (parts.includes(part) ? faults : []));
    const best = await withOnly(
      search,
      scenario.faults.filter((fault) => !undone.includes(fault)),
    );
    if (
      best &&
      ofFaults.every((goal) => best.stateOf(goal) === "missed") &&
      reducedImpacts(own, best).length === 0
    )
      return [];
    const cure = {
      goals: [],
      set: [],
      unanswered: own.affectedCount("unanswered"),
      more: [],
      standby: listText(parts),
      ...(missed.length > 0 && { missed }),
    };
    return [{ change: { what: [], overrides: [] }, cure, outcome: own, place: 0 }];
  };
}

/** The run without all other faults; undefined if no more runs are allowed. */
function withOnly(
  { trials, scenario, list }: FixSearch,
  kept: readonly Fault[],
): Promise<TrialOutcome | undefined> {
  const overrides = withoutFaults(scenario, kept);
  return trials.runIfAffordable({ overrides, k: list.own.trial.k, seeds: 1 });
}
