import { greatest, groups, max, range, sort } from "d3-array";
import { callEnds, isCallTo, placeIn, withoutPlace } from "../../result/component-id.ts";
import { LOSS_WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { type Spell, spellsWhere } from "../../result/derived/spells.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import {
  blockingCallees,
  callerOf,
  isPoolFull,
  saturatedBottlenecks,
} from "../../result/parts/bottlenecks.ts";
import { hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import { pairText } from "../../result/parts/kinds.ts";
import { FULL, type PartLoad, partLoads, wasSaturated } from "../../result/parts/part-loads.ts";
import { scenarioList, shardsIn } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, overlapShare, type Span } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import { msg, type Sentence, type SourcedNumber } from "../../result/text/message.ts";
import { databaseWords, loadLabel, shardWord } from "../first-screen/words.ts";
import { usageText } from "../form/miss-rows.ts";
import { type Moment, moment, requests, sinceFault, startOf } from "./moment.ts";

/** Work waits for a part that is this busy. */
export const UTILISATION_QUEUEING = 0.9;
/** A part needs this long to catch up after a fault. If it is still saturated then, the fault is not the reason. */
const AFTERMATH_MS = 60_000;
/** The parts of these families count as one component. */
const POOLED = ["clusters", "carriers", "sets"];

/** Consecutive windows of `series.parts` in which a component was saturated. */
interface Overload {
  readonly spell: Spell;
  /** The resource that was saturated first. */
  readonly load: PartLoad;
  /** The number of the component's parts that were saturated, and of all its parts. */
  readonly parts: number;
  readonly of: number;
}

/**
 * The overloads that no fault of their component explains. For each period with errors, and for the time after the last, these are the first
 * overload in each family, and the first of the main bottleneck.
 */
export function saturationMoments(result: Result, periods: readonly Span[]): Moment[] {
  const bottlenecks = saturatedBottlenecks(result).map(({ load }) => load.name);
  // Every caller of a saturated part may run out of connections to it: only bottlenecks count.
  const loads = partLoads(result).filter(
    ({ kind, name, late }) => late === undefined && (kind.family !== "calls" || bottlenecks.includes(name)),
  );
  const all = sort(overloadsOf(result, loads, periods), ({ spell }) => spell[0]);
  // A short pause does not end an outage.
  const ends = mergedSpans(
    periods.map(({ fromMs, toMs }) => ({ fromMs: fromMs - LOSS_WINDOW_MS, toMs })),
  ).map(({ toMs }) => toMs);
  const byPeriod = groups(all, ({ spell }) => ends.find((endMs) => spanOf(result, spell).fromMs < endMs));
  return byPeriod.flatMap(([, some]) => {
    const main = some.find(({ load }) => load.name === bottlenecks[0]);
    const isFirst = (one: Overload) =>
      one === some.find(({ load }) => load.kind.family === one.load.kind.family);
    // A caller's entry says that it waits for connections. A later entry on its pool would date the cause after its effect.
    const isAfterCaller = ({ load, spell }: Overload) =>
      load.kind.family === "calls" &&
      some.some((other) => other.spell[0] < spell[0] && other.load.name === callEnds(load.name)[0]);
    return some
      .filter((one) => (one === main || isFirst(one)) && !isAfterCaller(one))
      .map((one) => momentOf(result, one, some));
  });
}

const componentOf = ({ kind: { family }, name }: PartLoad): string =>
  POOLED.includes(family) ? family : `${family} ${name}`;

/** Faults and moments name a queue without its set. */
const partOf = ({ kind, name, part }: PartLoad): string => (kind.family === "queues" ? name : part);

const spanOf = (result: Result, [from, to]: Spell): Span => ({
  fromMs: startOf(result, "partWindowMs", from).value,
  toMs: startOf(result, "partWindowMs", to).value,
});

function overloadsOf(result: Result, loads: readonly PartLoad[], periods: readonly Span[]): Overload[] {
  const scarce = new Set(
    headroomByPart(result).flatMap((room) =>
      hasNoHeadroom(room) || room.full.value >= UTILISATION_QUEUEING ? room.load.part : [],
    ),
  );
  const hasErrors = (w: number) =>
    periods.some((period) => overlapShare(period, spanOf(result, [w, w + 1])) > 0);
  // A part with few requests can be busy for a whole window, or refuse a request, and yet have headroom.
  const isOverloaded = (load: PartLoad, w: number) =>
    wasSaturated(load, w) && (hasErrors(w) || ((load.full[w] ?? 0) > FULL && scarce.has(load.part)));
  const countOf = (some: readonly PartLoad[]) => new Set(some.map(({ part }) => part)).size;
  return groups(loads, componentOf).flatMap(([, own]) => {
    const byWindow = range(own[0]?.full.length ?? 0).map((w) =>
      own.filter((load) => isOverloaded(load, w) && !isOfFault(result, load, w)),
    );
    return spellsWhere(byWindow.map(({ length }) => length > 0)).flatMap((spell) => {
      const load = greatest(byWindow[spell[0]] ?? [], ({ full }) => full[spell[0]] ?? 0);
      return load ? { spell, load, parts: countOf(byWindow.slice(...spell).flat()), of: countOf(own) } : [];
    });
  });
}

