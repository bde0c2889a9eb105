import { groups } from "d3-array";
import { type AlertAnswer, type AlertsAnswer, dependsOnScrapes } from "../../result/ask/alerts.ts";
import { allDigitsText, durationText, percentText } from "../../result/number-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { alertRows } from "../ask/alert-lines.ts";
import { scrapesText, withOwnNames } from "../ask/alert-words.ts";

/** Maximum number of alerts that a sentence names, without reasons and with them. */
const NAMES_MAX = 12;
const REASONS_MAX = 3;

/** When alerting rules fired, second by second, in runs with the disturbance and without it. */
export interface AlertsFinding {
  readonly kind: "alerts";
  readonly answer: AlertsAnswer;
  /** The fault with which the disturbance begins; undefined if it begins without a fault. */
  readonly fault: { readonly part: string; readonly text: string } | undefined;
  /** The queue or replica with which the disturbance begins, if it falls behind before any fault and any losses. */
  readonly behind?: string | undefined;
  /** Share of the load on the quiet day; undefined if any load overloads the system. */
  readonly quietLoad: number | undefined;
  /** Alerts that cannot be judged: "read metrics that the simulation does not know", and which one. */
  readonly unjudged: readonly { readonly why: string; readonly what: string }[];
}

/** The result first, then a sentence for each of the earliest alerts, then the other alerts by verdict. */
export function alertsTexts({ answer, fault, behind, quietLoad, unjudged }: AlertsFinding): string[] {
  const { missed, start, beganAtMs } = answer;
  const rules = withOwnNames(answer.rules);
  const having = (...verdicts: readonly AlertAnswer["verdict"][]) =>
    rules.filter(({ verdict }) => verdicts.includes(verdict));
  const fires = having("fires");
  const borderline = having("edge");
  const byScrapes = borderline.filter(dependsOnScrapes);
  const rows = alertRows({ ...answer, rules });
  const total = Math.round(answer.lost.reduce((sum, lost) => sum + lost, 0));
  const when =
    beganAtMs === null
      ? "The run has no fault, and hardly any errors"
      : fault === undefined
        ? `Times count from ${timeOfDay(start, beganAtMs)}, when ${behind === undefined ? "the errors begin" : `${behind} begins to lag`}`
        : `Times count from the fault at ${timeOfDay(start, beganAtMs)} (${fault.part}: ${fault.text})`;
  const wouldFire = ({ why, wouldFireAfterMs: afterMs }: AlertAnswer) =>
    why ??
    (afterMs === null
      ? ""
      : `would fire if the ${fault === undefined ? "overload" : "fault"} lasted ${durationText(afterMs)}`);
  const periods = missed.map(([first, last]) => `${timeOfDay(start, first)} to ${timeOfDay(start, last)}`);
  return [
    `${countText(rules, fires, byScrapes)} ${when}.`,
    total === 0
      ? "No requests fail or are refused."
      : `The run has ${allDigitsText(total)} ${total === 1 ? "error" : "errors"} (requests that fail or are refused).`,
    ...rows.map((rule) => rowText(rule, total)),
    ...listed(
      "These alerts fire later",
      fires.filter((rule) => !rows.includes(rule)),
    ),
    ...(fires.length > 0 && periods.length > 0
      ? [`No alert fires during the errors from ${listText(periods, 2)}.`]
      : []),
    ...listed(
      "These alerts fire only with some scrape intervals",
      byScrapes.filter((rule) => !rows.includes(rule)),
    ),
    ...listed(
      "These alerts fire in some runs only",
      borderline.filter((rule) => !dependsOnScrapes(rule)),
    ),
    ...listed("These alerts never fire", having("never"), (rule) =>
      [wouldFire(rule), ...(rule.why === null ? conditionTexts(rule) : [])].filter(Boolean).join(", "),
    ),
    ...listed("These alerts are false alarms, because they also fire on a quiet day", having("falseAlarm")),
    ...(quietLoad === undefined
      ? ["False alarms are not judged: even a low load overloads the system."]
      : quietLoad < 1
        ? [
            `False alarms were tested at ${percentText(quietLoad, 2)} of the load, because the full load overloads the system.`,
          ]
        : []),
    ...unjudgedTexts(unjudged, rules.length),
  ];
}

/** "3 of 9 alerts fire, the first after 1 min 10 s." */
function countText(
  rules: readonly AlertAnswer[],
  fires: readonly AlertAnswer[],
  byScrapes: readonly AlertAnswer[],
): string {
  const judged = rules.filter(({ verdict }) => verdict !== "unknown").length;
  if (judged === 0) return "None of the alerts can be judged.";
  const which = judged < rules.length ? "judged " : "";
  const countOf = ({ length }: readonly AlertAnswer[]) =>
    `${length} of ${judged} ${which}alerts ${length === 1 ? "fires" : "fire"}`;
  const [first] = fires;
  if (first !== undefined)
    return `${countOf(fires)}, the first after ${durationText(first.firesAfterMs?.[0] ?? 0)}.`;
  if (byScrapes.length > 0) return `${countOf(byScrapes)}, but only with some scrape intervals.`;
  return `No ${which}alert fires${rules.some(({ verdict }) => verdict === "edge") ? " in every run" : ""}.`;
}

/** "ErrorBudgetBurn fires after 1 min 5 s to 2 min 30 s. By then, 96 % of the errors have happened." */
function rowText(rule: AlertAnswer, total: number): string {
  const { name, firesAfterMs, lostBefore } = rule;
  const times = [...new Set(firesAfterMs)].map((ms) => durationText(ms)).join(" to ");
  const share = (lostBefore ?? 0) / total;
  const fires = [
    `${name} fires after ${times}`,
    ...(dependsOnScrapes(rule) ? [`but only ${scrapesText(rule)}`] : []),
    ...conditionTexts(rule),
  ].join(", ");
  const part = share > 0.995 ? "all" : share < 0.005 ? "hardly any" : `${percentText(share, 2)} of the`;
  return total === 0 ? `${fires}.` : `${fires}. By then, ${part} errors have happened.`;
}

const conditionTexts = ({ conditions }: AlertAnswer): string[] =>
  conditions.length === 0 ? [] : [`if your series have ${listText(conditions, 2)}`];

/** "These alerts never fire: Slow (would fire if the fault lasted 2 min), DiskFull and 3 more." */
function listed(
  what: string,
  rules: readonly AlertAnswer[],
  reasonOf: (rule: AlertAnswer) => string = () => "",
): string[] {
  const names = rules.map((rule, i) => {
    const reason = i < REASONS_MAX ? reasonOf(rule) : "";
    return reason === "" ? rule.name : `${rule.name} (${reason})`;
  });
  return names.length === 0 ? [] : [`${what}: ${listText(names, NAMES_MAX)}.`];
}

/** A line for each kind of reason: "244 of 292 alerts read metrics that the simulation does not know: node_load1." */
function unjudgedTexts(unjudged: AlertsFinding["unjudged"], all: number): string[] {
  return groups(unjudged, ({ why }) => why)
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([why, some]) => {
      const named = [...new Set(some.flatMap(({ what }) => (what === "" ? [] : [what])))];
      const examples = named.length === 0 ? "" : `: ${listText(named, REASONS_MAX)}`;
      return `Not judged: ${some.length} of ${all} alerts ${why}${examples}.`;
    });
}
