import { group, sum } from "d3-array";
import { InputError } from "../scenario/input-error.ts";
import type { Cluster } from "../scenario/parts/cluster.ts";
import { isAutoscaler, targetOf } from "./autoscalers.ts";
import type { Traffic } from "./calls.ts";
import { clusterOf, isQuotaOf } from "./cluster.ts";
import { leftOutTexts } from "./fields.ts";
import { listed } from "./listed.ts";
import { mainContainer } from "./main-container.ts";
import { type Manifest, podSpecOf } from "./manifests.ts";
import { type MeasuredService, measuredServices } from "./measured-services.ts";
import { type CallLimits, callLimitsIn, isHostOf, joinedLimits, serviceOfHost } from "./mesh.ts";
import { nearestPod, type PodUse, workloadNames, workloadOfPod } from "./processors.ts";
import { unreadLimits } from "./unread-limits.ts";
import { type Workload, workloadsIn } from "./workloads.ts";

/** A service, with all that the files say about it. */
export interface SystemService {
  readonly name: string;
  readonly measured: MeasuredService | undefined;
  readonly workload: Workload | undefined;
  /** Cores that all its servers use together, in the mean; undefined if that was not measured. */
  readonly usedCores: number | undefined;
  /** Istio's settings for calls to the service. */
  readonly limits: CallLimits | undefined;
}

/** The services, calls and settings of a system, read from files. */
export interface System {
  /** In the order of their request rates, the highest first. */
  readonly services: readonly SystemService[];
  /** What the services may use together; undefined if the files have neither nodes nor quotas. */
  readonly cluster: Cluster | undefined;
  /** Names of services that Kubernetes runs, but that no metrics show. */
  readonly unmeasured: readonly string[];
  /** Services without a pod among those whose processor use was saved, and the pod with the most similar name. */
  readonly withoutPods: readonly { readonly name: string; readonly nearest: string | undefined }[];
  /** Parts of the files that the model does not use although the system has them, in words. */
  readonly unused: readonly string[];
  /** Other parts that the model does not use, which hardly matter. */
  readonly minor: readonly string[];
}

