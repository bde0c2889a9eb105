import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { BaselineFigure } from "../../../result/compare/baseline.ts";
import { limitsIncrease } from "../../../result/compare/increase-limits.ts";
import type { Figure, Replication } from "../../../result/figures/figure.ts";
import {
  hasCountedErrors,
  IGNORE_ERRORS,
  ignoredErrorsNote,
  MISSED_BY_ERRORS,
  withoutErrors,
} from "../../../result/figures/latency-errors.ts";
import { STOPPED_QUEUE } from "../../../result/figures/metric-notes.ts";
import { metricText } from "../../../result/figures/metric-text.ts";
import { unsettledIn } from "../../../result/figures/unsettled.ts";
import { decisive, judgeable } from "../../../result/figures/worst.ts";
import { inPlainWords } from "../../../result/lab/lab-figures.ts";
import type { Verdict } from "../check-report.ts";
import { decideByInterval, withholdUnproven } from "../decision.ts";
import { figuresByKey } from "../figures-of-runs.ts";
import { finite, marginOf, samplesOf } from "../judge.ts";
import { alphaOf, type Limit, REPLICATIONS_MIN } from "../limit.ts";
import { mergedSlicesOf } from "../merged-slice.ts";
import { openText } from "../settle.ts";
import { whyText } from "../why-text.ts";
import { exactIncrease, type Increase, increaseOf } from "./increase.ts";

/** A limit on how much a figure may change. */
const KINDS = [
  { key: "maxIncrease", text: "increase", sign: 1, relative: true },
  { key: "maxIncreaseBy", text: "increase", sign: 1, relative: false },
  { key: "maxDecrease", text: "decrease", sign: -1, relative: true },
  { key: "maxDecreaseBy", text: "decrease", sign: -1, relative: false },
] as const;
type Kind = (typeof KINDS)[number];

/** A budget's figure before and now, for each seed. */
interface Pair {
  before: BaselineFigure;
  now: BaselineFigure;
  /** Whether a difference cannot be chance, because the same simulation always gives the same outcome. */
  isExact: boolean;
}

/** The earlier side of the comparison. */
export interface Earlier {
  /** "since the baseline" */
  since: string;
  /** A name for the earlier side in sentences: "the baseline". */
  whole: string;
  /** How to get more seeds, in words: "a baseline of 18 seeds". */
  ofSeeds(seeds: number): string;
  /** The runs themselves, if they are available. */
  replications: readonly Replication[];
  /**
   * Both sides of a budget's figure, or the reason why there is nothing to judge; undefined if there are too few samples now.
   */
  pairOf(budget: Limit, figure: Figure): Pair | string | undefined;
}

interface IncreaseLimit {
  budget: Limit;
  index: number;
  kind: Kind;
  max: number;
  figures: readonly [Figure, ...Figure[]];
}

/** Whether a budget limits change. */
export function hasIncrease(limit: Limit): boolean {
  return limit.severity !== "off" && limitsIncrease(limit);
}

/**
 * Judges how much figures have changed, by each budget's maxIncrease and similar limits, over pairs of runs with the
 * same seed. There is one look, and all limits share the risk of a wrong verdict.
 *
 * @param replications the present runs
 */
export function judgeIncreases(
  budgets: readonly Limit[],
  replications: readonly Replication[],
  earlier: Earlier,
): Verdict[] {
  const figures = [...figuresByKey(replications)].flatMap(([key, [first, ...others]]) =>
    first !== undefined && key.startsWith("budgets/") ? [[first, ...others] as const] : [],
  );
  const limits = budgets.flatMap((budget, index): IncreaseLimit[] => {
    if (!hasIncrease(budget)) return [];
    const own = figures.filter(([{ id }]) => budgetIdOf({ id }) === budget.id);
    return own.flatMap((runs) =>
      KINDS.flatMap((kind): IncreaseLimit[] => {
        const max = budget[kind.key];
        return max === undefined ? [] : [{ budget, index, kind, max, figures: runs }];
      }),
    );
  });
  return limits.map((limit) =>
    verdictOnChange(limit, replications, earlier, alphaOf(limit.budget.confidence, 1, limits.length)),
  );
}

