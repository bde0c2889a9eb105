import { withFacts } from "../../result/event-facts.ts";
import { hasLateCredits } from "../../result/late-messages.ts";
import { REPORTED_MIN, REPORTED_SHARE_MIN, windowsOf } from "../../result/loss-windows.ts";
import { takesCampuses } from "../../result/lost-places.ts";
import {
  capitaliseSentence,
  constant,
  minus,
  msg,
  type Sentence,
  sumAt,
  withText,
  withTimeText,
} from "../../result/message.ts";
import { approximateCountText } from "../../result/people-text.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Incident, Result, Step } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import { timeText } from "./at-servers.ts";
import type { FaultGroup } from "./fault-groups.ts";
import { failuresOf, optionalCalls } from "./gone-without.ts";
import { partLabel, requestNoun } from "./words.ts";

/** What the system, or an operator, did against a fault or overload. */
export interface Reaction {
  readonly text: Sentence;
  readonly spans: readonly Span[];
  /** The fault that it answered, if the part tells: a detour around a line, a set that is avoided. */
  readonly fault?: FaultGroup | undefined;
}

/** Reactions while a step's requests were in trouble, by time. */
export function reactionsOf(result: Result, faults: readonly FaultGroup[], step: Step): Reaction[] {
  return [
    ...avoided(result, faults),
    ...leftOut(result),
    ...wentWithout(result, faults),
    ...stoppedCalls(result),
    ...turnedAway(result, step),
    ...failedOver(result, faults),
    ...scaled(result),
    ...byHand(result),
    ...paidLate(result, faults),
  ].sort((a, b) => (a.spans[0]?.fromMs ?? 0) - (b.spans[0]?.fromMs ?? 0));
}

const LINES = new Set(["cutLine", "flapLine", "degradeLine", "partitionRegions"]);

/** Detours around broken lines and sets. */
function avoided(result: Result, faults: readonly FaultGroup[]): Reaction[] {
  return faults.flatMap((fault) => {
    const place = fault.places.find((at) => typeof result.incidents?.[at]?.avoidedAfterMs === "number");
    const first = result.incidents?.[place ?? -1];
    if (place === undefined || first === undefined) return [];
    const after = sumAt(result, "incidents", place, "avoidedAfterMs");
    return [
      {
        text: msg`${detourText(result, first)}, after ${timeText(after)}`,
        spans: [{ fromMs: first.atMs + after.value, toMs: endOf(result, first) }],
        fault,
      },
    ];
  });
}

/** Only sets and lines have others that can take their work. */
function detourText(result: Result, { kind, part = "", maskedSets }: Incident): string {
  if (LINES.has(kind)) return "Rerouted";
  if (hasPackets(result)) return "Sent new packets elsewhere";
  return maskedSets || part.startsWith("set-")
    ? "Sent new work elsewhere"
    : "Health checks took servers out of use";
}

/** The fault that hit a part. */
const faultAt = ({ incidents }: Result, faults: readonly FaultGroup[], isHit: (part: string) => boolean) =>
  faults.find(({ places }) => places.some((place) => isHit(incidents?.[place]?.part ?? "")));

const endOf = ({ clock }: Result, { atMs, returnedAfterMs }: Incident): number =>
  returnedAfterMs === null ? clock.endedMs : atMs + returnedAfterMs;

/** Features given up under load, once for all parts. */
function leftOut(result: Result): Reaction[] {
  const { timeline, clock, ladder = [] } = result;
  const isByHand = timeline.some(({ kind, part }) => kind === "action" && part.startsWith("ladder"));
  return ladder.flatMap(({ rung, parts }) => {
    if (parts === 0) return [];
    const spans = timeline.flatMap((event) =>
      event.kind === "rung" && event.rung === rung && event.untilMs !== undefined
        ? [{ fromMs: event.atMs, toMs: event.untilMs ?? clock.endedMs }]
        : [],
    );
    if (spans.length === 0) return [];
    // An operator's action is listed separately.
    const text = msg`Left out ${{ name: rung }}${isByHand ? "" : " under load"}`;
    return [{ text, spans: mergedSpans(spans) }];
  });
}

/** Failed services whose callers answered without them. */
function wentWithout(result: Result, faults: readonly FaultGroup[]): Reaction[] {
  return optionalCalls(result).flatMap((call) => {
    const { caller, to } = call;
    const fault = faultAt(result, faults, (part) => part === to || part === `${caller} > ${to}`);
    const spans = failuresOf(result, call, fault?.atMs);
    if (spans.length === 0) return [];
    const text = msg`When a call to ${{ name: partLabel(result, to) }} failed, ${{ name: partLabel(result, caller) }} went on without it`;
    return [{ text, spans: mergedSpans(spans), fault }];
  });
}

/** Called services whose circuit breakers were open, while at least half of these breakers were. */
function stoppedCalls(result: Result): Reaction[] {
  const breakers = result.timeline.filter(({ kind }) => kind === "breaker").map(withFacts);
  const calledBy = (part: string) => (part.split(" > ").at(-1) ?? part).split("/")[0] as string;
  return [...new Set(breakers.map(({ part }) => calledBy(part)))].flatMap((called): Reaction[] => {
    const ownBreakers = breakers.filter(({ part }) => calledBy(part) === called);
    const many = new Set(ownBreakers.map(({ part }) => part)).size / 2;
    const stopped = new Set<string>();
    const spans = ownBreakers.flatMap(({ part, atMs, openedBy }, i): Span[] => {
      if (openedBy !== undefined) stopped.add(part);
      else stopped.delete(part);
      return stopped.size < many
        ? []
        : [{ fromMs: atMs, toMs: ownBreakers[i + 1]?.atMs ?? result.clock.endedMs }];
    });
    if (spans.length === 0) return [];
    const text = msg`A circuit breaker stopped calls to ${{ name: partLabel(result, called) }}`;
    return [{ text, spans: mergedSpans(spans) }];
  });
}

