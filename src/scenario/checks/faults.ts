import { hasTrait } from "../../result/fault-traits.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import { homesOfSets, idcIds, setNames } from "../names.ts";
import { neededOf } from "../parts/faults.ts";
import { mostConsumers, queuesByName } from "../parts/queues.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { customNamesIn } from "../schema/custom-names.ts";
import { choiceText } from "../schema/leaf.ts";
import { ACCESS, callsOfAccess, callsOfService, listsOf } from "../services/work.ts";

/** Faults must affect existing parts, at a time within the run. */
export function checkFaults(scenario: Scenario): Finding[] {
  return scenario.faults.flatMap((fault, i) => {
    const path = ["faults", i];
    const time = checkTime(fault, path, scenario);
    if (fault.off === true) return time;
    return [
      ...time,
      ...checkNeeds(fault, path),
      ...checkUpdate(fault, path),
      ...checkLock(fault, path, scenario),
      ...checkBroker(fault, path, scenario),
      ...checkConsumers(fault, path, scenario),
      ...checkCallCache(fault, path, scenario),
      ...checkPart(fault, path, scenario),
      ...checkCalls(fault, path, scenario),
      ...checkCampuses(fault, path, scenario),
      ...checkSides(fault, path, scenario),
    ];
  });
}

function checkTime(fault: Fault, path: KeyPath, { run }: Scenario): Finding[] {
  if (fault.at >= 0 && fault.at < run.to) return [];
  return [contradiction([...path, "at"], "a time between run.from and run.to", [["run"]])];
}

/** Some kinds of faults need at least one of several optional keys. */
function checkNeeds(fault: Fault, path: KeyPath): Finding[] {
  const needed = neededOf(fault);
  const members = fault as Readonly<Record<string, unknown>>;
  if (needed.length === 0 || needed.some((key) => members[key] !== undefined)) return [];
  return [contradiction(path, choiceText(needed), [], "none")];
}

/** A rolling update has no batches, and lasts as long as its servers need to start. */
function checkUpdate(fault: Fault, path: KeyPath): Finding[] {
  if (fault.kind !== "restartServers") return [];
  if (fault.batches === undefined) {
    if (fault.for !== undefined) return [contradiction([...path, "for"], "`batches` to be set, too")];
    const isStuck = fault.maxSurge === 0 && fault.maxUnavailable === 0;
    return isStuck ? [contradiction([...path, "maxUnavailable"], "at least 1", [[...path, "maxSurge"]])] : [];
  }
  return (["maxSurge", "maxUnavailable"] as const).flatMap((key) =>
    fault[key] === undefined
      ? []
      : [contradiction([...path, key], "either this key or `batches`", [[...path, "batches"]])],
  );
}

/** A locked table belongs to a kind of the service's work. */
function checkLock(fault: Fault, path: KeyPath, { services = {} }: Scenario): Finding[] {
  if (fault.kind !== "lockTable" || fault.work === undefined) return [];
  const { service, work } = fault;
  const { does } = services[service] ?? { does: [] };
  const kinds = Array.isArray(does) ? [] : Object.keys(does);
  const uses: KeyPath = ["services", service, "does"];
  if (services[service] === undefined || kinds.includes(work)) return [];
  return kinds.length === 0
    ? [
        contradiction([...path, "work"], `no \`work\` key, because ${service} has only one kind of work`, [
          uses,
        ]),
      ]
    : [badReference([...path, "work"], work, `kind of work of ${service}`, kinds, [uses])];
}

function checkBroker(fault: Fault, path: KeyPath, { queues }: Scenario): Finding[] {
  if (fault.kind !== "loseBroker") return [];
  const { count } = (queuesByName(queues).get(fault.queue) ?? queues.wallet).brokers;
  if (fault.broker < count) return [];
  const uses: KeyPath = ["queues", fault.queue, "brokers", "count"];
  return [contradiction([...path, "broker"], `a broker of the queue, 0 to ${count - 1}`, [uses])];
}

function checkConsumers(fault: Fault, path: KeyPath, { queues, actions }: Scenario): Finding[] {
  if (fault.kind !== "stopConsumers") return [];
  if (fault.frozen === true && fault.slower !== undefined)
    return [
      contradiction([...path, "slower"], "no `slower` key, because frozen consumers do no work", [
        [...path, "frozen"],
      ]),
    ];
  const spec = queuesByName(queues).get(fault.queue);
  const uses: KeyPath = ["queues", fault.queue, "consumers"];
  if (spec === undefined || actions.some(({ set }) => set === uses.join("."))) return [];
  const all = mostConsumers(spec);
  if ((fault.consumers ?? 0) <= all) return [];
  return [
    contradiction([...path, "consumers"], `at most ${all}, the number of the queue's consumers`, [uses]),
  ];
}

