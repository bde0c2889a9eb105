import { sum } from "d3-array";
import { InputError } from "../scenario/input-error.ts";
import { mainContainer } from "./main-container.ts";
import { type PodUse, workloadOfPod } from "./processors.ts";
import { mayBeSameNamespace, type Workload } from "./workloads.ts";

interface Service {
  readonly name: string;
  readonly workload: Workload | undefined;
}

/** A Deployment of a service. */
interface Deployment {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly service: string;
  /** The container that answers requests. */
  readonly container: string | undefined;
}

/** Matches the measured pods to services by the names of their Deployments, and adds up the cores that each service uses. */
export function cpuUsageOf(
  services: readonly Service[],
  pods: readonly PodUse[],
  namespaces: ReadonlyMap<string, string>,
): { coresByService: ReadonlyMap<string, number>; unmatchedPods: readonly PodUse[] } {
  const deployments = services.flatMap((service) => deploymentsOf(service, namespaces.get(service.name)));
  const podsByService = new Map<string, PodUse[]>();
  const unmatchedPods: PodUse[] = [];
  for (const pod of pods) {
    const deployment = deploymentOfPod(pod, deployments);
    if (deployment === undefined) {
      unmatchedPods.push(pod);
      continue;
    }
    const servicePods = podsByService.getOrInsert(deployment.service, []);
    servicePods.push({ ...pod, cores: coresForRequests(pod, deployment) });
  }
  const coresByService = new Map<string, number>();
  for (const [service, servicePods] of podsByService) {
    requireOnePlace(service, servicePods);
    coresByService.set(
      service,
      sum(servicePods, ({ cores }) => cores),
    );
  }
  return { coresByService, unmatchedPods };
}

function deploymentsOf(
  { name: service, workload }: Service,
  measuredNamespace: string | undefined,
): Deployment[] {
  const namespace = measuredNamespace ?? workload?.namespace;
  // Without a manifest, the pods are expected to have the name of the service: "api" for "api_shop" in the namespace "shop".
  const suffix = `_${namespace}`;
  const plainName = service.endsWith(suffix) ? service.slice(0, -suffix.length) : service;
  const names = workload?.deployments ?? [plainName];
  return names.map((name) => ({ name, namespace, service, container: workload?.containers.get(name) }));
}

function deploymentOfPod(pod: PodUse, deployments: readonly Deployment[]): Deployment | undefined {
  const candidates = deployments.filter(({ namespace }) => mayBeSameNamespace(namespace, pod.namespace));
  const names = candidates.map(({ name }) => name);
  const match = workloadOfPod(pod.pod, names);
  return candidates.find(({ name }) => name === match);
}

/** The cores that a pod uses to answer requests: those of its main container, if containers were measured. */
function coresForRequests({ cores, containers }: PodUse, deployment: Deployment): number {
  const main = mainContainer([...containers.keys()], {
    names: [deployment.container ?? deployment.name],
    coresOf: (container) => containers.get(container) ?? 0,
  });
  return containers.get(main ?? "") ?? cores;
}

/** Refuses pods from several clusters or namespaces, because it is unknown which of them served the measured calls. */
function requireOnePlace(service: string, pods: readonly PodUse[]): void {
  const clusters = [...new Set(pods.map(({ cluster }) => cluster))];
  if (clusters.length > 1)
    throw new InputError(
      `${service} runs in the clusters ${clusters.join(" and ")}: save the metrics of one cluster, with {cluster="${clusters[0]}"}`,
    );
  const namespaces = [...new Set(pods.map(({ namespace }) => namespace))];
  if (namespaces.length > 1)
    throw new InputError(
      `${service} runs in the namespaces ${namespaces.join(" and ")}, and the call metrics name no namespace: save the CPU usage of one namespace, with {namespace="${namespaces[0]}"}`,
    );
}
