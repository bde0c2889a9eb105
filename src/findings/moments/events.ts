/** Turns the raw events of a run (`result.timeline`) into the few entries ("moments") that its summary shows. */
import { greatest, groups } from "d3-array";
import { callEnds, isCallId } from "../../result/component-id.ts";
import { hasLateCredits, lateCredits } from "../../result/derived/late-messages.ts";
import { takesCampuses } from "../../result/fault-traits.ts";
import { durationText } from "../../result/number-text.ts";
import { pairText } from "../../result/parts/kinds.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { mergedSpans } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  minus,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
  withTimeText,
} from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";
import { countIn } from "../form/cells.ts";
import { isDuring } from "../form/reactions.ts";
import { count, lateWords } from "../run/count-text.ts";
import { eventAt, type Moment, moment } from "./moment.ts";

export type Event = Result["timeline"][number];

/** An event with its time as a number that cites its source. */
export type TimedEvent = Event & { readonly at: SourcedNumber };

const timedEvent = (result: Result, event: Event, index: number): TimedEvent => ({
  ...event,
  at: eventAt(result, index),
});

/** The first event of each group, among the events of some kinds. */
export function firstEvents(
  result: Result,
  kinds: readonly string[],
  groupOf: (event: Event) => string,
  isWanted = (_event: Event) => true,
): TimedEvent[] {
  const firstByGroup = new Map<string, TimedEvent>();
  for (const [index, event] of result.timeline.entries()) {
    if (!kinds.includes(event.kind) || !isWanted(event)) continue;
    const timed = timedEvent(result, event, index);
    firstByGroup.getOrInsert(groupOf(timed), timed);
  }
  return [...firstByGroup.values()];
}

export function operatorActions(result: Result): Moment[] {
  const moments: Moment[] = [];
  for (const [index, { kind, untilMs = null, part, text }] of result.timeline.entries()) {
    if (kind !== "action") continue;
    const at = eventAt(result, index);
    let sentence = msg`${{ name: part }}: ${{ name: text }}`;
    if (untilMs !== null && untilMs <= result.clock.endedMs) {
      const duration = minus(sumAt(result, "timeline", index, "untilMs"), at);
      sentence = msg`${sentence} for ${withText(duration, durationText)}`;
    }
    moments.push(moment(result, at, "operator", sentence));
  }
  return moments;
}

/**
 * For each service or queue, the first scaling event of each kind: servers or consumers start, stop or have to wait, or a rule misses an overload. Each kind is
 * listed again when it first occurs after the errors have begun.
 */
export function scalings(result: Result, [firstOutage]: readonly Span[]): Moment[] {
  const groupOf = ({ atMs, kind, part, consumers = 0, servers = consumers }: Event) => {
    const isAfterErrors = firstOutage !== undefined && atMs >= firstOutage.fromMs;
    return `${kind} ${part} ${Math.sign(servers)} ${isAfterErrors}`;
  };
  const decisions = firstEvents(result, ["scale", "scaleMissed", "scaleConsumers"], groupOf);
  const waits = firstEvents(result, ["unstarted"], groupOf, ({ servers = 0 }) => servers > 0);
  // At equal times, the autoscaler asks for servers before they have to wait.
  return [...decisions, ...waits].map(({ at, part, text }) =>
    moment(result, at, "scaling", msg`${{ name: part }} ${{ name: text }}`),
  );
}

/** The first pause of each queue's consumers. */
export const rebalances = (result: Result): Moment[] =>
  firstEvents(result, ["rebalance"], ({ part }) => part).map(({ at, part, text }) =>
    moment(result, at, "rebalance", msg`${{ name: part }} ${{ name: text }}`),
  );

/** When the first server of a service failed its health checks without a fault of its own: checks may need another component, or a free thread. */
export function failedChecks(result: Result): Moment[] {
  const isHealthyService = ({ part, atMs }: Event) => {
    const activeFaults = (result.incidents ?? []).filter((fault) => isDuring(fault, atMs));
    const hasFault = activeFaults.some(
      (fault) => takesCampuses(fault.kind) || callEnds(fault.part).at(-1) === part,
    );
    return scenarioValue(result, "services", part) !== undefined && !hasFault;
  };
  return firstEvents(result, ["mask"], ({ part }) => part, isHealthyService).map(({ at, part }) => {
    const restart = scenarioValue(result, "services", part, "health", "restart") ? " and are restarted" : "";
    const text = msg`servers of ${{ name: partLabel(result, part) }} begin to fail their health checks${restart}`;
    return moment(result, at, "health", text, [], part);
  });
}

/** The events that are not shown as a plain overload. */
const SHOWN_AS: Readonly<Record<string, Moment["event"]>> = { switch: "route", breaker: "breaker" };

