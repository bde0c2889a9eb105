import type { About, NameWith, Shape, Subject } from "../../result/figures/budget-figures.ts";
import type { Budget } from "../scenario.ts";

/** The budgets whose metrics have a subject and a shape. */
export type BudgetOn<Of extends Subject, As extends Shape = Shape> = Extract<
  Budget,
  { figure: NameWith<{ subject: Of; shape: As }> }
>;

export type BudgetAbout<Target extends About> = Extract<Budget, { figure: NameWith<{ about: Target }> }>;
