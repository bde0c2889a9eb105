import type { Figure } from "../../result/figures/figure.ts";
import { namedSteps } from "../../result/figures/target.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { usersOf } from "../observe/budget-users.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { stepName, stepNumbers } from "../observe/request-outcomes.ts";
import { coversPart } from "./doubt.ts";

/** The steps that a figure covers, and the counts of its users. A figure of parts covers all. */
export function requestsBehind(budget: Budget, figure: Figure, { world }: ObservedRun) {
  const steps = stepNumbers(namedSteps(budget) ?? "whole", world);
  const users = usersOf("judge" in budget ? budget : { judge: "together" }, world);
  const isByStep = "judge" in budget && budget.judge === "eachStep";
  return {
    steps: steps.filter((step) => !isByStep || coversPart(figure, stepName(step, world))),
    counts: users.flatMap(({ part, counts }) => (isByStep || coversPart(figure, part) ? counts : [])),
  };
}
