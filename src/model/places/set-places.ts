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
 * By the location of a campus: where its sets are served, or `NOWHERE`. They belong in the first campus with a replica that is present, their
 * own first. They leave a campus that has been gone for `sets.elsewhere`, and any other campus only over a path that works.
 */
export function placesOfSets(scenario: Scenario, paths: Paths): Steps[] {
  const { elsewhere } = scenario.sets;
  const isGivenUp = (campus: number, atMs: number) =>
    paths.gone[campus].at(atMs) === 1 && atMs >= paths.gone[campus].sinceMs(atMs) + elsewhere;
  const canHandOver = (from: number, to: number, atMs: number) =>
    paths.isPresent(from, atMs) && paths.between(from, to).works(atMs) && paths.between(to, from).works(atMs);
  const canMove = (from: number, to: number, atMs: number) =>
    paths.isPresent(to, atMs) && (isGivenUp(from, atMs) || canHandOver(from, to, atMs));
  return paths.gone.map((gone, home) => {
    if (home < scenario.regions.length || gone.isConstant) return new Steps([], () => home);
    const campuses = elsewhere === NO_LIMIT ? [home] : [home, ...locationsOfReplicas(scenario, home)];
    const lossesMs = turnsOf(campuses.flatMap((campus) => [paths.gone[campus], paths.lost[campus]]));
    const cutsMs = turnsOf(campuses.flatMap((from) => campuses.map((to) => paths.between(from, to))));
    // `Steps` asks for its values in the order of time.
    let host = home;
    return new Steps([...lossesMs, ...lossesMs.map((atMs) => atMs + elsewhere), ...cutsMs], (atMs) => {
      host = campuses.find((campus) => canMove(host, campus, atMs)) ?? host;
      return paths.isUp(host, atMs) ? host : NOWHERE;
    });
  });
}

/** Whether the sets of the campus at `home` are in a campus that is neither lost nor isolated, so that calls can reach them. */
export function isServedAt(
  { paths, setPlaces }: { paths: Paths; setPlaces: readonly Steps[] },
  home: number,
  atMs: number,
): boolean {
  const place = setPlaces[home].at(atMs);
  return place !== NOWHERE && paths.isPresent(place, atMs);
}