/**
 * Errors count with a fixed time, which hides a change of the responses. So if the value includes that time, the responses alone must meet the
 * limit, too. A decrease, like a minimum, concerns only responses.
 */
function verdictOnChange(
  limit: IncreaseLimit,
  replications: readonly Replication[],
  earlier: Earlier,
  alpha: number,
): Verdict {
  const { budget, kind, figures } = limit;
  const [figure, ...others] = figures;
  const pair = earlier.pairOf(budget, figure);
  const whole = verdictOf(limit, pair, replications, earlier, alpha);
  if (typeof pair !== "object" || pair.isExact) return whole;
  const hasErrors = pair.before.responses !== undefined || pair.now.responses !== undefined;
  const ofResponses = { ...limit, figures: [withoutErrors(figure), ...others.map(withoutErrors)] as const };
  const responses = hasErrors
    ? verdictOf(ofResponses, responsesOf(pair), replications, earlier, alpha)
    : whole;
  if (kind.sign < 0) return responses;
  if (whole.verdict === "fail")
    return responses.verdict === "pass" && hasCountedErrors(figures)
      ? { ...whole, why: whole.why ?? MISSED_BY_ERRORS }
      : whole;
  const unknown = whyUnmeasured(figures);
  const isHidden = hasErrors && (unknown !== undefined || figure.take === "mean");
  if (isHidden && responses.verdict === "fail") return { ...responses, why: responses.why ?? HIDDEN };
  if (unknown !== undefined) return verdictOf(limit, unknown, replications, earlier, alpha);
  return isHidden && responses.verdict === "undecided" ? responses : whole;
}

const HIDDEN = "this is the increase without errors or lost messages, whose fixed time would hide it";

function responsesOf({ before, now, isExact }: Pair): Pair | undefined {
  if (before.responses === null || now.responses === null) return undefined;
  return { before: { ...before, ...before.responses }, now: { ...now, ...now.responses }, isExact };
}

/** Why a value only stands in for a time that has no end, and so cannot show an increase; undefined if it was measured. */
function whyUnmeasured(figures: IncreaseLimit["figures"]): string | undefined {
  const [figure] = figures;
  const { take, badSlices } = figure;
  if (figures.some(({ isUnrecovered }) => isUnrecovered))
    return "a run ended before the recovery, so the increase is unknown";
  if (figures.some(({ hasStoppedQueue }) => hasStoppedQueue))
    return `${STOPPED_QUEUE}, so the increase is unknown`;
  if (figures.some(({ isCutByDrain }) => isCutByDrain))
    return "a backlog outlasts the run, so the increase is unknown. Lengthen run.drain";
  const slices = judgeable(mergedSlicesOf(figures), figure);
  const { samples = 0, unanswered = 0, value = 0 } = slices[decisive(slices, figure)?.at ?? -1] ?? {};
  if (figures.some(({ lostCountAsMs: ms }) => ms !== undefined && (badSlices === 0 || value >= ms)))
    return "lost messages count with a fixed age, so the increase is unknown. Limit them with a budget on lateRecords";
  const isOfErrors = take === "mean" ? unanswered === samples : unanswered > (1 - take) * samples;
  return unanswered > 0 && isOfErrors
    ? `the value is the fixed time of errors, so the increase is unknown. ${IGNORE_ERRORS}`
    : undefined;
}

