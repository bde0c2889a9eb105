import { sort } from "d3-array";
import { choiceName, letterOf, recommendedOf } from "../../findings/capacity/order-table.ts";
import {
  type CaseResult,
  type Choice,
  caseResultOf,
  isDegraded,
  type Order,
} from "../../result/capacity/order.ts";
import { FULL } from "../../result/parts/part-loads.ts";
import type { CapacityLine } from "./demand-chart.ts";

/** A rate that some choices can carry; without a choice, that of the next bottleneck. */
interface Level {
  readonly choices: readonly Choice[];
  readonly perSecond: number;
  readonly isProven?: boolean;
  /** The part that is full at this rate, if the order does not enlarge it. */
  readonly part?: string;
}

/** Estimates that differ by less than this factor share a line. */
const SHARED_LINE_RATIO_MAX = 1.05;

/**
 * The lines of an order's chart, in ascending order. The line of a choice ends where its first part is full, whether the order enlarges that
 * part or not.
 *
 * @param today the limit of today's system, if a search has found it
 */
export function capacityLines(order: Order, today?: Pick<Level, "perSecond" | "isProven">): CapacityLine[] {
  const { choices, next } = order;
  const estimates = [
    ...choices.slice(today ? 1 : 0).flatMap((choice) => estimateOf(order, choice) ?? []),
    // Without a purchase, the next bottleneck is today's limit.
    ...(next && next.busy < FULL && order.recommended !== 0 ? [levelOf(order, next, [])] : []),
  ];
  const levels: Level[] = today ? [{ ...today, choices: choices.slice(0, 1) }] : [];
  for (const level of estimates) {
    const last = levels.at(-1);
    if (
      last &&
      !last.isProven &&
      last.part === level.part &&
      level.perSecond < SHARED_LINE_RATIO_MAX * last.perSecond
    )
      levels.splice(-1, 1, {
        ...last,
        choices: [...last.choices, ...level.choices],
        perSecond: Math.min(last.perSecond, level.perSecond),
      });
    // A larger system degrades fewer answers, which can make it busier. It carries less only if that fills another part.
    else if (level.perSecond > ((level.part && level.choices.length > 0 ? today : last)?.perSecond ?? 0))
      levels.push(level);
  }
  return sort(levels, ({ perSecond }) => perSecond).map((level) => lineOf(order, level));
}

const levelOf = (
  { demand }: Order,
  { part, busy }: NonNullable<Order["next"]>,
  choices: Choice[],
): Level => ({
  choices,
  part,
  perSecond: (demand?.simulated.peakPerSecond ?? 0) / busy,
});

const fails = (caseResult: CaseResult | undefined): boolean =>
  caseResult?.verdict === "missed" || caseResult?.verdict === "overloaded";

function estimateOf(order: Order, choice: Choice): Level | undefined {
  const { fullAtPerSecond, next = order.next } = choice;
  const planned = caseResultOf(choice, "planned");
  // The load of a saturated part does not tell at which rate it became full.
  if (fullAtPerSecond === null || fails(planned) || (next?.busy ?? 0) >= FULL) return undefined;
  const other = next && levelOf(order, next, [choice]);
  const level =
    other && other.perSecond < fullAtPerSecond ? other : { choices: [choice], perSecond: fullAtPerSecond };
  // Rungs keep parts less busy than they are in the seconds before, so runs may refute the estimate.
  const isRefuted =
    isDegraded(planned) &&
    fails(caseResultOf(choice, "moreWork")) &&
    level.perSecond > (1 + order.reserve) * (order.demand?.simulated.peakPerSecond ?? 0);
  return isRefuted ? undefined : level;
}

function lineOf(order: Order, { choices, perSecond, isProven = false, part }: Level): CapacityLine {
  const [first] = choices;
  if (first === undefined)
    return { label: "Next bottleneck", short: "Next", perSecond, isProven, style: "next" };
  const short = choices.map((choice) => letterOf(order, choice)).join(", ");
  const isChosen = choices.some((choice) => choice === recommendedOf(order));
  const name = choices.length > 1 ? short : choiceName(order, first);
  return {
    label: part === undefined ? name : `${short} (limit: ${part})`,
    short,
    perSecond,
    isProven,
    style: first === order.choices[0] ? "today" : isChosen ? "chosen" : "other",
  };
}
