import { sum } from "d3-array";
import type { EditedText } from "../../../scenario/edit/edited-text.ts";
import { namedCampuses, serversIn } from "../../../scenario/places/service-places.ts";
import type { Scenario } from "../../../scenario/scenario.ts";

/** The servers of a service in each region and in each zone, by the id of the place. */
export function serversByPlace(scenario: Scenario, name: string): Map<string, number> {
  const service = scenario.services?.[name];
  if (service === undefined) return new Map();
  return new Map(
    scenario.regions.flatMap(({ id, campuses }, region) => {
      const all = sum(serversIn(scenario, region, service));
      const named = new Map(namedCampuses(scenario, region, service));
      const inZone = (zone: string, i: number) =>
        named.size > 0
          ? (named.get(zone) ?? 0)
          : Math.floor((all + campuses.length - 1 - i) / campuses.length);
      return [...campuses.map((zone, i) => [zone, inZone(zone, i)] as const), [id, all] as const];
    }),
  );
}

/** Sets the servers of a service in a region or a zone. Those in other places stay. */
export function setServers(
  file: EditedText,
  scenario: Scenario,
  name: string,
  place: string,
  count: unknown,
): void {
  const path = ["services", name, "servers"];
  const counts = new Map<string, unknown>(serversByPlace(scenario, name)).set(place, count);
  const named = [...file.keys(...path), place];
  const places = scenario.regions.flatMap(({ id, campuses }) =>
    id !== place && campuses.some((zone) => named.includes(zone)) ? campuses : [id],
  );
  const used = [...places, place].filter((id) => counts.get(id) !== 0);
  file.setWhole(path, Object.fromEntries(used.map((id) => [id, counts.get(id)])));
}
