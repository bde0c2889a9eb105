import { lastPartWindow } from "../../result/derived/last-window.ts";
import { lateQueues } from "../../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { repeatedMessages } from "../../result/derived/people-of.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { FULL } from "../../result/parts/part-loads.ts";
import { consumerRows } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import { coreStepsOf, hasPackets } from "../../result/steps.ts";
import { sumAt } from "../../result/text/message.ts";

/**
 * Whether a goal is missed, many requests of some kind went unanswered, or some did and a longer run may fare worse. Messages count if they are
 * missing or repeated, or late behind consumers that are busy to the end.
 */
export function wentWrong(own: Result): boolean {
  const { goals = [], totals, scale } = own;
  if (goals.some(({ isKept }) => isKept === false)) return true;
  const isMany = (count: number, of: number) =>
    count >= Math.max(LOSS_SHARES.some * of, REPORTED_MIN * scale.k);
  const isUnsettled = goals.some(({ unsettled }) => unsettled !== undefined);
  const isBusyAtEnd = (queue: string) =>
    consumerRows(own, queue).some(({ busy }) => (busy[lastPartWindow(own)] ?? 0) > FULL);
  return (
    isMany(unansweredRequests(own).value, isUnsettled ? 0 : sumAt(own, "totals", "*", "offered").value) ||
    coreStepsOf(own).some((step) => isMany(unansweredRequests(own, step).value, totals[step].offered)) ||
    lateQueues(own).some(({ queue }) => isBusyAtEnd(queue)) ||
    Object.entries(own.books ?? {}).some(
      ([queue, { missing, owed }]) =>
        isMany(missing, owed) || (!hasPackets(own) && isMany(repeatedMessages(own, queue).value, owed)),
    )
  );
}
