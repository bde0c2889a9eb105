import { callId, isMemberOf, mapId, withoutOwner } from "../../result/component-id.ts";
import { LAG_MIN_MS } from "../../result/derived/lag-min.ts";
import { durationText, rateText } from "../../result/number-text.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Span } from "../../result/span.ts";
import { overlaps } from "../strips/columns.ts";
import type { Condition } from "./condition.ts";
import { isOneOfMany, isSetFrame, type MapArrow, type MapItem, type MapNode } from "./diagram.ts";
import { type Load, type MapFigures, wholePercentText } from "./figures.ts";
import { BUILT_IN_DATABASE, type MapPartKind, titleOf } from "./parts.ts";
import { placeOf } from "./places.ts";
import type { ReplicaState } from "./replica-marks.ts";
import { sizeText } from "./size-text.ts";
import { withoutChance } from "./without-chance.ts";

/** A text on a part, perhaps after the number of a fault. Its tone is a class of the style. */
export interface Note {
  readonly text: string;
  readonly tone: "name" | "plain" | "detail" | "fault" | "lost" | "late" | "degraded" | "active";
  readonly number?: number | undefined;
}

/** What a part or an arrow shows at a moment. */
export interface Appearance {
  readonly name: string;
  /** How busy it is, "63 %", or else its rate. */
  readonly figure: string;
  /** The filled part of its bar; undefined without a bar. */
  readonly busy?: number | undefined;
  readonly notes: readonly Note[];
  readonly replicas?: readonly ReplicaState[];
  /** Classes of the style. */
  readonly states: readonly string[];
}

/** A time within one window of a run. The map shows all conditions that overlap it. */
export interface Moment extends Span {
  readonly figures: MapFigures;
}

/** A part that is busier than this makes requests wait. */
export const FULL_MIN = 0.9;
/** A backup line that is less busy carries only probes. */
const IDLE_MAX = 0.005;

const TONES: Readonly<Record<Condition["kind"], Note["tone"]>> = {
  fault: "fault",
  down: "fault",
  mask: "fault",
  breaker: "fault",
  lag: "late",
  failover: "late",
  warning: "late",
  rung: "degraded",
  route: "active",
  role: "detail",
};

/** The class that an item gets from a note. */
const STATES: Partial<Record<Note["tone"], string>> = {
  fault: "faulty",
  lost: "bad",
  late: "lagging",
  degraded: "reduced",
};

const noteOf = ({ text, kind, number }: Condition): Note => ({ text, tone: TONES[kind], number });
const lossNotes = (share: number | undefined, how: string): Note[] =>
  share ? [{ text: `${wholePercentText(share)} ${how}`, tone: "lost" }] : [];
const rateOf = ({ rate }: Load): string => (rate ? rateText(rate, rate < 100 ? 2 : 3) : "");
const windowOf = ({ figures, fromMs }: Moment): number => figures.windowAt(fromMs);
const loadOf = (node: MapNode, moment: Moment | undefined): Load =>
  moment ? withoutChance(moment.figures.result, moment.figures.node(node, windowOf(moment))) : {};
const during = (moment: Moment | undefined, ...ids: string[]): Condition[] =>
  ids.flatMap(
    (id) => moment?.figures.conditionsOf(id).filter((condition) => overlaps(condition, moment)) ?? [],
  );
const isIn = (region: string | undefined) => (condition: Condition) =>
  region === undefined || (condition.region ?? region) === region;

/** Without a moment, an item shows only its settings. */
export function appearanceOf(item: MapItem, moment?: Moment): Appearance {
  const appearance = "link" in item ? arrowAppearance(item, moment) : nodeAppearance(item, moment);
  // Several regions may report the same event, and a fault may have several effects.
  const notes = appearance.notes
    .filter(
      ({ text, number }, i, all) =>
        text !== "" && all.findIndex((other) => other.text === text && other.number === number) === i,
    )
    .map((note, i, all) => (all[i - 1]?.number === note.number ? { ...note, number: undefined } : note));
  const states = [...new Set([...appearance.states, ...notes.flatMap(({ tone }) => STATES[tone] ?? [])])];
  const notesMax = isOneOfMany(item) ? 1 : isSetFrame(item) ? 2 : Infinity;
  const set = "part" in item ? item.part.replicasOf : undefined;
  const replicas = set && moment ? moment.figures.replicaStates(set, moment) : [];
  return {
    ...appearance,
    states,
    replicas,
    notes: notes.filter(({ number }, i) => i < notesMax || number),
  };
}

