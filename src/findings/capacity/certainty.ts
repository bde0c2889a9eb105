/** The line below the headline of a plan: how sure its purchase is, whether it survives a lost data centre, and how much it degrades. */
import { isDegraded, type Order } from "../../result/capacity/order.ts";
import { capitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { type Cell, cellOf, type Option } from "./options.ts";
import { visibleShareText } from "./order-table.ts";
import { shareText } from "./sheet-words.ts";

export function certaintyText(order: Order, option: Option): string | undefined {
  const planned = cellOf(option, "planned");
  if (planned === undefined) return undefined;
  const degraded = isDegraded(planned)
    ? `${visibleShareText(planned.degraded ?? 0)} of responses are`
    : "no responses are";
  return [checkText(planned), lossText(order, option), `${degraded} degraded`]
    .map((clause) => `${capitalised(clause)}.`)
    .join(" ");
}

function checkText({ verdict, goals = [], seeds = 0, unconfirmedK, why }: Cell): string {
  const budgets = goals.length > 0 ? goalsText(goals) : "a budget";
  if (verdict === "overloaded") return "it is still overloaded";
  if (verdict === "missed") return `it still misses ${budgets}`;
  if (verdict === "undecided")
    return goals.length === 0 && why ? `it is not checked: ${why}` : `its check leaves ${budgets} undecided`;
  const scale =
    unconfirmedK === undefined ? "" : ` at the scale 1/${unconfirmedK}, but that is not confirmed at 1/1`;
  return `it met all budgets in a check with ${seeds} ${seeds === 1 ? "seed" : "seeds"}${scale}`;
}

function lossText({ failures, afterLoss, choices, recommended }: Order, option: Option): string {
  const failed = cellOf(option, "failure");
  if (failures.hasEachCampus && failed?.verdict === "met") return "it survives the loss of any data centre";
  if (failed?.verdict !== "met" && failed?.failure?.id?.startsWith("campus/"))
    return `it ${failed.verdict === "undecided" ? "may not" : "does not"} survive the loss of a data centre`;
  if (afterLoss === undefined) return "the scenario has no second data centre";
  const untested = "the loss of a data centre was not simulated";
  // The arithmetic is that of the recommended sizes.
  if (option.items !== (choices[recommended ?? -1] ?? choices.at(-1))?.items) return untested;
  const { component, utilisation, losesSets } = afterLoss;
  return `${untested}; ${losesSets ? "its sets would be down, and " : ""}by arithmetic, ${component} would be ${utilisation === null ? "down" : `${shareText(utilisation)} busy`}`;
}
