import { mean } from "d3-array";
import { hasClosedClients } from "../../answer/findings/closed-clients.ts";
import { lastPartWindow } from "../../result/last-window.ts";
import { stuckQueues } from "../../result/parts/headroom.ts";
import { FULL, partLoads } from "../../result/parts/part-loads.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { queueOverload } from "../../run/settling/overload.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** A part that is saturated in this many last windows is not so by chance. */
const LAST_WINDOWS = 2;
/** A part that rejects less than this multiple of its mean share at the end sheds load steadily, and the figures show that. */
const STEADY_MAX = 1.1;

/** Whether a longer run would fare worse, because a part is overloaded at the end. No goal needs to cover that part. */
export function hasHiddenOverload(scenario: Scenario, result: Result): boolean {
  if (stuckQueues(result).length > 0) return true;
  if (Object.keys(scenario.queues).some((queue) => queueOverload(queue, scenario, result.clock))) return true;
  // Clients that wait for their answers keep a part busy, but cannot overload it.
  if (stepsOf(result).some((step) => hasClosedClients(result, step))) return false;
  const meanOf = (values: readonly (number | null)[], first: number) =>
    mean(values.slice(0, lastPartWindow(result) + 1).slice(first)) ?? 0;
  return partLoads(result).some(
    ({ kind, full, lost }) =>
      !kind.mayLag &&
      meanOf(full, -LAST_WINDOWS) >= FULL &&
      meanOf(lost, -LAST_WINDOWS) >= STEADY_MAX * meanOf(lost, 0),
  );
}
