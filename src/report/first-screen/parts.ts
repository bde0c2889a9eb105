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
/** The heading names up to this many full parts, and counts them if there are more. */
const NAMED_MAX = 2;

/** Parts that are less busy at their peak have no row. */
const IDLE = 0.01;
/** A server that is less busy is not full. */
const IDLE_SERVER = 0.25;

/** The utilisation of the busiest part of each kind. One run does not show which part is overloaded first if the load grows. */
export function parts(view: View): Markup | null {
  const { result } = view;
  const families = new Map<string, Headroom>();
  for (const room of rooms(view)) {
    const { family } = room.load.kind;
    // Each service, partner and queue has a row. Of many parts of a kind, such as sets, only the busiest one has.
    const key = familyWord(result, family) === undefined ? `${family}/${room.load.name}` : family;
    if (!families.has(key)) families.set(key, room);
  }
  const found = [...families.values()]
    .filter((room, i) => i === 0 || hasNoHeadroom(room) || room.full.value >= IDLE)
    .slice(0, ROWS_MAX);
  const [first] = found;
  const open = capacityNeeds(result)
    .slice(0, ROWS_MAX)
    .map((need) => usageText(result, need));
  if (first === undefined && open.length === 0) return null;
  const full = found.filter(hasNoHeadroom);
  const refusers = outOfConnections(result);
  const fullNames = [
    ...new Set([
      ...refusers,
      ...found
        .filter(
          (room) =>
            (hasNoHeadroom(room) && !isOnlyRejecting(result, room)) || isLongSaturatedQueue(result, room),
        )
        // After "the pool from a to b", another name would read as a third end.
        .sort((a, b) => Number(a.load.kind.family === "calls") - Number(b.load.kind.family === "calls"))
        .map((room) => `${room.load.kind.family === "calls" ? "the pool from " : ""}${nameOf(result, room)}`),
    ]),
  ];
  const shareOf = (room: Headroom) =>
    showsPeak(result, room) ? Math.min(1, peakOf(result, room).utilisation.value) : room.full.value;
  const ranked = sort(found, (room) => (hasNoHeadroom(room) ? -Infinity : -shareOf(room)));
  const heading =
    first === undefined
      ? ["Resources in use"]
      : fullNames.length === 0
        ? msg`Busiest component: ${{ name: nameOf(result, ranked[0] ?? first) }}`
        : fullNames.length <= NAMED_MAX
          ? msg`Saturated at times: ${{ name: listText(fullNames) }}`
          : ["Several components were saturated at times"];
  const limits = full.length > 0 ? defaultLimits(result) : [];
  const row = (room: Headroom) => {
    const name = nameOf(result, room);
    return [
      html`<bdi>${familyWord(result, room.load.kind.family) === undefined ? name : capitalised(name)}</bdi><small><bdi>${resourceText(result, room)}</bdi></small>`,
      barOf(shareOf(room), hasNoHeadroom(room) ? "full" : "did"),
      html`${sentence(busy(result, room))}${rejected(result, room)}`,
    ];
  };
  return html`<section id="fullest" aria-labelledby="fullest-title"><h2 id="fullest-title">${sentence(heading, 200)}</h2>
<p>Peak utilisation of the busiest components.${limits.length === 0 ? null : html` ${sentence(limits, 200)}`}</p>
${tableMarkup({ caption: "", columns: [], rows: [...refusers.map((name) => refuserRow(result, name)), ...ranked.map(row), ...open.map(openRow)], style: "shares counted" })}${more(view)}</section>`;
}

/** A server that stands still rejects calls, although not even that one server is busy. So does a carrier that is cut off. */
const isOnlyRejecting = (result: Result, { full, load }: Headroom): boolean =>
  load.kind.family === "carriers"
    ? full.value < FULL &&
      (result.incidents ?? []).some((one) => hasTrait(one, "cuts carrier") && one.part === load.part)
    : load.kind.family === "services" && full.value * serversOf(result, load.name).count < IDLE_SERVER;

/** A queue whose messages may wait has headroom, although its consumers were saturated for minutes. */
const isLongSaturatedQueue = (result: Result, room: Headroom): boolean =>
  room.load.kind.mayLag !== undefined &&
  peakOf(result, room).utilisation.value >= FULL &&
  longBacklogs(result, room.load.name).length > 0;

const refuserRow = ({ services }: Result, name: string): PageCell[] => [
  html`<bdi>${name}</bdi><small>open connections</small>`,
  barOf(1, "full"),
  `all were in use, so some callers got no connection${services?.[name]?.timedOut ? "; a call that times out holds its connection until its work is done" : ""}`,
];

/** A part without a limit in the scenario has no bar, because its utilisation is unknown. */
const openRow = ({ component, used }: ReturnType<typeof usageText>): PageCell[] => [
  html`<bdi>${component}</bdi>`,
  "",
  html`${sentence(used)}, no limit set`,
];

