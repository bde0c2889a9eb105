import { withDoubts } from "../read/doubts.ts";
import { childOf, locatedAt, nodeAt, type SourceNode, withValue } from "../read/located.ts";

/** Figures of a single step. All others cover a list of steps. */
const OF_ONE_STEP = ["latency", "meanLatency", "lapsed"];
const GROUPS = ["core", "won", "packets", "whole"];
/** A maximum grows with the number of samples. It is judged by the p99, whose miss is a miss of the maximum, too. */
const MAXIMUM = /^(?:p100+|1(?:\.0+)?)$/i;

/** Reads budgets as dashboards and other tools write them: `figure: p99`, `quantile: 0.99`, and `step` or `steps` for any figure. */
export function withUsualSpellings(tree: SourceNode): SourceNode {
  const budgets = nodeAt(tree, ["budgets"]);
  if (tree.kind !== "map" || budgets?.kind !== "list") return tree;
  const keyAt = tree.members.get("budgets")?.keyAt ?? tree.at;
  const value = { ...budgets, items: budgets.items.map(withUsualKeys) };
  const members = new Map([...tree.members, ["budgets", { keyAt, value }]]);
  return withDoubts({ ...tree, members }, budgets.items.flatMap(doubtsOnQuantile));
}

/** Prepares a budget for the keys of `over`, so that each of them also overrides its other spelling. */
export function spelledLike(budget: SourceNode, over: SourceNode): SourceNode {
  const has = (key: string) => childOf(over, key) !== undefined;
  let base = budget;
  if (has("step")) base = withValue(base, ["steps"], undefined);
  if (has("steps")) base = withValue(base, ["step"], undefined);
  const figure = quantileFigure(base);
  const newFigure = quantileFigure(over);
  if (newFigure !== undefined && (figure !== undefined || textAt(base, "figure") === "latency"))
    return withValue(withValue(base, ["quantile"], undefined), ["figure"], newFigure);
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

function doubtsOnQuantile(budget: SourceNode): string[] {
  if (textAt(budget, "severity") === "off") return [];
  const path = `budgets.${textAt(budget, "id")}`;
  if (isOnMaximum(budget))
    return [
      `${path}: runs cannot show that a maximum is met, so its p99 is judged, and only for a miss. Write a quantile below 100 %, such as "quantile: 99.9%"`,
    ];
  if (quantileFigure(budget) === undefined) return [];
  const [judged = "", named = ""] = [budget, withValue(budget, ["quantile"], undefined)].map((each) =>
    textAt(withUsualKeys(each), "quantile"),
  );
  if (Number.parseFloat(judged) === Number.parseFloat(named)) return [];
  return [
    `${path}: "figure: ${textAt(budget, "figure")}" contradicts "quantile: ${judged}", which is judged. Remove the quantile, or write "figure: latency"`,
  ];
}

function withUsualKeys(budget: SourceNode): SourceNode {
  if (budget.kind !== "map") return budget;
  const members = new Map(budget.members);
  // The written number may be too low for the quantile that replaces the maximum.
  if (isOnMaximum(budget)) members.delete("samples");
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
  const isGroup = value.kind === "scalar" && GROUPS.includes(String(value.value));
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
