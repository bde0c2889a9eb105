import { mean as meanOf } from "d3-array";
import { lastPartWindow } from "../derived/last-window.ts";
import { isUnsettledAbout } from "../json/older-members.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { constant, dividedBy, type SourcedNumber, sumAt, times } from "../text/message.ts";
import { allowedLagMs, FULL, type PartLoad, partLoads } from "./part-loads.ts";

/** Windows of parts, as a half-open range. */
type Span = readonly [from: number, to: number];

/** A part's load in its busiest time, and so how much more it could take. */
export interface Headroom {
  readonly load: PartLoad;
  /** Load as a share of the capacity, over the busiest stretch of windows. */
  readonly full: SourcedNumber;
  readonly span: Span;
  /** Largest share of its requests that the part rejected, and the window. */
  readonly lost: number;
  readonly lostIn: number;
}

/** A part that rejects a smaller share may have done so by chance. */
const LOST_MIN = 0.001;

/** A part with overload control rejects requests before it is busy all the time. */
export const hasNoHeadroom = ({ full, lost }: Pick<Headroom, "full" | "lost">): boolean =>
  full.value >= FULL || lost > LOST_MIN;

/** A part that is this busy makes many requests wait, although it is not saturated. */
export const CROWDED = 0.8;
export const hasLittleHeadroom = (part: Headroom): boolean =>
  hasNoHeadroom(part) || part.full.value >= CROWDED;

/** Whether a part's backlog still grows at the end. Its messages may not be late yet. */
export const isGrowing = (result: Result, { load }: { readonly load: Pick<PartLoad, "name"> }): boolean =>
  stuckQueues(result).includes(load.name) ||
  (result.goals ?? []).some((goal) => isUnsettledAbout(goal, load.name));

/** Number of windows before the end of the traffic in which a queue must not have caught up. */
export const LAST_WINDOWS = 6;

/** Queues whose consumers were busy all the time at the end, and whose backlogs did not shrink. */
export function stuckQueues(result: Result): string[] {
  const last = lastPartWindow(result);
  return Object.keys(hasPackets(result) || last < LAST_WINDOWS ? {} : (result.books ?? {})).filter(
    (queue) => {
      const { utilisation = [], oldestAgeMs = [], depth = [] } = result.series.parts.queues?.[queue] ?? {};
      const idle = utilisation.slice(0, last + 1).findLastIndex((share) => Number(share) <= FULL);
      const isNoLess = (values: typeof depth, since: number) => Number(values[last]) >= Number(values[since]);
      // A backlog that grows slowly may shrink for a minute by chance.
      return (
        last - idle >= LAST_WINDOWS &&
        (isNoLess(oldestAgeMs, last + 1 - LAST_WINDOWS) || isNoLess(depth, Math.ceil((idle + last) / 2)))
      );
    },
  );
}

/** Factor by which a part's load could grow; 1 if it is saturated. */
export const headroomFactor = (part: Headroom): number => (hasNoHeadroom(part) ? 1 : 1 / part.full.value);

/**
 * The headroom of every part that had load, smallest first, then by name. Assumes that load grows with traffic.
 *
 * @param isIncluded whether to include a window; default: all
 */
export function headroomByPart(
  result: Result,
  isIncluded: (window: number) => boolean = () => true,
): Headroom[] {
  const all = partLoads(result).flatMap((load): Headroom[] => {
    const stretches = stretchesOf(load.full, isIncluded);
    const fullest = load.kind.mayLag === undefined ? busiest : fullestQueue;
    const mean = fullest(result, load, stretches);
    const found =
      mean && load.kind.mayLag
        ? (whileFull(result, load, isIncluded) ?? ofBusiestConsumer(result, load, mean))
        : mean;
    if (found === undefined || found.full.value <= 0) return [];
    const { fromMs, partWindowMs } = result.series;
    let lost = 0;
    let lostIn = 0;
    load.lost.forEach((share, window) => {
      // After the traffic, a single request may be all that a window has.
      const isTail = fromMs + window * partWindowMs >= result.clock.toMs && lost > LOST_MIN;
      if (share !== null && share > lost && isIncluded(window) && !isTail) [lost, lostIn] = [share, window];
    });
    // A window in which a saturated part rejected requests was not busy by chance.
    if (load.kind.mayLag === undefined && lost > LOST_MIN && found.full.value < FULL) {
      const full = sumAt(result, "series", "parts", load.kind.family, load.part, load.metric, lostIn);
      if (full.value >= FULL) return [{ load, full, span: [lostIn, lostIn + 1], lost, lostIn }];
    }
    return [{ load, ...found, lost, lostIn }];
  });
  // A service rejects requests for lack of its fullest resource, not of the others.
  const isFuller = (other: Headroom, { load, full }: Headroom) =>
    load.kind.family === "services" &&
    other.load.part === load.part &&
    other.load.kind.lost === load.kind.lost &&
    other.full.value > full.value;
  return all
    .map((room) =>
      room.lost > 0 && all.some((other) => isFuller(other, room)) ? { ...room, lost: 0 } : room,
    )
    .sort((a, b) => rank(b) - rank(a) || b.full.value - a.full.value || (a.load.part < b.load.part ? -1 : 1));
}

