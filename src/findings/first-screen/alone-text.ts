import { isOn } from "../../result/figures/budget-figures.ts";
import { endingsOf } from "../../result/figures/figure-groups.ts";
import { REQUEST_METRICS } from "../../result/figures/metric-text.ts";
import { percentText } from "../../result/number-text.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { figureText, limitText, sliceText } from "../../result/text/figure-text.ts";
import { msg, type Sentence, sumAt, withText } from "../../result/text/message.ts";
import { typeName } from "../../result/text/type-name.ts";
import { budgetOf } from "./budget-words.ts";

/** The requests of one kind that miss a goal alone: "only 78 % of “open” requests got a response in their worst 10 s"; empty if none do. */
export function aloneText(result: Result, goal: Goal): Sentence {
  if (goal.alone === undefined) return [];
  const place = result.goals?.indexOf(goal) ?? 0;
  const share = withText(sumAt(result, "goals", place, "alone", "value"), percentText);
  const ended = onlyEndingOf(goal);
  const when = worstSliceText(result, goal);
  const how = ended === undefined ? " got a response" : ended === "refused" ? " were refused" : " failed";
  if (ended === undefined && goal.alone.value === 0)
    return msg`no ${{ name: typeName(goal.alone.step) }} request got a response${when}`;
  return msg`${ended === undefined ? "only " : ""}${share} of ${{ name: typeName(goal.alone.step) }} requests${how}${when}`;
}

/** " in their worst 10 s", if a budget judges slices of time. */
function worstSliceText(result: Result, goal: Goal): Sentence {
  const slices = budgetOf(result, goal)?.slices;
  const each = isJsonRecord(slices) ? Number(slices.each) : Number.NaN;
  return Number.isNaN(each) ? [] : msg` in their worst ${{ name: sliceText(each) }}`;
}

/** "the availability of “open” requests is 95.4 % in their worst 10 s (limit: at least 99 %)"; empty if no request type misses the budget alone. */
export function aloneMetricText(result: Result, goal: Goal): Sentence {
  const { alone, unit, min, max } = goal;
  if (alone === undefined) return [];
  const ofResponses = budgetOf(result, goal)?.answers === "full" ? "full" : "availability";
  const metric = REQUEST_METRICS[onlyEndingOf(goal) ?? ofResponses];
  const name = `${metric(`${typeName(alone.step)} requests`)} is ${figureText(alone.value, unit, min, max)}`;
  return msg`the ${{ name }}${worstSliceText(result, goal)} (limit: ${{ name: limitText(max, min, unit) }})`;
}

/** The met goal that one kind of request misses by most. */
export function partlyMet({ goals = [] }: Result): Goal | undefined {
  const beyond = ({ alone, max, min }: Goal): number => Math.abs((alone?.value ?? 0) - (max ?? min ?? 0));
  return goals.filter(({ alone }) => alone !== undefined).sort((a, b) => beyond(b) - beyond(a))[0];
}

const onlyEndingOf = (goal: Goal) => (isOn(goal, ["refusals", "failures"]) ? endingsOf(goal)[0] : undefined);
