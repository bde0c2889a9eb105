import { titleOf } from "../../findings/form/title.ts";
import { judgementOf } from "../../findings/judgement.ts";
import { availabilityOf } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import { msg, plainText, type Sentence } from "../../result/text/message.ts";
import { shorten } from "../safe-text.ts";
import type { View } from "../view.ts";

interface Outcome {
  readonly step: Step;
  readonly answeredShare: number;
}

/** The answered share of each step that had requests, the lowest first. */
export function outcomes(result: Result): Outcome[] {
  return usedSteps(result)
    .map((step) => ({ step, answeredShare: availabilityOf(result, step).value }))
    .sort((a, b) => a.answeredShare - b.answeredShare);
}

const WORSE = { good: 0, warn: 1, bad: 2 } as const;

/** How many of the shown seeds went well, and what happened with the worst one. */
export function judge(view: View): Sentence {
  const all = [view, ...view.seeds].map(({ result }) => ({ ...judgementOf(result), result }));
  const worst = all.reduce((a, b) => {
    const one = WORSE[a.tone];
    const other = WORSE[b.tone];
    if (one !== other) return other > one ? b : a;
    return answeredAtWorst(b.result) < answeredAtWorst(a.result) ? b : a;
  });
  // If a seed has no verdict, because of a coarse scale or wrong books, there is none over all seeds.
  if (worst.doubt !== undefined) return msg`No verdict: ${worst.doubt.why}`;
  const good = all.filter(({ tone }) => tone === "good").length;
  const where = good === all.length ? `All ${all.length} runs` : `${good} of ${all.length} runs`;
  // The figures are plain text, because they are in the worst seed's result, not in the page's.
  const text = plainText(titleOf(worst.result));
  const worstText = `${shorten(worst.result.seed, 24)}: ${text.charAt(0).toLowerCase()}${text.slice(1)}`;
  return msg`${{ name: where }} with different seeds went well. The worst had seed ${{ name: worstText }}`;
}

const answeredAtWorst = (result: Result): number => outcomes(result)[0]?.answeredShare ?? 1;
