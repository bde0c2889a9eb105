import { greatest, transpose } from "d3-array";
import { missedBefore } from "../../model/access/access-layer.ts";
import { nextFaultMs } from "../../model/faults/incidents.ts";
import { NO_PATH_NAME } from "../../model/lines/route.ts";
import {
  BLAST_INSIDE,
  BLAST_OUTSIDE,
  BLAST_UNSEEN,
  BLAST_WINDOW_MS,
  END_ANSWERED,
  ENDS,
  FIRST_CALL_FAILED,
} from "../../model/measure/blast-counts.ts";
import type { TimelineEntry, TimelineKind } from "../../model/measure/timeline.ts";
import type { IncidentSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { ownerOf } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Result } from "../../result/result.ts";
import type { FaultHit, Removal } from "../../result/schema/fault-hit.ts";
import { FAULT_NOUNS } from "../../result/text/fault-nouns.ts";
import { ackTimeoutMs } from "../../scenario/databases/ack-timeout.ts";
import { activeFaults, isWithin } from "../../scenario/names.ts";
import { isRemembered } from "../../scenario/reasoning/failures/remembered-faults.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { WindowedCounts } from "../../stats/time-series.ts";
import { collectSurvivors } from "./collect-survivors.ts";
import { collectHit } from "./fault-hit.ts";
import { requestsBySet } from "./fault-requests.ts";
import { removalsOf } from "./fault-servers.ts";
import { postponedEndsMs, withPostponedEnd } from "./postponed-ends.ts";

type Incidents = NonNullable<Result["incidents"]>;
type Parts = Result["series"]["parts"];

/** A route has recovered after this many seconds without an outage. */
const CALM_WINDOWS = 10;

/**
 * The effect of each fault: when it was detected and avoided, when users had recovered, the affected requests, and which parts took over.
 * `withFaultImpacts` adds its impact, and the recovery of a fault without requests inside a blast radius.
 */
export function collectIncidents(world: WorldSnapshot, result: Result): Incidents {
  const { scenario, startMs, fromMs, k } = world.params;
  if (world.incidents.length === 0) return [];
  const { series } = result;
  const { parts } = series;
  return world.incidents
    .map((incident) => withPostponedEnd(world, incident))
    .filter(
      ({ atMs, untilMs }) =>
        isWithin(atMs, untilMs, { fromMs, toMs: world.nowMs }) || isRemembered(scenario, atMs, fromMs),
    )
    .map((incident) => {
      const { kind, part, text, name, kindText, atMs, untilMs } = incident;
      const windows = mergedWindows(incident);
      const sum = (column: number) =>
        windows.reduce((total, window) => total + (window[column] as number), 0);
      const sinceMs = findableFromMs(world, incident);
      const hit = collectHit(world, incident);
      const removals = removalsOf(world, incident, sinceMs);
      const moments = momentsOf(world, incident, sinceMs, hit, removals);
      const { avoidedAfterMs } = moments;
      const missed = withoutAccess(world, incident);
      const update = updateDuration(world, incident);
      const own = avoidedAfterMs === null ? windows.length : windowsUntilRerouted(world, incident, windows);
      return {
        fault: incident.fault,
        hit,
        ...(incident.setFault && { requestsBySet: requestsBySet(world, incident) }),
        kind,
        part,
        text,
        name,
        ...(name !== "" && { kindText }),
        words: FAULT_NOUNS[kind],
        atMs,
        untilMs: untilMs ?? null,
        ...update,
        ...moments,
        ...failoverMoments(world, result, incident, moments),
        removals,
        recoveredAfterMs: recovery(windows, own, Math.max(0, startMs - atMs)),
        touched: {
          requests: k * sum(BLAST_INSIDE + FIRST_CALL_FAILED),
          membersUnseen: k * sum(BLAST_UNSEEN),
          attemptsWithoutAccess: k * missed,
          ...messagesLost(parts, world.params.fromMs, incident),
        },
        blast: incident.counts.length === 0 ? null : blastOf(world, incident, windows),
        survivors: collectSurvivors(
          world,
          incident,
          avoidedAfterMs === null ? null : sinceMs + avoidedAfterMs,
          parts,
        ),
      };
    });
}

