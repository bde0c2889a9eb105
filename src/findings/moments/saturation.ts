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
  /** How many of the component's instances, such as shards or regions, were saturated, and how many it has. */
  readonly saturatedCount: number;
  readonly instanceCount: number;
}

/**
 * Timeline entries for the overloads that no fault of their component explains. For each period with errors, and for the time after the last,
 * these are the first overload in each family of components, and the first of the main bottleneck.
 */
export function saturationMoments(result: Result, errorPeriods: readonly Span[]): Moment[] {
  const bottlenecks = saturatedBottlenecks(result).map(({ load }) => load.name);
  const loads = partLoads(result)
    .filter(({ late }) => late === undefined)
    // Every caller of a saturated component may run out of connections to it, so a pool counts only as a bottleneck.
    .filter(({ kind, name }) => kind.family !== "calls" || bottlenecks.includes(name));
  const overloads = sort(overloadsOf(result, loads, errorPeriods), ({ spell }) => spell[0]);
  // A short pause does not end an outage.
  const outages = mergedSpans(
    errorPeriods.map(({ fromMs, toMs }) => ({ fromMs: fromMs - LOSS_WINDOW_MS, toMs })),
  );
  const byOutage = groups(overloads, ({ spell }) =>
    outages.findIndex(({ toMs }) => spanOf(result, spell).fromMs < toMs),
  );
  return byOutage.flatMap(([, inOutage]) =>
    firstOverloads(inOutage, bottlenecks[0]).map((overload) => momentOf(result, overload, inOutage)),
  );
}

/** @param overloads in order of time */
function firstOverloads(overloads: readonly Overload[], mainBottleneck: string | undefined): Overload[] {
  const main = overloads.find(({ load }) => load.name === mainBottleneck);
  const isFirstOfFamily = (overload: Overload) =>
    overload === overloads.find(({ load }) => load.kind.family === overload.load.kind.family);
  // A caller's entry says that it waits for connections. A later entry on its pool would date the cause after its effect.
  const isPoolAfterCaller = ({ load, spell }: Overload) =>
    load.kind.family === "calls" &&
    overloads.some((other) => other.spell[0] < spell[0] && other.load.name === callEnds(load.name)[0]);
  return overloads.filter(
    (overload) => (overload === main || isFirstOfFamily(overload)) && !isPoolAfterCaller(overload),
  );
}

const componentOf = ({ kind: { family }, name }: PartLoad): string =>
  POOLED.includes(family) ? family : `${family} ${name}`;

/** Faults and moments name a queue without its set. */
const partOf = ({ kind, name, part }: PartLoad): string => (kind.family === "queues" ? name : part);

const spanOf = (result: Result, [from, to]: Spell): Span => ({
  fromMs: startOf(result, "partWindowMs", from).value,
  toMs: startOf(result, "partWindowMs", to).value,
});

function overloadsOf(result: Result, loads: readonly PartLoad[], errorPeriods: readonly Span[]): Overload[] {
  const withoutHeadroom = new Set(
    headroomByPart(result)
      .filter((headroom) => hasNoHeadroom(headroom) || headroom.full.value >= UTILISATION_QUEUEING)
      .map(({ load }) => load.part),
  );
  const hasErrors = (window: number) =>
    errorPeriods.some((period) => overlapShare(period, spanOf(result, [window, window + 1])) > 0);
  const isOverloaded = (load: PartLoad, window: number) => {
    if (!wasSaturated(load, window) || isOfFault(result, load, window)) return false;
    // A component with few requests can be busy for a whole window, or refuse a request, and yet have headroom.
    return hasErrors(window) || ((load.full[window] ?? 0) > FULL && withoutHeadroom.has(load.part));
  };
  return groups(loads, componentOf).flatMap(([, resources]) => {
    const windows = range(resources[0]?.full.length ?? 0);
    const overloadedByWindow = windows.map((window) =>
      resources.filter((load) => isOverloaded(load, window)),
    );
    return spellsWhere(overloadedByWindow.map(({ length }) => length > 0)).map((spell) => {
      const [from, to] = spell;
      return {
        spell,
        load: greatest(overloadedByWindow[from] ?? [], ({ full }) => full[from] ?? 0) as PartLoad,
        saturatedCount: countInstances(overloadedByWindow.slice(from, to).flat()),
        instanceCount: countInstances(resources),
      };
    });
  });
}

const countInstances = (loads: readonly PartLoad[]): number => new Set(loads.map(({ part }) => part)).size;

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

