import { listText } from "../../result/listed.ts";
import type { Result } from "../../result/result.ts";
import { estimateLoad } from "../../scenario/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { connectionDemands, fittingPools } from "../../scenario/services/connections.ts";
import { callsOfService } from "../../scenario/services/work.ts";
import type { SettingChange } from "./change.ts";

/** Services that refused connections, so that some servers of a caller had none. */
export function connectionRefusers({ services = {} }: Scenario, { timeline }: Result): string[] {
  const refused = new Set(timeline.flatMap(({ kind, part }) => (kind === "connections" ? [part] : [])));
  const called = new Set([...refused].flatMap((caller) => callsOfService(services[caller])));
  return [...called].filter((to) => services[to]?.maxConnections !== undefined);
}

/** Smaller pools, with which every server gets its connections. */
export function connectionChanges(scenario: Scenario, result: Result): SettingChange[] {
  const refusers = connectionRefusers(scenario, result);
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
