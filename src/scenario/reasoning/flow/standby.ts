import type { Scenario } from "../../scenario.ts";
import { estimateLoad } from "./flow.ts";
import { regionShares } from "./region-shares.ts";

/** Whether a region gets none of a service's calls while all parts work. For a service that then has no calls at all, the users decide. */
export function isStandby(scenario: Scenario, service: string, region: number): boolean {
  if (scenario.regions.length === 1) return false;
  const flow = estimateLoad(scenario);
  const shares = regionShares(scenario, flow);
  const used = (flow.services.get(service)?.loads ?? []).flatMap(
    ({ kind }) => shares.get(kind)?.[region] ?? [],
  );
  return used.length === 0 ? scenario.regions[region]?.users === 0 : used.every((share) => share === 0);
}
