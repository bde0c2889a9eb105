import { isOn } from "../result/figures/budget-figures.ts";
import { type JsonRecord, scenarioList } from "../result/resolved.ts";
import type { Goal, Result } from "../result/result.ts";
import { GROUPS, type Group, stepsOf } from "../result/steps.ts";

/** Releases that left out requests without an end. */
const EARLIER = /^0\.[0-6]\./;
/** Keys that limit a budget to some of the requests. */
const PARTLY = ["when", "slices", "regions", "carriers"];

/** A stored result with its goals counted by today's rule: a request that still waits at the end of the run got no answer. */
export function recounted(result: Result): Result {
  const { engine, goals } = result;
  const isWaiting = stepsOf(result).some((step) => result.totals[step].inFlight > 0);
  if (goals === undefined || !isWaiting || !EARLIER.test(engine.version)) return result;
  const budgets = scenarioList(result, "budgets");
  return {
    ...result,
    goals: goals.map((goal) => {
      const budget = budgets.find(({ id }) => id === goal.id);
      return budget === undefined || !isWhole(budget) ? goal : recountGoal(result, goal, budget);
    }),
  };
}

const isWhole = (budget: JsonRecord): boolean =>
  isOn(budget, ["responses", "failures"], "share") && PARTLY.every((key) => budget[key] === undefined);

function recountGoal(result: Result, goal: Goal, { steps, answers }: JsonRecord): Goal {
  const named = stepsOf(result).filter((step) => Array.isArray(steps) && steps.includes(step));
  const group = typeof steps === "string" && steps in GROUPS ? GROUPS[steps as Group](result) : named;
  let offered = 0;
  let part = 0;
  for (const step of group) {
    const { offered: all, answered, failed, inFlight } = result.totals[step];
    const lost = Object.values(failed).reduce((sum, count) => sum + count, inFlight);
    offered += all;
    part += isOn(goal, "failures") ? lost : answered.full + (answers === "full" ? 0 : answered.degraded);
  }
  if (offered === 0) return goal;
  const { max, min } = goal;
  const value = part / offered;
  return { ...goal, value, isKept: (max === null || value <= max) && (min === null || value >= min) };
}
