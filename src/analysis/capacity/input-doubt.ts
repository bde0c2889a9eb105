import { whyNoQuantile } from "../../scenario/budgets/unknown-spread.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";

/** The member of a search's result that says why no run of this input can pass; empty for clear input. */
export function inputDoubt(input: AnyScenario): { doubt?: string } {
  const scenario = architectureOf(input);
  if (scenario === undefined) return {};
  const [doubt] = [
    ...(scenario.doubts ?? []),
    ...scenario.budgets
      .filter(({ severity }) => severity === "error")
      .flatMap((budget) => budget.doubt ?? whyNoQuantile(budget, scenario) ?? []),
  ];
  return doubt === undefined ? {} : { doubt };
}
