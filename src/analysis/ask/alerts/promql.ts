import { parser } from "@prometheus-io/lezer-promql";
import { CannotJudge } from "./reasons.ts";

/** A condition on a label: `status=~"5.."`. */
export interface Matcher {
  readonly label: string;
  readonly operator: "=" | "!=" | "=~" | "!~";
  readonly value: string;
}

/** A range of characters in an expression. */
interface Place {
  readonly from: number;
  readonly to: number;
}

/** Series that an expression reads. */
export interface Selector extends Place {
  /** Empty if the expression names no metric. */
  readonly name: string;
  readonly matchers: readonly Matcher[];
  /** The range of time that it reads, as `rate` needs: `[5m]`. Undefined: it reads the latest value. */
  readonly range: string | undefined;
  /** The function that takes the range as it is, without an offset. */
  readonly call: (Place & { readonly name: string }) | undefined;
  /** The labels of the `sum by (...)` that adds its series up, none for a plain `sum`; undefined if each series matters alone. */
  readonly summedBy: readonly string[] | undefined;
}

/** An operator between two vectors that gives nothing if no labels agree. */
interface Operation extends Place {
  readonly operator: string;
  readonly left: Place;
  readonly right: Place;
}

/** What an expression reads. */
export interface Reads {
  readonly selectors: readonly Selector[];
  /** How far it looks back [s]. */
  readonly backS: number;
  /** Labels by which it groups or matches series. */
  readonly groupedBy: readonly string[];
  readonly operations: readonly Operation[];
  /** Whether it can have a result although a selector finds no series, as with `or` and `absent`. */
  readonly hasAlternative: boolean;
  /** Whether it depends on the date or the time of day, which the simulated series do not have. */
  readonly isDated: boolean;
  /** Whether it computes labels from the texts of others, which differ in simulated series. */
  readonly isRelabelling: boolean;
}

type Node = ReturnType<typeof parser.parse>["topNode"];

const DATE_FUNCTIONS = /^(?:time|timestamp|minute|hour|month|year|day_of_(?:week|month|year)|days_in_month)$/;
/** Operators and functions with a result for series that another side lacks, by their names in the grammar. */
const ALTERNATIVES: ReadonlySet<string> = new Set(["Or", "Unless", "Absent", "AbsentOverTime"]);
/** Functions whose sum over some series is that of the series' sum. */
const LINEAR_FUNCTIONS = /^(?:rate|irate|increase|delta|idelta)$/;
/** Operators that match the series of both sides by their labels. */
const MATCHING_OPERATORS = /^(?:\+|-|\*|\/|%|\^|and)$/i;
/** The range at the end of a selector or subquery: "5m" in `[5m]` and in `[5m:30s]`. */
const RANGE = /\[([^:[\]]*)(?::[^[\]]*)?\]$/;

/** What the enclosing nodes of the syntax tree mean for a node. */
interface Context {
  /** How far enclosing subqueries and offsets look back [s]. */
  readonly backS: number;
  readonly summedBy: Selector["summedBy"];
}

type TextOf = (place: Place) => string;

/** The series that a PromQL expression reads, by Prometheus' own grammar. `promtool` has checked the expression before. */
export function readsOf(expression: string): Reads {
  const textOf: TextOf = ({ from, to }) => expression.slice(from, to);
  const visits = [...walk(parser.parse(expression).topNode, { backS: 0, summedBy: undefined }, textOf)];
  const nodesNamed = (name: string) => visits.map(({ node }) => node).filter((node) => node.name === name);
  const functionNames = nodesNamed("FunctionIdentifier").map(textOf);

  const selectors: Selector[] = [];
  let backS = 0;
  for (const { node, context } of visits) {
    if (node.name !== "VectorSelector") continue;
    const selector = selectorAt(node, context, textOf);
    selectors.push(selector);
    backS = Math.max(backS, context.backS + secondsIn(selector.range ?? ""));
  }
  return {
    selectors,
    backS,
    operations: nodesNamed("BinaryExpr")
      .map((node) => matchingOperation(node, textOf))
      .filter((operation) => operation !== undefined),
    hasAlternative: visits.some(({ node }) => ALTERNATIVES.has(node.name)),
    isDated: functionNames.some((name) => DATE_FUNCTIONS.test(name)),
    isRelabelling: functionNames.some((name) => name.startsWith("label_")),
    groupedBy: [...new Set(nodesNamed("GroupingLabels").flatMap((node) => labelsIn(node, textOf)))],
  };
}

