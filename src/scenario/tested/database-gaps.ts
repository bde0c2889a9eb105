import { instancesHit } from "../databases/instances.ts";
import { queryKind, readsAfterWrites } from "../databases/queries.ts";
import { singleCalls } from "../flow/operations.ts";
import { serviceOf } from "../services/work.ts";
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

/** Reading from the primary is a design that the run tests, so any source will do. */
export const withoutRereadsOf: DatabaseGap = (name, use) => {
  const used = new Set(use.operations.flatMap(singleCalls));
  return (
    withoutReplicasOf(name, use) ??
    gapUnless(
      [...readsAfterWrites(use.scenario, name)].some((step) => used.has(step)),
      `no user reads ${name} after writing to it, and only such reads count as stale`,
      "a request that reads in the `then` of one that writes",
    )
  );
};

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

/** Any fault may stop writes by an overload, but only one of the database, a place or a line can lose them. */
export const withoutLossOf: DatabaseGap = (name, use) =>
  withoutOutageOf(
    name,
    use,
    use.scenario.faults.filter((fault) =>
      "service" in fault
        ? fault.service === name
        : fault.kind === "loseRegion" || "idc" in fault || "line" in fault || "between" in fault,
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

/** A fault that only slows or fails some queries needs an instance that can get any. It does not touch replication. */
export function withoutQueries(fault: Parameters<typeof instancesHit>[1], use: PartsInUse): Gap | undefined {
  const { service: name } = fault;
  const { scenario, operations } = use;
  if (scenario.databases?.[name] === undefined) return undefined;
  const isRead = operations
    .flatMap(singleCalls)
    .some(({ call = "", from = "primary" }) => serviceOf(call) === name && from !== "primary");
  const mayBePromoted = scenario.databases?.[name]?.failover !== undefined && scenario.faults.length > 1;
  return gapUnless(
    mayBePromoted ||
      instancesHit(scenario, fault).some((i) => i === 0 || (isRead && replicasOf(name, use)[i - 1]?.reads)),
    `no query goes to that replica of ${name}, and this fault does not slow replication`,
    "`from: replica` in a call, or `applyRate` in the replica",
  );
}
