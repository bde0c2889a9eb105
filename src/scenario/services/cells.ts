import { setNames } from "../names.ts";
import { faultTarget } from "../parts/faults.ts";
import { campusesOfSets, campusesTakenBy } from "../places/locations.ts";
import { serversPerShard } from "../places/service-places.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { traverseCalls } from "./call-graph.ts";
import { callsOf, commitsOf, type WorkStep } from "./operations.ts";
import { isInCells } from "./shards.ts";
import { asksSet, callsOfKinds, kindsCalledBy, kindsOfWork, serviceOf } from "./work.ts";

/** What some work and all its calls can reach: the servers of a cell, the data of a set, a commit there. */
export function reachOf(work: readonly WorkStep[], { services = {} }: Scenario) {
  const kinds = kindsOfWork(services);
  const called = kindsCalledBy(work, services).flatMap((kind) => kinds.get(kind) ?? []);
  const steps = [...work, ...called.flatMap((kind) => kind.work)];
  return {
    usesCell: called.some(({ service }) => isInCells(services[service])),
    usesSet: asksSet(steps),
    commits: commitsOf(steps) > 0,
  };
}

/** Whether any request may choose its set. Otherwise a mask would change nothing, and no set gets one. */
export const hasNewOrders = (scenario: Scenario): boolean =>
  !hasOnlyCustomRequests(scenario) ||
  Object.values(scenario.requests ?? {}).some(({ home }) => home === "new");

/**
 * The services by which requests with `home: new` enter a cell, directly or through shared services. A proxy in front of the cells checks
 * only their servers.
 */
export function entriesOfCells({ requests = {}, services = {} }: Scenario): string[] {
  const kinds = kindsOfWork(services);
  const isOfCell = (kind: string) => isInCells(services[kinds.get(kind)?.service ?? ""]);
  const { met } = traverseCalls(
    Object.values(requests).flatMap(({ home, does }) =>
      home === "new" ? callsOf(does).map(({ to }) => to) : [],
    ),
    new Map([...callsOfKinds(services)].filter(([kind]) => !isOfCell(kind))),
  );
  return [...new Set([...met].filter(isOfCell).map(serviceOf))];
}

/** The names of the sets that a fault hits: their data, their campus, or their servers of a service. */
export function setsHitBy(fault: Fault, scenario: Scenario): string[] {
  const sets = setNames(scenario);
  const { to, names } = faultTarget(fault);
  if (to === "set") return sets.filter((set) => names === "all" || names.includes(set));
  if (!("service" in fault)) {
    const campuses = to === "campus" ? names : campusesTakenBy(fault, scenario);
    return campusesOfSets(scenario).flatMap((campus, set) =>
      campuses.includes(campus) ? (sets[set] ?? []) : [],
    );
  }
  const service = scenario.services?.[fault.service];
  if (service === undefined || !isInCells(service)) return [];
  const {
    region,
    cell,
    shards = sets.length,
    servers = shards,
  } = fault as Extract<Fault, { kind: "loseServers" }>;
  return scenario.regions.flatMap(({ id }, number) => {
    const here = serversPerShard(scenario, number, service).flatMap((count, set) =>
      count > 0 && (cell ?? sets[set]) === sets[set] ? (sets[set] ?? []) : [],
    );
    // Single servers are taken from the cells in turn.
    return (region ?? id) === id ? here.slice(0, Math.min(shards, servers)) : [];
  });
}
