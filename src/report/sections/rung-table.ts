import { msg, type Sentence, sumAt, withText } from "../../result/message.ts";
import { countText, durationText } from "../../result/number-text.ts";
import type { ReportCell } from "../../result/report-table.ts";
import { type JsonRecord, numberMember, scenarioList, textMember } from "../../result/resolved.ts";
import { stepsOf } from "../../result/steps.ts";
import { html, type Markup } from "../markup.ts";

import type { RungSpan } from "../spans.ts";
import { tableMarkup } from "../table-markup.ts";
import { partMetric, type View } from "../view.ts";
import { counted, duration, share } from "../words.ts";

/** What users lose when a rung switches off a feature. */
const COSTS: Readonly<Record<string, string>> = {
  avatars: "lists without pictures: grabs and opens are degraded",
  details: "no list of the other members' shares: opens are degraded",
  lists: "late entries in personal lists: opens are degraded",
  credit: "late credits: opens are degraded",
  share: "groups see a packet later: shares are degraded",
  open: "opens are answered with a busy page",
  grab: "grabs are answered with a busy page",
  pictures: "result pages without pictures: shakes are degraded",
  shakes: "shakes are answered with a busy page",
};

const lastedMs = (spans: readonly RungSpan[]): number =>
  spans.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);

/** The highest utilisation of the parts while they were on the rung. */
function busiest(view: View, spans: readonly RungSpan[]): number | null {
  const found = spans.flatMap(({ part, fromMs, toMs }) => {
    const windows = partMetric(view, "sets", part, "utilisation");
    if (windows === undefined) return [];
    const from = Math.floor((fromMs - windows.fromMs) / windows.windowMs);
    const to = Math.ceil((toMs - windows.fromMs) / windows.windowMs);
    return windows.values.slice(Math.max(0, from), to).filter((v): v is number => v !== null);
  });
  return found.length === 0 ? null : found.reduce((a, b) => Math.max(a, b));
}

function rowOf(view: View, rung: JsonRecord): ReportCell[] {
  const { result } = view;
  const name = textMember(rung, "name");
  const spans = view.rungSpans.filter((span) => span.rung === name);
  const parts = new Set(spans.map(({ part }) => part)).size;
  const [on, off, saves] = ["on", "off", "saves"].map((key) => numberMember(rung, key));
  const did = (result.ladder ?? []).findIndex(({ rung: of }) => of === name);
  const figure = (
    figure: "savedMs" | "requests",
    words: (value: number) => string,
    unit: string,
  ): Sentence => (did < 0 ? [] : msg`, ${withText(sumAt(result, "ladder", did, figure), words)} ${unit}`);
  const taken = spans.length === 0 ? "never" : `${counted(spans.length, "time")}, ${counted(parts, "part")}`;
  const saved = saves ? `${share(saves)} of the work` : `the work of ${textMember(rung, "gives")}`;
  const most = busiest(view, spans);
  const load = most === null ? "" : `; its busiest part was ${share(most)} busy meanwhile`;
  return [
    name,
    on === null || off === null ? "" : `from ${share(on ?? null)} busy to below ${share(off ?? null)}`,
    taken,
    spans.length === 0 ? "" : duration(lastedMs(spans)),
    saves === null && did < 0
      ? ""
      : spans.length === 0
        ? `nothing (would save ${saves ? share(saves) : saved})`
        : msg`${saved}${figure("savedMs", durationText, "of server time")}${load}`,
    spans.length === 0
      ? "nothing"
      : msg`${COSTS[textMember(rung, "gives")] ?? "degraded answers"}${figure("requests", countText, "requests")}`,
  ];
}

/** Each rung: its thresholds, how long it was taken, the server time that this saved, and the requests that it cost. */
export function rungTable(view: View): Markup {
  const { result } = view;
  const rungs = [
    ...scenarioList(result, "ladder", "rungs"),
    ...scenarioList(result, "ladder", "access", "rungs"),
  ];
  if (rungs.length === 0) return html``;
  const rows = rungs.map((rung) => rowOf(view, rung));
  const isDegraded = stepsOf(result).some((step) => result.totals[step].answered.degraded > 0);
  const table = tableMarkup({
    caption:
      "From the least to the most important feature. A part is a set, or the services or access servers of a region. Durations are sums over all parts.",
    columns: ["rung", "threshold", "taken", "for", "saved", "cost"],
    rows,
  });
  if (!isDegraded && view.rungSpans.length === 0)
    return html`<details><summary>Table: rungs that could be taken</summary>${table}</details><p>No request was answered degraded.</p>`;
  return html`<h3>What each rung saved and cost</h3>${table}${isDegraded ? null : html`<p>No request was answered degraded.</p>`}`;
}
