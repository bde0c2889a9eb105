import type { Replication } from "../../result/figures/figure.ts";

/** The member `clusterShortage`: what the cluster lacks, if that keeps one of these runs from passing. More servers cannot help then. */
export function clusterShortageIn(runs: readonly Replication[]): { clusterShortage?: string } {
  const figure = runs.flatMap(({ budgets }) => budgets).find(({ unsettled }) => unsettled?.isOfCluster);
  return figure?.unsettled === undefined ? {} : { clusterShortage: figure.unsettled.why };
}