/** A fault explains a saturation in its aftermath only if the part has not calmed down in between. */
function isOfFault(result: Result, load: PartLoad, window: number): boolean {
  if (isStruck(result, partOf(load), window, result.series.partWindowMs)) return true;
  return (
    isStruck(result, partOf(load), window) &&
    wasSaturated(load, window - 1) &&
    isOfFault(result, load, window - 1)
  );
}

/** Whether a fault of the part, or of a part that it calls, explains the window: during the fault, and shortly after. */
export function isStruck(
  { incidents = [], series }: Result,
  part: string,
  window: number,
  afterMs = AFTERMATH_MS,
): boolean {
  const atMs = series.fromMs + window * series.partWindowMs;
  return incidents.some(
    (incident) =>
      // Nobody expects a deployment to overload its service.
      !hasTrait(incident, "restarts servers") &&
      (incident.part === part || isCallTo(withoutPlace(part), incident.part)) &&
      atMs + series.partWindowMs > incident.atMs &&
      atMs < (incident.untilMs ?? Number.POSITIVE_INFINITY) + afterMs,
  );
}

/** @param all the overloads of the same period */
function momentOf(result: Result, overload: Overload, all: readonly Overload[]): Moment {
  const { load, spell } = overload;
  const { kind, metric } = load;
  const busy = max(load.full.slice(...spell), Number) ?? 0;
  const isRefusing = kind.lost !== undefined && (load.full[spell[0]] ?? 0) <= FULL;
  const { how = "saturated", howOfMany = how } = (isRefusing && kind.lost) || kind;
  const { name, isPlural } = subjectOf(result, overload);
  const stateText = (adverb = "") =>
    msg`${{ name }} ${isPlural ? `are ${adverb}${howOfMany}` : `is ${adverb}${how}`}`;
  // The overload began earlier, when a fault still explained it.
  const outlastsFault = wasSaturated(load, spell[0] - 1) && isOfFault(result, load, spell[0] - 1);
  const waits = waitText(result, overload);
  const usage = usageText({ family: kind.family, metric, busy, refused: 0 }, busy < FULL);
  const own = all.filter((other) => componentOf(other.load) === componentOf(load));
  return {
    ...moment(
      result,
      beginOf(result, overload, isRefusing),
      "overload",
      msg`${stateText(outlastsFault ? "still " : "")}${waits}`,
      waits.length > 0 ? [] : [{ name: usage }],
      partOf(load),
    ),
    full: { text: stateText(), spans: own.map((one) => spanOf(result, one.spell)) },
  };
}

/** The start of an overload's first window, or the first refusal in that window if only refusals show the overload. */
function beginOf(result: Result, { load, spell: [first] }: Overload, isRefusing: boolean): SourcedNumber {
  const { partWindowMs, stepWindowMs } = result.series;
  const start = sinceFault(result, startOf(result, "partWindowMs", first), partWindowMs);
  if (!isRefusing && !load.kind.isLevel) return start;
  const each = partWindowMs / stepWindowMs;
  const refusal = range(first * each, (first + 1) * each).find(
    (w) => requests(result, [w, w + 1], "refused").value > 0,
  );
  // A level is measured at the end of its window.
  const at = startOf(result, "stepWindowMs", refusal ?? (isRefusing ? first : first + 1) * each);
  return at.value > start.value ? at : start;
}

/** "shop", "the queue mails", "1 of 8 shards of rows", "all access servers" */
function subjectOf(result: Result, { load, parts, of }: Overload): { name: string; isPlural: boolean } {
  const { kind, name } = load;
  if (POOLED.includes(kind.family) && parts > 1) {
    // Only the gala's readers know of clusters and sets.
    if (!hasPackets(result) && kind.family === "clusters" && parts === of)
      return { name: "all access servers", isPlural: true };
    const many = !hasPackets(result) && kind.family === "sets" ? "databases" : kind.many;
    return { name: `${parts < of ? `${parts} of ${of}` : "all"} ${many}`, isPlural: true };
  }
  if (kind.family === "services" || kind.family === "partners") {
    if (parts < of && shardsIn(result, name) === of)
      return { name: `${parts} of ${of} ${shardWord(result, name)}s of ${name}`, isPlural: parts > 1 };
    return {
      name: parts === 1 && (of > 1 || load.busiest) ? loadLabel(result, load) : name,
      isPlural: false,
    };
  }
  if (kind.family === "sets")
    return { name: databaseWords(result, name).replace(/^database$/, "the database"), isPlural: false };
  return { name: name === kind.one ? `the ${name}` : `the ${kind.one} ${pairText(name)}`, isPlural: false };
}

/** What most threads wait for in an overload: ": threads are waiting for diary, which waits for insurer". */
function waitText(result: Result, { load: { kind, name, part }, spell: [from, to] }: Overload): Sentence {
  const region = scenarioList(result, "regions").some(({ id }) => id === placeIn(part))
    ? placeIn(part)
    : undefined;
  // Threads that are blocked only later are no reason for busy cores.
  const span: Spell = [from, kind.metric === "coresUtilisation" ? from + 1 : to];
  const waited = blockingCallees(result, callerOf(kind, name), span, region);
  if (waited.length === 0) return [];
  const names = waited.map(
    (callee) => `${isPoolFull(result, callee, span) ? "a connection to " : ""}${callee.to}`,
  );
  const what = kind.family === "clusters" ? "workers" : "threads";
  return msg`: ${what} are waiting for ${{ name: names.join(", which waits for ") }}`;
}
