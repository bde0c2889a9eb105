import { sum } from "d3-array";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import { idcIds } from "../names.ts";
import { type ServerCounts, totalOf } from "../parts/access.ts";
import { campusesIn, namedCampuses, namedServers, serversPerShard } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";

/** Maximum number of servers of a service. */
export const SERVERS_MAX = 100_000;

const LIMITS = ["min", "max"] as const;
type Scaling = NonNullable<ServiceSpec["scaling"]>;

/** Checks the servers of a service, and the limits of its scaling rule. Later checks run only if the values that they use are valid. */
export function checkSizes(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const { servers, scaling } = service;
  const at = ["services", name];
  // A minimum by place is also the default of `servers`, and its problems are reported only once.
  const isDefault = typeof servers === "object" && JSON.stringify(servers) === JSON.stringify(scaling?.min);
  const ofServers = isDefault ? [] : checkServersOf(name, service, scenario, [...at, "servers"]);
  if (scaling === undefined) return ofServers;

  const limitsByPlace = LIMITS.filter((limit) => typeof scaling[limit] === "object");
  const ofLimits = limitsByPlace.flatMap((limit) =>
    checkServersOf(name, { ...service, servers: scaling[limit] }, scenario, [...at, "scaling", limit]),
  );
  if (ofLimits.length > 0) return [...ofServers, ...ofLimits];
  const findings = [...ofServers, ...checkScaling(name, service, scaling, scenario)];
  if (findings.length > 0 || limitsByPlace.length === 0) return findings;

  return scenario.regions.flatMap((_, region) => {
    const ofPlaces = LIMITS.flatMap((limit) => checkLimitPlaces(name, service, limit, region, scenario));
    return ofPlaces.length > 0 ? ofPlaces : checkLimitOrder(name, service, region, scenario);
  });
}

/** A limit by place needs a number wherever the service has servers, and nowhere else. */
function checkLimitPlaces(
  name: string,
  service: ServiceSpec,
  limit: "min" | "max",
  region: number,
  scenario: Scenario,
): Finding[] {
  const { id, campuses = [] } = scenario.regions[region] ?? {};
  const uses = [["services", name, "servers"], ["regions"]];
  const refuse = (expected: string, found: string) => [
    contradiction(["services", name, "scaling", limit], expected, uses, found),
  ];
  const counts = service.scaling?.[limit];
  const hasServers = sum(serversPerShard(scenario, region, service)) > 0;
  const count = sum(serversPerShard(scenario, region, service, counts));
  if (!hasServers && count > 0)
    return refuse(`no number for ${id}, or servers of ${name} there to begin with`, `${count} in ${id}`);
  if (hasServers && count === 0)
    return refuse(`at least 1 in ${id}, where ${name} has servers`, `none for ${id}`);

  const named = namedCampuses(scenario, region, service).map(([campus]) => campus);
  const withServers = named.length > 0 ? named : campuses;
  const withLimit = campusesIn(scenario, region, counts).map(([campus]) => campus);
  const areSame =
    withLimit.length === withServers.length && withServers.every((campus) => withLimit.includes(campus));
  if (withLimit.length === 0 || areSame) return [];
  return refuse(
    `a number for ${id}, or one for each data centre with servers of ${name}: ${withServers.join(", ")}`,
    withLimit.join(", "),
  );
}

/** Reports the first place whose maximum is below its minimum: the region, or one of its data centres. */
function checkLimitOrder(name: string, service: ServiceSpec, region: number, scenario: Scenario): Finding[] {
  const { min: minima, max: maxima } = service.scaling ?? {};
  const total = (counts: ServerCounts | undefined) => sum(serversPerShard(scenario, region, service, counts));
  const places = [{ id: scenario.regions[region]?.id, min: total(minima), max: total(maxima) }];
  const maxByCampus = new Map(campusesIn(scenario, region, maxima));
  for (const [id, min] of campusesIn(scenario, region, minima))
    places.push({ id, min, max: maxByCampus.get(id) ?? min });
  const place = places.find(({ min, max }) => max < min);
  if (place === undefined) return [];
  const path = ["services", name, "scaling"];
  const expected = `at least \`min\`, which is ${place.min} there`;
  return [contradiction([...path, "max"], expected, [[...path, "min"]], `${place.max} in ${place.id}`)];
}

/** Every shard needs a server in every region that runs the service. */
function checkServersOf(name: string, service: ServiceSpec, scenario: Scenario, path: KeyPath): Finding[] {
  const { servers } = service;
  // `checkCells` counts the servers in sets.
  const shards = service.shards === "sets" ? 0 : service.shards;
  const { regions } = scenario;
  if (servers === undefined) return [];
  const ids = regions.map(({ id }) => id);
  const uses = [["services", name, "shards"], ["regions"]];
  const perShard = shards === 1 ? "one" : "one for each shard";
  if (typeof servers === "number") {
    const least = shards * regions.length;
    if (servers > SERVERS_MAX) return [contradiction(path, `at most ${SERVERS_MAX} servers`)];
    return servers >= least
      ? []
      : [contradiction(path, `at least ${least}: ${perShard} in each region`, uses)];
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
    const count = named[region] ?? 0;
    if (Object.hasOwn(servers, id) && namedCampuses(scenario, region, service).length > 0)
      return [contradiction([...path, id], `servers either for ${id} or for its data centres`, uses, "both")];
    return count === 0 || count >= shards
      ? []
      : [contradiction(path, `no servers in a region, or at least ${perShard}`, uses, `${count} in ${id}`)];
  });
}

/** Autoscaling needs a utilisation to measure, and a service without shards of its own, so that no data has to move. */
function checkScaling(
  name: string,
  service: ServiceSpec,
  scaling: Scaling,
  { regions }: Scenario,
): Finding[] {
  const { shards, threads, cores } = service;
  const path = ["services", name, "scaling"];
  const uses = (key: string): KeyPath[] => [["services", name, key]];
  if (shards !== 1 && shards !== "sets") {
    const expected = "a service without shards, whose data would have to move, or with `shards: sets`";
    return [contradiction(path, expected, uses("shards"))];
  }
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
  // `checkCells` counts the servers in sets.
  if (typeof scaling.min === "number" && shards === 1 && min < hosts)
    return [contradiction([...path, "min"], `at least ${hosts}: one in each region`, [["regions"]])];
  if (max > SERVERS_MAX) return [contradiction([...path, "max"], `at most ${SERVERS_MAX} servers`)];
  return max >= min ? [] : [contradiction([...path, "max"], "at least min", [[...path, "min"]])];
}
