import { faultId } from "../first/fault-words.ts";
import { budgetOf } from "../first/goal-words.ts";
import { REPORTED_MIN } from "../loss-windows.ts";
import { msg, type Sentence } from "../message.ts";
import type { Goal, Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { requests, windowAt } from "./moments/moment.ts";
import { goalsText } from "./verdict-text.ts";

/** Failures are looked for in this time after the limit of a goal [ms]. */
const AFTER_MS = 10_000;

/** A goal on recovery counts a request when it is sent. With retries and time-outs, that request may fail long after the goal's limit. */
export function lateFailuresText(result: Result): Sentence | undefined {
  const goal = hasPackets(result) ? undefined : result.goals?.find((one) => hasLateFailures(result, one));
  return (
    goal &&
    msg`requests still failed after the limit of ${{ name: goalsText([goal.id]) }}, which counts them when they are sent`
  );
}

function hasLateFailures(result: Result, goal: Goal): boolean {
  if (goal.figure !== "recovery" || goal.isKept !== true || goal.max === null) return false;
  const { incidents = [], scale } = result;
  const { fault, good, steps } = budgetOf(result, goal) ?? {};
  const sinceMs = incidents.find((incident) => faultId(result, incident) === fault)?.atMs;
  // The goal leaves out the losses of a later fault, and those of other kinds of requests.
  if (sinceMs === undefined || Array.isArray(steps) || incidents.some(({ atMs }) => atMs > sinceMs))
    return false;
  const span = [
    windowAt(result, sinceMs + goal.max),
    windowAt(result, sinceMs + goal.max + AFTER_MS),
  ] as const;
  const lost = requests(result, span, "refused", "failed").value;
  const ended = lost + requests(result, span, "full", "degraded").value;
  return lost >= (REPORTED_MIN / 2) * scale.k && lost > (1 - Number(good)) * ended;
}
