import { max, range, sum } from "d3-array";
import { PODS } from "../model/assembly/services.ts";
import type { RunningPods } from "../scenario/services/cluster-limits.ts";
import type { ObservedRun } from "./observe/observed.ts";

export interface ServicePods extends RunningPods {
  readonly name: string;
}

/** For each window that begins before `toMs`: the mean pods of each service, in all regions together. */
export function podsByWindow({ world, result }: ObservedRun, toMs: number): ServicePods[][] {
  const { services = {} } = world.params.scenario;
  const { fromMs, partWindowMs } = result.series;
  const names = Object.keys(services).sort();
  return range(Math.ceil((toMs - fromMs) / partWindowMs)).map((window) =>
    names.map((name) => {
      const { pod, cores = 0, scaling } = services[name] ?? {};
      const total = (metric: string) =>
        sum(world.series, ({ values }) => values.get(PODS)?.get(name)?.get(metric)?.[window]);
      const request = pod?.request ?? scaling?.request;
      return { ...pod, name, request, cores, count: total("count"), busyCores: total("busyCores") };
    }),
  );
}

/** The most pods that each service had, as whole numbers. */
export const peakPods = (windows: readonly ServicePods[][]): ServicePods[] =>
  (windows[0] ?? []).map((pods, service) => ({
    ...pods,
    count: Math.ceil((max(windows, (all) => all[service]?.count) ?? 0) - ROUNDING),
  }));

const ROUNDING = 1e-6;