/** How long a rolling update took, until the last region and shard had only new servers. */
function updateDuration(
  world: WorldSnapshot,
  incident: IncidentSnapshot,
): Pick<Incidents[number], "updatedAfterMs"> {
  const { edges, params } = world;
  const { kind, service = "", atMs } = incident;
  if (!hasTrait({ kind }, "restarts servers")) return {};
  if (!postponedEndsMs(world, incident).every(Number.isFinite)) return { updatedAfterMs: null };
  const place = Object.keys(params.scenario.services ?? {}).indexOf(service);
  const spans = edges
    .flatMap(({ services }) => services?.updates[place] ?? [])
    .flatMap((updates) => updates.find((update) => update.atMs === atMs) ?? []);
  if (spans.length === 0) return {};
  const ends = spans.map(({ untilMs }) => untilMs ?? Number.POSITIVE_INFINITY);
  const lastMs = Math.max(...ends);
  return { updatedAfterMs: lastMs === Number.POSITIVE_INFINITY ? null : lastMs - atMs };
}

const sumOf = (counts: readonly number[] = []): number => counts.reduce((total, count) => total + count, 0);

/**
 * When a fault could first be detected. Failed calls reveal a broken set, so not before the traffic begins; hello messages reveal a broken
 * line at any time.
 */
function findableFromMs({ params }: WorldSnapshot, { atMs, lines }: IncidentSnapshot): number {
  return lines === undefined ? Math.max(atMs, params.startMs) : atMs;
}

/** Counts of all regions together, one row a second from the start of the fault. */
function mergedWindows({ counts }: IncidentSnapshot): number[][] {
  const regions = counts.map(WindowedCounts.of);
  const rows = Math.max(0, ...regions.map(({ windows }) => windows));
  const columns = regions[0]?.columns ?? 0;
  return Array.from({ length: rows }, (_, row) =>
    Array.from({ length: columns }, (_, column) =>
      regions.reduce((total, windows) => total + windows.at(column, row), 0),
    ),
  );
}

const endedRequests = (window: readonly number[], side: number) =>
  ENDS.reduce((total, _, end) => total + (window[side + end] as number), 0);

/** Share of the requests that ended without an answer; 0 without any. */
function unanswered(window: readonly number[], side: number): number {
  const all = endedRequests(window, side);
  return all > 0 ? 1 - (window[side + END_ANSWERED] as number) / all : 0;
}

/** Whether 2 percentage points more requests went unanswered inside the blast radius than outside. */
const isAffected = (window: readonly number[]): boolean =>
  unanswered(window, BLAST_INSIDE) - unanswered(window, BLAST_OUTSIDE) > 0.02;

/**
 * The number of seconds that belong to the fault of a line: until the backup route has ended the outage. A later outage belongs to the
 * fault, too, as the backup may be too small, unless another fault came in between. Faults of other parts keep all seconds.
 */
function windowsUntilRerouted(
  world: WorldSnapshot,
  incident: IncidentSnapshot,
  windows: readonly (readonly number[])[],
): number {
  const { lines, atMs } = incident;
  const switchedMs = lines && latestEventMs(world, incident, ["switch"], [lines.route], "last");
  if (switchedMs == null) return windows.length;
  const windowOf = (ms: number) => Math.ceil((ms - atMs) / BLAST_WINDOW_MS);
  const starts = world.incidents.filter((other) => other.atMs > atMs).map((other) => windowOf(other.atMs));
  let end = windowOf(switchedMs) + CALM_WINDOWS;
  for (let from = end; from < windows.length; from += CALM_WINDOWS) {
    const to = from + CALM_WINDOWS;
    if (end < from && starts.some((start) => start < to)) break;
    if (isAffected(transpose<number>(windows.slice(from, to)).map((column) => sumOf(column)))) end = to;
  }
  return end;
}

/**
 * End of the last affected second, without time before the traffic; 0 if there is none, null if the last second is affected.
 *
 * @param own number of the seconds that belong to the fault
 */
function recovery(windows: readonly (readonly number[])[], own: number, quietMs: number): number | null {
  const last = windows.slice(0, own).findLastIndex(isAffected);
  const lastSeen = windows.findLastIndex((window) => endedRequests(window, BLAST_INSIDE) > 0);
  return last >= 0 && last === lastSeen ? null : Math.max(0, (last + 1) * BLAST_WINDOW_MS - quietMs);
}

/** Requests that ended while the fault lasted, inside and outside its blast radius. */
function blastOf(
  world: WorldSnapshot,
  { sets, atMs, untilMs }: IncidentSnapshot,
  windows: readonly (readonly number[])[],
): NonNullable<Incidents[number]["blast"]> {
  const { k } = world.params;
  const lasted = Math.ceil(((untilMs ?? world.nowMs) - atMs) / BLAST_WINDOW_MS);
  const side = (first: number) => {
    const [answered = 0, refused = 0, failed = 0, later = 0] = ENDS.map((_, end) =>
      windows.slice(0, lasted).reduce((total, window) => total + (window[first + end] as number), 0),
    );
    const requests = answered + refused + failed + later;
    return {
      requests: k * requests,
      answered: k * answered,
      refused: k * refused,
      later: k * later,
      failed: k * failed,
      availability: requests > 0 ? answered / requests : null,
    };
  };
  const inside = side(BLAST_INSIDE);
  const outside = side(BLAST_OUTSIDE);
  const all = inside.requests + outside.requests;
  const present = world.plan.sets.filter(({ joinsAtMs }) => joinsAtMs <= atMs);
  const broken = present.filter(({ index }) => sets.includes(index));
  return {
    share: all > 0 ? inside.requests / all : null,
    theory: sets.length > 0 ? broken.length / present.length : null,
    inside,
    outside,
  };
}

