import { endMsOf } from "../../result/end-of-fault.ts";
import { type EventWithFacts, withFacts } from "../../result/event-facts.ts";
import type { TimelineEvent } from "../../result/result.ts";
import { html, type Markup, swatch } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { foldedTable } from "../table-markup.ts";
import { highest, lastActivityMs, type View } from "../view.ts";
import { counted, duration, listText } from "../words.ts";

/** The first word of an event's line. */
const EVENT_WORDS: Readonly<Record<TimelineEvent["kind"], string>> = {
  phase: "round",
  fault: "fault",
  action: "operator",
  mask: "mask",
  unmask: "unmask",
  join: "set joins",
  scale: "scaled",
  scaleMissed: "not scaled",
  probe: "probe",
  detect: "detected",
  clear: "cleared",
  switch: "route switched",
  switchBack: "route switched back",
  failover: "leader lost",
  noFailover: "no failover",
  lag: "replica lag",
  alone: "primary alone",
  rung: "rung",
  moneyWrong: "payments late",
  moneyRight: "payments caught up",
  overload: "overload control",
  breaker: "breaker",
  connections: "connections",
  cap: "cap hit",
};

const ROWS_MAX = 200;
/** Equal events within this time share a row, as when 48 sets take a rung in the same minute. */
const TOGETHER_MS = 60_000;

/** One event as a line: "fault set-07: database crashed". */
export function eventLine(kind: TimelineEvent["kind"], part: string, text: string): string {
  const what = part.startsWith(EVENT_WORDS[kind]) ? part : `${EVENT_WORDS[kind]} ${part}`;
  return text === part ? what : `${what}: ${text}`;
}

const hatched = (pattern: string): Markup =>
  swatch(26, 12, `<rect width="26" height="12" fill="url(#${pattern})"/>`);

/** The legend of the shades and numbers in all charts over time. */
export function shadingKey(view: View): Markup {
  // A round that began before the run has no number in the charts. Most rounds are named after their time.
  const rounds = view.rounds.flatMap(({ part, fromMs }, i) => {
    const time = view.clock.time(fromMs);
    const when = part.includes(time) ? "" : ` (${time})`;
    return fromMs < view.fromMs
      ? []
      : [html`<li><b>${i + 1}</b> <bdi>${shorten(part, 60)}</bdi>${when}</li>`];
  });
  const whose = view.before === undefined ? "" : " of B";
  const faults =
    view.faults.length === 0 ? null : html`<li>${hatched("hatch-fault")} time with a fault${whose}</li>`;
  const actions =
    view.actions.length === 0
      ? null
      : html`<li>${hatched("hatch-action")} time with a change by an operator${whose}</li>`;
  const taken =
    view.onRungs.length === 0
      ? null
      : html`<li>${hatched("hatch-rung")} time with a rung taken${whose}: a part had switched off a feature (in this section only)</li>`;
  const { endedMs } = view.result.clock;
  const cut =
    view.toMs < endedMs - view.result.series.partWindowMs
      ? html`<p class="note">Charts end at ${view.clock.second(view.toMs)}${lastActivityMs(view.result) > view.toMs + view.result.series.partWindowMs ? ", with the last requests. The run went on after that" : ": hardly anything happened after that"}.</p>`
      : null;
  if (rounds.length === 0 && faults === null && actions === null && taken === null) return html`${cut}`;
  return html`<p class="note">In every chart over time:</p><ul class="legend">${faults}${actions}${taken}${rounds}</ul>${cut}`;
}

interface Row {
  readonly first: EventWithFacts;
  lastMs: number;
  events: number;
  readonly parts: Set<string>;
  readonly observers: Set<string>;
  /** How long each event lasted [ms]; Infinity if it had not ended by the end of the run. */
  readonly lastedMs: number[];
}

function lastedMs({ atMs, untilMs }: TimelineEvent): number[] {
  return untilMs === undefined ? [] : [(untilMs ?? Number.POSITIVE_INFINITY) - atMs];
}

function gathered(timeline: readonly TimelineEvent[]): Row[] {
  const rows: Row[] = [];
  const open = new Map<string, Row>();
  for (const event of timeline.map(withFacts).sort((a, b) => a.atMs - b.atMs)) {
    const same = `${event.kind} ${event.what}`;
    const row = open.get(same);
    // Planned events share a row only if they happen at the same moment.
    const isPlanned = event.kind === "phase" || event.kind === "fault" || event.kind === "action";
    if (row !== undefined && event.atMs - row.lastMs <= (isPlanned ? 0 : TOGETHER_MS)) {
      row.lastMs = event.atMs;
      row.events++;
      row.parts.add(event.part);
      if (event.observer !== undefined) row.observers.add(event.observer);
      row.lastedMs.push(...lastedMs(event));
      continue;
    }
    const fresh = {
      first: event,
      lastMs: event.atMs,
      events: 1,
      parts: new Set([event.part]),
      observers: new Set(event.observer === undefined ? [] : [event.observer]),
      lastedMs: lastedMs(event),
    };
    open.set(same, fresh);
    rows.push(fresh);
  }
  return rows;
}

/** How long the event lasted; the longest time if several share the row. */
function durationCell({ lastedMs: all }: Row): string {
  if (all.length === 0) return "";
  const longestMs = highest(all);
  const isOpen = longestMs === Number.POSITIVE_INFINITY;
  if (all.length > 1) return `up to ${isOpen ? "the end" : duration(longestMs)}`;
  return isOpen ? "open at the end" : duration(longestMs);
}

/** The text of a row. It leaves out reasons if the row has several events, because their reasons differ. */
function words({ first, events, parts, observers }: Row): string {
  if (events === 1) return first.text;
  const seen = observers.size === 0 ? "" : ` (seen from ${listText([...observers])})`;
  return `${parts.size > 1 ? `${parts.size} parts: ` : ""}${first.what}${seen}`;
}

function cells(view: View, row: Row): string[] {
  const { first, lastMs, parts } = row;
  const { atMs, kind, part, text } = first;
  const [from, to] = [view.clock.second(atMs), view.clock.second(lastMs)];
  const at = from === to ? from : `${from} to ${to}`;
  return [at, EVENT_WORDS[kind], listText([...parts]), text === part ? "" : words(row), durationCell(row)];
}

const withEndOfUpdate = ({ result }: View, event: TimelineEvent): TimelineEvent =>
  event.kind === "fault" ? { ...event, untilMs: endMsOf(result, event) } : event;

/** All events in order. Probes are only counted, and equal events at about the same time share a row. */
export function happenings(view: View): Markup {
  const timeline = view.result.timeline.filter(({ kind }) => kind !== "probe");
  const probes = view.result.timeline.length - timeline.length;
  if (timeline.length === 0) return html`<p>No events were recorded.</p>`;
  const rows = gathered(timeline.map((event) => withEndOfUpdate(view, event)));
  const shownRows = rows.slice(0, ROWS_MAX);
  const counts = [
    counted(timeline.length, "event"),
    ...(rows.length > shownRows.length ? [`the first ${ROWS_MAX} of ${rows.length} rows`] : []),
    ...(probes > 0 ? [`${counted(probes, "probe")} of masked parts left out`] : []),
  ];
  const table = {
    caption: `${counts.join("; ")}. Equal events at several parts within a minute share a row.`,
    columns: ["at", "event", "part", "details", "lasted"],
    rows: shownRows.map((row) => cells(view, row)),
    look: "words log",
  };
  return foldedTable("all events in order", table, "events");
}
