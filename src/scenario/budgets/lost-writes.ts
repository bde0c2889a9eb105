import type { Budget } from "../scenario.ts";

/** Whether a budget counts the lost writes of all sets and databases together. No other budget limits those of sets. */
export const countsAllLostWrites = (budget: Budget): boolean =>
  budget.figure === "count" && budget.of === "staleness.lostWrites";

/** Whether a budget is about lost writes: those of this database, or of any. */
export const isOnLostWrites = (budget: Budget, database?: string): boolean =>
  budget.figure === "rpo" || budget.figure === "lostWrites"
    ? budget.of === (database ?? budget.of)
    : countsAllLostWrites(budget);