type Moments = Pick<
  Incidents[number],
  "foundAfterMs" | "avoidedAfterMs" | "returnedAfterMs" | "maskedSets" | "reroutedTo"
>;

function momentsOf(
  world: WorldSnapshot,
  incident: IncidentSnapshot,
  sinceMs: number,
  hit: FaultHit,
  removals: readonly Removal[],
): Moments {
  const { atMs, lines } = incident;
  const first = (kinds: readonly TimelineKind[], parts: readonly string[], isCounted?: IsCounted) =>
    timeSince(sinceMs, latestEventMs(world, incident, kinds, parts, "first", isCounted));
  const last = (kinds: readonly TimelineKind[], parts: readonly string[], isCounted?: IsCounted) =>
    timeSince(atMs, latestEventMs(world, incident, kinds, parts, "last", isCounted));
  if (lines !== undefined) {
    return {
      foundAfterMs: first(["detect"], lines.ids),
      ...reroutingOf(world, incident, lines.ids),
      returnedAfterMs: last(["switchBack"], [lines.route]),
    };
  }
  const { service } = incident;
  const parts = service === undefined ? hit.sets : [service];
  // Servers that fail their checks later, or when a campus is lost, have another fault.
  const lostCampuses = world.incidents.filter((other) => other.idcs !== undefined && other.atMs > atMs);
  const endMs = Math.min(
    incident.untilMs ?? Number.POSITIVE_INFINITY,
    ...lostCampuses.map((other) => other.atMs),
  );
  const isOwn: IsCounted = (entry) => service === undefined || entry.atMs <= endMs;
  const maskedSets =
    service === undefined ? [] : hit.sets.filter((set) => first(["mask"], [set], isOwn) !== null);
  if (maskedSets.length > 0) {
    const foundAfterMs = first(["mask"], maskedSets, isOwn);
    const avoidedAfterMs = maskedSets.length === hit.sets.length ? foundAfterMs : null;
    return { foundAfterMs, avoidedAfterMs, returnedAfterMs: last(["unmask"], maskedSets), maskedSets };
  }
  // A later fault of another part may take the same servers out again, if their checks need that part.
  const isOfLaterFault: IsCounted = (entry) =>
    !isOwn(entry) && world.incidents.some((other) => other.atMs >= endMs && other.atMs <= entry.atMs);
  const maskedAgainMs = latestEventMs(world, incident, ["mask"], parts, "first", isOfLaterFault);
  const isBefore: IsCounted = (entry) => entry.atMs < (maskedAgainMs ?? Number.POSITIVE_INFINITY);
  const removedAfterMs = removals.find(({ isTemporary }) => !isTemporary)?.afterMs ?? null;
  return {
    foundAfterMs: first(["mask", "detect"], parts, isOwn),
    avoidedAfterMs: service === undefined ? first(["mask"], parts) : removedAfterMs,
    returnedAfterMs: last(["unmask"], parts, isBefore) ?? last(["unmask"], parts),
  };
}

/** The failover of a named database or a set whose primary failed, unless masking avoided that set first. */
function failoverMoments(
  world: WorldSnapshot,
  { failovers = [], timeline }: Result,
  { part, service, atMs }: IncidentSnapshot,
  { avoidedAfterMs }: Moments,
): Partial<Moments> {
  const ofDatabase = timeline.find(
    (one) => one.kind === "failover" && one.part === service && one.atMs === atMs,
  );
  if (ofDatabase !== undefined) return { avoidedAfterMs: timeSince(atMs, ofDatabase.untilMs ?? null) };
  const failover = failovers.find((one) => one.from === part && one.atMs === atMs);
  if (failover === undefined || (avoidedAfterMs ?? Infinity) < failover.servesAfterMs) return {};
  const { set, detectedAfterMs, servesAfterMs } = failover;
  return {
    foundAfterMs: detectedAfterMs,
    avoidedAfterMs: lacksWriteQuorum(world, set, atMs + servesAfterMs) ? avoidedAfterMs : servesAfterMs,
  };
}