/** @param inOutage all overloads of the same outage */
function momentOf(result: Result, overload: Overload, inOutage: readonly Overload[]): Moment {
  const { load, spell } = overload;
  const [from, to] = spell;
  const onlyRefuses = load.kind.lost !== undefined && (load.full[from] ?? 0) <= FULL;
  // The overload began earlier, when a fault still explained it.
  const outlastsFault = wasSaturated(load, from - 1) && isOfFault(result, load, from - 1);
  const waits = waitText(result, overload);
  const text = msg`${stateText(result, overload, onlyRefuses, outlastsFault ? "still " : "")}${waits}`;
  const busy = max(load.full.slice(from, to), Number) ?? 0;
  const usage = usageText(
    { family: load.kind.family, metric: load.kind.metric, busy, refused: 0 },
    busy < FULL,
  );
  const detail = waits.length > 0 ? [] : [{ name: usage }];
  const spans = inOutage
    .filter((other) => componentOf(other.load) === componentOf(load))
    .map((other) => spanOf(result, other.spell));
  return {
    ...moment(result, beginOf(result, overload, onlyRefuses), "overload", text, detail, partOf(load)),
    full: { text: stateText(result, overload, onlyRefuses), spans },
  };
}

/** "shop is saturated" */
function stateText(result: Result, overload: Overload, onlyRefuses: boolean, adverb = ""): Sentence {
  const { kind } = overload.load;
  const words = onlyRefuses && kind.lost ? kind.lost : kind;
  const { how: singular = "saturated", howOfMany: plural = singular } = words;
  const { name, isPlural } = subjectOf(result, overload);
  return msg`${{ name }} ${isPlural ? `are ${adverb}${plural}` : `is ${adverb}${singular}`}`;
}

/** The start of an overload's first window, or the first refusal in that window if only refusals show the overload. */
function beginOf(result: Result, { load, spell: [window] }: Overload, onlyRefuses: boolean): SourcedNumber {
  const { partWindowMs, stepWindowMs } = result.series;
  const start = sinceFault(result, startOf(result, "partWindowMs", window), partWindowMs);
  if (!onlyRefuses && !load.kind.isLevel) return start;
  // Requests are counted in shorter windows than components.
  const shortWindows = partWindowMs / stepWindowMs;
  const from = window * shortWindows;
  const to = (window + 1) * shortWindows;
  const firstRefusal = range(from, to).find(
    (short) => requests(result, [short, short + 1], "refused").value > 0,
  );
  // A level, unlike a rate, is measured at the end of its window.
  const at = startOf(result, "stepWindowMs", firstRefusal ?? (onlyRefuses ? from : to));
  return at.value > start.value ? at : start;
}

/** "shop", "the queue mails", "1 of 8 shards of rows", "all access servers" */
function subjectOf(result: Result, overload: Overload): { name: string; isPlural: boolean } {
  const { load, saturatedCount, instanceCount } = overload;
  const { kind, name } = load;
  const areAll = saturatedCount === instanceCount;
  const fraction = `${saturatedCount} of ${instanceCount}`;
  if (POOLED.includes(kind.family) && saturatedCount > 1) {
    // Only the gala's readers know of clusters and sets.
    if (!hasPackets(result) && kind.family === "clusters" && areAll)
      return { name: "all access servers", isPlural: true };
    const noun = !hasPackets(result) && kind.family === "sets" ? "databases" : kind.many;
    return { name: `${areAll ? "all" : fraction} ${noun}`, isPlural: true };
  }
  if (kind.family === "services" || kind.family === "partners") {
    if (!areAll && shardsIn(result, name) === instanceCount)
      return { name: `${fraction} ${shardWord(result, name)}s of ${name}`, isPlural: saturatedCount > 1 };
    const isInOnePlace = saturatedCount === 1 && (instanceCount > 1 || load.busiest !== undefined);
    return { name: isInOnePlace ? loadLabel(result, load) : name, isPlural: false };
  }
  if (kind.family === "sets")
    return { name: databaseWords(result, name).replace(/^database$/, "the database"), isPlural: false };
  return { name: name === kind.one ? `the ${name}` : `the ${kind.one} ${pairText(name)}`, isPlural: false };
}

/** What most threads wait for in an overload: ": threads are waiting for diary, which waits for insurer". */
function waitText(result: Result, { load: { kind, name, part }, spell: [from, to] }: Overload): Sentence {
  const isInRegion = scenarioList(result, "regions").some(({ id }) => id === placeIn(part));
  const region = isInRegion ? placeIn(part) : undefined;
  // Threads that are blocked only later are no reason for busy cores.
  const span: Spell = [from, kind.metric === "coresUtilisation" ? from + 1 : to];
  const chain = blockingCallees(result, callerOf(kind, name), span, region);
  if (chain.length === 0) return [];
  const names = chain.map((call) =>
    isPoolFull(result, call, span) ? `a connection to ${call.to}` : call.to,
  );
  const noun = kind.family === "clusters" ? "workers" : "threads";
  return msg`: ${noun} are waiting for ${{ name: names.join(", which waits for ") }}`;
}