function conditionsOf(
  { part, region, set, instance, inside = [] }: MapNode,
  moment: Moment | undefined,
): Condition[] {
  const member = instance ?? set?.name;
  // A set does not repeat the degradation that its services show.
  const isShownInside = ({ kind, text }: Condition) =>
    kind === "rung" && inside.some((cell) => conditionsOf(cell, moment).some((other) => other.text === text));
  const conditions = during(
    moment,
    part.kind === "replica" ? mapId("databases", part.name) : part.id,
    part.name,
  )
    .filter(isIn(region))
    .filter((condition) => !isShownInside(condition))
    .filter(({ members }) => member === undefined || members?.includes(member) !== false)
    .map((condition) =>
      member && condition.memberText ? { ...condition, text: condition.memberText } : condition,
    );
  return part.id === BUILT_IN_DATABASE && moment
    ? withSetCounts(conditions, moment.figures.setsIn(region).length)
    : conditions;
}

/** One box stands for the databases of several sets, so a fault says how many of them it hits. */
const withSetCounts = (conditions: readonly Condition[], sets: number): Condition[] =>
  conditions.map((condition) => {
    const { size } = new Set(
      conditions.flatMap(({ text, members = [] }) => (text === condition.text ? members : [])),
    );
    return size > 0 && size < sets ? { ...condition, text: `fault in ${size} of ${sets} sets` } : condition;
  });

function nodeAppearance(node: MapNode, moment: Moment | undefined): Appearance {
  const { part, shape, instance } = node;
  const name = part.kind === "campus" ? `Data centre ${part.name}` : titleOf(part);
  const load = shape === "stub" ? {} : loadOf(node, moment);
  // A stub has the conditions of a whole database, and its instances have their own.
  const isOfWhole = ({ kind }: Condition) => kind === "warning" || kind === "breaker";
  const conditions = conditionsOf(node, moment).filter((condition) =>
    shape === "stub" ? isOfWhole(condition) : instance === undefined || !isOfWhole(condition),
  );
  const description = descriptionOf(node, moment);
  const lost = lostPlaces(node, load, moment);
  if (lost.isDown || conditions.some(({ kind }) => kind === "down")) {
    const shown = conditions.filter(({ kind }) => kind === "down" || kind === "fault" || kind === "mask");
    const notes = [description, ...shown.map(noteOf)];
    return { name, figure: "", notes, states: ["down"] };
  }
  if (isIdleBackup(node, load, moment)) {
    const faults = conditions.filter(({ kind }) => kind !== "route");
    return { name, figure: "idle", notes: faults.map(noteOf), states: ["idle"] };
  }
  const notes = [description, ...lost.notes, ...problemNotes(node, conditions, load)];
  if (part.kind === "users" && load.failed === 0)
    notes.push({ text: load.rate === 0 ? "no requests" : "no errors", tone: "detail" });
  // Neutral access servers have no limit.
  const busy = part.kind === "access" && (load.busy ?? 0) < IDLE_MAX ? undefined : load.busy;
  // The arrows from users, and the cells in a set, have figures of their own.
  const hasRate = shape !== "frame" && !(part.kind === "users" && shape === "box");
  const figure = busy !== undefined ? wholePercentText(Math.min(1, busy)) : hasRate ? rateOf(load) : "";
  return { name, figure, busy, notes, states: [] };
}

/** The kinds of parts that have no size to show. */
const KIND_NAMES: Partial<Record<MapPartKind, string>> = { partner: "external service", queue: "queue" };