/** A part that rejects less than this share, and is not busy all the time, comes after those that are. */
const FEW = 0.05;

const rank = (part: Headroom): number =>
  hasNoHeadroom(part) ? 1 + Math.max(part.lost, part.full.value >= FULL ? FEW : 0) : part.full.value;

/** Ranges of neighbouring windows that are included and have a value. */
function stretchesOf(values: PartLoad["full"], isIncluded: (window: number) => boolean): Span[] {
  const stretches: Span[] = [];
  let from = 0;
  for (let window = 0; window <= values.length; window++) {
    if (window < values.length && (values[window] ?? null) !== null && isIncluded(window)) continue;
    if (window > from) stretches.push([from, window]);
    from = window + 1;
  }
  return stretches;
}

type FullestSpan = Pick<Headroom, "full" | "span"> | undefined;

/**
 * The busiest stretch of 1, 2, 4, 8 ... windows. With few requests, some windows are busy by chance: a short stretch counts only if it is
 * busier than chance explains.
 */
function busiest(
  result: Result,
  { kind, part, metric, full }: PartLoad,
  stretches: readonly Span[],
): FullestSpan {
  const noise = noiseOf(full, stretches);
  let best: { span: Span; surely: number } | undefined;
  for (const [from, to] of stretches) {
    const upTo = summed(to - from, (window) => full[from + window] ?? 0);
    for (let length = 1; length <= to - from; length *= 2)
      for (let end = length; end < upTo.length; end++) {
        const mean = ((upTo[end] as number) - (upTo[end - length] as number)) / length;
        const lowerBound = mean - noise / Math.sqrt(length);
        if (best === undefined || lowerBound > best.surely)
          best = { span: [from + end - length, from + end], surely: lowerBound };
      }
  }
  if (best === undefined) return undefined;
  const saturated = saturatedSpan(full, stretches);
  const isDiluted = saturated !== undefined && Number(meanOf(full.slice(...best.span))) < FULL;
  const span = isDiluted ? saturated : best.span;
  const sum = sumAt(result, "series", "parts", kind.family, part, metric, span);
  return { span, full: dividedBy(sum, constant(span[1] - span[0])) };
}

/** A part that is busy all the time in this many windows in a row is not so by chance. */
const SATURATED_WINDOWS = 3;

/** The first windows in a row that show that a part was saturated. A longer stretch would also count the windows in which its load rose. */
function saturatedSpan(full: PartLoad["full"], stretches: readonly Span[]): Span | undefined {
  return stretches
    .flatMap(([from, to]) => stretchesOf(full, (at) => from <= at && at < to && (full[at] ?? 0) >= FULL))
    .find(([from, to]) => to - from >= SATURATED_WINDOWS);
}

/** How far chance lifts the busiest of these windows above the mean, estimated from differences between neighbours. */
function noiseOf(full: PartLoad["full"], stretches: readonly Span[]): number {
  const steps = stretches
    .flatMap(([from, to]) =>
      Array.from({ length: to - from - 1 }, (_, i) =>
        Math.abs((full[from + i + 1] ?? 0) - (full[from + i] ?? 0)),
      ),
    )
    .sort((a, b) => a - b);
  const middle = steps[Math.floor(steps.length / 2)] ?? 0;
  // The median difference of two normal values is 0.954 of their deviation.
  return (middle / 0.954) * (1 + Math.sqrt(2 * Math.log(steps.length + 1)));
}

/** Consumers that are busy all the time while their queue is full have no headroom, whatever lag is allowed. */
function whileFull(
  result: Result,
  { kind, part, metric, full }: PartLoad,
  isIncluded: (window: number) => boolean,
): FullestSpan {
  const { placesUtilisation: places = [] } = result.series.parts[kind.family]?.[part] ?? {};
  const window = full.findIndex(
    (busy, at) => (busy ?? 0) >= FULL && (places[at] ?? 0) >= FULL && isIncluded(at),
  );
  return window < 0
    ? undefined
    : {
        span: [window, window + 1],
        full: sumAt(result, "series", "parts", kind.family, part, metric, window),
      };
}

function ofBusiestConsumer(result: Result, { name }: PartLoad, mean: NonNullable<FullestSpan>): FullestSpan {
  const skew = consumerSkew(result, name);
  return skew === undefined ? mean : { ...mean, full: times(mean.full, constant(skew)) };
}

