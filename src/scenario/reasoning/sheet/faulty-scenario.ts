/** A scenario as it is while some faults are in force, for arithmetic: users have moved, replicas are promoted, and slow calls take longer. */
import { sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { instancesHit, instancesOf } from "../../databases/instances.ts";
import type { DatabaseSpec } from "../../parts/databases.ts";
import { campusesTakenBy } from "../../places/locations.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { listsOf, type ServiceSpec } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { constantTime } from "./demands.ts";

export function faultyScenario(scenario: Scenario, faults: readonly Fault[]): Scenario {
  const { services = {}, databases = {}, partners = {}, routes, sets } = scenario;
  const cutLines = faults.flatMap((fault) => (hasTrait(fault, "cuts line") ? fault.line : []));
  const mapped = <Member>(
    members: Readonly<Record<string, Member>>,
    change: (name: string, member: Member) => Member,
  ) => Object.fromEntries(Object.entries(members).map(([name, member]) => [name, change(name, member)]));
  const hasNoCache = faults.some((fault) => hasTrait(fault, "stops setCache"));
  return {
    ...scenario,
    regions: withMovedUsers(scenario, faults),
    routes: routes.map((route) => ({ ...route, lines: route.lines.filter((id) => !cutLines.includes(id)) })),
    sets: hasNoCache ? { ...sets, cache: { ...sets.cache, hit: 0 } } : sets,
    services: mapped(services, (name, service) => faultyService(name, service, faults)),
    databases: mapped(databases, (name, database) => withInstancesLeft(scenario, name, database, faults)),
    partners: mapped(partners, (name, partner) => {
      const fault = faults.find((one) => hasTrait(one, "degrades partner") && one.partner === name);
      if (fault === undefined || !hasTrait(fault, "degrades partner")) return partner;
      const ms = (fault.slower ?? 1) * meanMs(partner.serviceTime) + (fault.delay ?? 0);
      return { ...partner, serviceTime: constantTime(ms) };
    }),
  } as Scenario;
}

export const lostCampuses = (scenario: Scenario, faults: readonly Fault[]): string[] =>
  faults.flatMap((fault) => campusesTakenBy(fault, scenario));

/** The users of a lost region go to the others, if the scenario lets them. */
function withMovedUsers(scenario: Scenario, faults: readonly Fault[]) {
  const { regions, access } = scenario;
  const lost = lostCampuses(scenario, faults);
  const hosts = regions.filter(({ campuses }) => campuses.some((campus) => !lost.includes(campus)));
  if (hosts.length === regions.length || hosts.length === 0) return regions;
  const staying = sum(hosts, ({ users }) => users);
  const shareOf = (users: number) => {
    if (access.elsewhere === NO_LIMIT) return users;
    return staying === 0 ? 1 / hosts.length : users / staying;
  };
  return regions.map((region) => ({ ...region, users: hosts.includes(region) ? shareOf(region.users) : 0 }));
}

/** A fault that slows only some servers counts as their loss. */
function faultyService(name: string, service: ServiceSpec, faults: readonly Fault[]): ServiceSpec {
  if (faults.every((fault) => !("service" in fault && fault.service === name))) return service;
  const changed = structuredClone(service);
  for (const fault of faults) {
    if (hasTrait(fault, "stops callCache") && fault.service === name)
      for (const terms of Object.values(changed.calls))
        if (terms?.cache) Object.assign(terms.cache, { hit: terms.cache.hit * (1 - fault.share) });
    if (hasTrait(fault, "degrades servers") && fault.service === name && slowsAllServers(fault))
      for (const work of listsOf(changed)) slowDown(work, fault);
  }
  return changed;
}

type Slowdown = Extract<Fault, { kind: "grayService" }>;

const slowsAllServers = (fault: Slowdown): boolean =>
  [fault.servers, fault.shards, fault.shard, fault.cell, fault.in, fault.replica, fault.part].every(
    (restriction) => restriction === undefined,
  );

function slowDown(work: ReturnType<typeof listsOf>[number], { slower = 1, delay = 0 }: Slowdown): void {
  for (const { operation } of operationsOf(work))
    for (const verb of ["logic", "wait"] as const)
      if (operation[verb])
        Object.assign(operation, { [verb]: constantTime(slower * meanMs(operation[verb])) });
  (work as object[]).push({ wait: constantTime(delay) });
}

/** The indexes of the instances of a database that are down. */
export function lostInstances(scenario: Scenario, name: string, faults: readonly Fault[]): number[] {
  const database = scenario.databases?.[name];
  const lost = lostCampuses(scenario, faults);
  const hit = faults.flatMap((fault) =>
    hasTrait(fault, "stops servers") && fault.service === name ? instancesHit(scenario, fault) : [],
  );
  return (database === undefined ? [] : instancesOf(scenario, database)).flatMap(({ campus }, i) =>
    lost.includes(campus) || hit.includes(i) ? i : [],
  );
}

function withInstancesLeft(
  scenario: Scenario,
  name: string,
  database: DatabaseSpec,
  faults: readonly Fault[],
): DatabaseSpec {
  const lost = lostInstances(scenario, name, faults);
  const replicas = database.replicas.filter((_, i) => !lost.includes(i + 1));
  const [successor, ...others] = replicas;
  const isPromoted = lost.includes(0) && successor !== undefined && database.failover !== undefined;
  return isPromoted ? { ...database, primary: successor.in, replicas: others } : { ...database, replicas };
}
