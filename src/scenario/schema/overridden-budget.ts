/**
 * Prepares the merge of an inherited budget (`base`) with a budget that overrides it (`over`). A merge goes key by key, but two settings have
 * two spellings, and an override in either spelling must replace both:
 *
 *     the request types   step: buy     or   steps: [buy]
 *     the quantile        figure: p99   or   figure: latency, quantile: 99%
 *
 * A budget's `doubt` is a warning about its quantile, so it is removed together with the quantile.
 */
import { INCREASE_LIMITS } from "../../result/compare/increase-limits.ts";
import { childOf, keysOf, locatedAt, type SourceNode, withValue } from "../text/located.ts";
import { hasKey, quantileFigure, scalarText, withEnoughSamples, withoutKeys } from "./written-quantile.ts";

/**
 * A complete latency budget with another `figure`, such as p95 over p99, replaces the inherited budget instead of being merged with it.
 *
 * @returns the settings of `base` that get lost; undefined if the budgets are to be merged
 */
export function lostByReplacing(base: SourceNode, over: SourceNode): SourceNode | undefined {
  const hasRequestTypes = hasKey(over, "step") || hasKey(over, "steps");
  const hasLimit = ["max", "min", ...INCREASE_LIMITS].some((key) => hasKey(over, key));
  const changesFigure = scalarText(base, "figure") !== scalarText(over, "figure");
  const replaces = hasRequestTypes && hasLimit && changesFigure && isOnLatency(base) && isOnLatency(over);
  return replaces ? withoutKeys(base, [...keysOf(over), "step", "steps", "quantile", "doubt"]) : undefined;
}

/** Rewrites `base` in the spellings of `over`, so that the two can be merged key by key. */
export function spelledLike(base: SourceNode, over: SourceNode): SourceNode {
  let rest = base;
  if (hasKey(over, "step")) rest = withoutKeys(rest, ["steps"]);
  if (hasKey(over, "steps")) rest = withoutKeys(rest, ["step"]);
  if (hasKey(over, "quantile")) rest = withoutKeys(rest, ["doubt"]);
  const newFigure = quantileFigure(over);
  if (newFigure !== undefined && isOnLatency(rest)) return withQuantileAsFigure(rest, newFigure);
  const usesQuantileKey = hasKey(over, "quantile") || scalarText(over, "figure") === "latency";
  return usesQuantileKey ? withQuantileKey(rest) : rest;
}

const isOnLatency = (budget: SourceNode): boolean =>
  quantileFigure(budget) !== undefined || scalarText(budget, "figure") === "latency";

/** Replaces a budget's quantile with a figure such as "p95". */
const withQuantileAsFigure = (budget: SourceNode, figure: SourceNode): SourceNode =>
  withEnoughSamples(withValue(withoutKeys(budget, ["quantile", "doubt"]), ["figure"], figure));

/** Turns `figure: p99` into `figure: latency, quantile: p99`. An existing `quantile` stays. */
function withQuantileKey(budget: SourceNode): SourceNode {
  const figure = quantileFigure(budget);
  if (figure === undefined) return budget;
  const latency = withValue(budget, ["figure"], locatedAt("latency", figure.at));
  return withValue(latency, ["quantile"], childOf(budget, "quantile") ?? figure);
}
