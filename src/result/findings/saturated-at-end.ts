import { mean } from "d3-array";
import { partLabel } from "../first/words.ts";
import { lastPartWindow } from "../last-window.ts";
import { msg, type Sentence } from "../message.ts";
import { CROWDED, consumerSkew, LAST_WINDOWS, stuckQueues } from "../parts/headroom.ts";
import { FULL, partLoads } from "../parts/part-loads.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { stepsOf } from "../steps.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { hasClosedClients } from "./closed-clients.ts";

/** A service, pool, item or queue that is saturated or nearly so when the traffic ends. Goals may be met only because its queue had no time to grow. */
export function saturatedPartsText(result: Result): Sentence | undefined {
  // Clients that wait for their answers keep a service busy, but cannot overload it.
  if (stepsOf(result).some((step) => hasClosedClients(result, step))) return undefined;
  // Blocked threads have a sentence of their own.
  if (blockedThreadsText(result)) return undefined;
  const last = lastPartWindow(result);
  const loads = partLoads(result);
  const recentOf = (load?: (typeof loads)[number]) =>
    load?.full.slice(0, last + 1).slice(-LAST_WINDOWS) ?? [];
  const isCrowded = (shares: ReturnType<typeof recentOf>) => shares.every((share) => (share ?? 0) > CROWDED);
  const saturated = loads.filter(({ full }) => (full[last] ?? 0) > FULL);
  const busy =
    saturated.find(({ kind }) => ["services", "items"].includes(kind.family)) ??
    loads.find(
      (load) =>
        load.kind.family === "services" &&
        isCrowded(recentOf(load)) &&
        (mean(recentOf(load)) ?? 0) > NEARLY_FULL,
    );
  const pool = saturated.find(({ kind }) => kind.family === "calls");
  const [queue] = stuckQueues(result);
  const hot = hotQueue(result, last);
  // A part that is nearly full all the time is full in single windows by chance.
  const isNearly = (mean(recentOf(busy)) ?? 0) < FULL && isCrowded(recentOf(busy));
  const found = isNearly && queue ? undefined : busy;
  // A service at its rate limit may have idle threads and cores.
  if (found?.kind.metric === "limitUtilisation" && !queue)
    return msg`${{ name: found.name }} was ${isNearly ? "close to" : "at"} its admission limit`;
  const what =
    (found && queue
      ? msg`${{ name: found.name }} and the consumers of ${{ name: queue }} were`
      : undefined) ??
    (found && msg`${{ name: found.name }} was${isNearly ? " nearly" : ""}`) ??
    (queue && msg`the consumers of ${{ name: queue }} were`) ??
    (pool && msg`the pool from ${{ name: partLabel(result, pool.name) }} was`) ??
    (hot && msg`the hot partition of ${{ name: hot.queue }} was${hot.busy < FULL ? " nearly" : ""}`);
  return what ? msg`${what} saturated` : undefined;
}

/** "web was saturated, so a longer run may miss goals" */
export function saturatedAtEndText(result: Result): Sentence | undefined {
  const what = saturatedPartsText(result);
  return what && msg`${what}, so a longer run may ${result.goals?.length ? "miss goals" : "fare worse"}`;
}

/** Beside other missed goals, nothing else would warn of a queue whose messages are not late yet. */
export function growingQueueText(result: Result): Sentence | undefined {
  const isTold = (queue: string) =>
    Boolean(result.books?.[queue]?.late) || result.goals?.some(({ unsettled }) => unsettled?.includes(queue));
  const name = stuckQueues(result).find((queue) => !isTold(queue));
  return name === undefined
    ? undefined
    : msg`the consumers of ${{ name }} were saturated, so a longer run may fare worse`;
}

/** A service or a single consumer that is busier has long backlogs now and then. */
const NEARLY_FULL = 0.9;

/** A queue whose largest partition keeps its owner busy, while the other consumers may be idle, and the load of that owner. */
function hotQueue(result: Result, last: number): { queue: string; busy: number } | undefined {
  return Object.keys(result.books ?? {})
    .filter((queue) => scenarioValue(result, "queues", queue, "largest") !== undefined)
    .map((queue) => {
      const { utilisation = [], depth = [] } = result.series.parts.queues?.[queue] ?? {};
      // A consumer that is always busy with batches that are not full can take more.
      const batch = Number(scenarioValue(result, "queues", queue, "batch", "size"));
      if (batch > 1 && (depth[last] ?? 0) < batch) return { queue, busy: 0 };
      const ofAll = mean(utilisation.slice(0, last + 1).slice(-LAST_WINDOWS)) ?? 0;
      return { queue, busy: (consumerSkew(result, queue) ?? 0) * ofAll };
    })
    .find(({ busy }) => busy > NEARLY_FULL);
}
