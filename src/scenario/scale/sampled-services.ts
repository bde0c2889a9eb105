/**
 * The coarsest scale for a *sampled* service or database. It keeps its real servers and gets a k-th of the calls, and a few sample servers
 * with all their calls supply its waits (`model/services/sample`). They learn the rate of calls from the simulated ones, so these limits
 * keep enough of them.
 */
import { sum } from "d3-array";
import { busyCores, busyPlaces, estimateLoad, type PartLoad, rateOf } from "../flow/flow.ts";
import { movedToService } from "../flow/moved-load.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import type { Scenario } from "../scenario.ts";
import { type ServiceSpec, serverCount } from "../services/work.ts";
import { NO_LIMIT } from "../units/unit.ts";
import { withDormantWork } from "./dormant-work.ts";
import { NEVER_LIGHT } from "./light-load.ts";
import { whyNotSampled } from "./not-sampled.ts";
import { BUSY_MIN, type ExplainedLimit, hasBursts, ofBacklog } from "./pools.ts";
import { shortestPatienceMs, slowdownOf } from "./services.ts";

/** Simulated calls between two readings of an autoscaler. Its readings then vary by half of its tolerance. */
const READING_MIN = 400;
/** Simulated calls that a shard must be able to serve in a second if it is not busy, so that an unforeseen overload shows. */
const CAPACITY_MIN = 12;
/** One simulated call may stand for this time of all cores, threads or connections of a shard, if they are busy and if not [ms]. */
const LUMP_MS = { busy: 250, light: 1000 };
/** Kinds of work with a smaller load do not limit the scale. */
const KIND_LOAD_MIN = 0.05;

export function sampledLimits(written: Scenario, name: string): ExplainedLimit[] {
  const scenario = withDormantWork(written);
  const spec = scenario.services?.[name];
  if (spec === undefined) return [];
  const why = whyNotSampled(scenario, spec);
  if (why !== undefined) return [{ k: NEVER_LIGHT, why }];
  const flow = estimateLoad(scenario);
  // A database has the load of its busiest instance, wherever that is.
  const regions = flow.databases.has(name) ? [undefined] : scenario.regions.map(({ id }) => id);
  const terms = {
    growth: slowdownOf(scenario, name) * movedToService(scenario, name),
    patienceMs: shortestPatienceMs(scenario, name),
    hasBursts: hasBursts(scenario),
    readingMs: spec.scaling?.every ?? NO_LIMIT,
  };
  const ofShards = regions.flatMap((region) =>
    shardLoads(scenario, flow, name, region)
      .filter((shard) => rateOf(shard) > 0)
      .flatMap((shard) => ofShard(shard, terms))
      .map((limit) => ({ ...limit, region: regions.length > 1 ? region : undefined })),
  );
  return [...ofShards, ...ofPools(scenario, spec)];
}

interface ShardTerms {
  /** The largest factor by which faults raise its load. */
  readonly growth: number;
  readonly patienceMs: number;
  readonly hasBursts: boolean;
  /** The time between two readings of its autoscaler. */
  readonly readingMs: number;
}

function ofShard(
  shard: PartLoad,
  { growth, patienceMs, hasBursts, readingMs }: ShardTerms,
): ExplainedLimit[] {
  const resources = [
    { time: "workMs", load: busyCores(shard) / shard.cores },
    { time: "heldMs", load: busyPlaces(shard) / shard.places },
  ] as const;
  const ofResources = resources.flatMap(({ time, load }) => {
    if (load === 0) return [];
    const capacityRps = rateOf(shard) / load;
    const isBusy = growth * load >= BUSY_MIN;
    const k = isBusy || hasBursts ? ofBacklog(capacityRps, patienceMs) : capacityRps / CAPACITY_MIN;
    return [
      { k, why: "a backlog must have enough simulated calls" },
      ...ofRareKinds(shard, time, load, isBusy),
    ];
  });
  const ofReadings = (rateOf(shard) * readingMs) / 1000 / READING_MIN;
  return [...ofResources, { k: ofReadings, why: "its autoscaler needs enough calls between two readings" }];
}

/** The rate of a rare kind of long work is known only from its simulated calls. */
function ofRareKinds(
  { loads }: PartLoad,
  time: "workMs" | "heldMs",
  load: number,
  isBusy: boolean,
): ExplainedLimit[] {
  const busyMs = sum(loads, (kind) => kind.rateRps * kind[time]);
  const lumpMs = isBusy ? LUMP_MS.busy : LUMP_MS.light;
  return loads.flatMap((one) => {
    const ownLoad = (load * one.rateRps * one[time]) / busyMs;
    const why = `the long work ${one.kind} must have enough simulated calls`;
    return ownLoad >= KIND_LOAD_MIN && loads.length > 1
      ? { k: (one.rateRps * lumpMs) / 1000 / ownLoad, why }
      : [];
  });
}

/** Each pool counts as if it carried all calls to its callee, which is an upper bound. */
function ofPools(scenario: Scenario, spec: ServiceSpec): ExplainedLimit[] {
  const { services } = estimateLoad(scenario);
  return Object.entries(spec.calls).flatMap(([callee, terms]) => {
    const called = services.get(callee);
    if (terms?.pool === undefined || called === undefined) return [];
    const load = busyPlaces(called) / serverCount(spec, scenario) / terms.pool;
    return ofRareKinds(called, "heldMs", load, load >= BUSY_MIN);
  });
}
