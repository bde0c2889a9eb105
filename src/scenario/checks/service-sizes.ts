import { sum } from "d3-array";
import { idcIds } from "../names.ts";
import { type ServerCounts, totalOf } from "../parts/access.ts";
import { campusesIn, namedCampuses, namedServers, serversPerShard } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "./finding.ts";

/** Maximum number of servers of a service. */
export const SERVERS_MAX = 100_000;

/** The servers of a service, and the limits of its scaling rule, which have to fit them. */
export function checkSizes(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const { servers, scaling } = service;
  const at = ["services", name];
  const ofLimits = (["min", "max"] as const).flatMap((end) =>
    typeof scaling?.[end] === "object"
      ? checkServersOf(name, { ...service, servers: scaling[end] }, scenario, [...at, "scaling", end])
      : [],
  );
  // A minimum by place is also the default of `servers`.
  const isDefault = typeof servers === "object" && JSON.stringify(servers) === JSON.stringify(scaling?.min);
  const ofServers = isDefault ? [] : checkServersOf(name, service, scenario, [...at, "servers"]);
  if (ofLimits.length > 0) return [...ofServers, ...ofLimits];
  const findings = [...ofServers, ...checkScaling(name, service, scenario)];
  return findings.length > 0 ? findings : checkLimitsByPlace(name, service, scenario);
}

/** A limit by place needs a number wherever the service has servers, and nowhere else. */
function checkLimitsByPlace(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const { scaling } = service;
  if (scaling === undefined || (typeof scaling.min === "number" && typeof scaling.max === "number"))
    return [];
  const path = (end: string) => ["services", name, "scaling", end];
  const uses = [["services", name, "servers"], ["regions"]];
  return scenario.regions.flatMap(({ id, campuses }, region) => {
    const count = (servers?: ServerCounts) => sum(serversPerShard(scenario, region, service, servers));
    const named = namedCampuses(scenario, region, service).map(([campus]) => campus);
    const own = named.length > 0 ? named : campuses;
    const misplaced = (["min", "max"] as const).flatMap((end) => {
      const here = count(scaling[end]);
      if (count() === 0 && here > 0)
        return contradiction(
          path(end),
          `no number for ${id}, or servers of ${name} there to begin with`,
          uses,
          `${here} in ${id}`,
        );
      if (count() > 0 && here === 0)
        return contradiction(
          path(end),
          `at least 1 in ${id}, where ${name} has servers`,
          uses,
          `none for ${id}`,
        );
      const listed = campusesIn(scenario, region, scaling[end]).map(([campus]) => campus);
      return listed.length === 0 ||
        (listed.length === own.length && own.every((campus) => listed.includes(campus)))
        ? []
        : contradiction(
            path(end),
            `a number for ${id}, or one for each data centre with servers of ${name}: ${own.join(", ")}`,
            uses,
            listed.join(", "),
          );
    });
    if (misplaced.length > 0) return misplaced;
    const maxima = new Map(campusesIn(scenario, region, scaling.max));
    const places = [
      { place: id, min: count(scaling.min), max: count(scaling.max) },
      ...campusesIn(scenario, region, scaling.min).map(([place, min]) => ({
        place,
        min,
        max: maxima.get(place) ?? min,
      })),
    ];
    return places
      .filter(({ min, max }) => max < min)
      .slice(0, 1)
      .map(({ place, min, max }) =>
        contradiction(
          path("max"),
          `at least \`min\`, which is ${min} there`,
          [path("min")],
          `${max} in ${place}`,
        ),
      );
  });
}

/** Every shard needs a server in every region that runs the service. */
function checkServersOf(name: string, service: ServiceSpec, scenario: Scenario, path: KeyPath): Finding[] {
  const { servers } = service;
  // `checkCells` counts the servers of cells.
  const shards = service.shards === "sets" ? 0 : service.shards;
  const { regions } = scenario;
  if (servers === undefined) return [];
  const ids = regions.map(({ id }) => id);
  const uses = [["services", name, "shards"], ["regions"]];
  const each = shards === 1 ? "one" : "one for each shard";
  if (typeof servers === "number") {
    const least = shards * regions.length;
    if (servers > SERVERS_MAX) return [contradiction(path, `at most ${SERVERS_MAX} servers`)];
    return servers >= least ? [] : [contradiction(path, `at least ${least}: ${each} in each region`, uses)];
  }
  const places = [...ids, ...idcIds(scenario)];
  const unknown = Object.keys(servers).filter((id) => !places.includes(id));
  if (unknown.length > 0)
    return unknown.map((id) =>
      badReference([...path, id], id, "id of a region or a data centre", places, [["regions"]]),
    );
  const named = namedServers(scenario, service) ?? [];
  if (sum(named) === 0) return [contradiction(path, "servers in a region or a data centre", uses, "none")];
  if (sum(named) > SERVERS_MAX) return [contradiction(path, `at most ${SERVERS_MAX} servers`)];
  return ids.flatMap((id, region) => {
    const here = named[region] ?? 0;
    if (Object.hasOwn(servers, id) && namedCampuses(scenario, region, service).length > 0)
      return [contradiction([...path, id], `servers either for ${id} or for its data centres`, uses, "both")];
    return here === 0 || here >= shards
      ? []
      : [contradiction(path, `no servers in a region, or at least ${each}`, uses, `${here} in ${id}`)];
  });
}

/** Autoscaling needs a utilisation to measure, and a service without shards, so that no data has to move. */
function checkScaling(name: string, service: ServiceSpec, { regions }: Scenario): Finding[] {
  const { scaling, shards, threads, cores } = service;
  if (scaling === undefined) return [];
  const path = ["services", name, "scaling"];
  const uses = (key: string): KeyPath[] => [["services", name, key]];
  if (shards !== 1)
    return [contradiction(path, "a service without shards, whose data would have to move", uses("shards"))];
  for (const direction of ["up", "down"] as const) {
    const { policies = [] } = scaling[direction] ?? {};
    const unclear = policies.findIndex(
      ({ servers, share }) => (servers === undefined) === (share === undefined),
    );
    if (unclear >= 0)
      return [contradiction([...path, direction, "policies", unclear], "either servers or share")];
  }
  const { request } = scaling;
  if (scaling.by === "cores" && cores === undefined && request === undefined)
    return [contradiction([...path, "by"], "a value for cores, or by: threads", uses("cores"))];
  if (scaling.by === "threads" && request !== undefined)
    return [contradiction([...path, "request"], "by: cores", [[...path, "by"]])];
  if (request !== undefined && cores !== undefined && request > cores)
    return [contradiction([...path, "request"], "at most the limit in cores", uses("cores"))];
  if (scaling.target > 1 && request === undefined)
    return [contradiction([...path, "target"], "at most 100%, unless `request` is set")];
  if (scaling.by === "threads" && threads === "none")
    return [contradiction([...path, "by"], "a limit for threads, or by: cores", uses("threads"))];
  const hosts = (namedServers({ regions }, service)?.filter((servers) => servers > 0) ?? regions).length;
  const min = totalOf(scaling.min);
  const max = totalOf(scaling.max);
  if (typeof scaling.min === "number" && min < hosts)
    return [contradiction([...path, "min"], `at least ${hosts}: one in each region`, [["regions"]])];
  if (max > SERVERS_MAX) return [contradiction([...path, "max"], `at most ${SERVERS_MAX} servers`)];
  return max >= min ? [] : [contradiction([...path, "max"], "at least min", [[...path, "min"]])];
}
