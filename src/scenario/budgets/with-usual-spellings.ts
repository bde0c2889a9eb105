/**
 * Normalises the budgets (SLOs) in a file's syntax tree, so that users may write them as dashboards do, and the schema needs only one form.
 * `figure` is a budget's metric, and `step` or `steps` names its request types.
 *
 *     figure: p99, steps: [buy]         ->   figure: latency, quantile: 99%, step: buy
 *     figure: availability, step: buy   ->   figure: availability, steps: [buy]
 *
 * A quantile that cannot be judged as written gets a warning, in the key `doubt`. Invalid input is left for the schema to report.
 */
import { figuresWithKey } from "../parts/budgets.ts";
import {
  hasKey,
  MAXIMUM,
  quantileFigure,
  scalarText,
  withEnoughSamples,
  withoutKeys,
  withUsualQuantile,
} from "../schema/written-quantile.ts";
import { childOf, locatedAt, nodeAt, type SourceNode, withValue } from "../text/located.ts";
import { duration, isQuantity } from "../units/unit.ts";

export function withUsualSpellings(tree: SourceNode): SourceNode {
  const budgets = nodeAt(tree, ["budgets"]);
  if (tree.kind !== "map" || budgets?.kind !== "list") return tree;
  const items = budgets.items.map((budget) => normalisedBudget(budget, childOf(tree, "requests")));
  return withValue(tree, ["budgets"], { ...budgets, items });
}

/** @param requests the request types that the scenario defines */
function normalisedBudget(written: SourceNode, requests: SourceNode | undefined): SourceNode {
  const budget = withUsualSteps(withUsualQuantile(withoutMinOfMaximum(written)), requests);
  const doubt = doubtOnMaximum(written) ?? doubtOnTwoQuantiles(written);
  if (doubt === undefined) return budget;
  return withValue(withEnoughSamples(budget), ["doubt"], locatedAt(doubt, budget.at));
}

/** Metrics of a single request type, which take `step`. All others take `steps`. */
const SINGLE_STEP_METRICS = figuresWithKey("step");
/** Names for groups of request types, which `steps` takes in place of a list. */
const GROUPS = ["core", "won", "packets", "whole"];

/** Moves the request types to the key that the budget's metric takes. */
function withUsualSteps(budget: SourceNode, requests: SourceNode | undefined): SourceNode {
  if (budget.kind !== "map") return budget;
  const written = budget.members.get("step") ?? budget.members.get("steps");
  const hasBothKeys = hasKey(budget, "step") && hasKey(budget, "steps");
  if (written === undefined || hasBothKeys) return budget;
  const takesOneStep = isOneOf(childOf(budget, "figure"), SINGLE_STEP_METRICS);
  const namesOwnRequest = childOf(requests, scalarText(budget, "step") ?? "") !== undefined;
  const value = takesOneStep ? asSingleStep(written.value) : asListOrGroup(written.value, namesOwnRequest);
  if (value === undefined) return budget;
  const [key, otherKey] = takesOneStep ? ["step", "steps"] : ["steps", "step"];
  const members = new Map(budget.members);
  members.delete(otherKey);
  members.set(key, { ...written, value });
  return { ...budget, members };
}

/** Unwraps a list of one item; undefined for any other list. */
function asSingleStep(value: SourceNode): SourceNode | undefined {
  if (value.kind !== "list") return value;
  return value.items.length === 1 ? value.items[0] : undefined;
}

/** Wraps a single request type in a list. A request type of the scenario takes precedence over a group with the same name. */
function asListOrGroup(value: SourceNode, namesOwnRequest: boolean): SourceNode {
  const isGroup = !namesOwnRequest && isOneOf(value, GROUPS);
  return value.kind === "list" || isGroup ? value : { kind: "list", items: [value], at: value.at };
}

const isOneOf = (node: SourceNode | undefined, names: readonly string[]): boolean =>
  node?.kind === "scalar" && names.includes(String(node.value));

/** Whether a budget limits the highest latency, as "p100" does. Its p99 is judged instead. */
const isOnMaximum = (budget: SourceNode): boolean =>
  MAXIMUM.test(scalarText(budget, "quantile") ?? scalarText(budget, "figure") ?? "");

/** A p99 below `min` says nothing about the maximum, so `min` becomes 0, which is always met. */
function withoutMinOfMaximum(budget: SourceNode): SourceNode {
  const hasMin = isQuantity(duration.parse(scalarText(budget, "min") ?? ""));
  return hasMin && isOnMaximum(budget) ? withValue(budget, ["min"], locatedAt("0s", budget.at)) : budget;
}

function doubtOnMaximum(budget: SourceNode): string | undefined {
  if (!isOnMaximum(budget)) return undefined;
  const example = scalarText(budget, "quantile") === undefined ? "figure: p99.9" : "quantile: 99.9%";
  return `runs cannot show that a maximum is met, so its p99 is judged, and only for a miss of \`max\`. Write a quantile below 100 %, such as "${example}"`;
}

/** Warns of a contradiction such as `figure: p99, quantile: 95%`. */
function doubtOnTwoQuantiles(budget: SourceNode): string | undefined {
  if (quantileFigure(budget) === undefined) return undefined;
  const figure = scalarText(budget, "figure") ?? "";
  const judged = percentageOf(budget);
  const namedByFigure = percentageOf(withoutKeys(budget, ["quantile"]));
  const isSame = !MAXIMUM.test(figure) && Number.parseFloat(judged) === Number.parseFloat(namedByFigure);
  if (isSame) return undefined;
  return `"figure: ${figure}" contradicts "quantile: ${judged}", which is judged. Remove the quantile, or write "figure: latency"`;
}

const percentageOf = (budget: SourceNode): string => scalarText(withUsualQuantile(budget), "quantile") ?? "";
