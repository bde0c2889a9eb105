import { figureHas } from "../../result/figures/budget-figures.ts";
import type { Budget } from "../scenario.ts";

/** Whether a budget counts the requests of its `steps`. The `steps` of `staleReads` only select reads of a database. */
export const countsRequests = (budget: Budget): budget is Extract<Budget, { steps: unknown }> =>
  "steps" in budget && figureHas(budget, "about", "requests");