/** Requests that servers rejected to protect the others, without "come back later" replies, which hide a failure behind the server. */
function turnedAway(result: Result, step: Step): Reaction[] {
  const all = sumAt(result, "totals", step, "refused", "*");
  const isSome = (result.totals[step].refused.later ?? 0) > 0;
  const refused = isSome ? minus(all, sumAt(result, "totals", step, "refused", "later")) : all;
  if (refused.value / result.scale.k < REPORTED_MIN) return [];
  const { refused: counts } = result.series.steps[step];
  const spans = windowsOf(result, [step]).flatMap(({ atMs, toMs, span, answered, lost }) => {
    const away = counts.slice(...span).reduce((sum, count) => sum + count, 0);
    return away > REPORTED_SHARE_MIN * (answered + lost) ? [{ fromMs: atMs, toMs }] : [];
  });
  if (spans.length === 0) return [];
  // Parts reject more than these, but many of them are answered on another try.
  const text = msg`${withText(refused, approximateCountText)} ${requestNoun(result, step)} ended with a rejection`;
  return [{ text: capitaliseSentence(text), spans: mergedSpans(spans) }];
}

/** Scaling rules that removed servers during the trouble, at their first time for each service. */
function scaled(result: Result): Reaction[] {
  const stops = result.timeline
    .filter(({ kind }) => kind === "scale")
    .map(withFacts)
    .filter(({ servers = 0 }) => servers < 0);
  const first = stops.filter(({ part }, i) => stops.findIndex((other) => other.part === part) === i);
  return first.map(({ part, atMs, what }): Reaction => {
    const rule = msg`By autoscaling, ${{ name: partLabel(result, part) }} ${{ name: what }}${stops.filter((stop) => stop.part === part).length > 1 ? ", and stops servers again later" : ""}`;
    return { text: rule, spans: [{ fromMs: atMs, toMs: result.clock.endedMs }] };
  });
}

/** Replicas that took over from a failed leader. */
function failedOver(result: Result, faults: readonly FaultGroup[]): Reaction[] {
  const [first] = result.failovers ?? [];
  if (first === undefined) return [];
  const spans = [{ fromMs: first.atMs, toMs: first.atMs + first.servesAfterMs }];
  const fault = faultAt(result, faults, (part) => part.startsWith(first.set));
  return [{ text: capitaliseSentence(failoverText(result, 0)), spans, fault }];
}

/** How the failover at this index went. */
export function failoverText(result: Result, place: number): Sentence {
  const first = result.failovers?.[place];
  if (first === undefined) return [];
  const after = timeText(sumAt(result, "failovers", place, "servesAfterMs"));
  const isBack = (result.incidents ?? []).some(
    ({ part, atMs, untilMs }) =>
      part === first.from &&
      atMs <= first.atMs &&
      (untilMs ?? Number.POSITIVE_INFINITY) <= first.atMs + first.servesAfterMs,
  );
  const { fromMs, partWindowMs, parts } = result.series;
  const { commitsUtilisation: commits = [] } = parts.sets?.[first.set] ?? {};
  const windowAt = (ms: number) => Math.floor((ms - fromMs) / partWindowMs);
  const isStuck =
    (commits[windowAt(first.atMs) - 1] ?? 0) > 0 &&
    commits[windowAt(first.atMs + first.servesAfterMs) + 1] === 0;
  // The leader of a lost data centre may be replaced long before requests are sent elsewhere.
  const isOfCampus = result.incidents?.some(({ kind, atMs }) => takesCampuses(kind) && atMs === first.atMs);
  const elsewhereMs = Number(scenarioValue(result, "sets", "elsewhere"));
  const limitation =
    isOfCampus && !hasPackets(result) && Number.isFinite(elsewhereMs) && elsewhereMs > 2 * first.servesAfterMs
      ? msg`, but got requests only after ${timeText(constant(elsewhereMs))}`
      : [isStuck ? ", but committed no writes at first" : ""];
  return isBack
    ? msg`no replica took over until the failed one was back, after ${after}`
    : msg`a replica took over, after ${after}${limitation}`;
}

function byHand({ timeline, clock }: Result): Reaction[] {
  const actions = timeline.filter(({ kind }) => kind === "action");
  return actions.map(({ atMs, untilMs, part, text }) => ({
    text: ["By hand: ", { name: part }, ", ", { name: text }],
    spans: [{ fromMs: atMs, toMs: untilMs ?? clock.endedMs }],
  }));
}

/** Late payments, until the last of them arrived. */
function paidLate(result: Result, faults: readonly FaultGroup[]): Reaction[] {
  const { timeline, clock, money } = result;
  const wrong = timeline.find(({ kind }) => kind === "moneyWrong");
  if (!hasLateCredits(result) || wrong === undefined) return [];
  const isRight = money.rightAgainAtMs !== null;
  const right = withTimeText(result, sumAt(result, "money", "rightAgainAtMs"));
  return [
    {
      text: isRight
        ? msg`Caught up on late payments by ${right}`
        : ["Had not caught up on late payments by the end"],
      spans: [{ fromMs: wrong.atMs, toMs: money.rightAgainAtMs ?? clock.endedMs }],
      fault: faultAt(result, faults, (part) => part === wrong.part),
    },
  ];
}
