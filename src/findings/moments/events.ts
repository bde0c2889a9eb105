import { greatest, groups } from "d3-array";
import { callEnds, isCallId } from "../../result/component-id.ts";
import { withFacts } from "../../result/derived/event-facts.ts";
import { hasLateCredits, lateCredits } from "../../result/derived/late-messages.ts";
import { takesCampuses } from "../../result/fault-traits.ts";
import { hitOf } from "../../result/json/older-incidents.ts";
import { durationText } from "../../result/number-text.ts";
import { connectionRefusers } from "../../result/parts/bottlenecks.ts";
import { pairText } from "../../result/parts/kinds.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { mergedSpans } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  joined,
  minus,
  msg,
  type Sentence,
  sumAt,
  withText,
  withTimeText,
} from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";
import { countIn } from "../form/cells.ts";
import { isDuring } from "../form/reactions.ts";
import { keepsConnections } from "../run/connections-text.ts";
import { count, lateWords } from "../run/count-text.ts";
import { eventAt, type Moment, moment } from "./moment.ts";

type Event = Result["timeline"][number];

/** The first event of each group among the events of some kinds, with its time. */
function firstEvents(
  result: Result,
  kinds: readonly string[],
  groupOf: (event: Event) => string,
  isTold = (_event: Event) => true,
) {
  const all = result.timeline.flatMap((event, i) =>
    kinds.includes(event.kind) && isTold(event) ? [{ ...withFacts(event), at: eventAt(result, i) }] : [],
  );
  return groups(all, groupOf).flatMap(([, some]) => some.slice(0, 1));
}

/** Operators' actions. */
export function byHand(result: Result): Moment[] {
  return result.timeline.flatMap(({ kind, untilMs = null, part, text }, i) => {
    if (kind !== "action") return [];
    const at = eventAt(result, i);
    const lasts =
      untilMs === null || untilMs > result.clock.endedMs
        ? []
        : msg` for ${withText(minus(sumAt(result, "timeline", i, "untilMs"), at), durationText)}`;
    return [moment(result, at, "operator", msg`${{ name: part }}: ${{ name: text }}${lasts}`)];
  });
}

/** Scaling events: the first start and stop of each service's servers, the first ones after requests were lost, the first servers that had to wait, and an overload that a rule missed. */
export function scaled(result: Result, [firstOutage]: readonly Span[]): Moment[] {
  const groupOf = ({ atMs, kind, part, servers = 0 }: Event) =>
    `${kind} ${part} ${Math.sign(servers)} ${firstOutage !== undefined && atMs >= firstOutage.fromMs}`;
  const isTold = ({ kind, servers = 0 }: Event) => kind !== "unstarted" || servers > 0;
  // The autoscaler asks for servers before they have to wait.
  const events = [["scale", "scaleMissed"], ["unstarted"]].flatMap((kinds) =>
    firstEvents(result, kinds, groupOf, isTold),
  );
  return events.map(({ at, part, text }) =>
    moment(result, at, "scaling", msg`${{ name: part }} ${{ name: text }}`),
  );
}

/** When the first server of a service failed its health checks without a fault of its own: checks may need another part, or a free thread. */
export function failedChecks(result: Result): Moment[] {
  const isWithoutFault = ({ part, atMs }: Event) =>
    scenarioValue(result, "services", part) !== undefined &&
    !result.incidents?.some(
      (fault) => (takesCampuses(fault.kind) || callEnds(fault.part).at(-1) === part) && isDuring(fault, atMs),
    );
  return firstEvents(result, ["mask"], ({ part }) => part, isWithoutFault).map(({ at, part }) => {
    const restart = scenarioValue(result, "services", part, "health", "restart") ? " and are restarted" : "";
    const text = msg`servers of ${{ name: partLabel(result, part) }} begin to fail their health checks${restart}`;
    return moment(result, at, "health", text, [], part);
  });
}

/** Nobody notices a lack of connections up to this length [ms], as when an old server finishes its last requests. */
const NOTICED_MS = 1000;

/** When servers of a service first had no connection to another one, because that refused more. */
export function refusedConnections(result: Result): Moment[] {
  const isEnd = (event: Event) => event.kind === "connections" && withFacts(event).servers === 0;
  const isNoticed = (event: Event) =>
    !result.timeline.some(
      (end) =>
        isEnd(end) &&
        end.part === event.part &&
        end.atMs >= event.atMs &&
        end.atMs <= event.atMs + NOTICED_MS,
    );
  return firstEvents(result, ["connections"], ({ part }) => part, isNoticed).map(
    ({ at, part, text, servers }) => {
      // The timeline has an event whenever more servers lack connections.
      const since = result.timeline.filter(
        (event) => event.kind === "connections" && event.part === part && event.atMs >= at.value,
      );
      const end = since.findIndex(isEnd);
      const most = since
        .slice(0, end < 0 ? undefined : end)
        .map(withFacts)
        .at(-1)?.servers;
      const later =
        !most || most === servers ? [] : msg`later on as many as ${count(constant(most))} servers`;
      // Requests fail only once these servers have started, so the time would seem wrong.
      const areStarting =
        Number(scenarioValue(result, "services", part, "start", "takes")) >= NOTICED_MS &&
        result.timeline.some(
          (event) => event.kind === "scale" && event.part === part && event.atMs === at.value,
        );
      const which = areStarting ? ", counting those that are still starting" : "";
      const [to = ""] = connectionRefusers({ ...result, timeline: since });
      // Without new servers, a reader who adds up the pools would not see who has the other connections.
      const isScaled = result.timeline.some((event) => event.kind === "scale" && event.part === part);
      const why =
        keepsConnections(result, part, to) && !isScaled && result.services?.[to]?.timedOut
          ? ["calls that time out keep their connections"]
          : [];
      const detail = joined([later, why].filter(({ length }) => length > 0));
      return moment(
        result,
        at,
        "connections",
        msg`${{ name: part }} has ${{ name: text }}${which}`,
        detail,
        part,
      );
    },
  );
}