/** Overloads, route switches, circuit breakers and caps, each kind once. */
export const overloads = (result: Result, kinds = ["overload", "switch", "breaker", "cap"]): Moment[] =>
  firstEvents(result, kinds, ({ kind }) => kind).flatMap(({ at, kind, part, text }) => {
    const openings = isCallId(part) ? breakerOpenings(result, part) : [];
    if (openings.length > 0) return openings;
    return [
      moment(result, at, SHOWN_AS[kind] ?? "overload", msg`${{ name: part }}: ${{ name: text }}`, [], part),
    ];
  });

/** The first and the last time that the circuit breaker of a call opened. Each may begin an outage of its own. */
function breakerOpenings(result: Result, call: string): Moment[] {
  const openings = result.timeline
    .map((event, index) => timedEvent(result, event, index))
    .filter(({ part, openedBy }) => part === call && openedBy !== undefined);
  const firstAndLast = openings.filter((_, index) => index === 0 || index === openings.length - 1);
  const again = openings.length === 2 ? " again" : " for the last time";
  return firstAndLast.map(({ at, openedBy = "" }, index) => {
    const text = msg`the circuit breaker ${{ name: pairText(call) }} opens${index === 0 ? "" : again}`;
    return moment(result, at, "breaker", text, [{ name: openedBy }], call);
  });
}

/** "“avatars” turned off", and for a rule that flaps "“avatars” turned off 5 times". */
export const rungOffText = (feature: string, times: number): Sentence =>
  msg`“${{ name: feature }}” turned off${times > 1 ? msg` ${count(constant(times))} times` : []}`;

/** Each feature that a degradation rule (`rung`) turned off, from its first time to its last. */
export function degradations(result: Result): Moment[] {
  const offPeriods = result.timeline
    .map((event, index) => ({ ...event, index }))
    // A rule that is "up" has turned its feature off.
    .filter(({ state }) => state === "up")
    .map(({ rung = "", index, part, atMs, untilMs }) => ({
      feature: rung,
      index,
      part,
      fromMs: atMs,
      toMs: untilMs ?? Number.POSITIVE_INFINITY,
    }));
  return groups(offPeriods, ({ feature }) => feature).map(([feature, periods]) => {
    const first = periods[0] as (typeof periods)[number];
    const last = greatest(periods, ({ toMs }) => toMs) ?? first;
    const until = Number.isFinite(last.toMs)
      ? withTimeText(result, sumAt(result, "timeline", last.index, "untilMs"))
      : "the end of the run";
    const text = msg`feature ${rungOffText(feature, mergedSpans(periods).length)} until ${until}`;
    const rule = (result.ladder ?? []).findIndex(({ rung }) => rung === feature);
    const detail =
      rule < 0 ? [] : msg`${countIn(result, sumAt(result, "ladder", rule, "requests"))} requests affected`;
    return moment(result, eventAt(result, first.index), "degradation", text, detail, first.part);
  });
}

export const newWorkText = (result: Result): string =>
  `new ${hasPackets(result) ? "packets go" : "data goes"} only to unmasked sets of the same region`;

/** One entry for all sets that were masked without a fault. */
export function masks(result: Result): Moment[] {
  const { series, incidents = [] } = result;
  const faultySets = new Set(incidents.flatMap((incident) => incident.hit.sets));
  const isHealthySet = ({ part }: Event) => !faultySets.has(part) && part in (series.parts.sets ?? {});
  const masked = firstEvents(result, ["mask"], ({ part }) => part, isHealthySet);
  if (masked[0] === undefined) return [];
  const { at, part: set } = masked[0];
  const text =
    masked.length === 1
      ? msg`${{ name: set }} is masked`
      : msg`${count(constant(masked.length))} sets are masked, ${{ name: set }} first`;
  return [moment(result, at, "masking", text, [newWorkText(result)], set)];
}

/** When payments (credits to wallets) began to be late, unless the entry of a fault covers that. */
export function latePayments(result: Result): Moment[] {
  const isDueToFault = (result.incidents ?? []).some(({ touched }) => (touched.creditsLate ?? 0) > 0);
  if (!hasLateCredits(result) || isDueToFault) return [];
  const index = result.timeline.findIndex(({ kind }) => kind === "moneyWrong");
  // Payments that were late before the start of the run have no event.
  const at = index < 0 ? sumAt(result, "clock", "fromMs") : eventAt(result, index);
  const text = index < 0 ? msg`payments are late from the start of the run` : msg`payments begin to lag`;
  const detail = msg`${countIn(result, lateCredits(result))} payments ${lateWords(result)}`;
  return [moment(result, at, "queueLag", text, detail, "wallet")];
}
