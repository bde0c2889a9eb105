import { range, sum } from "d3-array";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { continues, type ErrorPeriod } from "../../result/derived/outages.ts";
import { type Spell, spellsWhere, sumIn, trimmed } from "../../result/derived/spells.ts";
import type { Result, Step } from "../../result/result.ts";
import { mergedSpans } from "../../result/span.ts";
import { stepsOf } from "../../result/steps.ts";
import { msg, withTimeText } from "../../result/text/message.ts";
import { percent } from "../form/cells.ts";
import { kinds } from "../run/count-text.ts";
import { LEAD_MS } from "../run/outage.ts";
import { failingCall, mostLostAt } from "./lost-at.ts";
import { type Moment, moment, timesOf } from "./moment.ts";

/** The start of each period with errors, unless another moment marks that time. A change of the error rate is a moment even then. */
export function errorStarts(
  result: Result,
  periods: readonly ErrorPeriod[],
  others: readonly Moment[],
): Moment[] {
  return periods.flatMap((period) => {
    const { fromMs, toMs, spell, steps, share, isOpenEnded } = period;
    // A request may begin some seconds before the fault or the overload that it meets.
    const marksStart = ({ atMs, role }: Moment) =>
      role !== "saved" &&
      atMs >= fromMs - LOSS_WINDOW_MS &&
      atMs <= fromMs + (role === "hand" ? 0 : LOSS_WINDOW_MS);
    const isChange = periods.some((earlier) => continues(period, earlier));
    if (!isChange && others.some(marksStart)) return [];
    const { at, until } = timesOf(result, spell);
    const end = isOpenEnded ? "the end of the run" : withTimeText(result, until);
    const text = msg`${percent(share)} of ${kinds(result, steps)} are errors until ${end}`;
    // Only the whole run has reasons for its errors.
    const reason = periods.length === 1 ? mostLostAt(result)?.text : undefined;
    const isFirstEvent = others.every(({ atMs }) => atMs > fromMs) && period === periods[0];
    const where = isFirstEvent ? (failingCall(result, { atMs: fromMs, toMs }) ?? reason) : [];
    const isDetail = !isFirstEvent && share.value < LOSS_SHARES.some;
    // A few errors at a low rate may have unrelated causes.
    if (isDetail && period.errors < REPORTED_MIN * result.scale.k) return [];
    return { ...moment(result, at, "losses", text, where), isDetail };
  });
}

/** Requests stall while there are fewer responses than this for each new request. */
const STALLED_RATIO = 0.1;

/** The first time of each outage in which hardly any request got a response. The error rate hides it if clients wait until it is over. */
export function stalls(result: Result, outages: readonly ErrorPeriod[]): Moment[] {
  const steps = stepsOf(result).filter((step) => outages.some((outage) => outage.steps.includes(step)));
  const all = stalledSpells(result, steps).map((spell) => timesOf(result, spell));
  const firsts = mergedSpans(outages).flatMap(
    ({ fromMs, toMs }) => all.find(({ at, until }) => at.value < toMs && fromMs < until.value) ?? [],
  );
  return [...new Set(firsts)].map(({ at, until }) => {
    const text = msg`almost no ${kinds(result, steps)} get a response until ${withTimeText(result, until)}`;
    // The line of an outage says enough, unless the stall outlasts it.
    const isDetail = outages.some(({ fromMs, toMs }) => fromMs < until.value && until.value < toMs + LEAD_MS);
    return { ...moment(result, at, "standstill", text), isDetail };
  });
}

function stalledSpells({ series, scale }: Result, steps: readonly Step[]): Spell[] {
  const all = steps.map((step) => series.steps[step]);
  const windows = range(all[0]?.offered.length ?? 0);
  const offered = windows.map((w) => sum(all, (one) => one.offered[w]));
  const responses = windows.map((w) => sum(all, ({ full, degraded }) => sum([full[w], degraded[w]])));
  const isStalled = offered.map((count, w) => (responses[w] ?? 0) <= STALLED_RATIO * count);
  return spellsWhere(isStalled)
    .filter((spell) => sumIn(offered, spell) >= REPORTED_MIN * scale.k)
    .map((spell) => trimmed(offered, spell))
    .filter(([from, to]) => (to - from) * series.stepWindowMs >= LOSS_WINDOW_MS);
}