/** The command that finds the headroom, if the run met its goals. */
const more = ({ result }: View): Markup | null =>
  nextQuestion(result) === "room"
    ? html`<p class="note">To find the headroom: <code>${commandOn(result, "ask", "room")}</code></p>`
    : null;

/** A payment provider is known by its name, but a set by its kind, because there are many sets. */
const nameOf = (result: Result, { load }: Headroom): string =>
  familyWord(result, load.kind.family) ?? partLabel(result, load.name);

/** What a row measures: "threads of the service", "logic servers of set-00". */
function resourceText(result: Result, room: Headroom): string {
  const { kind, part, name } = room.load;
  const general = familyWord(result, kind.family);
  if (general === undefined) {
    const noun = isDatabase(result, name) ? "database" : kind.one;
    const section = sectionOf(result, room);
    const resource =
      kind.family === "partners" && kind.metric === "limitUtilisation" ? "rate limit" : kind.what;
    const set = setOfRow(result, showsPeak(result, room) ? peakOf(result, room).row : room.load);
    if (set !== undefined) return `${resource} of the ${noun}'s busiest set, ${set}`;
    return `${resource} of the ${noun}${section === undefined ? "" : `'s ${section}`}`;
  }
  const [dataCentre = "", carrier] = segmentsOf(part);
  if (kind.family === "clusters" && carrier !== undefined)
    return `${kind.what} for carrier ${partLabel(result, carrier)} in ${placeName(result, dataCentre)}`;
  const label = partLabel(result, part).replace(`${general} `, "");
  const owner = kind.family === "carriers" ? `carrier ${label}` : label;
  return [kind.what, owner].filter((text) => text && text !== general).join(" of ");
}

const isDatabase = (result: Result, name: string): boolean => result.databases?.[name] !== undefined;

/** "busiest shard"; undefined if the figures are those of a whole part. */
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
 * Whether the headroom of a queue that keeps up would mislead: its messages were late for another reason, or its consumers call a part, which
 * may be full first. Outside the gala, the run may end before a larger backlog would be late.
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

/** A part may also have been full for most of the windows before and after, which matters beside so few full ones. */
const FEW_WINDOWS = 3;

/** "100 % busy for 40 s", "62 % busy, averaged over 40 s" */
function busy(result: Result, room: Headroom): Sentence {
  const { full, lost, load, span } = room;
  const timeOf = (windows: number) =>
    withText(times(constant(windows), sumAt(result, "series", "partWindowMs")), durationText);
  const spilled = result.books?.[load.name]?.spilled ? "; the queue spilled messages to disks" : "";
  if (showsPeak(result, room)) {
    const peak = withText(peakOf(result, room).utilisation, (value) => percentText(Math.min(1, value), 2));
    const how = result.books?.[load.name]?.late === 0 ? "lost" : "late";
    return msg`up to ${peak} busy${isLate(result, load.name) ? `; some messages were ${how}` : spilled}`;
  }
  const isFull = full.value >= FULL;
  const share = withText(full, (value) => percentText(isFull ? 1 : value, 2));
  if (load.kind.mayLag !== undefined && (!isFull || lost === 0))
    return isFull || isGrowing(result, { load })
      ? laggingText(result, room)
      : msg`at ${share} of the load at which messages become late${spilled}`;
  // A single server may be full and reject requests.
  const hasServers = serversOf(result, load.name).count > 1;
  const ofAll =
    isFull || lost === 0 || (load.kind.family === "carriers" && isOnlyRejecting(result, room))
      ? ""
      : hasServers
        ? ` and all ${sectionOf(result, room) ? "its " : ""}servers`
        : ", but briefly saturated";
  const windows = isFull ? load.full.filter((value) => (value ?? 0) >= FULL).length : span[1] - span[0];
  // A part that is full for half of a window rejects requests in it.
  const { length: saturated } = load.full.filter((_, window) => wasSaturated(load, window));
  if (isFull && saturated > windows && load.late === undefined)
    return msg`saturated for up to ${timeOf(saturated)}`;
  const lasts = timeOf(windows);
  return msg`${share} ${usedText(load.kind)}${isFull ? (load.isPartial || windows <= FEW_WINDOWS ? " for at least" : " for") : ", averaged over"} ${lasts}${ofAll}`;
}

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
function rejected(result: Result, room: Headroom): Markup | null {
  if (!hasNoHeadroom(room) || room.lost === 0) return null;
  const { kind, part } = room.load;
  const share = sumAt(result, "series", "parts", kind.family, part, kind.lost?.metric ?? "", room.lostIn);
  return html`<small>${sentence(msg`up to ${withText(share, (value) => percentText(value, 2))} ${kind.lost?.verb ?? "refused"}`)}</small>`;
}
