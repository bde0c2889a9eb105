import { greatest } from "d3-array";
import { capitaliseSentence, msg, type Sentence } from "../../result/message.ts";
import type { Result } from "../../result/result.ts";
import { SLOW_WEIGHT } from "../findings/slow-answers.ts";
import { judgementOf } from "../judgement.ts";
import { countIn } from "./cells.ts";
import { type Harm, harmCount, harmsOf } from "./harm.ts";
import { goalCount, peakText, verdictOf } from "./verdict.ts";

/** The title of a page: one template for each verdict. */
export function titleOf(result: Result): Sentence {
  const verdict = verdictOf(result);
  switch (verdict) {
    case "noVerdict":
      return msg`No verdict: ${judgementOf(result).doubt?.why ?? []}`;
    case "noGoals":
      return capitaliseSentence(mainHarm(result));
    case "met":
      // Goals may be too lax for a harm, or expect it.
      return judgementOf(result).tone === "bad"
        ? msg`${goalCount(result, verdict)}, but ${mainHarm(result)}`
        : msg`${goalCount(result, verdict)} at ${peakText(result)}`;
    case "missed":
    case "undecided":
      return msg`${goalCount(result, verdict)}, with ${mainHarm(result)}`;
  }
}

/** What a harm weighs beside an unanswered request; default 1. */
const WEIGHTS: Partial<Record<Harm["kind"], number>> = {
  slow: SLOW_WEIGHT,
  waited: SLOW_WEIGHT,
  reduced: SLOW_WEIGHT ** 2,
  retries: -1,
};

function mainHarm(result: Result): Sentence {
  const main = greatest(harmsOf(result), ({ kind, count }) => count.value * (WEIGHTS[kind] ?? 1));
  if (main === undefined || main.kind === "answered") return ["all requests answered"];
  return msg`${harmCount(result, main.count)}${main.count.value === 1 && main.of ? msg` of ${countIn(result, main.of)}` : []} ${main.what}`;
}
