import { wholePercentText } from "../../../../report/map/figures.ts";
import { hasOwner, hasPlace, isCallFrom } from "../../../../result/component-id.ts";
import { countText, durationText, rateText } from "../../../../result/number-text.ts";
import type { Result } from "../../../../result/result.ts";
import { stepsOf } from "../../../../result/steps.ts";

/** A curve of a dashboard, up to now. */
export interface Curve {
  readonly label: string;
  readonly values: readonly number[];
  /** The newest value. */
  readonly text: string;
  /** Whether somebody would look into it. */
  readonly isBad: boolean;
}

/** What a team sees of a kind of request, a service or a queue. */
interface Dashboard {
  readonly name: string;
  readonly curves: readonly Curve[];
}

const BAD_SHARE = 0.02;
const BAD_AGE_MS = 60_000;
const FULL = 0.95;
/** A service is soon full if its threads spend so much of their time on calls to one other part. */
const BAD_THREADS = 0.5;

type Print = (value: number) => string;
function curve(label: string, measured: readonly (number | null)[], print: Print, bad = Infinity): Curve {
  const last = measured.at(-1);
  const text = last === null ? "none" : last === undefined ? "" : print(last);
  return { label, values: measured.map((value) => value ?? 0), text, isBad: (last ?? 0) >= bad };
}

/** Measured values of services and queues that teams watch. */
const WATCHED: readonly {
  readonly family: "services" | "calls" | "queues" | "sets";
  /** Whether only parts with problems are shown, because there are many. */
  readonly isLong?: boolean;
  readonly metrics: readonly { name: string; label: string; print: Print; bad?: number }[];
}[] = [
  {
    family: "services",
    metrics: [
      { name: "callsRps", label: "calls", print: rateText },
      { name: "refusedShare", label: "refused", print: wholePercentText, bad: BAD_SHARE },
      { name: "threadsUtilisation", label: "threads in use", print: wholePercentText, bad: FULL },
      { name: "coresUtilisation", label: "cores in use", print: wholePercentText, bad: FULL },
    ],
  },
  {
    family: "calls",
    metrics: [
      { name: "callsRps", label: "calls", print: rateText },
      { name: "failShare", label: "failed", print: wholePercentText, bad: BAD_SHARE },
      { name: "threadsShare", label: "threads waiting", print: wholePercentText, bad: BAD_THREADS },
    ],
  },
  {
    family: "queues",
    metrics: [
      { name: "depth", label: "waiting", print: countText },
      { name: "oldestAgeMs", label: "oldest message", print: durationText, bad: BAD_AGE_MS },
    ],
  },
  {
    family: "sets",
    isLong: true,
    metrics: [
      { name: "createsRps", label: "new orders", print: rateText },
      { name: "failShare", label: "failed", print: wholePercentText, bad: 0.1 },
    ],
  },
];

/** The dashboards at a moment of a run. They show only what was measured until then. */
export function dashboardsAt(result: Result, nowMs: number): Dashboard[] {
  const { fromMs, partWindowMs, parts } = result.series;
  const measured = Math.floor((nowMs - fromMs) / partWindowMs);
  const ofParts = WATCHED.flatMap(({ family, metrics, isLong = false }) =>
    Object.entries(parts[family] ?? {}).flatMap(([name, series]): Dashboard[] => {
      // A queue has a row for each set, too, and the access servers call all services.
      if (hasOwner(name) || isCallFrom(name, "access")) return [];
      const curves = metrics.flatMap(({ name: metric, label, print, bad }) => {
        const values = series[metric]?.slice(0, measured);
        return values === undefined ? [] : [curve(label, values, print, bad)];
      });
      // Each region has a row, too: "photos:sh".
      return (isLong || hasPlace(name)) && !curves.some(({ isBad }) => isBad) ? [] : [{ name, curves }];
    }),
  );
  return [...requestsAt(result, nowMs), ...ofParts];
}

function requestsAt(result: Result, nowMs: number): Dashboard[] {
  const { fromMs, stepWindowMs, partWindowMs, steps, latency } = result.series;
  const measured = Math.floor((nowMs - fromMs) / partWindowMs);
  const each = Math.max(1, Math.round(partWindowMs / stepWindowMs));
  return stepsOf(result).map((step) => {
    const pointsOf = (name: "offered" | "full" | "degraded" | "refused" | "failed") =>
      Array.from({ length: measured }, (_, i) =>
        steps[step][name].slice(i * each, (i + 1) * each).reduce((sum, value) => sum + value, 0),
      );
    // Charts of a finished run count a request as lost when it was sent. Here that would tell the future.
    const failed = pointsOf("failed");
    const refused = pointsOf("refused");
    const full = pointsOf("full");
    const degraded = pointsOf("degraded");
    const errors = refused.map((value, i) => {
      const lost = value + (failed[i] ?? 0);
      return lost / Math.max(1, lost + (full[i] ?? 0) + (degraded[i] ?? 0));
    });
    const rates = pointsOf("offered").map((sum) => (1000 * sum) / partWindowMs);
    const times = (latency[step]?.clientP95Ms ?? []).slice(0, measured);
    return {
      name: step,
      curves: [
        curve("requests", rates, rateText),
        curve("errors", errors, wholePercentText, BAD_SHARE),
        curve("p95 latency", times, durationText),
      ],
    };
  });
}
