/**
 * Without `applyRate`, a simulated replica applies any number of writes at once. A real one may have a single thread for that. So a met budget
 * on lag or stale reads gets a warning if a fault slows a replica, or if writes arrive faster than one thread might apply them.
 */

import { max, range, sum } from "d3-array";
import { memberId } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { rateText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { instancesHit, instancesOf, replaySlowdown } from "../../scenario/databases/instances.ts";
import { queryKind } from "../../scenario/databases/queries.ts";
import { meanMs, timesNeeded } from "../../scenario/flow/times.ts";
import { activeFaults, isWithin } from "../../scenario/names.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { serviceOf } from "../../scenario/services/work.ts";
import { hasReplicaReads } from "../../scenario/tested/database-gaps.ts";
import { partsInUse } from "../../scenario/tested/parts-in-use.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { coversPart, withLevel, withSlices } from "../left-open/doubt.ts";
import type { ObservedRun } from "../observe/observed.ts";
import type { AssumptionSource } from "./source.ts";

/** Writes that even a small machine applies [1/s]. */
const ANY_RATE_RPS = 500;
/** A slow replica needs this multiple of the primary's time for a write. The margin covers bursts within a window of the series. */
const SLOW_FACTOR = 2;

type ReplayBudget = Extract<Budget, { figure: "lag" | "staleReads" | "staleAge" }>;
type Series = readonly (number | null)[];

const isOfReplay = (budget: Budget): budget is ReplayBudget =>
  budget.figure === "lag" || budget.figure === "staleReads" || budget.figure === "staleAge";

const databaseOf = (budget: ReplayBudget): string | undefined => ("of" in budget ? budget.of : undefined);

type Candidate = ReturnType<AssumptionSource>[number];

/** For the databases that a scenario names. */
export const instantReplay: AssumptionSource = (budget, figure, run) => {
  if (!isOfReplay(budget)) return [];
  const isOfSets = budget.figure === "lag" && budget.sets !== undefined;
  if (isOfSets) return [];
  return Object.keys(run.world.params.scenario.databases ?? {})
    .filter((name) => (databaseOf(budget) ?? name) === name && coversPart(figure, name))
    .map((name) => assumptionOnDatabase(name, budget, figure, run))
    .filter((candidate) => candidate !== undefined);
};

function assumptionOnDatabase(
  name: string,
  budget: ReplayBudget,
  figure: Figure,
  run: ObservedRun,
): Candidate | undefined {
  const { scenario } = run.world.params;
  const replicas = replicasWithoutRate(name, budget, scenario);
  const [firstReplica] = replicas;
  if (firstReplica === undefined) return undefined;
  const keyOf = (replica: number) => `databases.${name}.replicas.${replica}.applyRate`;
  const { writesRps = [], reads = [] } = run.result.series.parts.databases?.[name] ?? {};

  const slowedReplica = slowedReplicas(name, figure.toMs, scenario).find((replica) =>
    replicas.includes(replica),
  );
  if (slowedReplica !== undefined)
    return assumption(`a replica of ${name} that a fault slows`, keyOf(slowedReplica), writesRps);

  const windows = laggingWindows(writesRps, slowestWriteMs(name, scenario), figure, run);
  if (windows.length === 0) return undefined;
  return {
    ...assumption(`a replica of ${name}`, keyOf(firstReplica), writesRps),
    worst: withLag(budget, figure, run, windows, reads),
  };
}

/** The indices of a database's replicas that have no `applyRate`, and on which a budget depends. */
function replicasWithoutRate(name: string, budget: ReplayBudget, scenario: Scenario): number[] {
  const database = scenario.databases?.[name];
  if (database === undefined) return [];
  const [_primary, ...instances] = instancesOf(scenario, database);
  const isReadFromReplicas = hasReplicaReads(name, partsInUse(scenario));
  return range(database.replicas.length).filter((i) => {
    const replica = database.replicas[i];
    if (replica?.applyRate !== undefined) return false;
    if (budget.figure === "lag") return !budget.except?.includes(memberId(name, instances[i]?.name ?? ""));
    return replica?.reads === true && isReadFromReplicas;
  });
}

/** The indices of a database's replicas that a fault slows before a time. */
function slowedReplicas(name: string, beforeMs: number, scenario: Scenario): number[] {
  const instances = activeFaults(scenario)
    .filter((fault) => hasTrait(fault, "degrades servers"))
    .filter((fault) => fault.service === name && replaySlowdown(fault) > 1 && fault.at < beforeMs)
    .flatMap((fault) => instancesHit(scenario, fault));
  // Instance 0 is the primary.
  return instances.filter((instance) => instance > 0).map((instance) => instance - 1);
}

/** The mean time of the slowest kind of write at a database's primary [ms]. */
function slowestWriteMs(name: string, scenario: Scenario): number {
  const writes = [...partsInUse(scenario).kinds].filter(
    (kind) => serviceOf(kind) === name && queryKind(scenario, kind) === "writes",
  );
  return max(writes, timesNeeded(scenario, meanMs).ofCall) ?? 0;
}

/** For the databases of sets. */
export const instantSetReplay: AssumptionSource = (budget, figure, run) => {
  const { defaults, sets } = run.world.params.scenario;
  const { mode, replicas, read, applyRate, ackTimeout, legs } = sets.storage;
  if (!isOfReplay(budget) || databaseOf(budget) !== undefined) return [];
  if (mode !== "leader" || replicas === 1 || applyRate !== undefined) return [];
  // The gala's replicas have an `asyncLag` for its peaks. Other sets may be MySQL, whose synchronous replicas acknowledge before they apply.
  const isLikeGala = defaults !== "neutral" && ackTimeout === undefined;
  if (isLikeGala) return [];

  const { sets: seriesBySet = {}, staleness } = run.result.series.parts;
  const writeMs = meanMs(legs.write) + meanMs(legs.ack);
  const reads = staleness?.all?.reads ?? [];
  const candidates: Candidate[] = [];
  for (const [set, { commitsRps = [] }] of Object.entries(seriesBySet)) {
    const isExcluded = budget.figure === "lag" && budget.sets?.includes(set) === false;
    if (!coversPart(figure, set) || isExcluded) continue;
    const windows = laggingWindows(commitsRps, writeMs, figure, run);
    if (windows.length === 0) continue;
    candidates.push({
      ...assumption("a replica of a set", "sets.storage.applyRate", commitsRps),
      worst: withLag(budget, figure, run, windows, reads, 1 - read / replicas),
    });
  }
  return candidates;
};

const assumption = (replica: string, key: string, writesRps: Series) => ({
  key,
  text: `${replica} keeps up with the writes, which peak at ${rateText(max(writesRps, Number) ?? 0, 2)}`,
  advice: `A slower replica lags, even if it is synchronous. Set ${key} to the rate that each of your replicas can apply.`,
});

interface LaggingWindow extends Span {
  readonly index: number;
  readonly lagMs: number;
}

/** The windows of a metric's period in which a slow replica has a backlog. @param writeMs the time of a write at the primary */
function laggingWindows(
  writesRps: Series,
  writeMs: number,
  period: Span,
  { result }: ObservedRun,
): LaggingWindow[] {
  const applyMs = Math.max(1000 / ANY_RATE_RPS, SLOW_FACTOR * writeMs);
  const windows: LaggingWindow[] = [];
  let backlogMs = 0;
  for (const [index, rateRps] of writesRps.entries()) {
    // The backlog grows while the replica's thread is more than 100 % busy, and shrinks otherwise.
    const utilisation = ((rateRps ?? 0) * applyMs) / 1000;
    const backlogBeforeMs = backlogMs;
    backlogMs = Math.max(0, backlogMs + (utilisation - 1) * PART_WINDOW_MS);
    const lagMs = Math.max(backlogBeforeMs, backlogMs);
    const fromMs = result.series.fromMs + index * PART_WINDOW_MS;
    const toMs = fromMs + PART_WINDOW_MS;
    if (lagMs > 0 && isWithin(fromMs, toMs, period)) windows.push({ index, lagMs, fromMs, toMs });
  }
  return windows;
}

/**
 * A metric with the lag of these windows, in which every read from a replica is stale; undefined if there is no estimate.
 *
 * @param replicaShare the share of the reads that do not reach the primary
 */
function withLag(
  budget: ReplayBudget,
  figure: Figure,
  { result }: ObservedRun,
  windows: readonly LaggingWindow[],
  reads: Series,
  replicaShare = 1,
): Figure | undefined {
  const longestMs = max(windows, ({ lagMs }) => lagMs) ?? 0;
  if (budget.figure === "lag") return withLevel(figure, (lagMs) => lagMs + longestMs);
  if (budget.figure === "staleAge") return longestMs <= (budget.max ?? 0) ? figure : undefined;
  return withSlices(figure, (staleShare, slice) => {
    if (staleShare.kind !== "ratio") return staleShare;
    const windowsOfSlice = windows.filter(({ fromMs, toMs }) => isWithin(fromMs, toMs, slice));
    const laggingReads = sum(windowsOfSlice, ({ index }) => reads[index]);
    const staleReads = staleShare.part + (replicaShare * laggingReads) / result.scale.k;
    const replicaReads = replicaShare * staleShare.whole;
    return { ...staleShare, part: Math.min(replicaReads, staleReads) };
  });
}
