import type { AlertsFinding } from "../../../findings/run/alerts-text.ts";
import { type AlertAnswer, type AlertsAnswer, dependsOnScrapes } from "../../../result/ask/alerts.ts";
import { outcomeOfRun } from "../../search/outcome.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { periodsOf } from "./alert-states.ts";
import { type AlertsFound, alerts, type JudgedAlert, type JudgedInterval } from "./alerts.ts";
import { lostUntil } from "./lost-requests.ts";
import { reasonsText, reasonText } from "./reasons.ts";

type IntervalAnswer = AlertAnswer["intervals"][number];

/** The first alert is late if more than this share of the errors come before it. */
const LATE_SHARE = 0.5;

/** Answers `hongbao ask alerts`: when would the alerting rules fire, and how many requests have failed by then? */
export async function answer({ trials, scenario, alerts: inputs }: Experiment): Promise<AnswerDetails> {
  if (inputs === undefined) throw new Error("alerts need rules");
  const evaluation = await alerts(trials, scenario, inputs);
  const { result } = evaluation.disturbedRun;
  const data = alertsData(evaluation);
  const outcome = outcomeOfRun(result, scenario, { overrides: [], k: result.scale.k, seeds: 1 });
  return {
    tone: toneOf(evaluation, data),
    findings: [findingOf(evaluation, data)],
    tries: [{ what: "unchanged", outcome }],
    more: { alerts: data },
  };
}

/** "good" if an alert fires in time, "warn" if it is late, "bad" if errors or a backlog go unnoticed, and "plain" if there is nothing to notice. */
function toneOf({ lost: errors, course }: AlertsFound, { rules }: AlertsAnswer): AnswerDetails["tone"] {
  const firstAlert = rules.find(({ verdict }) => verdict === "fires");
  if (firstAlert !== undefined) {
    const isLate = (firstAlert.lostBefore ?? 0) > LATE_SHARE * Math.max(1, errors.total);
    return isLate ? "warn" : "good";
  }
  const isAnyJudged = rules.some(({ verdict }) => verdict !== "unknown");
  return errors.total >= 1 || (course.hasBacklog && isAnyJudged) ? "bad" : "plain";
}

function findingOf(
  { disturbedRun, course, quietLoad, alerts }: AlertsFound,
  data: AlertsAnswer,
): AlertsFinding {
  const { beganAtMs } = data;
  // The beginning is known only in whole seconds.
  const fault = disturbedRun.result.timeline.find(
    ({ kind, atMs }) => kind === "fault" && beganAtMs !== null && Math.abs(atMs - beganAtMs) < 1000,
  );
  const reasons = alerts.map(({ reason }) => reason).filter((reason) => reason !== undefined);
  const unjudged = reasons.map(({ kind, what }) => ({ why: reasonsText(kind), what }));
  return { kind: "alerts", answer: data, quietLoad, behind: course.behind, fault, unjudged };
}

/** The answer as data. Alerts that fire come first, then those that fire with some scrape intervals, then all others. */
function alertsData({ disturbedRun, lost, course, alerts, everyS }: AlertsFound): AlertsAnswer {
  const { start, fromMs } = disturbedRun.result.clock;
  const atMs = (second: number) => fromMs + 1000 * second;
  const rules = alerts.map((alert) => ruleData(alert, course.beganS ?? 0, lost, atMs));
  const firingRules = rules.filter(({ verdict }) => verdict === "fires");
  const isNoticed = (fromS: number, toS: number) =>
    firingRules.some(({ firing }) =>
      firing.some(([firstMs, lastMs]) => firstMs <= atMs(toS) && lastMs >= atMs(fromS)),
    );
  const unnoticedOutages = lost.outages.filter(([fromS, toS]) => !isNoticed(fromS, toS));
  return {
    everyMs: 1000 * (everyS[0] ?? 0),
    start,
    fromMs,
    beganAtMs: course.beganS === undefined ? null : atMs(course.beganS),
    lost: [...lost.perSecond],
    missed: unnoticedOutages.map(([fromS, toS]) => [atMs(fromS), atMs(toS)]),
    rules: [
      ...new Set([...earliestFirst(firingRules), ...earliestFirst(rules.filter(dependsOnScrapes)), ...rules]),
    ],
  };
}

