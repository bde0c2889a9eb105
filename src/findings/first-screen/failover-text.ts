import { takesCampuses } from "../../result/fault-traits.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { constant, msg, type Sentence, sumAt } from "../../result/text/message.ts";
import { timeText } from "./at-servers.ts";

type Failover = NonNullable<Result["failovers"]>[number];

/** Every system has sets, whose replicas fail over even if no request reads or writes there. */
export function isUnusedSet(result: Result, part: string): boolean {
  const set = result.series.parts.sets?.[part];
  if (set?.readsRps === undefined || hasPackets(result)) return false;
  return ![set.readsRps, set.commitsRps, set.createsRps, set.failShare].some((values) =>
    values?.some(Boolean),
  );
}

/** How the failover at this index went. */
export function failoverText(result: Result, place: number): Sentence {
  const first = result.failovers?.[place];
  if (first === undefined) return [];
  const after = timeText(sumAt(result, "failovers", place, "servesAfterMs"));
  if (first.awaitsRecovery)
    return msg`a replica takes over after ${after}, but writes wait until the lost replicas are back`;
  return msg`a replica takes over after ${after}${waitForRequests(result, first) ?? []}`;
}

/** The leader of a lost data centre may be replaced long before requests are sent elsewhere, if they ever are. */
function waitForRequests(result: Result, { atMs, servesAfterMs }: Failover): Sentence | undefined {
  const loss = result.incidents?.find((one) => takesCampuses(one.kind) && one.atMs === atMs);
  if (loss === undefined || hasPackets(result)) return undefined;
  const lostMs = (loss.untilMs ?? result.clock.endedMs) - atMs;
  const elsewhereMs = Number(scenarioValue(result, "sets", "elsewhere") ?? 0);
  if (Math.min(elsewhereMs, lostMs) <= 2 * servesAfterMs) return undefined;
  return elsewhereMs < lostMs
    ? msg`, but gets requests only after ${timeText(constant(elsewhereMs))}`
    : [", but gets no requests while the data centre is down"];
}
