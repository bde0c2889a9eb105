import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { withAdvice } from "./advice.ts";
import { faultsText, loadAnswer, todayAtPlan } from "./load-words.ts";
import { optionsOf } from "./options.ts";
import {
  atText,
  coarseAnswer,
  type SearchAnswer,
  valueText,
  valueWithUnit,
  withSearchDoubts,
} from "./search-words.ts";
import { valueAnswer } from "./value-words.ts";

/** The largest load or the smallest size at which all budgets are met, what to buy, and the risks that remain. */
export function capacityAnswer(result: CapacityResult): SearchAnswer {
  const { axis, system, order, tooCoarse } = result;
  if (tooCoarse !== undefined)
    return coarseAnswer(tooCoarse, axis === LOAD && !system?.plan ? "limit" : "capacity plan");
  const options = optionsOf(result);
  if (options && result.status === "not searched")
    return withAdvice(result, options, todayAtPlan(result, options));
  const isOfLoad = options && (system ?? order) && result.find !== "smallest";
  const found = withSearchDoubts(
    result,
    withGap(result, isOfLoad ? loadAnswer(result, options) : valueAnswer(result)),
  );
  return withCaveat(result, options ? withAdvice(result, options, found) : found);
}

/** A plan has the warning about its own option among the risks. */
function withCaveat(result: CapacityResult, answer: SearchAnswer): SearchAnswer {
  const { system, proven, order } = result;
  if (system?.caveat === undefined || order) return answer;
  const warning = `Warning: ${proven ? atText(result, proven.at) : "in some runs"} the budgets were met, but ${system.caveat}.`;
  return {
    ...answer,
    tone: answer.tone === "good" ? "warn" : answer.tone,
    details: [...answer.details, warning],
  };
}

function withGap(result: CapacityResult, answer: SearchAnswer): SearchAnswer {
  const { gap, limit, find, system } = result;
  if (gap === undefined || limit === null) return answer;
  const figure = valueText(result, gap);
  const missed = valueWithUnit(result, gap);
  const met = find === "largest" ? limit.low : limit.high;
  const opening = system?.withoutFaults === undefined ? "No" : "Without the faults, no";
  return {
    ...answer,
    figure,
    tone: answer.tone === "bad" ? "bad" : "warn",
    headline: `${opening} clear limit: a budget is missed ${atText(result, gap)}, but not ${atText(result, met)}`,
    details: [`Plan for ${find === "largest" ? "less" : "more"} than ${missed}.`, ...faultsText(result)],
  };
}
