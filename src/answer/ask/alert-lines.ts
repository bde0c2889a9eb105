import {
  type AlertAnswer,
  type AlertsAnswer,
  dependsOnScrapes,
  shownPeriod,
} from "../../result/ask/alerts.ts";
import { timeOfDay } from "../../result/clock-text.ts";

/** Width of the timetable in a terminal. */
const COLUMNS = 40;
/** Maximum number of alerts with a row in a terminal. */
const ROWS_MAX = 3;

/** The alerts with a row of their own, the earliest first. */
export const alertRows = ({ rules }: AlertsAnswer): readonly AlertAnswer[] =>
  rules.filter((rule) => rule.verdict === "fires" || dependsOnScrapes(rule)).slice(0, ROWS_MAX);

/** The sentences of an answer with the timetable before them: its first and last time, lost requests, then a row for each of the earliest alerts. */
export function timetableLines(alerts: AlertsAnswer, details: readonly string[]): string[] {
  const rows = alertRows(alerts);
  const { fromMs, toMs } = shownPeriod(alerts, rows);
  const columnMs = (toMs - fromMs) / COLUMNS;
  const drawn = (signOf: (beginMs: number, endMs: number) => string) =>
    Array.from({ length: COLUMNS }, (_, i) =>
      signOf(fromMs + i * columnMs, fromMs + (i + 1) * columnMs),
    ).join("");
  const touches = (periods: AlertAnswer["firing"], beginMs: number, endMs: number) =>
    periods.some(([first, last]) => first < endMs && last + alerts.everyMs > beginMs);
  const lostIn = (beginMs: number, endMs: number) => {
    const [first, end] = [beginMs, endMs].map((ms) => Math.round((ms - alerts.fromMs) / 1000));
    return alerts.lost.slice(first, end).reduce((sum, lost) => sum + lost, 0);
  };
  const total = alerts.lost.reduce((sum, lost) => sum + lost, 0);
  const bars = [
    drawn((beginMs, endMs) => (lostIn(beginMs, endMs) > total / 1000 ? "×" : "·")),
    ...rows.map(({ pending, firing }) =>
      drawn((...column) => (touches(firing, ...column) ? "█" : touches(pending, ...column) ? "░" : "·")),
    ),
  ];
  const [first, last] = [fromMs, toMs].map((ms) => timeOfDay(alerts.start, ms)) as [string, string];
  return [
    `${first}${last.padStart(COLUMNS - first.length)}`,
    ...details.map((sentence, i) => (bars[i] === undefined ? sentence : `${bars[i]} ${sentence}`)),
  ];
}
