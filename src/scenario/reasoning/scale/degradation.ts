/**
 * The coarsest scales at which chance triggers no degradation rule that watches a service or a database. At scale 1/k, the rule's window has
 * a k-th of the calls, so its utilisation varies √k times as much. One high reading turns the feature off, and a low `off` keeps it off.
 * The model takes the noise of service times out of a reading of cores (`model/assembly/watch/load-sources.ts`), but not that of arrivals.
 */

import { pairs, range, sum } from "d3-array";
import { setCount } from "../../names.ts";
import { totalOf } from "../../parts/access.ts";
import { SCALING_TOLERANCE } from "../../parts/scaling-policies.ts";
import { curvesOf } from "../../parts/traffic.ts";
import { planOfRung } from "../../rungs.ts";
import type { Scenario } from "../../scenario.ts";
import { operationsOf, singleCalls, type WorkStep } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import { listsOf, type ServiceSpec } from "../../services/work.ts";
import {
  busyCores,
  busyPlaces,
  estimateLoad,
  type LoadEstimate,
  type PartLoad,
  rateOf,
  utilisationOf,
} from "../flow/flow.ts";
import type { ShardLoad } from "../flow/shard-loads.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { NOTICED } from "./pools.ts";

/** Standard deviations of a reading that must lie between a load and a rule's threshold. */
const DEVIATIONS_MIN = 4;
/** Among many sets, few are as busy as the busiest. A false reading there turns the feature off for few users, so it may be more likely. */
const MANY_SETS = { count: 10, deviations: 3 };
/** A load that is nearer to a threshold may fall on either side of it, as a load near any other limit may. */
const DISTANCE_MIN = 0.03;
/** Simulated calls in a window with which a reading of cores keeps that distance, if the calls arrive evenly. */
const EVEN_CALLS_MIN = 150;
/** The run is divided into this many periods. A load is steady if two successive periods have it. */
const PERIODS = 10;

/** Limits from the peak load and from steady loads. A load that rises through a threshold only triggers the rule a little early. */
export function ofDegradation(scenario: Scenario, peak: LoadEstimate): number[] {
  const { ladder, services = {}, sets } = scenario;
  const rules = ladder.rungs.flatMap((rung) => {
    const { watched } = planOfRung(rung, scenario);
    return watched?.kind === "service" && rung.on !== undefined ? { name: watched.name, on: rung.on } : [];
  });
  if (rules.length === 0) return [];
  const periods = periodLoads(scenario);
  const isEven = hasEvenLoads(scenario);
  return rules.flatMap(({ name, on }) => {
    // Two standard deviations of a set's share of the ring.
    const spread = isInCells(services[name])
      ? 2 * Math.sqrt((1 - 1 / sets.count) / sets.ring.virtualNodes)
      : 0;
    const deviations = spread > 0 && sets.count >= MANY_SETS.count ? MANY_SETS.deviations : DEVIATIONS_MIN;
    return [peak, ...steadyLoads(periods, name)]
      .flatMap((flow) => shardLoads(scenario, flow, name))
      .map((shard) => settledInSet(scenario, services[name], shard))
      .filter((shard) => (1 - spread) * utilisationOf(shard) < on)
      .flatMap((shard) => ofThreshold(shard, on / (1 + spread), ladder.window, isEven, deviations));
  });
}

/**
 * A set's load with the fewest servers that its autoscaler leaves alone. A higher load passes like one that rises through a threshold, and a
 * false reading in that time concerns only the users of one set.
 */
function settledInSet(scenario: Scenario, service: ServiceSpec | undefined, shard: ShardLoad): ShardLoad {
  if (service?.scaling === undefined || !isInCells(service)) return shard;
  const { by, request = service.cores, target, max } = service.scaling;
  const busy =
    by === "cores" ? busyCores(shard) / Number(request) : busyPlaces(shard) / Number(service.threads);
  const most = Math.floor(totalOf(max) / setCount(scenario));
  const growth = Math.max(
    1,
    Math.min(most, Math.ceil(busy / target / (1 + SCALING_TOLERANCE))) / shard.servers,
  );
  return { ...shard, cores: growth * shard.cores, places: growth * shard.places };
}

