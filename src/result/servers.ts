import { sum } from "d3-array";
import { isJsonRecord, scenarioList, scenarioValue, shardsIn } from "./resolved.ts";
import type { Result } from "./result.ts";

/** The servers of a service in all regions together. A scenario may write each number as a total, or by place. */
export interface Servers {
  /** Number with which the service begins. */
  readonly count: number;
  /** Whether the scenario has no number, so that each shard has one server in each region. */
  readonly isDefault: boolean;
  /** Undefined without a scaling rule. */
  readonly scaling: { readonly min: number } | undefined;
}

/** The servers of a service of a result's scenario. A part that is no service counts as a single server. */
export function serversOf(result: Result, service: string): Servers {
  const setting = (...keys: string[]) => scenarioValue(result, "services", service, ...keys);
  const written = setting("servers") ?? setting("scaling", "min");
  const isInEachRegion = setting() !== undefined && setting("shards") !== "sets";
  const groups =
    shardsIn(result, service) * ((isInEachRegion && scenarioList(result, "regions").length) || 1);
  return {
    count: totalServers(written ?? groups),
    isDefault: written === undefined,
    scaling:
      setting("scaling") === undefined
        ? undefined
        : { min: totalServers(setting("scaling", "min") ?? groups) },
  };
}

/** A number of servers, or the sum of their numbers by place. */
export const totalServers = (servers: unknown): number =>
  isJsonRecord(servers) ? sum(Object.values(servers), Number) : Number(servers);

/** The number of servers in the value of an override: "4", or "{us: 2, eu: 2}". */
export const serversInOverride = (value: string): number =>
  sum(value.matchAll(/(?:^|:)\s*(\d+)/g), ([, count]) => Number(count));
