/**
 * Names the services in Istio's metrics: by their workload, or by the Kubernetes Service that several workloads share, such as the versions
 * reviews-v1 and reviews-v2. The namespace is added where equal names would be mixed up.
 */
import type { Labels } from "./saved-counters.ts";

type Side = "source" | "destination";

interface Workload {
  readonly workload: string;
  readonly namespace: string;
  /** The Kubernetes Service through which the workload is called. */
  readonly service: string | undefined;
}

export const isUnknownLabel = (value = ""): boolean => value === "" || value === "unknown";

/** Returns a function that names one side of a call, and the namespace of each name. */
export function istioNames(all: readonly Labels[]) {
  const nameOf = workloadNames(workloadsIn(all));
  const namespaces = new Map<string, string>();
  for (const labels of all)
    for (const side of ["source", "destination"] as const) {
      const name = nameOf(labels, side);
      const { namespace } = workloadAt(labels, side);
      if (name !== undefined && !isUnknownLabel(namespace)) namespaces.set(name, namespace);
    }
  return { nameOf, namespaces };
}

const workloadAt = (labels: Labels, side: Side): Workload => ({
  workload: labels[`${side}_workload`] ?? "",
  namespace: labels[`${side}_workload_namespace`] ?? "",
  service: side === "destination" ? labels.destination_service_name : undefined,
});

const workloadKey = ({ namespace, workload }: Workload): string => `${namespace}/${workload}`;
const serviceKey = ({ namespace, service }: Workload): string => `${namespace}/${service}`;

function workloadsIn(all: readonly Labels[]): Map<string, Workload> {
  const workloads = new Map<string, Workload>();
  const isNew = (workload: Workload) => !workloads.has(workloadKey(workload));
  // Of several Services, a workload takes the one with its own name, or else the first.
  for (const called of all.map((labels) => workloadAt(labels, "destination")))
    if (isNew(called) || called.service === called.workload) workloads.set(workloadKey(called), called);
  // A caller may have the name of a called service in another namespace.
  for (const caller of all.map((labels) => workloadAt(labels, "source")))
    if (isNew(caller) && !isUnknownLabel(caller.namespace)) workloads.set(workloadKey(caller), caller);
  return workloads;
}

function workloadNames(workloads: ReadonlyMap<string, Workload>) {
  const byService = Map.groupBy(workloads.values(), serviceKey);
  const shortName = (each: Workload): string => {
    const versions = byService.get(serviceKey(each))?.length ?? 0;
    return each.service !== undefined && versions > 1 ? each.service : each.workload;
  };
  const byShortName = Map.groupBy(workloads.values(), shortName);
  return (labels: Labels, side: Side): string | undefined => {
    const labelled = workloadAt(labels, side);
    if (isUnknownLabel(labelled.workload)) return externalHost(labelled);
    const name = shortName(workloads.get(workloadKey(labelled)) ?? labelled);
    const isAmbiguous = new Set(byShortName.get(name)?.map(({ namespace }) => namespace)).size > 1;
    return isAmbiguous ? `${name}_${labelled.namespace}` : name;
  };
}

/** A destination outside the mesh is named by its host. Envoy's PassthroughCluster and BlackHoleCluster are not hosts. */
const externalHost = ({ service = "" }: Workload): string | undefined =>
  isUnknownLabel(service) || service.endsWith("Cluster") ? undefined : service;
