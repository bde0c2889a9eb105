import { worstMinute } from "../../answer/worst-minute.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { type JsonRecord, textMember } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import type { Chart, Drawing, Series } from "../drawing/chart.ts";
import { timeChart } from "../drawing/time-chart.ts";
import { INK, seriesInk } from "../drawing/tokens.ts";
import { badShare, worstWindows } from "../harm.ts";
import { limitsIn } from "../limits.ts";
import { peakOf, ratePerS, type View, type WindowValues } from "../view.ts";
import { countLabel, rate, share } from "../words.ts";
import { measuredSeries } from "./measured.ts";

/** Attempts per shake from which on retries are a noticeable load. */
const AMPLIFIED = 1.05;

/** Rates of offered requests as a line over their results as stacked areas [1/s]. With many retries, attempts are a line, too. */
function shakeSeries(view: View): Series[] {
  const { steps, fromMs, stepWindowMs } = view.result.series;
  const perS = (counts: readonly number[]) => ({
    fromMs,
    windowMs: stepWindowMs,
    values: stepWindowMs === 1000 ? counts : counts.map((n) => (n * 1000) / stepWindowMs),
  });
  const { shake } = steps;
  return [
    ...outcomeAreas((fate) => perS(shake[fate])),
    ...measuredSeries(view, "steps.shake.offered", "offered", INK.offered),
    ...(amplification(view) >= AMPLIFIED
      ? [{ name: ATTEMPTS, mark: "line", ink: INK.attempts, of: perS(shake.attempts) } satisfies Series]
      : []),
  ];
}

const ATTEMPTS = "attempts";

/** Attempts per shake over the whole run. */
function amplification({ result }: View): number {
  const { attempts, offered } = result.totals.shake;
  return attempts / offered;
}

/** A sentence on attempts per request; "" if there were hardly any retries. */
function tries(view: View, series: readonly Series[]): string {
  const most = peakOf(
    series.find(({ name }) => name === ATTEMPTS)?.of ?? { fromMs: 0, windowMs: 1, values: [] },
  );
  if (most === undefined) return "";
  const each = countLabel(amplification(view));
  return ` With retries, the peak was ${rate(most.value)}. Each shake took ${each} attempts on average.`;
}

export const evening: Chart = {
  id: "evening",
  title: "Shakes: offered requests and their outcomes",
  section: "happened",
  size: "full",
  draw(view): Drawing | string {
    const { headline } = view.result;
    if (headline.shakes === 0) return "No shake was offered in this run.";
    const series = shakeSeries(view);
    return timeChart(view, {
      lead: `The peak second offered ${rate(headline.peakSecondRps)} at ${view.clock.second(headline.peakSecondAtMs)}.${tries(view, series)}`,
      series,
      unit: "rate",
      axis: "shakes per second (1/s)",
      stacked: true,
      rungs: true,
    });
  },
};

type Fate = "full" | "degraded" | "refused" | "failed" | "offered";

/**
 * Results of requests as stacked areas below the offered requests. Requests in flight fill the gap, otherwise a collapse in which
 * all requests wait would look like a hole.
 */
function outcomeAreas(windowsOf: (fate: Fate) => WindowValues): Series[] {
  const offered = windowsOf("offered");
  const ended = [
    { name: "answered in full", ink: INK.full, of: windowsOf("full") },
    { name: "answered degraded", ink: INK.degraded, of: windowsOf("degraded") },
    { name: "refused", ink: INK.refused, of: windowsOf("refused") },
    { name: "failed", ink: INK.failed, of: windowsOf("failed") },
  ];
  const values = offered.values.map((rate, w) =>
    Math.max(
      0,
      ended.reduce((left, { of: { values: some } }) => left - (some[w] ?? 0), rate ?? 0),
    ),
  );
  return [
    ...ended.map((series) => ({ ...series, mark: "area" as const })),
    { name: "still waiting", mark: "area", ink: INK.waiting, of: { ...offered, values } },
    { name: "offered", mark: "line", ink: INK.offered, of: offered },
  ];
}

