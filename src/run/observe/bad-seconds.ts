import type { RequestCounts } from "../../model/measure/step-counts.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { isBad } from "../recovery/recovered.ts";
import { countIn, outcomesIn } from "./request-outcomes.ts";

export type RecoveryBudget = BudgetOn<"responses", "duration">;

/**
 * Returns a test for consecutive seconds. A second is bad if a smaller share of its requests than `good` was answered. A single loss spoils
 * no second if the time since the last bad one is good enough.
 */
export function badSecondTest(good: number): (answered: number, all: number) => boolean {
  let calm = { answered: 0, all: 0 };
  return (answered, all) => {
    calm = { answered: calm.answered + answered, all: calm.all + all };
    const isStray = all - answered <= 1 && !isBad(calm.answered, calm.all, good);
    if (isStray || !isBad(answered, all, good)) return false;
    calm = { answered: 0, all: 0 };
    return true;
  };
}

/**
 * The end of the last bad second in which requests of an outage fail [ms]. Users see a failure only after their timeouts and retries, which
 * may be long after the last of these requests began. Losses count in their order, so those of a later outage are left out.
 *
 * @param begunMs the time until which the requests of the outage began
 */
export function endOfFailures(
  counts: readonly RequestCounts[],
  steps: readonly number[],
  begunMs: number,
  { good, answers }: RecoveryBudget,
): number {
  const lostIn = (fromMs: number, toMs: number) => {
    const { ended, answered, degraded } = countIn(counts, steps, { fromMs, toMs });
    return { ended, lost: ended - answered + (answers === "full" ? degraded : 0) };
  };
  const { refused, failed, degraded } = outcomesIn(counts, steps, { fromMs: 0, toMs: begunMs });
  let open = refused + failed + (answers === "full" ? degraded : 0) - lostIn(0, begunMs).lost;
  const endMs = STEP_WINDOW_MS * Math.max(...counts.map(({ windows }) => windows.windows));
  const isBadSecond = badSecondTest(good);
  let lastMs = begunMs;
  for (let fromMs = begunMs; open > 0 && fromMs < endMs; fromMs += STEP_WINDOW_MS) {
    const { ended, lost } = lostIn(fromMs, fromMs + STEP_WINDOW_MS);
    if (isBadSecond(ended - Math.min(open, lost), ended)) lastMs = fromMs + STEP_WINDOW_MS;
    open -= lost;
  }
  return lastMs;
}
