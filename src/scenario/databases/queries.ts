import { callsOf, type Operation, operationsOf, singleCalls, type WorkStep } from "../flow/operations.ts";
import { queuesByName } from "../parts/queues.ts";
import type { ReadSource } from "../parts/services.ts";
import type { Scenario } from "../scenario.ts";
import { fallbackOf, kindsOfWork, serviceOf } from "../services/work.ts";

/** Whether a call, such as "db/order", is among a database's reads or its writes; undefined if it goes to no database. */
export function queryKind(
  { databases = {} }: Pick<Scenario, "databases">,
  called: string,
): "reads" | "writes" | undefined {
  const [name = "", query = ""] = called.split("/");
  if (!Object.hasOwn(databases, name)) return undefined;
  return Object.hasOwn(databases[name]?.writes ?? {}, query) ? "writes" : "reads";
}

/** The share of a service's calls that its cache answers. It answers no write to a database. @param hit that of the call, if it has its own */
export function cachedShare(scenario: Scenario, caller: string, called: string, hit?: number): number {
  const cache = scenario.services?.[caller]?.calls[serviceOf(called)]?.cache;
  return cache === undefined || queryKind(scenario, called) === "writes" ? 0 : (hit ?? cache.hit);
}

/** Where a file has the work of a call: services.web.does.buy for "web/buy", databases.db.writes.order for "db/order". */
export function pathOfWork(scenario: Scenario, called: string): string[] {
  const [name = "", ...kind] = called.split("/");
  const queries = queryKind(scenario, called);
  return [queries === undefined ? "services" : "databases", name, queries ?? "does", ...kind];
}

/** All calls that have the key `from`, with their paths. */
export function callsWithSource(scenario: Scenario) {
  const below = (
    steps: readonly WorkStep[],
    above: readonly (string | number)[],
  ): { step: Operation; call: string; from: ReadSource; path: (string | number)[] }[] =>
    steps.flatMap((step, i) => {
      const { call, from, does = [], all = [] } = step;
      return [
        ...(call === undefined || from === undefined
          ? []
          : [{ step, call, from, path: [...above, i, "from"] }]),
        ...below(does, [...above, i, "does"]),
        ...below(all, [...above, i, "all"]),
      ];
    });
  return [...kindsOfWork(scenario.services ?? {})].flatMap(([kind, { work }]) =>
    below(work, pathOfWork(scenario, kind)),
  );
}

/** The sources of a service's calls to a database. Fallbacks and health checks use the primary. */
export function sourcesOfCalls(
  { services = {} }: Scenario,
  caller: string,
  database: string,
): Set<ReadSource> {
  const service = services[caller];
  if (service === undefined) return new Set(["primary"]);
  const others = [service.health.needs, ...Object.values(service.calls).map(fallbackOf)];
  const work = [...Object.values(service.does).flat(), ...others.map((call) => ({ call }))];
  return new Set(
    callsOf(work).flatMap(({ to, from = "primary" }) => (serviceOf(to) === database ? from : [])),
  );
}

/**
 * The steps that can read a database after their user has written to it, in the same request or in one that leads to it.
 * Only these can be stale, because a file does not say which users share a row.
 */
export function readsAfterWrites(scenario: Scenario, database: string): Set<Operation> {
  const { requests = {}, services = {} } = scenario;
  const [kinds, queues] = [kindsOfWork(services), queuesByName(scenario.queues)];
  const found = new Set<Operation>();
  /** Whether the user may have written after some work, by that work and by whether the user had before. */
  const outcomes = new Map<string, boolean>();
  const follow = (kind: string, work: readonly WorkStep[], hadWritten: boolean): boolean => {
    const key = `${kind} ${hadWritten}`;
    if (outcomes.has(key)) return outcomes.get(key) === true;
    outcomes.set(key, hadWritten);
    let hasWritten = hadWritten;
    for (const step of operationsOf(work).flatMap(({ operation }) => singleCalls(operation))) {
      const called = step.call ?? queues.get(step.publish ?? "")?.calls ?? "";
      if (serviceOf(called) !== database)
        hasWritten = follow(called, kinds.get(called)?.work ?? [], hasWritten);
      else if (queryKind(scenario, called) === "writes") hasWritten = true;
      else if (hasWritten) found.add(step);
    }
    outcomes.set(key, hasWritten);
    return hasWritten;
  };
  const writes = (request: string, hadWritten: boolean) =>
    follow(`/${request}`, requests[request]?.does ?? [], hadWritten);
  const afterWrite = new Set(Object.keys(requests).filter((request) => writes(request, false)));
  // The loop also visits the requests that it adds.
  for (const earlier of afterWrite)
    for (const { request } of requests[earlier]?.then ?? [])
      if (writes(request, true)) afterWrite.add(request);
  return found;
}
