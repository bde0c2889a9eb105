/** The count of a size that one resource needs in one situation. */

import { max, mean, min, sum } from "d3-array";
import { isScalingMinimum } from "../../../../result/capacity/order.ts";
import { serversPerShard } from "../../../../scenario/places/service-places.ts";
import { busiestSetShare } from "../../../../scenario/places/sets.ts";
import { connectionDemands, likelyMaximum } from "../../../../scenario/reasoning/flow/connections.ts";
import { estimateLoad } from "../../../../scenario/reasoning/flow/flow.ts";
import { type Demand, withSeries } from "../../../../scenario/reasoning/sheet/demands.ts";
import {
  APPLY_RATE,
  capacityOf,
  MAX_CONNECTIONS,
  workingConsumers,
} from "../../../../scenario/reasoning/sheet/resource.ts";
import { mostServersOf, scaledServers, serversWith } from "../../../../scenario/reasoning/sheet/servers.ts";
import type { ServiceSpec } from "../../../../scenario/services/work.ts";
import { type Count, NO_LIMIT } from "../../../../scenario/units/unit.ts";
import { PART_WINDOW_MS } from "../../../../scenario/windows.ts";
import { countIn, type Layout, type Layouts } from "../layout.ts";
import { isPool, SET_COUNT, type Size } from "../size.ts";
import { allowedAgeMs, oldestAgeMs, scaledAgeMs } from "./backlog.ts";
import type { Situation } from "./situations.ts";
import { isQueuedFor, waitsFit } from "./waits.ts";

/** How tightly a size may fit its demand. */
export interface Level {
  readonly utilisationMax: number;
  /** Whether it leaves room for chance: for waits, bursts and stopped consumers. Otherwise only the mean demand of 10 s counts. */
  readonly isSafe: boolean;
}

/** A size, and what it is asked to do. */
export interface Question {
  readonly layouts: Layouts;
  /** The layout of the situation's scenario. */
  readonly layout: Layout;
  readonly size: Size;
  readonly situation: Situation;
  readonly demand: Demand;
  readonly level: Level;
}

/** Threads are held longer while callees are busy, and links and rate limits get bursts, so they keep this share of the level free. */
const BURST_SHARE = 0.13;
/** A safe purchase uses this share of the age that a queue may have. */
const AGE_SHARE = 0.7;
const COUNT_MAX = 10_000_000;
const SHARDS_MAX = 10_000;

export function neededCount(asked: Question): number {
  const question = { ...asked, demand: countedDemand(asked) };
  const { size, demand, layout } = question;
  if (demand.peak === 0) return 0;
  if (demand.queue !== undefined) return neededConsumers(question);
  if (demand.kind === MAX_CONNECTIONS) return neededConnections(question);
  if (demand.kind.family === "calls") return isPool(size) ? neededPool(question) : 0;
  if (size.places ?? size.scales ?? size.follows) return neededServers(question);
  if (mayLag(question) && oldestAgeMs(question.situation, demand, demand.each) < Number.POSITIVE_INFINITY)
    return 0;
  const count = countIn(layout, size);
  const servers = demand.servers - question.situation.lostOf(demand, demand.servers);
  if (servers <= 0) return 0;
  if (size.unit === 0) return (count * demand.peak) / (usableShare(question) * servers * demand.each);
  const { scenario } = question.situation;
  const shareOf = (wanted: number) =>
    size.key === SET_COUNT
      ? busiestSetShare({ ...scenario, sets: { ...scenario.sets, count: wanted as Count } })
      : 1 / wanted;
  const dividedBy = (wanted: number) => ({
    ...demand,
    peak: (demand.peak * shareOf(wanted)) / shareOf(count),
  });
  const fewest = size.key === SET_COUNT ? size.today : 1;
  // More sets or shards divide the demand. Any other size multiplies the capacity.
  if (size.key === SET_COUNT || size.key.endsWith(".shards"))
    return leastCount(
      (wanted) => wanted >= fewest && fits({ ...question, demand: dividedBy(wanted) }, servers, demand.each),
      SHARDS_MAX,
    );
  return leastCount((wanted) => fits(question, servers, (demand.each * wanted) / count));
}