/** Joins what metrics and manifests say about each service. */
export function systemOf(
  traffic: Traffic | undefined,
  pods: readonly PodUse[],
  manifests: readonly Manifest[],
): System {
  const workloads = workloadsIn(manifests, pods);
  const { services: measured, cut } =
    traffic === undefined ? { services: [], cut: [] } : measuredServices(traffic);
  const { limits, leftOut } = callLimitsIn(manifests);
  const workloadOf = workloadsByService(measured, workloads, { namespaces: traffic?.namespaces, pods });
  const called = workloads.filter(({ isCalled }) => isCalled);
  const found = measured.length > 0 ? measured.map(({ name }) => name) : called.map(({ name }) => name);
  const isFound = new Set(measured.flatMap(({ name }) => workloadOf.get(name) ?? []));
  const leadsTo = (host: string, { name, workload }: Pick<SystemService, "name" | "workload">) =>
    [name, ...(workload?.aliases ?? [])].some((alias) =>
      isHostOf(host, alias, traffic?.namespaces.get(name) ?? workload?.namespace),
    );
  const services = found.map((name): SystemService => {
    const workload = workloadOf.get(name) ?? workloads.find((workload) => workload.name === name);
    return {
      name,
      workload,
      usedCores: undefined,
      measured: measured.find((service) => service.name === name),
      limits: joinedLimits(limits.filter(({ host }) => leadsTo(host, { name, workload }))),
    };
  });
  const { used, left } = usedCores(services, pods, traffic?.namespaces);
  const isUsed = (host: string) => services.some((service) => leadsTo(host, service));
  const hasIstio = limits.length > 0 || traffic?.isOfIstio === true;
  const calledServices = new Set(measured.flatMap(({ calls }) => calls.map(({ to }) => to)));
  const hasCalledService = (host: string) =>
    services.some((service) => leadsTo(host, service) && calledServices.has(service.name));
  const modelled = services.flatMap(({ workload }) => workload ?? []);
  const others = workloads.filter((workload) => !modelled.includes(workload));
  return {
    cluster: clusterOf(manifests, modelled, others),
    services: services.map((service) => ({ ...service, usedCores: used.get(service.name) })),
    withoutPods:
      pods.length === 0
        ? []
        : services
            .filter(({ name, measured: own }) => own?.isUnseen === false && !used.has(name))
            .map(({ name, workload }) => ({ name, workload, nearest: nearestPod(name, left) }))
            // The pods of a known Deployment have its name, so they were not saved.
            .filter(({ workload, nearest }) => workload === undefined || nearest !== undefined),
    unmeasured:
      measured.length === 0
        ? []
        : called.filter((workload) => !isFound.has(workload)).map(({ name }) => name),
    unused: [
      ...(traffic?.outside ?? []).map(
        (name) => `${name}: no metrics show calls to it, so it is outside the system`,
      ),
      ...cut.map(
        ({ from, to }) =>
          `calls of ${from} to ${to} would form a cycle, so they are modelled as requests from outside`,
      ),
      ...workloads
        .filter(
          (workload) =>
            !workload.isCalled && !isFound.has(workload) && !traffic?.outside.includes(workload.name),
        )
        .map(({ name }) => `${name}: no Service leads to it`),
      ...workloads.flatMap(({ idle }) => idle.map((name) => `${name}: Istio sends no requests to it`)),
      ...limits.flatMap(({ host, unused }) => unused.map((what) => `${serviceOfHost(host)}: ${what}`)),
      ...services.flatMap((service) => service.limits?.unused ?? []),
      ...limits
        .filter(({ host }) => !isUsed(host))
        .map(({ host }) => `${host}: no service here has this name`),
      ...limits
        .filter(
          ({ host, timeoutMs, retries, pool }) =>
            isUsed(host) && !hasCalledService(host) && (timeoutMs ?? retries ?? pool) !== undefined,
        )
        .map(
          ({ host }) => `timeout, retries and pool of ${serviceOfHost(host)}: no metrics show its callers`,
        ),
      ...leftOutTexts([...services.flatMap(({ workload }) => workload?.leftOut ?? []), ...leftOut]),
      ...unreadLimits(manifests, modelled),
      ...otherKinds(manifests.filter((one) => isInfluential(one) && !isQuotaOf(one, modelled))),
      ...idleAutoscalers(manifests, workloads).map(
        (name) => `autoscaler of ${name}: no servers here have this name`,
      ),
      ...(left.length > 0
        ? [`CPU usage of ${listed(workloadNames(left))}: no service here has pods of this name`]
        : []),
    ],
    minor: [
      ...(hasIstio ? [DEFAULT_RETRIES] : []),
      ...otherKinds(manifests.filter((one) => !isInfluential(one))),
    ],
  };
}

const DEFAULT_RETRIES =
  "Istio's 2 default retries, which apply only to connection errors, unavailable and cancelled, and 503 before Istio 1.24";

/**
 * The workload of each measured service: by its name, or by a label that no other workload shares. Of several namespaces, the one counts
 * whose processor use was saved.
 */
function workloadsByService(
  measured: readonly MeasuredService[],
  workloads: readonly Workload[],
  {
    namespaces,
    pods,
  }: { readonly namespaces: ReadonlyMap<string, string> | undefined; readonly pods: readonly PodUse[] },
): ReadonlyMap<string, Workload> {
  const hasPods = ({ namespace, deployments }: Workload) =>
    pods.some((pod) => pod.namespace === namespace && workloadOfPod(pod.pod, deployments) !== undefined);
  return new Map(
    measured.flatMap(({ name }): [string, Workload][] => {
      const word = name.toLowerCase();
      const space = namespaces?.get(name);
      const fitting = workloads.filter(
        ({ aliases, namespace = space }) =>
          (space ?? namespace) === namespace && aliases.some((alias) => alias.toLowerCase() === word),
      );
      const exact = workloads.find((workload) => workload.name === name);
      const likely = fitting.length > 1 ? fitting.filter(hasPods) : fitting;
      const found = exact ?? (likely.length === 1 ? likely[0] : undefined);
      return found === undefined ? [] : [[name, found]];
    }),
  );
}

