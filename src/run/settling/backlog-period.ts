/** Chooses the period in which the trend of a backlog is measured: under the final traffic, and outside the backlog's own temporary faults. */
import { max } from "d3-array";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { actsOn } from "../../result/fault-traits.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { canReach } from "../../scenario/failures/fault-reach.ts";
import { activeFaults } from "../../scenario/names.ts";
import { faultTarget } from "../../scenario/parts/faults.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { requestsPiledUp } from "../fault-reach.ts";
import type { ObservedRun } from "../observe/observed.ts";
import type { Backlog } from "./budget-backlogs.ts";
import { mayLoad } from "./helped.ts";
import {
  changesOf,
  STEADY_MIN,
  type SteadySpan,
  settledAtMs,
  steadySpan,
  steadyTrafficSpan,
} from "./steady-span.ts";

type TimelineEvent = Result["timeline"][number];

export interface BacklogPeriod extends SteadySpan {
  /** The backlog's own events that end after the start of the period. */
  readonly laterEvents: readonly OwnEvent[];
}

/** An event that is not undone has no duration. */
interface OwnEvent extends Span {
  /** Whether it may have ended an overload for the rest of the run, as added consumers do. */
  readonly mayRelieve: boolean;
}

/** Kinds of events that can add capacity or shed load. */
const RELIEVING: readonly TimelineEvent["kind"][] = [
  "action",
  "scale",
  "rung",
  "join",
  "switch",
  "switchBack",
];

/** Undefined if traffic or the backlog's own temporary events leave no period that is long enough. */
export function backlogPeriod(backlog: Backlog, run: ObservedRun): BacklogPeriod | undefined {
  const { world, result } = run;
  const own = changesOf(world, result, new Set(backlog.components)).filter((event) =>
    canAffect(event, backlog, world.params.scenario),
  );
  // Requests that pile up during any fault arrive in a burst afterwards. If possible, the period avoids such faults, too.
  const bursts = result.timeline.filter(
    (event) =>
      event.kind === "fault" &&
      (event.untilMs ?? Infinity) < world.params.toMs &&
      requestsPiledUp(result, event),
  );
  return lastPeriodOutside([...own, ...bursts], run) ?? lastPeriodOutside(own, run);
}

function lastPeriodOutside(timeline: readonly TimelineEvent[], run: ObservedRun): BacklogPeriod | undefined {
  const { world } = run;
  const runMs = world.params.toMs - world.params.fromMs;
  const events = timeline.map((event) => ownEventOf(event, run));
  const traffic: SteadySpan = steadyTrafficSpan(world) ?? steadySpan(world, { timeline: [] }, new Set());
  const excluded = mergedSpans(events.filter(({ fromMs, toMs }) => fromMs < toMs));
  const gaps = [...excluded, { fromMs: traffic.toMs }].map((next, i) => ({
    fromMs: Math.max(traffic.fromMs, excluded[i - 1]?.toMs ?? 0),
    toMs: next.fromMs,
  }));
  const gap = gaps.findLast(({ fromMs, toMs }) => toMs - fromMs >= STEADY_MIN * runMs);
  if (gap === undefined) return undefined;
  // Backlogs need time to reach a stable length, so the period begins after the last change that leaves it long enough.
  const latestStartMs = gap.toMs - STEADY_MIN * runMs;
  const halfMs = (world.params.fromMs + gap.toMs) / 2;
  const changedMs = max(events, ({ toMs }) => (toMs <= latestStartMs ? toMs : undefined)) ?? 0;
  const startMs = Math.max(gap.fromMs, Math.min(halfMs, latestStartMs), changedMs);
  const fromMs = startMs + (traffic.repeatsMs === undefined ? 0 : (gap.toMs - startMs) % traffic.repeatsMs);
  return { ...traffic, fromMs, toMs: gap.toMs, laterEvents: events.filter(({ toMs }) => toMs > fromMs) };
}

function ownEventOf(event: TimelineEvent, { world, result }: ObservedRun): OwnEvent {
  const fromMs = event.atMs;
  const toMs = settledAtMs({ ...event, untilMs: endMsOf(result, event) }, world.params.toMs);
  const isUndone = fromMs < toMs && toMs < world.params.toMs;
  return { fromMs, toMs, mayRelieve: RELIEVING.includes(event.kind) && !isUndone };
}

/** If the scenario leaves a doubt, the event can. */
function canAffect({ kind, part }: TimelineEvent, backlog: Backlog, scenario: Scenario): boolean {
  if (kind === "action") return backlog.components.some((id) => id === part || mayLoad(part, id, scenario));
  if (kind !== "fault") return true;
  return activeFaults(scenario).some(
    (fault) => faultTarget(fault).part === part && canSlow(fault, backlog, scenario),
  );
}

function canSlow(fault: Fault, { kind, id, components }: Backlog, scenario: Scenario): boolean {
  // If the fault of a set's replica stops writes, the failover and the burst afterwards are events of their own.
  if (actsOn(fault, "replica") && components.length === 1) {
    const { names } = faultTarget(fault);
    return kind === "replica" && (names === "all" || names.includes(components[0]));
  }
  return kind !== "queue" || canReach({ queue: id }, scenario)(fault);
}
