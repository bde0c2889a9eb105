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
import { queueSizeText, sizeText } from "./size-text.ts";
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
  const notes = withoutRepeats(appearance.notes);
  const states = [...new Set([...appearance.states, ...notes.flatMap(({ tone }) => STATES[tone] ?? [])])];
  const notesMax = notesMaxOf(item);
  const set = "part" in item ? item.part.replicasOf : undefined;
  const replicas = set && moment ? moment.figures.replicaStates(set, moment) : [];
  return {
    ...appearance,
    states,
    replicas,
    notes: notes.filter(({ number }, i) => i < notesMax || number),
  };
}

/** Shows each note once, and a fault's number only on the first of its notes. Several regions may report the same event. */
function withoutRepeats(notes: readonly Note[]): Note[] {
  const isFirst = ({ text, number }: Note, i: number) =>
    notes.findIndex((other) => other.text === text && other.number === number) === i;
  const distinct = notes.filter((note, i) => note.text !== "" && isFirst(note, i));
  return distinct.map((note, i) =>
    distinct[i - 1]?.number === note.number ? { ...note, number: undefined } : note,
  );
}

/** How many notes an item shows, apart from those with a fault's number. */
function notesMaxOf(item: MapItem): number {
  if (isOneOfMany(item)) return 1;
  return isSetFrame(item) ? 2 : Infinity;
}

/** The faults and reactions that concern a node at a moment. */
function conditionsOf(
  { part, region, set, instance, inside = [] }: MapNode,
  moment: Moment | undefined,
): Condition[] {
  const member = instance ?? set?.name;
  // A set does not repeat the degradation that its services show.
  const isShownInside = ({ kind, text }: Condition) =>
    kind === "rung" && inside.some((cell) => conditionsOf(cell, moment).some((other) => other.text === text));
  const id = part.kind === "replica" ? mapId("databases", part.name) : part.id;
  // Old results have only the name of a faulty component, which a request type may have, too.
  const conditions = during(moment, id, ...(part.kind === "users" ? [] : [part.name]))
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
  const { part, shape } = node;
  const name = part.kind === "campus" ? `Data centre ${part.name}` : titleOf(part);
  const load = shape === "stub" ? {} : loadOf(node, moment);
  const conditions = conditionsOf(node, moment).filter((condition) => belongsTo(node, condition));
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
  if (busy !== undefined)
    return { name, figure: wholePercentText(Math.min(1, busy)), busy, notes, states: [] };
  // The arrows from users, and the cells in a set, have rates of their own.
  const showsRate = shape !== "frame" && !(part.kind === "users" && shape === "box");
  return { name, figure: showsRate ? rateOf(load) : "", busy, notes, states: [] };
}

/** If a database is drawn as a stub and its instances, the stub shows warnings and breakers, and the instances show all else. */
function belongsTo({ shape, instance }: MapNode, { kind }: Condition): boolean {
  const isOfWholeDatabase = kind === "warning" || kind === "breaker";
  if (shape === "stub") return isOfWholeDatabase;
  return instance === undefined || !isOfWholeDatabase;
}

function kindOrSize(node: MapNode, moment: Moment | undefined): string {
  if (node.part.kind === "partner") return "external service";
  return node.part.kind === "queue"
    ? queueSizeText(node)
    : sizeText(node, moment?.figures.result, moment?.toMs ?? 0);
}

/** What a part is: its size, its place, or its role in a database. */
function descriptionOf(node: MapNode, moment: Moment | undefined): Note {
  const { part, shape, detail = "" } = node;
  if (part.id === BUILT_IN_DATABASE && (moment?.figures.setsIn().length ?? 0) > 1)
    return { text: "one in each set", tone: "detail" };
  if (shape === "box") return { text: kindOrSize(node, moment), tone: "detail" };
  if (!isMemberOf(part.id, "databases")) return { text: detail, tone: "detail" };
  return databaseRole(node, moment);
}

