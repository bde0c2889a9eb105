import type { Result } from "../../../result/result.ts";
import { ATTEMPT_LIMITS_MS } from "../../../result/schema/attempt-limits.ts";
import { whyNoSeries } from "./conditions.ts";
import type { Labels } from "./labels.ts";
import type { Metrics } from "./metrics.ts";
import { Needs } from "./needs.ts";
import { secondsIn } from "./promql.ts";
import { type Question, questionOf } from "./question.ts";
import { CannotJudge, type Reason } from "./reasons.ts";
import { Recordings } from "./recordings.ts";
import type { Rule } from "./rules.ts";

/** Alerting rules, and what is known about their metrics. */
export interface RuleInputs {
  readonly rules: readonly Rule[];
  readonly metrics: Metrics;
  /** Series of a real Prometheus, with their labels; undefined if none were saved. */
  readonly saved: readonly Labels[] | undefined;
  /** Times between two scrapes, and between two evaluations of rules without an interval of their own, rising [s]. */
  readonly everyS: readonly number[];
}

/** An alert, and what to ask Prometheus about it. */
export interface Candidate {
  readonly rule: Rule;
  /** Undefined if it cannot be judged, or never fires. */
  readonly question?: Question;
  /** Labels that only the rule names: `job="checkout"`. Empty if saved series have them. */
  readonly conditions: readonly string[];
  /** Why it cannot be judged. */
  readonly reason?: Reason | undefined;
  /** Why it never fires, whatever happens. */
  readonly never?: string | undefined;
}

/** The alerts of the rules, with their expressions for the simulated series. */
export function candidatesOf({ rules, metrics, saved }: RuleInputs, result: Result): Candidate[] {
  const needs = new Needs(metrics, result, saved);
  const recordings = new Recordings(rules);
  const alertRules = rules.filter(({ alert }) => alert !== undefined);
  return alertRules.map((rule) => {
    try {
      return candidateOf(rule, { rules, metrics, saved }, recordings, needs);
    } catch (error) {
      if (error instanceof CannotJudge) return { rule, conditions: [], reason: error.reason };
      throw error;
    }
  });
}

/** Gives an alert a `reason` why it cannot be judged, or else a `question` to evaluate, why it can `never` fire, or both. @throws CannotJudge */
function candidateOf(
  rule: Rule,
  { rules, metrics, saved }: Omit<RuleInputs, "everyS">,
  recordings: Recordings,
  needs: Needs,
): Candidate {
  const expressions = [rule, ...recordings.behind(rule.reads.selectors)].map(({ reads }) => reads);
  const selectors = expressions.flatMap((expression) => expression.selectors);
  const scrapedSelectors = selectors.filter((selector) => !recordings.has(selector));
  for (const selector of scrapedSelectors) {
    const reason = metrics.whyUnknown(selector);
    if (reason !== undefined) return { rule, conditions: [], reason };
  }
  if (expressions.some(({ isDated }) => isDated)) throw new CannotJudge("date", "");
  if (expressions.some(({ isRelabelling }) => isRelabelling)) throw new CannotJudge("relabel", "");
  if (scrapedSelectors.length === 0) throw new CannotJudge("nothing", "");

  // A selector that finds nothing in the real Prometheus silences the alert, unless `or`, `absent` or a second recording rule stands in.
  const hasAlternative =
    expressions.some((expression) => expression.hasAlternative) ||
    selectors.some((selector) => recordings.of(selector).length > 1);
  if (saved !== undefined && !hasAlternative) {
    const never = whyNoSeries(scrapedSelectors, saved);
    if (never !== undefined) return { rule, conditions: [], never };
  }
  const { question, conditions, never } = questionOf(rule, { allRules: rules, recordings, needs });
  return { rule, question, conditions: saved ? [] : conditions, never: never ?? whyRestarted(rule) };
}

/** Prometheus takes an alert with a changed label for a new alert. So with `$value` in a label, `for` begins again at each change. */
function whyRestarted({ labels = {}, for: pendingTime = "" }: Rule): string | undefined {
  const label = Object.keys(labels).find((name) => /\{\{\s*(?:\$value|\.Value)\b/.test(labels[name] ?? ""));
  if (label === undefined || secondsIn(pendingTime) === 0) return undefined;
  return `each new value in its label ${label} restarts "for"`;
}

/** Upper limits of the buckets of durations: the usual ones, and those that the rules name with the label `le` [ms]. */
export function limitsFor(rules: readonly Rule[], metrics: Metrics): number[] {
  const limitsMs = new Set<number>(ATTEMPT_LIMITS_MS);
  for (const { name, matchers } of rules.flatMap(({ reads }) => reads.selectors)) {
    const metric = metrics.of(name);
    if (metric?.is !== "requests") continue;
    for (const { value } of matchers.filter(({ label }) => label === "le")) {
      // A rule for Prometheus 2 and 3 has a pattern: "2(\.0)?".
      const limitMs = (1000 * Number.parseFloat(value.replaceAll("\\", ""))) / metric.unit;
      if (limitMs > 0 && Number.isFinite(limitMs)) limitsMs.add(limitMs);
    }
  }
  return [...limitsMs].sort((a, b) => a - b);
}
