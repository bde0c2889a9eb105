import type { SheetRow } from "../../../result/capacity/sheet.ts";
import { PART_KINDS, type PartKind } from "../../../result/parts/kinds.ts";
import type { ResourceId } from "../../../result/parts/utilisation.ts";
import type { QueueSpec } from "../../parts/queues.ts";

/** What a component can run out of, in one place that no other helps out. Its id is that of its row in a run, so sizes recognise both. */
export interface Resource extends ResourceId, Pick<SheetRow, "component" | "resource" | "unit" | "place"> {
  /** The amount in use. */
  readonly demand: number;
  /** The amount that each of `servers` has. A resource without servers counts as one. */
  readonly each: number;
  /** For a service, the servers with which its smallest shard begins; for a pool, those of its caller; for a queue, its consumers. */
  readonly servers: number;
  /** The requests that cause the demand, if each holds a unit of the resource for a while [1/s]. */
  readonly rateRps?: number;
  /** The index of the region with its servers. */
  readonly region?: number;
  /** The service whose servers these are, unless it is one of `databases`. */
  readonly service?: string;
  readonly instance?: "primary" | "replica";
  readonly queue?: QueueSpec;
  /** For pools: the key and the size of each. */
  readonly pool?: { readonly key: string; readonly size: number };
  /** Whether each set has its own. */
  readonly isInSets?: boolean;
}

export const keyOf = ({ kind, part }: ResourceId): string => `${kind.family} ${kind.metric} ${part}`;

export const kindOf = (family: string, metric: string): PartKind =>
  PART_KINDS.find((kind) => kind.family === family && kind.metric === metric) as PartKind;

/** Runs record no utilisation for these kinds. */
const unrecorded = (family: string, metric: string): PartKind => ({
  family,
  metric,
  one: family,
  many: family,
  larger: [],
});
export const APPLY_RATE = unrecorded("replicas", "applyRate");
export const MAX_CONNECTIONS = unrecorded("connections", "maxConnections");
export const TOKEN_BUCKET = unrecorded("buckets", "rate");
export const PARTITIONS = unrecorded("queues", "partitions");

/** The amount that a resource has with this number of servers. */
export const capacityOf = ({ queue, each }: Resource, servers: number): number =>
  queue === undefined ? servers * each : workingConsumers(queue, servers, queue.consumersMax);

/**
 * The number of consumers that are busy at most. Owners cannot help each other, so the owner with the most messages sets the pace.
 *
 * @param partitions undefined for a queue without any
 */
export function workingConsumers(
  { readBy, largest }: QueueSpec,
  consumers: number,
  partitions: number | undefined,
): number {
  if (partitions === undefined || consumers <= 0) return consumers;
  if (readBy !== "owner") return Math.min(consumers, partitions);
  const others = Math.ceil(partitions / consumers) - 1;
  const first = largest ?? 1 / partitions;
  return others === 0 ? 1 / first : 1 / (first + (others * (1 - first)) / (partitions - 1));
}
