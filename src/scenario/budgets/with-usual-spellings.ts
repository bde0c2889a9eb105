import { INCREASE_LIMITS } from "../../result/compare/increase-limits.ts";
import { samplesForQuantile } from "../../result/figures/figure.ts";
import { childOf, keysOf, locatedAt, nodeAt, type SourceNode, withValue } from "../read/located.ts";
import { count, duration, isQuantity, share } from "../units/unit.ts";

/** Figures of a single step. All others cover a list of steps. */
const OF_ONE_STEP = ["latency", "meanLatency", "lapsed"];
const GROUPS = ["core", "won", "packets", "whole"];
/** A maximum grows with the number of samples. It is judged by the p99, whose miss is a miss of the maximum, too. */
const MAXIMUM = /^(?:p100+|1(?:\.0+)?)$/i;

/** Reads budgets as dashboards and other tools write them: `figure: p99`, `quantile: 0.99`, and `step` or `steps` for any figure. */
export function withUsualSpellings(tree: SourceNode): SourceNode {
  const budgets = nodeAt(tree, ["budgets"]);
  if (tree.kind !== "map" || budgets?.kind !== "list") return tree;
  const items = budgets.items.map((written) => {
    const budget = withUsualKeys(withoutMinOfMaximum(written), childOf(tree, "requests"));
    const doubt = doubtOnQuantile(written);
    return doubt === undefined
      ? budget
      : withValue(withEnoughSamples(budget), ["doubt"], locatedAt(doubt, budget.at));
  });
  return withValue(tree, ["budgets"], { ...budgets, items });
}

/**
 * A whole budget on a latency replaces an inherited one with another figure, such as p95. Undefined if `over` is no such budget.
 *
 * @returns the settings of `base` that get lost
 */
export function lostByReplacing(base: SourceNode, over: SourceNode): SourceNode | undefined {
  const hasAny = (...keys: string[]) => keys.some((key) => childOf(over, key) !== undefined);
  const isWhole = hasAny("step", "steps") && hasAny("max", "min", ...INCREASE_LIMITS);
  if (!isWhole || ![base, over].every(isOnLatency) || textAt(base, "figure") === textAt(over, "figure"))
    return undefined;
  return without(base, [...keysOf(over), "step", "steps", "quantile", "doubt"]);
}

const isOnLatency = (budget: SourceNode): boolean =>
  quantileFigure(budget) !== undefined || textAt(budget, "figure") === "latency";

const without = (budget: SourceNode, keys: readonly string[]): SourceNode =>
  keys.reduce((rest, key) => withValue(rest, [key], undefined), budget);

/** Removes a number of samples that was written for a lower quantile. The default is then higher. */
function withEnoughSamples(budget: SourceNode): SourceNode {
  const quantile = share.parse(textAt(withUsualKeys(budget), "quantile") ?? "");
  const samples = count.parse(textAt(budget, "samples") ?? "");
  const isTooLow = isQuantity(quantile) && isQuantity(samples) && samples < samplesForQuantile(quantile);
  return isTooLow ? without(budget, ["samples"]) : budget;
}

/** Prepares a budget for the keys of `over`, so that each of them also overrides its other spelling. */
export function spelledLike(budget: SourceNode, over: SourceNode): SourceNode {
  const has = (key: string) => childOf(over, key) !== undefined;
  let base = budget;
  if (has("step")) base = without(base, ["steps"]);
  if (has("steps")) base = without(base, ["step"]);
  if (has("quantile")) base = without(base, ["doubt"]);
  const figure = quantileFigure(base);
  const newFigure = quantileFigure(over);
  if (newFigure !== undefined && isOnLatency(base))
    return withEnoughSamples(withValue(without(base, ["quantile", "doubt"]), ["figure"], newFigure));
  if (figure === undefined || !(has("quantile") || textAt(over, "figure") === "latency")) return base;
  const latency = withValue(base, ["figure"], locatedAt("latency", figure.at));
  return withValue(latency, ["quantile"], childOf(base, "quantile") ?? figure);
}

function textAt(budget: SourceNode, key: string): string | undefined {
  const value = childOf(budget, key);
  return value?.kind === "scalar" ? value.text : undefined;
}

