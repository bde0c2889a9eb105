import { memberId, ownerOf } from "../../result/component-id.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { totalOf } from "../parts/access.ts";
import { faultTarget } from "../parts/faults.ts";
import { queuesByName } from "../parts/queues.ts";
import type { ServiceWork } from "../parts/services.ts";
import type { Scenario } from "../scenario.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { type CallGraph, callersIn, traverseCalls } from "./call-graph.ts";
import { callsOf, callsOfOperation, operationsOf, type WorkStep } from "./operations.ts";
import { groupCount, hasCells } from "./shards.ts";

export type ServiceSpecs = NonNullable<Scenario["services"]>;
export type ServiceSpec = ServiceSpecs[string];

/** The work of a service: a list for each kind. */
export const listsOf = ({ does }: Pick<ServiceSpec, "does">): (readonly ServiceWork[])[] =>
  Array.isArray(does) ? [does] : Object.values(does);

/** The kinds of work of all services: "front", or "cards/visa" if a service has several kinds. */
export function kindsOfWork(
  services: ServiceSpecs,
): Map<string, { service: string; work: readonly ServiceWork[] }> {
  const kinds = Object.entries(services).flatMap(([service, { does }]) =>
    Array.isArray(does)
      ? [[service, { service, work: does }] as const]
      : Object.entries(does).map(([kind, work]) => [memberId(service, kind), { service, work }] as const),
  );
  return new Map(kinds);
}

/** The kinds of work and partners that each kind of work calls directly, also in place of failed calls. */
export const callsOfKinds = (services: ServiceSpecs): CallGraph =>
  new Map(
    [...kindsOfWork(services)].map(([kind, { service, work }]) => [
      kind,
      withFallbacks(
        callsOf(work).map(({ to }) => to),
        services[service],
      ),
    ]),
  );

/** The kinds of work that one request or message may call more than once, directly or indirectly. Retries do not count. */
export function repeatedKinds(
  services: ServiceSpecs,
  requests: Scenario["requests"] = {},
): ReadonlySet<string> {
  const calls = callsOfKinds(services);
  const works = [
    ...Object.values(requests).map(({ does }) => does),
    ...Object.values(services).flatMap(listsOf),
  ];
  const repeated = new Set<string>();
  for (const work of works) {
    const reached = new Set<string>();
    for (const { to, times } of operationsOf(work).flatMap(({ operation }) => callsOfOperation(operation)))
      for (const kind of traverseCalls([to], calls).met)
        (times > 1 || reached.has(kind) ? repeated : reached).add(kind);
  }
  return repeated;
}

/** Some calls of a service, and those that it makes when they fail. */
const withFallbacks = (calls: readonly string[], service: ServiceSpec | undefined): string[] => [
  ...calls,
  ...calls.flatMap((to) => fallbackOf(service?.calls[serviceOf(to)]) ?? []),
];

/** What a service calls when a call has failed; undefined if nothing. */
export function fallbackOf(terms: ServiceSpec["calls"][string] | undefined): string | undefined {
  const { whenFailed } = terms ?? {};
  return typeof whenFailed === "object" ? whenFailed.call : undefined;
}

/** Names that a call can have: the kinds of work of all services, then the partners. */
export function kindsCalled({
  services = {},
  partners = {},
}: {
  services?: ServiceSpecs | undefined;
  partners?: object | undefined;
}): string[] {
  return [...kindsOfWork(services).keys(), ...Object.keys(partners)];
}

/** Keys of work that a set does for a request or a service. */
export const SET_VERBS = ["read", "write", "take", "keep", "publish"] as const;

/** Whether a set does this work, not the service. */
export const isOfSet = (work: Pick<ServiceWork, (typeof SET_VERBS)[number]>): boolean =>
  SET_VERBS.some((verb) => work[verb] !== undefined);

/** Whether a set does any of this work, including its parts. */
export const asksSet = (work: readonly WorkStep[]): boolean =>
  operationsOf(work).some(({ operation }) => isOfSet(operation));

/** Whether the scenario uses its sets: for packets, requests or services, in a fault, or in a budget. */
export function needsSets(scenario: Scenario): boolean {
  const { requests = {}, services = {}, faults, budgets } = scenario;
  return (
    !hasOnlyCustomRequests(scenario) ||
    // A set does all the work of a request except its calls.
    Object.values(requests).some(({ does }) =>
      operationsOf(does).some(({ operation }) => operation.call === undefined),
    ) ||
    hasCells(scenario) ||
    [...kindsOfWork(services).values()].some(({ work }) => asksSet(work)) ||
    faults.some((fault) => faultTarget(fault).to === "set") ||
    budgets.some(
      (budget) =>
        (isOn(budget, "replica lag") && scenario.databases === undefined) ||
        ("of" in budget && budget.of === "sets"),
    )
  );
}

/** Splits a service's work into visits. Each query is a round trip to the set, and takes the messages beside it along. All other work stands alone. */
export function splitIntoVisits<T extends Pick<ServiceWork, (typeof SET_VERBS)[number]>>(
  work: readonly T[],
): T[][] {
  const visits: T[][] = [];
  const isMessage = ({ publish }: T) => publish !== undefined;
  for (const step of work) {
    const last = visits.at(-1);
    if (
      last !== undefined &&
      isOfSet(step) &&
      isOfSet(last[0] as T) &&
      (isMessage(step) || last.every(isMessage))
    )
      last.push(step);
    else visits.push([step]);
  }
  return visits;
}

/** The access servers' name as a caller of services. */
export const ACCESS = "access";

