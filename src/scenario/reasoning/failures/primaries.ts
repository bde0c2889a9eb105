import { hasTrait } from "../../../result/fault-traits.ts";
import { setsCoveredBy } from "../../budgets/set-databases.ts";
import { replicasHitBy } from "../../databases/replica-names.ts";
import { faultsSchema } from "../../parts/faults.ts";
import type { Budget, Scenario } from "../../scenario.ts";
import { type Failure, faultsAt } from "./catalogue.ts";
import { TOTAL_MODES } from "./modes.ts";

const faultsOf = (failure: Failure) => faultsSchema.parse(faultsAt(failure, "0s"));

/** The databases and sets whose primaries a failure stops or cuts off. */
export function primariesTakenBy(failure: Failure, scenario: Scenario): string[] {
  if (![...TOTAL_MODES, "isolated"].includes(failure.mode)) return [];
  return replicasHitBy(faultsOf(failure), scenario).flatMap(({ of, number }) => (number === 0 ? of : []));
}

/** Whether a failure stops the writes to a database that a budget covers. */
export function stopsWrites(failure: Failure, budget: Budget, scenario: Scenario): boolean {
  if (!TOTAL_MODES.includes(failure.mode) || !("of" in budget)) return false;
  const covered = [budget.of, ...setsCoveredBy(budget, scenario)];
  const stopped = faultsOf(failure).flatMap((fault) =>
    hasTrait(fault, "stops setDatabase") ? fault.set : [],
  );
  return [...stopped, ...primariesTakenBy(failure, scenario)].some((name) => covered.includes(name));
}