/** Whether crashes leave a set fewer replicas than a write needs. They may still be enough to elect a primary. */
function lacksWriteQuorum({ params, incidents }: WorldSnapshot, set: string, nowMs: number): boolean {
  const { replicas, write } = params.scenario.sets.storage;
  const crashed = incidents
    .filter((one) => hasTrait(one, "stops replica") && ownerOf(one.part) === set)
    .filter(({ atMs, untilMs }) => atMs <= nowMs && nowMs < (untilMs ?? Infinity));
  const waitsForever = ackTimeoutMs(params.scenario.sets.storage) === undefined;
  return waitsForever && replicas - new Set(crashed.map(({ part }) => part)).size < write;
}

/** When and where a route went that left a faulty line. Each end of a route switches by itself, so the last end counts. */
function reroutingOf(
  world: WorldSnapshot,
  { atMs, untilMs = Infinity }: IncidentSnapshot,
  lines: readonly string[],
): Pick<Moments, "avoidedAfterMs" | "reroutedTo"> {
  const ends = world.edges
    .flatMap(({ ways }) => ways)
    .flatMap((way) => {
      const switches = (way?.route.switches ?? []).filter((one) => atMs <= one.atMs && one.atMs < untilMs);
      const left = switches.findIndex(({ from }) => lines.includes(from));
      return left < 0
        ? []
        : [switches.slice(left).find((one) => !lines.includes(one.to) && isWayOut(world, one))];
    });
  if (ends.length === 0) return { avoidedAfterMs: null };
  const last = greatest(ends, (end) => end?.atMs ?? -Infinity);
  return { avoidedAfterMs: timeSince(atMs, last?.atMs ?? null), reroutedTo: last?.to ?? null };
}

type IsCounted = (entry: TimelineEntry) => boolean;

/** Whether a route switched to a working path. If all of its lines are cut, there is none. */
function isWayOut(
  { incidents, params }: WorldSnapshot,
  { atMs: nowMs, to }: { atMs: number; to: string },
): boolean {
  const isPassable = activeFaults(params.scenario).map(
    (fault) => fault.kind === "degradeLine" && fault.loss !== 1,
  );
  return (
    to !== NO_PATH_NAME &&
    !incidents.some(
      ({ lines, atMs, untilMs = Number.POSITIVE_INFINITY }, fault) =>
        !isPassable[fault] && lines?.ids.includes(to) === true && atMs <= nowMs && nowMs < untilMs,
    )
  );
}

function timeSince(sinceMs: number, atMs: number | null): number | null {
  return atMs === null ? null : atMs - sinceMs;
}

/**
 * When the last observer logged an event of these kinds [ms]; null if none did. For each part and observer, `which` selects the first
 * event, or the last event before another fault of the part.
 */
function latestEventMs(
  world: WorldSnapshot,
  incident: IncidentSnapshot,
  kinds: readonly TimelineKind[],
  parts: readonly string[],
  which: "first" | "last",
  isCounted: IsCounted = () => true,
): number | null {
  const { atMs } = incident;
  const times = parts.flatMap((part) => {
    const nextMs = nextFaultMs(world.incidents, atMs, part);
    return world.timelines.flatMap(({ entries }) => {
      const seen = entries.filter(
        (e) => e.part === part && kinds.includes(e.kind) && e.atMs >= atMs && e.atMs < nextMs && isCounted(e),
      );
      const entry = which === "first" ? seen[0] : seen.at(-1);
      return entry === undefined ? [] : [entry.atMs];
    });
  });
  return times.length === 0 ? null : Math.max(...times);
}

/** Attempts that found no access server in the campuses that this fault disabled. */
function withoutAccess(world: WorldSnapshot, incident: IncidentSnapshot): number {
  const { idcs = [], atMs } = incident;
  return world.edges
    .flatMap(({ access }) =>
      access.clusters.map((cluster) =>
        idcs.includes(cluster.idc)
          ? missedBefore(cluster, nextFaultMs(world.incidents, atMs, cluster.idc)) -
            missedBefore(cluster, atMs)
          : 0,
      ),
    )
    .reduce((total, missed) => total + missed, 0);
}

/** Messages that the links of the faulty carrier lost during the fault. */
function messagesLost(
  { carriers = {} }: Parts,
  fromMs: number,
  { part, atMs, untilMs = Number.POSITIVE_INFINITY }: IncidentSnapshot,
): { messagesLost?: number } {
  const lost = carriers[part]?.lostCount;
  if (lost === undefined) return {};
  const within = lost.filter((_, window) => {
    const startMs = fromMs + window * PART_WINDOW_MS;
    return startMs + PART_WINDOW_MS > atMs && startMs < untilMs;
  });
  return { messagesLost: within.reduce<number>((total, count) => total + (count ?? 0), 0) };
}
