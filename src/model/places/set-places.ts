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
 * campus with a replica that is present takes over. If that campus goes too, the next move takes as long.
 */
export function placesOfSets(scenario: Scenario, paths: Paths): Steps[] {
  const { elsewhere } = scenario.sets;
  const isGivenUp = (campus: number, atMs: number) =>
    paths.gone[campus].at(atMs) === 1 && atMs >= paths.gone[campus].sinceMs(atMs) + elsewhere;
  return paths.gone.map((gone, home) => {
    if (home < scenario.regions.length || gone.isConstant) return new Steps([], () => home);
    const others = elsewhere === NO_LIMIT ? [] : locationsOfReplicas(scenario, home);
    const turnsMs = turnsOf([home, ...others].flatMap((campus) => [paths.gone[campus], paths.lost[campus]]));
    // `Steps` asks for its values in the order of time.
    let host = home;
    return new Steps([...turnsMs, ...turnsMs.map((atMs) => atMs + elsewhere)], (atMs) => {
      if (!isGivenUp(home, atMs)) host = home;
      else if (paths.isPresent(host, atMs) || isGivenUp(host, atMs))
        host = others.find((other) => paths.isPresent(other, atMs)) ?? home;
      return paths.isUp(host, atMs) ? host : NOWHERE;
    });
  });
}
