import { hasTrait } from "../../result/fault-traits.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { instancesHit, instancesOf } from "../databases/instances.ts";
import { callsWithSource, queryKind } from "../databases/queries.ts";
import { allReplicas } from "../databases/replica-names.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import { idcIds } from "../names.ts";
import type { DatabaseSpec } from "../parts/databases.ts";
import { campusesWithServers } from "../places/service-places.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { serviceOf } from "../services/work.ts";
import { checkVerbs } from "./verbs.ts";

/** Databases need queries, and the replicas that their keys, their callers and their faults rely on. */
export const checkDatabases = (scenario: Scenario): Finding[] => [
  ...Object.entries(scenario.databases ?? {}).flatMap(([name, database]) => [
    ...checkQueries(database, ["databases", name]),
    ...checkReplicas(database, ["databases", name]),
    ...checkPromotion(database, ["databases", name]),
  ]),
  ...checkSources(scenario),
  ...scenario.faults.flatMap((fault, i) => (fault.off ? [] : checkFault(fault, ["faults", i], scenario))),
  ...scenario.budgets.flatMap((budget, i) =>
    isOn(budget, "replica lag") && budget.of !== undefined && budget.sets !== undefined
      ? contradiction(["budgets", i, "sets"], "either of or sets", [], "both")
      : [],
  ),
  ...checkExceptions(scenario),
];

/** A budget on lag can leave out only replicas that exist. */
function checkExceptions(scenario: Scenario): Finding[] {
  return scenario.budgets.flatMap((budget, i) => {
    if (!isOn(budget, "replica lag") || budget.except === undefined) return [];
    const names = allReplicas(scenario).map(({ name }) => name);
    return budget.except.flatMap((name, at) =>
      names.includes(name)
        ? []
        : badReference(["budgets", i, "except", at], name, "name of a replica", names, [
            ["databases"],
            ["sets"],
          ]),
    );
  });
}

function checkQueries({ reads = {}, writes = {} }: DatabaseSpec, at: KeyPath): Finding[] {
  if (Object.keys({ ...reads, ...writes }).length === 0)
    return [contradiction(at, "reads or writes, as in writes: {order: [wait: 10ms]}", [], "no query")];
  return Object.entries({ reads, writes }).flatMap(([kind, queries]) =>
    Object.entries(queries).flatMap(([query, steps]) => {
      const path = [...at, kind, query];
      if (/[./]/.test(query)) return contradiction(path, "a name without . and /", [], `"${query}"`);
      if (kind === "writes" && Object.hasOwn(reads, query))
        return contradiction(path, "a unique name", [], `"${query}", which is a read`);
      return steps.flatMap((step, i) => checkVerbs(step, [...path, i], ["logic", "wait"], {}));
    }),
  );
}

/** The keys of a database that other keys need. */
const NEEDED = {
  replicas: { example: "[{in: DATA_CENTRE, sync: true}]", noun: "a replica" },
  failover: { example: "30s", noun: "a failover" },
};

/** A finding for each of these keys that is set, although the key that it needs is missing. */
function lacking(needed: keyof typeof NEEDED, keys: Record<string, unknown>, at: KeyPath): Finding[] {
  const { example, noun } = NEEDED[needed];
  return Object.keys(keys)
    .filter((key) => keys[key] !== undefined)
    .map((key) =>
      contradiction(
        [...at, key],
        `${needed}, too, as in ${needed}: ${example}`,
        [[...at, needed]],
        `${key} without ${noun}`,
      ),
    );
}

function checkReplicas({ replicas, failover, ackTimeout }: DatabaseSpec, at: KeyPath): Finding[] {
  return replicas.length > 0 ? [] : lacking("replicas", { failover, ackTimeout }, at);
}

