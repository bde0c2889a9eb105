import { figureHas } from "../../result/figures/budget-figures.ts";
import { isLoaded } from "../../result/figures/part-levels.ts";
import { timedQueue } from "../../result/figures/target.ts";
import { byKind } from "../by-kind.ts";
import type { AnyScenario, Budget } from "../scenario.ts";
import type { BudgetOn } from "./budget-on.ts";

/** The budgets of a scenario in the form that checks use. */
export function limitsOf(scenario: AnyScenario) {
  const inEveryRun = byKind<AnyScenario, (string | undefined)[]>(scenario, {
    architecture: ({ budgets }) => budgets.map(figureOfEveryRun),
    lab: ({ budgets }) =>
      budgets.map(({ of, figure, at }) => (at === undefined ? `${of}.${figure}` : undefined)),
  });
  return scenario.budgets.map((budget, i) => ({
    ...budget,
    max: limitValue(budget.max),
    min: limitValue(budget.min),
    inEveryRun: inEveryRun[i],
  }));
}

/** The number of a limit. In a lab, a limit also says whether it was written as a time. */
function limitValue(limit: number | { value: number } | undefined): number | undefined {
  return typeof limit === "object" ? limit.value : limit;
}

/** Keys that restrict a budget to a part of the run. */
const PARTIAL = ["regions", "carriers", "sets", "parts", "except", "when", "slices", "fault"];

/** The id of the standard figure, measured in every run, that equals a budget's figure apart from its losses; undefined if there is none. */
export function figureOfEveryRun(budget: Budget): string | undefined {
  const isPartial = PARTIAL.some((key) => (budget as Record<string, unknown>)[key] !== undefined);
  // Standard figures take all users together, and the worst of all components.
  const usualJudge = figureHas(budget, "about", "requests") ? "together" : "worst";
  if (isPartial || ("judge" in budget && budget.judge !== usualJudge)) return undefined;
  switch (budget.figure) {
    case "latency":
      return `${budget.step}.${budget.clock}.p${Number((100 * budget.quantile).toPrecision(12))}`;
    case "availability":
      return ofSteps(budget.steps, budget.answers === "full" ? "full" : "answered");
    case "refused":
    case "failed":
      return ofSteps(budget.steps, budget.figure);
    case "amplification":
      return ofSteps(budget.steps, "attempts");
    case "staleReads":
      return budget.of === undefined ? "reads.stale" : undefined;
    case "lateCredits":
    case "lateRecords":
      return timedQueue(budget) === "wallet" ? "credits.late" : undefined;
    case "moneyRight":
    case "allRight":
      return timedQueue(budget) === "wallet" ? "money.right" : undefined;
    case "ledgerError":
      return "ledger.error";
    case "utilisation":
      return isLoaded(budget.of) ? `${budget.of}.load` : undefined;
    case "queueAge":
      return budget.queue === "wallet" ? "queues.age" : undefined;
    case "lag":
      return budget.of === undefined ? "replicas.lag" : undefined;
    case "blastRadius":
      return budget.of === "sets" && budget.hurt === 0.01 ? "sets.hurt" : undefined;
    // Standard figures also include answers after the last arrivals, so they differ from the remaining budget figures.
    default:
      return undefined;
  }
}

type Steps = BudgetOn<"responses", "share">["steps"];

/** The figure's id begins with the name of the step or group of steps. */
function ofSteps(steps: Steps, figure: string): string | undefined {
  if (typeof steps === "string") return `${steps}.${figure}`;
  return steps.length === 1 ? `${steps[0]}.${figure}` : undefined;
}
