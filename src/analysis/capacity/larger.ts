import { groups, least, max, sum } from "d3-array";
import { LOAD } from "../../result/capacity/axis.ts";
import {
  type Larger,
  largestUseful,
  nextFull,
  type System,
  type SystemPart,
} from "../../result/capacity/system.ts";
import type { Overrides } from "../../result/override-path.ts";
import { headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { InputError } from "../../scenario/input-error.ts";
import { sizeParametersOf } from "../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { busyOf } from "../changes/demand.ts";
import { amountOf } from "../fixes/sizing.ts";
import { componentLoads } from "./component-loads.ts";
import { Layouts, TODAY, withCounts } from "./order/layout.ts";
import { sizeOfLever } from "./order/size.ts";
import { sizesOf } from "./order/sizes.ts";
import { partName } from "./parts-full.ts";
import type { SystemFindings } from "./seen.ts";
import { type SearchContext, tryOnce } from "./trying.ts";

/** Factors by which the computed sizes are enlarged, in turn, until a run meets all goals. The layout for the next bottleneck gets `NEXT_MARGIN`. */
export const MARGINS = [1, 1.06, 1.15];
const NEXT_MARGIN = 1.06;

/**
 * The layout that handles the wanted load, tested by runs. If today's layout handles it, the function returns the layout that relieves the
 * next bottleneck.
 */
export async function largerFor(
  searching: SearchContext,
  findings: SystemFindings,
  parts: readonly SystemPart[],
  limit: number,
  wanted: number,
  runsMax: number,
): Promise<System["larger"]> {
  if (wanted <= limit) {
    const next = nextFull(parts, limit);
    const layout = layoutFor(searching, findings, parts, next, NEXT_MARGIN, next);
    if (layout === undefined || runsMax < 1 || !searching.trials.isValid(layout.sets)) return layout ?? null;
    // The next part is full at `next`, so goals are missed before that load.
    const load = roundFigure(Math.max(Math.sqrt(limit * next), next / NEXT_MARGIN), "figure");
    return { ...(await tried(searching, layout, parts, load)), load };
  }
  let found: Larger | undefined;
  for (const margin of MARGINS.slice(0, runsMax)) {
    const layout = layoutFor(searching, findings, parts, wanted, margin);
    if (layout === undefined || !searching.trials.isValid(layout.sets)) break;
    found = await tried(searching, layout, parts, wanted);
    if (found.holds) break;
  }
  return found ?? null;
}

/** A layout with what one run at a load shows. */
async function tried(
  searching: SearchContext,
  layout: Larger,
  parts: readonly SystemPart[],
  load: number,
): Promise<Larger> {
  const overrides = [...layout.sets, `${LOAD}=${load}`];
  const { holds, values, result } = await tryOnce(searching, overrides);
  if (result === undefined) return { ...layout, holds, values };
  const bought = layout.to.map(({ part }) => parts[part]?.name);
  const components = componentLoads(searching.trials.scenarioAt(overrides) as Scenario, result, (one) =>
    bought.includes(partName(result, { load: one })),
  );
  return { ...layout, holds, values, components };
}

/** Enlarges each part that is full below a load, in proportion to the missing capacity. */
function layoutFor(
  searching: SearchContext,
  seen: SystemFindings,
  parts: readonly SystemPart[],
  load: number,
  margin: number,
  before = load * margin,
): Larger | undefined {
  const sized = parts.flatMap(({ full, size }, part) =>
    size === null ? [] : { part, size, fullAt: full?.load ?? Number.POSITIVE_INFINITY },
  );
  // Parts that share a size need one purchase, for the part that is saturated first.
  const deciding = groups(sized, ({ size }) => size.key).flatMap(
    ([, sharing]) => least(sharing, ({ fullAt }) => fullAt) ?? [],
  );
  const lacking = deciding.flatMap(({ size, fullAt }) =>
    fullAt < before ? { size, factor: (margin * load) / fullAt } : [],
  );
  const bought = seen.atLimit ? inArchitecture(searching, seen.atLimit, lacking) : inLab(seen, lacking);
  if (bought === undefined) return undefined;
  const to = deciding
    .map(({ part, size }) => ({ part, size, count: size.count + bought.addedTo(size.key) }))
    .filter(({ size, count }) => count > size.count);
  if (to.length === 0 || to.some(({ size, count }) => count > largestUseful(size))) return undefined;
  const cost = to.reduce((all, { size, count }) => all + (count - size.count) * (size.each ?? Number.NaN), 0);
  return {
    load: roundFigure(load, "figure"),
    to: to.map(({ part, count }) => ({ part, count })),
    items: bought.items,
    sets: [...bought.overrides],
    cost: Number.isNaN(cost) ? null : roundFigure(cost, "figure"),
    holds: null,
  };
}

/** A size, and the factor by which it has to grow where it is busiest. */
interface Shortage {
  readonly size: NonNullable<SystemPart["size"]>;
  readonly factor: number;
}

interface Enlargement {
  readonly overrides: Overrides;
  readonly items?: Larger["items"];
  addedTo(key: string): number;
}

const inLab = ({ resized }: SystemFindings, lacking: readonly Shortage[]): Enlargement => ({
  overrides: lacking.flatMap(({ size, factor }) => resized(size.key, amountOf(size, factor))),
  addedTo: (key) =>
    sum(lacking, ({ size, factor }) => (size.key === key ? amountOf(size, factor) - size.count : 0)),
});

/** Buys servers as a plan does: a region with idle servers gets fewer, or none. Undefined if the scenario does not accept the sizes. */
function inArchitecture(
  { trials }: SearchContext,
  result: Result,
  lacking: readonly Shortage[],
): Enlargement | undefined {
  const read = (overrides: Overrides) => trials.scenarioAt(overrides) as Scenario;
  const scenario = read([]);
  const rooms = headroomByPart(result);
  const factors = new Map(lacking.map(({ size, factor }) => [size.key, factor]));
  const servers = sizesOf(scenario, result).filter(({ places, scales }) => places && scales === undefined);
  // Unlike a plan, this advice also raises limits that cannot be bought, such as those of a partner.
  const others = sizeParametersOf(scenario, rooms)
    .filter(({ key }) => factors.has(key) && servers.every((size) => size.key !== key))
    .map(sizeOfLever);
  const layouts = new Layouts([...servers, ...others], read);
  const layout = withCounts(TODAY, layouts.sizes, (size) => {
    const { key, today, unit } = size;
    const busiest = max(servers, (one) => (one.key === key ? busyOf(one, rooms) : 0));
    const factor = (factors.get(key) ?? 1) * (busiest ? busyOf(size, rooms) / busiest : 1);
    return factor > 1 ? amountOf({ count: today, isCounted: unit > 0, step: unit }, factor) : today;
  });
  try {
    return {
      overrides: layouts.overridesOf(layout),
      items: layouts.itemsOf(layout),
      addedTo: (key) => layouts.addedTo(key, layout),
    };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return undefined;
  }
}
