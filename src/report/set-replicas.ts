import { hasTrait } from "../result/fault-traits.ts";
import { hitOf } from "../result/json/older-incidents.ts";
import type { Result } from "../result/result.ts";
import type { Span } from "../result/span.ts";

/** A replica of a set's database. */
export interface SetReplica {
  /** "set-04/0" */
  readonly id: string;
  readonly set: string;
  /** The periods in which it was down. */
  readonly outages: readonly Span[];
}

/** The replicas of all sets, in order. None for an older result with a lost place, because it does not say which were there. */
export function setReplicasOf(result: Result): SetReplica[] {
  const { incidents = [], topology } = result;
  if (incidents.some(({ hit, kind }) => !hit && hasTrait({ kind }, "stops dataCentre", "stops region")))
    return [];
  const stops = incidents.map((incident) => ({
    replicas: new Set(hitOf(result, incident).replicas),
    span: { fromMs: incident.atMs, toMs: incident.untilMs ?? Infinity },
  }));
  return topology.nodes
    .filter(({ kind }) => kind === "replica")
    .map(({ id, in: set }) => ({
      id,
      set,
      outages: stops.flatMap(({ replicas, span }) => (replicas.has(id) ? span : [])),
    }));
}