const earliestFirst = (rules: readonly AlertAnswer[]): AlertAnswer[] =>
  rules.toSorted((a, b) => (a.firesAfterMs?.[0] ?? 0) - (b.firesAfterMs?.[0] ?? 0));

function ruleData(
  alert: JudgedAlert,
  beganS: number,
  { perSecond }: AlertsFound["lost"],
  atMs: (second: number) => number,
): AlertAnswer {
  const { rule, conditions, reason, wouldFire: wouldFireS } = alert;
  const intervals = alert.intervals.map((interval) => intervalData(interval, beganS));
  const verdict = reason !== undefined ? "unknown" : verdictOf(intervals);
  // If the alert fires reliably with only some scrape intervals, its times come from those.
  const reliableIntervals = intervals.filter((interval) => interval.verdict === "fires");
  const timedIntervals = reliableIntervals.length > 0 ? reliableIntervals : intervals;
  const firesAfterMs = rangeOf(timedIntervals.flatMap((interval) => interval.firesAfterMs ?? []));

  const [shortestInterval] = alert.intervals;
  const { pending = [], firing = [] } = shortestInterval?.states ?? {};
  const periodsMs = (seconds: readonly number[]) =>
    periodsOf(seconds, shortestInterval?.evaluatedS ?? 0).map(([fromS, toS]): [number, number] => [
      atMs(fromS),
      atMs(toS),
    ]);
  return {
    name: rule.alert ?? "",
    place: rule.place,
    severity: rule.labels?.severity ?? null,
    labels: { ...rule.labels },
    verdict,
    intervals,
    firesAfterMs,
    lostBefore: firesAfterMs === null ? null : lostUntil(perSecond, beganS + firesAfterMs[0] / 1000),
    wouldFireAfterMs: wouldFireS === undefined ? null : 1000 * (wouldFireS - beganS),
    conditions: [...conditions],
    why: explanationOf(alert, verdict),
    pending: periodsMs(pending.filter((second) => !firing.includes(second))),
    firing: periodsMs(firing),
  };
}

/** Why an alert cannot be judged, or never fires. */
function explanationOf({ reason, never }: JudgedAlert, verdict: AlertAnswer["verdict"]): string | null {
  if (reason !== undefined) return reasonText(reason);
  return verdict === "never" ? (never ?? null) : null;
}

const rangeOf = (values: readonly number[]): [lowest: number, highest: number] | null =>
  values.length === 0 ? null : [Math.min(...values), Math.max(...values)];

function intervalData(interval: JudgedInterval, beganS: number): IntervalAnswer {
  const delaysMs = interval.fires.filter((atS) => atS !== undefined).map((atS) => 1000 * (atS - beganS));
  return {
    everyMs: 1000 * interval.everyS,
    verdict: intervalVerdict(interval),
    firesAfterMs: rangeOf(delaysMs),
  };
}

/** "edge" means that the alert fires in some runs only. */
function intervalVerdict({ isFalse, fires }: JudgedInterval): IntervalAnswer["verdict"] {
  if (isFalse) return "falseAlarm";
  if (fires.every((atS) => atS === undefined)) return "never";
  return fires.includes(undefined) ? "edge" : "fires";
}

/** A false alarm with any scrape interval makes the alert a false alarm. Otherwise, different verdicts give "edge": the scrapes decide. */
function verdictOf(intervals: readonly IntervalAnswer[]): AlertAnswer["verdict"] {
  const verdicts = new Set(intervals.map(({ verdict }) => verdict));
  if (verdicts.has("falseAlarm")) return "falseAlarm";
  const [onlyVerdict = "never"] = verdicts;
  return verdicts.size > 1 ? "edge" : onlyVerdict;
}
