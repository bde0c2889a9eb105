import { greatest } from "d3-array";
import { isLatenessWithinGoals } from "../../result/late-messages.ts";
import { capitaliseSentence, msg, type Sentence } from "../../result/message.ts";
import { numberWord } from "../../result/people-text.ts";
import type { Result } from "../../result/result.ts";
import { SLOW_WEIGHT } from "../findings/slow-answers.ts";
import { faultGroupsOf } from "../first/fault-groups.ts";
import { budgetOf } from "../first/goal-words.ts";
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
        : msg`${goalCount(result, verdict)} ${trialText(result)}`;
    case "missed":
    case "undecided":
      return msg`${goalCount(result, verdict)}, with ${mainHarm(result)}`;
  }
}

/** What the goals had to withstand. A fault that acts on no part proves nothing. */
function trialText(result: Result): Sentence {
  const { length } = faultGroupsOf(result);
  return length === 0 || (result.untested ?? []).length > 0
    ? msg`at ${peakText(result)}`
    : msg`despite ${{ name: numberWord(length) }} fault${length === 1 ? "" : "s"}`;
}

/** What a harm weighs beside an unanswered request; default 1. */
const WEIGHTS: Partial<Record<Harm["kind"], number>> = {
  slow: SLOW_WEIGHT,
  waited: SLOW_WEIGHT,
  reduced: SLOW_WEIGHT ** 2,
  retries: -1,
};

/** Beside a missed goal, a harm that the goals allow would be taken for the reason. */
function isAllowed(result: Result, { kind }: Harm): boolean {
  if (kind === "late") return isLatenessWithinGoals(result);
  const missed = (result.goals ?? []).filter(({ isKept }) => isKept === false);
  return kind === "reduced" && missed.every((goal) => budgetOf(result, goal)?.answers !== "full");
}

function mainHarm(result: Result): Sentence {
  const harms = harmsOf(result).filter((harm) => verdictOf(result) !== "missed" || !isAllowed(result, harm));
  const main = greatest(harms, ({ kind, count }) => count.value * (WEIGHTS[kind] ?? 1));
  if (main === undefined || main.kind === "answered") return ["all requests answered"];
  return msg`${harmCount(result, main.count)}${main.count.value === 1 && main.of ? msg` of ${countIn(result, main.of)}` : []} ${main.what}`;
}
