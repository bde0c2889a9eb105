import type { Finding } from "../finding.ts";
import { contradiction } from "../finding.ts";
import { queuesByName } from "../parts/queues.ts";
import { regionOfCampus } from "../places/locations.ts";
import type { Scenario } from "../scenario.ts";

/** The campuses of a queue must differ, and be in one region: brokers do not replicate over lines. */
export function checkQueuePlaces(scenario: Scenario): Finding[] {
  return [...queuesByName(scenario.queues)].flatMap(([name, { in: campuses = [] }]) => {
    const regions = campuses.map((campus) => regionOfCampus(scenario, campus));
    // `checkReferences` reports unknown names.
    if (regions.includes(-1)) return [];
    return campuses.flatMap((campus, i) => {
      const path = ["queues", name, "in", i];
      if (campuses.indexOf(campus) < i) return [contradiction(path, "each data centre once")];
      return regions[i] === regions[0]
        ? []
        : [contradiction(path, `a data centre in the region of ${campuses[0]}`, [["regions"]])];
    });
  });
}
