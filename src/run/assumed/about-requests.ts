import { isOn } from "../../result/figures/budget-figures.ts";
import { OUTCOMES } from "../../result/figures/figure-groups.ts";
import type { Budget } from "../../scenario/scenario.ts";

/** Whether a budget depends on how the calls of requests end. */
export const isAboutRequests = (budget: Budget): boolean => isOn(budget, [...OUTCOMES, "response time"]);