/** The services and partners that access servers call, for the scenario's requests or before a built-in step. */
export function callsOfAccess({ requests = {}, chain }: Scenario): string[] {
  const calls = [
    ...Object.values(requests).flatMap(({ does }) => callsOf(does).map(({ to }) => to)),
    ...Object.values(chain.calls ?? {}),
  ];
  return [...new Set(calls.flatMap((call) => (call === undefined ? [] : [serviceOf(call)])))];
}

/** The services and partners that a service calls, for requests, in place of failed calls, or in health checks. */
export function callsOfService(service: ServiceSpec | undefined): string[] {
  if (service === undefined) return [];
  const { needs } = service.health;
  const calls = listsOf(service).flatMap((work) => callsOf(work).map(({ to }) => to));
  return [
    ...new Set([...withFallbacks(calls, service), ...(needs === undefined ? [] : [needs])].map(serviceOf)),
  ];
}

/** For each service or partner, the services that have an entry for it in their `calls`. */
export const callersWithTerms = (services: ServiceSpecs): CallGraph =>
  callersIn(new Map(Object.entries(services).map(([name, { calls }]) => [name, Object.keys(calls)])));

/** The given services and partners, and all that they call, directly or indirectly. */
export const partsMet = (called: Iterable<string>, services: ServiceSpecs = {}): ReadonlySet<string> =>
  traverseCalls(
    called,
    new Map(Object.entries(services).map(([name, service]) => [name, callsOfService(service)])),
  ).met;

/** The kinds of work that requests, steps and queues call directly. */
const firstCalls = ({ requests = {}, chain, queues }: Scenario): string[] =>
  [
    ...Object.values(requests).flatMap(({ does }) => callsOf(does).map(({ to }) => to)),
    ...Object.values(chain.calls ?? {}),
    ...[...queuesByName(queues).values()].map(({ calls }) => calls),
  ].filter((call) => call !== undefined);

/** The services and partners that a service calls for requests and messages, not only in health checks. */
export function callsForRequests(scenario: Scenario, from: string): string[] {
  const calls = callsOfKinds(scenario.services ?? {});
  const kinds = [...traverseCalls(firstCalls(scenario), calls).met].filter(
    (kind) => serviceOf(kind) === from,
  );
  return [...new Set(kinds.flatMap((kind) => [...(calls.get(kind) ?? [])].map(serviceOf)))];
}

/** Services that no request, step, queue or used service calls. */
export function uncalledServices(scenario: Scenario): string[] {
  const { services = {} } = scenario;
  const calls = new Map(
    [...callsOfKinds(services)].map(([kind, called]) => {
      const { needs } = services[serviceOf(kind)]?.health ?? {};
      return [kind, needs === undefined ? called : [...called, needs]];
    }),
  );
  const called = traverseCalls(firstCalls(scenario), calls).met;
  const names = new Set([...called].map(serviceOf));
  return Object.keys(services).filter((name) => !names.has(name));
}

/** The service in a call's name: "cards" for "cards/visa". */
export const serviceOf = ownerOf;

/** The kinds of work and partners that some work calls, directly or through further calls. */
export function kindsCalledBy(work: readonly WorkStep[], services: ServiceSpecs): string[] {
  const called = callsOf(work).map(({ to }) => to);
  return [...traverseCalls(called, callsOfKinds(services)).met];
}

/** The items that some work uses, including the work of the services that it calls. */
export function itemsOfWork(work: readonly WorkStep[], services: ServiceSpecs): string[] {
  const kinds = kindsOfWork(services);
  const called = kindsCalledBy(work, services);
  const items = [work, ...called.map((kind) => kinds.get(kind)?.work ?? [])]
    .flatMap(operationsOf)
    .flatMap(({ operation: { take, keep, read, write } }) => [take, keep, read, write])
    .filter((item) => typeof item === "string");
  return [...new Set(items)];
}

/** Whether calls of one service to another change any data, directly or through further calls. */
export function callsChangeData(
  from: string,
  to: string,
  { services = {}, databases = {} }: Pick<Scenario, "services" | "databases">,
): boolean {
  const kinds = kindsOfWork(services);
  const calls = callsOfKinds(services);
  const called = [...calls].flatMap(([kind, all]) => (serviceOf(kind) === from ? [...all] : []));
  const { met } = traverseCalls(
    called.filter((kind) => serviceOf(kind) === to),
    calls,
  );
  const writes = Object.entries(databases).flatMap(([name, { writes = {} }]) =>
    Object.keys(writes).map((query) => memberId(name, query)),
  );
  if (writes.some((write) => met.has(write))) return true;
  return [...met]
    .flatMap((kind) => operationsOf(kinds.get(kind)?.work ?? []))
    .some(({ operation: { write, take, keep, publish } }) =>
      [write, take, keep, publish].some((change) => change !== undefined),
    );
}

/** Share of a region's users in each of the shards that a service has there. */
export function shardShares(shards: number, largest = 1 / shards): number[] {
  return Array.from({ length: shards }, (_, shard) => (shard === 0 ? largest : (1 - largest) / (shards - 1)));
}

/** The servers with which a service begins; undefined: one for each shard. */
export const firstServers = ({ servers, scaling }: Pick<ServiceSpec, "servers" | "scaling">) =>
  servers ?? scaling?.min;

/** Number of a service's servers in all regions. */
export function serverCount(service: ServiceSpec, scenario: Pick<Scenario, "regions" | "sets">): number {
  const servers = firstServers(service);
  return servers === undefined ? groupCount(service, scenario) : totalOf(servers);
}

/** The most servers that a service has in all regions, at first or by its scaling rule. */
export const mostServers = (service: ServiceSpec, scenario: Pick<Scenario, "regions" | "sets">): number =>
  Math.max(serverCount(service, scenario), totalOf(service.scaling?.max ?? 0));