function checkPromotion(database: DatabaseSpec, at: KeyPath): Finding[] {
  const { promotion, primaryStartTimeout, failover, replicas } = database;
  if (failover === undefined) return lacking("failover", { promotion, primaryStartTimeout }, at);
  const path = [...at, "promotion"];
  return promotion?.candidates === "sync" && !replicas.some(({ sync }) => sync)
    ? [contradiction([...path, "candidates"], "any, or a replica with sync: true", [[...at, "replicas"]])]
    : [];
}

function checkSources(scenario: Scenario): Finding[] {
  return callsWithSource(scenario).flatMap(({ call, from, path }) => {
    const name = serviceOf(call);
    const wrong = (expected: string, found?: string) =>
      contradiction(
        path,
        expected,
        [
          [...path.slice(0, -1), "call"],
          ["databases", name],
        ],
        found,
      );
    const database = scenario.databases?.[name];
    if (database === undefined)
      return wrong("a call to one of the databases", `\`from\` with a call to ${name}`);
    if (from !== "primary" && queryKind(scenario, call) === "writes")
      return wrong(`primary, because ${call} is a write, which only the primary accepts`);
    return from === "replica" && !database.replicas.some(({ reads }) => reads)
      ? wrong(`primary or nearest, because ${name} has no replica that serves reads`)
      : [];
  });
}

/** Whether a fault takes a number of servers from a campus that has some. */
function namesServersIn(campus: string, fault: Fault, scenario: Scenario): boolean {
  if (!("servers" in fault) || fault.servers === undefined) return false;
  const service = scenario.services?.[fault.service];
  const region = scenario.regions.findIndex(({ id }) => id === fault.region);
  return (
    service !== undefined && region >= 0 && campusesWithServers(scenario, region, service).includes(campus)
  );
}

function checkFault(fault: Fault, at: KeyPath, scenario: Scenario): Finding[] {
  if (!("service" in fault) || !Object.hasOwn(scenario.services ?? {}, fault.service)) return [];
  const database = scenario.databases?.[fault.service];
  const campus = "in" in fault ? fault.in : undefined;
  const uses = [[...at, "service"], ["databases"], ["regions"]];
  const replicas = database?.replicas.length ?? 0;
  if ("replica" in fault && (fault.replica ?? 0) > replicas)
    return [
      contradiction([...at, "replica"], `a replica of a database; ${fault.service} has ${replicas}`, uses),
    ];
  if (database === undefined)
    return campus === undefined || namesServersIn(campus, fault, scenario)
      ? []
      : [
          contradiction(
            [...at, "in"],
            "a database in `service`. To take a whole data centre down, use the fault `loseIdc`. For a service without shards, also set `servers` and `region`, and name a data centre that has some of its servers",
            uses,
            "`in` with a service",
          ),
        ];
  if (hasTrait(fault, "restarts servers"))
    return [
      contradiction(
        [...at, "service"],
        "a service; to restart an instance of a database, use `loseServers` with `in` and `for`",
        uses,
      ),
    ];
  // Unknown campuses are reported by `checkReferences`.
  const campuses = [...new Set(instancesOf(scenario, database).map(({ campus }) => campus))];
  if (instancesHit(scenario, fault).length > 0 || !campuses.every((id) => idcIds(scenario).includes(id)))
    return [];
  const expected = `a place with an instance of ${fault.service}, which runs in ${campuses.join(", ")}`;
  return [contradiction([...at, campus === undefined ? "region" : "in"], expected, uses)];
}

/** Services and partners that have the name of a database, in a file that may be invalid. A call could mean either. */
export function namesOfDatabases(file: unknown): Finding[] {
  const namesIn = (key: string) =>
    Object.keys(isJsonRecord(file) && isJsonRecord(file[key]) ? file[key] : {});
  return ["services", "partners"].flatMap((key) =>
    namesIn(key)
      .filter((name) => namesIn("databases").includes(name))
      .map((name) =>
        contradiction(
          [key, name],
          `another name, or these keys in databases.${name}`,
          [],
          `"${name}", which is a database`,
        ),
      ),
  );
}
