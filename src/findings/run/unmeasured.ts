import { BUSY_FAMILIES, highestLevel, loadOf } from "../../result/figures/part-levels.ts";
import { durationText } from "../../result/number-text.ts";
import { type JsonRecord, textMember } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence, sumAt, withText } from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";

import { goalsText } from "./verdict-text.ts";

/** A part that is down has neither lag nor load, so a goal on these is met by an outage, too. */
export function unmeasuredText(result: Result): Sentence | undefined {
  for (const goal of result.goals ?? []) {
    const budget = goal.isKept && goal.max !== null ? budgetOf(result, goal) : undefined;
    const text = budget && (withoutReplica(result, budget) ?? withoutLoad(result, budget));
    if (text !== undefined) return text;
  }
  return undefined;
}

const nameOf = (budget: JsonRecord) => ({ name: goalsText([textMember(budget, "id")]) });

function withoutReplica(result: Result, budget: JsonRecord): Sentence | undefined {
  if (budget.figure !== "lag" || budget.sets !== undefined) return undefined;
  const [name] =
    Object.entries(result.databases ?? {}).find(
      ([name, { withoutReplicaMs }]) => (budget.of ?? name) === name && withoutReplicaMs,
    ) ?? [];
  if (name === undefined) return undefined;
  const time = withText(sumAt(result, "databases", name, "withoutReplicaMs"), (ms) => durationText(ms));
  return msg`${{ name }} had no running replica for ${time}, which ${nameOf(budget)} does not count as lag`;
}

function withoutLoad(result: Result, budget: JsonRecord): Sentence | undefined {
  const { incidents = [], clock, series } = result;
  const family = BUSY_FAMILIES.find((family) => family === budget.of);
  if (budget.figure !== "utilisation" || family === undefined) return undefined;
  const parts = Array.isArray(budget.parts) ? new Set<string>(budget.parts) : undefined;
  const isIdle = incidents.some(({ atMs, untilMs }) => {
    // Work that has begun may still end in the first window.
    const span = { fromMs: atMs + series.partWindowMs, toMs: Math.min(clock.toMs, untilMs ?? clock.toMs) };
    const load = highestLevel(result, loadOf(family), parts, span);
    return load.kind === "level" && load.value === 0;
  });
  return isIdle
    ? msg`the components that ${nameOf(budget)} covers did no work during a fault, so their low utilisation proves nothing`
    : undefined;
}
