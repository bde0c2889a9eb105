import { greatest, min } from "d3-array";
import type { Result } from "../../result/result.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";
import { endOfFault } from "../run/impact-at-time.ts";
import { endBeforeOutage, endOfSpikes, isOutlasted } from "../run/outlasted.ts";
import { isWithin, leavesLittle } from "./tried.ts";

/** Adds what the runs show about causes that each explain the whole impact: that they need each other, and that the outage outlasts them. */
export function withContext(result: Result, causes: readonly FindingOf<"cause">[]): FindingOf<"cause">[] {
  const decisive = causes
    .filter(({ without }) => without.effect === "better" && leavesLittle(without))
    .sort((a, b) => b.weight - a.weight);
  // Without a kind of requests, only the other kinds are counted.
  const isOfTraffic = ({ without }: FindingOf<"cause">) =>
    without.set.every((set) => set.startsWith("traffic."));
  const complete = smallestOf(decisive.filter((cause) => explainsAll(cause) || isOfTraffic(cause)));
  const places = complete.flatMap(({ faults }) => faults);
  const last = greatest(places, (place) => endOfFault(result, place)?.value ?? Number.POSITIVE_INFINITY);
  const sinceMs = min(places, (place) => result.incidents?.[place]?.atMs) ?? 0;
  const endOf = ({ faults, without }: FindingOf<"cause">) =>
    last === undefined
      ? endOfSpikes(result, without.set)
      : faults.includes(last)
        ? endOfFault(result, last)
        : undefined;
  return causes.map((cause) => {
    const whole = causes.find(
      (other) =>
        other.isList &&
        other.goals.some((goal) => !cause.goals.includes(goal)) &&
        other.weight > cause.weight &&
        isWithin(cause.without, other.without),
    );
    // If a single part has a sentence, and meets a goal, that part is a cause of its own.
    const parts = causes.filter((part) => whole !== undefined && isWithin(part.without, whole.without));
    // "Another cause" needs its first cause.
    const isNamedBesideRest = causes.some(
      (other) => other.rest !== undefined && isWithin(cause.without, other.without),
    );
    if (whole && !isNamedBesideRest && (cause.goals.length === 0 || parts.length > 1))
      return {
        ...cause,
        whole: whole.without,
      };
    if (!decisive.includes(cause)) return cause;
    const { measure, set } = cause.without;
    // A limit that is part of the cause has its impact with or without a recovery.
    const isTemporary = set.every((change) => /^(faults|traffic)\./.test(change));
    const end =
      measure === "unanswered" && isTemporary && complete.includes(cause) ? endOf(cause) : undefined;
    const overMs = end !== undefined && isOutlasted(result, sinceMs, end.value) && end;
    const afterMs = measure === "unanswered" && endBeforeOutage(result, cause.faults);
    return {
      ...cause,
      ...(afterMs && { afterMs }),
      ...(overMs && { overMs }),
    };
  });
}

/** Whether hardly any impact is left without a cause, in all kinds of requests. */
export function explainsAll(cause: Finding): boolean {
  const run = comparisonOf(cause);
  return run !== undefined && run.only === undefined && leavesLittle(run);
}

/** The causes that contain no other one of these causes. */
export const smallestOf = (all: readonly FindingOf<"cause">[]): FindingOf<"cause">[] =>
  all.filter((whole) => !all.some((part) => isWithin(part.without, whole.without)));
