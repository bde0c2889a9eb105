import { sum } from "d3-array";
import { distancesFrom, firstRoles, instancesOf, instancesServing } from "../../databases/instances.ts";
import type { DatabaseSpec } from "../../parts/databases.ts";
import type { ReadSource } from "../../parts/services.ts";
import { namedCampuses, serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import type { ServiceSpec } from "../../services/work.ts";

/** The campuses with a service's servers in a region, each with its share of them. */
export function campusShares(scenario: Scenario, region: number, service: ServiceSpec): [string, number][] {
  const named = namedCampuses(scenario, region, service);
  const { campuses = [] } = scenario.regions[region] ?? {};
  const servers = sum(serversPerShard(scenario, region, service));
  return named.length === 0
    ? campuses.map((campus) => [campus, 1 / campuses.length])
    : named.map(([campus, count]) => [campus, count / servers]);
}

/** The instances of a database that serve the queries from a campus, while all parts work. */
export const usualInstances = (
  scenario: Scenario,
  database: DatabaseSpec,
  source: ReadSource,
  campus: string,
) =>
  instancesServing(
    source,
    firstRoles(database),
    distancesFrom(scenario, campus, instancesOf(scenario, database)),
  );

/** The instances that get the queries of a region's callers, each with a share. An instance may occur several times. */
export function instanceShares(
  scenario: Scenario,
  database: DatabaseSpec,
  region: number,
  caller: ServiceSpec | undefined,
  source: ReadSource = "primary",
): [number, number][] {
  if (caller === undefined) return [[0, 1]];
  return campusShares(scenario, region, caller).flatMap(([campus, share]) =>
    usualInstances(scenario, database, source, campus).map((instance, _, all): [number, number] => [
      instance,
      share / all.length,
    ]),
  );
}