/** The role of a database's instance after the failovers so far. A node for the whole database says where its primary is. */
function databaseRole({ part, instance }: MapNode, moment: Moment | undefined): Note {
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

/** Whether a part is down because its region or data centre is. A service that has lost only some data centres gets a note for each. */
function lostPlaces(
  node: MapNode,
  load: Load,
  moment: Moment | undefined,
): { isDown: boolean; notes: Note[] } {
  const { part, region, shape } = node;
  if (moment === undefined || part.kind === "users") return { isDown: false, notes: [] };
  const loss = lossOfPlace(node, moment) ?? lossOfQueue(node, moment);
  if (loss !== undefined) {
    if (hasMoved(node, load, loss, moment))
      return { isDown: false, notes: [{ text: "served elsewhere", tone: "active" }] };
    return { isDown: true, notes: [] };
  }
  const notes: Note[] = [];
  const campuses = shape === "box" ? part.campuses : undefined;
  for (const name of campuses ?? []) {
    const campusLoss = lossOf(moment, mapId("campuses", name));
    if (campusLoss && isIn(region)(campusLoss))
      notes.push({ ...noteOf(campusLoss), text: `data centre ${name} down` });
  }
  return { isDown: false, notes };
}

const lossOf = (moment: Moment, ...ids: string[]): Condition | undefined =>
  during(moment, ...ids).find(({ kind }) => kind === "down");

/** The loss of a node's region or data centre. A line depends on the regions at both ends. */
function lossOfPlace({ part, region, set, shape }: MapNode, moment: Moment): Condition | undefined {
  const campus = shape === "stub" ? undefined : (set ?? part).campus;
  const regions = part.kind === "line" ? (part.members ?? []) : [region];
  return lossOf(
    moment,
    ...regions.map((name) => mapId("regions", name ?? "")),
    mapId("campuses", campus ?? ""),
  );
}

/** Whether a set, or a queue that follows its set, works in another data centre after the time `sets.elsewhere`. */
function hasMoved({ part }: MapNode, { busy = 0, rate = 0 }: Load, loss: Condition, moment: Moment): boolean {
  const movedMs = loss.fromMs + Number(scenarioValue(moment.figures.result, "sets", "elsewhere"));
  const followsSet = isMemberOf(part.id, "queues") && part.settings?.in === undefined;
  const isWorking = followsSet ? busy > 0 : part.kind === "set" && rate > 0;
  return isWorking && movedMs <= moment.fromMs;
}

/** The loss of the last place of a queue. Its box stands for the campuses of one region, and its stub for all. */
function lossOfQueue({ part, region, shape }: MapNode, moment: Moment): Condition | undefined {
  if (!isMemberOf(part.id, "queues")) return undefined;
  const regionOf = (campus: string) => placeOf(moment.figures.result, "idc", campus);
  const losses = (part.campuses ?? [])
    .filter((campus) => shape === "stub" || regionOf(campus) === region)
    .map((campus) => lossOf(moment, mapId("regions", regionOf(campus)), mapId("campuses", campus)));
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

const FAILURE_WORDS: Partial<Record<MapPartKind, string>> = { users: "errors", carrier: "dropped" };

/** Faults, reactions and losses, the most important first. A mask or a lag takes the place of the fault that explains it, and gets its number. */
function problemNotes({ part }: MapNode, conditions: readonly Condition[], load: Load): Note[] {
  const ofKinds = (...kinds: Condition["kind"][]) => conditions.filter(({ kind }) => kinds.includes(kind));
  const inPlaceOf = (faults: readonly Condition[], effect: Note | undefined): Note[] =>
    effect
      ? [{ ...effect, number: faults[0]?.number ?? effect.number }, ...faults.slice(1).map(noteOf)]
      : faults.map(noteOf);
  const { lagMs = 0, leftOut = 0 } = load;
  const [mask] = ofKinds("mask");
  const isLate = lagMs >= LAG_MIN_MS[part.kind === "queue" ? "queue" : "replica"];
  const lag = `${part.id === BUILT_IN_DATABASE ? "replica lag" : "lag"} ${durationText(lagMs, 2)}`;
  const features = [...new Set(ofKinds("rung").map(({ text }) => text))];
  const without = features.length > 1 ? `${features.length} features` : features[0];
  const servers = Math.round(leftOut);
  return [
    ...inPlaceOf(ofKinds("fault"), mask && noteOf(mask)),
    ...ofKinds("breaker", "failover", "warning", "route").map(noteOf),
    ...inPlaceOf(ofKinds("lag"), isLate ? { text: lag, tone: "late" } : undefined),
    ...lossNotes(load.failed, FAILURE_WORDS[part.kind] ?? "failed"),
    ...lossNotes(load.refused, "refused"),
    { text: servers > 0 ? `${servers} ${servers === 1 ? "server" : "servers"} removed` : "", tone: "lost" },
    { text: without === undefined ? "" : `without ${without}`, tone: "degraded" },
    ...ofKinds("role").map(noteOf),
  ];
}

function arrowAppearance(arrow: MapArrow, moment: Moment | undefined): Appearance {
  const { link, from, to, shape } = arrow;
  const request = isMemberOf(link.from, "requests") ? withoutOwner(link.from) : undefined;
  const requestName = from.part.kind === "access" ? request : undefined;
  const name = shape === "cache" ? "cache" : (requestName ?? "");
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