/** Whether the even arrivals of a scaled run stay even on their way to each step of work. */
function hasEvenLoads({ services = {}, requests = {}, traffic }: Scenario): boolean {
  if (curvesOf(traffic).some(([, { batch = 1, closed }]) => batch !== 1 || closed !== undefined))
    return false;
  if (Object.values(requests).some(({ then = [], admit = 1 }) => then.length > 0 || admit < 1)) return false;
  const specs = Object.values(services);
  const lists = [...specs.flatMap(listsOf), ...Object.values(requests).map(({ does }) => does)];
  return !lists.some(hasRandomSteps) && !specs.some(hasRandomLoad);
}

/** Whether chance decides how often a request takes some step. */
const hasRandomSteps = (work: readonly WorkStep[]): boolean =>
  operationsOf(work).some(
    ({ share, operation }) =>
      !Number.isInteger(share) || singleCalls(operation).some(({ times = 1 }) => !Number.isInteger(times)),
  );

/** Whether chance chooses a call's shard, the calls that miss a cache, or the time that crowded cores lose. */
function hasRandomLoad({ shards, calls, crowding }: ServiceSpec): boolean {
  const hasCache = Object.values(calls).some((terms) => terms?.cache !== undefined);
  return (shards !== "sets" && shards > 1) || hasCache || crowding !== undefined;
}

/** No estimate tells how near waits, queues or failures are to their thresholds. So a window needs this many simulated calls. */
const OTHER_CALLS_MIN = 400;

/** Limits from the rules that watch a service, and have no `on`. */
export const ofOtherTriggers = (scenario: Scenario): number[] =>
  scenario.ladder.rungs.flatMap((rung) => {
    const { watched } = planOfRung(rung, scenario);
    if (rung.on !== undefined || watched?.kind !== "service") return [];
    return shardLoads(scenario, estimateLoad(scenario), watched.name).flatMap((shard) =>
      rateOf(shard) > 0 ? (rateOf(shard) * scenario.ladder.window) / 1000 / OTHER_CALLS_MIN : [],
    );
  });

function periodLoads(scenario: Scenario): LoadEstimate[] {
  const { begin, to } = scenario.run;
  const times = range(PERIODS + 1).map((i) => begin + (i * (to - begin)) / PERIODS);
  return pairs(times, (fromMs, toMs) => estimateLoad(withSteadyTraffic(scenario, { fromMs, toMs })));
}

function steadyLoads(periods: readonly LoadEstimate[], name: string): LoadEstimate[] {
  const loadIn = ({ services }: LoadEstimate) => utilisationOf(services.get(name) as PartLoad);
  return pairs(periods).flatMap(([before, after]) =>
    Math.abs(loadIn(after) - loadIn(before)) < NOTICED ? after : [],
  );
}

/** Limits from a shard's threads and cores. The time of a call is assumed to vary as much as an exponential time. */
function ofThreshold(
  shard: PartLoad,
  threshold: number,
  windowMs: number,
  isEven: boolean,
  deviations: number,
): number[] {
  const { loads, places, cores } = shard;
  const limitOf = (time: "heldMs" | "workMs", size: number): number[] => {
    const mean = sum(loads, (load) => load.rateRps * load[time]) / 1000 / size;
    const deviation =
      Math.sqrt(sum(loads, (load) => load.rateRps * load[time] ** 2) / 1000 / windowMs) / size;
    return mean > 0 ? [(Math.max(DISTANCE_MIN, threshold - mean) / (deviations * deviation)) ** 2] : [];
  };
  const callsInWindow = (sum(loads, ({ rateRps }) => rateRps) * windowMs) / 1000;
  const ofCores = limitOf("workMs", cores).map((k) =>
    isEven ? Math.max(k, callsInWindow / EVEN_CALLS_MIN) : k,
  );
  return [...limitOf("heldMs", places), ...ofCores];
}
