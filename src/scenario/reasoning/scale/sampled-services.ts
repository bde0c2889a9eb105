/**
 * The coarsest scale for a *sampled* service or database. It keeps its real servers and gets a k-th of the calls, and a few sample servers
 * with all their calls supply its waits (`model/services/sample`). They learn the rate of calls from the simulated ones, so these limits
 * keep enough of them. Fewer are enough if the traffic tells that rate (`known-rates.ts`).
 */

import type { Scenario } from "../../scenario.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyCores, busyPlaces, estimateLoad, type PartLoad, rateOf } from "../flow/flow.ts";
import { movedToService } from "../flow/moved-load.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { scaleForBudgets } from "./budget-samples.ts";
import { ofBreakers, ofPassiveChecks } from "./detectors.ts";
import { withDormantWork } from "./dormant-work.ts";
import { pooledShards } from "./equal-shards.ts";
import { hasKnownRate, KNOWN_RATE_GAIN, type RateLimit } from "./known-rates.ts";
import { longWorkLimits } from "./long-work.ts";
import { whyNotSampled } from "./not-sampled.ts";
import { BUSY_MIN, CAPACITY_MIN, type ExplainedLimit, hasBursts, NEVER_SAMPLED, ofBacklog } from "./pools.ts";
import { shortestPatienceMs, slowdownOf } from "./services.ts";

/** Simulated calls between two readings of an autoscaler. Its readings then vary by half of its tolerance. */
const READING_MIN = 400;

export function sampledLimits(written: Scenario, name: string): ExplainedLimit[] {
  const limits = limitsByCount(written, name);
  if (!hasKnownRate(written, name)) return limits;
  // A side path has few requests, so its budgets may need more of them than its sample does.
  const mostK = scaleForBudgets(written);
  return limits.map(({ knownK = 0, ...limit }) => ({
    ...limit,
    k: Math.max(limit.k, Math.min(knownK, mostK)),
  }));
}

/** Whether a service has too few simulated calls at the scale 1/k to tell their rate. With more, their count follows faults better. */
export const hasFewCalls = (scenario: Scenario, name: string, k: number): boolean =>
  limitsByCount(scenario, name).some((limit) => k > limit.k);

function limitsByCount(written: Scenario, name: string): RateLimit[] {
  const scenario = withDormantWork(written);
  const spec = scenario.services?.[name];
  if (spec === undefined) return [];
  const why = whyNotSampled(scenario, spec);
  if (why !== undefined) return [{ k: NEVER_SAMPLED, why }];
  const flow = estimateLoad(scenario);
  // A database has the load of its busiest instance, wherever that is.
  const regions = flow.databases.has(name) ? [undefined] : scenario.regions.map(({ id }) => id);
  const terms = {
    growth: slowdownOf(scenario, name) * movedToService(scenario, name),
    patienceMs: shortestPatienceMs(scenario, name),
    hasBursts: hasBursts(scenario),
    readingMs: spec.scaling?.every ?? NO_LIMIT,
    readsDemand: spec.scaling?.by === "cores" && !spec.crowding,
    zones:
      spec.routing === "sameZone" ? Math.max(...scenario.regions.map(({ campuses }) => campuses.length)) : 1,
  };
  const ofShards = regions.flatMap((region) => {
    const shards = shardLoads(scenario, flow, name, region).filter((shard) => rateOf(shard) > 0);
    const pooled = pooledShards(scenario, name, spec, shards);
    return shards
      .flatMap((shard) => [
        ...ofShard(shard, terms, pooled),
        ...ofPassiveChecks(scenario, spec, shard).map((k) => ({
          k,
          why: "its passive health checks need enough simulated calls",
        })),
      ])
      .map((limit) => ({ ...limit, region: regions.length > 1 ? region : undefined }));
  });
  const total = flow.services.get(name);
  const ofOwnBreakers = (total === undefined ? [] : ofBreakers(scenario, spec, total, "server")).map((k) => ({
    k,
    why: "its circuit breakers need enough simulated calls",
  }));
  return [...ofShards, ...ofOwnBreakers, ...longWorkLimits(written, name)];
}

interface ShardTerms {
  /** The largest factor by which faults raise its load. */
  readonly growth: number;
  readonly patienceMs: number;
  readonly hasBursts: boolean;
  /** The time between two readings of its autoscaler. */
  readonly readingMs: number;
  /** Whether these readings follow from the rate of calls. The time for which calls hold threads, or crowd cores, varies by chance. */
  readonly readsDemand: boolean;
  /** The data centres that have a flow of their own. */
  readonly zones: number;
}

function ofShard(
  shard: PartLoad,
  { growth, patienceMs, hasBursts, readingMs, readsDemand, zones }: ShardTerms,
  pooled: number,
): RateLimit[] {
  const loads = [busyCores(shard) / shard.cores, busyPlaces(shard) / shard.places];
  const ofResources = loads.flatMap((load) => {
    if (load === 0) return [];
    const capacityRps = rateOf(shard) / load / zones;
    const isBusy = growth * load >= BUSY_MIN;
    const k = isBusy || hasBursts ? ofBacklog(capacityRps, patienceMs) : capacityRps / CAPACITY_MIN;
    const aloneK = KNOWN_RATE_GAIN * ofBacklog(capacityRps, patienceMs);
    // Shards that share a sample gain both ways only while each has enough calls to show that it differs.
    const knownK = Math.max(aloneK, Math.min(pooled * aloneK, capacityRps / CAPACITY_MIN));
    return { k: pooled * k, knownK, why: "a backlog must have enough simulated calls" };
  });
  const ofReadings = (rateOf(shard) * readingMs) / 1000 / READING_MIN;
  return [
    ...ofResources,
    {
      k: ofReadings,
      knownK: readsDemand ? KNOWN_RATE_GAIN * ofReadings : 0,
      why: "its autoscaler needs enough calls between two readings",
    },
  ];
}
