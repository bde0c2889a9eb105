import { clip, plainLine, wrapped } from "../terminal-text.ts";
import { LOAD } from "./axis.ts";
import type { CapacityResult } from "./capacity-result.ts";
import { loadAnswer, proofCommand } from "./load-words.ts";
import { goalText, type SearchAnswer, sureText, valueTexts } from "./search-words.ts";
import { valueAnswer } from "./value-words.ts";

/** The largest load or the smallest size at which all goals are met, the part that is full first, and the cost of more capacity. */
export function capacityAnswer(result: CapacityResult): SearchAnswer {
  const { axis, system } = result;
  return axis === LOAD && system !== undefined ? loadAnswer(result, system) : valueAnswer(result);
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
    ...firstText(result, (id) => (system?.goals[id] === undefined ? id : `${goalText(result, id)} (${id})`)),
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
  const { first, next, budgets } = result;
  if (first === null) return [];
  const at = (id: string) => {
    const { breaks = null } = budgets.find((budget) => budget.id === id) ?? {};
    return breaks === null ? undefined : valueTexts(result, breaks)[1];
  };
  const where = next === null ? undefined : at(next);
  if (next === null || where === undefined) return [`The first goal to break: ${named(first)}.`];
  return where === at(first)
    ? [`The first goals to break: ${named(first)}, and ${named(next)}.`]
    : [`The first goal to break: ${named(first)}. The next, at about ${where}: ${named(next)}.`];
}
