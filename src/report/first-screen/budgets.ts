import { smallestOf } from "../../findings/causes/context.ts";
import {
  budgetIdOf,
  type GoalWords,
  goalWords,
  hasReversedLimit,
} from "../../findings/first-screen/budget-words.ts";
import type { FaultGroup } from "../../findings/first-screen/fault-groups.ts";
import type { Finding, FindingOf } from "../../findings/run/finding.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import { countText } from "../../result/number-text.ts";
import { scenarioList, textMember } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { distinctText } from "../../result/text/figure-text.ts";
import {
  constant,
  countAt,
  joined,
  minus,
  msg,
  type Sentence,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { badges } from "./badges.ts";
import { gauge } from "./bars.ts";

/** Number of met goals that are shown unfolded: the goals closest to their limits. */
const NEAREST = 4;
const ID_MAX = 40;
const TEXT_MAX = 300;

interface JudgedGoal extends GoalWords {
  readonly goal: Goal;
}

/**
 * The goals of the scenario: missed goals with their distance from the limit, grouped by cause, then the goals that were met.
 */
export function goals(
  { result }: View,
  faults: readonly FaultGroup[],
  findings: readonly Finding[],
): Markup | null {
  const all = (result.goals ?? []).map((goal, place): JudgedGoal => ({ goal, ...goalWords(result, place) }));
  if (all.length === 0) return null;
  const missed = all.filter(({ goal }) => goal.isKept === false);
  const open = all.filter(({ goal }) => goal.isKept === null);
  const met = all.filter(({ goal }) => goal.isKept === true).sort((a, b) => (b.used ?? 0) - (a.used ?? 0));
  const lucky = met.filter(({ goal }) => result.missedByChance?.goals.includes(goal.id));
  const kept = met.filter((one) => !lucky.includes(one));
  const near = missed.length + open.length + lucky.length === 0 ? kept.splice(0, NEAREST) : [];
  return html`<section id="goals" aria-labelledby="goals-title"><h2 id="goals-title">${sentence(heading(result, missed.length, all.length))}</h2>
<p class="note">A budget (SLO) is a limit on a metric. A bar shows how much of it was used.</p>
${byCause(faults, findings, missed).map(({ causes, of }) => html`${causes}${list(result, of)}`)}${open.length === 0 ? null : html`<h3>${open.every(({ goal }) => goal.between !== undefined) ? "Undecided after one run" : "Undecided"}</h3>${list(result, open)}`}${lucky.length === 0 ? null : html`<h3>Met in this run, but missed with other seeds</h3>${list(result, lucky)}`}${list(result, near)}${rest(result, kept, near.length + lucky.length > 0)}${switchedOff(result)}</section>`;
}

/** Names the goals that the scenario switches off, because "all goals met" does not cover them. */
function switchedOff(result: Result): Markup | null {
  const off = scenarioList(result, "budgets").filter((budget) => textMember(budget, "severity") === "off");
  if (off.length === 0) return null;
  return html`<p class="note">Turned off in the scenario, so not evaluated: <bdi>${off.map((budget) => textMember(budget, "id")).join(", ")}</bdi></p>`;
}

function heading(result: Result, missed: number, all: number): Sentence {
  const count = withText(countAt(result, ["goals", "*"]), countText);
  const kept = countAt(result, ["goals", "*", "isKept"], [">", 0.5]);
  const isJudged = missed + kept.value === all;
  if (isJudged && result.goals?.every((goal) => isFact(result, goal))) {
    if (all === 1)
      return [`The simulation ${kept.value === 1 ? "agrees" : "does not agree"} with what was published`];
    return msg`The simulation agrees with ${withText(kept, countText)} of ${count} published facts`;
  }
  if (isJudged && result.goals?.every((goal) => hasReversedLimit(goal)))
    return [missed === 0 ? "The system fails, as the scenario expects" : "The scenario expects a failure"];
  if (missed > 0 && all === 1)
    return msg`${withText(count, () => "Budget")} missed${atScaleText(result)}: ${{ name: result.goals?.[0]?.id ?? "" }}`;
  if (missed > 0)
    return msg`${withText(countAt(result, ["goals", "*", "isKept"], ["<", 0.5]), countText)} of ${count} budgets missed${atScaleText(result)}`;
  if (kept.value === 0) return [all === 1 ? "The budget is undecided" : "The budgets are undecided"];
  if (kept.value < all)
    return msg`${withText(kept, countText)} of ${count} budgets met, the other${all - kept.value === 1 ? "" : "s"} undecided`;
  // The verdict above already says that all goals were met.
  return [
    all === 1 ? "How close the budget came to its limit" : "How close the budgets came to their limits",
  ];
}

/** Whether a goal is a published fact about an outage, which the simulation has to reproduce. */
const isFact = (result: Result, goal: Goal): boolean =>
  scenarioList(result, "published", "statements").some((of) => textMember(of, "budget") === budgetIdOf(goal));

/** Groups missed goals by the causes without which they would have been met. */
function byCause(faults: readonly FaultGroup[], findings: readonly Finding[], missed: readonly JudgedGoal[]) {
  const causes = findings.flatMap((finding) => (finding.kind === "cause" ? [finding] : []));
  const groups = new Map<string, { causes: Markup | null; of: JudgedGoal[] }>();
  for (const one of missed) {
    const ways = smallestOf(causes.filter(({ goals }) => goals.includes(one.goal.id)));
    const sure = ways.filter(
      ({ without: { closeGoals, unconfirmedGoals = [] } }) =>
        ![...closeGoals, ...unconfirmedGoals].includes(one.goal.id),
    );
    const named = sure.length > 0 ? sure : ways;
    const key = JSON.stringify([sure.length > 0, named.map((way) => causes.indexOf(way))]);
    const group = groups.get(key) ?? { causes: without(faults, named, sure.length > 0), of: [] };
    group.of.push(one);
    groups.set(key, group);
  }
  // Below the heading of a cause, goals that are missed even without it would seem to be met.
  return [...groups.values()].sort((a, b) => Number(a.causes !== null) - Number(b.causes !== null));
}

/** "Would have been met without the cut line, or without the slow database". */
function without(
  faults: readonly FaultGroup[],
  ways: readonly FindingOf<"cause">[],
  isSure: boolean,
): Markup | null {
  if (ways.length === 0) return null;
  const hit = faults.filter(({ places }) =>
    ways.some((way) => places.some((place) => way.faults.includes(place))),
  );
  const names = ways.map(withoutText);
  return html`<h3>${badges(faults, hit)}${isSure ? "Would" : "Might"} have been met ${sentence(joined(names, ", or "), 200)}</h3>`;
}

function list(result: Result, of: readonly JudgedGoal[]): Markup | null {
  if (of.length === 0) return null;
  return html`<ul class="goals">${of.map(
    ({ goal, text, value, used }) =>
      html`<li><strong><bdi>${shorten(goal.id, ID_MAX)}</bdi></strong><b>${sentence(value, TEXT_MAX)}</b><span>${sentence(text, TEXT_MAX)}${shortfallNote(result, goal)}</span>${used === undefined || hasReversedLimit(goal) ? null : gauge(used, isLateness(goal) ? "late" : "cost")}</li>\n`,
  )}</ul>`;
}

/** The bar of a minimum share measures the gap to 100 %, so it is not as long as the value. */
function shortfallNote(result: Result, goal: Goal): Markup | null {
  const { unit, value, min, max } = goal;
  if (unit !== "share" || max !== null || (value ?? 1) >= 1 || (min ?? 1) >= 1 || hasReversedLimit(goal))
    return null;
  const place = result.goals?.indexOf(goal) ?? 0;
  const gapOf = (member: "value" | "min") =>
    withText(minus(constant(1), sumAt(result, "goals", place, member)), (gap) =>
      distinctText(gap < 0.1 ? 2 : 3, gap, "share", [1 - (value ?? 1), 1 - (min ?? 1)]),
    );
  return html`<small>${sentence(msg`Error budget: ${gapOf("value")} used, ${gapOf("min")} allowed.`)}</small>`;
}

const isLateness = (goal: Goal): boolean => figureHas(goal, "about", "messages");

function rest(result: Result, kept: readonly JudgedGoal[], hasMore: boolean): Markup | null {
  if (kept.length === 0) return null;
  return html`<details><summary>✓ ${sentence([withText(constant(kept.length), countText)])} ${hasMore ? "more " : ""}met</summary>${list(result, kept)}</details>`;
}

/** The change whose run proves a cause: "without the cut line". */
const withoutText = ({ what, shortage }: FindingOf<"cause">): Sentence =>
  msg`without ${what}${shortage === undefined ? [] : msg` and with ${shortage.more}`}`;

/** Follows "missed" if a finer scale may decide differently. */
const atScaleText = ({ scale: { k, decisive = k } }: Result): string =>
  k > decisive ? " at this scale" : "";
