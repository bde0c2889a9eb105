import { greatest, groups } from "d3-array";
import { callEnds } from "../../result/component-id.ts";
import {
  busyWindows,
  LOSS_WINDOW_MS,
  REPORTED_MIN,
  type Window,
  windowsOf,
} from "../../result/derived/loss-windows.ts";
import { isSignificant } from "../../result/derived/significance.ts";
import { burstIn, type Spell } from "../../result/derived/spells.ts";
import { factorText } from "../../result/number-text.ts";
import { scenarioList, scenarioValue, textMember } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  type FormattedNumber,
  msg,
  plainText,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { requestNoun } from "../first-screen/words.ts";
import { hasClosedClients } from "../run/closed-clients.ts";
import { perSecond } from "../run/count-text.ts";
import { LEAD_MS } from "../run/outage.ts";
import { endOfRound } from "../run/outlasted.ts";
import { type Moment, moment, requests, sinceFault, startOf } from "./moment.ts";

/** From this many attempts for each request on, retries are reported. */
const RETRIES_MIN = 1.5;
/** Reported retries are dated from this many attempts for each request on. */
const RETRIES_BEGIN = 1.1;
/** A surge is an increase by at least this factor within 10 s. */
const SURGE_MIN = 1.5;

/** Steps whose traffic began or surged just before a period with errors. */
export function surges(result: Result, periods: readonly Span[]): Moment[] {
  if (hasPackets(result)) return [];
  const all = periods.flatMap(({ fromMs }) => surgesBefore(result, fromMs + LEAD_MS));
  return groups(all, ({ atMs, text }) => `${atMs} ${plainText(text)}`).flatMap(([, same]) =>
    same.slice(0, 1),
  );
}

function surgesBefore(result: Result, lostMs: number): Moment[] {
  const all = stepsOf(result).flatMap((step) => {
    // Clients that wait for their answers send more again when a stall ends, which is no spike.
    const windows = hasClosedClients(result, step) ? [] : windowsOf(result, [step]);
    const w = windows.findIndex(({ offered, atMs }, i) => {
      const before = windows[i - 1]?.offered ?? offered;
      const isNear = atMs <= lostMs && atMs > lostMs - SURGE_MS;
      const isFirst = windows.slice(0, i).every((earlier) => earlier.offered === 0);
      // After a long time without requests, even a few are no chance.
      const more = isFirst ? i * offered : offered - before;
      const isMany = more >= REPORTED_MIN * result.scale.k && isSignificant(offered, before, result.scale.k);
      // Requests that follow others set in some time after the start.
      const isAtStart = i <= 1 || windows.slice(0, i - 1).every((earlier) => earlier.offered === 0);
      const hasOwnTraffic = ["background", "rounds", "measured"].some(
        (key) => scenarioList(result, "traffic", step, key).length > 0,
      );
      const isRampingUp = isFollowing(result, step) && (hasOwnTraffic ? i <= 1 && before > 0 : isAtStart);
      return !isRampingUp && isNear && isMany && offered >= SURGE_MIN * before;
    });
    const before = windows[w - 1];
    const now = windows[w];
    if (before === undefined || now === undefined) return [];
    const many = requestNoun(result, step);
    const hasBegun = windows.slice(0, w).some(({ offered }) => offered > 0);
    // A rare kind of requests has empty windows without ever being away.
    const isSurge =
      hasBegun && windows.slice(0, w).every(({ offered }) => SURGE_MIN * offered <= now.offered);
    const isNew = before.offered === 0 && !isSurge;
    const spike = scenarioList(result, "traffic", step, "rounds").find(
      ({ at }) => Number(at) >= before.atMs && Number(at) < now.toMs,
    );
    const name = textMember(spike ?? {}, "name");
    const { offered } = result.series.steps[step];
    const burst = burstIn(offered, now.span, result.scale.k);
    const start = name === "" ? startOf(result, "stepWindowMs", burst[0]) : constant(Number(spike?.at));
    const unnamed = isNew
      ? msg`${many} ${hasBegun ? "begin to arrive again" : "begin to arrive"}`
      : msg`${many} rise from ${rateIn(result, step, before.span)} to ${rateIn(result, step, burst)} a second`;
    const text =
      name === "" ? unnamed : msg`the spike ${name === "rush" ? [] : msg`“${{ name }}” `}of ${many} begins`;
    const until = endOfSurge(result, step, [before.atMs, now.toMs]);
    return [{ step, surge: { ...moment(result, start, "rush", text), until } }];
  });
  // Requests that follow others only repeat their surge.
  const own = all.filter(({ step }) => !isFollowing(result, step));
  return (own.length > 0 ? own : all).map(({ surge }) => surge);
}

function rateIn(result: Result, step: Step, span: Spell): FormattedNumber {
  const seconds = ((span[1] - span[0]) * result.series.stepWindowMs) / 1000;
  return perSecond(dividedBy(sumAt(result, "series", "steps", step, "offered", span), constant(seconds)));
}

