/** The coarsest scale at which a single run has enough simulated requests for its budgets. */

import { min, sum } from "d3-array";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { samplesForQuantile } from "../../../result/figures/figure.ts";
import { countsErrors } from "../../../result/figures/figure-groups.ts";
import { oncePer } from "../../../result/once-per.ts";
import type { BudgetOn } from "../../budgets/budget-on.ts";
import { budgetSpan, isMisfit } from "../../budgets/budget-span.ts";
import type { Budget, Scenario } from "../../scenario.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { begunIn } from "../flow/rates.ts";
import { withSteadyTraffic } from "../flow/steady.ts";

/** A quantile gets this many times the samples that a verdict needs. With only these, one run in four is far too low. */
const QUANTILE_FACTOR = 2;
/** A limit on errors must allow this many simulated ones in a run. Five runs without errors then prove it. */
const ERRORS_MIN = 5;

type BudgetOfRequests =
  BudgetOn<"response time", "quantile"> | BudgetOn<"responses" | "refusals" | "failures", "share">;

const isOfRequests = (budget: Budget): budget is BudgetOfRequests =>
  (countsErrors(budget) || isOn(budget, "response time", "quantile")) && budget.severity !== "off";

export const scaleForBudgets = oncePer(
  (scenario: Scenario): number =>
    min(
      scenario.budgets.filter(isOfRequests),
      (budget) => fewestRequests(scenario, budget) / samplesFor(budget),
    ) ?? NO_LIMIT,
);

function samplesFor(budget: BudgetOfRequests): number {
  const { samples = 1 } = budget;
  if (isOn(budget, "response time"))
    return Math.max(samples, QUANTILE_FACTOR * samplesForQuantile(budget.quantile));
  const allowedShare = isOn(budget, "responses") ? 1 - (budget.min ?? 0) : (budget.max ?? 1);
  return Math.max(samples, ERRORS_MIN / allowedShare);
}

/** The real requests in the smallest region, request type or time slice that a budget judges. */
function fewestRequests(scenario: Scenario, budget: BudgetOfRequests): number {
  const { when, slices, judge } = budget;
  const span = budgetSpan(when, scenario);
  const period = isMisfit(span)
    ? undefined
    : { fromMs: span.fromMs, toMs: Math.min(span.toMs, scenario.run.to) };
  if (period === undefined || period.toMs <= period.fromMs) return NO_LIMIT;
  const isApart = judge === "worst" || judge === "each";
  const together = (values: readonly number[], areApart: boolean) =>
    areApart ? min(values.filter((value) => value > 0)) : sum(values);
  const { requests } = begunIn(withSteadyTraffic(scenario, period), undefined);
  const rates = typesOf(scenario, budget).map((type) => requests.get(type) ?? 0);
  const users = scenario.regions.map(({ id, users }) => ((budget.regions?.includes(id) ?? true) ? users : 0));
  const rateRps = (together(rates, judge === "eachStep") ?? 0) * (together(users, isApart) ?? 0);
  // No scale gives samples to a budget without traffic.
  return (rateRps * Math.min(period.toMs - period.fromMs, slices?.each ?? NO_LIMIT)) / 1000 || NO_LIMIT;
}

function typesOf({ requests = {} }: Scenario, budget: BudgetOfRequests): readonly string[] {
  if (isOn(budget, "response time")) return [budget.step];
  const { steps } = budget;
  if (Array.isArray(steps)) return steps;
  return Object.entries(requests).flatMap(([type, { core }]) => (core || steps === "whole" ? type : []));
}