/** Visits a node and all below it, parents first. A selector counts as a leaf. */
function* walk(node: Node, context: Context, textOf: TextOf): Generator<{ node: Node; context: Context }> {
  yield { node, context };
  if (node.name === "VectorSelector") return;
  const innerContext = contextWithin(node, context, textOf);
  for (let child = node.firstChild; child !== null; child = child.nextSibling)
    yield* walk(child, innerContext, textOf);
}

/** Subqueries and offsets look further back. An enclosing `sum` applies through linear functions and constant factors, and nothing else. */
function contextWithin(node: Node, context: Context, textOf: TextOf): Context {
  switch (node.name) {
    case "SubqueryExpr":
      return { ...context, backS: context.backS + secondsIn(RANGE.exec(textOf(node))?.[1] ?? "") };
    case "OffsetExpr": {
      const offset = /offset\s+([^-\s]\S*)$/is.exec(textOf(node))?.[1];
      return { ...context, backS: context.backS + secondsIn(offset ?? "") };
    }
    case "AggregateExpr":
      return { ...context, summedBy: labelsOfSum(node, textOf) };
    case "BinaryExpr": {
      const isConstantFactor =
        node.firstChild?.nextSibling?.name === "Mul" && node.getChild("NumberDurationLiteral") !== null;
      return isConstantFactor ? context : { ...context, summedBy: undefined };
    }
    case "FunctionCall":
      return LINEAR_FUNCTIONS.test(textOf(node.firstChild ?? node))
        ? context
        : { ...context, summedBy: undefined };
    default:
      return context;
  }
}

const placeOf = ({ from, to }: Place): Place => ({ from, to });

function matchingOperation(node: Node, textOf: TextOf): Operation | undefined {
  const { firstChild: left, lastChild: right } = node;
  const operator = left?.nextSibling;
  if (!left || !right || !operator || !MATCHING_OPERATORS.test(textOf(operator))) return undefined;
  return { ...placeOf(node), operator: textOf(operator), left: placeOf(left), right: placeOf(right) };
}

/** The labels of `sum by (...)`; undefined for other aggregations, whose result depends on each series. */
function labelsOfSum(node: Node, textOf: TextOf): readonly string[] | undefined {
  const operator = node.getChild("AggregateOp");
  const modifier = node.getChild("AggregateModifier");
  if (operator === null || textOf(operator).toLowerCase() !== "sum") return undefined;
  if (modifier === null) return [];
  if (modifier.getChild("By") === null) return undefined;
  const grouping = modifier.getChild("GroupingLabels");
  return grouping === null ? [] : labelsIn(grouping, textOf);
}

const labelsIn = (grouping: Node, textOf: TextOf): string[] =>
  [...grouping.getChildren("LabelName"), ...grouping.getChildren("QuotedLabelName")].map((label) =>
    unquoted(textOf(label)),
  );

function selectorAt(node: Node, { summedBy }: Context, textOf: TextOf): Selector {
  const matchers = matchersIn(node, textOf);
  const nameMatcher = matchers.find(({ label, operator }) => label === "__name__" && operator === "=");
  const identifier = node.getChild("Identifier");
  const name = identifier === null ? (nameMatcher?.value ?? "") : textOf(identifier);
  const series = {
    ...placeOf(node),
    name,
    matchers: matchers.filter((matcher) => matcher !== nameMatcher),
    summedBy,
  };
  const { parent } = node;
  if (parent?.name !== "MatrixSelector") return { ...series, range: undefined, call: undefined };
  return { ...series, range: RANGE.exec(textOf(parent))?.[1]?.trim(), call: callAround(parent, textOf) };
}

