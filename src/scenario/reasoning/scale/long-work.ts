/**
 * Long work of a sampled service whose simulated calls are too few to tell its rate. If the file tells that rate, the sample gets the real
 * calls at any scale (`model/services/sample/rare-calls.ts`). Otherwise the work limits the scale, unless it is harmless.
 */
import { sum } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { quantileMs, timesNeeded } from "../../services/times.ts";
import { serverCount } from "../../services/work.ts";
import { busyCores, busyPlaces, estimateLoad, type PartLoad } from "../flow/flow.ts";
import { callersOfKind, knownCalls } from "../flow/known-calls.ts";
import { movedToService } from "../flow/moved-load.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { withDormantWork } from "./dormant-work.ts";
import { KNOWN_RATE_GAIN, type RateLimit } from "./known-rates.ts";
import { BUSY_MIN } from "./pools.ts";
import { type Stall, stallsOf } from "./rare-stalls.ts";
import { shortestPatienceMs, slowdownOf } from "./services.ts";

/** One simulated call may stand for this time of all cores, threads or connections of a shard, if they are busy and if not [ms]. */
const LUMP_MS = { busy: 250, light: 1000 };
/** With a smaller load, a kind of work overloads nothing if its rate is wrong. It matters only if single calls hold up others. */
const HEAVY_LOAD = 0.05;
/** A flow begins with its first simulated call, and its sample calls copy the waits of others. So even a known rate needs this many [1/s]. */
const FLOWING_RPS = 1;
/** Work is long if it takes this share of the time for which other calls can wait. */
const LONG_SHARE = 1 / 2;

/** The use of a shard's cores, threads or connections by one kind of work. */
interface Use {
  readonly kind: string;
  readonly rateRps: number;
  readonly load: number;
  /** The coarsest scale at which its simulated calls tell its rate. */
  readonly k: number;
  readonly region?: string | undefined;
}

export function longWorkLimits(written: Scenario, name: string): RateLimit[] {
  const scenario = withDormantWork(written);
  const stalling = harmfulStalls(written, name).flatMap(({ cause, kind }) => (cause === "kind" ? kind : []));
  const needsCount = ({ kind, load }: Use): boolean =>
    load >= HEAVY_LOAD
      ? // Queueing can cause retries, which add much load here, and which no file tells.
        expectedCalls(written, name, kind) === undefined || callersOfKind(scenario, kind).hasRetries
      : stalling.includes(kind) && expectedCalls(written, name, kind) === undefined;
  const needsCountInPool = ({ kind, load }: Use): boolean =>
    load >= HEAVY_LOAD ||
    stalling.some(
      (caller) => callersOfKind(scenario, kind).kinds.has(caller) && !expectedCalls(written, name, caller),
    );
  return [
    ...usesOfShards(scenario, name).filter(needsCount),
    ...usesOfPools(scenario, name).filter(needsCountInPool),
  ].map(({ kind, k, rateRps, region }) => ({
    k,
    knownK: Math.min(KNOWN_RATE_GAIN * k, rateRps / FLOWING_RPS),
    region,
    why: `the long work ${kind} must have enough simulated calls`,
  }));
}

/** The kinds of a service's work that reach its samples at their expected rate, each with its calls by request type. */
export function rareKindsAt(
  written: Scenario,
  name: string,
  k: number,
): Map<string, ReadonlyMap<string, number>> {
  // Light work may have no simulated call in a whole run, although one would stand for little.
  const few = usesOfShards(withDormantWork(written), name).filter(
    (use) => k > use.k * Math.min(1, use.load / HEAVY_LOAD),
  );
  return new Map(
    [...new Set(few.map(({ kind }) => kind))].flatMap((kind) => {
      const calls = expectedCalls(written, name, kind);
      return calls === undefined ? [] : [[kind, calls]];
    }),
  );
}

/** Whether a rare feature of a service's work can hold up other calls for too long. */
export const stallsInFeature = (scenario: Scenario, name: string): boolean =>
  harmfulStalls(scenario, name).some(({ cause }) => cause === "feature");

/** Whether single long calls matter to a service's samples at scale 1/k. */
export const hasRareWork = (scenario: Scenario, name: string, k: number): boolean =>
  stallsInFeature(scenario, name) || rareKindsAt(scenario, name, k).size > 0;

const harmfulStalls = (scenario: Scenario, name: string): Stall[] =>
  stallsOf(scenario).filter(
    ({ service, lengthMs, overflowMs }) =>
      service === name && lengthMs > Math.min(overflowMs, shortestPatienceMs(scenario, name)),
  );

/** By request type: its calls of a long kind of work; undefined if that is short, or if the file does not tell its rate. */
function expectedCalls(
  scenario: Scenario,
  name: string,
  kind: string,
): ReadonlyMap<string, number> | undefined {
  const isLong =
    timesNeeded(scenario, quantileMs(0.99)).ofCall(kind) >= LONG_SHARE * shortestPatienceMs(scenario, name) ||
    harmfulStalls(scenario, name).some((stall) => stall.cause === "kind" && stall.kind === kind);
  return isLong ? knownCalls(scenario, kind, withDormantWork(scenario)) : undefined;
}

function usesOfShards(scenario: Scenario, name: string): Use[] {
  const flow = estimateLoad(scenario);
  // A database has the load of its busiest instance, wherever that is.
  const regions = flow.databases.has(name) ? [undefined] : scenario.regions.map(({ id }) => id);
  const growth = slowdownOf(scenario, name) * movedToService(scenario, name);
  return regions.flatMap((region) =>
    shardLoads(scenario, flow, name, region)
      .flatMap((shard) => [
        ...usesOf(shard, "workMs", busyCores(shard) / shard.cores, growth),
        ...usesOf(shard, "heldMs", busyPlaces(shard) / shard.places, growth),
      ])
      .map((use) => ({ ...use, region: regions.length > 1 ? region : undefined })),
  );
}

/** Each pool counts as if it carried all calls to its callee, which is an upper bound. */
function usesOfPools(scenario: Scenario, name: string): Use[] {
  const { services } = estimateLoad(scenario);
  const spec = scenario.services?.[name];
  return Object.entries(spec?.calls ?? {}).flatMap(([callee, terms]) => {
    const called = services.get(callee);
    if (spec === undefined || terms?.pool === undefined || called === undefined) return [];
    return usesOf(called, "heldMs", busyPlaces(called) / serverCount(spec, scenario) / terms.pool, 1);
  });
}

/** @param growth the largest factor by which faults raise the load */
function usesOf({ loads }: PartLoad, time: "workMs" | "heldMs", total: number, growth: number): Use[] {
  const busyMs = sum(loads, (kind) => kind.rateRps * kind[time]);
  const lumpMs = growth * total >= BUSY_MIN ? LUMP_MS.busy : LUMP_MS.light;
  return loads.flatMap(({ kind, rateRps, ...times }) => {
    const load = (total * rateRps * times[time]) / busyMs;
    return load > 0 && loads.length > 1 ? { kind, rateRps, load, k: (rateRps * lumpMs) / 1000 / load } : [];
  });
}
