import { sum } from "d3-array";
import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { namedCampuses, serversPerShard } from "../../../../scenario/places/service-places.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";

/** The servers of a service in each region and in each zone, by the id of the place. */
export function serversByPlace(scenario: Scenario, name: string): Map<string, number> {
  const service = scenario.services?.[name];
  if (service === undefined) return new Map();
  return new Map(
    scenario.regions.flatMap(({ id, campuses }, region) => {
      const named = new Map(namedCampuses(scenario, region, service));
      const counts =
        named.size > 0 ? campuses.map((zone) => named.get(zone) ?? 0) : spread(scenario, region, name);
      return [...campuses.map((zone, i) => [zone, counts[i] ?? 0] as const), [id, sum(counts)] as const];
    }),
  );
}

/** By zone of a region: the servers of a service that names no zones. As in the model, each shard of each service begins one zone later. */
function spread(scenario: Scenario, region: number, name: string): number[] {
  const { campuses = [] } = scenario.regions[region] ?? {};
  const { length } = campuses;
  const shards = Object.entries(scenario.services ?? {}).flatMap(([owner, service]) =>
    serversPerShard(scenario, region, service).map((servers) => (owner === name ? servers : 0)),
  );
  return campuses.map((_, zone) =>
    sum(shards, (servers, first) => Math.floor((servers + ((first + length - 1 - zone) % length)) / length)),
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
  // The order of places decides where the servers of each shard run, so it stays.
  const written = file.keys(...path).filter((id) => places.includes(id));
  const used = [...written, ...places, place].filter((id) => counts.get(id) !== 0);
  file.setWhole(path, Object.fromEntries(used.map((id) => [id, counts.get(id)])));
}