/** What a part is: its size, its place, or its role in a database. */
function descriptionOf(node: MapNode, moment: Moment | undefined): Note {
  const { part, shape, instance, detail = "" } = node;
  if (part.id === BUILT_IN_DATABASE && (moment?.figures.setsIn().length ?? 0) > 1)
    return { text: "one in each set", tone: "detail" };
  if (shape === "box") {
    return {
      text: KIND_NAMES[part.kind] ?? sizeText(node, moment?.figures.result, moment?.toMs ?? 0),
      tone: "detail",
    };
  }
  if (!isMemberOf(part.id, "databases")) return { text: detail, tone: "detail" };
  const beforeMs = moment?.toMs ?? 0;
  const failovers = (moment?.figures.conditionsOf(mapId("databases", part.name)) ?? []).filter(
    ({ kind, fromMs }) => kind === "failover" && fromMs < beforeMs,
  );
  const promoted = failovers.filter(({ toMs }) => toMs < beforeMs).flatMap(({ members = [] }) => members);
  if (instance === undefined)
    return promoted.length < failovers.length
      ? { text: `failover to ${failovers.at(-1)?.members?.[0]}`, tone: "late" }
      : { text: `primary in ${promoted.at(-1) ?? part.campus}`, tone: "detail" };
  if (promoted.at(-1) === instance) return { text: "new primary", tone: "active" };
  if (part.kind === "database" && promoted.length === 0) return { text: "primary", tone: "active" };
  if (part.kind === "database" || promoted.includes(instance))
    return { text: "former primary", tone: "detail" };
  return { text: part.settings?.sync === true ? "sync replica" : "replica", tone: "detail" };
}

/** What the loss of a region or of campuses means for a part that stands there. */
function lostPlaces(node: MapNode, load: Load, moment: Moment | undefined) {
  const { part, region, set, shape } = node;
  const lossOf = (...ids: string[]) => during(moment, ...ids).find(({ kind }) => kind === "down");
  const campus = shape === "stub" ? undefined : (set ?? part).campus;
  const regions = part.kind === "line" ? (part.members ?? []) : [region];
  const loss =
    lossOf(...regions.map((name) => mapId("regions", name ?? "")), mapId("campuses", campus ?? "")) ??
    lossOfQueue(node, moment);
  if (moment === undefined || part.kind === "users") return { isDown: false, notes: [] };
  if (loss !== undefined) {
    const movedMs = loss.fromMs + Number(scenarioValue(moment.figures.result, "sets", "elsewhere"));
    const followsSet = isMemberOf(part.id, "queues") && part.settings?.in === undefined;
    const isWorking = followsSet ? (load.busy ?? 0) > 0 : part.kind === "set" && (load.rate ?? 0) > 0;
    const hasMoved = isWorking && movedMs <= moment.fromMs;
    const notes: Note[] = hasMoved ? [{ text: "served elsewhere", tone: "active" }] : [];
    return { isDown: !hasMoved, notes };
  }
  const notes = (shape === "box" ? (part.campuses ?? []) : []).flatMap((name): Note[] => {
    const lost = lossOf(mapId("campuses", name));
    return lost && isIn(region)(lost) ? [{ ...noteOf(lost), text: `data centre ${name} down` }] : [];
  });
  return { isDown: false, notes };
}

/** The loss of the last place of a queue. Its box stands for the campuses of one region, and its stub for all. */
function lossOfQueue({ part, region, shape }: MapNode, moment: Moment | undefined): Condition | undefined {
  if (moment === undefined || !isMemberOf(part.id, "queues")) return undefined;
  const losses = (part.campuses ?? []).flatMap((campus) => {
    const home = placeOf(moment.figures.result, "idc", campus);
    if (shape !== "stub" && home !== region) return [];
    return [
      during(moment, mapId("regions", home), mapId("campuses", campus)).find(({ kind }) => kind === "down"),
    ];
  });
  return losses.includes(undefined) ? undefined : losses[0];
}

