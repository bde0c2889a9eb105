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
  const candidateOf = (rule: Rule): Candidate => {
    const all = [rule, ...recordings.behind(rule.reads.selectors)].map(({ reads }) => reads);
    const selectors = all.flatMap((reads) => reads.selectors);
    const scraped = selectors.filter((selector) => !recordings.has(selector));
    const [reason] = scraped.flatMap((selector) => metrics.whyUnknown(selector) ?? []);
    if (reason !== undefined) return { rule, conditions: [], reason };
    if (all.some(({ isDated }) => isDated)) throw new CannotJudge("date", "");
    if (all.some(({ isRelabelling }) => isRelabelling)) throw new CannotJudge("relabel", "");
    if (scraped.length === 0) throw new CannotJudge("nothing", "");
    const hasAlternative =
      all.some((reads) => reads.hasAlternative) || selectors.some((one) => recordings.of(one).length > 1);
    const missing = saved && !hasAlternative ? whyNoSeries(scraped, saved) : undefined;
    if (missing !== undefined) return { rule, conditions: [], never: missing };
    const { question, conditions, never } = questionOf(rule, { all: rules, recordings, needs });
    return { rule, question, conditions: saved ? [] : conditions, never: never ?? whyRestarted(rule) };
  };
  return rules
    .filter(({ alert }) => alert !== undefined)
    .map((rule) => {
      try {
        return candidateOf(rule);
      } catch (error) {
        if (error instanceof CannotJudge) return { rule, conditions: [], reason: error.reason };
        throw error;
      }
    });
}

/** An alert with other labels is another alert, which begins as pending. */
function whyRestarted({ labels = {}, for: lasts = "" }: Rule): string | undefined {
  const label = Object.keys(labels).find((name) => /\{\{\s*(?:\$value|\.Value)\b/.test(labels[name] ?? ""));
  return label === undefined || secondsIn(lasts) === 0
    ? undefined
    : `each new value in its label ${label} restarts "for"`;
}

/** Upper limits of the buckets of durations: the usual ones, and those that the rules name [ms]. */
export function limitsFor(rules: readonly Rule[], metrics: Metrics): number[] {
  const selectors = rules.flatMap(({ reads }) => reads.selectors);
  const named = selectors.flatMap(({ name, matchers }) => {
    const metric = metrics.of(name);
    if (metric?.is !== "requests") return [];
    return matchers.flatMap(({ label, value }) => {
      // A rule for Prometheus 2 and 3 has a pattern: "2(\.0)?".
      const limitMs = (1000 * Number.parseFloat(value.replaceAll("\\", ""))) / metric.unit;
      return label === "le" && limitMs > 0 && limitMs < Number.POSITIVE_INFINITY ? [limitMs] : [];
    });
  });
  return [...new Set([...ATTEMPT_LIMITS_MS, ...named])].sort((a, b) => a - b);
}
