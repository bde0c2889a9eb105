/** The coarsest scales that the databases of sets allow for the scenario's own reads and writes. */
import { sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { busiestSetShare } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { pagesOf } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { type LoadEstimate, rateOf } from "../flow/flow.ts";
import { skewOfSets } from "../flow/set-loads.ts";
import { crowdingOfSets } from "./crowded-set.ts";
import { BUSY_MIN, type NamedLimits, ofBacklog, ofPool, shortestGoalMs } from "./pools.ts";

/** Minimum capacity of a set's simulated database [reads or commits/s]. */
export const QUERIES_MIN = 10;

export function ofSetData(scenario: Scenario, flow: LoadEstimate): NamedLimits[] {
  const { commits, reads = Number.POSITIVE_INFINITY } = scenario.sets.storage;
  const commitsRps = rateOf(flow.storage);
  const readsRps = readRates(scenario, flow);
  return [
    ["sets.storage.commits", ofRateLimit(scenario, commits, commitsRps)],
    ["sets.storage.reads", [reads / QUERIES_MIN, ...ofRateLimit(scenario, reads, Math.max(...readsRps))]],
    ["sets.storage.workers", readsRps.flatMap((rateRps) => ofWorkers(scenario, rateRps, commitsRps))],
  ];
}

/** The reads that reach the databases of all sets: usually, and without caches if a fault empties them. */
export function readRates(scenario: Scenario, { reads, access, services }: LoadEstimate): number[] {
  if (!activeFaults(scenario).some((fault) => hasTrait(fault, "stops setCache"))) return [rateOf(reads)];
  const loads = [access, ...services.values()].flatMap((part) => part.loads);
  return [rateOf(reads), sum(loads, ({ rateRps, work }) => rateRps * pagesOf(work))];
}

/** Limits from a pool in each set. The mean load counts beside the highest, because a pool just below saturation needs the finest scale. */
export const ofPoolInEachSet = (
  scenario: Scenario,
  places: number,
  heldMs: number,
  meanLoad: number,
): number[] =>
  [1, skewOfSets(scenario).busiest, crowdingOfSets(scenario)].flatMap((factor) =>
    ofPool(places, heldMs, factor * meanLoad, shortestGoalMs(scenario.budgets)),
  );

export const slowdownOfSets = (scenario: Scenario): number =>
  Math.max(
    1,
    ...activeFaults(scenario).map((fault) => (hasTrait(fault, "slows setDatabase") ? fault.factor : 1)),
  );

function ofRateLimit(scenario: Scenario, usualRps: number, totalRps: number): number[] {
  const limitRps = usualRps / slowdownOfSets(scenario);
  const share = Math.max(busiestSetShare(scenario), crowdingOfSets(scenario) / scenario.sets.count);
  const load = (share * totalRps) / limitRps;
  return load < BUSY_MIN ? [] : [ofBacklog(limitRps, shortestGoalMs(scenario.budgets))];
}

function ofWorkers(scenario: Scenario, readsRps: number, commitsRps: number): number[] {
  const { sets } = scenario;
  const { workers } = sets.storage;
  if (workers === undefined || readsRps + commitsRps === 0) return [];
  const busy = (readsRps * meanMs(workers.read) + commitsRps * meanMs(workers.commit)) / 1000;
  const heldMs = (1000 * busy) / (readsRps + commitsRps);
  return [
    (1000 * workers.count) / heldMs / QUERIES_MIN,
    ...[1, slowdownOfSets(scenario)].flatMap((factor) =>
      ofPoolInEachSet(scenario, workers.count, factor * heldMs, (factor * busy) / sets.count / workers.count),
    ),
  ];
}
