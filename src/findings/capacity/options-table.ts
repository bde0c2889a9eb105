import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { CASES } from "../../result/capacity/order.ts";
import { percentText } from "../../result/number-text.ts";
import { amountText } from "../../result/schema/bill.ts";
import type { Tone } from "../../result/text/report-table.ts";
import { loadsOf, placeOf } from "./loads.ts";
import { type Cell, cellOf, type Option, type Options } from "./options.ts";
import { addedCostText, quotedText, VISIBLE_SHARE_MIN, visibleShareText } from "./order-table.ts";
import { knownRateOf, valueText } from "./search-words.ts";

export interface TableCell {
  readonly text: string;
  /** The colour of a verdict. */
  readonly tone?: Tone;
  /** The number of seeds on which a pass rests. */
  readonly seeds?: number | undefined;
  /** Smaller lines, for which only the page has room. */
  readonly remarks?: readonly string[];
}

interface Column {
  /** Two short lines. */
  readonly head: readonly [string, string];
  readonly cell: (option: Option) => TableCell;
}

/** Without a plan, a mere offer was tested at another load than today's system, so there is nothing to compare. */
export const hasTable = ({ order }: CapacityResult, { all }: Options): boolean =>
  order !== undefined || cellOf(all[1], "planned") !== undefined;

/** The columns that compare the options, for the page and the terminal. */
export function optionColumns(result: CapacityResult, { all }: Options): Column[] {
  const bill = (result.order ?? result.system)?.bill;
  const degraded = (option: Option) => cellOf(option, "planned")?.degraded ?? 0;
  const columns: Column[] = CASES.filter((kind) => all.some((option) => cellOf(option, kind))).map(
    (kind) => ({
      head: headOf(result, kind),
      cell: (option) => verdictCell(cellOf(option, kind)),
    }),
  );
  if (bill)
    columns.unshift({ head: ["Added cost", bill.unit], cell: (option) => costCell(option, bill.total) });
  if (all.some((option) => degraded(option) >= VISIBLE_SHARE_MIN))
    columns.push({
      head: ["Degraded", "responses"],
      cell: (option) => ({ text: visibleShareText(degraded(option)) }),
    });
  return columns;
}

/** The mark beside the name of an option. */
export function markOf(
  { all: [today], advised, purchase, isGateOpen, isWithoutFaults, isConditional }: Options,
  option: Option,
): string | undefined {
  if (option !== advised) return option === purchase && advised ? "optional" : undefined;
  if (isGateOpen) return "gate not passed";
  if (isWithoutFaults || cellOf(option, "planned")?.verdict !== "met") return "check not passed";
  if (isConditional) return "conditional";
  return option === today && purchase ? "enough" : "recommended";
}

function headOf(result: CapacityResult, kind: (typeof CASES)[number]): Column["head"] {
  const { order, afterFailures } = result;
  const { plan, wanted } = loadsOf(result);
  const rate = (load = 0) => `${valueText(result, placeOf(load))}${knownRateOf(result) ? "/s" : " times"}`;
  const failures = order?.failures.count ?? afterFailures?.length ?? 1;
  if (kind === "planned") return [plan === undefined ? "Today" : "Plan", rate(wanted)];
  if (kind === "failure") return ["Failure", failures > 1 ? `any of ${failures}` : "at peak"];
  const reserve = percentText(order?.reserve ?? 0);
  return order?.assumption ? ["Processing", `${reserve} slower`] : ["Traffic", `${reserve} higher`];
}

function costCell(option: Option, today: number): TableCell {
  const { cost, isPartlyPriced } = option;
  const remarks = cost === null ? [] : [`total ${isPartlyPriced ? "≥ " : ""}${amountText(today + cost)}`];
  return { text: addedCostText(option), remarks };
}

const TONES = { met: "good", undecided: "warn", overloaded: "bad", missed: "bad" } as const;

function verdictCell(cell: Cell | undefined): TableCell {
  if (cell === undefined) return { text: "not run" };
  const { verdict, seeds, goals = [], failure, errorRate = 0 } = cell;
  if (verdict === "met")
    return seeds === 1 ? { text: verdict, seeds } : { text: verdict, tone: TONES.met, seeds };
  const remarks = [
    ...(goals.length > 0 ? [quotedText(goals, 2)] : []),
    ...(failure && errorRate > 0 ? [`${visibleShareText(errorRate)} errors`] : []),
  ];
  return { text: verdict, tone: TONES[verdict], remarks };
}
