/** The entries of a run's timeline ("moments") that are about surges of traffic. */
import { greatest, pairs } from "d3-array";
import { REPORTED_MIN, type Window, windowsOf } from "../../result/derived/loss-windows.ts";
import { isSignificant } from "../../result/derived/significance.ts";
import { burstIn, type Spell } from "../../result/derived/spells.ts";
import { scenarioList, textMember } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  type FormattedNumber,
  msg,
  plainText,
  type Sentence,
  type SourcedNumber,
  sumAt,
} from "../../result/text/message.ts";
import { requestNoun } from "../first-screen/words.ts";
import { hasClosedClients } from "../run/closed-clients.ts";
import { perSecond } from "../run/count-text.ts";
import { LEAD_MS } from "../run/outage.ts";
import { endOfRound } from "../run/outlasted.ts";
import { type Moment, moment, startOf } from "./moment.ts";

/** A surge is an increase by at least this factor within 10 s. */
const SURGE_MIN = 1.5;
/** A surge explains errors within this time. */
const SURGE_MS = 60_000;

/** A sudden rise in the traffic of one request type (`step`), from one window of 10 s to the next. */
interface Surge {
  readonly step: Step;
  readonly before: Window;
  readonly after: Window;
  /** All windows before `after`. */
  readonly history: readonly Window[];
}

/** Timeline entries for request types whose traffic began or surged just before errors or a degradation began. */
export function surges(result: Result, startsMs: readonly number[]): Moment[] {
  if (hasPackets(result)) return [];
  const moments = startsMs
    .flatMap((fromMs) => surgesBefore(result, fromMs + LEAD_MS))
    .map((surge) => surgeMoment(result, surge));
  // Several periods may follow the same surge.
  const distinct = new Map<string, Moment>();
  for (const entry of moments) distinct.getOrInsert(`${entry.atMs} ${plainText(entry.text)}`, entry);
  return [...distinct.values()];
}

function surgesBefore(result: Result, errorsMs: number): Surge[] {
  const allSurges = stepsOf(result)
    // Clients that wait for their responses send more again when a stall ends, which is no spike.
    .filter((step) => !hasClosedClients(result, step))
    .map((step) => firstSurgeBefore(result, step, errorsMs))
    .filter((surge) => surge !== undefined);
  // Requests that follow others only repeat their surge.
  const leadingSurges = allSurges.filter(({ step }) => !followsOtherRequests(result, step));
  return leadingSurges.length > 0 ? leadingSurges : allSurges;
}

function firstSurgeBefore(result: Result, step: Step, errorsMs: number): Surge | undefined {
  const windows = windowsOf(result, [step]);
  for (const [index, [before, after]] of pairs(windows).entries()) {
    if (after.atMs > errorsMs || after.atMs <= errorsMs - SURGE_MS) continue;
    const surge = { step, before, after, history: windows.slice(0, index + 1) };
    if (isClearRise(surge, result.scale.k) && !isRampingUp(result, surge)) return surge;
  }
  return undefined;
}

const hasTraffic = (windows: readonly Window[]): boolean => windows.some(({ offered }) => offered > 0);

/** @param scale the number of real requests that one simulated request stands for */
function isClearRise({ before, after, history }: Surge, scale: number): boolean {
  if (after.offered < SURGE_MIN * before.offered) return false;
  // A first request is more telling the longer none came: 5 requests after 6 empty windows count as an increase of 30.
  const increase = hasTraffic(history) ? after.offered - before.offered : history.length * after.offered;
  return increase >= REPORTED_MIN * scale && isSignificant(after.offered, before.offered, scale);
}

/** Requests that follow others set in some time after the start of the run. That rise is no surge. */
function isRampingUp(result: Result, { step, before, history }: Surge): boolean {
  if (!followsOtherRequests(result, step)) return false;
  const hasDirectTraffic = ["background", "rounds", "measured"].some(
    (key) => scenarioList(result, "traffic", step, key).length > 0,
  );
  if (hasDirectTraffic) return history.length === 1 && before.offered > 0;
  return !hasTraffic(history.slice(0, -1));
}

const followsOtherRequests = (result: Result, step: Step): boolean =>
  stepsOf(result).some((other) =>
    scenarioList(result, "requests", other, "then").some(({ request }) => request === step),
  );

/** A surge takes the name and the exact start of a spike (`rounds`) that the scenario has at that time. */
function surgeMoment(result: Result, surge: Surge): Moment {
  const { step, before, after } = surge;
  const until = endOfSurge(result, surge);
  const spike = scenarioList(result, "traffic", step, "rounds").find(
    ({ at }) => Number(at) >= before.atMs && Number(at) < after.toMs,
  );
  if (spike !== undefined && textMember(spike, "name") !== "") {
    const text = spikeText(result, step, textMember(spike, "name"));
    return { ...moment(result, constant(Number(spike.at)), "rush", text), until };
  }
  const burst = burstIn(result.series.steps[step].offered, after.span, result.scale.k);
  const start = startOf(result, "stepWindowMs", burst[0]);
  return { ...moment(result, start, "rush", riseText(result, surge, burst)), until };
}

function spikeText(result: Result, step: Step, name: string): Sentence {
  // The name "rush" would only repeat the word "spike".
  const quotedName = name === "rush" ? [] : msg`“${{ name }}” `;
  return msg`the spike ${quotedName}of ${requestNoun(result, step)} begins`;
}

function riseText(result: Result, { step, before, after, history }: Surge, burst: Spell): Sentence {
  const noun = requestNoun(result, step);
  if (!hasTraffic(history)) return msg`${noun} ${"begin to arrive"}`;
  // A rare request type has empty windows without having stopped, so a new peak counts as a rise.
  const isNewPeak = history.every(({ offered }) => SURGE_MIN * offered <= after.offered);
  if (before.offered === 0 && !isNewPeak) return msg`${noun} ${"begin to arrive again"}`;
  return msg`${noun} rise from ${rateIn(result, step, before.span)} to ${rateIn(result, step, burst)} a second`;
}

function rateIn(result: Result, step: Step, span: Spell): FormattedNumber {
  const [from, to] = span;
  const seconds = ((to - from) * result.series.stepWindowMs) / 1000;
  const offered = sumAt(result, "series", "steps", step, "offered", span);
  return perSecond(dividedBy(offered, constant(seconds)));
}

/** The last end of the spikes and steady rates that the scenario starts during a surge; undefined if it starts none. */
function endOfSurge(result: Result, { step, before, after }: Surge): SourcedNumber | undefined {
  const isInSurge = (ms: number) => ms >= before.atMs && ms < after.toMs && ms > result.clock.fromMs;
  const ends: SourcedNumber[] = [];
  for (const [index, spike] of scenarioList(result, "traffic", step, "rounds").entries()) {
    if (isInSurge(Number(spike.at))) ends.push(endOfRound(result, step, index));
  }
  const rates = scenarioList(result, "traffic", step, "background");
  for (const [index, { from, to, rate }] of rates.entries()) {
    // The load does not end where another rate takes over that is at least as high.
    const isContinued = rates.some((next) => next.from === to && Number(next.rate) >= Number(rate));
    if (!isInSurge(Number(from)) || isContinued) continue;
    ends.push(sumAt(result, "scenario", "resolved", "traffic", step, "background", index, "to"));
  }
  return greatest(ends, ({ value }) => value);
}
