import { UTILISATION_CROWDED } from "../../../result/parts/headroom.ts";
import { partLoads } from "../../../result/parts/part-loads.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";
import { longestQueue, queueChange } from "./queue-sizes.ts";

/** A longer queue is tried with at most this many times the places. */
const LONGER = 10;

interface ShortQueue {
  readonly name: string;
  readonly queue: number;
  /** A larger size, with which calls are still answered in time. */
  readonly longer: number;
}

/** Services that rejected calls without a fault, although they were never busy for long: calls came in bursts that their queues could not hold. */
export function shortQueues(scenario: Scenario, result: Result): ShortQueue[] {
  const loads = partLoads(result).filter(({ kind }) => kind.family === "services");
  const hit = partsHit(scenario);
  return [...partsWithoutHeadroom(result, "services")].flatMap((name) => {
    const { queue = 0, overload } = scenario.services?.[name] ?? {};
    const isBusy = loads.some(
      (load) => load.name === name && load.full.some((share) => Number(share) > UTILISATION_CROWDED),
    );
    if (isBusy || hit.has(name) || (overload?.kind ?? "none") !== "none") return [];
    const longer = Math.min(LONGER * Math.max(1, queue), longestQueue(scenario, name));
    return longer > queue ? { name, queue, longer } : [];
  });
}

export const longerQueues = (scenario: Scenario, result: Result): SettingChange[] =>
  shortQueues(scenario, result).map(({ name, queue, longer }) => {
    const withQueue = (size: number) => queueChange(scenario, name, size);
    return { ...withQueue(longer), less: { from: queue, to: longer, at: withQueue } };
  });
