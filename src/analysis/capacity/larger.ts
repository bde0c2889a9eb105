import { groups, least } from "d3-array";
import { LOAD } from "../../result/capacity/axis.ts";
import {
  type Larger,
  largestUseful,
  nextFull,
  type System,
  type SystemPart,
} from "../../result/capacity/system.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { amountOf } from "../ask/fixes/sizing.ts";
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
    const layout = layoutFor(findings, parts, next, NEXT_MARGIN, next);
    if (layout === undefined || runsMax < 1 || !searching.trials.isValid(layout.sets)) return layout ?? null;
    // The next part is full at `next`, so goals are missed before that load.
    const load = roundFigure(Math.max(Math.sqrt(limit * next), next / NEXT_MARGIN), "figure");
    const { holds, values } = await tryOnce(searching, [...layout.sets, `${LOAD}=${load}`]);
    return { ...layout, load, holds, values };
  }
  let found: Larger | undefined;
  for (const margin of MARGINS.slice(0, runsMax)) {
    const layout = layoutFor(findings, parts, wanted, margin);
    if (layout === undefined || !searching.trials.isValid(layout.sets)) break;
    const { holds, values } = await tryOnce(searching, [...layout.sets, `${LOAD}=${wanted}`]);
    found = { ...layout, holds, values };
    if (holds) break;
  }
  return found ?? null;
}

/** Enlarges each part that is full below a load, in proportion to the missing capacity. */
function layoutFor(
  seen: SystemFindings,
  parts: readonly SystemPart[],
  load: number,
  margin: number,
  before = load * margin,
): Larger | undefined {
  const grown = (key: string, count: number) =>
    seen.grown?.(key, count) ?? { count, overrides: seen.resized(key, count) };
  const saturated = parts.flatMap(({ full, size }, part) =>
    full === null || size === null || full.load >= before ? [] : [{ part, size, fullAt: full.load }],
  );
  // Parts that share a size need one purchase, for the part that is saturated first.
  const to = groups(saturated, ({ size }) => size.key)
    .flatMap(([, sharing]) => least(sharing, ({ fullAt }) => fullAt) ?? [])
    .map(({ part, size, fullAt }) => ({
      part,
      size,
      ...grown(size.key, amountOf(size, (margin * load) / fullAt)),
    }));
  if (to.length === 0 || to.some(({ size, count }) => count > largestUseful(size))) return undefined;
  const cost = to.reduce((sum, { size, count }) => sum + (count - size.count) * (size.each ?? Number.NaN), 0);
  return {
    load: roundFigure(load, "figure"),
    to: to.map(({ part, count }) => ({ part, count })),
    sets: to.reduce<Overrides>((all, { overrides }) => mergeOverrides(all, overrides), []).slice(),
    cost: Number.isNaN(cost) ? null : roundFigure(cost, "figure"),
    holds: null,
  };
}
