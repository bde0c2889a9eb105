import { sum } from "d3-array";
import { withWrittenServices } from "../../result/service-key.ts";
import { queryKind } from "../databases/queries.ts";
import { type CallGraph, traverseCalls } from "../flow/call-graph.ts";
import { callsOf } from "../flow/operations.ts";
import { quoted } from "../located.ts";
import { idcIds } from "../names.ts";
import type { ServiceWork } from "../parts/services.ts";
import { namedCampuses, namedServers } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import {
  callsOfKinds,
  callsOfService,
  fallbackOf,
  kindsOfWork,
  SET_VERBS,
  type ServiceSpec,
  type ServiceSpecs,
  serverCount,
  serviceOf,
} from "../services/work.ts";
import { count } from "../units/unit.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "./finding.ts";
import { checkOverload } from "./limits.ts";
import { checkVerbs } from "./verbs.ts";

const VERBS = ["logic", "wait", "call", "all", "part", ...SET_VERBS];
/** Keys that belong to some verbs. */
const WITH = {
  times: ["call", "publish"],
  from: ["call"],
  share: ["part"],
  does: ["part"],
  hit: ["read", "call"],
};

/** Maximum number of calls for a request. With more, simulating each request would take minutes. */
const CALLS_OF_REQUEST_MAX = 100_000;
/** Maximum number of servers of a service. */
export const SERVERS_MAX = 100_000;
/** Maximum number of cached answers in the memory of all servers of a service. Each takes a byte. */
const ENTRIES_MAX = 1e8;

/** Services must have valid work and calls, and their work must end. */
export function checkServices(scenario: Scenario): Finding[] {
  const { services = {} } = withWrittenServices(scenario);
  const findings = Object.entries(services).flatMap(([name, service]) => [
    ...works(service).flatMap(({ kind, work }) =>
      work.flatMap((step, i) => [
        ...checkWork(step, ["services", name, "does", ...kind, i]),
        ...checkStock(step, ["services", name, "does", ...kind, i], scenario),
        ...checkHit(service, step, ["services", name, "does", ...kind, i], scenario),
      ]),
    ),
    ...checkCalls(name, service),
    ...checkCaches(name, service, scenario),
    ...checkServersOf(name, service, scenario),
    ...checkShards(name, service),
    ...checkScaling(name, service, scenario),
    ...(service.overload === undefined
      ? []
      : checkOverload(service.overload, ["services", name, "overload"])),
  ]);
  return [...findings, ...checkEnd(services)];
}

/** The hit rate of a call needs a cache, and a call that a cache can answer. */
function checkHit(
  service: ServiceSpec,
  { call, hit, does = [] }: ServiceWork,
  path: KeyPath,
  scenario: Scenario,
): Finding[] {
  if (hit && queryKind(scenario, call ?? "") === "writes")
    return [contradiction([...path, "hit"], `0%, because ${call} is a write, which no cache answers`)];
  const inside = does.flatMap((step, i) =>
    checkHit(service, step as ServiceWork, [...path, "does", i], scenario),
  );
  if (call === undefined || hit === undefined || service.calls[serviceOf(call)]?.cache !== undefined)
    return inside;
  return [contradiction([...path, "hit"], `calls.${serviceOf(call)}.cache, too`)];
}

/** `take` needs an item with a stock. */
function checkStock({ take }: ServiceWork, path: KeyPath, { items = {} }: Scenario): Finding[] {
  return take === undefined || items[take]?.stock !== undefined
    ? []
    : [contradiction([...path, "take"], "an item with a stock", [["items", take]])];
}

/** Caches in the memory of servers must fit into that of the simulation. */
function checkCaches(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const servers = Math.max(serverCount(service, scenario), service.scaling?.max ?? 0);
  return Object.entries(service.calls).flatMap(([to, terms]) =>
    terms?.cache?.location === "server" && terms.cache.entries * servers > ENTRIES_MAX
      ? [
          contradiction(
            ["services", name, "calls", to, "cache", "entries"],
            `at most ${count.print(Math.floor(ENTRIES_MAX / servers))}: with location: server, each of ${servers} servers has its own`,
            [["services", name, "servers"]],
          ),
        ]
      : [],
  );
}

/** The work of a service, by kind if it has several. */
function works({ does }: ServiceSpec): { kind: readonly string[]; work: readonly ServiceWork[] }[] {
  if (Array.isArray(does)) return [{ kind: [], work: does }];
  return Object.entries(does).map(([kind, work]) => ({ kind: [kind], work }));
}

function checkWork(work: ServiceWork, path: KeyPath): Finding[] {
  const wrong = checkVerbs(work, path, VERBS, WITH);
  if (wrong.length > 0) return wrong;
  const split = (work.all ?? []).findIndex(({ times = 1 }) => !Number.isInteger(times));
  if (split >= 0)
    return [contradiction([...path, "all", split, "times"], "a whole number of parallel calls")];
  if (work.part === undefined) return [];
  if (work.does === undefined)
    return [contradiction(path, "does: [...], the work of the part", [], "a part without does")];
  return work.does.flatMap((step, i) => checkWork(step as ServiceWork, [...path, "does", i]));
}

