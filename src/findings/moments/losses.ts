import { range, sum } from "d3-array";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { continues, type ErrorPeriod } from "../../result/derived/outages.ts";
import { type Spell, spellsWhere, sumIn, trimmed } from "../../result/derived/spells.ts";
import type { Result, Step } from "../../result/result.ts";
import { mergedSpans } from "../../result/span.ts";
import { stepsOf } from "../../result/steps.ts";
import { msg, type Sentence, withTimeText } from "../../result/text/message.ts";
import { percent } from "../form/cells.ts";
import { kinds } from "../run/count-text.ts";
import { LEAD_MS } from "../run/outage.ts";
import { failingCall, mostLostAt } from "./lost-at.ts";
import { type Moment, moment, timesOf } from "./moment.ts";

/**
 * A timeline entry for the start of each period with errors, unless another entry marks that time. A change of the error rate gets an entry
 * even then.
 */
export function errorStarts(
  result: Result,
  periods: readonly ErrorPeriod[],
  otherMoments: readonly Moment[],
): Moment[] {
  const moments: Moment[] = [];
  for (const period of periods) {
    const isRateChange = periods.some((earlier) => continues(period, earlier));
    if (!isRateChange && otherMoments.some((other) => marksStart(other, period))) continue;
    const opensTimeline = period === periods[0] && otherMoments.every(({ atMs }) => atMs > period.fromMs);
    const isDetail = !opensTimeline && period.share.value < LOSS_SHARES.some;
    // A few errors at a low rate may have unrelated causes.
    if (isDetail && period.errors < REPORTED_MIN * result.scale.k) continue;
    const { at, until } = timesOf(result, period.spell);
    const end = period.isOpenEnded ? "the end of the run" : withTimeText(result, until);
    const text = msg`${percent(period.share)} of ${kinds(result, period.steps)} are errors until ${end}`;
    const origin = opensTimeline ? originText(result, period, periods.length === 1) : [];
    moments.push({ ...moment(result, at, "losses", text, origin), isDetail });
  }
  return moments;
}

/** Whether an entry is close enough to the start of a period to stand for it. A protection (`saved`) never does. */
function marksStart({ atMs, role }: Moment, { fromMs }: ErrorPeriod): boolean {
  if (role === "saved") return false;
  // A request may begin some seconds before the fault or overload that it meets. But a later intervention (`hand`) is a reaction.
  const laterMaxMs = role === "hand" ? 0 : LOSS_WINDOW_MS;
  return atMs >= fromMs - LOSS_WINDOW_MS && atMs <= fromMs + laterMaxMs;
}

/** Where the errors of a period arose; empty if that is unknown. */
function originText(result: Result, { fromMs, toMs }: ErrorPeriod, isOnlyPeriod: boolean): Sentence {
  // The reasons for errors are counted only for the whole run, so they describe a period only if it is the only one.
  const reason = isOnlyPeriod ? mostLostAt(result)?.text : undefined;
  return failingCall(result, { atMs: fromMs, toMs }) ?? reason ?? [];
}

/** Requests stall while there are fewer responses than this for each new request. */
const STALLED_RATIO = 0.1;

/** The first time of each outage in which hardly any request got a response. The error rate hides it if clients wait until it is over. */
export function stalls(result: Result, outages: readonly ErrorPeriod[]): Moment[] {
  const steps = stepsOf(result).filter((step) => outages.some((outage) => outage.steps.includes(step)));
  const allStalls = stalledSpells(result, steps).map((spell) => timesOf(result, spell));
  const firstStalls = mergedSpans(outages)
    .map(({ fromMs, toMs }) => allStalls.find(({ at, until }) => at.value < toMs && fromMs < until.value))
    .filter((stall) => stall !== undefined);
  return [...new Set(firstStalls)].map(({ at, until }) => {
    const text = msg`almost no ${kinds(result, steps)} get a response until ${withTimeText(result, until)}`;
    // The line of an outage says enough, unless the stall outlasts it.
    const isDetail = outages.some(({ fromMs, toMs }) => fromMs < until.value && until.value < toMs + LEAD_MS);
    return { ...moment(result, at, "standstill", text), isDetail };
  });
}

function stalledSpells({ series, scale }: Result, steps: readonly Step[]): Spell[] {
  const byType = steps.map((step) => series.steps[step]);
  const windows = range(byType[0]?.offered.length ?? 0);
  const offered = windows.map((window) => sum(byType, (counts) => counts.offered[window]));
  const responses = windows.map((window) =>
    sum(byType, ({ full, degraded }) => sum([full[window], degraded[window]])),
  );
  const isStalled = offered.map((count, window) => (responses[window] ?? 0) <= STALLED_RATIO * count);
  return spellsWhere(isStalled)
    .filter((spell) => sumIn(offered, spell) >= REPORTED_MIN * scale.k)
    .map((spell) => trimmed(offered, spell))
    .filter(([from, to]) => (to - from) * series.stepWindowMs >= LOSS_WINDOW_MS);
}
