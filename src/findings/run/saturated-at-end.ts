import { mean, sum } from "d3-array";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { isOnlyCatchingUp } from "../../result/parts/draining.ts";
import { UTILISATION_CROWDED } from "../../result/parts/headroom.ts";
import { FULL, partLoads } from "../../result/parts/part-loads.ts";
import { consumerSkew } from "../../result/parts/queue-utilisation.ts";
import { LAST_WINDOWS, stuckQueues } from "../../result/parts/stuck-queues.ts";
import { consumerRows, metricsOfRow, type Values } from "../../result/parts/utilisation.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { hasClosedClients } from "./closed-clients.ts";

/** A service, pool, item or queue that is saturated or nearly so when the traffic ends. Goals may be met only because its queue had no time to grow. */
function saturatedPartsText(result: Result): Sentence | undefined {
  // Clients that wait for their answers keep a service busy, but cannot overload it.
  if (stepsOf(result).some((step) => hasClosedClients(result, step))) return undefined;
  // Blocked threads have a sentence of their own.
  if (blockedThreadsText(result)) return undefined;
  const last = lastPartWindow(result);
  const loads = partLoads(result).filter((load) => !isOnlyCatchingUp(result, load));
  const recentOf = (load?: (typeof loads)[number]) => lastWindowsOf(load?.full, last);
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
    busyConsumers(result, last);
  return what ? msg`${what} saturated` : undefined;
}

/** "web was saturated, so a longer run may miss budgets" */
export function saturatedAtEndText(result: Result): Sentence | undefined {
  const what = saturatedPartsText(result);
  return (
    what && msg`${what}, so a longer run may ${result.goals?.length ? "miss budgets" : "have worse results"}`
  );
}

/** Beside other missed goals, nothing else would warn of a queue whose messages are not late yet. */
export function growingQueueText(result: Result): Sentence | undefined {
  const name = stuckQueues(result).find((queue) => !result.books?.[queue]?.late);
  return name === undefined
    ? undefined
    : msg`the consumers of ${{ name }} were saturated, so a longer run may have worse results`;
}

/** A service or a queue that is busier has long backlogs now and then. */
const NEARLY_FULL = 0.9;

/** Consumers that are nearly always busy: "the consumers of events were nearly". The owner of a hot partition may be busy while the others are idle. */
function busyConsumers(result: Result, last: number): Sentence | undefined {
  const queues = Object.keys(hasPackets(result) ? {} : (result.books ?? {}));
  for (const row of queues.flatMap((queue) => consumerRows(result, queue))) {
    const { name } = row;
    const series = metricsOfRow(result, row);
    const recent = (metric: string) => lastWindowsOf(series[metric], last);
    // A consumer that is always busy with batches that are not full can take more.
    const batch = Number(scenarioValue(result, "queues", name, "batch", "size"));
    if (batch > 1 && ((series.ready ?? series.depth)?.[last] ?? 0) < batch) continue;
    const busy = mean(lastWindowsOf(row.busy, last)) ?? 0;
    const ofOwner = (consumerSkew(result, name) ?? 0) * busy;
    if (scenarioValue(result, "queues", name, "largest") !== undefined && ofOwner > NEARLY_FULL)
      return msg`the hot partition of ${{ name }} was${ofOwner < FULL ? " nearly" : ""}`;
    // Consumers that work off a backlog are busier than new messages keep them.
    const needed = busy * Math.min(1, sum(recent("publishedRps")) / sum(recent("doneRps")));
    if (needed > NEARLY_FULL && isCrowded(lastWindowsOf(row.busy, last)))
      return msg`the consumers of ${{ name }} were${needed < FULL ? " nearly" : ""}`;
  }
  return undefined;
}

const lastWindowsOf = (values: Values | undefined, last: number): Values =>
  values?.slice(0, last + 1).slice(-LAST_WINDOWS) ?? [];

const isCrowded = (shares: Values): boolean => shares.every((share) => (share ?? 0) > UTILISATION_CROWDED);
