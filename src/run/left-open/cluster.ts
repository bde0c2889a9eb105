import { greatest, max, range } from "d3-array";
import { PODS } from "../../model/assembly/services.ts";
import { factorText } from "../../result/number-text.ts";
import {
  type ClusterLimit,
  clusterLimits,
  demandOn,
  type RunningPods,
} from "../../scenario/services/cluster-limits.ts";
import type { ObservedRun } from "../observe/observed.ts";
import type { Source } from "./doubt.ts";

/** No scheduler is simulated, so each server gets its cores even if the nodes or a quota do not have them. */
export const exceededCluster: Source = (_budget, { toMs }, run) => {
  const { cluster } = run.world.params.scenario;
  if (cluster === undefined) return undefined;
  const { fromMs, partWindowMs } = run.result.series;
  const windows = range(Math.ceil((toMs - fromMs) / partWindowMs)).map((window) => podsIn(run, window));
  const exceeded = clusterLimits(cluster)
    .map((limit) => ({ limit, peak: max(windows, (pods) => demandOn(limit, pods)) ?? 0 }))
    .filter(({ limit, peak }) => peak > limit.max);
  const worst = greatest(exceeded, ({ limit, peak }) => peak / limit.max);
  return worst && { why: exceededText(worst.limit, worst.peak), isOfCluster: true };
};

function podsIn({ world }: ObservedRun, window: number): RunningPods[] {
  const { services = {} } = world.params.scenario;
  return world.series.flatMap(({ values }) =>
    Array.from(values.get(PODS) ?? [], ([name, metrics]) => {
      const { pod, cores = 0, scaling } = services[name] ?? {};
      return {
        ...pod,
        request: pod?.request ?? scaling?.request,
        cores,
        count: metrics.get("count")?.[window] ?? 0,
        busyCores: metrics.get("busyCores")?.[window] ?? 0,
      };
    }),
  );
}

function exceededText({ key, kind, max, namespace }: ClusterLimit, peak: number): string {
  const amount = factorText(Math.ceil(10 * peak) / 10);
  const demand = {
    use: `the services use ${amount} cores`,
    requests: `the pods request ${amount} cores`,
    limits: `the CPU limits of the pods add up to ${amount} cores`,
    pods: `${Math.ceil(peak)} pods run`,
  }[kind];
  const remedy = namespace === undefined ? "more nodes are needed" : "a larger quota is needed";
  return `${remedy}: ${demand}, but \`${key}\` is ${max}`;
}
