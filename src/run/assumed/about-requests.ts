import { budgetFigure } from "../../result/figures/budget-figures.ts";
import type { Budget } from "../../scenario/scenario.ts";

/** Whether a budget depends on how the calls of requests end. */
export const isAboutRequests = ({ figure }: Budget): boolean =>
  budgetFigure(figure)?.tells !== undefined || figure === "recovery";
