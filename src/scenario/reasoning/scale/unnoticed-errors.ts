/** How rough the errors of a fault may be without changing the verdict on any budget. */

import { min } from "d3-array";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { countsErrors } from "../../../result/figures/figure-groups.ts";
import type { Scenario } from "../../scenario.ts";
import { NO_LIMIT } from "../../units/unit.ts";

type Budget = Scenario["budgets"][number];

/** The share of a budget that rounding may use. A verdict that is this close to its limit is in doubt anyway. */
const ROUGH_SHARE = { ofErrors: 0.25, ofRecovery: 0.1 };
/** The share of errors that counts as an impact without a budget. */
const USUAL_ERRORS = 0.01;
/** Assumed period of a budget: at most that of a survey's run, and a short one if it has a `when` [ms]. */
const PERIOD_MS = { longest: 120_000, ofWhen: 10_000 };

/** The share of the requests that may fail or be slow; undefined if a few errors cannot change the budget's metric. */
function allowedErrors(budget: Budget): number | undefined {
  if (countsErrors(budget)) return isOn(budget, "responses") ? 1 - (budget.min ?? 1) : (budget.max ?? 0);
  if (isOn(budget, "response time", "quantile")) return 1 - budget.quantile;
  return isOn(budget, ["response time", "affected parts", "counter", "expired holds"]) ? 0 : undefined;
}

const judged = ({ budgets }: Scenario): Budget[] => budgets.filter(({ severity }) => severity !== "off");

/** The errors that no budget notices, as the time in which all requests would have to fail to cause them [ms]. */
export function unnoticedOutageMs(scenario: Scenario): number {
  const runMs = Math.min(PERIOD_MS.longest, scenario.run.to - scenario.run.begin);
  const allowedMs = judged(scenario).flatMap((budget) => {
    const share = allowedErrors(budget);
    if (share === undefined) return [];
    const whenMs = "when" in budget && budget.when !== undefined ? PERIOD_MS.ofWhen : runMs;
    return share * Math.min(whenMs, ("slices" in budget && budget.slices?.each) || runMs);
  });
  return ROUGH_SHARE.ofErrors * Math.min(USUAL_ERRORS * runMs, ...allowedMs);
}

/** The time by which the last error of a fault may come too early [ms]. */
export const unnoticedRecoveryMs = (scenario: Scenario): number =>
  ROUGH_SHARE.ofRecovery *
  (min(judged(scenario), (budget) =>
    isOn(budget, "responses", "duration") ? (budget.max ?? 0) : undefined,
  ) ?? NO_LIMIT);
