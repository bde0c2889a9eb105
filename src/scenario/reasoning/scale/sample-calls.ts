/** Estimates the work of a run's samples, which hardly shrinks with the scale: a sample that keeps step gets all calls of its servers. */
import { max, sum } from "d3-array";
import type { Span } from "../../../result/span.ts";
import { activeFaults, periodOfFault } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import type { Scenario } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { quantileMs } from "../../services/times.ts";
import { callsOfService, listsOf, type ServiceSpec, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyCores, busyPlaces, estimateLoad, rateOf } from "../flow/flow.ts";
import { type ShardLoad, shardLoads } from "../flow/shard-loads.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import {
  CALM_RATE,
  CROWDED_RATE,
  mayAct,
  mayRunShort,
  relaxationMs,
  SLOWDOWN_MIN,
  STALE_MS,
} from "./calm-samples.ts";
import { BANDS, partsWhenBusy, sharesSample } from "./equal-shards.ts";
import { stallsInFeature } from "./long-work.ts";
import { bundleSize, sampleServerCount } from "./sample-size.ts";
import { sampledServices } from "./scale-notes.ts";

/** The share of the time in which a sample keeps step because of bursts and alarms, and if only the peak makes it busy. */
const IN_STEP = { always: 0.03, atPeak: 0.25 };
/** An autoscaler keeps the cores at about this load. */
const SCALED_LOAD = 0.65;

/** A sampled service in a period. */
interface Sampled {
  readonly spec: ServiceSpec;
  readonly k: number;
  readonly bundle: number;
  /** The p99 of its longest step [ms]. */
  readonly longestMs: number;
  readonly isShared: boolean;
  readonly partsWhenBusy: boolean;
  readonly hasRareStalls: boolean;
  /** The share of the time with a fault of its own, or of a component that it calls. */
  readonly faultyShare: number;
}

/** The sample calls of a run at scale 1/k. It foresees no overload that outlasts its cause. */
export function sampleCallsIn(scenario: Scenario, k: number, period: Partial<Span>): number {
  const names = k === 1 ? [] : sampledServices(scenario, k);
  if (names.length === 0) return 0;
  const { fromMs = scenario.run.begin, toMs = scenario.run.to } = period;
  const steady = withSteadyTraffic(scenario, { fromMs, toMs });
  const callsRps = sum(names, (name) => {
    const spec = scenario.services?.[name];
    if (spec === undefined) return 0;
    const sampled = sampledOf(scenario, name, spec, k, { fromMs, toMs });
    const instances = scenario.databases?.[name]?.replicas.length;
    const regions = instances === undefined ? scenario.regions.map(({ id }) => id) : [undefined];
    const ofRegions = sum(regions, (region) =>
      callsRpsOf(
        sampled,
        shardLoads(steady, estimateLoad(steady), name, region),
        shardLoads(scenario, estimateLoad(scenario), name, region),
      ),
    );
    // The load of a database is that of its busiest instance. About half of its replicas have as much.
    return ofRegions * (1 + (instances ?? 0) / 2);
  });
  return (callsRps * (toMs - fromMs)) / 1000;
}

function sampledOf(scenario: Scenario, name: string, spec: ServiceSpec, k: number, period: Span): Sampled {
  const times = operationsOf(listsOf(spec).flat()).flatMap(
    ({ operation }) => operation.logic ?? operation.wait ?? [],
  );
  const involved = [name, ...callsOfService(spec).map(serviceOf)];
  const faultyMs = sum(activeFaults(scenario), (fault) => {
    const { to, names } = faultTarget(fault);
    const isHit = to === "campus" || (names !== "all" && involved.some((one) => names.includes(one)));
    const { fromMs, toMs } = periodOfFault(fault);
    return isHit ? Math.max(0, Math.min(toMs, period.toMs) - Math.max(fromMs, period.fromMs)) : 0;
  });
  return {
    spec,
    k,
    bundle: bundleSize(scenario, name, k),
    longestMs: max(times, quantileMs(0.99)) ?? 0,
    isShared: sharesSample(scenario, name, k),
    partsWhenBusy: partsWhenBusy(scenario, name, spec),
    hasRareStalls: stallsInFeature(scenario, name),
    faultyShare: faultyMs / (period.toMs - period.fromMs),
  };
}

/** The sample calls for the shards of one region, from their mean loads and their loads at the peak [1/s]. */
function callsRpsOf(sampled: Sampled, shards: readonly ShardLoad[], peaks: readonly ShardLoad[]): number {
  const { spec, k, bundle, longestMs, isShared, faultyShare } = sampled;
  // Only the first shard can be larger than the others.
  const [shard, peak] = [shards.at(-1), peaks.at(-1)];
  if (shard === undefined || peak === undefined || rateOf(shard) === 0) return 0;
  const usual = paceOf(sampled, shard);
  const busyShare = !usual.isCalm ? 1 : paceOf(sampled, peak).isCalm ? 0 : IN_STEP.atPeak;
  const ofEqualShards =
    1 + Number(spec.largest !== undefined) + (sampled.partsWhenBusy ? busyShare * (BANDS - 1) : 0);
  const classes = isShared ? Math.min(shards.length, ofEqualShards) : shards.length;
  const sampleK = (k * classes) / shards.length;
  const places = Math.min(shard.cores, shard.places) / shard.servers;
  const sampleServers = sampleServerCount({
    servers: usual.servers,
    k: sampleK,
    peakRps: rateOf(peak),
    longestMs,
    balancedPlaces: spec.choose === "leastBusy" || spec.choose === "twoChoices" ? places : undefined,
  });
  const inStepRps = (sampleServers * rateOf(shard)) / usual.servers / bundle;
  const wantedRps =
    1000 *
    Math.max(usual.isCrowded ? CROWDED_RATE : 0, Math.sqrt((CALM_RATE * rateOf(shard)) / 1000 / sampleK));
  const calmRps = Math.min(inStepRps, Math.max(wantedRps, inStepRps / usual.slowdown));
  const inStepShare = Math.min(1, IN_STEP.always + busyShare + faultyShare);
  return classes * (inStepShare * inStepRps + (1 - inStepShare) * calmRps);
}

/** What the pace of a shard's sample would decide at a steady load. */
function paceOf({ spec, longestMs, hasRareStalls }: Sampled, shard: ShardLoad) {
  const { cores = NO_LIMIT, threads, overload, scaling, calls } = spec;
  const servers = Math.max(shard.servers, scaling === undefined ? 0 : busyCores(shard) / cores / SCALED_LOAD);
  const ratePerMs = rateOf(shard) / 1000 / servers;
  const [working, held] = [busyCores(shard) / servers, busyPlaces(shard) / servers];
  const admitted = overload?.kind === "concurrencyLimit" ? overload.limit : NO_LIMIT;
  const places = Math.min(admitted, threads === "none" ? NO_LIMIT : threads);
  // Calls that wait are taken to use any of the pools.
  const isCrowded =
    mayRunShort(held, places) ||
    Object.values(calls).some((terms) => mayRunShort(held - working, terms?.pool ?? NO_LIMIT));
  const relaxationOf = (used: number, all: number) =>
    relaxationMs(used, all, Math.max(longestMs / 4, used / ratePerMs));
  const slowdown =
    STALE_MS / Math.max(longestMs / 4, relaxationOf(working, cores), relaxationOf(held, places));
  const isCalm = slowdown >= SLOWDOWN_MIN && !hasRareStalls && !mayAct(overload, ratePerMs, isCrowded);
  return { servers, slowdown, isCrowded, isCalm };
}
