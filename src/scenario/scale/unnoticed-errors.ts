/** How rough the errors of a fault may be without changing the verdict on any budget. */
import { min } from "d3-array";
import type { Scenario } from "../scenario.ts";
import { NO_LIMIT } from "../units/unit.ts";

type Budget = Scenario["budgets"][number];

/** The share of a budget that rounding may use. A verdict that is this close to its limit is in doubt anyway. */
const ROUGH_SHARE = { ofErrors: 0.25, ofRecovery: 0.1 };
/** The share of errors that counts as an impact without a budget. */
const USUAL_ERRORS = 0.01;
/** Assumed period of a budget: at most that of a survey's run, and a short one if it has a `when` [ms]. */
const PERIOD_MS = { longest: 120_000, ofWhen: 10_000 };

/** The share of the requests that may fail or be slow; undefined if a few errors cannot change the budget's metric. */
function allowedErrors(budget: Budget): number | undefined {
  switch (budget.figure) {
    case "availability":
      return 1 - (budget.min ?? 1);
    case "refused":
    case "failed":
      return budget.max ?? 0;
    case "latency":
      return 1 - budget.quantile;
    case "meanLatency":
    case "blastRadius":
    case "count":
    case "lapsed":
      return 0;
    default:
      return undefined;
  }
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
  (min(judged(scenario), ({ figure, max = 0 }) => (figure === "recovery" ? max : undefined)) ?? NO_LIMIT);