/** The function call of which a node is a direct argument. */
function callAround({ parent }: Node, textOf: TextOf): Selector["call"] {
  const call = parent?.name === "FunctionCallBody" ? parent.parent : null;
  return call?.firstChild ? { ...placeOf(call), name: textOf(call.firstChild) } : undefined;
}

function matchersIn(selector: Node, textOf: TextOf): Matcher[] {
  const braces = selector.getChild("LabelMatchers");
  const matchers: Matcher[] = [];
  for (let child = braces?.firstChild ?? null; child !== null; child = child.nextSibling) {
    // Since Prometheus 3, a metric's name may be a text within the braces.
    if (child.name === "QuotedLabelName")
      matchers.push({ label: "__name__", operator: "=", value: unquoted(textOf(child)) });
    const operator = child.getChild("MatchOp");
    const { firstChild: label, lastChild: value } = child;
    if (operator === null || label === null || value === null) continue;
    matchers.push({
      label: unquoted(textOf(label)),
      operator: textOf(operator) as Matcher["operator"],
      value: unquoted(textOf(value)),
    });
  }
  return matchers;
}

function unquoted(text: string): string {
  if (!/^["'`]/.test(text)) return text;
  const inside = text.slice(1, -1);
  return text.startsWith("`") ? inside : inside.replace(/\\(.)/gs, "$1");
}

/** An expression with other texts in some places. */
export const withTexts = (
  expression: string,
  texts: readonly (Place & { readonly text: string })[],
): string =>
  texts
    .toSorted((a, b) => b.from - a.from)
    .reduce((edited, { from, to, text }) => edited.slice(0, from) + text + edited.slice(to), expression);

const SECONDS: Readonly<Record<string, number>> = {
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
  w: 604_800,
  y: 31_536_000,
};

/** Length of a duration as Prometheus writes it: 330 for "5m30s" or "330" [s]. */
export function secondsIn(duration: string): number {
  if (/^\s*\d+\s*$/.test(duration)) return Number(duration);
  const parts = [...duration.matchAll(/(\d+)(ms|[smhdwy])/g)];
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (SECONDS[unit] ?? 0), 0);
}

/** Whether a label with this text passes a matcher. A missing label has the text "". */
export function passes({ operator, value }: Matcher, text: string): boolean {
  if (operator === "=") return text === value;
  if (operator === "!=") return text !== value;
  return patternOf(value).test(text) === (operator === "=~");
}

/** A regular expression of Prometheus, which always matches the whole text. */
function patternOf(value: string): RegExp {
  const [, flag = "", pattern = value] = /^\(\?(i)\)(.*)$/s.exec(value) ?? [];
  try {
    return new RegExp(`^(?:${pattern})$`, `s${flag}`);
  } catch {
    // A few expressions of Go's syntax have no meaning in JavaScript.
    throw new CannotJudge("pattern", value);
  }
}

export const conditionText = ({ label, operator, value }: Matcher): string =>
  `${label}${operator}${JSON.stringify(value)}`;

/** Whether a series needs the matcher's label. */
export const isNamed = (matcher: Matcher): boolean =>
  matcher.operator.startsWith("=") && !passes(matcher, "");

/** Whether every series with the matcher's label passes. */
export const passesAny = ({ operator, value }: Matcher): boolean =>
  operator.startsWith("!") ? value === "" : operator === "=~" && /^\.[*+]$/.test(value);

export const oneOf = (label: string, texts: readonly string[]): Matcher => ({
  label,
  operator: "=~",
  value: texts.map((text) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|"),
});
