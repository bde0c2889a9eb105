import { sum } from "d3-array";
import { REPORTED_MIN } from "../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../result/derived/losses.ts";
import { unansweredRequests } from "../result/derived/unanswered.ts";
import { countsErrors } from "../result/figures/figure-groups.ts";
import { scenarioList, textMember } from "../result/resolved.ts";
import type { Result, Step } from "../result/result.ts";
import { coreStepsOf, hasPackets, stepsOf, stepsOfBudget } from "../result/steps.ts";
import { dividedBy, plus, type SourcedNumber, sumAt } from "../result/text/message.ts";
import { budgetIdOf } from "./first-screen/budget-words.ts";

/** The requests that a report is about: those of the step that lost most, and of other steps that lost many. */
export interface Impact {
  readonly step: Step;
  /** Unanswered requests, and those that were never sent if these are many. */
  readonly lost: SourcedNumber;
  /** Share of all requests, including those never sent. */
  readonly share: SourcedNumber;
}

export function impactOf(result: Result): Impact {
  const main = mostAffectedStep(result);
  const hurt = [main, ...alsoHurt(result, main)];
  const lostIn = (step: Step) => unansweredRequests(result, step).value;
  const [worst = main] = hurt.toSorted((a, b) => lostIn(b) - lostIn(a));
  const steps = hurt.filter((step) => lostIn(step) >= ALSO_HURT_MIN * lostIn(worst));
  const step = steps.includes(main) ? main : worst;
  const unseen = sumAt(result, "totals", step, "unseen");
  const isUnseen = unseen.value / result.scale.k >= REPORTED_MIN;
  const sumOf = (countOf: (step: Step) => SourcedNumber) => steps.map(countOf).reduce(plus);
  const withUnseen = (count: SourcedNumber) => (isUnseen ? plus(count, unseen) : count);
  const offered = sumOf((other) => sumAt(result, "totals", other, "offered"));
  const lost = withUnseen(sumOf((other) => unansweredRequests(result, other)));
  return { step, lost, share: dividedBy(lost, withUnseen(offered)) };
}

/** Another step is included if it lost at least this share of the main step's losses. */
const ALSO_HURT_MIN = 0.1;

/** Other steps with many losses, whether or not a goal covers them. Only for systems other than the gala. */
function alsoHurt(result: Result, step: Step): Step[] {
  if (hasPackets(result)) return [];
  const lost = (other: Step) => unansweredRequests(result, other).value;
  const least = Math.max(REPORTED_MIN * result.scale.k, ALSO_HURT_MIN * lost(step));
  return stepsOf(result).filter((other) => other !== step && lost(other) >= least);
}

/** The step that lost most requests: among those of missed goals, else of the core. If hardly any were lost, the step with most requests. */
function mostAffectedStep(result: Result): Step {
  const core = coreStepsOf(result);
  const unanswered = stepsUnanswered(result);
  const all = unanswered.length > 0 ? unanswered : core.length > 0 ? core : stepsOf(result);
  const lost = (step: Step) => unansweredRequests(result, step).value;
  const offered = (step: Step) => result.totals[step].offered;
  const most =
    unanswered.length === 0 && sum(all, lost) < LOSS_SHARES.few * sum(all, offered) ? offered : lost;
  const [first] = all.toSorted((a, b) => most(b) - most(a) || offered(b) - offered(a));
  return first ?? "shake";
}

/** Steps with a missed availability goal. */
function stepsUnanswered(result: Result): Step[] {
  const missed = (result.goals ?? []).filter(({ isKept }) => isKept === false).map(budgetIdOf);
  const found = scenarioList(result, "budgets")
    .filter((budget) => missed.includes(textMember(budget, "id")) && countsErrors(budget))
    .flatMap((budget) => stepsOfBudget(result, budget));
  return [...new Set(found)];
}
