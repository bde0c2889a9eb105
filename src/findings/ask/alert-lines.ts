import { sum } from "d3-array";
import {
  type AlertAnswer,
  type AlertsAnswer,
  dependsOnScrapes,
  shownPeriod,
} from "../../result/ask/alerts.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { plainLine } from "../../result/text/terminal-text.ts";
import { withOwnNames } from "./alert-words.ts";

/** Width of the timetable in a terminal. */
const COLUMNS = 40;
/** Maximum number of alerts with a row in a terminal. */
const ROWS_MAX = 3;

/** The alerts with a row of their own, the earliest first. */
export const alertRows = ({ rules }: AlertsAnswer): readonly AlertAnswer[] =>
  rules.filter((rule) => rule.verdict === "fires" || dependsOnScrapes(rule)).slice(0, ROWS_MAX);

/** A chart for a terminal: its first and last time, a row for errors, a row for each of the earliest alerts, and a legend. */
export function timetableLines(alerts: AlertsAnswer): string[] {
  const rows = alertRows({ ...alerts, rules: withOwnNames(alerts.rules) });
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
    return sum(alerts.lost.slice(first, end));
  };
  const total = sum(alerts.lost);
  const errors = drawn((beginMs, endMs) => (lostIn(beginMs, endMs) > total / 1000 ? "×" : "·"));
  const barOf = ({ pending, firing }: AlertAnswer) =>
    drawn((...column) => (touches(firing, ...column) ? "█" : touches(pending, ...column) ? "░" : "·"));
  const first = timeOfDay(alerts.start, fromMs);
  const last = timeOfDay(alerts.start, toMs);
  return [
    `${first}${last.padStart(COLUMNS - first.length)}`,
    `${errors} errors`,
    ...rows.map((rule) => `${barOf(rule)} ${plainLine(rule.name)}`),
    ...(rows.length === 0 ? [] : ["░ pending   █ firing"]),
  ];
}
