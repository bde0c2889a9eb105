import type { ScenarioInput, ScenarioSource } from "../../scenario/load.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { InputError } from "../input-error.ts";

interface ReadScenario {
  readonly scenario: AnyScenario;
  readonly source: ScenarioSource;
}

/** Returns a function that reads the scenario with overrides. That function throws an InputError with all problems of the scenario. */
export async function scenarioReader(
  input: ScenarioInput,
): Promise<(overrides: readonly string[]) => ReadScenario> {
  const { loadAny } = await import("../../scenario/load.ts");
  const { formatProblem } = await import("../../scenario/problem.ts");
  return (overrides) => {
    const loaded = loadAny(input, { set: overrides });
    if (loaded.ok) return loaded;
    throw new InputError(loaded.problems.map(formatProblem).join("\n"));
  };
}

/** Like `scenarioReader`, for a scenario of kind architecture. @param hasGoals whether its budgets are replaced by goals, by default the usual ones */
export async function architectureReader(
  input: ScenarioInput,
  hasGoals = true,
): Promise<(overrides: readonly string[]) => Scenario> {
  const { withGoals } = await import("../../analysis/experiment/budgets.ts");
  const { architectureOf } = await import("../../scenario/by-kind.ts");
  const read = await scenarioReader(input);
  return (overrides) => {
    const { scenario, source } = read(overrides);
    const architecture = architectureOf(scenario);
    if (architecture !== undefined) return hasGoals ? withGoals(architecture) : architecture;
    throw new InputError(
      `${source.files[0]}: found a lab, expected a scenario of kind architecture. For labs, use hongbao capacity`,
    );
  };
}
