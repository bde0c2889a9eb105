import { greatest, sort } from "d3-array";
import { isBeyond, type Point, testedPoints } from "../../findings/capacity/curves.ts";
import { exclusionText } from "../../findings/capacity/exclusion-words.ts";
import { busyText, missAt, valueWithUnit } from "../../findings/capacity/search-words.ts";
import { goalsText } from "../../findings/run/verdict-text.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { exclusionAtPoint } from "../../result/capacity/exclusion.ts";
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
  const { proven, limit, inside, status, system } = result;
  const all = testedPoints(result).map((point, place) => ({
    ...point,
    place,
    miss: missText(result, point, place),
    most: busiestAt(result, place),
  }));
  const centre = (proven?.at ?? limit?.at ?? inside ?? all.at(status === "none holds" ? -1 : 0))?.number ?? 0;
  const near = sort(all, ({ number }) => Math.abs(number - centre));
  const good = near.filter(({ miss }) => miss === undefined);
  const bad = near.filter(({ miss }) => miss !== undefined);
  const few = all.length <= ALL_MAX ? all : [...good.slice(0, EACH_SIDE), ...bad.slice(0, EACH_SIDE)];
  const shown = sort(few, ({ number }) => number);
  const isMeasured = shown.every(({ most }) => most !== undefined);
  return rungs(
    "Which values meet all budgets",
    shown.map((value): Rung => {
      const { place, miss, most } = value;
      const answered = system?.loads[place]?.answered;
      return {
        strong: valueWithUnit(result, value),
        text: costAt(result, value.number),
        size: isMeasured ? Math.min(1, most?.busy ?? 0) : Math.abs(value.number),
        style: miss !== undefined ? "short" : value === good[0] ? "first" : "seen",
        fate: [
          capitalised(miss ?? "all budgets are met"),
          ...(most === undefined ? [] : [`Highest utilisation: ${most.name} (${busyText(most.busy)})`]),
          ...(answered === undefined ? [] : [`Availability of all requests: ${share(answered)}`]),
        ].join(". "),
      };
    }),
    isMeasured ? 1 : undefined,
  );
}

/** The part with the highest utilisation, if any has one. */
function busiestAt({ system }: CapacityResult, place: number): { name: string; busy: number } | undefined {
  const parts = system?.parts.map(({ name }, i) => ({ name, busy: system.loads[place]?.busy[i] ?? 0 }));
  const most = greatest(parts ?? [], ({ busy }) => busy);
  return most?.busy ? most : undefined;
}

/** Why a value is not accepted; undefined if it is. */
function missText(result: CapacityResult, point: Point, place: number): string | undefined {
  const exclusion = exclusionAtPoint(result, place);
  if (exclusion) return exclusionText(exclusion);
  const [first, ...others] = missedAt(result, point);
  const more = others.length === 0 ? "" : `. Also missed: ${goalsText(others)}`;
  return first === undefined ? undefined : `${missAt(result, place, first)}${more}`;
}

/** The required goals that are missed at a value. Beyond the limit at least the first goal counts as missed. */
function missedAt({ limit, find, first, budgets }: CapacityResult, { number, values }: Point): string[] {
  const seen = budgets.filter((budget) => budget.severity === "error" && isBeyond(budget, values[budget.id]));
  const isPastLimit = limit && (find === "largest" ? number > limit.at.number : number < limit.at.number);
  return seen.length === 0 && isPastLimit && first !== null ? [first] : seen.map(({ id }) => id);
}

/** The cost of the whole layout with a number of the varied parts. */
function costAt({ system }: CapacityResult, number: number): string {
  const { bill, varied } = system ?? {};
  if (bill == null || varied === undefined || varied.each === null) return "";
  return `${costText(bill.total + (number - varied.today) * varied.each, bill.unit)} for the whole system`;
}
