/**
 * Without `applyRate`, a simulated replica applies any number of writes at once. A real one may have a single thread for that. So a met budget
 * on lag or stale reads assumes that key if a fault slows a replica, or if writes arrive faster than one thread might apply them.
 */

import { max, range } from "d3-array";
import { memberId } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { OF_REPLICAS } from "../../result/figures/figure-groups.ts";
import { rateText } from "../../result/number-text.ts";
import type { VerdictAssumption } from "../../result/schema/verdict-assumption.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { ackTimeoutMs } from "../../scenario/databases/ack-timeout.ts";
import { instancesHit, instancesOf, replaySlowdown } from "../../scenario/databases/instances.ts";
import { queryKind } from "../../scenario/databases/queries.ts";
import { activeFaults } from "../../scenario/names.ts";
import { estimateLowestLoad } from "../../scenario/reasoning/flow/flow.ts";
import { perSetRps } from "../../scenario/reasoning/flow/set-loads.ts";
import { hasReplicaReads } from "../../scenario/reasoning/tested/database-gaps.ts";
import { partsInUse } from "../../scenario/reasoning/tested/parts-in-use.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { commitsOf } from "../../scenario/services/operations.ts";
import { meanMs, timesNeeded } from "../../scenario/services/times.ts";
import { serviceOf } from "../../scenario/services/work.ts";
import { coversPart } from "../left-open/doubt.ts";
import type { AssumptionSource } from "./source.ts";

/** Writes that even a small machine applies [1/s]. */
const ANY_RATE_RPS = 500;
/** A single thread needs this multiple of the primary's time for a write. */
const SLOW_FACTOR = 2;

/** The writes that one thread applies [1/s]. @param writeMs the time of a write at the primary */
const oneThreadRps = (writeMs: number): number =>
  Number(Math.min(ANY_RATE_RPS, 1000 / (SLOW_FACTOR * writeMs)).toPrecision(2));

type ReplayBudget = BudgetOn<"replica lag" | "stale reads">;

const databaseOf = (budget: ReplayBudget): string | undefined => ("of" in budget ? budget.of : undefined);

/** For the databases that a scenario names. */
export const instantReplay: AssumptionSource = (budget, figure, { world: { params }, result }) => {
  const { scenario } = params;
  if (!isOn(budget, OF_REPLICAS) || (isOn(budget, "replica lag") && budget.sets !== undefined)) return [];
  return Object.keys(scenario.databases ?? {}).flatMap((name) => {
    const replicas = replicasWithoutRate(name, budget, scenario);
    if ((databaseOf(budget) ?? name) !== name || !coversPart(figure, name) || replicas.length === 0)
      return [];
    const peakRps = max(result.series.parts.databases?.[name]?.writesRps ?? [], Number) ?? 0;
    const usualRps = oneThreadRps(slowestWriteMs(name, scenario));
    const slowed = slowedReplicas(name, figure.toMs, scenario).filter((replica) =>
      replicas.includes(replica),
    );
    const lagging = peakRps > usualRps ? replicas : slowed;
    if (lagging.length === 0) return [];
    const lowestRps = estimateLowestLoad(scenario, params).databases.get(name)?.writesRps ?? 0;
    const keys = lagging.map((replica) => `databases.${name}.replicas.${replica}.applyRate`);
    const replica = `a replica of ${name}${slowed.length > 0 ? " that a fault slows" : ""}`;
    return assumption(replica, keys, { lowestRps, peakRps, usualRps });
  });
};

/** The indices of a database's replicas that have no `applyRate`, and on which a budget depends. */
function replicasWithoutRate(name: string, budget: ReplayBudget, scenario: Scenario): number[] {
  const database = scenario.databases?.[name];
  if (database === undefined) return [];
  const [_primary, ...instances] = instancesOf(scenario, database);
  const isReadFromReplicas = hasReplicaReads(name, partsInUse(scenario));
  return range(database.replicas.length).filter((i) => {
    const replica = database.replicas[i];
    if (replica?.applyRate !== undefined) return false;
    if (isOn(budget, "replica lag"))
      return !budget.except?.includes(memberId(name, instances[i]?.name ?? ""));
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
export const instantSetReplay: AssumptionSource = (budget, figure, { world: { params }, result }) => {
  const { scenario } = params;
  const { mode, replicas, applyRate, legs } = scenario.sets.storage;
  if (!isOn(budget, OF_REPLICAS) || databaseOf(budget) !== undefined) return [];
  if (mode !== "leader" || replicas === 1 || applyRate !== undefined) return [];
  // The gala's replicas have an `asyncLag` for its peaks. Other sets may be MySQL, whose synchronous replicas acknowledge before they apply.
  const isLikeGala = scenario.defaults !== "neutral" && ackTimeoutMs(scenario.sets.storage) === undefined;
  if (isLikeGala) return [];

  const rates = Object.entries(result.series.parts.sets ?? {}).flatMap(([set, { commitsRps = [] }]) => {
    const isExcluded = isOn(budget, "replica lag") && budget.sets?.includes(set) === false;
    return coversPart(figure, set) && !isExcluded ? commitsRps : [];
  });
  const peakRps = max(rates, Number) ?? 0;
  const usualRps = oneThreadRps(meanMs(legs.write) + meanMs(legs.ack));
  if (peakRps <= usualRps) return [];
  const flow = estimateLowestLoad(scenario, params);
  const lowestRps = perSetRps(scenario, flow, flow.storage, commitsOf);
  return [assumption("a replica of a set", ["sets.storage.applyRate"], { lowestRps, peakRps, usualRps })];
};

/** If one thread could not even apply the lowest rate of writes, the system must have faster replicas, and the key has no usual value. */
const assumption = (
  replica: string,
  keys: readonly string[],
  { lowestRps, peakRps, usualRps }: Record<"lowestRps" | "peakRps" | "usualRps", number>,
): VerdictAssumption => ({
  key: keys[0] ?? "",
  text: `${replica} keeps up with the writes, which peak at ${rateText(peakRps, 2)}`,
  advice: `A slower replica lags, even if it is synchronous. Set ${keys[0]} to the rate that each of your replicas can apply.`,
  ...(lowestRps < usualRps && { usual: keys.map((key) => `${key}=${usualRps}/s`) }),
});
