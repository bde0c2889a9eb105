import { bisect } from "../result/bisect.ts";
import {
  type ClusterLimit,
  clusterLimits,
  demandOn,
  type RunningPods,
} from "../scenario/services/cluster-limits.ts";
import type { System, SystemService } from "./system.ts";
import { timesOf } from "./work.ts";

/** A service, or a limit of the cluster, that is saturated at a multiple of the measured load. */
export interface FullPart {
  readonly name: string;
  readonly limit?: ClusterLimit;
  /** The multiple of the load at which all its cores are busy. */
  readonly load: number;
}

/** The services with a CPU limit and measured CPU usage, and the cluster's limits, in the order in which a growing load saturates them. */
export function fullFirst({ services, cluster = {} }: System): FullPart[] {
  const ofServices = services.flatMap((service): FullPart[] => {
    const { workload, name } = service;
    const { growing, constant } = coresInUse(service);
    if (workload?.cores === undefined || growing === 0) return [];
    const cores = workload.cores * (workload.scaling?.max ?? workload.servers);
    return [{ name, load: (cores - constant) / growing }];
  });
  const podsAt = (load: number) => services.flatMap((service) => podsNeeded(service, load));
  const ofCluster = clusterLimits(cluster).flatMap((limit): FullPart[] => {
    const load = leastLoad((tried) => demandOn(limit, podsAt(tried)) > limit.max);
    return load === undefined ? [] : [{ name: limit.key, limit, load }];
  });
  return [...ofServices, ...ofCluster].sort((a, b) => a.load - b.load);
}

/** The cores of a service that grow with the load, at the peak, and the others. */
function coresInUse(service: SystemService): { growing: number; constant: number } {
  const { measured, usedCores = 0 } = service;
  const { workMs, idleCores } = timesOf(service);
  // Little idle use does not grow with the load. A large one may come from requests that were not measured, so it counts as growing.
  const growing = idleCores === undefined ? (workMs * (measured?.rate ?? 0)) / 1000 : usedCores;
  const peak = measured === undefined ? 1 : measured.atPeak.rate / measured.rate;
  return { growing: peak * growing, constant: Math.max(0, usedCores - growing) };
}

/** The fewest pods that can serve a multiple of the peak load, as far as an autoscaler can start them. */
function podsNeeded(service: SystemService, load: number): RunningPods[] {
  const { workload } = service;
  const { growing, constant } = coresInUse(service);
  const busyCores = constant + load * growing;
  if (workload === undefined) return [{ count: 0, cores: 0, busyCores }];
  const { servers, scaling, cores = Number.POSITIVE_INFINITY } = workload;
  const count = Math.min(scaling?.max ?? servers, Math.max(servers, Math.ceil(busyCores / cores)));
  return [{ ...workload.pod, cores: workload.cores ?? 0, count, busyCores }];
}

const LOAD_MAX = 1e6;
const LOAD_PRECISION = 1e-4;

/** The least load that is too much, by bisection; undefined if there is none. */
function leastLoad(isTooMuch: (load: number) => boolean): number | undefined {
  if (!isTooMuch(LOAD_MAX)) return undefined;
  return bisect({ fails: 0, holds: LOAD_MAX }, isTooMuch, { precision: LOAD_PRECISION });
}
