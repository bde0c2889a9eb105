/** Lists the backlogs that a budget depends on: the messages of a queue, the writes that a replica has yet to apply, and a set's commits. */

import { max, range, sum } from "d3-array";
import { BACKLOGS } from "../../model/assembly/services.ts";
import { isMemberNamed, memberId, withoutMemberName } from "../../result/component-id.ts";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { limitedQueue, targetOf } from "../../result/figures/target.ts";
import { consumerRows, highestByWindow } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import { firstRoles, instancesOf } from "../../scenario/databases/instances.ts";
import { hasPartitions, type QueueSpec, queuesByName } from "../../scenario/parts/queues.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { serviceOf } from "../../scenario/services/work.ts";
import { coversPart } from "../left-open/doubt.ts";
import { askedParts } from "../metrics/levels.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { partsBehind, SETS } from "../parts-behind.ts";
import { emptiesInTime, isDraining } from "./draining.ts";
import { backlogUntilScaled, isHarmless } from "./later-consumers.ts";

/** One value for each time window of the run. */
type Series = readonly (number | null)[];

/** Work that waits without a limit on its amount. */
export interface Backlog {
  readonly kind: "queue" | "replica" | "commits";
  /** The queue, the replica or the set. */
  readonly id: string;
  /** The queue, database or set that has the backlog, followed by the service that works it off, if any. */
  readonly components: readonly [string, ...string[]];
  /** Age of the oldest work: at the end of each window if that is recorded, and the highest in each window. */
  readonly agesMs: Series;
  readonly peakAgesMs: Series;
  readonly arrivalsRps: Series;
  /** If more than ages is recorded: whether the work is under control in a range of windows, although its age grew by a share of the time. */
  readonly isUnderControl?: (fromWindow: number, toWindow: number, growth: number) => boolean;
}

/** Consumers that stay below this utilisation have spare capacity. */
const UTILISATION_BUSY = 0.8;
/** A queue is blocked if its age grows by this share of the time, and its consumers process less than this share of the messages. */
const BLOCKED = { growth: 0.5, processed: 0.8 };

export const backlogsBehind = (budget: Budget, figure: Figure, run: ObservedRun): Backlog[] => [
  ...queueBacklogs(budget, run),
  ...replicaBacklogs(budget, figure, run),
  ...commitBacklogs(budget, run),
];

/** The series of one set's instance of a queue, by metric. */
type QueueInstance = Readonly<Record<string, Series>>;

/** The instances of a queue in all sets are one backlog, whose age is that of the oldest message. */
function queueBacklogs(budget: Budget, { world, result }: ObservedRun): Backlog[] {
  const queue = limitedQueue(budget);
  const instances = Object.entries(result.series.parts.queues ?? {})
    .filter(([id]) => isMemberNamed(id, queue))
    .map(([, metrics]) => metrics);
  const spec = queuesByName(world.params.scenario.queues).get(queue);
  if (spec === undefined || instances.length === 0) return [];

  const consumers: Consumers = {
    utilisation: highestByWindow(consumerRows(result, queue)),
    canAnyHelp: canAnyConsumerHelp(queue, spec),
  };
  return [
    {
      kind: "queue",
      id: queue,
      components: spec.calls === undefined ? [queue] : [queue, serviceOf(spec.calls)],
      agesMs: combinedSeries(instances, max, ["oldestAgeMs"]),
      peakAgesMs: combinedSeries(instances, max, ["oldestAgeMs", "peakAgeMs"]),
      arrivalsRps: combinedSeries(instances, sum, ["publishedRps"]),
      isUnderControl: (fromWindow, toWindow, growth) => {
        const period = { fromWindow, toWindow };
        return (
          keepsUp(consumers, instances, period, growth) ||
          areAllEmptying(instances, period, budget, consumers) ||
          endsHarmless(budget, world.params.scenario, result)
        );
      },
    },
  ];
}

/** Combines some metrics of all instances, window by window. */
function combinedSeries(
  instances: readonly QueueInstance[],
  combine: (values: number[]) => number | undefined,
  metrics: readonly string[],
): number[] {
  const allSeries = instances.flatMap((instance) => metrics.map((metric) => instance[metric] ?? []));
  const windowCount = max(allSeries, ({ length }) => length) ?? 0;
  return range(windowCount).map((window) => combine(allSeries.map((series) => series[window] ?? 0)) ?? 0);
}

interface Consumers {
  readonly utilisation: Series;
  readonly canAnyHelp: boolean;
}

/** An idle consumer cannot help if messages wait for each other, or for the owner of their partition. */
function canAnyConsumerHelp(queue: string, spec: QueueSpec): boolean {
  const messagesBlockOthers =
    spec.order === "user" && (hasPartitions(queue, spec) || spec.largest !== undefined);
  return !messagesBlockOthers && spec.readBy !== "owner";
}

interface Period {
  readonly fromWindow: number;
  readonly toWindow: number;
}

