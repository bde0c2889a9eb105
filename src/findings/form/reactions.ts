/** How soon the system reacted to a fault, and how far it fell behind. The timeline and the strips of a report both show these figures. */

import { greatest, groups } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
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
import { eventAt } from "../moments/moment.ts";
import { lasting } from "./cells.ts";

export const incidentsOf = ({ incidents = [] }: Result, { places }: FaultGroup): Incident[] =>
  places.flatMap((place) => incidents[place] ?? []);

/** Whether a part is another one, or lies within it: a replica within its set, a set within its data centre. */
function isPartOf({ topology }: Result, part: string, whole: string): boolean {
  // A set, because ids of different kinds may be equal: a line may have the name of its route.
  const places = new Set([part]);
  for (const place of places) places.add(topology.nodes.find(({ id }) => id === place)?.in || place);
  return places.has(whole);
}

export const hits = (result: Result, fault: FaultGroup, part: string): boolean =>
  incidentsOf(result, fault).some(
    (one) =>
      one.maskedSets?.includes(part) || isPartOf(result, part, one.part) || isPartOf(result, one.part, part),
  );

export const isDuring = ({ atMs, untilMs }: Pick<FaultGroup, "atMs" | "untilMs">, ms: number): boolean =>
  atMs <= ms && ms <= (untilMs ?? ms);

/** The time from the start of a fault until an event. */
export const timeAfter = ({ atMs }: FaultGroup, at: SourcedNumber): FormattedNumber =>
  lasting(minus(at, constant(atMs)), 2);

/** The path of a route without a working line, in `network.routes`. */
const NO_LINE = "no line";

/** A route may switch to a line that is cut, too. A line that is only slow or lossy still works. */
const isCut = ({ incidents = [] }: Result, line: string, ms: number): boolean =>
  incidents.some(
    (one) =>
      isDuring(one, ms) &&
      (hasTrait(one, "cuts line") ? one.part === line : hasTrait(one, "partitions region", "stops region")),
  );

/** The path that took over from a faulty line; null if no path was left. Each end of a route switches by itself, so the last end counts. */
export function reroutingOf(
  result: Result,
  fault: FaultGroup,
): { to: string | null; after: FormattedNumber } | undefined {
  const switches = (result.network?.routes ?? []).flatMap(({ switches }, route) => {
    const place = switches.findIndex(({ from, atMs }) => hits(result, fault, from) && isDuring(fault, atMs));
    const to = switches[place]?.to;
    return to === undefined
      ? []
      : { to, at: sumAt(result, "network", "routes", route, "switches", place, "atMs") };
  });
  const last = greatest(switches, ({ at }) => at.value);
  if (last === undefined) return undefined;
  const isAvoided = incidentsOf(result, fault).some(({ avoidedAfterMs }) => avoidedAfterMs !== null);
  const isCutOff = last.to === NO_LINE || (!isAvoided && isCut(result, last.to, last.at.value));
  return { to: isCutOff ? null : last.to, after: timeAfter(fault, last.at) };
}

/** When the sets that a fault hit were masked. As in the budget `timeToMask`, the last set and the slowest region count. */
export function maskingOf(
  result: Result,
  fault: FaultGroup,
): { after: FormattedNumber; until: FormattedNumber | undefined } | undefined {
  const masks = result.timeline.flatMap(({ kind, part, observer, atMs, untilMs }, place) =>
    kind === "mask" && result.series.parts.sets?.[part] && isDuring(fault, atMs) && hits(result, fault, part)
      ? { place, key: `${part} ${observer}`, untilMs: untilMs ?? Number.POSITIVE_INFINITY }
      : [],
  );
  const [slowest] = groups(masks, ({ key }) => key).at(-1)?.[1] ?? [];
  const last = greatest(masks, ({ untilMs }) => untilMs);
  // An only set has no other one that could take its work.
  if (slowest === undefined || last === undefined || scenarioValue(result, "sets", "count") === 1)
    return undefined;
  return {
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