function checkCallCache(fault: Fault, path: KeyPath, { services = {} }: Scenario): Finding[] {
  if (!hasTrait(fault, "stops callCache")) return [];
  const { service } = fault;
  const calls = services[service]?.calls ?? {};
  if (Object.values(calls).some((terms) => terms?.cache !== undefined)) return [];
  const caller = Object.keys(services).find((name) => services[name]?.calls?.[service]?.cache !== undefined);
  const expected = `a service with a cache${caller === undefined ? "" : `, such as ${caller}, which caches the responses of ${service}`}`;
  return [contradiction([...path, "service"], expected, [["services", service, "calls"]])];
}

/** A fault on a part of a service's work can only slow it down. Other failures affect the whole service. */
function checkPart(fault: Fault, path: KeyPath, scenario: Scenario): Finding[] {
  if (fault.kind !== "grayService" || fault.part === undefined) return [];
  const { service, part } = fault;
  if (scenario.services?.[service] === undefined) return [];
  const prefix = `${service}.does.`;
  const parts = customNamesIn(scenario)
    .ofServices.filter((name) => name.startsWith(prefix))
    .map((name) => name.slice(prefix.length));
  if (!parts.includes(part))
    return [
      badReference([...path, "part"], part, `name of a feature (\`part\`) of ${service}`, parts, [
        ["services", service, "does"],
      ]),
    ];
  const steps = listsOf(scenario.services[service])
    .flat()
    .flatMap((work) => (work.part === part ? (work.does ?? []) : []));
  if (steps.every(({ logic, wait }) => logic === undefined && wait === undefined))
    return [
      contradiction(
        [...path, "part"],
        "a feature with `logic` or `wait`, because this fault does not slow the services that it calls",
        [["services", service, "does"]],
      ),
    ];
  const other = (["delay", "failures", "silent"] as const).find((key) => fault[key] !== undefined);
  if (other === undefined) return [];
  return [contradiction([...path, other], "only `slower` in a fault with `part`", [], other)];
}

/** Calls can only be degraded between a service and the services that it calls. */
function checkCalls(fault: Fault, path: KeyPath, scenario: Scenario): Finding[] {
  if (!hasTrait(fault, "degrades calls")) return [];
  const { services = {}, partners = {} } = scenario;
  const { from, to } = fault;
  const isAccess = services[from] === undefined && from === ACCESS;
  const called = isAccess ? callsOfAccess(scenario) : callsOfService(services[from]);
  // Unknown names are reported by `checkReferences`.
  const isKnown = (isAccess || from in services) && (to in services || to in partners);
  if (!isKnown || called.includes(to)) return [];
  const expected =
    called.length === 0
      ? `a service that ${from} calls, but it calls none`
      : `a service or external service that ${from} calls: ${called.join(", ")}`;
  const uses = isAccess ? [["requests"], ["chain", "calls"]] : [["services", from, "does"]];
  return [contradiction([...path, "to"], expected, uses)];
}

/** Campuses can only be cut off from campuses of the same region. Other regions are connected by lines. */
function checkCampuses(fault: Fault, path: KeyPath, { regions }: Scenario): Finding[] {
  if (fault.kind !== "cutCampuses") return [];
  const [a, b] = fault.between.map((id) => regions.findIndex(({ campuses }) => campuses.includes(id)));
  if (a === b || a === -1 || b === -1) return [];
  return [contradiction([...path, "between"], "two different data centres of one region", [["regions"]])];
}

/** A partition of named replicas must not overlap another partition of their set, because a replica group has at most two sides. */
function checkSides(fault: Fault, path: KeyPath, scenario: Scenario): Finding[] {
  const sets = partitionedSets(fault, scenario);
  if (sets.length === 0) return [];
  const clash = scenario.faults
    .slice(0, Number(path[1]))
    .findIndex(
      (other) =>
        [fault, other].some((one) => hasTrait(one, "partitions replica")) &&
        other.off !== true &&
        overlap(other, fault) &&
        shareSet(partitionedSets(other, scenario), sets),
    );
  if (clash < 0) return [];
  return [contradiction([...path, "at"], "a time without another partition of the set", [["faults", clash]])];
}

/**
 * The sets whose copies a fault separates. Separated regions affect all sets if copies are in several regions, separated campuses
 * the sets in one of them.
 */
function partitionedSets(fault: Fault, scenario: Scenario): "all" | readonly string[] {
  const { sets } = scenario;
  if (hasTrait(fault, "partitions replica")) return fault.sets;
  if (hasTrait(fault, "partitions region")) return sets.storage.regions !== undefined ? "all" : [];
  if (!hasTrait(fault, "partitions dataCentre")) return [];
  const campuses = idcIds(scenario);
  const homes = homesOfSets(scenario);
  return setNames(scenario).filter((_, i) => fault.between.includes(campuses[homes[i] as number] as string));
}

function overlap(a: Fault, b: Fault): boolean {
  const end = (fault: Fault) => (fault.for === undefined ? Number.POSITIVE_INFINITY : fault.at + fault.for);
  return a.at < end(b) && b.at < end(a);
}

function shareSet(a: "all" | readonly string[], b: "all" | readonly string[]): boolean {
  if (a.length === 0 || b.length === 0) return false;
  return a === "all" || b === "all" || a.some((set) => b.includes(set));
}
