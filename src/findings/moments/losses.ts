import {
  busyWindows,
  REPORTED_MIN,
  WINDOW_MS,
  type Window,
  windowsWithLosses,
} from "../../result/derived/loss-windows.ts";
import { lossShareText } from "../../result/derived/losses.ts";
import { unansweredForChart } from "../../result/derived/unanswered.ts";
import { countText, percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import {
  constant,
  minus,
  msg,
  type SourcedNumber,
  withText,
  withTimeText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { countIn } from "../form/cells.ts";
import type { FindingOf, Moment } from "../run/finding.ts";
import { lossesOf } from "../run/outage.ts";
import { failingCall, mostLostAt } from "./lost-at.ts";
import { answeredIn, moment, requests, sinceFault, startOf, windowAt } from "./moment.ts";

/** When requests went unanswered. Moments take these times from the first finding, so that both agree. */
export interface Trouble {
  /** Windows with enough losses to report, and all windows with losses in the times of `lost`. */
  readonly troubled: readonly Window[];
  readonly lost: FindingOf<"unanswered"> | undefined;
}

export function troubleOf(result: Result, windows: readonly Window[]): Trouble {
  const reported = new Set(windowsWithLosses(result, windows));
  const lost = lossesOf(result);
  const isInSpell = ({ atMs, toMs }: Window) =>
    lost?.spells.some((spell) => atMs < spell.toMs.value && toMs > spell.fromMs.value) === true;
  const isTroubled = (window: Window) => reported.has(window) || (window.lost > 0 && isInSpell(window));
  return { troubled: reported.size === 0 ? [] : windows.filter(isTroubled), lost };
}

/** Requests that were refused or failed between two times. */
export const lostBetween = (result: Result, fromMs: number, toMs: number): SourcedNumber =>
  requests(result, [windowAt(result, fromMs), windowAt(result, toMs)], "refused", "failed");

/** Below this share of answered requests, the system is down. */
const ANSWERED_MIN = 0.01;

/** When answers stopped although there was much traffic. */
export function silence(result: Result, windows: readonly Window[]): Moment[] {
  // At the start of a run, slow requests have no answer yet. Among a few requests, none may end by chance.
  const begun = windows.find(({ answered, lost }) => answered + lost > 0)?.atMs ?? 0;
  const first = busyWindows(windows).find(
    ({ atMs, offered, answered, lost }) =>
      answered < ANSWERED_MIN * offered &&
      offered >= REPORTED_MIN * result.scale.k &&
      (atMs > begun || (atMs === begun && lost > 0)),
  );
  if (first === undefined) return [];
  const span = earliestSilence(result, first.span);
  const answered = countIn(result, requests(result, span, "full", "degraded"), countText);
  const offered = countIn(result, requests(result, span, "offered"), countText);
  const at = sinceFault(result, startOf(result, "stepWindowMs", span[0]), result.series.stepWindowMs);
  const detail = msg`${answered} response${answered.value === 1 ? "" : "s"} to ${offered} requests in ten seconds`;
  return [
    moment(
      result,
      at,
      "standstill",
      msg`fewer than ${withText(constant(ANSWERED_MIN), percentText)} of requests get a response`,
      detail,
    ),
  ];
}

/** Moves ten seconds without answers back to the second in which the answers stopped. */
function earliestSilence(result: Result, span: Window["span"]): Window["span"] {
  const isSilent = (some: Window["span"]) =>
    requests(result, some, "full", "degraded").value < ANSWERED_MIN * requests(result, some, "offered").value;
  let [from, to] = span;
  while (from > 0 && to > span[0] && isSilent([from - 1, from]) && isSilent([from - 1, to - 1]))
    [from, to] = [from - 1, to - 1];
  return [from, to];
}

/** Whether enough requests were lost in a window before a fault or an action, so that it does not explain them. */
function isAlready(result: Result, { span: [from] }: Window, atMs: number): boolean {
  const { fromMs, stepWindowMs } = result.series;
  const until = Math.floor((atMs - fromMs) / stepWindowMs);
  const lost = stepsOf(result).flatMap((step) =>
    unansweredForChart(result, step).slice(from, Math.max(from, until)),
  );
  return lost.reduce((sum, count) => sum + count, 0) >= REPORTED_MIN * result.scale.k;
}

/** The first lost requests, if no earlier moment may explain them: with the place where they failed. */
export function firstLosses(
  result: Result,
  { troubled, lost }: Trouble,
  others: readonly Moment[],
): Moment[] {
  const [first] = troubled;
  if (first === undefined) return [];
  // Requests sent just before a part became overloaded count in the same window.
  const isEarlier = ({ atMs, role }: Moment) =>
    role !== "saved" &&
    atMs <= first.toMs + WINDOW_MS &&
    !(role !== "broke" && isAlready(result, first, atMs));
  if (others.some(isEarlier)) return [];
  const start = startOf(result, "stepWindowMs", first.span[0]);
  const main = lost?.spells[0]?.fromMs ?? start;
  const early = lostBetween(result, start.value, main.value);
  if (main.value >= first.toMs && early.value > 1) {
    const text = msg`${countIn(result, early, roundedCountText)} errors before the outage begins at ${withTimeText(result, main)}`;
    return [moment(result, start, "losses", text)];
  }
  const [worst] = busyWindows(troubled)
    .map((window) => minus(constant(1), answeredIn(result, window)))
    .filter(({ value }) => value > 0)
    .sort((a, b) => b.value - a.value);
  const text = failingCall(result, first) ?? mostLostAt(result)?.text ?? ["the first errors occur"];
  const many =
    worst && msg`${withText(worst, lossShareText)} of the requests were errors in the worst ten seconds`;
  const at = main.value < first.toMs && main.value > start.value ? main : start;
  // Requests that still wait count as lost in the last window, which may lie after the run's end. `ends` reports them.
  return at.value > result.clock.endedMs ? [] : [moment(result, at, "losses", text, many)];
}
