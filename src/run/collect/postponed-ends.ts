import type { IncidentSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { TimelineEvent } from "../../result/result.ts";

/** When a restart in batches ended in each region in which it had to wait for old processes; Infinity if it has not ended [ms]. */
export const postponedEndsMs = (
  { edges }: WorldSnapshot,
  { kind, service, atMs }: IncidentSnapshot,
): number[] =>
  edges
    .flatMap(({ services }) => services?.lateRestarts ?? [])
    .filter(
      (late) => hasTrait({ kind }, "restarts servers") && late.service === service && late.atMs === atMs,
    )
    .map(({ untilMs }) => untilMs ?? Number.POSITIVE_INFINITY);

export function withPostponedEnd(world: WorldSnapshot, incident: IncidentSnapshot): IncidentSnapshot {
  const { untilMs = Number.POSITIVE_INFINITY, ...endless } = incident;
  const endMs = Math.max(untilMs, ...postponedEndsMs(world, incident));
  if (endMs === untilMs) return incident;
  return Number.isFinite(endMs) ? { ...incident, untilMs: endMs } : endless;
}

/** The timeline records a fault when it begins, with its planned end. */
export function eventWithPostponedEnd(world: WorldSnapshot, event: TimelineEvent): TimelineEvent {
  if (event.kind !== "fault") return event;
  const restart = world.incidents.find(
    (one) =>
      one.part === event.part &&
      one.atMs === event.atMs &&
      one.text === event.text &&
      postponedEndsMs(world, one).length > 0,
  );
  return restart === undefined
    ? event
    : { ...event, untilMs: withPostponedEnd(world, restart).untilMs ?? null };
}
