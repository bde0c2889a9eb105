import { parser } from "@prometheus-io/lezer-promql";
import { CannotJudge } from "./reasons.ts";

/** A condition on a label: `status=~"5.."`. */
export interface Matcher {
  readonly label: string;
  readonly operator: "=" | "!=" | "=~" | "!~";
  readonly value: string;
}

/** A part of an expression's text. */
interface Part {
  readonly from: number;
  readonly to: number;
}

/** Series that an expression reads. */
export interface Selector extends Part {
  /** Empty if the expression names no metric. */
  readonly name: string;
  readonly matchers: readonly Matcher[];
  /** The range of time that it reads, as `rate` needs: `[5m]`. Undefined: it reads the latest value. */
  readonly range: string | undefined;
  /** The function that takes the range as it is, without an offset. */
  readonly call: (Part & { readonly name: string }) | undefined;
  /** Whether only the sum over all its series counts, or the sums by some labels; undefined: each series counts. */
  readonly summedBy: readonly string[] | undefined;
}

/** An operator between two vectors that gives nothing if no labels agree. */
interface Operation extends Part {
  readonly operator: string;
  readonly left: Part;
  readonly right: Part;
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

const OF_DATE = /^(?:time|timestamp|minute|hour|month|year|day_of_(?:week|month|year)|days_in_month)$/;
/** Operators and functions with a result for series that another side lacks, by their names in the grammar. */
const ALTERNATIVES: ReadonlySet<string> = new Set(["Or", "Unless", "Absent", "AbsentOverTime"]);
/** Functions whose sum over some series is that of the series' sum. */
const LINEAR = /^(?:rate|irate|increase|delta|idelta)$/;
const MATCHED = /^(?:\+|-|\*|\/|%|\^|and)$/i;
const RANGE = /\[([^:[\]]*)(?::[^[\]]*)?\]$/;

/** The series that a PromQL expression reads, by Prometheus' own grammar. `promtool` has checked the expression before. */
export function readsOf(expression: string): Reads {
  const textOfNode = ({ from, to }: Part) => expression.slice(from, to);
  const selectors: Selector[] = [];
  const operations: Operation[] = [];
  const groupedBy = new Set<string>();
  let backS = 0;
  let hasAlternative = false;
  let isDated = false;
  let isRelabelling = false;

  const visit = (node: Node, outerS: number, summedBy: Selector["summedBy"]): void => {
    let innerS = outerS;
    let innerBy = summedBy;
    switch (node.name) {
      case "VectorSelector": {
        const around = node.parent?.name === "MatrixSelector" ? node.parent : undefined;
        const range = around && RANGE.exec(textOfNode(around))?.[1]?.trim();
        const rangeS = range === undefined ? 0 : secondsIn(range);
        backS = Math.max(backS, outerS + rangeS);
        const caller = around?.parent?.name === "FunctionCallBody" ? around.parent.parent : null;
        const call = caller?.firstChild
          ? { ...placeOf(caller), name: textOfNode(caller.firstChild) }
          : undefined;
        selectors.push({ ...selectorIn(node, textOfNode), range, call, summedBy });
        return;
      }
      case "SubqueryExpr":
        innerS += secondsIn(RANGE.exec(textOfNode(node))?.[1] ?? "");
        break;
      case "OffsetExpr": {
        const offset = /offset\s+([^-\s]\S*)$/is.exec(textOfNode(node))?.[1];
        innerS += secondsIn(offset ?? "");
        break;
      }
      case "AggregateExpr":
        innerBy = labelsOfSum(node, textOfNode);
        break;
      case "BinaryExpr": {
        const left = node.firstChild;
        const right = node.lastChild;
        const operator = left?.nextSibling;
        if (left && right && operator && MATCHED.test(textOfNode(operator)))
          operations.push({
            ...placeOf(node),
            operator: textOfNode(operator),
            left: placeOf(left),
            right: placeOf(right),
          });
        const isMultiple = operator?.name === "Mul" && node.getChild("NumberDurationLiteral") !== null;
        if (!isMultiple) innerBy = undefined;
        break;
      }
      case "FunctionCall":
        if (!LINEAR.test(textOfNode(node.firstChild ?? node))) innerBy = undefined;
        break;
      case "FunctionIdentifier":
        if (OF_DATE.test(textOfNode(node))) isDated = true;
        if (textOfNode(node).startsWith("label_")) isRelabelling = true;
        break;
      case "GroupingLabels":
        for (const label of node.getChildren("LabelName")) groupedBy.add(textOfNode(label));
        for (const label of node.getChildren("QuotedLabelName")) groupedBy.add(unquoted(textOfNode(label)));
        break;
    }
    if (ALTERNATIVES.has(node.name)) hasAlternative = true;
    for (let child = node.firstChild; child !== null; child = child.nextSibling)
      visit(child, innerS, innerBy);
  };
  visit(parser.parse(expression).topNode, 0, undefined);
  return {
    selectors,
    backS,
    operations,
    hasAlternative,
    isDated,
    isRelabelling,
    groupedBy: [...groupedBy],
  };
}

const placeOf = ({ from, to }: Part): Part => ({ from, to });

/** The labels of `sum by (...)`; undefined for other aggregations, whose result depends on each series. */
function labelsOfSum(node: Node, textOfNode: (part: Part) => string): readonly string[] | undefined {
  const operator = node.getChild("AggregateOp");
  const modifier = node.getChild("AggregateModifier");
  if (operator === null || textOfNode(operator).toLowerCase() !== "sum") return undefined;
  if (modifier === null) return [];
  if (modifier.getChild("By") === null) return undefined;
  const labels = modifier.getChild("GroupingLabels");
  return [...(labels?.getChildren("LabelName") ?? []), ...(labels?.getChildren("QuotedLabelName") ?? [])].map(
    (label) => unquoted(textOfNode(label)),
  );
}

function selectorIn(
  node: Node,
  textOfNode: (part: Part) => string,
): Pick<Selector, "name" | "matchers" | "from" | "to"> {
  const identifier = node.getChild("Identifier");
  const braces = node.getChild("LabelMatchers");
  const matchers: Matcher[] = [];
  for (let child = braces?.firstChild ?? null; child !== null; child = child.nextSibling) {
    // Since Prometheus 3, a metric's name may be a text within the braces.
    if (child.name === "QuotedLabelName")
      matchers.push({ label: "__name__", operator: "=", value: unquoted(textOfNode(child)) });
    const operator = child.getChild("MatchOp");
    const label = child.firstChild;
    const value = child.lastChild;
    if (operator === null || label === null || value === null) continue;
    matchers.push({
      label: unquoted(textOfNode(label)),
      operator: textOfNode(operator) as Matcher["operator"],
      value: unquoted(textOfNode(value)),
    });
  }
  const named = matchers.find(({ label, operator }) => label === "__name__" && operator === "=");
  return {
    ...placeOf(node),
    name: identifier === null ? (named?.value ?? "") : textOfNode(identifier),
    matchers: matchers.filter((matcher) => matcher !== named),
  };
}

function unquoted(text: string): string {
  if (!/^["'`]/.test(text)) return text;
  const inside = text.slice(1, -1);
  return text.startsWith("`") ? inside : inside.replace(/\\(.)/gs, "$1");
}

/** An expression with other texts for some of its parts. */
export const withTexts = (expression: string, texts: readonly (Part & { readonly text: string })[]): string =>
  texts
    .toSorted((a, b) => b.from - a.from)
    .reduce((all, { from, to, text }) => all.slice(0, from) + text + all.slice(to), expression);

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
