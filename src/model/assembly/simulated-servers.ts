import { sum } from "d3-array";
import type { PartLoad } from "../../scenario/flow/flow.ts";
import { divisionOf } from "../../scenario/scale/divided.ts";
import { singleServersAt } from "../../scenario/scale/server-faults.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { WorldParams } from "../parameters/world-params.ts";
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

/** Weights are multiples of this, so that their sums are exact. */
const WEIGHT_GRAIN = 2 ** -24;

/** The simulated servers for the real servers of each shard: whole or divided ones, and the single servers that faults need. */
export function simulatedServers(
  { scenario, k, light }: WorldParams,
  region: RegionIndex,
  name: string,
  real: readonly number[],
  workShare: number,
): ServersAtScale {
  const shards = real.filter((count) => count > 0);
  if (shards.length === 0) return serversAtScale(real, k);
  const isLight = light.some((component) => component.kind === "service" && component.name === name);
  if (isLight) return { servers: real, size: 1 / k, threadsSize: 1, gaugeFactor: k };
  const singles = singleServersAt(scenario, name, region, k);
  const ordinaryShare = 1 - (singles * shards.length) / sum(shards);
  const division = divisionOf(scenario, name);
  const staysWhole = division === undefined || k <= division.wholeUpTo || k > division.dividedUpTo;
  const ordinary = staysWhole
    ? serversAtScale(real, k, workShare, ordinaryShare)
    : dividedServers(real, k, {
        workShare,
        ordinaryShare,
        pieces: division.pieces[region],
        cores: scenario.services?.[name].cores,
      });
  if (singles === 0) return ordinary;
  const grains = Math.round(1 / (k * ordinary.size) / WEIGHT_GRAIN);
  // Only a weight below 1 marks a single server.
  const weight = Math.min(1 - WEIGHT_GRAIN, grains * WEIGHT_GRAIN);
  return { ...ordinary, singles: { count: singles, weight } };
}

/**
 * Chooses whole servers to simulate at scale 1/k, and keeps at least one per shard if the region has any.
 *
 * @param workShare share of a busy thread's time in which its own server works
 * @param ordinaryShare share of the real servers that are not simulated as single servers
 */
export function serversAtScale(
  real: readonly number[],
  k: number,
  workShare = 0,
  ordinaryShare = 1,
): ServersAtScale {
  if (real.every((count) => count === 0)) return { servers: real, size: 1, threadsSize: 1 };
  const servers = real.map((count) => Math.max(Math.min(1, count), Math.round(count / k)));
  const size = (ordinaryShare * sum(real)) / k / sum(servers);
  return { servers, size, threadsSize: workShare + size * (1 - workShare) };
}

interface DivisionTerms {
  readonly workShare: number;
  readonly ordinaryShare: number;
  /** Each shard gets a multiple of this number of servers. */
  readonly pieces: number;
  readonly cores: number | undefined;
}

/**
 * Divides the servers of each shard at scale 1/k. No simulated server is larger than a real one, and no shard is larger than the smallest
 * real shard, because either would shorten the waits.
 */
function dividedServers(
  real: readonly number[],
  k: number,
  { workShare, ordinaryShare, pieces, cores }: DivisionTerms,
): ServersAtScale {
  const fewest = Math.min(...real.filter((count) => count > 0));
  const perShard = pieces * Math.ceil(fewest / k / pieces);
  const size = (ordinaryShare * fewest) / k / perShard;
  // Less than one core is a slower core, on which work holds its thread for longer.
  const coreSpeed = cores === undefined ? 1 : Math.min(1, cores * size);
  const threadsSize = size * (workShare / coreSpeed + (1 - workShare));
  return { servers: real.map((count) => (count > 0 ? perShard : 0)), size, threadsSize, isDivided: true };
}
