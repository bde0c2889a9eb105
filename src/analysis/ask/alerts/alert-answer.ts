import type { AlertsFinding } from "../../../findings/run/alerts-text.ts";
import { type AlertAnswer, type AlertsAnswer, dependsOnScrapes } from "../../../result/ask/alerts.ts";
import { outcomeOfRun } from "../../search/outcome.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { periodsOf } from "./alert-states.ts";
import { type AlertsFound, alerts, type JudgedAlert, type JudgedInterval } from "./alerts.ts";
import { lostUntil } from "./lost-requests.ts";
import { reasonsText, reasonText } from "./reasons.ts";

type IntervalAnswer = NonNullable<AlertAnswer["intervals"]>[number];

/** If more of the losses come before the first alert, it is late. */
const LATE = 0.5;

/** When alerting rules would fire, and how many requests are lost by then. */
export async function answer({ trials, scenario, alerts: inputs }: Experiment): Promise<AnswerDetails> {
  if (inputs === undefined) throw new Error("alerts need rules");
  const found = await alerts(trials, scenario, inputs);
  const { disturbedRun, lost, course, quietLoad } = found;
  const { result } = disturbedRun;
  const { timeline } = result;
  const answer = alertsAnswer(found);
  const first = answer.rules.find(({ verdict }) => verdict === "fires");
  const beganMs = answer.beganAtMs ?? Number.NaN;
  const finding: AlertsFinding = {
    kind: "alerts",
    answer,
    quietLoad,
    behind: course.behind,
    fault: timeline.find(({ kind, atMs }) => kind === "fault" && Math.abs(atMs - beganMs) < 1000),
    unjudged: found.alerts.flatMap(({ reason }) =>
      reason === undefined ? [] : [{ why: reasonsText(reason.kind), what: reason.what }],
    ),
  };
  const isJudged = answer.rules.some(({ verdict }) => verdict !== "unknown");
  const isUnnoticed = lost.total >= 1 || (course.hasBacklog && isJudged);
  const isLate = (first?.lostBefore ?? 0) > LATE * Math.max(1, lost.total);
  return {
    tone: first !== undefined ? (isLate ? "warn" : "good") : isUnnoticed ? "bad" : "plain",
    findings: [finding],
    tries: [
      {
        what: "unchanged",
        outcome: outcomeOfRun(result, scenario, { overrides: [], k: result.scale.k, seeds: 1 }),
      },
    ],
    more: { alerts: answer },
  };
}

/** The answer as data: all alerts, those that fire first. */
function alertsAnswer({ disturbedRun, lost, course, alerts, everyS }: AlertsFound): AlertsAnswer {
  const { start, fromMs } = disturbedRun.result.clock;
  const atMs = (second: number) => fromMs + 1000 * second;
  const rules = alerts.map((alert) => ruleAnswer(alert, course.beganS ?? 0, lost, atMs));
  const fires = rules.filter(({ verdict }) => verdict === "fires");
  const byScrapes = rules.filter(dependsOnScrapes);
  const earliest = ({ firesAfterMs }: AlertAnswer) => firesAfterMs?.[0] ?? 0;
  const first = [fires, byScrapes].flatMap((some) => some.toSorted((a, b) => earliest(a) - earliest(b)));
  const isCovered = (fromS: number, toS: number) =>
    fires.some(({ firing }) => firing.some(([first, last]) => first <= atMs(toS) && last >= atMs(fromS)));
  return {
    everyMs: 1000 * (everyS[0] ?? 0),
    start,
    fromMs,
    beganAtMs: course.beganS === undefined ? null : atMs(course.beganS),
    lost: [...lost.perSecond],
    missed: lost.outages
      .filter(([fromS, toS]) => !isCovered(fromS, toS))
      .map(([fromS, toS]) => [atMs(fromS), atMs(toS)]),
    rules: [...new Set([...first, ...rules])],
  };
}

function ruleAnswer(
  { rule, conditions, reason, never, intervals, wouldFire }: JudgedAlert,
  beganS: number,
  { perSecond }: AlertsFound["lost"],
  atMs: (second: number) => number,
): AlertAnswer {
  const answers = intervals.map((interval) => intervalAnswer(interval, beganS));
  const verdict = reason !== undefined ? "unknown" : verdictOf(answers);
  // If the scrapes decide, the times are those with which it surely fires.
  const sure = answers.filter((answer) => answer.verdict === "fires");
  const times = (sure.length > 0 ? sure : answers).flatMap((answer) => answer.firesAfterMs ?? []);
  const firesAfterMs: AlertAnswer["firesAfterMs"] =
    times.length === 0 ? null : [Math.min(...times), Math.max(...times)];
  const [first] = intervals;
  const { pending = [], firing = [] } = first?.states ?? {};
  const periods = (all: readonly number[]) =>
    periodsOf(all, first?.evaluatedS ?? 0).map(([from, to]): [number, number] => [atMs(from), atMs(to)]);
  return {
    name: rule.alert ?? "",
    place: rule.place,
    severity: rule.labels?.severity ?? null,
    labels: { ...rule.labels },
    verdict,
    intervals: answers,
    firesAfterMs,
    lostBefore: firesAfterMs === null ? null : lostUntil(perSecond, beganS + firesAfterMs[0] / 1000),
    wouldFireAfterMs: wouldFire === undefined ? null : 1000 * (wouldFire - beganS),
    conditions: [...conditions],
    why: reason !== undefined ? reasonText(reason) : verdict === "never" ? (never ?? null) : null,
    pending: periods(pending.filter((second) => !firing.includes(second))),
    firing: periods(firing),
  };
}

function intervalAnswer({ everyS, isFalse, fires }: JudgedInterval, beganS: number): IntervalAnswer {
  const times = fires.flatMap((atS) => (atS === undefined ? [] : 1000 * (atS - beganS)));
  const verdict = isFalse
    ? "falseAlarm"
    : times.length === 0
      ? "never"
      : times.length < fires.length
        ? "edge"
        : "fires";
  return {
    everyMs: 1000 * everyS,
    verdict,
    firesAfterMs: times.length === 0 ? null : [Math.min(...times), Math.max(...times)],
  };
}

/** A false alarm with any time between two scrapes is one. Otherwise, different verdicts mean that the scrapes decide. */
function verdictOf(answers: readonly IntervalAnswer[]): AlertAnswer["verdict"] {
  const verdicts = new Set(answers.map(({ verdict }) => verdict));
  if (verdicts.has("falseAlarm")) return "falseAlarm";
  const [first = "never"] = verdicts;
  return verdicts.size > 1 ? "edge" : first;
}
