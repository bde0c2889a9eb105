import { hasTrait, type WithTrait } from "../../../result/fault-traits.ts";
import { instancesHit, replaySlowdown } from "../../databases/instances.ts";
import { queryKind } from "../../databases/queries.ts";
import {
  accessToDatabase,
  accessToItem,
  type DataAccess,
  readsAfterWrites,
} from "../../databases/rereads.ts";
import type { Fault } from "../../scenario.ts";
import { singleCalls } from "../../services/operations.ts";
import { serviceOf } from "../../services/work.ts";
import { type Gap, gapUnless } from "./gaps.ts";
import type { PartsInUse } from "./parts-in-use.ts";

type DatabaseGap = (name: string, use: PartsInUse) => Gap | undefined;

export const withoutWritesTo: DatabaseGap = (name, { scenario, kinds }) =>
  gapUnless(
    [...kinds].some((kind) => serviceOf(kind) === name && queryKind(scenario, kind) === "writes"),
    `nothing writes to ${name}`,
    `a call to one of \`databases.${name}.writes\``,
  );

const replicasOf = (name: string, { scenario }: PartsInUse) => scenario.databases?.[name]?.replicas ?? [];

export const withoutReplicasOf: DatabaseGap = (name, use) =>
  withoutWritesTo(name, use) ??
  gapUnless(
    replicasOf(name, use).length > 0,
    `${name} has only its primary`,
    `\`databases.${name}.replicas\``,
  );

/** @param steps the requests whose reads count; by default all requests and consumers */
const rereadsInUse = (
  { scenario, firstRequests }: PartsInUse,
  access: DataAccess,
  steps?: readonly string[],
) =>
  readsAfterWrites(scenario, access, firstRequests).filter(
    ({ request = "" }) => steps?.includes(request) ?? true,
  );

/** Reading from the primary is a design that the run tests, so any source will do. */
export const withoutRereadsOf = (name: string, use: PartsInUse, steps?: readonly string[]): Gap | undefined =>
  withoutReplicasOf(name, use) ??
  gapUnless(
    rereadsInUse(use, accessToDatabase(use.scenario, name), steps).length > 0,
    `no user reads ${name}${steps ? ` in ${steps.join(" or ")} requests` : ""} after writing to it, and only such reads count as stale`,
    "a request that reads, in the `then` of a request that writes",
  );

/** Stale reads are counted from a write's commit. A user misses a write that waits in a queue before that, even at the primary. */
export function withQueuedWrites(use: PartsInUse, only?: string, steps?: readonly string[]): Gap | undefined {
  const { databases = {}, items = {} } = use.scenario;
  const ofDatabase = (name: string) => ({ name, access: accessToDatabase(use.scenario, name) });
  const ofItem = (name: string) => ({ name, access: accessToItem(name) });
  const data =
    only === undefined
      ? [...Object.keys(databases).map(ofDatabase), ...Object.keys(items).map(ofItem)]
      : [ofDatabase(only)];
  for (const { name, access } of data)
    for (const { queue } of rereadsInUse(use, access, steps))
      if (queue !== undefined)
        return {
          isPartial: true,
          why: `users read ${name} while their write may still wait in the queue ${queue}, and such reads do not count as stale`,
          key: "a write in the request itself. For a write through a queue, use the metrics `queueAge` and `lag`",
        };
  return undefined;
}

/** A fault that is off counts: then the run without it is what the reader wants to see. */
export const withoutOutageOf = (
  name: string,
  use: PartsInUse,
  faults = use.scenario.faults,
): Gap | undefined =>
  withoutWritesTo(name, use) ??
  gapUnless(
    faults.length > 0,
    `no fault could take ${name} down`,
    `a fault, such as \`{kind: loseServers, service: ${name}, servers: 1, at: 1min}\``,
  );

export const isOfPlaceOrLine = (fault: Fault): boolean =>
  hasTrait(fault, "stops region") || "idc" in fault || "line" in fault || "between" in fault;

/** Any fault may stop writes by an overload, but only one of the database, a place or a line can lose them. */
export const withoutLossOf: DatabaseGap = (name, use) =>
  withoutOutageOf(
    name,
    use,
    use.scenario.faults.filter((fault) =>
      "service" in fault ? fault.service === name : isOfPlaceOrLine(fault),
    ),
  );

/** The gap of a figure that covers one database, or else the sets and all databases. Then it can move if it can in any of them. */
export function inAnyDatabase(
  use: PartsInUse,
  ofDatabase: DatabaseGap,
  ofSets: Gap | undefined,
  only?: string,
): Gap | undefined {
  if (only !== undefined) return ofDatabase(only, use);
  const gaps = [...Object.keys(use.scenario.databases ?? {}).map((name) => ofDatabase(name, use)), ofSets];
  return gaps.includes(undefined) ? undefined : gaps[0];
}

/** Whether any call reads from a database's replicas. */
export const hasReplicaReads = (name: string, { operations }: PartsInUse): boolean =>
  operations
    .flatMap(singleCalls)
    .some(({ call = "", from = "primary" }) => serviceOf(call) === name && from !== "primary");

/** A fault that slows or fails queries needs an instance that can get any. `slower` also reaches a replica's `applyRate`. */
export function withoutQueries(
  fault: Extract<Fault, WithTrait<"degrades servers" | "stops table">>,
  use: PartsInUse,
): Gap | undefined {
  const { service: name } = fault;
  const { scenario } = use;
  if (scenario.databases?.[name] === undefined) return undefined;
  const isRead = hasReplicaReads(name, use);
  const slowsReplay = replaySlowdown(fault) !== 1;
  const isFelt = (instance: number) => {
    const replica = replicasOf(name, use)[instance - 1];
    return instance === 0 || (isRead && replica?.reads) || (slowsReplay && replica?.applyRate !== undefined);
  };
  const mayBePromoted = scenario.databases?.[name]?.failover !== undefined && scenario.faults.length > 1;
  return gapUnless(
    mayBePromoted || instancesHit(scenario, fault).some(isFelt),
    `no query goes to that replica of ${name}, and ${slowsReplay ? "it applies any number of writes at once" : "this fault does not slow replication"}`,
    `\`from: replica\` in a call${slowsReplay ? ", or `applyRate` in the replica" : ""}`,
  );
}