/** The figure of a budget, if it is written as a quantile: "p99". */
function quantileFigure(budget: SourceNode): SourceNode | undefined {
  const figure = childOf(budget, "figure");
  return figure && percentOf(figure, /^p/i) && figure;
}

const isOnMaximum = (budget: SourceNode): boolean =>
  MAXIMUM.test(textAt(budget, "quantile") ?? textAt(budget, "figure") ?? "");

/** A p99 below `min` says nothing about the maximum, so it must not be a miss. */
function withoutMinOfMaximum(budget: SourceNode): SourceNode {
  const hasMin = isQuantity(duration.parse(textAt(budget, "min") ?? ""));
  return hasMin && isOnMaximum(budget) ? withValue(budget, ["min"], locatedAt("0s", budget.at)) : budget;
}

function doubtOnQuantile(budget: SourceNode): string | undefined {
  const [figure = "", quantile] = [textAt(budget, "figure"), textAt(budget, "quantile")];
  if (isOnMaximum(budget))
    return `runs cannot show that a maximum is met, so its p99 is judged, and only for a miss of \`max\`. Write a quantile below 100 %, such as "${quantile === undefined ? "figure: p99.9" : "quantile: 99.9%"}"`;
  if (quantileFigure(budget) === undefined) return undefined;
  const [judged = "", named = ""] = [budget, without(budget, ["quantile"])].map((each) =>
    textAt(withUsualKeys(each), "quantile"),
  );
  if (!MAXIMUM.test(figure) && Number.parseFloat(judged) === Number.parseFloat(named)) return undefined;
  return `"figure: ${figure}" contradicts "quantile: ${judged}", which is judged. Remove the quantile, or write "figure: latency"`;
}

function withUsualKeys(budget: SourceNode, requests?: SourceNode): SourceNode {
  if (budget.kind !== "map") return budget;
  const members = new Map(budget.members);
  const figure = members.get("figure");
  const asFigure = figure && percentOf(figure.value, /^p/i);
  if (figure !== undefined && asFigure !== undefined) {
    members.set("figure", { ...figure, value: locatedAt("latency", figure.value.at) });
    if (!members.has("quantile")) members.set("quantile", { ...figure, value: asFigure });
  }
  const quantile = members.get("quantile");
  const asShare = quantile && percentOf(quantile.value, /^p?/i);
  if (quantile !== undefined && asShare !== undefined)
    members.set("quantile", { ...quantile, value: asShare });
  const name = nodeAt({ ...budget, members }, ["figure"]);
  const isOfOne = name?.kind === "scalar" && OF_ONE_STEP.includes(String(name.value));
  const [key, other] = isOfOne ? ["step", "steps"] : ["steps", "step"];
  const steps = members.get(key) ?? members.get(other);
  if (steps === undefined || (members.has(key) && members.has(other))) return { ...budget, members };
  const { value } = steps;
  const isOwnStep = requests !== undefined && childOf(requests, textAt(budget, "step") ?? "") !== undefined;
  const isGroup = !isOwnStep && value.kind === "scalar" && GROUPS.includes(String(value.value));
  if (isOfOne && value.kind === "list" && value.items.length !== 1) return { ...budget, members };
  const [only] = value.kind === "list" ? value.items : [value];
  const all: SourceNode =
    value.kind === "list" || isGroup ? value : { kind: "list", items: [value], at: value.at };
  members.delete(other);
  members.set(key, { ...steps, value: isOfOne && only !== undefined ? only : all });
  return { ...budget, members };
}

/** The share that "p99", "p999" or 0.99 mean, as "99%"; undefined for another text. */
function percentOf(node: SourceNode, prefix: RegExp): SourceNode | undefined {
  if (node.kind !== "scalar" || !prefix.test(node.text)) return undefined;
  if (MAXIMUM.test(node.text)) return locatedAt("99%", node.at);
  const digits = node.text.replace(/^p/i, "");
  if (!/^\d+(?:\.\d+)?$/.test(digits)) return undefined;
  const number = Number(digits);
  const isWhole = /^p\d{3,}$/i.test(node.text);
  const percent = isWhole ? number / Number(`1e${digits.length - 2}`) : number < 1 ? 100 * number : number;
  return percent < 100 ? locatedAt(`${Number(percent.toPrecision(12))}%`, node.at) : undefined;
}
