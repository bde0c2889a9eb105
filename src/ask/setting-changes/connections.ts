import { listText } from "../../result/listed.ts";
import { connectionRefusers } from "../../result/parts/bottlenecks.ts";
import type { Result } from "../../result/result.ts";
import { estimateLoad } from "../../scenario/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { connectionDemands, fittingPools } from "../../scenario/services/connections.ts";
import type { SettingChange } from "./change.ts";

/** Smaller pools, with which every server gets its connections. */
export function connectionChanges(scenario: Scenario, result: Result): SettingChange[] {
  const refusers = connectionRefusers(result);
  if (refusers.length === 0) return [];
  return connectionDemands(scenario, estimateLoad(scenario)).flatMap((demand): SettingChange[] => {
    const sets = fittingPools(demand, scenario);
    if (!refusers.includes(demand.to) || sets.length === 0) return [];
    const sizes = demand.pools.map(({ from }, i) => {
      const before = scenario.services?.[from]?.calls[demand.to]?.pool;
      const size = sets[i]?.split("=")[1];
      return `a pool of ${size} connection${size === "1" ? "" : "s"} from each server of ${from} to ${demand.to} instead of ${before}`;
    });
    return [{ what: listText(sizes), sets }];
  });
}