/** The smallest whole number that is enough; 0 if none is. */
function leastCount(isEnough: (count: number) => boolean, countMax = COUNT_MAX): number {
  let [low, high] = [0, 1];
  for (; !isEnough(high); high *= 2) {
    if (high > countMax) return 0;
    low = high;
  }
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (isEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** The demand while no action has taken over from a size. Unless the level is safe, a peak of a few seconds may wait. */
function countedDemand({ layouts, size, situation, demand, level }: Question): Demand {
  const { scenario, traffic } = situation;
  const later = layouts.sizes.find(({ follows }) => follows === size.key);
  const action = later && scenario.actions[Number(later.key.split(".")[1])];
  const takesMs = scenario.services?.[demand.name]?.start.takes ?? 0;
  const isByHand = (atMs: number) =>
    action !== undefined && atMs >= action.at + takesMs && atMs < action.at + (action.for ?? NO_LIMIT);
  const series =
    action === undefined
      ? demand.series
      : demand.series.map((amount, step) => (isByHand(traffic.startsMs[step] ?? 0) ? 0 : amount));
  if (level.isSafe) return series === demand.series ? demand : withSeries(demand, series);
  const steps = Math.min(series.length, Math.ceil(PART_WINDOW_MS / traffic.stepMs));
  const means = series.slice(steps - 1).map((_, first) => mean(series.slice(first, first + steps)) ?? 0);
  return { ...demand, series, peak: max(means) ?? 0 };
}

function usableShare({ situation, demand, level }: Question): number {
  const hasBursts = level.isSafe && !isQueuedFor(situation.scenario, demand);
  return level.utilisationMax * (hasBursts ? 1 - BURST_SHARE : 1);
}

function fits(question: Question, servers: number, each: number): boolean {
  const { situation, demand, level } = question;
  if (servers <= 0 || demand.peak > usableShare(question) * servers * each) return false;
  if (!level.isSafe || demand.rateRps === undefined) return true;
  return isQueuedFor(situation.scenario, demand)
    ? waitsFit(situation, demand, servers, each)
    : demand.peak + 2 * Math.sqrt(demand.peak) <= servers * each;
}

/** Replicas catch up, and so do the consumers that are an external service's only callers. */
function mayLag({ situation: { scenario }, demand: { kind, name } }: Question): boolean {
  if (kind.family !== "partners") return kind === APPLY_RATE;
  return estimateLoad(scenario).partners.get(name)?.loads[0]?.rateRps === 0;
}

function neededServers(question: Question): number {
  const { size, situation, demand } = question;
  const { scenario, lostOf } = situation;
  const inShard = leastCount((servers) => fits(question, servers - lostOf(demand, servers), demand.each));
  const needed = isScalingMinimum(size) ? neededMinimum(question, inShard) : inShard;
  if (needed === 0) return 0;
  if (size.places === undefined)
    return leastCount((total) => serversWith(scenario, demand, total as Count) >= needed);
  const service = scenario.services?.[demand.service ?? ""];
  const shards = service ? serversPerShard(scenario, demand.region ?? 0, service).filter(Boolean).length : 1;
  // Equal regions share a size, and data centres that the file's faults take have their own.
  const regions = new Set(size.places.map(({ region }) => region));
  const others = question.layouts.sizes.filter(
    (other) =>
      other !== size && other.key === size.key && other.places?.some(({ region }) => regions.has(region)),
  );
  return needed * shards * regions.size - sum(others, (other) => countIn(question.layout, other));
}

/** The least minimum of a shard with which its autoscaler never falls behind. @param atPeak the servers that the peak needs */
function neededMinimum(question: Question, atPeak: number): number {
  const { situation, demand, level } = question;
  const { scenario, traffic, demands, fault, failure } = situation;
  // A fault strikes at once, and the autoscaler may have kept only the servers for its target.
  if ((fault ?? failure) !== undefined) return keptServers(question) >= atPeak ? 0 : atPeak;
  const service = scenario.services?.[demand.name] as ServiceSpec;
  const watched = demands.find(({ part, kind }) => part === demand.part && kind.what === service.scaling?.by);
  const limit = Math.max(atPeak, mostServersOf(scenario, demand));
  const eachMax = Math.max(demand.peak / atPeak, level.isSafe ? 0 : level.utilisationMax * demand.each);
  const keepsUp = (first: number) =>
    scaledServers(service, watched ?? demand, { first, max: limit }, traffic).every(
      (servers, step) => Math.min(demand.peak, demand.series[step] ?? 0) <= eachMax * servers * (1 + 1e-9),
    );
  return atPeak === 0 ? 0 : leastCount((first) => first >= atPeak || keepsUp(first));
}

/** The servers that an autoscaler has while the usual traffic is at the peak of a situation. */
function keptServers({ situation, demand }: Question): number {
  const { scenario, traffic, usual = situation } = situation;
  const service = scenario.services?.[demand.name] as ServiceSpec;
  const watched = usual.demands.find(
    ({ part, kind }) => part === demand.part && kind.what === service.scaling?.by,
  );
  if (watched === undefined) return demand.servers;
  const servers = scaledServers(service, watched, { first: demand.servers, max: COUNT_MAX }, traffic);
  return min(servers, (count, step) => ((demand.series[step] ?? 0) >= demand.peak ? count : undefined)) ?? 0;
}

function neededConsumers({ size, situation, demand, level }: Question): number {
  const { queue, name } = demand;
  // The file's faults stop consumers at their own times, which the backlog follows.
  if (queue === undefined || situation.fault !== undefined) return 0;
  const allowedMs = (level.isSafe ? AGE_SHARE : 1) * allowedAgeMs(situation.scenario, name);
  const stopsMs = level.isSafe ? allowedMs : 0;
  const partitionsFor = (consumers: number) => queue.consumersMax && Math.max(consumers, queue.consumersMax);
  const capacityWith = (consumers: number, partitions = partitionsFor(consumers)) =>
    level.utilisationMax *
    workingConsumers(queue, consumers - situation.lostOf(demand, consumers), partitions);
  const fixed = leastCount(
    (consumers) => oldestAgeMs(situation, demand, capacityWith(consumers), stopsMs) <= allowedMs,
  );
  const { scaling } = queue;
  if (scaling === undefined || fixed === 0 || !isScalingMinimum(size)) return fixed;
  const partitions = partitionsFor(fixed);
  const keepsUp = (min: number) => {
    const rule = { ...scaling, min, max: Math.max(fixed, scaling.max) };
    const consumers = { rule, partitions, capacityWith: (count: number) => capacityWith(count, partitions) };
    return scaledAgeMs(situation, demand, consumers, stopsMs) <= allowedMs;
  };
  return keepsUp(scaling.min) ? 0 : leastCount((min) => min >= fixed || (min > scaling.min && keepsUp(min)));
}

function neededPool({ situation, demand, level }: Question): number {
  const { scenario, lostOf } = situation;
  const { scaling } = scenario.services?.[demand.service ?? ""] ?? {};
  // By the peak, an autoscaler has added servers.
  const all = scaling
    ? (demand.servers + mostServersOf(scenario, demand)) / 2
    : mostServersOf(scenario, demand);
  const servers = all - lostOf(demand, Math.round(all));
  if (servers <= 0) return 0;
  const used = ((demand.pool?.size ?? 0) * demand.peak) / capacityOf(demand, servers);
  return level.isSafe ? likelyMaximum(used) : used / level.utilisationMax;
}

/** Pools shrink to fit `maxConnections`, but each keeps the connections that it uses. */
function neededConnections({ layout, size, situation: { scenario }, demand }: Question): number {
  const { pools = [] } =
    connectionDemands(scenario, estimateLoad(scenario)).find(({ to }) => to === demand.name) ?? {};
  const used = sum(pools, ({ servers, used }) => servers * Math.max(1, likelyMaximum(used / servers)));
  return (countIn(layout, size) * Math.min(used, demand.peak)) / demand.each;
}
