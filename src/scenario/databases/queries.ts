import { segmentsOf } from "../../result/component-id.ts";
import type { ReadSource } from "../parts/services.ts";
import type { Scenario } from "../scenario.ts";
import { callsOf, type Operation, type WorkStep } from "../services/operations.ts";
import { fallbackOf, kindsOfWork, serviceOf } from "../services/work.ts";

/** Whether a call, such as "db/order", is among a database's reads or its writes; undefined if it goes to no database. */
export function queryKind(
  { databases = {} }: Pick<Scenario, "databases">,
  called: string,
): "reads" | "writes" | undefined {
  const [name = "", query = ""] = segmentsOf(called);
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
  const [name = "", ...kind] = segmentsOf(called);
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
