import { sharesOfLimit } from "../../findings/capacity/budget-used.ts";
import { busyText, missAt, numbersOf, valueTexts } from "../../findings/capacity/search-words.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { costText } from "../../result/schema/bill.ts";
import { capitalised } from "../../result/text/message.ts";
import type { Markup } from "../markup.ts";
import { share } from "../words.ts";
import { type Rung, rungs } from "./rungs.ts";

/** Number of values that are drawn on each side of the limit. */
const EACH_SIDE = 2;
/** Up to this many values are all drawn. */
const ALL_MAX = 6;

/** A bar for each value around the limit, with its result, its full parts and its cost. */
export function valueRungs(result: CapacityResult): Markup {
  const numbers = numbersOf(result);
  const all = numbers.map((number, place) => ({ number, place, missed: missedAt(result, place) }));
  const { parts = [], loads = [] } = result.system ?? {};
  const busyAt = (place: number) =>
    parts.map(({ name }, part) => ({ name, busy: loads[place]?.busy[part] ?? null }));
  const limit =
    (result.proven?.at ?? result.limit?.at ?? result.inside)?.number ??
    numbers.at(result.status === "none holds" ? -1 : 0) ??
    0;
  const near = [...all].sort((a, b) => Math.abs(a.number - limit) - Math.abs(b.number - limit));
  const good = near.filter(({ missed }) => missed.length === 0);
  const bad = near.filter(({ missed }) => missed.length > 0);
  const few = all.length <= ALL_MAX ? all : [...good.slice(0, EACH_SIDE), ...bad.slice(0, EACH_SIDE)];
  const shown = [...few].sort((a, b) => a.number - b.number);
  const isMeasured = shown.every(({ place }) => fullest(busyAt(place)) !== undefined);
  return rungs(
    "Which values meet all budgets",
    shown.map((value): Rung => {
      const [first, ...others] = value.missed;
      const more = others.length === 0 ? "" : `. Also missed: ${goalsText(others)}`;
      const text = result.tested.plan.points[value.place]?.values[0] ?? "";
      const most = fullest(busyAt(value.place));
      const fate =
        first === undefined
          ? "All budgets are met"
          : `${capitalised(missAt(result, value.place, first))}${more}`;
      const answered = loads[value.place]?.answered;
      return {
        strong: valueTexts(result, { number: value.number, text })[1],
        text: costAt(result, value.number),
        size: isMeasured ? Math.min(1, most?.busy ?? 0) : Math.abs(value.number),
        style: first !== undefined ? "short" : value === good[0] ? "first" : "seen",
        fate: [
          fate,
          ...(most === undefined ? [] : [`Highest utilisation: ${most.name} (${busyText(most.busy)})`]),
          ...(answered === undefined ? [] : [`Availability of all requests: ${share(answered)}`]),
        ].join(". "),
      };
    }),
    isMeasured ? 1 : undefined,
  );
}

/** The part with the highest utilisation, if any has one. */
function fullest(
  parts: readonly { name: string; busy: number | null }[],
): { name: string; busy: number } | undefined {
  return parts
    .flatMap(({ name, busy }) => (busy === null || busy === 0 ? [] : [{ name, busy }]))
    .sort((a, b) => b.busy - a.busy)[0];
}

/** The required goals that are missed at a value. Beyond the limit at least the first goal counts as missed. */
function missedAt(result: CapacityResult, place: number): string[] {
  const { limit, find, first } = result;
  const beyond = (numbersOf(result)[place] ?? 0) - (limit?.at.number ?? 0);
  const isBeyond = limit !== null && (find === "largest" ? beyond > 0 : beyond < 0);
  const seen = measuredMisses(result, place);
  return seen.length === 0 && isBeyond && first !== null ? [first] : seen;
}

function measuredMisses(result: CapacityResult, place: number): string[] {
  const text = result.tested.plan.points[place]?.values[0];
  return result.budgets.flatMap((budget) => {
    const at = sharesOfLimit(result.tested, budget).find((usedShare) => usedShare.text === text);
    return budget.severity === "error" && at !== undefined && at.value > 1 ? [budget.id] : [];
  });
}

/** The cost of the whole layout with a number of the varied parts. */
function costAt({ system }: CapacityResult, number: number): string {
  const { bill, varied } = system ?? {};
  if (bill == null || varied === undefined || varied.each === null) return "";
  return `${costText(bill.total + (number - varied.today) * varied.each, bill.unit)} for the whole system`;
}
