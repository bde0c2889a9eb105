import { isOn } from "../../result/figures/budget-figures.ts";
import { BUSY_FAMILIES, highestLevel, loadOf } from "../../result/figures/part-levels.ts";
import { type JsonRecord, textMember } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";

import { goalsText } from "./verdict-text.ts";

/** A part that is down has no load, so a goal on utilisation is met by an outage, too. */
export function unmeasuredText(result: Result): Sentence | undefined {
  for (const goal of result.goals ?? []) {
    const budget = goal.isKept && goal.max !== null ? budgetOf(result, goal) : undefined;
    const text = budget && withoutLoad(result, budget);
    if (text !== undefined) return text;
  }
  return undefined;
}

function withoutLoad(result: Result, budget: JsonRecord): Sentence | undefined {
  const { incidents = [], clock, series } = result;
  const family = BUSY_FAMILIES.find((family) => family === budget.of);
  if (!isOn(budget, "load") || family === undefined) return undefined;
  const parts = Array.isArray(budget.parts) ? new Set<string>(budget.parts) : undefined;
  const isIdle = incidents.some(({ atMs, untilMs }) => {
    // Work that has begun may still end in the first window.
    const span = { fromMs: atMs + series.partWindowMs, toMs: Math.min(clock.toMs, untilMs ?? clock.toMs) };
    const load = highestLevel(result, loadOf(family), parts, span);
    return load.kind === "level" && load.value === 0;
  });
  return isIdle
    ? msg`the components that ${{ name: goalsText([textMember(budget, "id")]) }} covers did no work during a fault, so their low utilisation proves nothing`
    : undefined;
}
