import { max } from "d3-array";
import { LONG_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { type Figure, unansweredIn } from "../../result/figures/figure.ts";
import { countsErrors, endingsOf } from "../../result/figures/figure-groups.ts";
import { durationText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { figureText } from "../../result/text/figure-text.ts";
import { inStepWindows } from "../../scenario/budgets/budget-span.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { comparedValue, isKeptWell, isMissed } from "../budgets.ts";
import { figuresOf } from "../observe/observe.ts";
import { observeLatency } from "../observe/observe-latency.ts";
import { observeRequests, type RequestBudget } from "../observe/observe-requests.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { outcomesIn } from "../observe/request-outcomes.ts";
import type { LatencyBudget } from "../observe/unanswered.ts";
import { trafficSteadySince } from "../settling/steady-span.ts";
import type { Source } from "./doubt.ts";
import { requestsBehind } from "./requests-behind.ts";

type OfRequests = RequestBudget | LatencyBudget;

/** The shortest time at the end of a run that is judged alone. Each further one is twice as long. */
const LAST_MS = 5000;
/** Fewer losses than `REPORTED_MIN` are no chance either, if they are this many and nothing was answered for a long time. */
const IN_A_ROW_MIN = 5;

/**
 * A figure of requests meets its budget only because the run ends during an outage. The outage must reach the end, and the traffic must
 * be steady: a peak would end by itself.
 */
export const lastingLosses: Source<OfRequests> = (sliced, figure, run) => {
  if (sliced.when !== undefined) return undefined;
  // In a longer run, the outage fills any number of slices.
  const { slices: _, ...budget } = sliced;
  const { fromMs, toMs } = run.world.params;
  const atEnd = lostIn({ fromMs: toMs - LAST_MS, toMs }, budget, figure, run);
  const longestMs = toMs - Math.max((fromMs + toMs) / 2, ...trafficSteadySince(run.world));
  for (let ms = LAST_MS; ms <= longestMs; ms *= 2) {
    const last = figuresInLast(ms, budget, run).find(({ id }) => id === figure.id);
    if (last === undefined || isKeptWell(budget, last)) return undefined;
    const value = comparedValue(budget, last);
    // Closed clients begin no request while they wait for their timeout.
    if (value === null) continue;
    const lost = lostIn(last, budget, figure, run);
    // The last window of latencies may hold an outage that has ended.
    if ("step" in budget && atEnd.share < lost.share / 2) return undefined;
    const isDown = ms >= LONG_MS && lost.share === 1 && lost.count >= IN_A_ROW_MIN;
    if (isDown || (isMissed(last, budget) && lossesIn(budget, last, run) >= REPORTED_MIN))
      return {
        why: `budget “${figure.id}” is met over the whole run, but not in its last ${durationText(last.sliceMs)} (${figureText(value, last.unit)}${outcomeText(budget)}), so a longer run may miss it`,
      };
  }
  return undefined;
};

function outcomeText(budget: OfRequests): string {
  if (isOn(budget, "responses", "share"))
    return budget.answers === "full" ? " complete responses" : " availability";
  return countsErrors(budget) ? ` ${endingsOf(budget).join()}` : "";
}

/** They count however few their samples are, because the number of losses rules chance out. */
function figuresInLast(ms: number, budget: OfRequests, run: ObservedRun): Figure[] {
  const { fromMs: originMs, toMs } = run.world.params;
  const fromMs = toMs - ms;
  // Long runs keep latencies only in the windows of parts.
  const seen =
    "step" in budget
      ? observeLatency(budget, run, { fromMs: fromMs - ((fromMs - originMs) % PART_WINDOW_MS), toMs }, false)
      : observeRequests(budget, run, { fromMs, toMs });
  return figuresOf(budget, seen, run).map((figure) => ({ ...figure, samplesMin: 1 }));
}

/** Simulated requests that were lost, and count against a figure. Slow answers are left out, because a few slow seconds are chance. */
function lossesIn(budget: OfRequests, figure: Figure, run: ObservedRun): number {
  if (!countsErrors(budget) && !isOn(budget, "response time"))
    return lostIn(figure, budget, figure, run).count;
  const slices = figure.parts.flatMap(({ slices }) => slices);
  return (
    max(slices, (one) => {
      if (one.kind !== "ratio") return unansweredIn(one);
      return figure.better === "more" ? one.whole - one.part : one.part;
    }) ?? 0
  );
}

/** Simulated requests of a figure that began in a period, and got no answer. Their share is NaN if none began. */
function lostIn(period: Span, budget: OfRequests, figure: Figure, run: ObservedRun) {
  const { counts, steps } = requestsBehind(budget, figure, run);
  const { offered, refused, failed } = outcomesIn(counts, steps, inStepWindows(period));
  return { count: refused + failed, share: (refused + failed) / offered };
}
