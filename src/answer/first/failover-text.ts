import { takesCampuses } from "../../result/lost-places.ts";
import { constant, msg, type Sentence, sumAt } from "../../result/message.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { timeText } from "./at-servers.ts";

/** How the failover at this index went. */
export function failoverText(result: Result, place: number): Sentence {
  const first = result.failovers?.[place];
  if (first === undefined) return [];
  const after = timeText(sumAt(result, "failovers", place, "servesAfterMs"));
  const isBack = (result.incidents ?? []).some(
    ({ part, atMs, untilMs }) =>
      part === first.from &&
      atMs <= first.atMs &&
      (untilMs ?? Number.POSITIVE_INFINITY) <= first.atMs + first.servesAfterMs,
  );
  const { fromMs, partWindowMs, parts } = result.series;
  const { commitsUtilisation: commits = [] } = parts.sets?.[first.set] ?? {};
  const windowAt = (ms: number) => Math.floor((ms - fromMs) / partWindowMs);
  const isStuck =
    (commits[windowAt(first.atMs) - 1] ?? 0) > 0 &&
    commits[windowAt(first.atMs + first.servesAfterMs) + 1] === 0;
  // The leader of a lost data centre may be replaced long before requests are sent elsewhere.
  const isOfCampus = result.incidents?.some(({ kind, atMs }) => takesCampuses(kind) && atMs === first.atMs);
  const elsewhereMs = Number(scenarioValue(result, "sets", "elsewhere"));
  const limitation =
    isOfCampus && !hasPackets(result) && Number.isFinite(elsewhereMs) && elsewhereMs > 2 * first.servesAfterMs
      ? msg`, but got requests only after ${timeText(constant(elsewhereMs))}`
      : [isStuck ? ", but committed no writes at first" : ""];
  return isBack
    ? msg`no replica took over until the failed one was back, after ${after}`
    : msg`a replica took over, after ${after}${limitation}`;
}
