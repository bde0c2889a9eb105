import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { segmentsOf } from "../../result/component-id.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import { hasCountedErrors } from "../../result/figures/latency-errors.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import type { ShareBudget } from "../observe/observe-requests.ts";
import type { LatencyBudget } from "../observe/unanswered.ts";

export const isOfLatency = (budget: Budget): budget is LatencyBudget => isOn(budget, "response time");

/** A budget on just the requests of one figure, without slices. Undefined for a figure that does not tell good requests from bad ones. */
export function requestBudgetOf({
  budget,
  figure,
}: {
  readonly budget: Budget;
  readonly figure: Figure;
}): ShareBudget | LatencyBudget | undefined {
  if (isOn(budget, "responses", "duration")) {
    const { id, severity, confidence, steps, answers, good: min } = budget;
    return { id, severity, confidence, steps, answers, min, figure: "availability", judge: "together" };
  }
  if (!countsErrors(budget) && !isOfLatency(budget)) return undefined;
  const { slices: _, ...whole } = budget;
  return {
    ...whole,
    ...onlyPart(budget.judge, figure),
    // If the figure leaves out errors, its slices must, too.
    ...(isOfLatency(budget) && !hasCountedErrors([figure]) && { errors: "ignore", measures: undefined }),
  } as ShareBudget | LatencyBudget;
}

/** The keys that restrict a budget to one of the parts that it judges each. */
function onlyPart(judge: ShareBudget["judge"], { parts }: Figure) {
  const part = parts[0]?.part ?? "";
  if (judge === "eachStep") return { judge: "together", steps: part === "won" ? part : [part] };
  if (judge !== "each") return {};
  const [region, carrier] = segmentsOf(part);
  return { judge: "together", regions: [region], ...(carrier !== undefined && { carriers: [carrier] }) };
}

/** The width of the windows in which the run has counted a budget's requests [ms]. */
export function finestWindowMs(budget: Budget, { edges, params }: WorldSnapshot): number {
  if (!isOfLatency(budget)) return STEP_WINDOW_MS;
  const windows = edges[0]?.latencies[0]?.[`${budget.clock}Windows`];
  return windows?.[params.steps.lastIndexOf(budget.step)]?.windowMs ?? STEP_WINDOW_MS;
}
