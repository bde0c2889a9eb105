import type { Observation } from "../../result/figures/figure.ts";
import { latencyMetric, REQUEST_METRICS } from "../../result/figures/metric-text.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { quantileText } from "../../result/text/quantile-text.ts";
import { typeName } from "../../result/text/type-name.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { observeLatency } from "../observe/observe-latency.ts";
import { observeRecovery } from "../observe/observe-recovery.ts";
import { observeRequests, type RequestBudget } from "../observe/observe-requests.ts";
import { type Measurement, type Measurements, ofWholeRun } from "./measurement.ts";
import { afterFaultText, requestsText } from "./name-parts.ts";

const ofRequests = (text: (requests: string) => string): Measurement<RequestBudget> => ({
  measure: observeRequests,
  name: ({ steps }, _, result) => text(requestsText(steps, result)),
});

export const OF_REQUESTS: Measurements<"requests"> = {
  latency: {
    measure: observeLatency,
    name: ({ quantile, clock, step }) => latencyMetric(quantileText(quantile), clock, step),
  },
  meanLatency: { measure: observeLatency, name: ({ clock, step }) => latencyMetric("mean", clock, step) },
  availability: {
    measure: observeRequests,
    name: ({ answers, steps }, _, result) =>
      REQUEST_METRICS[answers === "full" ? "full" : "availability"](requestsText(steps, result)),
  },
  refused: ofRequests(REQUEST_METRICS.refused),
  failed: ofRequests(REQUEST_METRICS.failed),
  goodput: ofRequests(REQUEST_METRICS.goodput),
  amplification: ofRequests(REQUEST_METRICS.amplification),
  lapsed: {
    measure: (budget, { result }, span) => ofWholeRun(span, lapsedShare(result, budget)),
    name: ({ step }) => `share of ${typeName(step)} requests whose reservation had expired`,
  },
  recovery: {
    measure: observeRecovery,
    name({ good, answers, fault, phase, steps }, scenario, result) {
      const wanted = `${percentText(good)} ${answers === "full" ? "complete responses" : "availability"}`;
      const since = fault === undefined ? ` after the end of “${phase}”` : afterFaultText(fault, scenario);
      return `time until ${requestsText(steps, result)} were back at ${wanted}${since}`;
    },
  },
};

function lapsedShare({ totals, scale }: Result, { step }: BudgetOn<"expired holds">): Observation {
  const { answered, failed } = totals[step];
  const tooLate = (failed.lapsed ?? 0) / scale.k;
  const all = (answered.full + answered.degraded) / scale.k + tooLate;
  return { kind: "ratio", part: tooLate, whole: all, samples: all };
}
