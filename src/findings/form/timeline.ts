import { greatest, sort, sum } from "d3-array";
import { REPORTED_MIN, WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { unansweredForChart } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";
import { listText } from "../../result/text/listed.ts";
import {
  type FormattedNumber,
  joined,
  msg,
  type Sentence,
  type SourcedNumber,
  withTimeText,
} from "../../result/text/message.ts";
import { type FaultGroup, faultGroupsOf } from "../first-screen/fault-groups.ts";
import { windowAt } from "../moments/moment.ts";
import { kinds, SHARE_MIN } from "../run/count-text.ts";
import type { FindingOf, Moment } from "../run/finding.ts";
import { momentsOf } from "../run/findings.ts";
import { observationsOf } from "../run/impact-at-time.ts";
import { lossesOf } from "../run/outage.ts";
import { GAP_MS, offeredIn } from "../run/outage-times.ts";
import { countIn, percent, present } from "./cells.ts";
import { databaseEntries } from "./database-entries.ts";
import { effectsOf } from "./fault-effects.ts";

/** The closed list of words for what happens in a run. */
export const EVENT_LABELS = {
  fault: "Fault",
  rush: "Spike",
  over: "End",
  operator: "Operator",
  scaling: "Autoscaling",
  overload: "Overload",
  throttling: "Throttling",
  health: "Health check",
  connections: "Connections",
  breaker: "Breaker",
  retries: "Retries",
  losses: "Errors",
  standstill: "Stall",
  degradation: "Degradation",
  fallback: "Fallback",
  recovery: "Recovery",
  caughtUp: "Caught up",
  unrecovered: "No recovery",
  route: "Rerouting",
  masking: "Masking",
  failover: "Failover",
  repair: "Mitigation",
  replicaLag: "Replica lag",
  queueLag: "Queue lag",
  users: "Observed",
  reach: "Details",
} as const satisfies Record<Moment["event"], string> & Record<string, string>;

/** Below a fault, these events are what the system did about it. The others were observed at its time. */
const MITIGATIONS: readonly TimelineEntry["event"][] = ["route", "masking", "health", "failover", "repair"];

export interface TimelineEntry {
  /** "Fault 2", "Mitigation", "Spike" */
  readonly label: string;
  readonly event: keyof typeof EVENT_LABELS;
  readonly atMs: number;
  /** Its time of day. Absent for an effect, which follows its fault. */
  readonly at?: FormattedNumber;
  readonly text: Sentence;
  readonly part?: string | undefined;
  readonly isDetail?: boolean;
}

/** An entry that may leave its label to its event. */
type Entry = Omit<TimelineEntry, "label"> & { readonly label?: string };

/** Maximum number of entries in a terminal. */
export const ENTRIES_MAX = 22;

/** The events that a terminal keeps first. */
const MAIN: readonly TimelineEntry["event"][] = [
  "unrecovered",
  "recovery",
  "caughtUp",
  "fault",
  "failover",
  "rush",
  "over",
  "overload",
];

/** The course of the run: each fault with its effects, and all other events at their own times. */
export function timelineOf(result: Result): TimelineEntry[] {
  const moments = momentsOf(result);
  const lost = lossesOf(result);
  const outage = lost && lost.share.value >= SHARE_MIN && lost.count.value >= REPORTED_MIN ? lost : undefined;
  const faults = faultGroupsOf(result);
  const lastOf = new Map(
    faults.map((fault) => [
      fault,
      moments.findLast((one) => one.incidents?.some((place) => fault.places.includes(place))),
    ]),
  );
  const entries = moments.flatMap((moment): Entry[] => {
    const { event, atMs, at, text, detail, part } = moment;
    if (event !== "fault")
      return [
        {
          event,
          atMs,
          at,
          part,
          text: msg`${event === "recovery" ? recoveredFrom(result, faults, atMs) : []}${detail.length === 0 ? text : joined([text, detail])}`,
          isDetail: outage === undefined ? event === "recovery" : event === "standstill",
        },
      ];
    const effects = faults.flatMap((fault) => (lastOf.get(fault) === moment ? effectsOf(result, fault) : []));
    const number = 1 + faults.findIndex(({ places }) => places.includes(moment.incidents?.[0] ?? -1));
    return present<Entry>([
      { event, atMs, at, part, text, ...(number > 0 && faults.length > 1 && { label: `Fault ${number}` }) },
      ...effects.map((effect) => ({
        ...effect,
        label: MITIGATIONS.includes(effect.event) ? "Mitigation" : EVENT_LABELS.users,
        atMs,
        part,
      })),
      detail.length > 0 && { event: "reach", atMs, part, text: detail, isDetail: true },
    ]);
  });
  const all: Entry[] = [
    ...entries,
    ...databaseEntries(result),
    ...(outage ? outageEntries(result, outage, moments) : []),
  ].sort((a, b) => a.atMs - b.atMs);
  const rankOf = ({ event }: Entry) => (MAIN.includes(event) ? MAIN.indexOf(event) : MAIN.length);
  const shown = new Set(
    sort(
      all.filter(({ isDetail }) => !isDetail),
      rankOf,
    ).slice(0, ENTRIES_MAX),
  );
  return all.map((entry) => ({ label: EVENT_LABELS[entry.event], ...entry, isDetail: !shown.has(entry) }));
}

/** "from fault 3: ", if the errors of one of several faults end with this recovery. */
function recoveredFrom(result: Result, all: readonly FaultGroup[], atMs: number): Sentence {
  const ending = observationsOf(result).filter(
    ({ kind, fromMs, toMs }) => kind === "unanswered" && fromMs < atMs && atMs <= toMs + WINDOW_MS,
  );
  const { faults = [] } = greatest(ending, ({ fromMs }) => fromMs) ?? {};
  const numbers = all.flatMap(({ places, atMs: startMs }, i) =>
    startMs < atMs && faults.some((fault) => fault.places[0] === places[0]) ? String(i + 1) : [],
  );
  if (all.length < 2 || numbers.length === 0) return [];
  return msg`from fault${numbers.length === 1 ? "" : "s"} ${{ name: listText(numbers) }}: `;
}

/** An outage that begins only some seconds after a time, with the next fault, does not "continue". */
function hasErrorsAround(result: Result, steps: readonly Step[], ms: number): boolean {
  const windows: [number, number] = [Math.max(0, windowAt(result, ms - GAP_MS)), windowAt(result, ms) + 1];
  const errors = sum(steps, (step) =>
    sum((result.series.unanswered?.[step] ?? unansweredForChart(result, step)).slice(...windows)),
  );
  return errors >= SHARE_MIN * offeredIn(result, steps, windows);
}

/** The ends of faults and rushes that an outage outlasts, and the phases of that outage. */
function outageEntries(result: Result, lost: FindingOf<"unanswered">, moments: readonly Moment[]): Entry[] {
  const { spells, steps, waitingSinceMs, earlier, later, peak } = lost;
  const first = spells[0];
  const last = spells.at(-1);
  const time = (ms: SourcedNumber) => withTimeText(result, ms);
  const entry = (event: TimelineEntry["event"], ms: SourcedNumber, text: Sentence, isDetail = false) => ({
    event,
    atMs: ms.value,
    at: time(ms),
    text,
    isDetail,
  });
  const isOutlasted = ({ value }: SourcedNumber) =>
    hasErrorsAround(result, steps, value) &&
    spells.some(({ fromMs, toMs }) => fromMs.value < value + WINDOW_MS && value + WINDOW_MS < toMs.value);
  const stalledUntil = lost.isStandstill ? first?.toMs : lost.stalledUntilMs;
  const which = kinds(result, steps);
  return present([
    ...moments.map(
      ({ event, at, until }) =>
        until &&
        until.value > at.value &&
        isOutlasted(until) &&
        entry(
          "over",
          until,
          msg`the ${EVENT_LABELS[event].toLowerCase()} that began at ${at} ends, but the outage continues`,
        ),
    ),
    first &&
      stalledUntil &&
      entry("standstill", first.fromMs, msg`almost no ${which} get a response until ${time(stalledUntil)}`),
    waitingSinceMs && entry("overload", waitingSinceMs, ["requests begin to queue up"], true),
    earlier &&
      entry(
        "losses",
        earlier.fromMs,
        msg`${countIn(result, earlier.count)} errors in ${which} before the outage`,
      ),
    peak &&
      entry(
        "losses",
        peak.fromMs,
        msg`the error rate of ${which} peaks at ${percent(peak.share)}, until ${time(peak.toMs)}`,
      ),
    last &&
      later &&
      entry(
        "losses",
        last.toMs,
        msg`${countIn(result, later.count)} more errors in ${which} until ${time(later.untilMs)}`,
        true,
      ),
  ]);
}