/** The load of a queue's busiest consumer, as a multiple of the mean. Undefined unless partitions have owners, which cannot help each other. */
export function consumerSkew(result: Result, name: string): number | undefined {
  const setting = (...keys: string[]) => scenarioValue(result, "queues", name, ...keys);
  const partitions = setting("partitions");
  const largest = setting("largest") ?? 0;
  const consumers = setting("consumers", "all") ?? setting("consumers");
  if (setting("readBy") !== "owner" || typeof partitions !== "number" || typeof consumers !== "number")
    return undefined;
  const working = Math.min(consumers, partitions);
  const share = Number(largest) + ((1 - Number(largest)) * Math.ceil(partitions / working)) / partitions;
  return share * working;
}

/** A steady load can grow only until the consumers are busy all the time, whatever lag is allowed. */
function fullestQueue(result: Result, load: PartLoad, stretches: readonly Span[]): FullestSpan {
  const backlog = highestBacklog(result, load, stretches);
  // Consumers whose calls fail get nothing done, although no message waits for them.
  const isIdle = [...load.full, ...(load.late ?? [])].every((share) => (share ?? 0) < FULL);
  if (isIdle && (backlog?.full.value ?? 0) >= FULL) return busiest(result, load, stretches);
  const end = lastPartWindow(result) + 1;
  // The gala's rushes are short, so a time between faults shows no steady load.
  const [span] = stretches
    .map(([from, to]) => [from, Math.min(to, end)] as const)
    .filter(([from, to]) => from < to && (!hasPackets(result) || (from === 0 && to === end)))
    .toSorted((a, b) => b[1] - b[0] - (a[1] - a[0]));
  if (backlog === undefined || span === undefined) return backlog;
  const { kind, part, metric } = load;
  const sumOf = (name = "") => sumAt(result, "series", "parts", kind.family, part, name, span);
  const busy = dividedBy(sumOf(metric), constant(span[1] - span[0]));
  // After a fault, consumers also work off its backlog.
  const came = sumOf(kind.mayLag?.came);
  const done = sumOf(kind.mayLag?.done[0]);
  const mean = span[0] > 0 && done.value > 0 ? times(busy, dividedBy(came, done)) : busy;
  return mean.value > backlog.full.value && (mean.value < FULL || isGrowing(result, { load }))
    ? { span, full: mean }
    : backlog;
}

/**
 * The highest ratio of the work that arrived in a stretch to the work that could be done in it and in the allowed lag. Above 1, messages
 * are late.
 */
function highestBacklog(
  result: Result,
  { kind, part, metric, full }: PartLoad,
  stretches: readonly Span[],
): FullestSpan {
  const { series } = result;
  const metrics = series.parts[kind.family]?.[part] ?? {};
  const { came = "", done: names = [] } = kind.mayLag ?? {};
  const done = names.find((name) => Object.hasOwn(metrics, name)) ?? "";
  const windows = full.length;
  const lagWindows = allowedLagMs(result, part).value / series.partWindowMs;
  const inWindow = (name: string) => (window: number) => metrics[name]?.[window] ?? 0;
  const [cameIn, doneIn, depthIn] = [came, done, "depth"].map(inWindow) as [ValueIn, ValueIn, ValueIn];
  const cameUpTo = summed(windows, cameIn);
  const doneUpTo = summed(windows, doneIn);
  const busyUpTo = summed(windows, (window) => full[window] ?? 0);
  // Idle consumers with a backlog are missing: no capacity.
  const presentUpTo = summed(windows, (window) => (doneIn(window) > 0 || depthIn(window) <= 0 ? 1 : 0));
  let best: { span: Span; until: number; there: number } | undefined;
  let most = 0;
  for (const [from, to] of stretches)
    for (let first = from; first < to; first++)
      for (let end = first + 1; end <= to; end++) {
        const until = Math.min(to, Math.ceil(end + lagWindows));
        const since = (sums: Float64Array, last: number) => (sums[last] as number) - (sums[first] as number);
        // The last window may count in part; work continues after the end of the stretch.
        const present = since(presentUpTo, until) + end + lagWindows - until;
        // The capacity is unknown until something was done.
        if (since(doneUpTo, until) <= 0) continue;
        const value = (since(cameUpTo, end) * since(busyUpTo, until)) / since(doneUpTo, until) / present;
        if (!(value > most)) continue;
        most = value;
        best = { span: [first, end], until, there: present };
      }
  if (best === undefined) return undefined;
  const { span, until, there } = best;
  const figureIn = (name: string, span: Span) =>
    sumAt(result, "series", "parts", kind.family, part, name, span);
  // Work per busy time, times the time in which consumers were present.
  const capacity = times(
    dividedBy(figureIn(done, [span[0], until]), figureIn(metric, [span[0], until])),
    constant(there),
  );
  return { span, full: dividedBy(figureIn(came, span), capacity) };
}

type ValueIn = (window: number) => number;

/** The sum of all values before each window. */
function summed(windows: number, valueIn: ValueIn): Float64Array {
  const upTo = new Float64Array(windows + 1);
  for (let window = 0; window < windows; window++)
    upTo[window + 1] = (upTo[window] as number) + valueIn(window);
  return upTo;
}
