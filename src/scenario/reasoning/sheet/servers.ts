/** The servers of a resource while an autoscaler or an action changes their number. */

import { mean, min, sum } from "d3-array";
import { valueByHandAt } from "../../names.ts";
import type { ServerCounts } from "../../parts/access.ts";
import { settingOfQueue } from "../../parts/actions.ts";
import { mostConsumers } from "../../parts/queues.ts";
import { FIRST_SIZE, SCALING_TOLERANCE } from "../../parts/scaling-policies.ts";
import { serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import type { ServiceSpec } from "../../services/work.ts";
import type { Demand } from "./demands.ts";
import type { Resource } from "./resource.ts";
import type { Traffic } from "./traffic.ts";

/** The servers that a resource of a service has if the service has this number, in total or by place. */
export function serversWith(scenario: Scenario, resource: Resource, total: ServerCounts): number {
  const service = scenario.services?.[resource.service ?? ""] as ServiceSpec;
  const shards = serversPerShard(scenario, resource.region ?? 0, service, total).filter((count) => count > 0);
  return resource.kind.family === "calls" ? sum(shards) : (min(shards) ?? 0);
}

/** The most servers or consumers that a resource has at its peak. */
export function mostServersOf(scenario: Scenario, demand: Demand): number {
  const { service, queue, name, servers, peakMs } = demand;
  if (queue?.scaling !== undefined) return mostConsumers(queue);
  if (queue !== undefined) return valueByHandAt(scenario, settingOfQueue(name), peakMs) ?? servers;
  if (service === undefined) return servers;
  const { scaling } = scenario.services?.[service] ?? {};
  const total = scaling?.max ?? valueByHandAt(scenario, `services.${service}.servers`, peakMs);
  return total === undefined ? servers : serversWith(scenario, demand, total as ServerCounts);
}

/**
 * The running servers of an autoscaled shard in each step. It never shrinks, and follows only the usual rules of growth.
 *
 * @param watched the resource that the autoscaler measures
 */
export function scaledServers(
  { scaling, start, cores = 1, threads }: ServiceSpec,
  watched: Demand,
  limits: { readonly first: number; readonly max: number },
  { startsMs, stepMs }: Traffic,
): number[] {
  if (scaling === undefined) return startsMs.map(() => limits.first);
  const atTarget = scaling.target * (scaling.by === "cores" ? (scaling.request ?? cores) : Number(threads));
  const delayMs = (scaling.up?.wait ?? 0) + start.takes + (start.spread ?? 0) / 2;
  const orders = [{ readyMs: Number.NEGATIVE_INFINITY, size: limits.first }];
  let size = limits.first;
  let checkMs = (startsMs[0] ?? 0) + scaling.every;
  let used: number[] = [];
  const wantedSize = (needed: number, running: number) => {
    if (scaling.add !== undefined) return needed > running ? size + scaling.add : size;
    if (needed <= (1 + SCALING_TOLERANCE) * size) return size;
    return Math.min(Math.ceil(needed), scaling.request ? Math.max(FIRST_SIZE, 2 * size) : limits.max);
  };
  return startsMs.map((atMs, step) => {
    const running = orders.findLast(({ readyMs }) => readyMs <= atMs)?.size ?? size;
    used.push(Math.min(watched.series[step] ?? 0, running * watched.each));
    if (atMs + stepMs < checkMs) return running;
    const wanted = Math.min(limits.max, wantedSize((mean(used) ?? 0) / atTarget, running));
    if (wanted > size) orders.push({ readyMs: checkMs + delayMs, size: wanted });
    size = Math.max(size, wanted);
    checkMs = Math.max(checkMs + scaling.every, atMs + stepMs);
    used = [];
    return running;
  });
}
