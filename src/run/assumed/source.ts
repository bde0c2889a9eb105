import type { Figure } from "../../result/figures/figure.ts";
import type { VerdictAssumption } from "../../result/schema/verdict-assumption.ts";
import type { Budget } from "../../scenario/scenario.ts";
import type { ObservedRun } from "../observe/observed.ts";

/** Looks for one kind of assumption behind a met budget. It finds none unless the run had the situation in which the key matters. */
export type AssumptionSource = (budget: Budget, figure: Figure, run: ObservedRun) => VerdictAssumption[];
