import { sum } from "d3-array";
import { segmentsOf } from "../../result/component-id.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import { queryKind } from "../databases/queries.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import type { ServiceWork } from "../parts/services.ts";
import { KEYS_OF_POOL } from "../parts/services.ts";
import { campusesOfCache, regionOfCampus } from "../places/locations.ts";
import { namedServers } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { type CallGraph, traverseCalls } from "../services/call-graph.ts";
import { callsOf } from "../services/operations.ts";
import {
  callsOfKinds,
  callsOfService,
  fallbackOf,
  kindsOfWork,
  mostServers,
  SET_VERBS,
  type ServiceSpec,
  type ServiceSpecs,
  serviceOf,
} from "../services/work.ts";
import { quoted } from "../text/located.ts";
import { count } from "../units/unit.ts";
import { checkOverload } from "./limits.ts";
import { checkSizes } from "./service-sizes.ts";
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
    ...checkCachePlaces(name, service, scenario),
    ...checkSizes(name, service, scenario),
    ...checkShards(name, service),
    ...checkHealth(name, service),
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
    return [contradiction([...path, "hit"], `0%, because ${call} is a write, which a cache cannot serve`)];
  const inside = does.flatMap((step, i) =>
    checkHit(service, step as ServiceWork, [...path, "does", i], scenario),
  );
  if (call === undefined || hit === undefined || service.calls[serviceOf(call)]?.cache !== undefined)
    return inside;
  return [contradiction([...path, "hit"], `\`calls.${serviceOf(call)}.cache\` to be set, too`)];
}

/** `take` needs an item with a stock. */
function checkStock({ take }: ServiceWork, path: KeyPath, { items = {} }: Scenario): Finding[] {
  return take === undefined || items[take]?.stock !== undefined
    ? []
    : [contradiction([...path, "take"], "an item with a stock", [["items", take]])];
}

/** Caches in the memory of servers must fit into that of the simulation. */
function checkCaches(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const servers = mostServers(service, scenario);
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

/** Each region with servers of a service has a cache of its own, so a cache with a place needs one campus in each. */
function checkCachePlaces(name: string, service: ServiceSpec, scenario: Scenario): Finding[] {
  const hosts = scenario.regions.filter((_, region) => namedServers(scenario, service)?.[region] !== 0);
  return Object.entries(service.calls).flatMap(([to, { cache } = {}]) => {
    const path = ["services", name, "calls", to, "cache"];
    const campuses = campusesOfCache(cache);
    // `checkReferences` reports unknown campuses.
    if (campuses.length === 0 || campuses.some((campus) => regionOfCampus(scenario, campus) < 0)) return [];
    if (cache?.location === "server")
      return contradiction(
        [...path, "in"],
        "`location: apart`, because a cache in the servers' memory runs wherever they do",
        [[...path, "location"]],
      );
    const isOneEach =
      campuses.length === hosts.length &&
      hosts.every((host) => host.campuses.some((campus) => campuses.includes(campus)));
    const expected = `one data centre in each region with servers of ${name} (${hosts.map(({ id }) => id).join(", ")}), because each has a cache of its own`;
    return isOneEach
      ? []
      : contradiction([...path, "in"], expected, [["regions"], ["services", name, "servers"]]);
  });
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
    return [contradiction(path, "`does: [...]`, the work of the feature", [], "a `part` without `does`")];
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
          "`whenFull` to be set, too: `wait`, as in most pools, or `fail`, which protects the caller's threads",
          [],
          "only a pool",
        ),
      ];
    const keyOfPool = KEYS_OF_POOL.find((key) => terms[key] !== undefined);
    if (pool === undefined && keyOfPool !== undefined)
      return [contradiction([...path, keyOfPool], "`pool` to be set, too")];
    if (pool !== undefined && poolMin !== undefined && poolMin > pool)
      return [contradiction([...path, "poolMin"], "at most pool", [[...path, "pool"]])];
    return [];
  });
}

/** A check that only connects cannot make a server call anything. */
const checkHealth = (name: string, { health }: ServiceSpec): Finding[] =>
  health.answeredBy === "tcp" && health.needs !== undefined
    ? [
        contradiction(
          ["services", name, "health", "needs"],
          "another `answeredBy` than tcp, whose checks only connect",
        ),
      ]
    : [];

/** `largest` needs several shards. */
const checkShards = (name: string, { shards, largest }: ServiceSpec): Finding[] =>
  (shards === 1 || shards === "sets") && largest !== undefined
    ? [contradiction(["services", name, "largest"], "shards above 1")]
    : [];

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
    const path = workPath(self);
    const cycle = shortestCycle(self, calls);
    return [
      cycle !== undefined
        ? contradiction(
            path,
            `calls without a cycle, but there is ${[self, ...cycle].join(" > ")}`,
            cycle.map(workPath),
          )
        : contradiction(
            path,
            `at most ${CALLS_OF_REQUEST_MAX} calls for a request, including indirect calls`,
            [["services"]],
          ),
    ];
  });
}

/** The path of a kind of work, such as "api/buy". */
function workPath(work: string): KeyPath {
  const [name = "", ...kind] = segmentsOf(work);
  return ["services", name, "does", ...kind];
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
