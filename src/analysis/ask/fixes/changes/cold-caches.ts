import type { Result } from "../../../../result/result.ts";
import { activeFaults } from "../../../../scenario/names.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { onlyIf } from "../../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import type { SettingChange } from "./change.ts";

/** Caches in the memory of servers that a fault replaced, if the service behind them was saturated, with overrides that share them. */
export function coldCaches(scenario: Scenario, result: Result): { service: string; sets: string[] }[] {
  const full = partsWithoutHeadroom(result, "services");
  const replaced = activeFaults(scenario).flatMap((fault) =>
    fault.kind === "restartServers" || (fault.kind === "loseServers" && fault.for !== undefined)
      ? fault.service
      : [],
  );
  return [...new Set(replaced)].flatMap((service) => {
    const sets = Object.entries(scenario.services?.[service]?.calls ?? {}).flatMap(([to, { cache } = {}]) =>
      cache?.location === "server" && full.has(to)
        ? `services.${service}.calls.${to}.cache.location=apart`
        : [],
    );
    return sets.length === 0 ? [] : { service, sets };
  });
}

export const sharedCaches = (scenario: Scenario, result: Result): SettingChange[] =>
  coldCaches(scenario, result).map(({ service, sets }) => ({
    what: `one shared cache instead of a cache in each server of ${service}`,
    sets,
    condition: onlyIf("hasCacheServer"),
  }));
