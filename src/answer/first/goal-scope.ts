import { sliceText } from "../../result/figure-text.ts";
import { listText } from "../../result/listed.ts";
import {
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
  withTimeText,
} from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import { isJsonRecord, type JsonRecord, scenarioList, textMember } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { calledFault } from "./fault-words.ts";
import { partLabel, regionName } from "./words.ts";

/** A number in the scenario's budget. */
export const budgetNumber = (result: Result, budget: JsonRecord, ...path: string[]): SourcedNumber =>
  sumAt(result, "scenario", "resolved", "budgets", scenarioList(result, "budgets").indexOf(budget), ...path);

/** " (room)" for one of several parts that are each judged; otherwise what the goal covers. */
export function partText(result: Result, goal: Goal, budget: JsonRecord): Sentence {
  const [, part] = /\[(.+)\]$/s.exec(goal.id) ?? [];
  if (part !== undefined && budget.judge !== "eachStep") return msg` (${{ name: partLabel(result, part) }})`;
  return whereText(result, budget);
}

/** " (users in Shanghai)", " (set-03)", " (worst region)": what a goal covers, if that is not the whole system together. */
function whereText(result: Result, budget: JsonRecord): Sentence {
  const names = (key: string, nameOf = partLabel) =>
    Array.isArray(budget[key]) ? listText(budget[key].map((id) => nameOf(result, String(id)))) : "";
  const [regions, carriers] = [names("regions", regionName), names("carriers")];
  const users = `users${carriers && ` of ${carriers}`}${regions && ` in ${regions}`}`;
  const isOfWorst = budget.judge === "worst" && ("steps" in budget || "step" in budget);
  const where = [
    regions + carriers && users,
    names("sets"),
    isOfWorst && `worst ${carriers ? "carrier" : "region"}`,
  ];
  return where.some(Boolean) ? msg` (${{ name: where.filter(Boolean).join(", ") }})` : [];
}

/** " after the start of “line cut”" */
export const since = (result: Result, budget: JsonRecord): Sentence => {
  const fault = textMember(budget, "fault");
  const name = fault || textMember(budget, "phase");
  const isFromEnd = fault === "" && budget.figure === "recovery";
  return name === ""
    ? []
    : msg` after the ${isFromEnd ? "end" : "start"} of ${{ name: `“${calledFault(result, name)}”` }}`;
};

/** "in every 10 s", "from 11:58:00 to 12:04:00", "during “line cut”". */
export function whenText(result: Result, budget: JsonRecord): Sentence {
  const { slices, when } = budget;
  const each = budgetNumber(result, budget, "slices", "each");
  const bad = budgetNumber(result, budget, "slices", "bad");
  const except =
    bad.value > 0
      ? msg` except the worst ${withText(bad, (count) => (count === 1 ? "one" : String(count)))}`
      : [];
  const slice = isJsonRecord(slices) ? msg`, in every ${withText(each, sliceText)}${except}` : [];
  if (!isJsonRecord(when)) return slice;
  const [during, after] = [textMember(when, "during"), textMember(when, "after")];
  const margin = withText(budgetNumber(result, budget, "when", "margin"), durationText);
  if (during !== "")
    return msg`${slice} during ${{ name: `“${calledFault(result, during)}”` }}${margin.value > 0 ? msg` and the ${margin} after it` : []}`;
  if (textMember(when, "phase") !== "")
    return msg`${slice} during ${{ name: `“${textMember(when, "phase")}”` }}`;
  const lasts = withText(budgetNumber(result, budget, "when", "for"), durationText);
  if (after !== "")
    return msg`${slice}${lasts.value > 0 ? msg` in the ${lasts}` : []} after ${{ name: `“${calledFault(result, after)}”` }}`;
  const moment = (name: string): Sentence =>
    typeof when[name] === "number"
      ? msg` ${name} ${withTimeText(result, budgetNumber(result, budget, "when", name))}`
      : [];
  return msg`${slice}${moment("from")}${moment("to")}`;
}
