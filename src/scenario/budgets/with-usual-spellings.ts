import { locatedAt, nodeAt, type SourceNode } from "../read/located.ts";

/** Figures of a single step. All others cover a list of steps. */
const OF_ONE_STEP = ["latency", "meanLatency", "lapsed"];
const GROUPS = ["core", "won", "packets", "whole"];

/** Reads budgets as dashboards and other tools write them: `figure: p99`, `quantile: 0.99`, and `step` or `steps` for any figure. */
export function withUsualSpellings(tree: SourceNode): SourceNode {
  const budgets = nodeAt(tree, ["budgets"]);
  if (tree.kind !== "map" || budgets?.kind !== "list") return tree;
  const keyAt = tree.members.get("budgets")?.keyAt ?? tree.at;
  const value = { ...budgets, items: budgets.items.map(withUsualKeys) };
  return { ...tree, members: new Map([...tree.members, ["budgets", { keyAt, value }]]) };
}

function withUsualKeys(budget: SourceNode): SourceNode {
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
  const digits = node.text.replace(/^p/i, "");
  if (!/^\d+(?:\.\d+)?$/.test(digits)) return undefined;
  const number = Number(digits);
  const isWhole = /^p\d{3,}$/i.test(node.text);
  const percent = isWhole ? number / Number(`1e${digits.length - 2}`) : number < 1 ? 100 * number : number;
  return percent < 100 ? locatedAt(`${Number(percent.toPrecision(12))}%`, node.at) : undefined;
}
