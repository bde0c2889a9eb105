import { sort } from "d3-array";
import { commandOn, nextQuestion } from "../../findings/first-screen/next-question.ts";
import {
  familyWord,
  partLabel,
  placeName,
  regionName,
  shardWord,
} from "../../findings/first-screen/words.ts";
import { longBacklogs } from "../../findings/form/backlog-entries.ts";
import { queueLagOf } from "../../findings/form/reactions.ts";
import { placeIn, segmentsOf } from "../../result/component-id.ts";
import { lateQueues } from "../../result/derived/late-messages.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import { type Headroom, hasNoHeadroom } from "../../result/parts/headroom.ts";
import type { PartKind } from "../../result/parts/kinds.ts";
import { capacityNeeds } from "../../result/parts/needs.ts";
import { defaultLimits, usageText } from "../../result/parts/needs-text.ts";
import { FULL, wasSaturated } from "../../result/parts/part-loads.ts";
import { outOfConnections } from "../../result/parts/refused-connections.ts";
import { isGrowing } from "../../result/parts/stuck-queues.ts";
import { busiestOf, consumerRows, setOfRow } from "../../result/parts/utilisation.ts";
import { scenarioValue, shardsIn } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { serversOf } from "../../result/servers.ts";
import { hasPackets } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import {
  capitalised,
  constant,
  msg,
  type Sentence,
  sumAt,
  times,
  withText,
} from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { rooms } from "../sections/capacity.ts";
import { sentence } from "../sentence.ts";
import { type PageCell, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { barOf } from "./bars.ts";

const ROWS_MAX = 6;
/** The heading names up to this many saturated components, and counts them if there are more. */
const NAMED_MAX = 2;

/** Components that are less busy at their peak have no row. */
const IDLE = 0.01;
/** A server that is less busy is not saturated. */
const IDLE_SERVER = 0.25;

/** The section with the peak utilisation of the busiest components. One run does not show which is overloaded first if the load grows. */
export function parts(view: View): Markup | null {
  const { result } = view;
  const busiest = busiestComponents(view);
  const unlimited = capacityNeeds(result)
    .slice(0, ROWS_MAX)
    .map((need) => usageText(result, need));
  if (busiest.length === 0 && unlimited.length === 0) return null;
  const withoutConnections = outOfConnections(result);
  const ranked = sort(busiest, (headroom) =>
    hasNoHeadroom(headroom) ? -Infinity : -barShare(result, headroom),
  );
  const saturated = [...new Set([...withoutConnections, ...saturatedNames(result, busiest)])];
  const limits = busiest.some(hasNoHeadroom) ? defaultLimits(result) : [];
  const rows = [
    ...withoutConnections.map((name) => connectionsRow(result, name)),
    ...ranked.map((headroom) => utilisationRow(result, headroom)),
    ...unlimited.map(unlimitedRow),
  ];
  return html`<section id="fullest" aria-labelledby="fullest-title"><h2 id="fullest-title">${sentence(headingOf(result, ranked, saturated), 200)}</h2>
<p>Peak utilisation of the busiest components.${limits.length === 0 ? null : html` ${sentence(limits, 200)}`}</p>
${tableMarkup({ caption: "", columns: [], rows, style: "shares counted" })}${headroomHint(view)}</section>`;
}

/** The components that get a row: each service, external service and queue, but only the busiest of many alike, such as sets. */
function busiestComponents(view: View): Headroom[] {
  const byRow = new Map<string, Headroom>();
  for (const headroom of rooms(view)) {
    const { family } = headroom.load.kind;
    const key = familyWord(view.result, family) === undefined ? `${family}/${headroom.load.name}` : family;
    if (!byRow.has(key)) byRow.set(key, headroom);
  }
  return [...byRow.values()]
    .filter((headroom, i) => i === 0 || hasNoHeadroom(headroom) || headroom.full.value >= IDLE)
    .slice(0, ROWS_MAX);
}

function saturatedNames(result: Result, components: readonly Headroom[]): string[] {
  const isPool = ({ load }: Headroom) => load.kind.family === "calls";
  const saturated = components.filter(
    (headroom) =>
      (hasNoHeadroom(headroom) && !isOnlyRejecting(result, headroom)) ||
      isLongSaturatedQueue(result, headroom),
  );
  // Pools come last: in "the pool from a to b and c", c would read as a third end.
  return sort(saturated, (headroom) => Number(isPool(headroom))).map(
    (headroom) => `${isPool(headroom) ? "the pool from " : ""}${nameOf(result, headroom)}`,
  );
}

function headingOf(result: Result, [busiest]: readonly Headroom[], saturated: readonly string[]): Sentence {
  if (busiest === undefined) return ["Resources in use"];
  if (saturated.length === 0) return msg`Busiest component: ${{ name: nameOf(result, busiest) }}`;
  if (saturated.length <= NAMED_MAX) return msg`Saturated at times: ${{ name: listText(saturated) }}`;
  return ["Several components were saturated at times"];
}

const barShare = (result: Result, headroom: Headroom): number =>
  showsPeak(result, headroom) ? Math.min(1, peakOf(result, headroom).utilisation.value) : headroom.full.value;

function utilisationRow(result: Result, headroom: Headroom): PageCell[] {
  const name = nameOf(result, headroom);
  const hasOwnName = familyWord(result, headroom.load.kind.family) === undefined;
  return [
    html`<bdi>${hasOwnName ? name : capitalised(name)}</bdi><small><bdi>${resourceText(result, headroom)}</bdi></small>`,
    barOf(barShare(result, headroom), hasNoHeadroom(headroom) ? "full" : "did"),
    html`${sentence(utilisationText(result, headroom))}${rejected(result, headroom)}`,
  ];
}

/** Whether a component refuses requests without being busy, as a frozen server does, or a carrier that is cut off. */
function isOnlyRejecting(result: Result, { full, load }: Headroom): boolean {
  const { family } = load.kind;
  if (family === "services") return full.value * serversOf(result, load.name).count < IDLE_SERVER;
  if (family !== "carriers" || full.value >= FULL) return false;
  return (result.incidents ?? []).some(
    (fault) => hasTrait(fault, "cuts carrier") && fault.part === load.part,
  );
}

/** A queue whose messages may wait has headroom, although its consumers were saturated for minutes. */
const isLongSaturatedQueue = (result: Result, headroom: Headroom): boolean =>
  headroom.load.kind.mayLag !== undefined &&
  peakOf(result, headroom).utilisation.value >= FULL &&
  longBacklogs(result, headroom.load.name).length > 0;

const connectionsRow = ({ services }: Result, name: string): PageCell[] => [
  html`<bdi>${name}</bdi><small>open connections</small>`,
  barOf(1, "full"),
  `all were in use, so some callers got no connection${services?.[name]?.timedOut ? "; a call that times out holds its connection until its work is done" : ""}`,
];

/** A component without a limit in the scenario has no bar, because its utilisation is unknown. */
const unlimitedRow = ({ component, used }: ReturnType<typeof usageText>): PageCell[] => [
  html`<bdi>${component}</bdi>`,
  "",
  html`${sentence(used)}, no limit set`,
];

/** The command that finds the headroom, if the run met its budgets. */
const headroomHint = ({ result }: View): Markup | null =>
  nextQuestion(result) === "room"
    ? html`<p class="note">To find the headroom: <code>${commandOn(result, "ask", "room")}</code></p>`
    : null;

/** A payment provider is known by its name, but a set by its kind, because there are many sets. */
const nameOf = (result: Result, { load }: Headroom): string =>
  familyWord(result, load.kind.family) ?? partLabel(result, load.name);

/** What a row measures: "threads of the service", "logic servers of set-00". */
function resourceText(result: Result, headroom: Headroom): string {
  const { kind, part, name } = headroom.load;
  const familyName = familyWord(result, kind.family);
  if (familyName === undefined) {
    const noun = isDatabase(result, name) ? "database" : kind.one;
    const section = sectionOf(result, headroom);
    const resource =
      kind.family === "partners" && kind.metric === "limitUtilisation" ? "rate limit" : kind.what;
    const set = setOfRow(result, showsPeak(result, headroom) ? peakOf(result, headroom).row : headroom.load);
    if (set !== undefined) return `${resource} of the ${noun}'s busiest set, ${set}`;
    return `${resource} of the ${noun}${section === undefined ? "" : `'s ${section}`}`;
  }
  const [dataCentre = "", carrier] = segmentsOf(part);
  if (kind.family === "clusters" && carrier !== undefined)
    return `${kind.what} for carrier ${partLabel(result, carrier)} in ${placeName(result, dataCentre)}`;
  const label = partLabel(result, part).replace(`${familyName} `, "");
  const owner = kind.family === "carriers" ? `carrier ${label}` : label;
  return [kind.what, owner].filter((text) => text && text !== familyName).join(" of ");
}

const isDatabase = (result: Result, name: string): boolean => result.databases?.[name] !== undefined;

/** "busiest shard"; undefined if the metrics are those of a whole component. */
function sectionOf(result: Result, { load: { kind, part, name, busiest } }: Headroom): string | undefined {
  if (busiest !== undefined) return `busiest data centre, ${busiest.dataCentre}`;
  if (kind.family !== "services" || part === name) return undefined;
  const place = placeIn(part) ?? "";
  if (isDatabase(result, name)) return `busiest instance, ${place}`;
  return shardsIn(result, name) > 1
    ? `busiest ${shardWord(result, name)}`
    : `busiest region, ${regionName(result, place)}`;
}

const isLate = (result: Result, name: string): boolean =>
  lateQueues(result).some(({ queue }) => queue === name);

/**
 * Whether a queue that keeps up shows the peak utilisation of its consumers. Otherwise it shows how near its load is to making messages late.
 * That would mislead if its messages were late for another reason, or if its consumers call a component that may be saturated first. Outside
 * the gala, it also misleads because the run may end before a larger backlog would be late.
 */
const showsPeak = (result: Result, { full, load }: Headroom): boolean =>
  load.kind.mayLag !== undefined &&
  full.value < FULL &&
  !isGrowing(result, { load }) &&
  (!hasPackets(result) ||
    isLate(result, load.name) ||
    scenarioValue(result, "queues", load.name, "calls") !== undefined);

/** The busiest window of a queue's consumers in any set. Of equally busy sets, that with the least headroom counts. */
const peakOf = (result: Result, { load, full }: Headroom) =>
  busiestOf(result, [load, ...consumerRows(result, load.name)]) ?? { row: load, utilisation: full };

/** Up to this many saturated windows are called "at least", because the component may have been saturated for most of the two around them. */
const FEW_WINDOWS = 3;

/** "100 % busy for 40 s", "62 % busy, averaged over 40 s" */
function utilisationText(result: Result, headroom: Headroom): Sentence {
  const { full: utilisation, lost, load, span } = headroom;
  const isSaturated = utilisation.value >= FULL;
  const percent = withText(utilisation, (value) => percentText(isSaturated ? 1 : value, 2));
  if (showsPeak(result, headroom)) return queuePeakText(result, headroom);
  if (load.kind.mayLag !== undefined && (!isSaturated || lost === 0)) {
    if (isSaturated || isGrowing(result, { load })) return laggingText(result, headroom);
    return msg`at ${percent} of the load at which messages become late${spilledText(result, load.name)}`;
  }

  const timeOf = (windows: number) =>
    withText(times(constant(windows), sumAt(result, "series", "partWindowMs")), durationText);
  const used = usedText(load.kind);
  if (!isSaturated)
    return msg`${percent} ${used}, averaged over ${timeOf(span[1] - span[0])}${hiddenPeakText(result, headroom)}`;
  const wholeWindows = load.full.filter((value) => (value ?? 0) >= FULL).length;
  // This also counts windows in which the component was saturated only for a while, and so refused requests.
  const allWindows = load.full.filter((_, window) => wasSaturated(load, window)).length;
  if (allWindows > wholeWindows && load.late === undefined)
    return msg`saturated for up to ${timeOf(allWindows)}`;
  const isLowerBound = load.isPartial || wholeWindows <= FEW_WINDOWS;
  return msg`${percent} ${used} ${isLowerBound ? "for at least" : "for"} ${timeOf(wholeWindows)}`;
}

/** Explains why a component refused requests although its mean utilisation is below 100 %: the mean hides one busy server, or a short peak. */
function hiddenPeakText(result: Result, headroom: Headroom): string {
  const { lost, load } = headroom;
  if (lost === 0 || (load.kind.family === "carriers" && isOnlyRejecting(result, headroom))) return "";
  if (serversOf(result, load.name).count > 1)
    return ` and all ${sectionOf(result, headroom) ? "its " : ""}servers`;
  return ", but briefly saturated";
}

/** "up to 80 % busy; some messages were late" */
function queuePeakText(result: Result, headroom: Headroom): Sentence {
  const { name } = headroom.load;
  const peak = withText(peakOf(result, headroom).utilisation, (value) => percentText(Math.min(1, value), 2));
  const fate = result.books?.[name]?.late === 0 ? "lost" : "late";
  const remark = isLate(result, name) ? `; some messages were ${fate}` : spilledText(result, name);
  return msg`up to ${peak} busy${remark}`;
}

const spilledText = (result: Result, queue: string): string =>
  result.books?.[queue]?.spilled ? "; the queue spilled messages to disks" : "";

/** Follows a utilisation. A limit on a rate is not "busy". */
function usedText({ family, metric, how }: PartKind): string {
  if (family === "bank" || metric === "limitUtilisation") return "of its limit";
  return how === "full" ? "full" : "busy";
}

/** "fell behind: messages waited up to 30 s" */
function laggingText(result: Result, { full, load }: Headroom): Sentence {
  const lag = queueLagOf(result, load.name);
  const text = withText(full, () => "fell behind");
  return lag.value > 0 ? msg`${text}: messages waited up to ${lag}` : [text];
}

/** "13 % rejected"; calls to a partner may also wait until they time out. An overload control rejects requests before the part is busy all the time. */
function rejected(result: Result, headroom: Headroom): Markup | null {
  if (!hasNoHeadroom(headroom) || headroom.lost === 0) return null;
  const { kind, part } = headroom.load;
  const share = sumAt(result, "series", "parts", kind.family, part, kind.lost?.metric ?? "", headroom.lostIn);
  return html`<small>${sentence(msg`up to ${withText(share, (value) => percentText(value, 2))} ${kind.lost?.verb ?? "refused"}`)}</small>`;
}
