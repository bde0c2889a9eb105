import { idcIds } from "../../scenario/names.ts";
import { campusesOfReplicas, locationOfCampus } from "../../scenario/places/locations.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import { NOWHERE, type Paths } from "../network/paths.ts";
import { Steps, turnsOf } from "../network/step-function.ts";

/** The locations of the replicas of the sets in the campus at `home`. */
export const locationsOfReplicas = (scenario: Scenario, home: number): number[] =>
  campusesOfReplicas(scenario, idcIds(scenario)[home - scenario.regions.length]).map((campus) =>
    locationOfCampus(scenario, campus),
  );

/**
 * By the location of a campus: where its sets are served, or `NOWHERE`. When the campus has been gone for `sets.elsewhere`, the first
 * campus with a replica that is present takes over.
 */
export function placesOfSets(scenario: Scenario, paths: Paths): Steps[] {
  const { elsewhere } = scenario.sets;
  return paths.gone.map((gone, home) => {
    if (home < scenario.regions.length || gone.isConstant) return new Steps([], () => home);
    const others = elsewhere === NO_LIMIT ? [] : locationsOfReplicas(scenario, home);
    const turnsMs = turnsOf([gone, paths.lost[home], ...others.map((other) => paths.gone[other])]);
    return new Steps([...turnsMs, ...turnsOf([gone]).map((atMs) => atMs + elsewhere)], (atMs) => {
      const isDue = gone.at(atMs) === 1 && atMs >= gone.sinceMs(atMs) + elsewhere;
      const other = isDue ? others.find((other) => paths.isPresent(other, atMs)) : undefined;
      return other ?? (paths.isUp(home, atMs) ? home : NOWHERE);
    });
  });
}
