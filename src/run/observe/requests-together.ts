import { max } from "d3-array";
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
 * The number of requests that one stall of the system would hit: an average request's group, if a group ends where the system has no
 * request left. Groups are independent, because each finds the system idle.
 *
 * @returns undefined for dense traffic, if a request got no good answer, and if the system also processes messages
 */
export function requestsTogether({ edges, params }: WorldSnapshot): number | undefined {
  const { scenario, k, steps, fromMs, toMs } = params;
  const hasMessages = [...queuesByName(scenario.queues)].some(([name, spec]) => !isBuiltIn(name, spec));
  if (hasMessages) return undefined;
  const counts = edges.flatMap((edge) => edge.counts);
  const columnsOf = (column: number) => Array.from(steps, (_, step) => step * COLUMNS + column);
  const countIn = (columns: readonly number[], first: number, end: number) => {
    let count = 0;
    for (const { windows } of counts)
      for (let window = first; window < Math.min(end, windows.windows); window++)
        for (const column of columns) count += windows.at(column, window);
    return count;
  };
  const first = Math.floor(fromMs / STEP_WINDOW_MS);
  const end = Math.ceil(toMs / STEP_WINDOW_MS);
  const offered = countIn(columnsOf(COLUMN_OFFERED), first, end);
  const answered = countIn(
    [...columnsOf(COLUMN_FULL + BEGUN), ...columnsOf(COLUMN_DEGRADED + BEGUN)],
    first,
    end,
  );
  const isDense = k * offered > end - first;
  if (offered === 0 || isDense || answered < offered) return undefined;
  const longestMs =
    max(edges, ({ latencies }) =>
      max(latencies, ({ client }) => max(client, (histogram) => histogram.max)),
    ) ?? 0;
  const apart = 1 + longestMs / STEP_WINDOW_MS;
  const begun = columnsOf(COLUMN_OFFERED);
  let squares = 0;
  let group = 0;
  let last = first;
  for (let window = first; window < end; window++) {
    const count = countIn(begun, window, window + 1);
    if (count === 0) continue;
    if (window - last > apart) {
      squares += group ** 2;
      group = 0;
    }
    group += count;
    last = window;
  }
  return (squares + group ** 2) / offered;
}
