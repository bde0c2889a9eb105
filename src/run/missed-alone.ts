import type { WorldSnapshot } from "../model/world-snapshot.ts";
import { maxSeedDifference } from "../result/derived/significance.ts";
import type { Figure, Observation } from "../result/figures/figure.ts";
import { countsErrors } from "../result/figures/figure-groups.ts";
import type { Result } from "../result/result.ts";
import type { Budget } from "../scenario/scenario.ts";
import { comparedValue, isKeptWell } from "./budgets.ts";
import { observeBudget } from "./observe/observe.ts";

/**
 * The kind of request that misses a budget's limit, although all kinds together meet it: rare requests hardly move the figure of all. It must
 * miss the limit by more than chance.
 */
export function missedAlone(
  budget: Budget,
  figure: Figure,
  world: WorldSnapshot,
  result: Result,
): Figure["alone"] {
  if (!countsErrors(budget) || budget.judge !== "together" || !isKeptWell(budget, figure)) return undefined;
  const kinds = observeBudget({ ...budget, judge: "eachStep" }, world, result);
  if (kinds.length < 2) return undefined;
  const missed = kinds.flatMap((kind) => {
    const value = comparedValue(budget, kind);
    const step = kind.parts[0]?.part;
    if (value === null || step === undefined || isKeptWell(budget, bestCase(kind))) return [];
    return [{ step, value }];
  });
  const sign = figure.better === "less" ? 1 : -1;
  return missed.sort((a, b) => sign * (b.value - a.value))[0];
}

/** The usual margin would explain 16 failures away. From this count on, luck spares at most this share of them. */
const FEW = { count: 10, luck: 0.75 };

/** A share of requests as another seed might show it, at best. */
function bestCase(figure: Figure): Figure {
  const withLuck = (seen: Observation): Observation => {
    if (seen.kind !== "ratio") return seen;
    const { part, whole } = seen;
    const rare = Math.min(part, whole - part);
    const chance = Math.min(
      maxSeedDifference(rare),
      rare >= FEW.count ? FEW.luck * rare : Number.POSITIVE_INFINITY,
    );
    return {
      ...seen,
      part: figure.better === "more" ? Math.min(whole, part + chance) : Math.max(0, part - chance),
    };
  };
  return {
    ...figure,
    parts: figure.parts.map(({ part, slices }) => ({ part, slices: slices.map(withLuck) })),
  };
}
