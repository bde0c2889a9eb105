/** Finds the queues that are not catching up when the traffic ends. Their messages may not be late yet, but would be in a longer run. */
import { lastPartWindow } from "../derived/last-window.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { isDraining } from "./draining.ts";
import { FULL, type PartLoad } from "./part-loads.ts";
import { consumerRows, metricsOfRow, type UtilisationRow } from "./utilisation.ts";

/** Number of windows before the end of the traffic in which a queue must not have caught up. */
export const LAST_WINDOWS = 6;

/** Whether a component's backlog still grows at the end: it is a stuck queue, or its growth left a budget (`goal`) undecided. */
export const isGrowing = (result: Result, { load }: { readonly load: Pick<PartLoad, "name"> }): boolean =>
  stuckQueues(result).includes(load.name) ||
  (result.goals ?? []).some(({ unsettledAbout }) => unsettledAbout?.includes(load.name));

/** Queues whose consumers in some set were busy all the time at the end, and whose backlogs neither drain nor became both younger and shorter. */
export function stuckQueues(result: Result): string[] {
  const last = lastPartWindow(result);
  if (hasPackets(result) || last < LAST_WINDOWS) return [];
  const queues = Object.keys(result.books ?? {});
  return queues.filter((queue) => consumerRows(result, queue).some((row) => isStuck(result, row, last)));
}

function isStuck(result: Result, row: UtilisationRow, lastWindow: number): boolean {
  const { oldestAgeMs = [], depth = [] } = metricsOfRow(result, row);
  const lastIdleWindow = row.busy.slice(0, lastWindow + 1).findLastIndex((share) => Number(share) <= FULL);
  const endsSaturated = lastWindow - lastIdleWindow >= LAST_WINDOWS;
  const isNoYounger = Number(oldestAgeMs[lastWindow]) >= Number(oldestAgeMs[lastWindow + 1 - LAST_WINDOWS]);
  // A backlog that grows slowly may shrink for a minute by chance, so its depth is compared over half of the saturated time.
  const halfway = Math.ceil((lastIdleWindow + lastWindow) / 2);
  const isNoShorter = Number(depth[lastWindow]) >= Number(depth[halfway]);
  return endsSaturated && !isDraining(result, row) && (isNoYounger || isNoShorter);
}
