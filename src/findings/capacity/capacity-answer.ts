import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { capitalised } from "../../result/text/message.ts";
import { fittedTable } from "../../result/text/terminal-table.ts";
import { clip, plainLine, wrapped } from "../../result/text/terminal-text.ts";
import { goalsText } from "../run/verdict-text.ts";
import { sharesOfLimit } from "./budget-used.ts";
import { limitsTable, withFailures } from "./failure-words.ts";
import { faultsText, loadAnswer, proofCommand } from "./load-words.ts";
import { orderLines } from "./order-lines.ts";
import {
  atText,
  coarseAnswer,
  numbersOf,
  type SearchAnswer,
  sureText,
  valueTexts,
  withSearchDoubts,
  withUntestedSurvival,
} from "./search-words.ts";
import { valueAnswer } from "./value-words.ts";

/** The largest load or the smallest size at which all goals are met, the part that is full first, and the cost of more capacity. */
export function capacityAnswer(result: CapacityResult): SearchAnswer {
  const { axis, system, gap, limit, find, proven } = result;
  if (result.tooCoarse !== undefined)
    return coarseAnswer(result.tooCoarse, axis === LOAD && !system?.plan ? "limit" : "capacity plan");
  const found = withUntestedSurvival(
    result,
    withFailures(
      result,
      withSearchDoubts(
        result,
        axis === LOAD && system !== undefined ? loadAnswer(result, system) : valueAnswer(result),
      ),
    ),
  );
  const answer: SearchAnswer =
    system?.caveat === undefined
      ? found
      : {
          ...found,
          tone: found.tone === "good" ? "warn" : found.tone,
          details: [
            ...found.details,
            `Warning: ${proven ? atText(result, proven.at) : "in some runs"} the budgets were met, but ${system.caveat}.`,
          ],
        };
  if (gap === undefined || limit === null) return answer;
  const [figure, missed] = valueTexts(result, gap);
  const met = find === "largest" ? limit.low : limit.high;
  const opening = system?.withoutFaults === undefined ? "No" : "Without the faults, no";
  return {
    ...answer,
    figure,
    more: [],
    tone: answer.tone === "bad" ? "bad" : "warn",
    headline: `${opening} clear limit: a budget is missed ${atText(result, gap)}, but not ${atText(result, met)}`,
    details: [
      `Plan for ${find === "largest" ? "less" : "more"} than ${missed}.`,
      ...(system && axis === LOAD ? faultsText(system) : []),
    ],
  };
}

/** The result of a search for a terminal, with the answer first. @param footer lines above the commands */
export function capacityLines(result: CapacityResult, footer: readonly string[] = []): string[] {
  if (result.order) return orderLines(result, result.order, footer);
  const { system, notes, runs, axis, tested } = result;
  const { headline, details, more, but, hints = [] } = capacityAnswer(result);
  const { flags, points } = tested.plan;
  const inLines = (sentences: readonly string[]) => sentences.flatMap((sentence) => wrapped(sentence));
  const lead = inLines([`${headline}.`, ...details, ...(but === undefined ? [] : [but])]);
  const about = clip(
    `Tested in ${runs} runs: ${axis} from ${points[0]?.values[0]} to ${points.at(-1)?.values[0]}${flags.length === 0 ? "" : `, with ${flags.join(" ")}`}`,
    300,
  );
  const ending = footer.length === 0 ? [about] : [about, "", ...footer];
  if (result.tooCoarse !== undefined) return [...lead, ...hints, ...ending];
  const limits = limitsTable(result);
  const prove = system && result.gap === undefined ? proofCommand(system) : undefined;
  return [
    ...lead,
    ...(limits === undefined ? [] : ["", ...fittedTable(limits, "figures"), ""]),
    ...inLines([
      ...more,
      ...hints,
      ...firstText(result),
      ...sureText(result),
      ...notes.map((note) => `Note: ${note}.`),
    ]),
    ...ending,
    ...(prove === undefined ? [] : [`Find the limit of the larger system: ${plainLine(prove)}`]),
  ];
}

/** The first goal to break, and the next goal whose figure a run has seen beyond its limit. */
export function firstText(result: CapacityResult): string[] {
  const { first, next, budgets, tested, limit, find, isGrowing } = result;
  if (first === null || limit === null) return [];
  const places = numbersOf(result).map((number, i) => ({
    number,
    text: tested.plan.points[i]?.values[0] ?? "",
  }));
  const beyond =
    find === "largest"
      ? places.filter(({ number }) => number > limit.at.number && number >= limit.high.number)
      : places.filter(({ number }) => number < limit.at.number && number <= limit.low.number).reverse();
  const seenAt = (id: string) => {
    const shares = budgets.flatMap((budget) => (budget.id === id ? sharesOfLimit(tested, budget) : []));
    return beyond.find((place) => shares.some(({ text, value }) => text === place.text && value > 1));
  };
  const words = result.system?.goals[first];
  const isRequired = budgets.some(({ id, severity }) => id === next && severity === "error");
  // Further loads would read as further limits.
  const [firstAt, nextAt] =
    result.axis === LOAD ? [] : [seenAt(first), next !== null && isRequired ? seenAt(next) : undefined];
  if (next !== null && nextAt !== undefined && nextAt === beyond[0] && firstAt === nextAt)
    return [`${capitalised(atText(result, nextAt))}, ${goalsText([first, next])} are missed.`];
  return [
    [
      firstAt !== undefined && firstAt === beyond[0]
        ? `${capitalised(atText(result, firstAt))}, ${goalsText([first])} is missed.`
        : `Beyond the limit, ${goalsText([first])} is missed first${words ? ` (${words})` : ""}.`,
      ...(isGrowing
        ? ["Just beyond the limit, queues keep growing, so only a longer run misses that budget."]
        : []),
      ...(next && nextAt
        ? [`${capitalised(atText(result, nextAt))}, ${goalsText([next])} is missed, too.`]
        : []),
    ].join(" "),
  ];
}
