import { type Operation, operationsOf, singleCalls, type WorkStep } from "../flow/operations.ts";
import { queuesByName } from "../parts/queues.ts";
import type { Scenario } from "../scenario.ts";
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
  ({ read, write, take, keep }) =>
    [write, take, keep].includes(item) ? "writes" : read === item ? "reads" : undefined;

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
 * @param firstRequests the requests with which users begin
 */
export function readsAfterWrites(
  scenario: Scenario,
  accessOf: DataAccess,
  firstRequests: readonly string[] = Object.keys(scenario.requests ?? {}),
): Reread[] {
  const { requests = {}, services = {} } = scenario;
  const kinds = kindsOfWork(services);
  const queues = queuesByName(scenario.queues);
  const found: Reread[] = [];
  const outcomes = new Map<string, Writes>();
  const keyOf = (name: string, { hasWritten, queue }: Writes) => `${name} ${hasWritten} ${queue}`;

  function afterWork(kind: string, work: readonly WorkStep[], before: Writes, request?: string): Writes {
    const key = keyOf(`${request} ${kind}`, before);
    const known = outcomes.get(key);
    if (known !== undefined) return known;
    // Calls may form a cycle.
    outcomes.set(key, before);
    let writes = before;
    for (const single of operationsOf(work).flatMap(({ operation }) => singleCalls(operation)))
      writes = afterOperation(single, writes, request);
    outcomes.set(key, writes);
    return writes;
  }

  function afterOperation(operation: Operation, before: Writes, request?: string): Writes {
    const { publish } = operation;
    if (publish === undefined) return afterAccess(operation, before, request);
    // The consumer's reads follow the user's writes. Only a start without any shows whether the consumer writes, too.
    afterAccess(operation, before);
    return afterAccess(operation, NO_WRITES).hasWritten ? { hasWritten: true, queue: publish } : before;
  }

  function afterAccess(operation: Operation, before: Writes, request?: string): Writes {
    const call = operation.call ?? queues.get(operation.publish ?? "")?.calls ?? "";
    const access = accessOf({ ...operation, call });
    if (access === undefined) return afterWork(call, kinds.get(call)?.work ?? [], before, request);
    if (access === "writes") return { ...before, hasWritten: true };
    if (before.hasWritten) found.push({ operation, request, queue: before.queue });
    return before;
  }

  const visits = new Map(firstRequests.map((name) => [keyOf(name, NO_WRITES), { name, before: NO_WRITES }]));
  // The loop also visits the requests that it adds.
  for (const { name, before } of visits.values()) {
    const after = afterWork(`/${name}`, requests[name]?.does ?? [], before, name);
    for (const { request } of requests[name]?.then ?? [])
      visits.set(keyOf(request, after), { name: request, before: after });
  }
  return found;
}