/** `calls` may only name services that are really called. Other entries would have no effect. */
function checkCalls(name: string, service: ServiceSpec): Finding[] {
  const called = callsOfService(service);
  return Object.entries(service.calls).flatMap(([to, terms]): Finding[] => {
    const path = ["services", name, "calls", to];
    if (terms === undefined) return [];
    if (!called.includes(to)) {
      const uses = [["services", name, "does"]];
      const { complaint, ...finding } = badReference(
        path,
        to,
        `name of a service that ${name} calls`,
        called,
        uses,
      );
      return [{ ...finding, complaint: { ...complaint, found: quoted(to) } }];
    }
    const fallback = fallbackOf(terms);
    if (fallback !== undefined && fallbackOf(service.calls[serviceOf(fallback)]) !== undefined)
      return [
        contradiction([...path, "whenFailed"], `a call without a fallback of its own, unlike ${fallback}`),
      ];
    const { pool, poolMin, whenFull } = terms;
    if (pool !== undefined && whenFull === undefined)
      return [
        contradiction(
          path,
          "whenFull, too: wait, as in most pools, or fail, which protects the caller's threads",
          [],
          "only a pool",
        ),
      ];
    if (pool === undefined && whenFull !== undefined)
      return [contradiction([...path, "whenFull"], "pool, too")];
    if (pool === undefined && poolMin !== undefined)
      return [contradiction([...path, "poolMin"], "pool, too")];
    if (pool !== undefined && poolMin !== undefined && poolMin > pool)
      return [contradiction([...path, "poolMin"], "at most pool", [[...path, "pool"]])];
    return [];
  });
}

/** `largest` needs several shards. */
const checkShards = (name: string, { shards, largest }: ServiceSpec): Finding[] =>
  (shards === 1 || shards === "sets") && largest !== undefined
    ? [contradiction(["services", name, "largest"], "shards above 1")]
    : [];

/** Every shard needs a server in every region that runs the service. */
function checkServersOf(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const { servers } = service;
  // `checkCells` counts the servers of cells.
  const shards = service.shards === "sets" ? 0 : service.shards;
  const { regions } = scenario;
  const path = ["services", name, "servers"];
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
      badReference([...path, id], id, "id of a region or a campus", places, [["regions"]]),
    );
  const named = namedServers(scenario, service) ?? [];
  if (sum(named) === 0) return [contradiction(path, "servers in a region or a campus", uses, "none")];
  if (sum(named) > SERVERS_MAX) return [contradiction(path, `at most ${SERVERS_MAX} servers`)];
  return ids.flatMap((id, region) => {
    const here = named[region] ?? 0;
    if (Object.hasOwn(servers, id) && namedCampuses(scenario, region, service).length > 0)
      return [contradiction([...path, id], `servers either for ${id} or for its campuses`, uses, "both")];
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
    return [contradiction([...path, "target"], "at most 100%, or request, too")];
  if (scaling.by === "threads" && threads === "none")
    return [contradiction([...path, "by"], "a limit for threads, or by: cores", uses("threads"))];
  const hosts = (namedServers({ regions }, service)?.filter((servers) => servers > 0) ?? regions).length;
  if (scaling.min < hosts)
    return [contradiction([...path, "min"], `at least ${hosts}: one in each region`, [["regions"]])];
  if (scaling.max > SERVERS_MAX) return [contradiction([...path, "max"], `at most ${SERVERS_MAX} servers`)];
  return scaling.max >= scaling.min
    ? []
    : [contradiction([...path, "max"], "at least min", [[...path, "min"]])];
}

/** Work must not call itself, directly or indirectly, and must not cause too many calls to simulate. */
function checkEnd(services: ServiceSpecs): Finding[] {
  const kinds = kindsOfWork(services);
  const calls = callsOfKinds(services);
  const totals = new Map<string, number>();
  for (const kind of traverseCalls(kinds.keys(), calls).calledFirst) {
    // A call to a kind that is not counted yet closes a cycle, so its number of calls is infinite.
    const callsBehind = (to: string) => (kinds.has(to) ? (totals.get(to) ?? Number.POSITIVE_INFINITY) : 0);
    totals.set(
      kind,
      sum(callsOf(kinds.get(kind)?.work ?? []), ({ to, times }) => {
        const fallback = fallbackOf(services[serviceOf(kind)]?.calls[serviceOf(to)]);
        return times * (1 + callsBehind(to) + (fallback === undefined ? 0 : 1 + callsBehind(fallback)));
      }),
    );
  }
  return [...kinds.keys()].flatMap((self): Finding[] => {
    if ((totals.get(self) ?? 0) <= CALLS_OF_REQUEST_MAX) return [];
    const [name = "", ...kind] = self.split("/");
    const path = ["services", name, "does", ...kind];
    const cycle = shortestCycle(self, calls);
    return [
      cycle !== undefined
        ? contradiction(path, `calls without a cycle, but there is ${[self, ...cycle].join(" > ")}`)
        : contradiction(
            path,
            `at most ${CALLS_OF_REQUEST_MAX} calls for a request, including indirect calls`,
          ),
    ];
  });
}

/** The shortest chain of calls from a kind of work back to itself; undefined if there is none. */
function shortestCycle(self: string, calls: CallGraph): string[] | undefined {
  const paths = new Map<string, string[]>([[self, []]]);
  // The loop also visits the entries that it adds.
  for (const [from, path] of paths)
    for (const to of calls.get(from) ?? []) {
      if (to === self) return [...path, to];
      if (!paths.has(to)) paths.set(to, [...path, to]);
    }
  return undefined;
}
