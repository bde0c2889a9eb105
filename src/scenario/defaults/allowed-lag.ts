import { least } from "d3-array";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import { ALLOWED_LAG } from "../parts/queues.ts";
import { wordAt } from "../schema/merge.ts";
import { childOf, type SourceNode } from "../text/located.ts";
import { duration, isQuantity } from "../units/unit.ts";

/**
 * The default of a queue's `allowedLag`, as a text, if the file implies one. Messages that are as young as the queue's `queueAge` budgets allow
 * are not late, unless another budget counts late messages.
 */
export function impliedLag(tree: SourceNode, queue: string): string | undefined {
  const common = wordAt(childOf(tree, "queues") ?? tree, "allowedLag");
  const budgets = childOf(tree, "budgets");
  const ofLateness = (budgets?.kind === "list" ? budgets.items : []).filter(
    (budget) => figureHas(metricOf(budget), "about", "messages") && wordAt(budget, "severity") !== "off",
  );
  if (common !== undefined || ofLateness.some((budget) => !isOn(metricOf(budget), "message age", "peak")))
    return common;
  const ages = ofLateness.flatMap((budget) =>
    wordAt(budget, "queue") === queue ? (wordAt(budget, "max") ?? []) : [],
  );
  const lowest = least(ages, msOf);
  // A message is late by its age when it has been handled, so a lower limit on waiting would make nearly all slow messages late.
  return lowest !== undefined && msOf(lowest) > msOf(ALLOWED_LAG) ? lowest : undefined;
}

/** The schema reports a text that is no duration. */
function msOf(text: string): number {
  const ms = duration.parse(text);
  return isQuantity(ms) ? ms : 0;
}

const metricOf = (budget: SourceNode) => ({ figure: wordAt(budget, "figure") });
