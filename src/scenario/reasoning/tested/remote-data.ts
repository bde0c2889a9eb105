import type { VerdictAssumption } from "../../../result/schema/verdict-assumption.ts";
import { activeFaults } from "../../names.ts";
import { campusesTakenBy, hasReplicasAbroad } from "../../places/locations.ts";
import type { Scenario } from "../../scenario.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import type { PartsInUse } from "./parts-in-use.ts";

/** The first region that the faults take down, if `access.elsewhere` sends its users to another region. */
export function evacuatedRegion(scenario: Scenario): Scenario["regions"][number] | undefined {
  const { access, regions } = scenario;
  if (access.elsewhere === NO_LIMIT || regions.length === 1) return undefined;
  const taken = activeFaults(scenario).flatMap((fault) => campusesTakenBy(fault, scenario));
  return regions.find(
    ({ campuses, users }) => users > 0 && campuses.every((campus) => taken.includes(campus)),
  );
}

/** Users who move are served by the sets of their new region, even if the file places no replica of their data there. */
export function assumedRemoteData({ scenario, reads, writes }: PartsInUse): VerdictAssumption[] {
  const hasOwnRequests = Object.keys(scenario.requests ?? {}).length > 0;
  if (!evacuatedRegion(scenario) || !hasOwnRequests || !(reads || writes) || hasReplicasAbroad(scenario))
    return [];
  return [
    {
      key: "access.elsewhere",
      text: "the other regions have replicas of the data of the lost region, without lag and writable at once",
      advice: "To simulate their failover, place them with sets.storage.regions, and set sets.elsewhere.",
    },
  ];
}
