import type { Budget } from "../scenario.ts";

/** Why budgets may have been misread, each with its path. */
export const doubtsOnBudgets = (budgets: readonly Budget[]): string[] =>
  budgets.flatMap(({ id, severity, doubt }) =>
    doubt === undefined || severity === "off" ? [] : `budgets.${id}: ${doubt}`,
  );
