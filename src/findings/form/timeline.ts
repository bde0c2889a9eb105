import { sort } from "d3-array";
import { LOSS_WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { outagesOf } from "../../result/derived/outages.ts";
import { countText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans } from "../../result/span.ts";
import {
  type FormattedNumber,
  joined,
  msg,
  type Sentence,
  sumAt,
  withTimeText,
} from "../../result/text/message.ts";
import { faultGroupsOf } from "../first-screen/fault-groups.ts";
import type { Moment } from "../moments/moment.ts";
import { momentsOf } from "../moments/moments.ts";
import { LEAD_MS } from "../run/outage.ts";
import { backlogEntries } from "./backlog-entries.ts";
import { countIn, present } from "./cells.ts";
import { databaseEntries } from "./database-entries.ts";
import { effectsOf } from "./fault-effects.ts";

/** The closed list of words for what happens in a run. */
export const EVENT_LABELS = {
  fault: "Fault",
  rush: "Spike",
  over: "End",
  operator: "Operator",
  scaling: "Autoscaling",
  rebalance: "Rebalance",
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
  ...MITIGATIONS,
  "users",
];

/** The course of the run: each fault with its effects, and all other events at their own times. */
export function timelineOf(result: Result): TimelineEntry[] {
  const moments = momentsOf(result);
  const faults = faultGroupsOf(result);
  const entries = moments.flatMap((moment): Entry[] => {
    const { event, atMs, at, text, detail, part } = moment;
    if (event !== "fault")
      return [
        {
          event,
          atMs,
          at,
          part,
          text: detail.length === 0 ? text : joined([text, detail]),
          isDetail: moment.isDetail === true,
        },
      ];
    const number = 1 + faults.findIndex(({ places }) => places.includes(moment.incidents?.[0] ?? -1));
    const fault = faults[number - 1];
    const effects = fault ? effectsOf(result, fault) : [];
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
  const all = inOrder([
    ...entries,
    ...databaseEntries(result),
    ...backlogEntries(result),
    ...outlastedEntries(result, moments),
    ...earlyEnd(result),
  ]);
  const rankOf = ({ event }: Entry) => (MAIN.includes(event) ? MAIN.indexOf(event) : MAIN.length);
  const shown = new Set(
    sort(
      all.filter(({ isDetail }) => !isDetail),
      rankOf,
    ).slice(0, ENTRIES_MAX),
  );
  return all.map((entry) => ({ label: EVENT_LABELS[entry.event], ...entry, isDetail: !shown.has(entry) }));
}

/** The end of a run that was cut short. */
function earlyEnd(result: Result): Entry[] {
  if (result.complete) return [];
  const endedMs = sumAt(result, "clock", "endedMs");
  const open = countIn(result, sumAt(result, "totals", "*", "inFlight"), countText);
  const text = msg`the run stops early; open requests: ${open}`;
  return [{ event: "over", atMs: endedMs.value, at: withTimeText(result, endedMs), text }];
}

/** A recovery is dated in whole seconds, and follows the failover of its second. */
function inOrder(entries: readonly Entry[]): Entry[] {
  const followsFailover = ({ event, atMs }: Entry) =>
    event === "recovery" &&
    entries.some((other) => other.event === "failover" && atMs <= other.atMs && other.atMs < atMs + 1000);
  return sort(entries, (entry) => entry.atMs + (followsFailover(entry) ? 999 : 0));
}

/** The ends of faults and spikes, if an outage began during them and continues. */
function outlastedEntries(result: Result, moments: readonly Moment[]): Entry[] {
  const outages = outagesOf(result);
  return moments.flatMap(({ event, at, until }): Entry[] => {
    if (until === undefined || until.value <= at.value) return [];
    const since = mergedSpans(outages.filter(({ fromMs }) => at.value <= fromMs + LEAD_MS));
    if (!since.some(({ fromMs, toMs }) => fromMs < until.value && until.value + LOSS_WINDOW_MS < toMs))
      return [];
    const text = msg`the ${EVENT_LABELS[event].toLowerCase()} that began at ${at} ends, but the outage continues`;
    return [{ event: "over", atMs: until.value, at: withTimeText(result, until), text }];
  });
}
