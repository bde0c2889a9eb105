import { memberId } from "../../../result/component-id.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { listText } from "../../../result/text/listed.ts";
import { pathOfWork } from "../../databases/queries.ts";
import { readsByDatabase, useOfReplica } from "../../databases/read-replicas.ts";
import { isActiveFault } from "../../names.ts";
import { queuesByName } from "../../parts/queues.ts";
import { curvesOf } from "../../parts/traffic.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { type Operation, operationsOf } from "../../services/operations.ts";
import { hasCells } from "../../services/shards.ts";
import { callsOfAccess, callsOfService, kindsOfWork, mostServers, serviceOf } from "../../services/work.ts";
import { isWritten, nodeAt, type SourceNode } from "../../text/located.ts";
import type { KindOfNote } from "./kind-of-note.ts";

/**
 * Notes on valid lines that seldom mean what their writer meant, by kind. A budget on lost writes that only luck meets needs no note,
 * because it gets no verdict (`run/left-open/writes.ts`).
 */
export const notesOnTraps = (scenario: Scenario, tree?: SourceNode): KindOfNote[] => [
  onSecondDatabase(scenario, tree),
  onHitWithoutCache(scenario),
  onUnreadReplicas(scenario),
  onLostWorkers(scenario),
  onMissingRamps(scenario),
];

/** The operations of all requests and services, each with the key of its list. */
function keyedOperations(scenario: Scenario): (Operation & { readonly key: string })[] {
  const { requests = {}, services = {} } = scenario;
  const works = [
    ...Object.entries(requests).map(([name, { does }]) => ({ key: `requests.${name}.does`, work: does })),
    ...Array.from(kindsOfWork(services), ([kind, { work }]) => ({
      key: pathOfWork(scenario, kind).join("."),
      work,
    })),
  ];
  return works.flatMap(({ key, work }) => operationsOf(work).map(({ operation }) => ({ ...operation, key })));
}

/** A file with cells, or with keys of the sets' storage, has both kinds of database on purpose. */
function onSecondDatabase(scenario: Scenario, tree: SourceNode | undefined): string[] {
  const { databases = {}, sets, regions } = scenario;
  const names = Object.keys(databases);
  if (names.length === 0 || hasCells(scenario) || sets.count > regions.length) return [];
  if (isWritten(nodeAt(tree, ["sets", "storage"]))) return [];
  return keyedOperations(scenario).flatMap((operation) =>
    (["write", "read"] as const).flatMap((verb) => {
      if (typeof operation[verb] !== "number") return [];
      const [query] = Object.entries(databases).flatMap(([name, database]) =>
        Object.keys(database[`${verb}s`] ?? {}).map((query) => memberId(name, query)),
      );
      const remedy =
        query === undefined
          ? `Add a query to databases.${names[0]}.${verb}s, and call it instead`
          : `For each ${verb} of ${serviceOf(query)}, write {call: ${query}} instead`;
      return `${operation.key}: {${verb}: ${operation[verb]}} goes to a second, built-in database (sets.storage), not to ${listText(names, 4, "or")}. ${remedy}`;
    }),
  );
}

/** The `hit` of a read is a share of the hits of `sets.cache`. */
const onHitWithoutCache = (scenario: Scenario): string[] =>
  scenario.sets.cache.hit > 0
    ? []
    : keyedOperations(scenario).flatMap(({ key, read, hit = 0 }) =>
        read !== undefined && hit > 0
          ? `${key}: hit has no effect, because there is no cache. For a cache with this hit rate, set sets.cache.hit=100%`
          : [],
      );

/** A replica beside its primary is mostly a standby. One that has a lag, or stands among other users, is meant to be read. */
function onUnreadReplicas(scenario: Scenario): string[] {
  return [...readsByDatabase(scenario)].flatMap(([name, reads]) => {
    if (reads.some(({ from }) => from !== undefined)) return [];
    const notes = (scenario.databases?.[name]?.replicas ?? []).flatMap((replica, i) => {
      const { source } = useOfReplica(scenario, name, i, reads);
      return replica.reads && (replica.lag > 0 || source === "nearest")
        ? `databases.${name}.replicas.${i}: the replica in ${replica.in} gets no reads, because calls go to the primary by default. To read from it, write {call: ${reads[0]?.call}, from: ${source}}. If it is only a standby, set databases.${name}.replicas.${i}.reads=false`
        : [];
    });
    return notes.slice(0, 1);
  });
}

/** Consumers are a part of their queue, so they outlive a service that only stands for their work. */
function onLostWorkers(scenario: Scenario): string[] {
  const { faults, services = {}, queues } = scenario;
  const isCalled = (name: string) =>
    [...callsOfAccess(scenario), ...Object.values(services).flatMap(callsOfService)].includes(name);
  return faults.flatMap((fault, place) => {
    const worker = wholeServiceLost(fault, scenario);
    if (worker === undefined || isCalled(worker)) return [];
    return [...queuesByName(queues)].flatMap(([name, { calls = "" }]) =>
      serviceOf(calls) === worker
        ? `faults.${place}: the consumers of ${name} keep calling ${worker} while it is down, so messages fail instead of waiting. If ${worker} is the consumer, write {kind: stopConsumers, queue: ${name}} with the same times instead`
        : [],
    );
  });
}

/** The service of which a fault takes all servers; undefined for any other fault, and for a database. */
function wholeServiceLost(fault: Fault, scenario: Scenario): string | undefined {
  if (!hasTrait(fault, "stops servers") || !isActiveFault(fault)) return undefined;
  const service = scenario.services?.[fault.service];
  if (service === undefined || service.is === "database") return undefined;
  if ((fault.shards ?? fault.shard ?? fault.cell ?? fault.region ?? fault.in) !== undefined) return undefined;
  return fault.servers === undefined || fault.servers >= mostServers(service, scenario)
    ? fault.service
    : undefined;
}

/** A round has no rate before its first frame. */
const onMissingRamps = ({ traffic }: Scenario): string[] =>
  curvesOf(traffic).flatMap(([name, { rounds }]) =>
    rounds.flatMap(({ frames: [first] }, i) =>
      first !== undefined && first.after > 0 && first.rate > 0
        ? `traffic.${name}.rounds.${i}.frames: the rate jumps from 0/s at the first frame. For a ramp, begin with {after: 0s, rate: 0/s}`
        : [],
    ),
  );
