import { queuesByName } from "../parts/queues.ts";
import type { Scenario } from "../scenario.ts";
import { type Operation, operationsOf, singleCalls, type WorkStep } from "../services/operations.ts";
import { kindsOfWork, serviceOf } from "../services/work.ts";
import { queryKind } from "./queries.ts";

/** Whether an operation reads or writes certain data; undefined if it does neither. */
export type DataAccess = (operation: Operation) => "reads" | "writes" | undefined;

export const accessToDatabase =
  (scenario: Scenario, database: string): DataAccess =>
  ({ call = "" }) =>
    serviceOf(call) === database ? queryKind(scenario, call) : undefined;

export const accessToItem =
  (item: string): DataAccess =>
  ({ read, write, take, keep }) => {
    if ([write, take, keep].includes(item)) return "writes";
    return read === item ? "reads" : undefined;
  };

/** What a user may have written so far. */
interface Writes {
  readonly hasWritten: boolean;
  /** A queue in which a write may still wait. */
  readonly queue?: string | undefined;
}

const NO_WRITES: Writes = { hasWritten: false };

interface Reread extends Pick<Writes, "queue"> {
  readonly operation: Operation;
  /** The request that reads; undefined for a consumer. */
  readonly request: string | undefined;
}

/**
 * The reads that can follow a write of their user, in the same request or in one that leads to it. In a named database only these
 * reads can be stale, because a file does not say which users share a row.
 *
 * Walks through each request in the order of its operations, into calls and consumers, and tracks whether the user may have written.
 *
 * @param firstRequests the requests with which users begin
 */
export function readsAfterWrites(
  scenario: Scenario,
  accessOf: DataAccess,
  firstRequests: readonly string[] = Object.keys(scenario.requests ?? {}),
): Reread[] {
  const { requests = {}, services = {} } = scenario;
  const walk: Walk = {
    accessOf,
    kinds: kindsOfWork(services),
    queues: queuesByName(scenario.queues),
    writesAfter: new Map(),
    rereads: [],
  };
  const visits = new Map(firstRequests.map((name) => [keyOf(name, NO_WRITES), { name, before: NO_WRITES }]));
  // The loop also visits the requests that it adds.
  for (const { name, before } of visits.values()) {
    const { does = [], then: followers = [] } = requests[name] ?? {};
    const after = followWork(walk, `/${name}`, does, before, name);
    for (const { request } of followers) visits.set(keyOf(request, after), { name: request, before: after });
  }
  return walk.rereads;
}

interface Walk {
  readonly accessOf: DataAccess;
  readonly kinds: ReturnType<typeof kindsOfWork>;
  readonly queues: ReturnType<typeof queuesByName>;
  /** The results of `followWork`, so that no work is followed twice from the same state. */
  readonly writesAfter: Map<string, Writes>;
  /** The reads found so far. */
  readonly rereads: Reread[];
}

const keyOf = (name: string, { hasWritten, queue }: Writes): string => `${name} ${hasWritten} ${queue}`;

/** Collects the rereads in some work, and returns what the user may have written after it. */
function followWork(
  walk: Walk,
  kind: string,
  work: readonly WorkStep[],
  before: Writes,
  request?: string,
): Writes {
  const key = keyOf(`${request} ${kind}`, before);
  const known = walk.writesAfter.get(key);
  if (known !== undefined) return known;
  // If calls form a cycle, this entry ends it.
  walk.writesAfter.set(key, before);
  let writes = before;
  for (const operation of operationsOf(work).flatMap((step) => singleCalls(step.operation))) {
    const isMessage = operation.publish !== undefined;
    writes = isMessage
      ? followMessage(walk, operation, writes)
      : followAccess(walk, operation, writes, request);
  }
  walk.writesAfter.set(key, writes);
  return writes;
}

/** A message's consumer is followed twice: after the user's writes to find its rereads, and without them to see whether it writes. */
function followMessage(walk: Walk, operation: Operation, before: Writes): Writes {
  followAccess(walk, operation, before);
  const doesConsumerWrite = followAccess(walk, operation, NO_WRITES).hasWritten;
  return doesConsumerWrite ? { hasWritten: true, queue: operation.publish } : before;
}

/** An operation reads or writes the data itself, or else the work that it calls may do so. */
function followAccess(walk: Walk, operation: Operation, before: Writes, request?: string): Writes {
  const call = operation.call ?? walk.queues.get(operation.publish ?? "")?.calls ?? "";
  const access = walk.accessOf({ ...operation, call });
  if (access === undefined) return followWork(walk, call, walk.kinds.get(call)?.work ?? [], before, request);
  if (access === "writes") return { ...before, hasWritten: true };
  if (before.hasWritten) walk.rereads.push({ operation, request, queue: before.queue });
  return before;
}
