import { sum } from "d3-array";
import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import type { ReadSource, ServiceWork } from "../parts/services.ts";

/** A step of the work of a request or a service. Services have all keys of requests, but only requests may draw `times` from a distribution. */
export interface Operation extends Readonly<Omit<NonNullable<ServiceWork["does"]>[number], "times">> {
  /** Number of successive calls, or of messages; 1 by default. */
  readonly times?: number | DistributionSpec | undefined;
}

/** An element of `does`: an operation, or a part with several operations that only some requests need. */
export interface WorkStep extends Operation {
  readonly share?: number | undefined;
  readonly does?: readonly Operation[] | undefined;
}

/** A call, and how often some work makes it on average. */
interface MeanCall {
  readonly to: string;
  readonly from?: ReadSource | undefined;
  readonly times: number;
  /** Share of the calls that the caller's cache answers; by default that of the cache. */
  readonly hit?: number | undefined;
}

/** Splits `does` into successive parts, each with its operations and the share of the requests that need it. */
export function workParts<Step extends WorkStep>(
  work: readonly Step[],
): { share: number; operations: readonly (Step | NonNullable<Step["does"]>[number])[] }[] {
  return work.map((step) => ({ share: step.share ?? 1, operations: step.does ?? [step] }));
}

/** All operations of some work, each with the share of the requests that need it. */
export function operationsOf(work: readonly WorkStep[]): { share: number; operation: Operation }[] {
  return workParts(work).flatMap(({ share, operations }) =>
    operations.map((operation) => ({ share, operation })),
  );
}

/** The calls of an operation, with the number made one after another. Calls in `all` are made in parallel. */
export function callsOfOperation({
  call,
  from,
  times,
  hit,
  all = [],
}: Operation): (MeanCall & { inTurn: number })[] {
  if (call === undefined)
    return all.map((parallel) => ({
      to: parallel.call,
      from: parallel.from,
      times: parallel.times ?? 1,
      inTurn: 1,
    }));
  return [{ to: call, from, times: timesOf(times), inTurn: timesOf(times), hit }];
}

/** An operation, or each of its parallel calls. */
export const singleCalls = (operation: Operation): readonly Operation[] => operation.all ?? [operation];

/** The calls that some work makes. The same service may occur several times. */
export function callsOf(work: readonly WorkStep[]): MeanCall[] {
  return operationsOf(work).flatMap(({ share, operation }) =>
    callsOfOperation(operation).map(({ to, from, times, hit }) => ({ to, from, times: times * share, hit })),
  );
}

/** Whether a step is a call, or a part with a call. */
export const hasCalls = (step: WorkStep): boolean => callsOf([step]).length > 0;

/** Mean number of messages that some work publishes to a queue. */
export function messagesTo(queue: string, work: readonly WorkStep[]): number {
  return sum(operationsOf(work), ({ share, operation }) =>
    operation.publish === queue ? share * timesOf(operation.times) : 0,
  );
}

/** Mean number of transactions of some work in its set's database: one for each row. */
export function commitsOf(work: readonly WorkStep[]): number {
  return operationsOf(work).reduce((sum, { share, operation: { write, take, keep } }) => {
    const rows = typeof write === "number" ? write : write === undefined ? 0 : 1;
    return sum + share * (rows + (take === undefined ? 0 : 1) + (keep === undefined ? 0 : 1));
  }, 0);
}

/** Mean number of reads of some work that its set's database has to answer. @param hit default of `hit` */
export const readsOf = (work: readonly WorkStep[], hit: number): number =>
  operationsOf(work).reduce((sum, { share, operation: { read, hit: hitShare = hit } }) => {
    return sum + share * pagesRead(read) * (1 - hitShare);
  }, 0);

/** Mean number of pages and rows that some work reads, from caches or the database. */
export const pagesOf = (work: readonly WorkStep[]): number =>
  operationsOf(work).reduce((sum, { share, operation: { read } }) => sum + share * pagesRead(read), 0);

/** `read` has a number of pages, or the name of an item. */
const pagesRead = (read: Operation["read"] = 0): number => (typeof read === "number" ? read : 1);

const timesOf = (times: Operation["times"] = 1): number =>
  typeof times === "number" ? times : compileDistribution(times).mean;

/** Mean computing time of some work, without its calls [ms]. */
export function logicMs(work: readonly WorkStep[]): number {
  return sum(operationsOf(work), ({ share, operation: { logic } }) =>
    logic === undefined ? 0 : share * compileDistribution(logic).mean,
  );
}
