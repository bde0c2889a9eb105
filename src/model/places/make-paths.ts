import { hasTrait, type WithTrait } from "../../result/fault-traits.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { campusesTakenBy, locationOfCampus, regionsOfLocations } from "../../scenario/places/locations.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { Paths } from "../network/paths.ts";
import { during, Steps, turnsOf } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { lineFaultsOf } from "./line-faults.ts";
import type { NetworkParams } from "./route-ends.ts";
import { RoutePaths } from "./route-paths.ts";

/** Turns the faults of campuses, regions and lines into the table of paths. It knows no part that uses them. */
export function makePaths(
  params: Omit<NetworkParams, "lineFaults">,
): Pick<WorldParams, "paths" | "lineFaults"> {
  const { scenario, endMs } = params;
  const faults = activeFaults(scenario);
  const gone = takenBy(faults, scenario);
  const lineFaults = lineFaultsOf(scenario, gone, endMs);
  const routes = new RoutePaths({ ...params, lineFaults });
  const cuts = faults.flatMap((fault) => {
    const severs = seversOf(fault, scenario);
    return severs === undefined ? [] : [{ ...periodOfFault(fault), severs }];
  });
  const paths = new Paths({
    regionOf: regionsOfLocations(scenario),
    lost: takenBy(
      faults.filter((fault) => !hasTrait(fault, "cuts dataCentre")),
      scenario,
    ),
    gone,
    campusTurnsMs: turnsOf(cuts.map((cut) => during([cut]))),
    severed: (from, to) => during(cuts.filter(({ severs }) => from !== to && severs(from, to))),
    route: (from, to) => routes.between(from, to),
    campusDelayMs: scenario.network.campusDelay,
  });
  return { paths, lineFaults };
}

/** By location: 1 while one of these faults takes it away. A region's routers stand in its campuses, so its edge goes with the last one. */
function takenBy(faults: readonly Fault[], scenario: Scenario): Steps[] {
  const regions = scenario.regions.map(({ campuses }) =>
    campuses.map((campus) =>
      during(faults.filter((fault) => campusesTakenBy(fault, scenario).includes(campus)).map(periodOfFault)),
    ),
  );
  const edges = regions.map(
    (campuses) =>
      new Steps(turnsOf(campuses), (atMs) => Math.min(...campuses.map((taken) => taken.at(atMs)))),
  );
  return [...edges, ...regions.flat()];
}

/** Whether a fault of a campus' network loses what one location sends to another; undefined for other faults. */
function seversOf(fault: Fault, scenario: Scenario): ((from: number, to: number) => boolean) | undefined {
  if (hasTrait(fault, "cuts dataCentre")) {
    const campus = locationOfCampus(scenario, fault.idc);
    return (from, to) => from === campus || to === campus;
  }
  if (hasTrait(fault, "partitions dataCentre")) {
    const ends = fault.between.map((campus) => locationOfCampus(scenario, campus));
    return (from, to) => ends.includes(from) && ends.includes(to);
  }
  if (hasTrait(fault, "cuts access")) {
    const campus = locationOfCampus(scenario, fault.idc);
    const edges = regionsCutOff(fault, scenario);
    return (from, to) =>
      (fault.direction !== "out" && to === campus && edges.includes(from)) ||
      (fault.direction !== "in" && from === campus && edges.includes(to));
  }
  return undefined;
}

/** The numbers of the regions that a campus is cut off from. */
export const regionsCutOff = (
  fault: Extract<Fault, WithTrait<"cuts access">>,
  { regions }: Scenario,
): number[] =>
  regions.flatMap(({ id }, i) => (fault.regions === "all" || fault.regions.includes(id) ? [i] : []));
