import { InputError } from "../scenario/input-error.ts";
import { loadScenario } from "../scenario/load.ts";
import type { Scenario } from "../scenario/scenario.ts";

/**
 * Reads a scenario that import has made, to simulate it.
 *
 * @throws InputError if the measured system exceeds a limit of scenarios
 */
export function readBack(text: string): Scenario {
  const loaded = loadScenario({ text, name: "import" });
  if (loaded.ok) return loaded.scenario;
  const problems = loaded.problems.map(
    ({ path, found, expected }) => `${path}: found ${found}, expected ${expected}`,
  );
  throw new InputError(
    `These parts cannot be simulated, so leave them out of the imported files:\n${problems.join("\n")}`,
  );
}