/** The cores that the pods of each service use, and the pods that belong to none. */
function usedCores(
  services: readonly SystemService[],
  pods: readonly PodUse[],
  namespaces: ReadonlyMap<string, string> | undefined,
): { used: ReadonlyMap<string, number>; left: readonly PodUse[] } {
  const owners = services.flatMap((service) => {
    const space = namespaces?.get(service.name) ?? service.workload?.namespace;
    const suffix = `_${space}`;
    const plain = service.name.endsWith(suffix) ? service.name.slice(0, -suffix.length) : service.name;
    return (service.workload?.deployments ?? [plain]).map((deployment) => ({
      deployment,
      space,
      name: service.name,
      container: service.workload?.containers.get(deployment),
    }));
  });
  const ownerOf = ({ pod, namespace }: PodUse) => {
    const near = owners.filter(
      ({ space }) => space === undefined || namespace === undefined || space === namespace,
    );
    const deployment = workloadOfPod(
      pod,
      near.map((owner) => owner.deployment),
    );
    return near.find((owner) => owner.deployment === deployment);
  };
  const owned = pods.map((pod) => {
    const owner = ownerOf(pod);
    return { pod, name: owner?.name, cores: coresForRequests(pod, owner) };
  });
  const byOwner = group(owned, ({ name }) => name);
  const left = pods.filter((_, i) => owned[i]?.name === undefined);
  const used = [...byOwner].flatMap(([name, own]): [string, number][] => {
    if (name === undefined) return [];
    const clusters = [...new Set(own.map(({ pod }) => pod.cluster))];
    if (clusters.length > 1)
      throw new InputError(
        `${name} runs in the clusters ${clusters.join(" and ")}: save the metrics of one cluster, with {cluster="${clusters[0]}"}`,
      );
    const spaces = [...new Set(own.map(({ pod }) => pod.namespace))];
    if (spaces.length > 1)
      throw new InputError(
        `${name} runs in the namespaces ${spaces.join(" and ")}, and the call metrics name no namespace: save the CPU usage of one namespace, with {namespace="${spaces[0]}"}`,
      );
    return [[name, sum(own, ({ cores }) => cores)]];
  });
  return { used: new Map(used), left };
}

/** The cores that a pod uses to answer requests. */
function coresForRequests({ cores, containers }: PodUse, owner: Owner | undefined): number {
  const main = mainContainer([...containers.keys()], {
    names: owner === undefined ? [] : [owner.container ?? owner.deployment],
    coresOf: (container) => containers.get(container) ?? 0,
  });
  return containers.get(main ?? "") ?? cores;
}

/** A Deployment of a service. */
interface Owner {
  readonly deployment: string;
  /** The container that answers requests. */
  readonly container: string | undefined;
}

function idleAutoscalers(manifests: readonly Manifest[], workloads: readonly Workload[]): string[] {
  const known = new Set(workloads.flatMap(({ deployments }) => deployments));
  return manifests
    .filter(isAutoscaler)
    .map(targetOf)
    .filter((target) => !known.has(target));
}

/** Kinds of manifests that the model uses. */
const USED: readonly string[] = [
  "Pod",
  "ReplicaSet",
  "Service",
  "LimitRange",
  "Node",
  "VirtualService",
  "DestinationRule",
];

/** Routes, traffic policies, autoscalers and quotas matter to the model, even if import cannot read their kind. */
const isInfluential = ({ kind }: Manifest): boolean =>
  /(?:Route|TrafficPolicy|ServiceProfile|EnvoyFilter|Autoscaler|Quota)$/.test(kind);

function otherKinds(manifests: readonly Manifest[]): string[] {
  const others = group(
    manifests.filter(
      (manifest) =>
        !USED.includes(manifest.kind) && !isAutoscaler(manifest) && podSpecOf(manifest) === undefined,
    ),
    ({ kind }) => kind,
  );
  return [...others].map(([kind, all]) => `${all.length} ${kind}`);
}
