import { z } from "zod";

/** First and last evaluation of periods [ms since the scenario's start]. */
const periods = z.array(z.tuple([z.number(), z.number()]));

const ALERT_VERDICTS = ["fires", "edge", "never", "falseAlarm", "unknown"] as const;

const verdict = z.enum(ALERT_VERDICTS);

const alert = z.strictObject({
  name: z.string(),
  /** "rules.yml:12" */
  place: z.string(),
  /** The label `severity` of the rule; null without one. */
  severity: z.string().nullable(),
  /** All labels of the rule. */
  labels: z.record(z.string(), z.string()),
  /**
   * `fires`: with all seeds, and only in the disturbance. `edge`: only with some seeds, moments or intervals of the scrapes. `falseAlarm`: also on
   * a quiet day. `unknown`: it cannot be judged.
   */
  verdict,
  /** Earliest and latest time from the beginning of the disturbance to the alert, over all seeds [ms]; null if it does not fire. */
  firesAfterMs: z.tuple([z.number(), z.number()]).nullable(),
  /** Requests lost before the earliest of these times. */
  lostBefore: z.number().nullable(),
  /** When it would fire if the disturbance did not end; null if it fires, or never would. */
  wouldFireAfterMs: z.number().nullable(),
  /** Labels that only the rule names: it fires only if the real series have them. */
  conditions: z.array(z.string()),
  /** Why it cannot be judged, or never fires whatever happens. */
  why: z.string().nullable(),
  /** What it does by the time between two scrapes. Empty if it cannot be judged. */
  intervals: z.array(
    z.strictObject({
      everyMs: z.number(),
      verdict,
      firesAfterMs: z.tuple([z.number(), z.number()]).nullable(),
    }),
  ),
  /** Periods in which the alert is pending and firing, with the first seed and the shortest time between two scrapes. */
  pending: periods,
  firing: periods,
});

/** For `alerts`: when alerting rules fire in the scenario's disturbance. */
export const alertsSchema = z.strictObject({
  /** Time between two scrapes; the shortest if several were tried. */
  everyMs: z.number(),
  /** "2026-11-27T20:00:00", from which times count. */
  start: z.string(),
  /** When the first fault begins, requests are lost first, or a queue or replica falls behind; null without any disturbance. */
  beganAtMs: z.number().nullable(),
  /** Requests without an answer, by second since `fromMs`. */
  fromMs: z.number(),
  lost: z.array(z.number()),
  /** Periods with lost requests in which no alert fires. */
  missed: periods,
  /** Alerts that fire come first, then those that depend on the scrapes, in each group the earliest before the others. */
  rules: z.array(alert),
});

export type AlertsAnswer = z.infer<typeof alertsSchema>;
export type AlertAnswer = AlertsAnswer["rules"][number];

/** Whether an alert surely fires with some times between two scrapes, but not with all. */
export const dependsOnScrapes = ({ verdict, intervals }: AlertAnswer): boolean =>
  verdict === "edge" && intervals.some((interval) => interval.verdict === "fires");

/** The period that a picture of the alerts covers: from a minute before the disturbance until the last of these alerts has begun. */
export function shownPeriod(
  { beganAtMs, fromMs, lost }: AlertsAnswer,
  rows: readonly AlertAnswer[],
): { fromMs: number; toMs: number } {
  const minuteMs = 60_000;
  const endMs = fromMs + 1000 * lost.length;
  const begins = rows.flatMap(({ firing }) =>
    firing.flatMap(([first]) => (first <= endMs + 30 * minuteMs ? first : [])),
  );
  return {
    fromMs: Math.max(fromMs, (beganAtMs ?? fromMs) - minuteMs),
    toMs: Math.max(endMs, ...begins.map((atMs) => atMs + minuteMs)),
  };
}