function verdictOf(
  limit: IncreaseLimit,
  pair: Pair | string | undefined,
  replications: readonly Replication[],
  earlier: Earlier,
  alpha: number,
): Verdict {
  const { budget, index, kind, max, figures } = limit;
  const [figure] = figures;
  const found = typeof pair === "object" ? changeOf(pair, kind, alpha) : undefined;
  const all = [...earlier.replications, ...replications];
  const unsettled = unsettledIn(figures);
  const seen = decideByInterval({ max }, figure, found, all);
  // A queue that grows forever may have grown as fast before. Its figure misses a maximum, but its change may be allowed.
  const longRun = withholdUnproven(seen, figures, false);
  const isOpen =
    longRun.verdict === "undecided" && unsettled === undefined && all.every(({ complete }) => complete);
  return {
    id: figure.id,
    budget: index,
    text: `${kind.relative ? "relative " : ""}${kind.text} in ${inPlainWords(metricText(figure))} ${earlier.since}`,
    caseName: `${kind.text} of ${figure.caseName ?? figure.text} ${earlier.since}${kind.relative ? `, as a share of ${earlier.whole}` : ""}`,
    change: kind.text,
    unit: kind.relative ? "share" : figure.unit,
    severity: budget.severity === "warn" ? "warn" : "error",
    verdict: longRun.verdict,
    why:
      isOpen && found !== undefined
        ? reasonForNoVerdict(found, limit, earlier, alpha)
        : whyText(longRun.reasons, figures, alpha),
    ...(typeof pair === "string" && longRun.verdict === "no data" ? { why: pair } : {}),
    ...(longRun.verdict === "pass" && kind.sign > 0 && { why: ignoredErrorsNote(figures) }),
    ...(found?.value === Number.POSITIVE_INFINITY && { isFromZero: true as const }),
    estimate: finite(found?.value),
    low: finite(found?.low),
    high: finite(found?.high),
    max,
    min: null,
    margin: found === undefined || !Number.isFinite(found.value) ? null : marginOf(found.value, max, null),
    confidence: budget.confidence,
    samples: typeof pair === "object" ? pair.now.samples : samplesOf(figures),
    samplesMin: figure.samplesMin,
    replications: replications.length,
    slices: {
      judged: found === undefined ? 0 : 1,
      all: 1,
      bad: (found?.value ?? 0) > max ? 1 : 0,
      allowed: 0,
    },
    fromMs: figure.fromMs,
    toMs: figure.toMs,
    worst: worstOf(found, replications, figure),
  };
}

function changeOf({ before, now, isExact }: Pair, { sign, relative }: Kind, alpha: number): Increase {
  const exact = exactIncrease(before, now, relative);
  const increase = isExact
    ? exact
    : before.each.length < REPLICATIONS_MIN
      ? { ...exact, low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY }
      : increaseOf(before, now, relative, alpha);
  if (sign > 0) return increase;
  const { value, low, high, each } = increase;
  return { value: 0 - value, low: 0 - high, high: 0 - low, each: each.map((own) => 0 - own) };
}

/** Why the budget neither passes nor fails, and what would help. */
function reasonForNoVerdict(
  found: Increase,
  { kind, max }: IncreaseLimit,
  { ofSeeds, whole }: Earlier,
  alpha: number,
): string {
  const seeds = found.each.length;
  if (seeds < REPLICATIONS_MIN)
    return `a verdict needs at least ${REPLICATIONS_MIN} pairs of runs, but there ${seeds === 1 ? "is" : "are"} only ${seeds}`;
  if (kind.relative && !Number.isFinite(found.high - found.low))
    return `the metric is 0 in ${whole}, so a change in percent is undefined: use \`max\` instead`;
  return openText({ ...found, limit: max, seeds, alpha }, ofSeeds);
}

/** The seed with the largest increase. */
function worstOf(
  found: Increase | undefined,
  replications: readonly Replication[],
  { fromMs, toMs }: Figure,
): Verdict["worst"] {
  let worst: Verdict["worst"] = null;
  for (const [i, value] of (found?.each ?? []).entries()) {
    const seed = replications[i]?.seed;
    if (seed === undefined || !Number.isFinite(value) || (worst !== null && worst.value >= value)) continue;
    worst = { seed, value, fromMs, toMs, part: "" };
  }
  return worst;
}
