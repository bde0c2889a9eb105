/**
 * The *demand* on a size: the count at which its busiest component would be just saturated. It is measured in an *ample* system, in which no
 * bottleneck hides another. Fixes begin with this estimate.
 */
import { max } from "d3-array";
import type { Headroom } from "../../result/parts/headroom.ts";
import type { PartLoad } from "../../result/parts/part-loads.ts";

interface Relief {
  relieves(load: PartLoad): boolean;
}

/** The utilisation of the busiest part that a size relieves. */
export const busyOf = (size: Relief, rooms: readonly Headroom[]): number =>
  max(rooms, ({ load, full }) => (size.relieves(load) ? full.value : 0)) ?? 0;

/** A limit on admission refuses requests on purpose. It is no demand. */
export const isAdmission = ({ load: { kind } }: Headroom): boolean =>
  kind.family === "services" && kind.metric === "limitUtilisation";

/** @param rooms the components in a run in which the size has its ample count */
export function demandOn(size: Relief, ampleCount: number, rooms: readonly Headroom[]): number {
  const working = rooms.filter((room) => !isAdmission(room));
  return ampleCount * busyOf(size, working);
}
