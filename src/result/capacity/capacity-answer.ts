import { clip, plainLine, wrapped } from "../terminal-text.ts";
import { LOAD } from "./axis.ts";
import type { CapacityResult } from "./capacity-result.ts";
import { faultsText, loadAnswer, proofCommand } from "./load-words.ts";
import { goalText, type SearchAnswer, sureText, valueTexts } from "./search-words.ts";
import { valueAnswer } from "./value-words.ts";

/** The largest load or the smallest size at which all goals are met, the part that is full first, and the cost of more capacity. */
export function capacityAnswer(result: CapacityResult): SearchAnswer {
  const { axis, system, gap, limit, find } = result;
  const found = axis === LOAD && system !== undefined ? loadAnswer(result, system) : valueAnswer(result);
  const answer: SearchAnswer =
    system?.caveat === undefined
      ? found
      : {
          ...found,
          tone: found.tone === "good" ? "warn" : found.tone,
          details: [`But even where all goals are met, ${system.caveat}.`, ...found.details],
        };
  if (gap === undefined || limit === null) return answer;
  const [[figure, missed], [met]] = [
    valueTexts(result, gap),
    valueTexts(result, find === "largest" ? limit.low : limit.high),
  ];
  const opening = system?.withoutFaults === undefined ? "No" : "Without its faults, no";
  return {
    ...{ ...answer, figure, more: [], tone: answer.tone === "bad" ? "bad" : "warn" },
    headline: `${opening} clear limit: a goal is missed at ${missed}, but not at ${met}`,
    details: [
      `Plan for ${find === "largest" ? "less" : "more"} than ${missed}.`,
      ...(system && axis === LOAD ? faultsText(system) : []),
    ],
  };
}

/** The result of a search for a terminal, with the answer first. */
export function capacityLines(result: CapacityResult): string[] {
  const { system, notes, runs, axis, from, to, tested } = result;
  const { headline, details, more, but } = capacityAnswer(result);
  const prove = system && proofCommand(system);
  const { flags } = tested.plan;
  return [
    `${headline}.`,
    ...details,
    ...(but === undefined ? [] : [but]),
    ...more,
    ...firstText(result, (id) =>
      system?.goals[id] === undefined ? id : `“${id}” (${goalText(result, id)})`,
    ),
    ...sureText(result),
    ...notes.map((note) => `Note: ${note}.`),
  ]
    .flatMap((line) => wrapped(line))
    .concat(
      prove === undefined ? [] : [`Simulate the larger system: ${plainLine(prove)}`],
      clip(
        `${runs} runs, ${axis} from ${from.text} to ${to.text}${flags.length === 0 ? "" : `, with ${flags.join(" ")}`}`,
        300,
      ),
    );
}

/** The first and the second goal to break. */
export function firstText(result: CapacityResult, named = (id: string) => goalText(result, id)): string[] {
  const { first, next, budgets, limit } = result;
  if (first === null) return [];
  const opening = result.find === "smallest" ? "With less, the" : "The";
  const at = (id: string) => {
    const { breaks = null } = budgets.find((budget) => budget.id === id) ?? {};
    return breaks === null ? undefined : valueTexts(result, breaks)[1];
  };
  const where = next === null ? undefined : at(next);
  if (next === null || where === undefined) return [`${opening} first goal to break: ${named(first)}.`];
  // Within the interval of the limit, the order of two goals is not known.
  const { number = Number.NaN } = budgets.find(({ id }) => id === next)?.breaks ?? {};
  const isWithin = limit !== null && number > limit.low.number && number < limit.high.number;
  return where === at(first) || isWithin
    ? [`${opening} first goals to break: ${named(first)}, and ${named(next)}.`]
    : [`${opening} first goal to break: ${named(first)}. The next, at about ${where}: ${named(next)}.`];
}
