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

/** The answer of `ask alerts`: the result first, then a sentence for each of the earliest alerts, then the other alerts by verdict. */
export function alertsTexts(finding: AlertsFinding): string[] {
  const { answer, quietLoad, unjudged } = finding;
  const alerts = withOwnNames(answer.rules);
  const withVerdict = (verdict: AlertAnswer["verdict"]) =>
    alerts.filter((alert) => alert.verdict === verdict);
  const firing = withVerdict("fires");
  const borderline = withVerdict("edge");
  const byScrapes = borderline.filter(dependsOnScrapes);
  const byChance = borderline.filter((alert) => !dependsOnScrapes(alert));
  const earliest = alertRows({ ...answer, rules: alerts });
  const isLater = (alert: AlertAnswer) => !earliest.includes(alert);
  const errors = Math.round(answer.lost.reduce((total, count) => total + count, 0));
  return [
    `${countText(alerts, firing, byScrapes)} ${startText(finding)}.`,
    errorsText(errors),
    ...earliest.map((alert) => firingText(alert, errors)),
    ...listed("These alerts fire later", firing.filter(isLater)),
    ...(firing.length > 0 ? gapTexts(answer) : []),
    ...listed("These alerts fire only with some scrape intervals", byScrapes.filter(isLater)),
    ...listed("These alerts fire in some runs only", byChance),
    ...listed("These alerts never fire", withVerdict("never"), (alert) => whySilent(alert, finding)),
    ...listed(
      "These alerts are false alarms, because they also fire on a quiet day",
      withVerdict("falseAlarm"),
    ),
    ...quietDayTexts(quietLoad),
    ...unjudgedTexts(unjudged, alerts.length),
  ];
}

/** "3 of 9 alerts fire, the first after 1 min 10 s." */
function countText(
  alerts: readonly AlertAnswer[],
  firing: readonly AlertAnswer[],
  byScrapes: readonly AlertAnswer[],
): string {
  const judgedCount = alerts.filter(({ verdict }) => verdict !== "unknown").length;
  if (judgedCount === 0) return "None of the alerts can be judged.";
  const noun = judgedCount < alerts.length ? "judged alert" : "alert";
  const countOf = ({ length }: readonly AlertAnswer[]) =>
    `${length} of ${judgedCount} ${noun}s ${length === 1 ? "fires" : "fire"}`;
  const [first] = firing;
  if (first !== undefined)
    return `${countOf(firing)}, the first after ${durationText(first.firesAfterMs?.[0] ?? 0)}.`;
  if (byScrapes.length > 0) return `${countOf(byScrapes)}, but only with some scrape intervals.`;
  return `No ${noun} fires${alerts.some(({ verdict }) => verdict === "edge") ? " in every run" : ""}.`;
}

/** The event from which all times count. */
function startText({ answer, fault, behind: lagging }: AlertsFinding): string {
  if (answer.beganAtMs === null) return "The run has no fault, and hardly any errors";
  const time = timeOfDay(answer.start, answer.beganAtMs);
  if (fault !== undefined) return `Times count from the fault at ${time} (${fault.part}: ${fault.text})`;
  return `Times count from ${time}, when ${lagging === undefined ? "the errors begin" : `${lagging} begins to lag`}`;
}

function errorsText(errors: number): string {
  if (errors === 0) return "No requests fail or are refused.";
  return `The run has ${allDigitsText(errors)} ${errors === 1 ? "error" : "errors"} (requests that fail or are refused).`;
}

function gapTexts({ missed: gaps, start }: AlertsAnswer): string[] {
  const periods = gaps.map(([fromMs, toMs]) => `${timeOfDay(start, fromMs)} to ${timeOfDay(start, toMs)}`);
  return periods.length === 0 ? [] : [`No alert fires during the errors from ${listText(periods, 2)}.`];
}

/** Why an alert never fires, or what it would take; empty if neither is known. */
function whySilent(alert: AlertAnswer, { fault }: AlertsFinding): string {
  const { why, wouldFireAfterMs } = alert;
  if (why !== null) return why;
  const conditions = conditionTexts(alert);
  if (wouldFireAfterMs === null) return conditions.join(", ");
  const disturbance = fault === undefined ? "overload" : "fault";
  return [`would fire if the ${disturbance} lasted ${durationText(wouldFireAfterMs)}`, ...conditions].join(
    ", ",
  );
}

function quietDayTexts(quietLoad: number | undefined): string[] {
  if (quietLoad === undefined) return ["False alarms are not judged: even a low load overloads the system."];
  if (quietLoad >= 1) return [];
  return [
    `False alarms were tested at ${percentText(quietLoad, 2)} of the load, because the full load overloads the system.`,
  ];
}

/** "ErrorBudgetBurn fires after 1 min 5 s to 2 min 30 s. By then, 96 % of the errors have happened." */
function firingText(alert: AlertAnswer, errors: number): string {
  const { name, firesAfterMs, lostBefore: errorsBefore } = alert;
  const times = [...new Set(firesAfterMs)].map((ms) => durationText(ms)).join(" to ");
  const clauses = [`${name} fires after ${times}`];
  if (dependsOnScrapes(alert)) clauses.push(`but only ${scrapesText(alert)}`);
  const sentence = `${[...clauses, ...conditionTexts(alert)].join(", ")}.`;
  if (errors === 0) return sentence;
  return `${sentence} By then, ${shareText((errorsBefore ?? 0) / errors)} errors have happened.`;
}

function shareText(share: number): string {
  if (share > 0.995) return "all";
  return share < 0.005 ? "hardly any" : `${percentText(share, 2)} of the`;
}

const conditionTexts = ({ conditions }: AlertAnswer): string[] =>
  conditions.length === 0 ? [] : [`if your series have ${listText(conditions, 2)}`];

/** "These alerts never fire: Slow (would fire if the fault lasted 2 min), DiskFull and 3 more." */
function listed(
  heading: string,
  alerts: readonly AlertAnswer[],
  reasonOf: (alert: AlertAnswer) => string = () => "",
): string[] {
  const names = alerts.map((alert, index) => {
    const reason = index < REASONS_MAX ? reasonOf(alert) : "";
    return reason === "" ? alert.name : `${alert.name} (${reason})`;
  });
  return names.length === 0 ? [] : [`${heading}: ${listText(names, NAMES_MAX)}.`];
}

/** A line for each kind of reason: "244 of 292 alerts read metrics that the simulation does not know: node_load1." */
function unjudgedTexts(unjudged: AlertsFinding["unjudged"], alertCount: number): string[] {
  return [...Map.groupBy(unjudged, ({ why }) => why)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([why, alerts]) => {
      const names = [...new Set(alerts.map(({ what }) => what))].filter((name) => name !== "");
      const examples = names.length === 0 ? "" : `: ${listText(names, REASONS_MAX)}`;
      return `Not judged: ${alerts.length} of ${alertCount} alerts ${why}${examples}.`;
    });
}
