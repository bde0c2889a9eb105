import { sum } from "d3-array";
import type { PartLoad } from "../../scenario/reasoning/flow/flow.ts";
import type { ServersAtScale } from "../services/plans.ts";

/**
 * At the peak, the share of a busy thread's time in which its own server works. In the rest, the thread waits for other
 * services.
 */
export function workShareOf({ loads }: Pick<PartLoad, "loads"> = { loads: [] }): number {
  const ms = (figure: "heldMs" | "workMs") =>
    loads.reduce((sum, load) => sum + load.rateRps * load[figure], 0);
  return ms("heldMs") === 0 ? 0 : ms("workMs") / ms("heldMs");
}

/** A sampled service keeps the real servers of each shard. */
export const sampledServers = (real: readonly number[], k: number): ServersAtScale =>
  real.every((count) => count === 0)
    ? serversAtScale(real, k)
    : { servers: real, size: 1 / k, threadsSize: 1, coreSpeed: 1, isSampled: true };

/**
 * Chooses whole servers to simulate at scale 1/k, and keeps at least one per shard if the region has any.
 *
 * @param workShare share of a busy thread's time in which its own server works
 */
export function serversAtScale(real: readonly number[], k: number, workShare = 0): ServersAtScale {
  const servers = real.map((count) => Math.max(Math.min(1, count), Math.round(count / k)));
  const size = sum(servers) === 0 ? 1 : sum(real) / k / sum(servers);
  const threadsSize = sum(servers) === 0 ? 1 : workShare + size * (1 - workShare);
  return { servers, size, threadsSize, coreSpeed: size, isSampled: false };
}
