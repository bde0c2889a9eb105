import { sliceText } from "../../result/figure-text.ts";
import { msg, type Sentence, sumAt, withText } from "../../result/message.ts";
import { percentText } from "../../result/number-text.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { typeName } from "../../result/type-name.ts";
import { budgetOf, figureOfGoal } from "./goal-words.ts";

/** The requests of one kind that miss a goal alone: "only 78 % of “open” requests got a response in their worst 10 s"; empty if none do. */
export function aloneText(result: Result, goal: Goal): Sentence {
  if (goal.alone === undefined) return [];
  const place = result.goals?.indexOf(goal) ?? 0;
  const share = withText(sumAt(result, "goals", place, "alone", "value"), percentText);
  const ended = { refused: "refused", failed: "failed" }[figureOfGoal(result, goal)];
  const slices = budgetOf(result, goal)?.slices;
  const each = isJsonRecord(slices) ? Number(slices.each) : Number.NaN;
  const when = Number.isNaN(each) ? [] : msg` in their worst ${{ name: sliceText(each) }}`;
  const how = ended === undefined ? " got a response" : ended === "refused" ? " were refused" : " failed";
  if (ended === undefined && goal.alone.value === 0)
    return msg`no ${{ name: typeName(goal.alone.step) }} request got a response${when}`;
  return msg`${ended === undefined ? "only " : ""}${share} of ${{ name: typeName(goal.alone.step) }} requests${how}${when}`;
}

/** The met goal that one kind of request misses by most. */
export function partlyMet({ goals = [] }: Result): Goal | undefined {
  const beyond = ({ alone, max, min }: Goal): number => Math.abs((alone?.value ?? 0) - (max ?? min ?? 0));
  return goals.filter(({ alone }) => alone !== undefined).sort((a, b) => beyond(b) - beyond(a))[0];
}
