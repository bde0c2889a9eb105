import { min } from "d3-array";
import type { Cluster, Quota } from "../scenario/parts/cluster.ts";
import { demandOn } from "../scenario/services/cluster-limits.ts";
import { Fields } from "./fields.ts";
import { coresIn, podsIn } from "./kubernetes-units.ts";
import { type Manifest, partAt } from "./manifests.ts";
import { coresOfNodes, nodesFor, tolerates } from "./nodes.ts";
import type { Version, Workload } from "./workloads.ts";

/** The names in `spec.hard` of a ResourceQuota. */
const QUOTA_NAMES = {
  limits: ["limits.cpu"],
  requests: ["requests.cpu", "cpu"],
  pods: ["pods", "count/pods"],
} satisfies Record<keyof Quota, string[]>;

export const QUOTA_KINDS = Object.keys(QUOTA_NAMES) as (keyof Quota)[];

const namespaceOf = ({ namespace, space }: Manifest): string => namespace ?? space ?? "default";

const limitIn = ({ spec }: Manifest, kind: keyof Quota): number | undefined =>
  readLimit(new Fields(partAt(spec, "hard")), kind);

/** @param hard `spec.hard` of a ResourceQuota */
export const readLimit = (hard: Fields, kind: keyof Quota): number | undefined =>
  min(QUOTA_NAMES[kind], (name) => hard.read(name, kind === "pods" ? podsIn : coresIn));

/** Whether a manifest is a quota that limits some of these workloads. A quota with scopes covers only certain pods, and is not read. */
export function isQuotaOf(manifest: Manifest, workloads: readonly Workload[]): boolean {
  const { kind, spec } = manifest;
  const namespace = namespaceOf(manifest);
  return (
    kind === "ResourceQuota" &&
    (spec.scopes ?? spec.scopeSelector) === undefined &&
    QUOTA_KINDS.some((one) => limitIn(manifest, one) !== undefined) &&
    workloads.some(({ pod }) => (pod.namespace ?? namespace) === namespace)
  );
}

/**
 * What nodes and quotas leave for the modelled workloads; undefined if the files have neither.
 *
 * @param others workloads that the scenario does not have, and that keep what they reserve
 */
export function clusterOf(
  manifests: readonly Manifest[],
  modelled: readonly Workload[],
  others: readonly Workload[],
): Cluster | undefined {
  const reserving = [
    ...others.flatMap(({ versions }) => versions),
    ...modelled.flatMap(({ versions }) => versions.filter(({ isIdle }) => isIdle)),
  ];
  const left = (max: number, reserved: number) => Number(Math.max(0, max - reserved).toFixed(3));
  const applying = manifests.filter((manifest) => isQuotaOf(manifest, modelled));
  const quotas = Array.from(Map.groupBy(applying, namespaceOf), ([namespace, own]) => {
    const limits = QUOTA_KINDS.flatMap((kind) => {
      const max = min(own, (quota) => limitIn(quota, kind));
      return max === undefined ? [] : [[kind, left(max, demandOn({ kind, namespace }, reserving))]];
    });
    return [namespace, Object.fromEntries(limits)];
  });
  const nodes = nodesOfServices(manifests, modelled);
  const cores = coresOfNodes(nodes.open) || undefined;
  if (cores === undefined && quotas.length === 0) return undefined;
  return {
    cores: cores === undefined ? undefined : left(cores, requestsOnOpenNodes(reserving, nodes)),
    quotas: Object.fromEntries(quotas),
  } as Cluster;
}

export const versionsInUse = (workloads: readonly Workload[]): Version[] =>
  workloads.flatMap(({ versions }) => versions.filter(({ isIdle, count }) => !isIdle && count > 0));

export const nodesOfServices = (manifests: readonly Manifest[], modelled: readonly Workload[]) =>
  nodesFor(
    manifests,
    versionsInUse(modelled).map(({ tolerations }) => tolerations),
  );

/** The cores that other pods request on the services' nodes. Pods that name the taints of other nodes run there, as far as they fit. */
function requestsOnOpenNodes(
  others: readonly Version[],
  { open, tainted }: ReturnType<typeof nodesFor>,
): number {
  const requests = (pods: readonly Version[]) => demandOn({ kind: "requests" }, pods);
  const isDaemon = (pods: Version) => pods.group.kind === "DaemonSet";
  const ownNodes = ({ tolerations }: Version) =>
    tainted.filter((node) =>
      tolerates(
        tolerations.filter(({ key }) => key),
        node,
      ),
    );
  const elsewhere = others.filter((pods) => !isDaemon(pods) && ownNodes(pods).length > 0);
  const all = others.map((pods) =>
    isDaemon(pods) ? { ...pods, count: Math.min(pods.count, open.length) } : pods,
  );
  return (
    requests(all) - Math.min(requests(elsewhere), coresOfNodes([...new Set(elsewhere.flatMap(ownNodes))]))
  );
}
