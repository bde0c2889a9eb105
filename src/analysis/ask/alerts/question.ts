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

type Resolutions = ReturnType<Needs["resolve"]>;

/**
 * Rewrites the selectors of an alert and its recording rules, so that they read simulated series. All else stays as the user wrote it.
 *
 * @param allRules the rules of all files
 * @returns also the conditions on labels that only the rule names, and why the alert can never fire, if that is plain already
 * @throws CannotJudge if a label or a key is unknown
 */
export function questionOf(
  alert: Rule,
  { allRules, recordings, needs }: { allRules: readonly Rule[]; recordings: Recordings; needs: Needs },
): { question: Question; conditions: string[]; never: string | undefined } {
  const id = `alert${allRules.indexOf(alert)}`;
  const rules = [...recordings.behind(alert.reads.selectors), alert];
  for (const rule of rules) checkKeys(rule, alert, recordings);

  const selectors = rules.flatMap(({ reads }) => reads.selectors);
  const uses = new Map(selectors.map((selector) => [selector, useOf(selector, recordings)]));
  const metricUses = [...uses.values()].filter((use) => use !== undefined);
  const resolutions = needs.resolve(metricUses, groupingLabels(rules, recordings));
  const rewrittenRules = rewriteRules(id, rules, uses, resolutions);

  const forS = secondsIn(alert.for ?? "");
  const pastS = lookBackS(rules, recordings, (rule) => rewrittenRules.get(rule)?.reads.backS ?? 0);
  const warmUpS = pastS + forS + secondsIn(alert.keep_firing_for ?? "");
  if (warmUpS > WARM_UP_MAX_S) throw new CannotJudge("past", "");

  const resolved = [...resolutions.values()];
  const question = {
    id,
    alert,
    warmUpS,
    rules: allRules.map((rule) => rewrittenRules.get(rule)).filter((rule) => rule !== undefined),
    needs: [...new Set(resolved.map(({ need }) => need).filter((need) => need !== undefined))],
    reachS: forS + lookBackS(rules, recordings, ({ reads }) => reads.backS),
  };
  const conditions = [...new Set(resolved.flatMap(({ conditions }) => conditions))];
  return { question, conditions, never: resolved.find(({ never }) => never !== undefined)?.never };
}

/** What a selector asks of a scraped metric: directly, or through recording rules. Undefined if these rules read no scraped metric. */
function useOf(selector: Selector, recordings: Recordings): Use | undefined {
  if (!recordings.has(selector)) return { ...selector, isRecorded: false };
  const recordingRules = recordings.behind([selector]);
  const source = recordingRules
    .flatMap(({ reads }) => reads.selectors)
    .find((inner) => !recordings.has(inner));
  if (source === undefined) return undefined;
  // A recorded series inherits from its source all labels that its rules do not set.
  const matchers = selector.matchers.filter(({ label }) => !isSetByRules(label, recordingRules));
  return { ...source, matchers, isRecorded: true };
}

/** The labels by which the rules group or match series, as far as the scraped series must have them. */
const groupingLabels = (rules: readonly Rule[], recordings: Recordings): string[] =>
  rules.flatMap(({ reads }) => {
    const recordingRules = recordings.behind(reads.selectors);
    return reads.groupedBy.filter((label) => !isSetByRules(label, recordingRules));
  });

/** Maps each rule to a copy whose name begins with `id`, and whose selectors read simulated series. */
function rewriteRules(
  id: string,
  rules: readonly Rule[],
  uses: ReadonlyMap<Selector, Use | undefined>,
  resolutions: Resolutions,
): Map<Rule, Rule> {
  const recordedName = (name: string) => `${id}:${rules.findIndex(({ record }) => record === name)}`;
  const replacementOf = (selector: Selector) => {
    const use = uses.get(selector);
    const { need, matchers: translatedMatchers = [] } = (use && resolutions.get(use)) ?? {};
    const untouchedMatchers = selector.matchers.filter((matcher) => !use?.matchers.includes(matcher));
    const conditions = [...translatedMatchers, ...untouchedMatchers].map(conditionText).join(",");
    const text = `${need?.name ?? recordedName(selector.name)}{${conditions}}`;
    if (need?.windowS === undefined || !isLongRate(selector)) return { ...selector, text };
    // For a long range, the series already hold the increase, so they replace the whole call of `rate` or `increase`.
    const divisor = selector.call.name === "rate" ? need.windowS : 1;
    return { ...selector.call, text: `(${text} / ${divisor})` };
  };
  const rewrittenRules = new Map<Rule, Rule>();
  for (const rule of rules) {
    const expr = withTexts(rule.expr, rule.reads.selectors.map(replacementOf));
    const name = rule.record === undefined ? { alert: id } : { record: recordedName(rule.record) };
    rewrittenRules.set(rule, { ...rule, ...name, expr, reads: readsOf(expr) });
  }
  return rewrittenRules;
}

/**
 * Refuses a rule with keys that cannot be simulated. promtool evaluates all rules at the same moments. That would be wrong for a rule with
 * another offset than the alert, and for a range over samples that are recorded at another interval.
 */
function checkKeys(
  { unknownKey, offsetS, intervalS, reads }: Rule,
  alert: Rule,
  recordings: Recordings,
): void {
  if (unknownKey !== undefined) throw new CannotJudge("key", unknownKey);
  if (!Number.isInteger(intervalS)) throw new CannotJudge("key", "interval with a fraction of a second");
  if (offsetS !== alert.offsetS) throw new CannotJudge("timing", "query_offset");
  const rangeSelectors = reads.selectors.filter(({ range }) => range !== undefined);
  const recordingRules = rangeSelectors.flatMap((selector) => recordings.of(selector));
  if (recordingRules.some((rule) => rule.intervalS !== alert.intervalS))
    throw new CannotJudge("timing", "interval");
}

/** How far the last rule looks back, through the rules before it [s]. */
function lookBackS(
  rules: readonly Rule[],
  recordings: Recordings,
  directBackS: (rule: Rule) => number,
): number {
  const backS = new Map<Rule, number>();
  for (const rule of rules) {
    const inputRules = rule.reads.selectors.flatMap((selector) => recordings.of(selector));
    backS.set(rule, directBackS(rule) + rule.intervalS + (max(inputRules, (input) => backS.get(input)) ?? 0));
  }
  return max(backS.values()) ?? 0;
}

const isSetByRules = (label: string, rules: readonly Rule[]): boolean =>
  rules.some(({ labels = {} }) => Object.hasOwn(labels, label));
