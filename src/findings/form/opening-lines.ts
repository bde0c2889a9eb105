import { LOSS_SHARES } from "../../result/derived/losses.ts";
import type { Result } from "../../result/result.ts";
import type { Explanation, Line } from "../../result/schema/form.ts";
import { sumAt } from "../../result/text/message.ts";
import { faultHarmsOf } from "./fault-impacts.ts";

/** Lines whose counts the table of requests has, too. */
const IN_REQUESTS: readonly Line["kind"][] = ["answered", "unanswered", "reduced"];

/** Lines whose events the timeline has as the impact of its faults. */
const IN_TIMELINE: readonly Line["kind"][] = ["outage", "worstMinute", "unseen", "late", "slow", "waited"];

/** The verdict and the impact for a terminal. If all is well, they leave out what the tables below them say. */
export function openingLines(result: Result, { lines, verdict, tone }: Explanation): Line[] {
  const isWell = verdict === "met" && tone !== "bad";
  const repeated = isWell ? [...IN_REQUESTS, ...(faultHarmsOf(result).length > 0 ? IN_TIMELINE : [])] : [];
  const retriesMin = LOSS_SHARES.many * sumAt(result, "totals", "*", "offered").value;
  return lines.filter(({ question, kind, count = 0, isOpenEnded }) => {
    if (question !== "what") return false;
    return kind === "retries" ? count >= retriesMin : isOpenEnded || !repeated.includes(kind);
  });
}