/** The rate of all requests except shakes [1/s]. */
function rateWithoutShakes(view: View, fate: Fate): WindowValues {
  const { steps, fromMs, stepWindowMs } = view.result.series;
  const others = stepsOf(view.result).filter((step) => step !== "shake");
  const windows = others[0] === undefined ? [] : steps[others[0]][fate];
  const counts = windows.map((_, w) => others.reduce((sum, step) => sum + (steps[step][fate][w] ?? 0), 0));
  return ratePerS(counts, fromMs, stepWindowMs);
}

/** A chart of all requests except shakes. Degraded answers and failures of sets appear only here. */
export const packetFates: Chart = {
  id: "packet-fates",
  title: "Sends, grabs, opens and shares: offered requests and their outcomes",
  section: "happened",
  size: "half",
  draw(view): Drawing | string {
    const offered = rateWithoutShakes(view, "offered");
    const highest = peakOf(offered);
    if (highest === undefined || highest.value === 0) return "This run had no requests except shakes.";
    const [full, degraded, refused, failed] = [
      rateWithoutShakes(view, "full"),
      rateWithoutShakes(view, "degraded"),
      rateWithoutShakes(view, "refused"),
      rateWithoutShakes(view, "failed"),
    ];
    const worst = peakOf({
      ...degraded,
      values: degraded.values.map((value, w) => {
        const all = [full, degraded, refused, failed].reduce(
          (sum, windows) => sum + (windows.values[w] ?? 0),
          0,
        );
        return value === null || all === 0 ? null : value / all;
      }),
    });
    const degradedText =
      worst === undefined || worst.value === 0
        ? "No answer was degraded."
        : `At worst, ${share(worst.value)} of the requests that ended got degraded answers, at ${view.clock.second(worst.atMs)}.`;
    return timeChart(view, {
      lead: `Highest 10 s: ${rate(highest.value)} at ${view.clock.second(highest.atMs)}. ${degradedText}`,
      series: outcomeAreas((fate) => rateWithoutShakes(view, fate)),
      unit: "rate",
      axis: "requests per second, mean of 10 s",
      stacked: true,
      rungs: true,
    });
  },
};

/** The names of all requests except shakes. */
export const othersText = (result: Result): string =>
  stepsOf(result).includes("shake") ? "Sends, grabs, opens and shares" : "Requests";

const isCalm = (view: View): boolean =>
  stepsOf(view.result).every((step) => (peakOf(badShare(view, step))?.value ?? 0) === 0);

/** Whether a budget limits the share of answered requests, and so the share of losses in this chart. */
const isAboutAnswers = (budget: JsonRecord): boolean =>
  textMember(budget, "figure") === "availability" && textMember(budget, "answers") === "any";

export const trouble: Chart = {
  id: "trouble",
  title: "Refused or failed, by step",
  section: "happened",
  size: "full",
  // A minute may be bad although none of its 10 s windows has enough failures to report.
  isQuiet: (view) =>
    worstWindows(view, view.fromMs, view.toMs).length === 0 && worstMinute(view.result) === undefined,
  draw(view): Drawing | string {
    const series: Series[] = stepsOf(view.result).flatMap((step, i) => {
      const windows = badShare(view, step);
      return peakOf(windows) === undefined
        ? []
        : [{ name: step, mark: "step", ink: seriesInk(i), of: windows }];
    });
    if (series.length === 0) return "This run had no requests.";
    // After the traffic, only the slowest requests are left, and most of them fail.
    const [worst] = [view.result.clock.toMs, view.toMs].flatMap((toMs) =>
      worstWindows(view, view.fromMs, toMs),
    );
    const minute = worstMinute(view.result);
    const none = "No request was refused or failed.";
    if (isCalm(view) && (view.before === undefined || isCalm(view.before))) return none;
    return timeChart(view, {
      lead: isCalm(view)
        ? none
        : worst !== undefined
          ? `Worst 10 s: ${share(worst.share)} of the ${worst.step} requests decided at ${view.clock.second(worst.atMs)} got a busy page or no reply.`
          : minute !== undefined
            ? `Worst minute: ${share(1 - minute.answered.value)} of the ${minute.step} requests got a busy page or no reply. Single steps of the curve may be chance.`
            : `In no 10 s were more than ${REPORTED_MIN} simulated requests refused or failed, which may be chance.`,
      series,
      unit: "share",
      axis: "share of requests decided in 10 s (%)",
      rungs: true,
      limits: limitsIn(view, "share", isAboutAnswers, true),
    });
  },
};
