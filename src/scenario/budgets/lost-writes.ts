import { isOn } from "../../result/figures/budget-figures.ts";
import type { Budget, Scenario } from "../scenario.ts";
import { setsCoveredBy } from "./set-databases.ts";

/** Whether a budget counts the lost writes of all sets and databases together. */
export const countsAllLostWrites = (budget: Budget): boolean =>
  isOn(budget, "counter") && budget.of === "staleness.lostWrites";

/** Whether a budget is about lost writes: those of this database, or of any. */
export const isOnLostWrites = (budget: Budget, database?: string): boolean =>
  isOn(budget, "lost writes") ? budget.of === (database ?? budget.of) : countsAllLostWrites(budget);

export const isOnLostWritesOfSet = (budget: Budget, set: string, scenario: Scenario): boolean =>
  countsAllLostWrites(budget) || (isOnLostWrites(budget) && setsCoveredBy(budget, scenario).includes(set));
