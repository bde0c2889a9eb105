/**
 * Bottleneck analysis: ranks the components (*parts*) of a run by their headroom, which is how much more load they can take. Load is assumed to
 * grow in proportion to traffic, so a component with a peak utilisation of 50 % can take twice as much.
 *
 *     no headroom       it is saturated (busy all the time), or it refuses requests
 *     little headroom   it has none, or its peak utilisation is at least `UTILISATION_CROWDED`
 */

import { range } from "d3-array";
import type { Result } from "../result.ts";
import type { SourcedNumber } from "../text/message.ts";
import { isSaturated, peakIn, type Span, spansWithData, type WindowFilter } from "./load-windows.ts";
import { type PartLoad, partLoads, wasOverflowing } from "./part-loads.ts";
import { peakUtilisation } from "./peak-utilisation.ts";
import { queueUtilisation } from "./queue-utilisation.ts";

/** The peak load of one resource of a component, such as the cores of a service. */
export interface Headroom {
  /** The resource, with its utilisation (`full`) and its share of refused requests (`lost`) in each time window. */
  readonly load: PartLoad;
  /** Peak utilisation: the load as a share of the capacity, during `span`. */
  readonly full: SourcedNumber;
  readonly span: Span;
  /** The largest share of requests that were refused in one window. */
  readonly lost: number;
  /** The window of `lost`. */
  readonly lostIn: number;
}

/** A component may refuse up to this share of its requests by chance. */
const REFUSED_BY_CHANCE = 0.001;
/** At this utilisation many requests wait, although the component is not saturated. */
export const UTILISATION_CROWDED = 0.8;
/** In the ranking, being saturated is as bad as refusing this share of the requests. */
const SATURATION_AS_REFUSED_SHARE = 0.05;

const isRefusing = (refusedShare: number): boolean => refusedShare > REFUSED_BY_CHANCE;

/** Refusals count, too, because overload control refuses requests before a component is saturated. */
export const hasNoHeadroom = ({ full, lost, load, span }: Headroom): boolean =>
  isSaturated(full.value) ||
  isRefusing(lost) ||
  range(...span).every((window) => wasOverflowing(load, window));

export const hasLittleHeadroom = (part: Headroom): boolean =>
  hasNoHeadroom(part) || part.full.value >= UTILISATION_CROWDED;

/** The work that came to a part, as a share of its capacity. */
export const offeredLoad = (room: Headroom): number =>
  room.full.value / (hasNoHeadroom(room) ? 1 - Math.min(1, room.lost) : 1);

/** Utilisations that differ by less than this share may do so by chance. */
const UTILISATION_TOLERANCE = 0.2;

export const areEquallyBusy = (utilisation: number, other: number): boolean =>
  Math.abs(utilisation - other) <= UTILISATION_TOLERANCE * utilisation;

/** Factor by which a component's load could grow. */
export const headroomFactor = (part: Headroom): number => (hasNoHeadroom(part) ? 1 : 1 / part.full.value);

/** The headroom of every resource that had load in the included windows: smallest first, then by name. */
export function headroomByPart(result: Result, isIncluded: WindowFilter = () => true): Headroom[] {
  const all = partLoads(result).flatMap((load) => headroomOf(result, load, isIncluded) ?? []);
  return all.map((resource) => withOwnRefusalsOnly(resource, all)).sort(bySmallestHeadroom);
}

function headroomOf(result: Result, load: PartLoad, isIncluded: WindowFilter): Headroom | undefined {
  const isQueue = load.kind.mayLag !== undefined;
  let peak = isQueue
    ? queueUtilisation(result, load, isIncluded)
    : peakUtilisation(result, load, spansWithData(load.full, isIncluded));
  if (peak === undefined || peak.utilisation.value <= 0) return undefined;
  const refusals = worstRefusals(result, load, isIncluded);
  // `peakUtilisation` may take a single saturated window for noise. Refusals in that window show that the saturation was real.
  if (!isQueue && isRefusing(refusals.share) && !isSaturated(peak.utilisation.value)) {
    const whileRefusing = peakIn(result, load, refusals.window);
    if (isSaturated(whileRefusing.utilisation.value)) peak = whileRefusing;
  }
  return { load, span: peak.span, full: peak.utilisation, lost: refusals.share, lostIn: refusals.window };
}

/** The window with the largest share of refused requests. */
function worstRefusals(
  result: Result,
  load: PartLoad,
  isIncluded: WindowFilter,
): { share: number; window: number } {
  const { fromMs, partWindowMs } = result.series;
  let worst = { share: 0, window: 0 };
  for (const [window, share] of load.lost.entries()) {
    // After the traffic has ended, a window may have only a single request, so earlier refusals say more.
    const isAfterTraffic = fromMs + window * partWindowMs >= result.clock.toMs;
    if (isAfterTraffic && isRefusing(worst.share)) break;
    if (share !== null && share > worst.share && isIncluded(window)) worst = { share, window };
  }
  return worst;
}

/** Several resources of a service or a carrier report the same refusals. Only the busiest of these resources has caused them. */
function withOwnRefusalsOnly(resource: Headroom, all: readonly Headroom[]): Headroom {
  const { kind, part } = resource.load;
  if (!["services", "carriers"].includes(kind.family) || resource.lost === 0) return resource;
  const reportsSameRefusals = ({ load }: Headroom) => load.part === part && load.kind.lost === kind.lost;
  const isAnotherBusier = all.some(
    (other) => reportsSameRefusals(other) && other.full.value > resource.full.value,
  );
  return isAnotherBusier ? { ...resource, lost: 0 } : resource;
}

const bySmallestHeadroom = (a: Headroom, b: Headroom): number =>
  severity(b) - severity(a) || b.full.value - a.full.value || (a.load.part < b.load.part ? -1 : 1);

/** With headroom: the utilisation, which is below 1. Without headroom: 1 plus the share of refused requests. */
function severity(resource: Headroom): number {
  const utilisation = resource.full.value;
  if (!hasNoHeadroom(resource)) return utilisation;
  return 1 + Math.max(resource.lost, isSaturated(utilisation) ? SATURATION_AS_REFUSED_SHARE : 0);
}
