import { greatest, sort, sum } from "d3-array";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { traitsOf } from "../../result/figures/budget-figures.ts";
import { timedQueue } from "../../result/figures/target.ts";
import type { Goal, Incident, Result, Step } from "../../result/result.ts";
import { capitaliseSentence, msg, type Sentence, sumAt } from "../../result/text/message.ts";
import { numberWord } from "../../result/text/people-text.ts";
import { budgetOf, countsUnseen, hasReversedLimit, stepsOfGoal } from "../first-screen/budget-words.ts";
import { faultGroupsOf, incidentsOf } from "../first-screen/fault-groups.ts";
import { judgementOf } from "../judgement.ts";
import { sumOf } from "../run/accounts.ts";
import { kinds, NAMED_MAX, singularOrPlural } from "../run/count-text.ts";
import { SLOW_WEIGHT } from "../run/slow-answers.ts";
import { countIn, quotedList } from "./cells.ts";
import { type CountedImpact, impactCount, impactsOf } from "./impact.ts";
import { goalCount, peakText, stateOf, verdictOf } from "./verdict.ts";

/** The title of a page: one template for each verdict. */
export function titleOf(result: Result): Sentence {
  const verdict = verdictOf(result);
  switch (verdict) {
    case "noVerdict":
      return msg`No verdict: ${judgementOf(result).doubt?.why ?? []}`;
    case "noGoals":
      return capitaliseSentence(mainImpact(result));
    case "met":
      // Goals may be too lax for an impact, or expect it.
      return judgementOf(result).tone === "bad"
        ? msg`${goalCount(result, verdict)}, but ${mainImpact(result)}`
        : msg`${goalCount(result, verdict)} ${trialText(result)}`;
    case "missed":
    case "undecided": {
      const goals = (result.goals ?? []).filter((goal) => stateOf(result, goal) === verdict);
      return msg`${goalCount(result, verdict)}${reasonText(result, goals)}`;
    }
  }
}

/** What the goals had to withstand. A fault that acts on no part proves nothing. */
function trialText(result: Result): Sentence {
  const idle = (result.untested ?? []).map(({ path }) => path).filter((path) => path.startsWith("faults."));
  const acts = ({ fault }: Incident) =>
    fault === undefined ? idle.length === 0 : !idle.includes(`faults.${fault}`);
  const { length } = faultGroupsOf(result).filter((group) => incidentsOf(result, group).some(acts));
  return length === 0
    ? msg`at ${peakText(result)}`
    : msg`despite ${{ name: numberWord(length) }} fault${length === 1 ? "" : "s"}`;
}

/** What an impact weighs beside an unanswered request; default 1. */
const WEIGHTS: Partial<Record<CountedImpact["kind"], number>> = {
  slow: SLOW_WEIGHT,
  waited: SLOW_WEIGHT,
  reduced: SLOW_WEIGHT ** 2,
  retries: -1,
};

/** Whether a goal counts an impact: by its metric, and by its requests, queue or item. */
function isCounted(result: Result, goal: Goal, { kind, about = [] }: CountedImpact): boolean {
  const budget = budgetOf(result, goal);
  if (hasReversedLimit(goal) || !traitsOf(goal)?.impacts.some((counted) => counted === kind)) return false;
  if (kind === "unseen") return countsUnseen(result, goal);
  if (kind === "reduced") return budget?.answers === "full";
  const covered: readonly unknown[] = [...stepsOfGoal(result, goal), budget?.of, timedQueue(budget)];
  return about.every((name) => covered.includes(name));
}

/** The largest impact that some goals count, or else their names. A reader would take any other impact for the reason of their verdict. */
function reasonText(result: Result, goals: readonly Goal[]): Sentence {
  const impacts = impactsOf(result).flatMap((impact) => {
    const counting = goals.filter((goal) => isCounted(result, goal, impact));
    if (counting.length === 0) return [];
    return impact.kind === "unanswered" ? unansweredOf(result, counting, impact) : impact;
  });
  return impacts.length === 0
    ? msg`: ${{ name: quotedList(goals.map(({ id }) => id)) }}`
    : msg`, with ${mainImpact(result, impacts)}`;
}

/** The unanswered requests of the types that some goals cover. @param all the unanswered requests of all types */
function unansweredOf(result: Result, goals: readonly Goal[], all: CountedImpact): CountedImpact | [] {
  const countOf = (step: Step) => unansweredRequests(result, step);
  const covered = new Set(goals.flatMap((goal) => stepsOfGoal(result, goal)));
  if (sum(covered, (step) => countOf(step).value) === all.count.value) return all;
  const steps = sort(covered, (step) => -countOf(step).value)
    .filter((step) => countOf(step).value > 0)
    .slice(0, NAMED_MAX);
  if (steps.length === 0) return [];
  const count = sumOf(countOf, steps);
  return {
    kind: all.kind,
    count,
    of: sumOf((step) => sumAt(result, "totals", step, "offered"), steps),
    what: msg`${singularOrPlural(count, ["errors"])} in ${kinds(result, steps)}`,
  };
}

function mainImpact(result: Result, impacts = impactsOf(result)): Sentence {
  const main = greatest(impacts, ({ kind, count }) => count.value * (WEIGHTS[kind] ?? 1));
  if (main === undefined || main.kind === "answered") return ["no errors"];
  // "1 of 3,990 messages" needs no singular.
  const isOneOfMany = main.count.value === 1 && main.kind !== "unanswered";
  const of = isOneOfMany && main.of ? msg` of ${countIn(result, main.of)}` : [];
  return msg`${impactCount(result, main.count)}${of} ${main.what}`;
}
