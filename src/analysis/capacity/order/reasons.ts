/** Why each part of a purchase is needed. That takes no run: the search has its misses, and the estimate its arithmetic. */

import { groups, least, min } from "d3-array";
import {
  type CaseResult,
  type Choice,
  isScalingMinimum,
  type Order,
  type OrderItem,
  type RaisedLimit,
  type Shortfall,
} from "../../../result/capacity/order.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { PLANNED } from "./cases.ts";
import type { Arithmetic, Estimate, Need } from "./estimate/arithmetic.ts";
import type { Situation } from "./estimate/situations.ts";
import { rowsAt } from "./item-rows.ts";
import { countIn, type Layout, type Layouts, TODAY, withCounts } from "./layout.ts";
import type { Purchase } from "./purchases.ts";
import { shortageOf } from "./shortage.ts";
import type { Size } from "./size.ts";
import { scaledService } from "./size.ts";

type Explained = Pick<Purchase, "layout" | "estimate" | "misses">;

/** The items of a layout, and the purchases that they form, each with its reasons. */
export function explainedItems(
  arithmetic: Arithmetic,
  purchase: Explained,
): Pick<Choice, "items" | "purchases"> {
  const { layouts } = arithmetic;
  const owned = layouts.itemsBySize(purchase.layout);
  // The maximum of a scaling rule rises with its minimum, and partitions with their consumers, so both are one purchase.
  const leaderOf = (size: Size) =>
    size.scales ??
    size.follows ??
    size.growsWith ??
    (size.places && !layouts.isFollowed(size) ? size : size.key);
  const purchases = groups(owned, ([size]) => leaderOf(size)).map(([, together]) => ({
    items: together.map((entry) => owned.indexOf(entry)),
    ...reasonsOf(layouts, [...new Set(together.map(([size]) => size))], purchase),
  }));
  const items = owned.map(([size, item]): OrderItem => {
    if (!isScalingMinimum(item)) return item;
    return { ...item, neededBy: timeOfDay(layouts.today.run.from, firstStrainMs(arithmetic, size)) };
  });
  return { items, purchases };
}

function reasonsOf(layouts: Layouts, sizes: readonly Size[], { layout, estimate, misses }: Explained) {
  const onlyForSets = layouts.withRoom(withCounts(layout, sizes, ({ today }) => today));
  if (sizes.every((size) => size.inSets && countIn(onlyForSets, size) >= countIn(layout, size)))
    return { follows: "sets" as const };
  // The maximum of a scaling rule explains more than its minimum.
  const need = sizes.flatMap((size) => needOf(size, layout, estimate) ?? []).at(-1);
  const smaller = misses.filter((miss) =>
    sizes.some((size) => miss.behind.has(size) && countIn(miss.layout, size) < countIn(layout, size)),
  );
  const clearest = least(smaller, ({ outcome }) => CLEAREST_FIRST.indexOf(outcome.caseResult.verdict));
  const missed = clearest?.outcome.caseResult;
  const without = missed && missed.verdict !== "met" ? shortfallIn(missed) : undefined;
  const isUnexplained = need === undefined && without === undefined;
  return withoutUndefined({
    shortage: need && shortageOf(need),
    without,
    follows: isUnexplained ? leaderWithout(sizes) : undefined,
  });
}

/** A brief fault is the reason for a size only if the purchase has more of it than the other situations ask for. */
function needOf(size: Size, layout: Layout, estimate: Estimate | undefined): Need | undefined {
  if (estimate === undefined || countIn(layout, size) <= size.today) return undefined;
  const { lasting, needs, lastingNeeds } = estimate;
  return (countIn(layout, size) > countIn(lasting, size) ? needs : lastingNeeds).get(size);
}

export const shortfallIn = ({ case: kind, verdict, goals, failure }: CaseResult): Shortfall =>
  withoutUndefined<Shortfall>({ case: kind, verdict, goals, failure });

const CLEAREST_FIRST: readonly Shortfall["verdict"][] = ["missed", "overloaded", "undecided", "met"];

/** New sets bring their servers along, and more servers need smaller pools. */
function leaderWithout([size]: readonly Size[]): "sets" | "connections" | undefined {
  if (size?.inSets) return "sets";
  return size?.key.endsWith(".pool") ? "connections" : undefined;
}

/** The demand on a service counts as steady until it has grown by this factor. */
const STEADY_MAX = 1.02;

/** The time until which today's minimum of a scaling rule is enough: its demand begins to rise then, or a fault strikes. */
function firstStrainMs(arithmetic: Arithmetic, minimum: Size): number {
  const [usual, ...ofFaults] = arithmetic.situationsOf(TODAY, PLANNED) as [Situation, ...Situation[]];
  const { startsMs } = usual.traffic;
  const steps = usual.demands
    .filter(minimum.relieves)
    .map(({ series, series: [first = 0], servers, each }) => {
      const isShortAtStart =
        first > (scaledService(usual.scenario, minimum)?.scaling?.target ?? 1) * servers * each;
      return isShortAtStart ? 0 : series.findIndex((amount) => amount > STEADY_MAX * first);
    });
  // Without any rise, the minimum is for a failure, which may come at any time.
  const rise = Math.max(0, (min(steps.filter((step) => step >= 0)) ?? 0) - 1);
  return Math.min(
    startsMs[rise] ?? 0,
    ...ofFaults.map(({ fault }) => Math.max(startsMs[0] ?? 0, fault?.atMs ?? 0)),
  );
}

/** The limits that a layout raises; undefined if there are none. */
export function raisedLimits(layouts: Layouts, { layout, estimate }: Explained): RaisedLimit[] | undefined {
  const raised = layouts.grownIn(layout).filter(({ isLimit }) => isLimit);
  if (raised.length === 0) return undefined;
  const changed = layouts.scenarioOf(layout);
  return raised.map((size) => {
    const [{ texts } = {}] = rowsAt(size.key, size, layouts.today, changed);
    const need = needOf(size, layout, estimate);
    const { key, what, today: from } = size;
    return withoutUndefined<RaisedLimit>({
      key,
      what,
      from,
      to: countIn(layout, size),
      texts,
      shortage: need && shortageOf(need),
    });
  });
}

/** The part of a purchase's price that only brief faults need. */
export function briefFaultsOf(
  layouts: Layouts,
  layout: Layout,
  estimate: Estimate | undefined,
): Order["briefFaults"] {
  if (estimate === undefined) return undefined;
  const { lasting, needs } = estimate;
  const forFaults = [...needs.values()].filter(
    ({ size, situation }) => situation.fault?.isBrief && countIn(layout, size) > countIn(lasting, size),
  );
  const sizes = forFaults.flatMap(({ size }) => (size.scales ? layouts.limitsBeside(size) : size));
  const without = withCounts(layout, sizes, (size) =>
    Math.min(countIn(layout, size), countIn(lasting, size)),
  );
  if (sizes.length === 0 || !layouts.isValid(without)) return undefined;
  const cost = (layouts.priceOf(layout) ?? 0) - (layouts.priceOf(without) ?? 0);
  const faults = [...new Set(forFaults.map(({ situation }) => situation.fault?.words ?? ""))];
  return cost > 0 ? { cost: roundFigure(cost, "cost"), faults } : undefined;
}