/** The figure of a window may include traffic that comes only after the switch to the line. */
function isIdleBackup({ part }: MapNode, { busy = 0 }: Load, moment: Moment | undefined): boolean {
  if (part.kind !== "line" || part.index === 0 || moment === undefined) return false;
  const { figures } = moment;
  const switches = figures.conditionsOf(part.id).filter(({ kind, text }) => kind === "route" && text === "");
  const isSwitched = (span: Span) => switches.some((condition) => overlaps(condition, span));
  return !isSwitched(moment) && (busy < IDLE_MAX || isSwitched(figures.span(windowOf(moment))));
}

/** Faults, reactions and losses, the most important first. A mask or a lag takes the place of the fault that explains it, and gets its number. */
function problemNotes({ part }: MapNode, conditions: readonly Condition[], load: Load): Note[] {
  const all = (...kinds: Condition["kind"][]) => conditions.filter(({ kind }) => kinds.includes(kind));
  const inPlaceOf = (faults: readonly Condition[], effect: Note | false): Note[] =>
    effect
      ? [{ ...effect, number: faults[0]?.number ?? effect.number }, ...faults.slice(1).map(noteOf)]
      : faults.map(noteOf);
  const { lagMs = 0, leftOut = 0 } = load;
  const [mask] = all("mask");
  const isLate = lagMs >= LAG_MIN_MS[part.kind === "queue" ? "queue" : "replica"];
  const lag = `${part.id === BUILT_IN_DATABASE ? "replica lag" : "lag"} ${durationText(lagMs, 2)}`;
  const features = [...new Set(all("rung").map(({ text }) => text))];
  const without = features.length > 1 ? `${features.length} features` : features[0];
  const servers = Math.round(leftOut);
  const losses = [
    ...lossNotes(
      load.failed,
      part.kind === "users" ? "errors" : part.kind === "carrier" ? "dropped" : "failed",
    ),
    ...lossNotes(load.refused, "refused"),
  ];
  return [
    ...inPlaceOf(all("fault"), mask !== undefined && noteOf(mask)),
    ...all("breaker", "failover", "warning", "route").map(noteOf),
    ...inPlaceOf(all("lag"), isLate && { text: lag, tone: "late" }),
    ...losses,
    { text: servers > 0 ? `${servers} ${servers === 1 ? "server" : "servers"} removed` : "", tone: "lost" },
    { text: without === undefined ? "" : `without ${without}`, tone: "degraded" },
    ...all("role").map(noteOf),
  ];
}

function arrowAppearance(arrow: MapArrow, moment: Moment | undefined): Appearance {
  const { link, from, to, shape } = arrow;
  const request = isMemberOf(link.from, "requests") ? withoutOwner(link.from) : undefined;
  const name = shape === "cache" ? "cache" : from.part.kind === "access" ? (request ?? "") : "";
  if (during(moment, mapId("regions", from.region ?? "")).some(({ kind }) => kind === "down"))
    return { name, figure: "", notes: [], states: ["down"] };
  const load = moment
    ? withoutChance(moment.figures.result, moment.figures.arrow(arrow, windowOf(moment)))
    : {};
  const id = request !== undefined || link.kind === "place" ? callId("access", link.to) : link.id;
  const hits = load.hit === undefined ? "" : `${wholePercentText(load.hit)} hits`;
  const isFull = (node: MapNode) => (loadOf(node, moment).busy ?? 0) >= FULL_MIN;
  // The caller is full because its threads wait for a part that is full or faulty.
  const isWaiting = isFull(from) && (isFull(to) || conditionsOf(to, moment).some(({ number }) => number));
  const notes = [
    ...during(moment, id).filter(isIn(from.region)).map(noteOf),
    // Users say themselves how many of their requests are unanswered.
    ...(request === undefined ? lossNotes(load.failed, "failed") : []),
  ];
  return {
    name,
    figure: shape === "cache" ? hits : rateOf(load),
    notes,
    states: isWaiting ? ["waiting"] : [],
  };
}
