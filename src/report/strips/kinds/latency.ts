import { greatest, max, quantile, sort } from "d3-array";
import { budgetOf, stepsOfGoal, usedOf } from "../../../findings/first-screen/budget-words.ts";
import { requestNoun } from "../../../findings/first-screen/words.ts";
import { lasting } from "../../../findings/form/cells.ts";
import { impactsOf } from "../../../findings/form/impact.ts";
import { unansweredRequests } from "../../../result/derived/unanswered.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { answersMin } from "../../../result/measured/simulated-figure.ts";
import type { Goal, Result, Step } from "../../../result/result.ts";
import { usedSteps } from "../../../result/steps.ts";
import { figureText, sliceText } from "../../../result/text/figure-text.ts";
import { msg, type Sentence, sumAt, withText } from "../../../result/text/message.ts";
import { quantileText } from "../../../result/text/quantile-text.ts";
import {
  latencyOfRun,
  MEAN,
  nearestStatistic,
  QUANTILES,
  quantileOverTime,
  type Side,
  type Statistic,
} from "../../latency-over-time.ts";
import { inTone, levelsOf, wholeRun } from "../columns.ts";
import type { EventStrip, Fact, Lane } from "../strip.ts";

const LANES_MAX = 3;
const LANE_PX = 36;
/** A lane with a limit is this many times as high, so that the limit's label has a row of its own. */
const LIMIT_ROOM = 1.45;
/** A latency has changed if it reaches this multiple of the fastest quarter of the windows. */
const CHANGE_MIN = 3;

/** A latency budget, with the keys that decide how it is drawn. */
interface Budget {
  readonly goal: Goal;
  readonly side: Side;
  /** Absent for the mean. */
  readonly quantile?: number;
  readonly slices?: { readonly each: number };
  readonly judge?: string;
  readonly when?: unknown;
  readonly regions?: unknown;
  readonly carriers?: unknown;
}

/** The latency of one request type over time. */
interface Curve {
  readonly step: Step;
  readonly side: Side;
  readonly statistic: Statistic;
  readonly budget?: Budget;
}

const latencyGoals = (result: Result): Goal[] =>
  (result.goals ?? []).filter((goal) => isOn(goal, "response time"));

/** Whether the run has a latency budget, or very slow responses. */
export const needsLatency = (result: Result): boolean =>
  latencyGoals(result).length > 0 || impactsOf(result).some(({ kind }) => kind === "waited");

export function latencyStrips(result: Result): EventStrip[] {
  const drawn = curvesOf(result)
    .flatMap((curve) => chartOf(result, curve) ?? [])
    .slice(0, LANES_MAX);
  const [figure, ...facts] = drawn.map(({ fact }) => fact);
  if (figure === undefined) return [];
  const { fromMs } = wholeRun(result);
  const window = { name: sliceText(result.series.partWindowMs) };
  return [
    {
      fromMs,
      toMs: fromMs,
      kind: "latency",
      title: "Latency",
      about: msg`Time until a successful response, for each ${window}`,
      lanes: drawn.map(({ lane }) => lane),
      figure,
      facts,
    },
  ];
}

/** The request types with a latency budget, then those whose latency changed. If there are none, the slowest. */
function curvesOf(result: Result): Curve[] {
  const steps = sort(
    usedSteps(result).filter((step) => result.latencyMs[step].client.count > 0),
    (step) => -(result.latencyMs[step].client.p99 ?? 0),
  );
  const budgeted = sort(
    steps.flatMap((step) => budgetedCurve(result, step) ?? []),
    ({ budget }) => budget?.goal.isKept !== false,
  );
  // Lanes are easier to compare if they show the same quantile.
  const statistic = budgeted[0]?.statistic ?? QUANTILES[0];
  const others = steps
    .filter((step) => !budgeted.some((curve) => curve.step === step))
    .map((step): Curve => ({ step, side: "client", statistic }));
  const curves = [...budgeted, ...others.filter((curve) => hasChanged(result, curve))];
  return curves.length > 0 ? curves : others.slice(0, 1);
}

/** Of several budgets, a missed budget is drawn, or else the closest to its limit. The latency at the client comes first. */
function budgetedCurve(result: Result, step: Step): Curve | undefined {
  const [budget] = sort(
    latencyGoals(result)
      .filter((goal) => stepsOfGoal(result, goal).includes(step))
      .map((goal) => latencyBudgetOf(result, goal)),
    ({ goal }) => goal.isKept !== false,
    ({ side }) => side !== "client",
    ({ goal }) => -(usedOf(goal) ?? 0),
  );
  if (budget === undefined) return undefined;
  return { step, side: budget.side, statistic: nearestStatistic(result, step, budget.quantile), budget };
}

function latencyBudgetOf(result: Result, goal: Goal): Budget {
  const keys = budgetOf(result, goal) ?? {};
  return { ...keys, goal, side: keys.clock === "service" ? "service" : "client" };
}