/**
 * Route switches, circuit breakers and similar events, each kind once.
 *
 * @param kinds by default all of them
 */
export const overloads = (result: Result, kinds = ["overload", "switch", "breaker", "cap"]): Moment[] =>
  firstEvents(result, kinds, ({ kind }) => kind).flatMap(({ at, kind, part, text }) => {
    const opened = isCallId(part) ? openings(result, part) : [];
    return opened.length > 0
      ? opened
      : moment(
          result,
          at,
          kind === "switch" ? "route" : kind === "breaker" ? kind : "overload",
          msg`${{ name: part }}: ${{ name: text }}`,
          [],
          part,
        );
  });

/** The first and the last time that a circuit breaker opened. Each may begin an outage of its own. */
function openings(result: Result, pair: string): Moment[] {
  const all = result.timeline.map(withFacts).flatMap(({ part, openedBy: why }, i) => {
    return part === pair && why !== undefined ? { at: eventAt(result, i), why } : [];
  });
  const again = all.length === 2 ? " again" : " for the last time";
  return all
    .filter((_, i) => i === 0 || i === all.length - 1)
    .map(({ at, why }, i) => {
      const text = msg`the circuit breaker ${{ name: pairText(pair) }} opens${i === 0 ? "" : again}`;
      return moment(result, at, "breaker", text, [{ name: why }], pair);
    });
}

/** "“avatars” turned off", and for a rule that flaps "“avatars” turned off 5 times". */
export const rungOffText = (rung: string, times: number): Sentence =>
  msg`“${{ name: rung }}” turned off${times > 1 ? msg` ${count(constant(times))} times` : []}`;

/** Each feature that a ladder switched off, from its first time to its last. */
export function givenUp(result: Result): Moment[] {
  const all = result.timeline.flatMap((event, place) => {
    const { rung = "", state, part, atMs, untilMs } = withFacts(event);
    return state === "up" ? { rung, place, part, atMs, untilMs: untilMs ?? Number.POSITIVE_INFINITY } : [];
  });
  return groups(all, ({ rung }) => rung).flatMap(([rung, taken]) => {
    const first = taken[0];
    const last = greatest(taken, ({ untilMs }) => untilMs);
    if (first === undefined || last === undefined) return [];
    const until = Number.isFinite(last.untilMs)
      ? withTimeText(result, sumAt(result, "timeline", last.place, "untilMs"))
      : "the end of the run";
    const { length } = mergedSpans(taken.map(({ atMs, untilMs }) => ({ fromMs: atMs, toMs: untilMs })));
    const text = msg`feature ${rungOffText(rung, length)} until ${until}`;
    const i = (result.ladder ?? []).findIndex((one) => one.rung === rung);
    const many =
      i < 0 ? [] : msg`${countIn(result, sumAt(result, "ladder", i, "requests"))} requests affected`;
    return moment(result, eventAt(result, first.place), "degradation", text, many, first.part);
  });
}

export const newWorkText = (result: Result): string =>
  `new ${hasPackets(result) ? "packets go" : "data goes"} only to unmasked sets of the same region`;

/** Masked sets without a fault. */
export function masks(result: Result): Moment[] {
  const { series, incidents = [] } = result;
  const struck = new Set(incidents.flatMap((incident) => hitOf(result, incident).sets));
  const isWithoutFault = ({ part }: Event) => !struck.has(part) && part in (series.parts.sets ?? {});
  const masked = firstEvents(result, ["mask"], ({ part }) => part, isWithoutFault);
  return masked.slice(0, 1).map(({ at, part }) => {
    const text =
      masked.length === 1
        ? msg`${{ name: part }} is masked`
        : msg`${count(constant(masked.length))} sets are masked, ${{ name: part }} first`;
    return moment(result, at, "masking", text, [newWorkText(result)], part);
  });
}

/** Late credits without a fault of their queue. */
export function money(result: Result): Moment[] {
  const wrong = result.timeline.findIndex(({ kind }) => kind === "moneyWrong");
  const isOwned = (result.incidents ?? []).some(({ touched }) => (touched.creditsLate ?? 0) > 0);
  if (!hasLateCredits(result) || isOwned) return [];
  // For credits that were late before `fromMs` there is no event.
  const at = wrong < 0 ? sumAt(result, "clock", "fromMs") : eventAt(result, wrong);
  const text = wrong < 0 ? msg`payments are late from the start of the run` : msg`payments begin to lag`;
  return [
    moment(
      result,
      at,
      "queueLag",
      text,
      msg`${countIn(result, lateCredits(result))} payments ${lateWords(result)}`,
      "wallet",
    ),
  ];
}
