/** Records how unevenly `routing: sameZone` loads the data centres of a service. Its utilisations are means over all of them. */

import { idcIds } from "../../../scenario/names.ts";
import { locationOfCampus, regionsOfLocations } from "../../../scenario/places/locations.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { counterIncrease, type PartSeries } from "../../measure/part-series.ts";
import type { Servers } from "../../services/servers.ts";
import type { ZoneCalls } from "../../services/zone-calls.ts";

/** Families of series that are no part of the result. Their metrics are data centres, and their values are those of `ZoneCalls`. */
export const ZONE_CALLS = "zoneCalls";
export const EVEN_ZONE_CALLS = "evenZoneCalls";

export function watchZones(
  series: PartSeries,
  part: string,
  servers: Servers,
  group: number,
  scenario: Scenario,
): void {
  const zoneCalls = servers.countByZone(group, regionsOfLocations(scenario).length);
  const factors = idcIds(scenario).map((dataCentre) => {
    const location = locationOfCampus(scenario, dataCentre);
    series.watch(
      ZONE_CALLS,
      part,
      dataCentre,
      counterIncrease(() => zoneCalls.calls[location]),
    );
    series.watch(
      EVEN_ZONE_CALLS,
      part,
      dataCentre,
      counterIncrease(() => zoneCalls.evenCalls(location)),
    );
    return factorMeter(zoneCalls, location);
  });
  series.watch("services", part, "busiestDataCentreFactor", () =>
    Math.max(1, ...factors.map((factor) => factor())),
  );
}

/** How many times as busy as the mean a location's servers were since the last reading. While it has no servers, it counts as average. */
function factorMeter(zoneCalls: ZoneCalls, location: number): () => number {
  const excessCalls = counterIncrease(() => zoneCalls.calls[location] - zoneCalls.evenCalls(location));
  const allCalls = counterIncrease(() => zoneCalls.allCalls);
  let earlierShare = 0;
  return () => {
    const excess = excessCalls();
    const evenCalls = allCalls() * Math.max(earlierShare, zoneCalls.serverShares[location]);
    earlierShare = zoneCalls.serverShares[location];
    return evenCalls > 0 ? 1 + excess / evenCalls : 1;
  };
}