/** Only windows with enough responses count, so a request type with few responses is judged by a lower quantile. */
function hasChanged(result: Result, { step, side, statistic }: Curve): boolean {
  const lower = QUANTILES.filter(({ share }) => share < statistic.share);
  return [statistic, ...lower].some((judged) => {
    const values = quantileOverTime(result, step, side, judged).filter((ms) => ms !== null);
    return (max(values) ?? 0) > CHANGE_MIN * (quantile(values, 0.25) ?? 0);
  });
}

function chartOf(result: Result, curve: Curve): { lane: Lane; fact: Fact } | undefined {
  const { step, side, statistic, budget } = curve;
  const metric = `${side}${statistic.metric}`;
  const { answered = [], [metric]: values = [] } = result.series.latency[step];
  const levels = levelsOf(result, values);
  const drawn = levels.filter(({ fromMs, value }) => fromMs < result.clock.toMs && value > 0);
  const peak = greatest(drawn, ({ value }) => value);
  if (peak === undefined) return undefined;
  const window = levels.indexOf(peak);
  const highest = lasting(sumAt(result, "series", "latency", step, metric, window), 2);
  const isRough = (answered[window] ?? Infinity) < answersMin(statistic.metric) * result.scale.k;
  const name = metricName(result, step, side, statistic.name);
  const limit = budget && limitOf(budget);
  const texts = [msg`${name}: up to ${highest}${isRough ? " (few responses)" : ""}`];
  const lane: Lane = {
    heightPx: limit ? Math.round(LIMIT_ROOM * LANE_PX) : LANE_PX,
    max: Math.max(peak.value, LIMIT_ROOM * (limit?.value ?? 0)),
    columns: inTone(drawn, "context"),
    hasLine: true,
    levels: limit ? [limit] : [],
    labels: [{ ...wholeRun(result), prefers: "start", tone: "served", texts }],
  };
  const fact = wholeRunFact(result, curve) ?? { value: highest, tone: "served", what: msg`highest ${name}` };
  return { lane, fact };
}

const isOfAllUsers = ({ regions, carriers }: Budget): boolean =>
  regions === undefined && carriers === undefined;

/** A curve is that of all users, so it has no line for a limit that applies only to some users. */
function limitOf(budget: Budget): { value: number; texts: Sentence[] } | undefined {
  const { max: limitMs } = budget.goal;
  if (limitMs === null || !isOfAllUsers(budget)) return undefined;
  const period = periodText(budget);
  const limit = figureText(limitMs, "ms", limitMs);
  const texts = [
    `limit for the ${statisticText(budget)} of ${period}: ${limit}`,
    `limit for ${period}: ${limit}`,
  ];
  return { value: limitMs, texts: texts.map((name) => [{ name }]) };
}

const statisticText = ({ quantile }: Budget): string =>
  quantile === undefined ? MEAN.name : quantileText(quantile);

function periodText({ slices, when }: Budget): string {
  if (slices !== undefined) return `each ${sliceText(slices.each)}`;
  return when === undefined ? "the whole run" : "a part of the run";
}

/** The budget's metric, or else the statistic of all successful requests. A result lacks that for some quantiles. */
function wholeRunFact(result: Result, { step, side, statistic, budget }: Curve): Fact | undefined {
  // If the quantile falls on errors, the value is only the time with which they count.
  const fallsOnErrors = budget?.goal.inTime !== undefined;
  if (budget !== undefined && budget.goal.value !== null && !fallsOnErrors)
    return budgetFact(result, step, budget);
  if (statistic.total === undefined) return undefined;
  return {
    value: lasting(latencyOfRun(result, step, side, statistic.total)),
    tone: "served",
    what: msg`${metricName(result, step, side, statistic.name)}, over the whole run${fallsOnErrors ? " (errors are not counted)" : ""}`,
  };
}

function budgetFact(result: Result, step: Step, budget: Budget): Fact {
  const { goal, side, slices, when, judge } = budget;
  const value = sumAt(result, "goals", result.goals?.indexOf(goal) ?? 0, "value");
  const isOfWholeRun =
    isOfAllUsers(budget) && judge === "together" && slices === undefined && when === undefined;
  return {
    value: withText(value, (ms) => figureText(ms, goal.unit, goal.min, goal.max)),
    tone: goal.isKept === false ? "lost" : "served",
    // The full name says how errors count. Without it, the metric would pass for that of the successful responses.
    what:
      isOfWholeRun && goal.isKept === true && unansweredRequests(result, step).value === 0
        ? msg`${metricName(result, step, side, statisticText(budget))}, over the whole run`
        : [{ name: goal.text }],
  };
}

/** "p95 of vote requests" */
const metricName = (result: Result, step: Step, side: Side, statistic: string): Sentence =>
  msg`${{ name: statistic }} of ${requestNoun(result, step)}${side === "service" ? " at the servers" : ""}`;
