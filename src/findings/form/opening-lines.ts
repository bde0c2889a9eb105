import { LOSS_SHARES } from "../../result/derived/losses.ts";
import type { Result } from "../../result/result.ts";
import type { Explanation, Line } from "../../result/schema/form.ts";
import { sumAt } from "../../result/text/message.ts";
import { observationsOf } from "../run/impact-at-time.ts";

/** Lines whose counts the table of requests has, too. */
const IN_REQUESTS: readonly Line["kind"][] = ["answered", "unanswered", "reduced"];

/** Lines on errors and latency, which the timeline and the table of requests show in other ways once a fault has an impact. */
const WITH_FAULTS: readonly Line["kind"][] = ["outage", "worstMinute", "slow", "waited"];

/** Counts that no table has. They are repeated only if the timeline names them as the impact of a fault. */
const IF_IN_TIMELINE = ["unseen", "late"] as const;

function repeatedKinds(result: Result): Line["kind"][] {
  const impacts = observationsOf(result);
  return [
    ...IN_REQUESTS,
    ...(impacts.length > 0 ? WITH_FAULTS : []),
    ...IF_IN_TIMELINE.filter((kind) => impacts.some((impact) => impact.kind === kind)),
  ];
}

/** The verdict and the impact for a terminal. If all is well, they leave out what the tables below them say. */
export function openingLines(result: Result, { lines, verdict, tone }: Explanation): Line[] {
  const isWell = verdict === "met" && tone !== "bad";
  const repeated = isWell ? repeatedKinds(result) : [];
  const retriesMin = LOSS_SHARES.many * sumAt(result, "totals", "*", "offered").value;
  return lines.filter(({ question, kind, count = 0, isOpenEnded }) => {
    if (question !== "what") return false;
    return kind === "retries" ? count >= retriesMin : isOpenEnded || !repeated.includes(kind);
  });
}
