import { greatest, min } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { SourcedNumber } from "../../result/text/message.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";
import { endOfFault } from "../run/impact-at-time.ts";
import { endBeforeOutage, endOfSpikes, isOutlasted } from "../run/outlasted.ts";
import { isWithin, leavesLittle } from "./tried.ts";

type Cause = FindingOf<"cause">;

/**
 * Adds what only all causes together show. A cause may be a member of a larger one (`whole`). If it accounts for nearly all errors, its
 * outage may have begun only after it had ended (`afterMs`), or have gone on long after (`overMs`).
 */
export function withContext(result: Result, causes: readonly Cause[]): Cause[] {
  const decisive = causes
    .filter(({ without }) => without.effect === "better" && leavesLittle(without))
    .sort((a, b) => b.weight - a.weight);
  // A run that leaves out a request type is compared by the other types only, so it never "explains all".
  const triggers = smallestOf(
    decisive.filter((cause) => explainsAll(cause) || onlyChanges(cause, /^traffic\./)),
  );
  return causes.map((cause) => {
    const whole = wholeOf(cause, causes);
    if (whole !== undefined) return { ...cause, whole: whole.without };
    if (!decisive.includes(cause) || cause.without.measure !== "unanswered") return cause;
    const afterMs = endBeforeOutage(result, cause.faults);
    const overMs = outlastedEnd(result, cause, triggers);
    const timed = afterMs === undefined ? cause : { ...cause, afterMs };
    return overMs === undefined ? timed : { ...timed, overMs };
  });
}

/** The larger cause below which a cause is listed: one that contains it, and explains more. Undefined if the cause stands alone. */
function wholeOf(cause: Cause, causes: readonly Cause[]): Cause | undefined {
  const containers = causes.filter((other) => isWithin(cause.without, other.without));
  // A cause that names only the `rest` of its changes needs its main member to stand next to it.
  if (containers.some(({ rest }) => rest !== undefined)) return undefined;
  const whole = containers.find(
    ({ isList, goals, weight }) =>
      isList && weight > cause.weight && goals.some((goal) => !cause.goals.includes(goal)),
  );
  if (whole === undefined) return undefined;
  // An only member that meets a goal by itself is a cause of its own.
  const members = causes.filter((other) => isWithin(other.without, whole.without));
  return cause.goals.length === 0 || members.length > 1 ? whole : undefined;
}

/**
 * When the faults or spikes that triggered an outage were all over, if the system stayed down long after. Only the cause with the fault
 * that ended last gets this time.
 */
function outlastedEnd(result: Result, cause: Cause, triggers: readonly Cause[]): SourcedNumber | undefined {
  // Other settings, such as a limit, never end.
  if (!triggers.includes(cause) || !onlyChanges(cause, /^(faults|traffic)\./)) return undefined;
  const faults = triggers.flatMap((trigger) => trigger.faults);
  const lastFault = greatest(faults, (fault) => endOfFault(result, fault)?.value ?? Number.POSITIVE_INFINITY);
  if (lastFault !== undefined && !cause.faults.includes(lastFault)) return undefined;
  const end =
    lastFault === undefined ? endOfSpikes(result, cause.without.set) : endOfFault(result, lastFault);
  const startMs = min(faults, (fault) => result.incidents?.[fault]?.atMs) ?? 0;
  return end !== undefined && isOutlasted(result, startMs, end.value) ? end : undefined;
}

const onlyChanges = ({ without }: Cause, paths: RegExp): boolean =>
  without.set.every((override) => paths.test(override));

/** Whether hardly any impact is left without a cause, in all request types. */
export function explainsAll(cause: Finding): boolean {
  const comparison = comparisonOf(cause);
  return comparison !== undefined && comparison.only === undefined && leavesLittle(comparison);
}

/** The causes that contain no other one of these causes. */
export const smallestOf = (causes: readonly Cause[]): Cause[] =>
  causes.filter((whole) => !causes.some((member) => isWithin(member.without, whole.without)));