/** The end of the rounds and bursts of a step that begin within a time; undefined if none does. */
function endOfSurge(
  result: Result,
  step: string,
  [fromMs, toMs]: readonly [number, number],
): SourcedNumber | undefined {
  const beginsThen = (ms: unknown) =>
    Number(ms) >= fromMs && Number(ms) < toMs && Number(ms) > result.clock.fromMs;
  const ends = [
    ...scenarioList(result, "traffic", step, "rounds").flatMap(({ at }, place) =>
      beginsThen(at) ? endOfRound(result, step, place) : [],
    ),
    ...scenarioList(result, "traffic", step, "background").flatMap(({ from, to }, place, all) =>
      // A rate that another one follows at once may be a step upwards.
      beginsThen(from) &&
      !all.some((next) => next.from === to && Number(next.rate) >= Number(all[place]?.rate))
        ? sumAt(result, "scenario", "resolved", "traffic", step, "background", place, "to")
        : [],
    ),
  ];
  return greatest(ends, ({ value }) => value);
}

const isFollowing = (result: Result, step: string): boolean =>
  stepsOf(result).some((other) =>
    scenarioList(result, "requests", other, "then").some(({ request }) => request === step),
  );

/** A surge explains losses within this time. */
const SURGE_MS = 60_000;

export function retries(result: Result, windows: readonly Window[]): Moment[] {
  const ratio = ({ offered, attempts }: Window) => attempts / offered;
  const busy = busyWindows(windows);
  const first = busy.find((window) => ratio(window) >= RETRIES_MIN);
  if (first === undefined) return [];
  const most = greatest(busy, ratio) ?? first;
  const highest = dividedBy(requests(result, most.span, "attempts"), requests(result, most.span, "offered"));
  // After long pauses, requests are sent again when few new ones begin.
  const mean = dividedBy(sumAt(result, "totals", "*", "attempts"), sumAt(result, "totals", "*", "offered"));
  const load = mean.value > highest.value ? mean : highest;
  const allowed = [["client"], ...stepsOf(result).map((step) => ["requests", step])].map((path) =>
    Number(scenarioValue(result, ...path, "retries") ?? 0),
  );
  const triesMax = 1 + Math.max(...allowed);
  // When few requests begin, the attempts of earlier ones exceed what each request may make, which would read as a fault.
  const many =
    !hasPackets(result) && triesMax > 1 && load.value > triesMax
      ? msg`each request makes up to ${withText(constant(triesMax), String)} attempts`
      : msg`up to ${withText(load, (value) => factorText(value, 2))} attempts per new request`;
  // Retries may build up for minutes before they are many.
  const calm = busy.findLastIndex((window) => window.atMs < first.atMs && ratio(window) < RETRIES_BEGIN);
  const at = sinceFault(
    result,
    startOf(result, "stepWindowMs", (busy[calm + 1] ?? first).span[0]),
    LOSS_WINDOW_MS,
  );
  return [moment(result, at, "retries", ["clients retry"], many)];
}

/** The service whose retries put most load on another service, and may keep it down. */
export function callsAgain(result: Result): Moment[] {
  const { parts, partWindowMs } = result.series;
  const [most] = Object.entries(parts.calls ?? {})
    .flatMap(([call, { tries = [], callsRps = [] }]) => {
      const [from = "", to = ""] = callEnds(call);
      const retries = scenarioValue(result, "services", from, "calls", to, "retries");
      // When few calls begin, the attempts of earlier ones exceed what each call may make.
      const most = typeof retries === "number" ? retries + 1 : Number.POSITIVE_INFINITY;
      const often = tries.flatMap((value, window) => {
        const calls = ((callsRps[window] ?? 0) * partWindowMs) / 1000;
        const isOften =
          (value ?? 0) >= RETRIES_MIN && (value ?? 0) <= most && calls >= REPORTED_MIN * result.scale.k;
        return isOften ? [{ call, window, tries: value ?? 0, asked: calls * (value ?? 0) }] : [];
      });
      const [worst] = often.toSorted((a, b) => b.tries - a.tries);
      return worst === undefined ? [] : [{ ...worst, first: often[0]?.window ?? worst.window }];
    })
    .sort((a, b) => b.asked - a.asked);
  if (most === undefined) return [];
  const [from = "", to = ""] = callEnds(most.call);
  const tries = sumAt(result, "series", "parts", "calls", most.call, "tries", most.window);
  const many = msg`up to ${withText(tries, (value) => factorText(value, 2))} attempts per call on average`;
  const text = msg`${{ name: from }} retries calls to ${{ name: to }}`;
  const at = sinceFault(result, startOf(result, "partWindowMs", most.first), partWindowMs);
  return [moment(result, at, "retries", text, many)];
}
