import { min } from "d3-array";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { campusesOfSets, regionOfCampus } from "../../scenario/places/locations.ts";
import { type Rehearsed, Topology } from "../databases/topology.ts";
import { NOWHERE } from "../network/paths.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { makePaths } from "./make-paths.ts";
import { placesOfQueues } from "./queue-places.ts";
import { placesOfSets } from "./set-places.ts";

type Places = Pick<
  WorldParams,
  "paths" | "lineFaults" | "databases" | "setPlaces" | "queuePlaces" | "regionsApartMs"
>;

/** The paths of a world, and the places of the parts that can move. */
export function makePlaces(params: Pick<WorldParams, "scenario" | "seed"> & Rehearsed): Places {
  const { scenario } = params;
  const { paths, lineFaults } = makePaths(params);
  const { regionOf, campusDelayMs } = paths;
  const setPlaces = placesOfSets(scenario, paths);
  const [firstCampus = ""] = campusesOfSets(scenario);
  // A part stays in the district where it was built. If its place is in another region, mail from there crosses no line.
  const isAnyAbroad =
    setPlaces.some(({ values }, home) =>
      values.some((place) => place !== NOWHERE && regionOf[place] !== regionOf[home]),
    ) ||
    [...queuesByName(scenario.queues).values()].some((queue) =>
      queue.in?.some((campus) => regionOfCampus(scenario, campus) !== regionOfCampus(scenario, firstCampus)),
    );
  const lineMs = min(scenario.lines, ({ delay }) => delay) ?? campusDelayMs;
  return {
    paths,
    lineFaults,
    setPlaces,
    databases: Object.entries(scenario.databases ?? {}).map(
      ([name, spec]) => new Topology(name, spec, scenario, paths, params),
    ),
    queuePlaces: placesOfQueues({ scenario, paths, setPlaces }),
    regionsApartMs: isAnyAbroad ? Math.min(lineMs, campusDelayMs) : lineMs,
  };
}
