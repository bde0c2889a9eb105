/** Without `applyRate`, a replica applies any number of writes at once. A real one may have a single thread for that. */

import { max, sum } from "d3-array";
import { memberId } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { rateText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { instancesHit, instancesOf, replaySlowdown } from "../../scenario/databases/instances.ts";
import { queryKind } from "../../scenario/databases/queries.ts";
import { meanMs, timesNeeded } from "../../scenario/flow/times.ts";
import { activeFaults, isWithin } from "../../scenario/names.ts";
import type { Budget } from "../../scenario/scenario.ts";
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

export const instantReplay: AssumptionSource = (budget, figure, run) => {
  if (!isOfReplay(budget)) return [];
  const { scenario } = run.world.params;
  return Object.entries(scenario.databases ?? {}).flatMap(([name, database]) => {
    const isOfSets = budget.figure === "lag" && budget.sets !== undefined;
    if ((databaseOf(budget) ?? name) !== name || isOfSets || !coversPart(figure, name)) return [];
    const use = partsInUse(scenario);
    const instances = instancesOf(scenario, database);
    const isCovered = (instance: number) =>
      budget.figure === "lag"
        ? !budget.except?.includes(memberId(name, instances[instance]?.name ?? ""))
        : database.replicas[instance - 1]?.reads === true && hasReplicaReads(name, use);
    const open = database.replicas.flatMap(({ applyRate }, i) =>
      applyRate === undefined && isCovered(i + 1) ? i + 1 : [],
    );
    const { writesRps = [], reads = [] } = run.result.series.parts.databases?.[name] ?? {};
    const [first] = open;
    if (first === undefined) return [];
    const slowed = activeFaults(scenario)
      .flatMap((fault) =>
        hasTrait(fault, "degrades servers") &&
        fault.service === name &&
        replaySlowdown(fault) > 1 &&
        fault.at < figure.toMs
          ? instancesHit(scenario, fault)
          : [],
      )
      .find((instance) => open.includes(instance));
    const key = `databases.${name}.replicas.${(slowed ?? first) - 1}.applyRate`;
    if (slowed !== undefined) return assumption(`a replica of ${name} that a fault slows`, key, writesRps);
    const writes = [...use.kinds].filter(
      (kind) => serviceOf(kind) === name && queryKind(scenario, kind) === "writes",
    );
    const writeMs = max(writes, timesNeeded(scenario, meanMs).ofCall) ?? 0;
    const windows = laggingWindows(writesRps, writeMs, figure, run);
    if (windows.length === 0) return [];
    return {
      ...assumption(`a replica of ${name}`, key, writesRps),
      worst: withLag(budget, figure, run, windows, reads),
    };
  });
};

/** The gala's replicas have an `asyncLag` for its peaks. Other sets may be MySQL, whose synchronous replicas acknowledge before they apply. */
export const instantSetReplay: AssumptionSource = (budget, figure, run) => {
  const { defaults, sets } = run.world.params.scenario;
  const { mode, replicas, read, applyRate, ackTimeout, legs } = sets.storage;
  if (!isOfReplay(budget) || databaseOf(budget) !== undefined) return [];
  if (mode !== "leader" || replicas === 1 || applyRate !== undefined) return [];
  if (defaults !== "neutral" && ackTimeout === undefined) return [];
  const { sets: series = {}, staleness } = run.result.series.parts;
  const writeMs = meanMs(legs.write) + meanMs(legs.ack);
  return Object.entries(series).flatMap(([set, { commitsRps = [] }]) => {
    if (!coversPart(figure, set) || (budget.figure === "lag" && budget.sets?.includes(set) === false))
      return [];
    const windows = laggingWindows(commitsRps, writeMs, figure, run);
    if (windows.length === 0) return [];
    return {
      ...assumption("a replica of a set", "sets.storage.applyRate", commitsRps),
      worst: withLag(budget, figure, run, windows, staleness?.all?.reads ?? [], 1 - read / replicas),
    };
  });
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
  const eachMs = Math.max(1000 / ANY_RATE_RPS, SLOW_FACTOR * writeMs);
  let backlogMs = 0;
  return writesRps.flatMap((rateRps, index) => {
    const beforeMs = backlogMs;
    backlogMs = Math.max(0, backlogMs + (((rateRps ?? 0) * eachMs) / 1000 - 1) * PART_WINDOW_MS);
    const lagMs = Math.max(beforeMs, backlogMs);
    const fromMs = result.series.fromMs + index * PART_WINDOW_MS;
    const toMs = fromMs + PART_WINDOW_MS;
    return lagMs > 0 && isWithin(fromMs, toMs, period) ? { index, lagMs, fromMs, toMs } : [];
  });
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
  return withSlices(figure, (seen, slice) => {
    if (seen.kind !== "ratio") return seen;
    const stale = sum(windows, ({ index, fromMs, toMs }) =>
      isWithin(fromMs, toMs, slice) ? reads[index] : 0,
    );
    return {
      ...seen,
      part: Math.min(replicaShare * seen.whole, seen.part + (replicaShare * stale) / result.scale.k),
    };
  });
}
