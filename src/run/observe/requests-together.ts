import { max, range, sum } from "d3-array";
import {
  BEGUN,
  COLUMN_DEGRADED,
  COLUMN_FULL,
  COLUMN_OFFERED,
  COLUMNS,
} from "../../model/measure/step-counts.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { isBuiltIn, queuesByName } from "../../scenario/parts/queues.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";

/**
 * The number of requests that one stall of the system would hit. Sparse requests arrive in groups, between which the system is idle. The
 * groups are independent of each other, but the requests within a group are not. This returns the size of an average request's group.
 *
 * @returns undefined for dense traffic, if a request got no good response, and if the system also processes messages
 */
export function requestsTogether(world: WorldSnapshot): number | undefined {
  const { scenario, k } = world.params;
  const hasMessages = [...queuesByName(scenario.queues)].some(([name, spec]) => !isBuiltIn(name, spec));
  if (hasMessages) return undefined;

  const offeredByWindow = countsByWindow(world, COLUMN_OFFERED);
  const offered = sum(offeredByWindow);
  const isDense = k * offered > offeredByWindow.length;
  if (offered === 0 || isDense) return undefined;
  const full = sum(countsByWindow(world, COLUMN_FULL + BEGUN));
  const degraded = sum(countsByWindow(world, COLUMN_DEGRADED + BEGUN));
  if (full + degraded < offered) return undefined;

  // After a longer gap than this, even the slowest request has left the system.
  const gapWindowsMax = 1 + longestLatencyMs(world) / STEP_WINDOW_MS;
  const groupSizes = groupSizesOf(offeredByWindow, gapWindowsMax);
  // The mean is taken over requests, so a group of n requests counts n times.
  return sum(groupSizes, (size) => size ** 2) / offered;
}

/** One counter of all regions and request types, in each time window of the traffic. */
function countsByWindow({ edges, params }: WorldSnapshot, column: number): number[] {
  const tables = edges.flatMap((edge) => edge.counts).map(({ windows }) => windows);
  const firstWindow = Math.floor(params.fromMs / STEP_WINDOW_MS);
  const endWindow = Math.ceil(params.toMs / STEP_WINDOW_MS);
  return range(firstWindow, endWindow).map((window) => {
    let count = 0;
    for (const table of tables) {
      if (window >= table.windows) continue;
      for (let step = 0; step < params.steps.length; step++)
        count += table.at(step * COLUMNS + column, window);
    }
    return count;
  });
}

function longestLatencyMs({ edges }: WorldSnapshot): number {
  const histograms = edges.flatMap(({ latencies }) => latencies).flatMap(({ client }) => client);
  return max(histograms, (histogram) => histogram.max) ?? 0;
}

/** Divides requests into groups, wherever more than `gapWindowsMax` windows lie between two of them. */
function groupSizesOf(countByWindow: readonly number[], gapWindowsMax: number): number[] {
  const sizes: number[] = [];
  let size = 0;
  let previousWindow = 0;
  for (const [window, count] of countByWindow.entries()) {
    if (count === 0) continue;
    if (window - previousWindow > gapWindowsMax) {
      sizes.push(size);
      size = 0;
    }
    size += count;
    previousWindow = window;
  }
  return [...sizes, size];
}
