import { hasTrait } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import type { SettingChange } from "./change.ts";

/** Caches in the memory of servers that a fault replaced, if the service behind them was saturated, with overrides that share them. */
export function coldCaches(scenario: Scenario, result: Result): { service: string; overrides: string[] }[] {
  const full = partsWithoutHeadroom(result, "services");
  const replaced = activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "restarts servers") || (hasTrait(fault, "stops servers") && fault.for !== undefined)
      ? fault.service
      : [],
  );
  return [...new Set(replaced)].flatMap((service) => {
    const overrides = Object.entries(scenario.services?.[service]?.calls ?? {}).flatMap(
      ([to, { cache } = {}]) =>
        cache?.location === "server" && full.has(to)
          ? `services.${service}.calls.${to}.cache.location=apart`
          : [],
    );
    return overrides.length === 0 ? [] : { service, overrides };
  });
}

export const sharedCaches = (scenario: Scenario, result: Result): SettingChange[] =>
  coldCaches(scenario, result).map(({ service, overrides }) => ({
    what: `one shared cache instead of a cache in each server of ${service}`,
    overrides,
    condition: onlyIf("hasCacheServer"),
  }));
