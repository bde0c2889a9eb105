/** Chooses the period in which the trend of a backlog is measured: under the final traffic, and outside the backlog's own temporary faults. */
import { max } from "d3-array";
import { actsOn } from "../../result/fault-traits.ts";
import { activeFaults } from "../../scenario/names.ts";
import { faultTarget } from "../../scenario/parts/faults.ts";
import { canReach } from "../../scenario/reasoning/failures/fault-reach.ts";
import { reachOfSteps, SETS } from "../../scenario/reasoning/failures/reach.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { requestsPiledUp } from "../fault-reach.ts";
import type { ObservedRun } from "../observe/observed.ts";
import {
  acrossEvents,
  inWholeCycles,
  type OwnEvent,
  ownEventOf,
  type TimelineEvent,
  type TrendPeriod,
} from "./around-faults.ts";
import type { Backlog } from "./budget-backlogs.ts";
import { mayLoad } from "./helped.ts";
import {
  changesOf,
  finalTrafficSpan,
  lastLongGap,
  STEADY_MIN,
  type SteadySpan,
  steadySpan,
  steadyTrafficSpan,
} from "./steady-span.ts";

export interface BacklogPeriod extends TrendPeriod {
  /** The backlog's own events that end after the start of the period. */
  readonly laterEvents: readonly OwnEvent[];
}

/** If the backlog's own temporary events leave no period that is long enough, it contains them. Undefined if the traffic leaves none. */
export function backlogPeriod(backlog: Backlog, run: ObservedRun): BacklogPeriod | undefined {
  const { world, result } = run;
  const { scenario } = world.params;
  const traffic = trafficPeriod(backlog, run);
  const outside = (events: readonly TimelineEvent[]) => lastPeriodOutside(events, traffic, run);
  const own = changesOf(world, result, new Set(backlog.components)).filter((event) =>
    canAffect(event, backlog, scenario),
  );
  // Requests that pile up during any fault arrive in a burst afterwards. If possible, the period avoids such faults, too.
  const bursts = result.timeline.filter(
    (event) =>
      event.kind === "fault" &&
      (event.untilMs ?? Infinity) < world.params.toMs &&
      requestsPiledUp(result, event),
  );
  const latest =
    outside(own) ?? outside(own.filter((event) => !changesOnlyArrivals(event, backlog, scenario)));
  if (latest === undefined) {
    const laterEvents = own.map((event) => ownEventOf(event, run));
    const across = acrossEvents(laterEvents, traffic, world.params);
    return across && { ...across, laterEvents };
  }
  const calm = outside([...own, ...bursts]);
  if (calm === undefined) return latest;
  // A period before the backlog's own fault or action would not show the overload that it causes.
  const isOutdated = own.some(
    ({ kind, atMs }) => (kind === "fault" || kind === "action") && calm.fromMs < atMs && atMs < latest.toMs,
  );
  return isOutdated && calm.toMs < latest.toMs ? latest : calm;
}

/** The latest period in which the traffic that feeds a backlog has its final rate, or repeats. It may be empty. */
function trafficPeriod(backlog: Backlog, { world }: ObservedRun): SteadySpan {
  const ofAll = steadyTrafficSpan(world);
  if (ofAll !== undefined) return ofAll;
  const own = finalTrafficSpan(world, (request) => !mayFeed(request, backlog, world.params.scenario));
  if (own?.toMs === world.params.toMs) return own;
  const periodic = steadySpan(world, { timeline: [] }, new Set());
  return periodic.repeatsMs === undefined ? (own ?? periodic) : periodic;
}

function lastPeriodOutside(
  timeline: readonly TimelineEvent[],
  traffic: SteadySpan,
  run: ObservedRun,
): BacklogPeriod | undefined {
  const { world } = run;
  const runMs = world.params.toMs - world.params.fromMs;
  const events = timeline.map((event) => ownEventOf(event, run));
  const gap = lastLongGap(events, traffic, world.params);
  if (gap === undefined) return undefined;
  // Backlogs need time to reach a stable length, so the period begins after the last change that leaves it long enough.
  const latestStartMs = gap.toMs - STEADY_MIN * runMs;
  const halfMs = (world.params.fromMs + gap.toMs) / 2;
  const changedMs = max(events, ({ toMs }) => (toMs <= latestStartMs ? toMs : undefined)) ?? 0;
  const startMs = Math.max(gap.fromMs, Math.min(halfMs, latestStartMs), changedMs);
  const period = inWholeCycles({ ...traffic, fromMs: startMs, toMs: gap.toMs });
  return { ...period, laterEvents: events.filter(({ toMs }) => toMs > period.fromMs) };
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

const isOfSet = ({ kind, components }: Backlog, { databases }: Scenario): boolean =>
  kind !== "queue" && databases?.[components[0]] === undefined;

const mayFeed = (request: string, backlog: Backlog, scenario: Scenario): boolean =>
  isOfSet(backlog, scenario)
    ? reachOfSteps(scenario).get(request)?.loads.has(SETS) !== false
    : backlog.components.some((id) => mayLoad(request, id, scenario));

/** Whether an event is the fault of another set, or of a network that the replicas do not use. */
function changesOnlyArrivals({ kind, part }: TimelineEvent, backlog: Backlog, scenario: Scenario): boolean {
  const fault = activeFaults(scenario).find((one) => faultTarget(one).part === part);
  if (kind !== "fault" || fault === undefined || backlog.kind === "queue") return false;
  const { to, names } = faultTarget(fault);
  const isInSet = isOfSet(backlog, scenario);
  if (to === "set") return names === "all" ? !isInSet : !names.includes(backlog.components[0]);
  return to === "line" ? isInSet && scenario.sets.storage.regions === undefined : "carrier" in fault;
}
