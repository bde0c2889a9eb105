import { max } from "d3-array";
import { isLongRate, type Need, type Needs, type Use } from "./needs.ts";
import { conditionText, readsOf, type Selector, secondsIn, withTexts } from "./promql.ts";
import { CannotJudge } from "./reasons.ts";
import type { Recordings } from "./recordings.ts";
import type { Rule } from "./rules.ts";

/** An alert and the recording rules that it depends on, with selectors for simulated series. */
export interface Question {
  /** The alert's name for promtool. The names of its recorded series begin with it, so that no two questions share a series. */
  readonly id: string;
  readonly alert: Rule;
  /** The alert and its recording rules, in the order of the files. */
  readonly rules: readonly Rule[];
  readonly needs: readonly Need[];
  /** How long the rules must have been evaluated until the alert's state is right [s]. */
  readonly warmUpS: number;
  /** How long after a disturbance the alert may still begin to fire [s]. */
  readonly reachS: number;
}

/** promtool evaluates each rule throughout the past, so a longer past takes minutes [s]. */
const WARM_UP_MAX_S = 26 * 3600;

/**
 * Rewrites the selectors of an alert and its recording rules. All else stays as the user wrote it.
 *
 * @param all the rules of all files
 * @throws CannotJudge if a label or a key is unknown
 */
export function questionOf(
  alert: Rule,
  { all, recordings, needs }: { all: readonly Rule[]; recordings: Recordings; needs: Needs },
): { question: Question; conditions: string[]; never: string | undefined } {
  const id = `alert${all.indexOf(alert)}`;
  const rules = [...recordings.behind(alert.reads.selectors), alert];
  for (const rule of rules) checkKeys(rule, alert, recordings);
  const recordName = (name: string) => `${id}:${rules.findIndex(({ record }) => record === name)}`;
  const uses = new Map(
    rules.flatMap(({ reads }) => reads.selectors).map((selector) => [selector, useOf(selector, recordings)]),
  );
  const groupedBy = rules.flatMap(({ reads }) => {
    const behind = recordings.behind(reads.selectors);
    return reads.groupedBy.filter((label) => !isSetLabel(label, behind));
  });
  const resolved = needs.resolve(
    [...uses.values()].flatMap((use) => use ?? []),
    groupedBy,
  );
  const textOf = (selector: Selector) => {
    const use = uses.get(selector);
    const { need, matchers = [] } = (use && resolved.get(use)) ?? {};
    const kept = selector.matchers.filter((matcher) => !use?.matchers.includes(matcher));
    const text = `${need?.name ?? recordName(selector.name)}{${[...matchers, ...kept].map(conditionText).join(",")}}`;
    return need?.windowS !== undefined && isLongRate(selector)
      ? { ...selector.call, text: `(${text} / ${selector.call.name === "rate" ? need.windowS : 1})` }
      : { ...selector, text };
  };
  const rewritten = new Map(
    rules.map((rule): [Rule, Rule] => {
      const expr = withTexts(rule.expr, rule.reads.selectors.map(textOf));
      const name = rule.record === undefined ? { alert: id } : { record: recordName(rule.record) };
      return [rule, { ...rule, ...name, expr, reads: readsOf(expr) }];
    }),
  );
  const forS = secondsIn(alert.for ?? "");
  const pastS = lookBackS(rules, recordings, (rule) => rewritten.get(rule)?.reads.backS ?? 0);
  const warmUpS = pastS + forS + secondsIn(alert.keep_firing_for ?? "");
  if (warmUpS > WARM_UP_MAX_S) throw new CannotJudge("past", "");
  const found = [...resolved.values()];
  return {
    question: {
      id,
      alert,
      warmUpS,
      rules: all.flatMap((rule) => rewritten.get(rule) ?? []),
      needs: [...new Set(found.flatMap(({ need }) => need ?? []))],
      reachS: forS + lookBackS(rules, recordings, ({ reads }) => reads.backS),
    },
    conditions: [...new Set(found.flatMap(({ conditions }) => conditions))],
    never: found.find(({ never }) => never !== undefined)?.never,
  };
}

/** What a selector asks of a metric. A recorded series inherits the labels that its rules do not set; undefined if it has no metric. */
function useOf(selector: Selector, recordings: Recordings): Use | undefined {
  if (!recordings.has(selector)) return { ...selector, isRecorded: false };
  const behind = recordings.behind([selector]);
  const source = behind.flatMap(({ reads }) => reads.selectors).find((inner) => !recordings.has(inner));
  const matchers = selector.matchers.filter(({ label }) => !isSetLabel(label, behind));
  return source && { ...source, matchers, isRecorded: true };
}

/** promtool evaluates all rules at the same moments. That is wrong for another offset, and for a range of samples at another interval. */
function checkKeys(
  { unknownKey, offsetS, intervalS, reads }: Rule,
  alert: Rule,
  recordings: Recordings,
): void {
  if (unknownKey !== undefined) throw new CannotJudge("key", unknownKey);
  if (!Number.isInteger(intervalS)) throw new CannotJudge("key", "interval with a fraction of a second");
  if (offsetS !== alert.offsetS) throw new CannotJudge("timing", "query_offset");
  const inRanges = reads.selectors.flatMap((one) => (one.range === undefined ? [] : recordings.of(one)));
  if (inRanges.some((rule) => rule.intervalS !== alert.intervalS))
    throw new CannotJudge("timing", "interval");
}

/** How far the last rule looks back, through the rules before it [s]. */
function lookBackS(rules: readonly Rule[], recordings: Recordings, ownS: (rule: Rule) => number): number {
  const backS = new Map<Rule, number>();
  for (const rule of rules) {
    const inner = rule.reads.selectors.flatMap((selector) => recordings.of(selector));
    backS.set(rule, ownS(rule) + rule.intervalS + (max(inner, (one) => backS.get(one)) ?? 0));
  }
  return max(backS.values()) ?? 0;
}

const isSetLabel = (label: string, rules: readonly Rule[]): boolean =>
  rules.some(({ labels = {} }) => Object.hasOwn(labels, label));
