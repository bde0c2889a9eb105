import { greatest, quantile, sort } from "d3-array";
import { figureOfGoal, stepsOfGoal } from "../../../findings/first-screen/budget-words.ts";
import { requestNoun } from "../../../findings/first-screen/words.ts";
import { lasting } from "../../../findings/form/cells.ts";
import { harmsOf } from "../../../findings/form/impact.ts";
import type { Goal, Result, Step } from "../../../result/result.ts";
import { usedSteps } from "../../../result/steps.ts";
import { msg, sumAt } from "../../../result/text/message.ts";
import { quantileOverTime, singleQuantile } from "../../latency-over-time.ts";
import { inTone, levelsOf, wholeRun } from "../columns.ts";
import type { EventStrip, Fact, Lane } from "../strip.ts";

const LANES_MAX = 3;
const LANE_PX = 30;
/** A window is slow from this multiple of the fastest quarter of the windows on. */
const SLOW = 3;

const LOWER_QUANTILE_NOTE = msg`. With few responses, a chart shows ${{ name: "p90" }} or ${{ name: "p50" }}, or has gaps.`;

const latencyGoals = (result: Result): Goal[] =>
  (result.goals ?? []).filter((goal) => ["latency", "meanLatency"].includes(figureOfGoal(result, goal)));

/** Whether the run has a latency budget, or very slow responses. */
export const needsLatency = (result: Result): boolean =>
  latencyGoals(result).length > 0 || harmsOf(result).some(({ kind }) => kind === "waited");

/** The latency at the users: for the request types with a latency budget, then for the slowest. */
export function latencyStrips(result: Result): EventStrip[] {
  const answered = usedSteps(result).filter((step) => result.latencyMs[step].client.count > 0);
  const p99Of = (step: Step) => sumAt(result, "latencyMs", step, "client", "p99");
  const budgeted = latencyGoals(result).flatMap((goal) => stepsOfGoal(result, goal));
  const steps = sort(
    answered,
    (step) => !budgeted.includes(step),
    (step) => -p99Of(step).value,
  ).slice(0, LANES_MAX);
  const [figure, ...facts] = steps.map(
    (step): Fact => ({
      value: lasting(p99Of(step)),
      tone: "served",
      what: msg`${{ name: "p99" }} latency of successful ${requestNoun(result, step)}`,
    }),
  );
  const { fromMs } = wholeRun(result);
  const lanes = steps.flatMap((step) => laneOf(result, step) ?? []);
  if (figure === undefined || lanes.length === 0) return [];
  const hasLowerQuantile = steps.some((step) => quantileOf(result, step).name !== "p99");
  return [
    {
      fromMs,
      toMs: fromMs,
      kind: "latency",
      title: "Latency",
      about: msg`Time until clients had their response${hasLowerQuantile ? LOWER_QUANTILE_NOTE : []}`,
      lanes,
      figure: { ...figure, what: msg`${figure.what}, over the whole run` },
      facts,
    },
  ];
}

const quantileOf = (result: Result, step: Step) => singleQuantile([[result, step]], "client");

function laneOf(result: Result, step: Step): Lane | undefined {
  const shown = quantileOf(result, step);
  const { name, metric } = shown;
  const values = quantileOverTime(result, step, "client", shown);
  const levels = levelsOf(result, values).filter(({ fromMs }) => fromMs < result.clock.toMs);
  const peak = greatest(levels, ({ value }) => value);
  if (!peak?.value) return undefined;
  const usual = quantile(levels, 0.25, ({ value }) => value || undefined) ?? 0;
  const toneOf = (ms: number) => (ms > SLOW * usual ? "late" : "served");
  const highest = lasting(
    sumAt(result, "series", "latency", step, `client${metric}`, levels.indexOf(peak)),
    2,
  );
  return {
    heightPx: LANE_PX,
    columns: levels.flatMap((level) => inTone([level], toneOf(level.value))),
    labels: [{ ...peak, texts: [msg`${requestNoun(result, step)}: ${{ name }} up to ${highest}`] }],
  };
}
