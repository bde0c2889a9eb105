import { greatest, groups, max, range } from "d3-array";
import { callEnds, isCallTo, placeIn, withoutPlace } from "../../result/component-id.ts";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import {
  REPORTED_MIN,
  REPORTED_SHARE_MIN,
  WINDOW_MS,
  type Window,
} from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES, lossShareText } from "../../result/derived/losses.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { countText, percentText } from "../../result/number-text.ts";
import {
  blockingCallees,
  callerOf,
  fullShards,
  isPoolFull,
  saturatedBottlenecks,
} from "../../result/parts/bottlenecks.ts";
import { hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import { pairText } from "../../result/parts/kinds.ts";
import { allowedLagMs, FULL, type PartLoad, partLoads, wasSaturated } from "../../result/parts/part-loads.ts";
import { scenarioList, scenarioValue, shardsIn, textMember } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import {
  countAt,
  dividedBy,
  maxAt,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { databaseWords, partLabel, shardWord } from "../first-screen/words.ts";
import type { Moment } from "../run/finding.ts";
import { timesText } from "../sizes-text.ts";
import { moment, requests, sinceFault, startOf } from "./moment.ts";
import { RETRIES_MIN } from "./traffic.ts";

/** Work waits for a part that is this busy. */
const UTILISATION_QUEUEING = 0.9;
/** An increase in load by this factor within a window explains an overload. */
const GROWS = 1.25;
/** Parts of a family that give way within this time are counted together. */
const TOGETHER_MS = 60_000;

/** A part needs this long to catch up after a fault. If it is still saturated then, the fault is not the reason. */
const AFTERMATH_MS = 60_000;

/** Families whose parts need no noun before their names: "shop is saturated". */
const UNIQUE_NAMES = new Set(["services", "partners"]);

/** A part that became overloaded: the first window, and the metric that was above its limit. */
interface SaturatedPart {
  readonly load: PartLoad;
  readonly window: number;
  readonly metric: string;
  readonly above: number;
  readonly how: string;
  readonly howOfMany: string;
}

/**
 * The time at which the first part of each family became overloaded without a fault, and the number of parts that followed within a minute.
 *
 * @param late queues with enough late messages to report
 */
export function saturationMoments(
  result: Result,
  windows: readonly Window[],
  late: readonly string[],
): Moment[] {
  const bottleneckNames = new Set(saturatedBottlenecks(result).map(({ load }) => load.name));
  const rooms = headroomByPart(result);
  // A part with few requests can be busy for a whole window, and yet have headroom.
  const isByChance = ({ load, window }: SaturatedPart) =>
    load.late === undefined &&
    !isHurt(result, windows, window) &&
    rooms.some(
      (room) =>
        room.load.kind === load.kind &&
        room.load.part === load.part &&
        !hasNoHeadroom(room) &&
        room.full.value < UTILISATION_QUEUEING,
    );
  const all = partLoads(result)
    // Every caller of a saturated part may run out of connections to it: only bottlenecks count.
    .filter(({ kind, name }) => kind.family !== "calls" || bottleneckNames.has(name))
    .flatMap((load) => overloadsOf(result, load, windows, late))
    .filter((one) => !isByChance(one))
    .sort((a, b) => a.window - b.window);
  // The line of a caller says that it waits for connections. A later line on its pool would date the cause after its effect.
  const found = all.filter(
    ({ load, window }) =>
      load.kind.family !== "calls" ||
      !all.some((other) => other.window < window && other.load.name === callEnds(load.name)[0]),
  );
  // A queue that rejects messages is news, although its consumers have fallen behind before.
  const firsts = groups(found, ({ load }) => `${load.kind.family} ${load.late === undefined}`).map(
    ([, some]) => {
      const first = some[0] as SaturatedPart;
      // Both directions of a line are one line.
      const names = new Set(found.flatMap(({ load }) => (load.kind === first.load.kind ? [load.name] : [])));
      return momentOf(result, first, names.size === 1);
    },
  );
  // A service that gave way first must not hide the main bottleneck.
  const [mainName = ""] = bottleneckNames;
  const main = found.find(({ load }) => load.kind.family === "services" && load.name === mainName);
  const isTold = firsts.some(({ text, detail }) =>
    [...text, ...detail].some(
      (word) => typeof word === "object" && "name" in word && word.name.split(/[\s,:]+/).includes(mainName),
    ),
  );
  return main === undefined || isTold ? firsts : [momentOf(result, main, true), ...firsts];
}

/** The ways in which a part became overloaded, each from its first window on. */
function overloadsOf(
  result: Result,
  load: PartLoad,
  windows: readonly Window[],
  lateQueues: readonly string[],
): SaturatedPart[] {
  const { kind, name, full, lost, late, metric } = load;
  const { lost: turned } = kind;
  const first = (values: PartLoad["full"], above: number, counts = (_window: number) => true) =>
    values.findIndex(
      (value, window) =>
        value !== null && value > above && !isStruck(result, subjectOf(load), window) && counts(window),
    );
  const since = (
    window: number,
    by: string,
    above: number,
    { how = "saturated", howOfMany = how }: Pick<PartLoad["kind"], "how" | "howOfMany"> = kind,
  ): SaturatedPart[] => (window < 0 ? [] : [{ load, window, metric: by, above, how, howOfMany }]);
  if (late === undefined) {
    const isHarmful = (window: number) => isHurt(result, windows, window) && !isMinorEpisode(lost, window);
    return [
      ...since(startOfSaturation(result, load, first(full, FULL)), metric, FULL),
      ...since(first(lost, REPORTED_SHARE_MIN, isHarmful), turned?.metric ?? "", REPORTED_SHARE_MIN, turned),
    ];
  }
  if (!lateQueues.includes(name)) return [];
  const isWorse = (window: number) => !catchesUp(result, load, window) && hasBacklog(result, load, window);
  const window = first(late, 1, isWorse);
  // Any backlog shrinks once the traffic is over.
  const isCatchingUp = window <= lastPartWindow(result) && isShrinking(result, load, window);
  // Without a reason for a backlog, messages may be late only because their work takes long.
  const lagging =
    whyLate(result, load, window).length > 0
      ? "so far behind that messages are late"
      : "late with its messages";
  const text = isCatchingUp ? "catching up, but its messages are still late" : lagging;
  return since(window, "oldestAgeMs", allowedLagMs(result, name).value, { how: text });
}

/** A backlog is past its peak below this share of it. */
const PAST_PEAK = 0.75;

/** Messages may become late only when the backlog of a past rush has been shrinking for a while. */
function isShrinking(
  { series, clock, incidents = [] }: Result,
  { kind, part }: PartLoad,
  window: number,
): boolean {
  const { depth = [] } = series.parts[kind.family]?.[part] ?? {};
  const last = lastPartWindow({ series, clock });
  const hasLaterFault = incidents.some(({ atMs }) => atMs > series.fromMs + window * series.partWindowMs);
  // Other partitions may catch up while a hot one falls behind for good.
  if (window < last && !hasLaterFault && (depth[last] ?? 0) > (depth[window] ?? 0)) return false;
  const isFalling = [0, 1].every((back) => (depth[window - back] ?? 0) < (depth[window - back - 1] ?? 0));
  return isFalling || (depth[window] ?? 0) < PAST_PEAK * (max(depth.slice(0, window), Number) ?? 0);
}

/** Rejections that end before they reach this share of a part's worst ones are not the beginning of its overload. */
const MINOR = 0.1;

function isMinorEpisode(lost: PartLoad["lost"], window: number): boolean {
  const since = lost.slice(window);
  // These few came in the last moments of their window, and earlier losses in it are timeouts.
  if ((since[0] ?? 0) < (MINOR / 2) * (since[1] ?? 0)) return true;
  const end = since.findIndex((share) => !share);
  return end >= 0 && (max(since.slice(0, end), Number) ?? 0) < MINOR * (max(since, Number) ?? 0);
}

/** The first window of a saturation that began soon after a fault of the part, which had calmed down before. Otherwise the given window. */
function startOfSaturation(result: Result, load: PartLoad, window: number): number {
  const calm = load.full.slice(0, Math.max(0, window)).findLastIndex((value) => (value ?? 0) <= FULL);
  const isWithoutFault = (at: number) => !isStruck(result, subjectOf(load), at, 0);
  const hasCalmedDown = calm >= 0 && !wasSaturated(load, calm) && range(calm, window).every(isWithoutFault);
  return hasCalmedDown ? calm + 1 : window;
}

/** Faults and moments name a queue without its set. */
const subjectOf = ({ kind, name, part }: PartLoad): string => (kind.family === "queues" ? name : part);

/** Whether a fault of the part, or of a part that it calls, explains the window: during the fault, and shortly after. */
function isStruck(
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

const isDuringFault = (result: Result, window: number): boolean =>
  (result.incidents ?? []).some(({ part }) => isStruck(result, part, window));

/** Whether the backlog is no longer than when a fault of the part ended: its messages are late, but it is catching up. */
function catchesUp(
  { incidents = [], series }: Result,
  { kind, part, name }: PartLoad,
  window: number,
): boolean {
  const { depth = [] } = series.parts[kind.family]?.[part] ?? {};
  return incidents.some((incident) => {
    const end = Math.floor(
      ((incident.untilMs ?? Number.POSITIVE_INFINITY) - series.fromMs) / series.partWindowMs,
    );
    return incident.part === name && end <= window && (depth[window] ?? 0) <= (depth[end] ?? 0);
  });
}

/** Single messages may be late, as those that always fail are. A backlog holds at least this share of what is published in the allowed lag. */
const BACKLOG_MIN = 0.25;

function hasBacklog(result: Result, { kind, part, name }: PartLoad, window: number): boolean {
  const { depth = [], publishedRps = [] } = result.series.parts[kind.family]?.[part] ?? {};
  const published = ((publishedRps[window] ?? 0) * allowedLagMs(result, name).value) / 1000;
  return (
    Math.max(depth[window - 1] ?? 0, depth[window] ?? 0) >=
    Math.max(BACKLOG_MIN * published, REPORTED_MIN / 2)
  );
}

/** Whether enough simulated requests went unanswered during a part's window to report it. */
function isHurt({ series, scale }: Result, windows: readonly Window[], window: number): boolean {
  const atMs = series.fromMs + window * series.partWindowMs;
  const lost = windows
    .filter((losses) => losses.atMs > atMs - WINDOW_MS && losses.atMs < atMs + series.partWindowMs)
    .reduce((sum, losses) => sum + losses.lost, 0);
  return lost / scale.k >= REPORTED_MIN;
}

function momentOf(result: Result, saturated: SaturatedPart, isOnly: boolean): Moment {
  const { load, metric, above } = saturated;
  const window = blockedFrom(result, saturated);
  const { series } = result;
  const { kind, part } = load;
  const { family, one, what, isRate, isSingular, used = "busy" } = kind;
  const many = kind.many === "sets" && !hasPackets(result) ? "databases" : kind.many;
  const span = [window, window + Math.ceil(TOGETHER_MS / series.partWindowMs)] as const;
  const together = countAt(result, ["series", "parts", family, "*", metric, span], [">", above]);
  // Not every service has threads, or cores.
  const all = countAt(result, ["series", "parts", family, "*", family === "services" ? "callsRps" : metric]);
  const isAlone = isOnly || together.value === 1 || family === "queues";
  // A service may be saturated in only one of its regions.
  const isInRegion =
    family === "services" && together.value === 1 && part !== load.name && partLabel(result, part) !== part;
  const name = { name: isInRegion ? partLabel(result, part) : pairText(isAlone ? load.name : part) };
  const shards = shardsFullIn(result, load, span);
  const value = sumAt(result, "series", "parts", family, part, metric, window);
  const ofShards =
    shards === undefined && family === "services" && !isInRegion
      ? partLoads(result).filter((one) => one.kind === kind && one.name === load.name)
      : [];
  const rejectedOf = (one: PartLoad) =>
    maxAt(result, "series", "parts", family, one.part, metric, [window, load.lost.length]);
  const mostRejected = greatest(ofShards.map(rejectedOf), ({ value }) => value) ?? rejectedOf(load);
  const measure =
    load.late !== undefined
      ? whyLate(result, load, window)
      : family === "items"
        ? msg`requests queue for its busiest rows`
        : metric === load.metric
          ? msg`${withText(value, what === undefined ? percentText : lossShareText)} ${what === undefined ? "busy" : `of its ${isRate ? `limit on ${what} is in use` : `${what} ${isSingular ? "is" : "are"} ${used}`}`}${growth(result, load, window)}`
          : msg`${withText(mostRejected, atMost)} of ${metric === "crowdedOutShare" ? "the calls to it fail" : shards === undefined ? "its incoming work" : `the calls to those ${shardWord(result, load.name)}s`}${growth(result, load, window)}`;
  // All access clusters call the same services, so a common reason is enough.
  const waits =
    isAlone || family === "clusters"
      ? waitsFor(result, load, whileSaturated(load, span), isAlone)
      : bottleneckOfOthers(result, family, together.value, span);
  const describe = (still = ""): Sentence => {
    const ofOne = `${still}${saturated.how}`;
    const called = databaseWords(result, name.name);
    if (isAlone && shards !== undefined)
      return msg`${{ name: `${shards.full} of ${shards.of} ${shardWord(result, load.name)}s` }} of ${name} ${shards.full === 1 ? "is" : "are"} ${ofOne}`;
    if (isAlone)
      return msg`${part === one || called === "database" ? "the " : part.startsWith(one) || UNIQUE_NAMES.has(family) ? "" : `the ${one} `}${{ name: called }} is ${ofOne}`;
    const how = `${still}${saturated.howOfMany}`;
    // Only the gala's readers know of clusters.
    if (together.value === all.value && family === "clusters" && !hasPackets(result))
      return msg`all access servers are ${how}`;
    // The part that they wait for may lack something else, and is not in their count.
    if (family === "services" && waits.length > 0 && together.value < all.value)
      return msg`several services are ${how}`;
    return together.value === all.value
      ? msg`${withText(all, (count) => (count === 2 ? "both" : `all ${countText(count)}`))} ${many} are ${how}`
      : msg`${withText(together, countText)} of ${withText(all, countText)} ${many} are ${how}`;
  };
  const text = describe();
  // A partner's first rejections show when it reached its limit. Retries may hide them from users.
  const isEarlier =
    family === "partners" &&
    metric === load.metric &&
    (load.lost[window - 1] ?? 0) > LOSS_SHARES.many &&
    !isStruck(result, subjectOf(load), window - 1);
  // It cannot have been saturated for longer than it was busy.
  const busyMs = isEarlier ? Math.min(1, load.full[window - 1] ?? 1) * series.partWindowMs : 0;
  const start = sinceFault(
    result,
    startOf(
      result,
      "stepWindowMs",
      Math.floor((window * series.partWindowMs - busyMs) / series.stepWindowMs),
    ),
    series.partWindowMs,
  );
  // A queue's places are counted at the end of a window. Only a rejection shows that it was full earlier.
  const isLevel = kind.isLevel && metric === load.metric && window <= lastPartWindow(result);
  const loss = isLevel || metric === kind.lost?.metric ? firstLoss(result, load.name, window) : start;
  const at = loss.value > start.value ? loss : isLevel ? startOf(result, "partWindowMs", window + 1) : start;
  const isTold = isAlone && metric === load.metric && kind.howNamesResource;
  // While a fault lasts, it is a moment of its own.
  const isStill =
    window === saturated.window &&
    wasSaturated(load, window - 1) &&
    isStruck(result, subjectOf(load), window - 1);
  return {
    ...moment(
      result,
      at,
      load.late === undefined ? "overload" : "queueLag",
      msg`${isStill ? msg`a minute after the fault, ${describe("still ")}` : text}${waits}`,
      waits.length > 0 || isTold ? [] : isAlone ? measure : msg`the first is ${name}: ${measure}`,
      subjectOf(load),
    ),
    ...(load.late === undefined && {
      full: { text, spans: whileFull(result, family, isAlone ? load.name : undefined) },
    }),
  };
}

/** Why the messages of a queue are late; empty if the series show no reason. */
function whyLate(result: Result, load: PartLoad, window: number): Sentence {
  const { kind, name, full } = load;
  if (isShrinking(result, load, window)) return [];
  const has = (key: string) => Number(scenarioValue(result, "queues", name, key) ?? 0) > 0;
  // Beside a hot partition, only a run without one of them tells which it is.
  if (has("poison") && !isDuringFault(result, window))
    return has("largest") ? [] : ["messages that always fail hold up the others"];
  if ((max(full.slice(window, window + 2), Number) ?? 0) >= UTILISATION_QUEUEING)
    return msg`its ${kind.what ?? "work"} cannot keep up`;
  if (has("largest") && !isDuringFault(result, window)) return [];
  const {
    byRetry = 0,
    dead = 0,
    late = 0,
    duplicatesStopped = 0,
    writtenTwice = 0,
  } = result.books?.[name] ?? {};
  // A message that outlasts its visibility timeout is tried again, although it does not fail.
  const failed = dead + Math.max(0, byRetry - duplicatesStopped - writtenTwice);
  // A few messages fail in any queue. They are the reason only if they can be most of the late ones.
  return 2 * failed > late ? ["messages fail, and wait for a retry"] : [];
}

/** The first second of a part's window in which requests went unanswered; without any, or if callers retry the part's failures, the start of the window. */
function firstLoss(result: Result, part: string, window: number): SourcedNumber {
  const isRetried = Object.entries(result.series.parts.calls ?? {}).some(
    ([call, { tries = [] }]) => callEnds(call)[1] === part && (tries[window] ?? 0) >= RETRIES_MIN,
  );
  if (isRetried) return startOf(result, "partWindowMs", window);
  const each = result.series.partWindowMs / result.series.stepWindowMs;
  const first = (how: "refused" | "failed") =>
    range(window * each, (window + 1) * each).find((at) => requests(result, [at, at + 1], how).value > 0);
  // Timeouts may come before the first rejection.
  return startOf(result, "stepWindowMs", first("refused") ?? first("failed") ?? window * each);
}

/** The number of a service's shards that were overloaded, unless all of them were in a time. */
function shardsFullIn(result: Result, load: PartLoad, span: readonly [number, number]) {
  const of = shardsIn(result, load.name);
  const loads = partLoads(result).filter(
    ({ kind, name }) => kind.family === "services" && name === load.name,
  );
  const countOf = (some: readonly PartLoad[]) => new Set(some.map(({ part }) => part)).size;
  if (load.kind.family !== "services" || countOf(loads) !== of) return fullShards(result, load);
  // One shard may lack threads, and another one cores.
  const full = countOf(loads.filter((shard) => range(...span).some((window) => wasSaturated(shard, window))));
  if (full === of) return undefined;
  return fullShards(result, load) ?? (full > 0 ? { full, of } : undefined);
}

/** The windows at the start of a span in which a part stays saturated. */
function whileSaturated(load: PartLoad, [from, to]: readonly [number, number]): readonly [number, number] {
  return [from, range(from + 1, to).find((window) => !wasSaturated(load, window)) ?? to];
}

/** "up to 60 %", "at worst, nearly all" */
const atMost = (share: number): string =>
  lossShareText(share).startsWith("about")
    ? `up to ${percentText(share, 2)}`
    : `at worst, ${lossShareText(share)}`;

/** A part may reject a few requests long before its threads are blocked. The text is about the first window in which they are. */
function blockedFrom(result: Result, { load, window, metric, above }: SaturatedPart): number {
  if (metric === load.metric) return window;
  const caller = callerOf(load.kind, load.name);
  const isBlocked = (_: unknown, at: number) =>
    at >= window &&
    at < window + TOGETHER_MS / result.series.partWindowMs &&
    (load.lost[at] ?? 0) > above &&
    blockingCallees(result, caller, [at, at + 1]).length > 0;
  const blocked = load.lost.findIndex(isBlocked);
  return blocked < 0 ? window : blocked;
}

/** When a part, or any part of a family, was saturated, from the first time that no fault explains. */
function whileFull(result: Result, family: string, only: string | undefined): Span[] {
  const { fromMs, partWindowMs } = result.series;
  const loads = partLoads(result).filter(
    ({ kind, name }) => kind.family === family && (only === undefined || name === only),
  );
  return mergedSpans(
    loads.flatMap((load) => {
      const first = load.full.findIndex(
        (_, window) => wasSaturated(load, window) && !isStruck(result, subjectOf(load), window),
      );
      return load.full.flatMap((_, window) => {
        const atMs = fromMs + window * partWindowMs;
        return first >= 0 && window >= first && wasSaturated(load, window)
          ? [{ fromMs: atMs, toMs: atMs + partWindowMs }]
          : [];
      });
    }),
  );
}

/** The part that the other saturated parts of its family wait for. */
function bottleneckOfOthers(
  result: Result,
  family: string,
  many: number,
  span: readonly [from: number, to: number],
): Sentence {
  const roots = saturatedBottlenecks(result);
  const namesIn = (wanted: string) => [
    ...new Set(roots.flatMap(({ load }) => (load.kind.family === wanted ? [load.name] : []))),
  ];
  const bottlenecks = namesIn(family);
  const [pool, ...pools] = bottlenecks.length === 0 ? namesIn("calls") : [];
  if (pool !== undefined && pools.length === 0)
    return msg`: they wait for a connection ${{ name: pairText(pool) }}`;
  const [first] = bottlenecks;
  if (first === undefined || bottlenecks.length > 1 || many < 2) return [];
  const callers = partLoads(result).flatMap(({ kind, name }) =>
    kind.family === family &&
    blockingCallees(result, callerOf(kind, name), span).some(({ to }) => to === first)
      ? [name]
      : [],
  );
  const waiting = [...new Set(callers)];
  if (waiting.length === 0) {
    const waited = blockingCallees(result, first, span);
    if (waited.length === 0) return [];
    return msg`: ${{ name: first }} waits for ${wayText(waited)}`;
  }
  return msg`: ${{ name: listText(waiting) }} ${waiting.length === 1 ? "waits" : "wait"} for ${{ name: first }}`;
}

/** What most threads of a service wait for: it is saturated because the part it calls is slow. */
function waitsFor(
  result: Result,
  { kind, name, part }: PartLoad,
  span: readonly [number, number],
  isAlone: boolean,
): Sentence {
  const what = kind.family === "clusters" ? "workers" : "threads";
  const regions = scenarioList(result, "regions").map((region) => textMember(region, "id"));
  // Threads that are blocked only later are no reason for busy cores.
  const waited = blockingCallees(
    result,
    callerOf(kind, name),
    kind.what === "cores" ? [span[0], span[0] + 1] : span,
    regions.find((id) => id === placeIn(part)),
  );
  const [first] = waited;
  if (first === undefined) return [];
  const isPool = isPoolFull(result, first, span);
  const wait = isPool ? "are waiting for a connection to" : "are waiting for";
  // A smaller share is a mean over some time, which would read as if the other threads were free.
  const share =
    first.share.value < UTILISATION_QUEUEING ? [] : msg`${withText(first.share, lossShareText)} of `;
  return msg`: ${share}${isAlone ? "its" : "their"} ${what} ${wait} ${wayText(waited)}`;
}

/** "diary, which waits for insurer" */
const wayText = (waited: ReturnType<typeof blockingCallees>): Sentence =>
  waited.flatMap(({ to }, i) => (i === 0 ? msg`${{ name: to }}` : msg`, which waits for ${{ name: to }}`));

/** Growth of an access cluster's load since the window before, if that explains its overload. */
function growth(result: Result, { kind, part }: PartLoad, window: number): Sentence {
  const load = (at: number) => sumAt(result, "series", "parts", kind.family, part, "loadPerServerRps", at);
  const before = load(window - 1);
  const now = load(window);
  if (window === 0 || before.value <= 0 || now.value < GROWS * before.value) return [];
  return msg`; ${withText(dividedBy(now, before), timesText)} the load of ten seconds earlier`;
}
