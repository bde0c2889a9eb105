import { mean } from "d3-array";
import type { Result, Step } from "../result.ts";
import { hasPackets, stepsOf } from "../steps.ts";
import { type Headroom, hasNoHeadroom } from "./headroom.ts";
import { busiestFactor } from "./load-windows.ts";
import { wasSaturated } from "./part-loads.ts";

/** The requests that load a part. Shakes load carriers and access servers; packet requests load sets and lines. */
type Driver = "shakes" | "packet requests" | "requests";

const LOADED_BY_SHAKES: readonly string[] = ["clusters", "carriers"];

/** The rate of a driver's requests during the peak of a part [1/s]. */
function offeredThen(result: Result, driver: Driver, [from, to]: Headroom["span"]): number {
  const { stepWindowMs, partWindowMs, steps } = result.series;
  const each = partWindowMs / stepWindowMs;
  const driving: readonly Step[] = stepsOf(result).filter(
    (step) => driver === "requests" || (step === "shake") === (driver === "shakes"),
  );
  const counts = driving.flatMap((step) => steps[step].offered.slice(from * each, to * each));
  return (1000 * counts.reduce((sum, count) => sum + count, 0)) / ((to - from) * partWindowMs);
}

/** The requests that load a part. If there are few shakes, packet requests also load carriers and access servers. */
function driverOf(result: Result, { load, span }: Headroom): Driver {
  if (!hasPackets(result)) return "requests";
  const packets = offeredThen(result, "packet requests", span);
  const isShaken =
    LOADED_BY_SHAKES.includes(load.kind.family) && offeredThen(result, "shakes", span) >= packets;
  return isShaken ? "shakes" : "packet requests";
}

/** The request rate at which a part would be full, extrapolated from its peak. */
export function fullAt(result: Result, room: Headroom): { driver: Driver; rps: number | null } {
  const driver = driverOf(result, room);
  const { full, load, span } = room;
  const lost = load.lost.slice(...span).reduce<number>((most, share) => Math.max(most, share ?? 0), 0);
  // A part with headroom has lost its requests for lack of another resource.
  const takenRps = offeredThen(result, driver, span) * (hasNoHeadroom(room) ? 1 - lost : 1);
  // The other data centres of a service take more requests after the busiest one is full.
  const share = load.busiest
    ? busiestFactor(result, load, span) * (mean(load.busy.slice(...span)) ?? 0)
    : Math.min(1, full.value);
  return {
    driver,
    rps: Math.max(hasNoHeadroom(room) ? filledAt(result, room) : 0, takenRps / share) || null,
  };
}

/** The rate at which a part of the scenario's own first became full; 0 if it never did. What it accepts afterwards can be far less. */
function filledAt(result: Result, { load }: Headroom): number {
  const first = load.full.findIndex((_, window) => wasSaturated(load, window));
  const before = load.full[first - 1] ?? 0;
  if (hasPackets(result) || before === 0) return 0;
  const offeredIn = (window: number) => offeredThen(result, "requests", [window, window + 1]);
  return Math.min(offeredIn(first - 1) / before, offeredIn(first));
}