const valuesIn = ({ fromWindow, toWindow }: Period, series: Series = []): number[] =>
  series.slice(fromWindow, toWindow).map(Number);

/** Whether consumers have spare capacity. Then the age varies only because the oldest message may be waiting for a retry. */
function keepsUp(
  consumers: Consumers,
  instances: readonly QueueInstance[],
  period: Period,
  growth: number,
): boolean {
  const totalOf = (metrics: readonly string[]) =>
    sum(valuesIn(period, combinedSeries(instances, sum, metrics)));
  const processed = totalOf(["doneRps", "creditedRps"]);
  const isBlocked = growth >= BLOCKED.growth && processed < BLOCKED.processed * totalOf(["publishedRps"]);
  const hasIdleConsumers = valuesIn(period, consumers.utilisation).every((share) => share < UTILISATION_BUSY);
  return consumers.canAnyHelp && hasIdleConsumers && !isBlocked;
}

/** Whether an autoscaler will add enough consumers before the backlog harms a budget. */
function endsHarmless(budget: Budget, scenario: Scenario, result: Result): boolean {
  const later = backlogUntilScaled(scenario, limitedQueue(budget), result);
  return later !== undefined && isHarmless(later, budget, scenario);
}

/** Whether each instance is draining, or will be empty before a message gets older than the budget allows. */
function areAllEmptying(
  instances: readonly QueueInstance[],
  period: Period,
  budget: Budget,
  consumers: Consumers,
): boolean {
  const ageMaxMs = consumers.canAnyHelp && isOn(budget, "message age", "peak") ? (budget.max ?? 0) : 0;
  return instances.every(({ depth, oldestAgeMs }) => {
    const backlog = { depths: valuesIn(period, depth), ages: valuesIn(period, oldestAgeMs) };
    return isDraining(backlog) || emptiesInTime(backlog, ageMaxMs);
  });
}

/** Each replica is a backlog of its own, so that a delayed replica hides no other. */
function replicaBacklogs(budget: Budget, figure: Figure, run: ObservedRun): Backlog[] {
  const { replicas = {}, databases, sets } = run.result.series.parts;
  const backlogs: Backlog[] = [];
  for (const [id, { lagMaxMs = [], lagMs = lagMaxMs }] of Object.entries(replicas)) {
    // The database or set of the replica.
    const owner = withoutMemberName(id);
    if (!hasLimitedReplication(owner, run.world.params.scenario)) continue;
    if (!dependsOnReplica(budget, figure, id, run)) continue;
    const arrivalsRps = sets?.[owner]?.commitsRps ?? databases?.[owner]?.writesRps ?? [];
    backlogs.push({
      kind: "replica",
      id,
      components: [owner],
      agesMs: lagMs,
      peakAgesMs: lagMaxMs,
      arrivalsRps,
    });
  }
  return backlogs;
}

/** Only `applyRate` and lines limit the throughput of replication. Any other lag is a delay, which does not add up. */
function hasLimitedReplication(owner: string, { databases, sets, lines }: Scenario): boolean {
  const database = databases?.[owner];
  return database === undefined
    ? (sets.storage.applyRate ?? sets.storage.regions) !== undefined
    : lines.length > 0 || database.replicas.some(({ applyRate }) => applyRate !== undefined);
}

function dependsOnReplica(budget: Budget, figure: Figure, replica: string, run: ObservedRun): boolean {
  const owner = withoutMemberName(replica);
  if (isOn(budget, "replica lag"))
    return (
      askedParts(budget, run.world.params.scenario).includes(owner) &&
      coversPart(figure, owner) &&
      !budget.except?.includes(replica)
    );
  const target = targetOf(budget);
  const isOfOwner = target?.about === "database" && (target.name ?? owner) === owner;
  return isOfOwner && isOn(budget, "stale reads") && servesStaleReads(replica, run);
}

function servesStaleReads(replica: string, { world, result }: ObservedRun): boolean {
  const { scenario } = world.params;
  const owner = withoutMemberName(replica);
  const database = scenario.databases?.[owner];
  const { staleReads } = result.databases?.[owner] ?? result.staleness;
  if (database === undefined) return staleReads > 0;
  const instance = instancesOf(scenario, database).findIndex(({ name }) => memberId(owner, name) === replica);
  return staleReads > 0 && firstRoles(database)[instance]?.reads !== false;
}

function commitBacklogs(budget: Budget, { world, result }: ObservedRun): Backlog[] {
  if (!figureHas(budget, "about", "requests")) return [];
  const parts = partsBehind(budget, world.params.scenario);
  if (parts !== "all" && !parts.has(SETS)) return [];
  return Object.entries(result.series.parts.sets ?? {}).map(([id, { commitsRps = [] }]) => {
    const agesMs = world.series.flatMap(
      ({ values }) => values.get(BACKLOGS)?.get(id)?.get("commitsMs") ?? [],
    );
    return { kind: "commits", id, components: [id], agesMs, peakAgesMs: agesMs, arrivalsRps: commitsRps };
  });
}
