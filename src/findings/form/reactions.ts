/** How soon the system reacted to a fault, and how far it fell behind. The timeline and the strips of a report both show these figures. */

import { greatest, groups } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import {
  constant,
  type FormattedNumber,
  maxAt,
  minus,
  type SourcedNumber,
  sumAt,
  withTimeText,
} from "../../result/text/message.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { incidentsOf } from "../first-screen/fault-groups.ts";
import { eventAt } from "../moments/moment.ts";
import { lasting } from "./cells.ts";

/** Whether a fault names a component, or hit a set with this name. */
export const hits = (result: Result, fault: FaultGroup, part: string): boolean =>
  incidentsOf(result, fault).some((one) => one.part === part || one.hit.sets.includes(part));

export const isDuring = ({ atMs, untilMs }: Pick<FaultGroup, "atMs" | "untilMs">, ms: number): boolean =>
  atMs <= ms && ms <= (untilMs ?? ms);

/** The time from the start of a fault until an event. */
export const timeAfter = ({ atMs }: FaultGroup, at: SourcedNumber): FormattedNumber =>
  lasting(minus(at, constant(atMs)), 2);

/** The path that took over from a faulty line, and when; null if no path was left. The slowest route counts. */
export function reroutingOf(
  result: Result,
  { places }: FaultGroup,
): { to: string | null; after: FormattedNumber } | undefined {
  const all = places.flatMap((place) => {
    const to = result.incidents?.[place]?.reroutedTo;
    return to === undefined
      ? []
      : { to, after: lasting(sumAt(result, "incidents", place, "avoidedAfterMs"), 2) };
  });
  return greatest(all, ({ to, after }) => (to === null ? Infinity : after.value));
}

/** When the last of a service's faulty servers stopped getting requests; undefined if one never did. */
export function removalOf(result: Result, { places }: FaultGroup, service: string) {
  const all = places.flatMap((place) => {
    const { part, removals = [] } = result.incidents?.[place] ?? {};
    const i = removals.findIndex((one) => one.service === service);
    const removal = removals[i];
    if (removal === undefined) return part === service ? [undefined] : [];
    return { ...removal, after: lasting(sumAt(result, "incidents", place, "removals", i, "afterMs"), 2) };
  });
  return greatest(all, (removal) => removal?.afterMs ?? Infinity);
}

/** When the sets that a fault hit were masked. As in the budget `timeToMask`, the last set and the slowest region count. */
export function maskingOf(
  result: Result,
  fault: FaultGroup,
): { sets: number; after: FormattedNumber; until: FormattedNumber | undefined } | undefined {
  const masks = result.timeline.flatMap(({ kind, part, observer, atMs, untilMs }, place) =>
    kind === "mask" && result.series.parts.sets?.[part] && isDuring(fault, atMs) && hits(result, fault, part)
      ? { place, part, key: `${part} ${observer}`, untilMs: untilMs ?? Number.POSITIVE_INFINITY }
      : [],
  );
  const [slowest] = groups(masks, ({ key }) => key).at(-1)?.[1] ?? [];
  const last = greatest(masks, ({ untilMs }) => untilMs);
  // An only set has no other one that could take its work.
  if (slowest === undefined || last === undefined || scenarioValue(result, "sets", "count") === 1)
    return undefined;
  return {
    sets: new Set(masks.map(({ part }) => part)).size,
    after: timeAfter(fault, eventAt(result, slowest.place)),
    until: Number.isFinite(last.untilMs)
      ? withTimeText(result, sumAt(result, "timeline", last.place, "untilMs"))
      : undefined,
  };
}

export const hasReplicaFault = (result: Result, fault: FaultGroup): boolean =>
  incidentsOf(result, fault).some((one) => hasTrait(one, "slows replica", "partitions replica"));

/** The series of a queue's lag. Older results have the age only at the end of each window. */
export const queueLagMetric = ({ series }: Result, queue: string): string =>
  series.parts.queues?.[queue]?.peakAgeMs === undefined ? "oldestAgeMs" : "peakAgeMs";

/** Queue lag: the highest age of a waiting message, as in the budget `queueAge`. */
export const queueLagOf = (result: Result, queue: string): FormattedNumber =>
  lasting(maxAt(result, "series", "parts", "queues", queue, queueLagMetric(result, queue)), 2);
