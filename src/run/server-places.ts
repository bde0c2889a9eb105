import { rollup } from "d3-array";
import { World } from "../model/world.ts";
import { idcIds } from "../scenario/names.ts";
import { locationOfCampus } from "../scenario/places/locations.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { worldOptionsOf } from "./run-options.ts";

/** By service: the number of simulated servers in each campus, as a run at scale 1/k places them. Nothing is simulated. */
export function serverPlaces(scenario: Scenario, k: number): Map<string, Map<string | undefined, number>> {
  const { edges } = new World(scenario, worldOptionsOf(scenario, { k, fromMs: 0, toMs: 1000 }));
  const campuses = new Map(idcIds(scenario).map((campus) => [locationOfCampus(scenario, campus), campus]));
  return new Map(
    Object.keys(scenario.services ?? {}).map((name, service) => {
      const locations = edges.flatMap(
        ({ users: { services } }) =>
          services?.someServers(service).map((server) => services.servers.location[server] ?? -1) ?? [],
      );
      return [
        name,
        rollup(
          locations,
          ({ length }) => length,
          (location) => campuses.get(location),
        ),
      ];
    }),
  );
}
