/**
 * Reads the quantile of a latency budget (an SLO) from a file's syntax tree, before validation. The key `figure` names the budget's metric.
 *
 *     figure: p99                 ->   figure: latency, quantile: 99%
 *     quantile: p99, 0.99 or 99   ->   quantile: 99%
 *     quantile: p999              ->   quantile: 99.9%
 */
import { samplesForQuantile } from "../../result/figures/figure.ts";
import { childOf, locatedAt, type SourceNode, withValue } from "../text/located.ts";
import { count, isQuantity, share } from "../units/unit.ts";

/** Matches "p100", "1" and "1.0". A maximum grows with the number of samples, so it is read as the p99: if that is too high, so is the maximum. */
export const MAXIMUM = /^(?:p100+|1(?:\.0+)?)$/i;

export const hasKey = (budget: SourceNode, key: string): boolean => childOf(budget, key) !== undefined;

export function scalarText(budget: SourceNode, key: string): string | undefined {
  const value = childOf(budget, key);
  return value?.kind === "scalar" ? value.text : undefined;
}

export const withoutKeys = (budget: SourceNode, keys: readonly string[]): SourceNode =>
  keys.reduce((rest, key) => withValue(rest, [key], undefined), budget);

/** The `figure` of a budget, if it is written as a quantile: "p99". */
export function quantileFigure(budget: SourceNode): SourceNode | undefined {
  const figure = childOf(budget, "figure");
  const isQuantile =
    figure?.kind === "scalar" && /^p/i.test(figure.text) && asPercentage(figure) !== undefined;
  return isQuantile ? figure : undefined;
}

/** Rewrites a budget as in the table above. If both keys name a quantile, `quantile` wins. Values keep their positions in the file. */
export function withUsualQuantile(budget: SourceNode): SourceNode {
  if (budget.kind !== "map") return budget;
  const members = new Map(budget.members);
  const figure = members.get("figure");
  if (figure !== undefined && quantileFigure(budget) !== undefined) {
    members.set("figure", { ...figure, value: locatedAt("latency", figure.value.at) });
    members.getOrInsert("quantile", figure);
  }
  const quantile = members.get("quantile");
  if (quantile !== undefined)
    members.set("quantile", { ...quantile, value: asPercentage(quantile.value) ?? quantile.value });
  return { ...budget, members };
}

/** Removes `samples` if they are too few for the budget's quantile, so that the higher default applies. */
export function withEnoughSamples(budget: SourceNode): SourceNode {
  const quantile = share.parse(scalarText(withUsualQuantile(budget), "quantile") ?? "");
  const samples = count.parse(scalarText(budget, "samples") ?? "");
  const isTooLow = isQuantity(quantile) && isQuantity(samples) && samples < samplesForQuantile(quantile);
  return isTooLow ? withoutKeys(budget, ["samples"]) : budget;
}

/** Turns "p99", 0.99 or 99 into "99%"; undefined for any other form. */
function asPercentage(node: SourceNode): SourceNode | undefined {
  if (node.kind !== "scalar") return undefined;
  const percent = percentIn(node.text);
  if (percent === undefined) return undefined;
  const withoutRoundingError = Number(percent.toPrecision(12));
  return percent < 100 ? locatedAt(`${withoutRoundingError}%`, node.at) : undefined;
}

function percentIn(text: string): number | undefined {
  if (MAXIMUM.test(text)) return 99;
  const digits = text.replace(/^p/i, "");
  if (!/^\d+(?:\.\d+)?$/.test(digits)) return undefined;
  const number = Number(digits);
  const omitsDecimalPoint = /^p\d{3,}$/i.test(text);
  if (omitsDecimalPoint) return number / Number(`1e${digits.length - 2}`);
  return number < 1 ? 100 * number : number;
}
