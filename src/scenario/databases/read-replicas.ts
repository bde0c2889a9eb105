import type { ReadSource } from "../parts/services.ts";
import { regionOfCampus } from "../places/locations.ts";
import { campusesOfService } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { callsOf } from "../services/operations.ts";
import { listsOf, type ServiceSpec, serviceOf } from "../services/work.ts";
import { distancesFrom, firstRoles, instancesOf, instancesServing } from "./instances.ts";
import { queryKind } from "./queries.ts";

/** A call of a service to one of the reads of a database. Only services can choose the instance that answers. */
interface Read {
  readonly caller: ServiceSpec;
  readonly call: string;
  readonly from: ReadSource | undefined;
}

/** The reads of all services, by database. */
export function readsByDatabase(scenario: Scenario): Map<string, Read[]> {
  const reads = Object.values(scenario.services ?? {}).flatMap((caller) =>
    listsOf(caller)
      .flatMap(callsOf)
      .flatMap(({ to, from }) => (queryKind(scenario, to) === "reads" ? { caller, call: to, from } : [])),
  );
  return Map.groupBy(reads, ({ call }) => serviceOf(call));
}

/** What the reads of services mean for a replica, before any fault. */
export interface ReplicaUse {
  /** Whether reads go to the replica, unless it has `reads: false`. */
  readonly isAsked: boolean;
  /** The `from` that would send reads to it: `nearest` if it stands among the callers of another region than the primary's. */
  readonly source: ReadSource;
}

/** @param replica its place in the database's `replicas` */
export function useOfReplica(
  scenario: Scenario,
  name: string,
  replica: number,
  reads: readonly Read[],
): ReplicaUse {
  const database = scenario.databases?.[name];
  if (database === undefined) return { isAsked: false, source: "replica" };
  const instance = replica + 1;
  const instances = instancesOf(scenario, database);
  const roles = firstRoles(database).map(
    (role, i) => role && (i === instance ? { ...role, reads: true } : role),
  );
  const reaches = (caller: ServiceSpec, source: ReadSource) =>
    campusesAtWork(scenario, caller).some((campus) =>
      instancesServing(source, roles, distancesFrom(scenario, campus, instances)).includes(instance),
    );
  const isAfar = instances[instance]?.region !== instances[0]?.region;
  return {
    isAsked: reads.some(({ caller, from = "primary" }) => reaches(caller, from)),
    source: isAfar && reads.some(({ caller }) => reaches(caller, "nearest")) ? "nearest" : "replica",
  };
}

/** Servers in a region without users are on standby, unless the service has no others. */
function campusesAtWork(scenario: Scenario, service: ServiceSpec): string[] {
  const all = campusesOfService(scenario, service);
  const withUsers = all.filter((campus) => scenario.regions[regionOfCampus(scenario, campus)]?.users !== 0);
  return withUsers.length > 0 ? withUsers : all;
}
