import { greatest, median, quantile, sort } from "d3-array";
import { requestNoun } from "../../../findings/first-screen/words.ts";
import { lasting } from "../../../findings/form/cells.ts";
import type { Result, Step } from "../../../result/result.ts";
import { usedSteps } from "../../../result/steps.ts";
import { msg, sumAt } from "../../../result/text/message.ts";
import { inTone, levelsOf, wholeRun } from "../columns.ts";
import type { EventStrip, Fact, Lane } from "../strip.ts";

const LANES_MAX = 3;
const LANE_PX = 30;
/** A window is slow from this multiple of the fastest quarter of the windows on. */
const SLOW = 3;

/** A quantile is shown only if five simulated answers of a usual window are beyond it. */
const QUANTILES = [
  { name: "p99", metric: "clientP99Ms", answersMin: 500 },
  { name: "p90", metric: "clientP90Ms", answersMin: 50 },
  { name: "p50", metric: "clientP50Ms", answersMin: 0 },
] as const;

const LOWER_QUANTILE_NOTE = msg`. A chart with too few requests for a ${{ name: "p99" }} shows ${{ name: "p90" }} or ${{ name: "p50" }}.`;

/** The latency at the users, for the slowest kinds of requests. */
export function latencyStrips(result: Result): EventStrip[] {
  const answered = usedSteps(result).filter((step) => result.latencyMs[step].client.count > 0);
  const p99Of = (step: Step) => sumAt(result, "latencyMs", step, "client", "p99");
  const steps = sort(answered, (step) => -p99Of(step).value).slice(0, LANES_MAX);
  const [figure, ...facts] = steps.map(
    (step): Fact => ({
      value: lasting(p99Of(step)),
      tone: "served",
      what: msg`${{ name: "p99" }} latency of successful ${requestNoun(result, step)}`,
    }),
  );
  if (figure === undefined) return [];
  const { fromMs } = wholeRun(result);
  const lanes = steps.flatMap((step) => laneOf(result, step) ?? []);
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

function quantileOf(result: Result, step: Step): (typeof QUANTILES)[number] {
  const { answered = [] } = result.series.latency[step];
  const usualCount = (median(answered.filter(Boolean)) ?? 0) / result.scale.k;
  return QUANTILES.find(({ answersMin }) => usualCount >= answersMin) ?? QUANTILES[2];
}

function laneOf(result: Result, step: Step): Lane | undefined {
  const series = result.series.latency[step];
  const { name, metric } = quantileOf(result, step);
  const levels = levelsOf(result, series[metric] ?? []).filter(({ fromMs }) => fromMs < result.clock.toMs);
  const peak = greatest(levels, ({ value }) => value);
  if (peak === undefined) return undefined;
  const usual = quantile(levels, 0.25, ({ value }) => value || undefined) ?? 0;
  const toneOf = (ms: number) => (ms > SLOW * usual ? "late" : "served");
  const highest = lasting(sumAt(result, "series", "latency", step, metric, levels.indexOf(peak)), 2);
  return {
    heightPx: LANE_PX,
    columns: levels.flatMap((level) => inTone([level], toneOf(level.value))),
    labels: [{ ...peak, texts: [msg`${requestNoun(result, step)}: ${{ name }} up to ${highest}`] }],
  };
}
