import { callEnds, isCallFrom, placeIn, splitCall, withoutPlace } from "../component-id.ts";
import { shardsIn } from "../resolved.ts";
import type { Result } from "../result.ts";
import { maxAt, type SourcedNumber } from "../text/message.ts";
import { type Headroom, hasLittleHeadroom, hasNoHeadroom, headroomByPart } from "./headroom.ts";
import type { PartKind } from "./kinds.ts";
import { FULL, type PartLoad } from "./part-loads.ts";

/** A part is saturated because of its callee if at least this share of its threads wait for it. */
export const BLOCKED_MIN = 0.5;

/** A callee that blocks a caller, and the largest share of the caller's threads that waited for it. */
interface BlockingCallee {
  readonly to: string;
  /** The call's name in the series. */
  readonly call: string;
  readonly share: SourcedNumber;
}

/** A part's name as a caller: a service, or the access servers. Undefined for parts that make no calls. */
export const callerOf = ({ family }: PartKind, name: string): string | undefined =>
  family === "services" ? name : family === "clusters" ? "access" : undefined;

/**
 * The chain of callees that block most threads: the caller's, that callee's own, and so on.
 *
 * @param region the caller's region; default: any
 */
export function blockingCallees(
  result: Result,
  caller: string | undefined,
  span: readonly [from: number, to: number],
  region?: string,
): BlockingCallee[] {
  const found: BlockingCallee[] = [];
  const calls = Object.keys(result.series.parts.calls ?? {});
  for (let from = caller; from !== undefined; from = found.at(-1)?.to) {
    const [most] = calls
      .filter((call) => isCallFrom(call, from) && hasBusyCaller(result, call, span))
      .filter((call) => found.length > 0 || region === undefined || (placeIn(call) ?? region) === region)
      .map((call) => ({
        call,
        to: callEnds(call)[1] as string,
        share: maxAt(result, "series", "parts", "calls", call, "threadsShare", span),
      }))
      .sort((a, b) => b.share.value - a.share.value);
    const isNew = most !== undefined && most.to !== caller && found.every(({ to }) => to !== most.to);
    if (!isNew || !(most.share.value >= BLOCKED_MIN)) break;
    found.push(most);
  }
  return found;
}

/** In the window in which a region is lost, a few last calls are a large share of the threads that its servers have left. */
function hasBusyCaller({ series }: Result, call: string, span: readonly [from: number, to: number]): boolean {
  const busy = series.parts.services?.[call.replace(/ > [^:]+/, "")]?.threadsUtilisation;
  const waiting = series.parts.calls?.[call]?.threadsShare ?? [];
  const isBlocked = (share: number | null, i: number) =>
    (share ?? 0) >= BLOCKED_MIN && (busy?.[span[0] + i] ?? 1) > 0;
  return waiting.slice(...span).some(isBlocked);
}

/** Number of saturated shards of a service, if most shards were not. The first shard has the largest customer. */
export function fullShards(
  result: Result,
  { kind, name }: PartLoad,
): { full: number; of: number } | undefined {
  const shards = shardsIn(result, name);
  if (kind.family !== "services") return undefined;
  const parts = headroomByPart(result).flatMap((room) =>
    hasNoHeadroom(room) && room.load.kind.family === kind.family && room.load.name === name
      ? [room.load.part]
      : [],
  );
  const full = new Set(parts).size;
  return full > 0 && 2 * full < shards ? { full, of: shards } : undefined;
}

/** The bottlenecks: saturated parts, or else parts so busy that many requests waited. */
export function bottlenecks(result: Result): Headroom[] {
  const full = saturatedBottlenecks(result);
  return full.length > 0 ? full : saturatedBottlenecks(result, hasLittleHeadroom, hasLittleHeadroom);
}

/** Whether callers waited for a connection, not only for an answer. */
export const isPoolFull = (
  result: Result,
  { call }: BlockingCallee,
  span: readonly [from: number, to: number],
): boolean => {
  const most = (metric: string) => maxAt(result, "series", "parts", "calls", call, metric, span).value;
  // A pool with a connection for each thread is full without any wait.
  return most("poolUtilisation") >= FULL && most("poolWaitMeanMs") + most("poolCrowdedShare") > 0;
};

/**
 * Saturated parts that do not wait for another saturated part. Enlarging the others would only let more requests wait.
 *
 * @param isBlocking whether a callee is busy enough to explain its caller's load
 * @param isCandidate whether to consider a part
 * @param headrooms the parts during the time that counts; by default the whole run
 */
export function saturatedBottlenecks(
  result: Result,
  isBlocking: (room: Headroom) => boolean = hasNoHeadroom,
  isCandidate: (room: Headroom) => boolean = hasNoHeadroom,
  headrooms: readonly Headroom[] = headroomByPart(result),
): Headroom[] {
  const full = headrooms.filter(isBlocking);
  return headrooms.filter(isCandidate).filter(({ load: { kind, name, part }, span }) => {
    // The places of a queue wait for its consumers.
    if (full.some(({ load }) => load.part === part && load.kind.mayLag !== undefined && load.kind !== kind))
      return false;
    const [, called] = kind.family === "calls" ? splitCall(name) : [];
    const waited = blockingCallees(result, called ?? callerOf(kind, name), span);
    const behind = [called, ...waited.flatMap(({ to, call }) => [to, withoutPlace(call)])];
    return kind.metric === "limitUtilisation" || !full.some(({ load }) => behind.includes(load.name));
  });
}

/** Services that refused connections, so that some servers of a caller had none. */
export const connectionRefusers = ({ timeline }: Result): string[] => [
  ...new Set(
    timeline.filter(({ kind }) => kind === "connections").flatMap(({ to, servers }) => (servers && to) || []),
  ),
];
