import { hasTrait } from "../result/fault-traits.ts";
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

/** The replicas of all sets, in order. None if an old release did not record which of them were in a lost place. */
export function setReplicasOf(result: Result): SetReplica[] {
  const { incidents = [], topology } = result;
  if (
    incidents.some(
      ({ hit, kind }) => hit.isInferred && hasTrait({ kind }, "stops dataCentre", "stops region"),
    )
  )
    return [];
  const stops = incidents.map((incident) => ({
    replicas: new Set(incident.hit.replicas),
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
