import { sum } from "d3-array";
import type { Cluster, Pod } from "../parts/cluster.ts";

/** The servers of a service at some time. */
export interface RunningPods extends Pod {
  readonly count: number;
  /** CPU limit of each server; 0 without a limit. */
  readonly cores: number;
  /** Cores that all of them use together. */
  readonly busyCores: number;
}

/** How much each kind of limit counts for the pods of a service. */
const DEMANDS = {
  use: ({ busyCores }) => busyCores,
  requests: ({ count, request = 0 }) => count * request,
  limits: ({ count, cores, otherLimits = 0 }) => count * (cores + otherLimits),
  pods: ({ count }) => count,
} satisfies Record<string, (pods: RunningPods) => number>;

/** A limit of the nodes, or of the quota of a namespace. */
export interface ClusterLimit {
  readonly key: string;
  readonly kind: keyof typeof DEMANDS;
  readonly max: number;
  /** Undefined for the nodes. */
  readonly namespace?: string;
}

export function clusterLimits({ cores, quotas = {} }: Cluster): ClusterLimit[] {
  const ofNodes = (["use", "requests"] as const).flatMap((kind) =>
    cores === undefined ? [] : { key: "cluster.cores", kind, max: cores },
  );
  const ofQuotas = Object.keys(quotas)
    .sort()
    .flatMap((namespace) =>
      (["limits", "requests", "pods"] as const).flatMap((kind) => {
        const max = quotas[namespace]?.[kind];
        return max === undefined ? [] : { key: `cluster.quotas.${namespace}.${kind}`, kind, max, namespace };
      }),
    );
  return [...ofNodes, ...ofQuotas];
}

/** What the pods take of a limit. The sum is rounded, so that ten requests of 100m fit into one core. */
export function demandOn(
  { kind, namespace }: Pick<ClusterLimit, "kind" | "namespace">,
  all: readonly RunningPods[],
): number {
  const covered = all.filter(
    (pods) => namespace === undefined || (pods.namespace ?? namespace) === namespace,
  );
  return Number(sum(covered, DEMANDS[kind]).toFixed(6));
}
