import { sizeParametersOf } from "../../../scenario/parameters/levers.ts";
import { callsOfService } from "../../../scenario/services/work.ts";
import type { Change } from "../change.ts";
import { onlyIf } from "../condition.ts";
import type { TrialOutcome } from "../trials/outcome.ts";
import { badServerChanges, failedCallChanges } from "./changes/partial-failures.ts";
import { whollyHit } from "./changes/trouble.ts";
import type { CureSearch } from "./fix-list.ts";
import { Sizing } from "./sizing.ts";

/**
 * Gives a service a second server if a fault hits its only one. Until health checks notice, half of the calls still go to the bad server, so
 * callers may also need a retry or a passive check.
 */
export async function addSecondServers(search: CureSearch): Promise<void> {
  const { trials, scenario, list } = search;
  const { result } = list;
  const isFix = (outcome: TrialOutcome) => list.open.some((goal) => list.isKept(outcome, goal));
  const meetsAll = (outcome: TrialOutcome) => isFix(outcome) && list.areAll(outcome.goalsThatAre("kept"));
  for (const [name, faults] of whollyHit(scenario, result)) {
    const service = scenario.services?.[name];
    const lever = sizeParametersOf(scenario).find(({ key }) => key === `services.${name}.servers`);
    // A fault without a number of servers would hit the second one, too.
    const isOfOne = faults.every((fault) => "servers" in fault && fault.servers === 1);
    if (service === undefined || lever?.count !== 1 || !isOfOne || list.open.length === 0) continue;
    const size = new Sizing(trials, scenario, list.own, list.isKept);
    const second: Change = {
      ...size.changeOf({ levers: [lever], factor: 2 }, 1),
      // A service that calls no other part probably holds data.
      ...(callsOfService(service).length === 0 && {
        condition: onlyIf("isStateless", name),
      }),
    };
    const [alone] = (await trials.run([
      { overrides: second.overrides, k: list.own.trial.k, seeds: list.own.seedsAtLimit },
    ])) as [TrialOutcome];
    if (meetsAll(alone) && list.add(alone, second)) continue;
    const hit = { ...scenario, faults: [...faults] };
    let isAdded = false;
    const settings = [...badServerChanges(hit, result), ...failedCallChanges(hit)];
    // With equal conditions, the second server comes first in the sentence.
    for (const { what, overrides, condition = second.condition } of settings)
      isAdded ||= await search.addPair(search, second, { what, condition, overrides }, meetsAll);
    if (!isAdded && isFix(alone)) list.add(alone, second);
  }
}
