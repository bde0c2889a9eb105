import type { Cluster } from "../scenario/parts/cluster.ts";
import { isAutoscaler, targetOf } from "./autoscalers.ts";
import type { MeasuredCalls, Traffic } from "./calls.ts";
import { clusterOf, isQuotaOf } from "./cluster.ts";
import { cpuUsageOf } from "./cpu-usage.ts";
import { leftOutTexts } from "./fields.ts";
import { listed } from "./listed.ts";
import { type Manifest, podSpecOf } from "./manifests.ts";
import { type MeasuredService, measuredServices } from "./measured-services.ts";
import { type CallLimits, callLimitsIn, isHostOf, joinedLimits, serviceOfHost } from "./mesh.ts";
import { nearestPod, type PodUse, workloadNames, workloadOfPod } from "./processors.ts";
import { unreadLimits } from "./unread-limits.ts";
import { mayBeSameNamespace, type Workload, workloadsIn } from "./workloads.ts";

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
  const namespaces = traffic?.namespaces ?? new Map<string, string>();
  const istio = callLimitsIn(manifests);
  const workloadByService = workloadsByService(measured, workloads, namespaces, pods);

  // Metrics say which services there are. Without metrics, they are the workloads that a Service leads to.
  const hasMetrics = measured.length > 0;
  const callable = workloads.filter(({ isCalled }) => isCalled);
  const services = (hasMetrics ? measured : callable).map(({ name }): SystemService => {
    const workload = workloadByService.get(name) ?? workloads.find((other) => other.name === name);
    const limits = istio.limits.filter(({ host }) => leadsTo(host, { name, workload }, namespaces));
    return {
      name,
      workload,
      usedCores: undefined,
      measured: measured.find((service) => service.name === name),
      limits: joinedLimits(limits),
    };
  });
  const { coresByService, unmatchedPods } = cpuUsageOf(services, pods, namespaces);

  const modelled = services.flatMap(({ workload }) => workload ?? []);
  const notModelled = workloads.filter((workload) => !modelled.includes(workload));
  const measuredWorkloads = new Set(workloadByService.values());
  const unmeasured = workloads.filter((workload) => !measuredWorkloads.has(workload));
  const hasIstio = istio.limits.length > 0 || traffic?.isOfIstio === true;
  const minor = otherKinds(manifests.filter((manifest) => !isInfluential(manifest)));
  return {
    cluster: clusterOf(manifests, modelled, notModelled),
    services: services.map((service) => ({ ...service, usedCores: coresByService.get(service.name) })),
    withoutPods: pods.length === 0 ? [] : servicesWithoutPods(services, coresByService, unmatchedPods),
    unmeasured: hasMetrics ? unmeasured.filter(({ isCalled }) => isCalled).map(({ name }) => name) : [],
    unused: [
      ...unusedCalls(traffic?.outside ?? [], cut, unmeasured),
      ...workloads.flatMap(({ idle }) => idle.map((name) => `${name}: Istio sends no requests to it`)),
      ...unusedIstioSettings(istio.limits, services, namespaces),
      ...leftOutTexts([...modelled.flatMap(({ leftOut }) => leftOut), ...istio.leftOut]),
      ...unreadLimits(manifests, modelled),
      ...otherKinds(
        manifests.filter((manifest) => isInfluential(manifest) && !isQuotaOf(manifest, modelled)),
      ),
      ...unusedAutoscalers(manifests, workloads),
      ...unusedCpuUsage(unmatchedPods),
    ],
    minor: hasIstio ? [DEFAULT_RETRIES, ...minor] : minor,
  };
}

const DEFAULT_RETRIES =
  "Istio's 2 default retries, which apply only to connection errors, unavailable and cancelled, and 503 before Istio 1.24";

/** The namespace of each service, if the metrics name it. */
type Namespaces = ReadonlyMap<string, string>;

/** The workload of each measured service: the one with its name, or else the only one with such an alias. */
function workloadsByService(
  measured: readonly MeasuredService[],
  workloads: readonly Workload[],
  namespaces: Namespaces,
  pods: readonly PodUse[],
): ReadonlyMap<string, Workload> {
  const hasMeasuredPods = ({ namespace, deployments }: Workload) =>
    pods.some((pod) => pod.namespace === namespace && workloadOfPod(pod.pod, deployments) !== undefined);
  const byService = new Map<string, Workload>();
  for (const { name } of measured) {
    const withAlias = workloads
      .filter(({ namespace }) => mayBeSameNamespace(namespace, namespaces.get(name)))
      .filter(({ aliases }) => aliases.some((alias) => alias.toLowerCase() === name.toLowerCase()));
    // If several namespaces have the alias, the one whose CPU usage was saved is meant.
    const candidates = withAlias.length > 1 ? withAlias.filter(hasMeasuredPods) : withAlias;
    const onlyCandidate = candidates.length === 1 ? candidates[0] : undefined;
    const workload = workloads.find((other) => other.name === name) ?? onlyCandidate;
    if (workload !== undefined) byService.set(name, workload);
  }
  return byService;
}

/** Whether a host in Istio's manifests means a service. */
function leadsTo(
  host: string,
  { name, workload }: Pick<SystemService, "name" | "workload">,
  namespaces: Namespaces,
): boolean {
  const namespace = namespaces.get(name) ?? workload?.namespace;
  const aliases = [name, ...(workload?.aliases ?? [])];
  return aliases.some((alias) => isHostOf(host, alias, namespace));
}

function servicesWithoutPods(
  services: readonly SystemService[],
  coresByService: ReadonlyMap<string, number>,
  unmatchedPods: readonly PodUse[],
): System["withoutPods"] {
  return (
    services
      .filter(({ name, measured }) => measured?.isUnseen === false && !coresByService.has(name))
      .map(({ name, workload }) => ({ name, workload, nearest: nearestPod(name, unmatchedPods) }))
      // If a known Deployment has no pod with a similar name, its pods were just not saved.
      .filter(({ workload, nearest }) => workload === undefined || nearest !== undefined)
  );
}

/** Notes on what is outside the model's graph of calls. */
function unusedCalls(
  outside: readonly string[],
  cycleCalls: readonly MeasuredCalls[],
  unmeasured: readonly Workload[],
): string[] {
  const unreachable = unmeasured.filter(({ name, isCalled }) => !isCalled && !outside.includes(name));
  return [
    ...outside.map((name) => `${name}: no metrics show calls to it, so it is outside the system`),
    ...cycleCalls.map(
      ({ from, to }) =>
        `calls of ${from} to ${to} would form a cycle, so they are modelled as requests from outside`,
    ),
    ...unreachable.map(({ name }) => `${name}: no Service leads to it`),
  ];
}

function unusedIstioSettings(
  limits: readonly CallLimits[],
  services: readonly SystemService[],
  namespaces: Namespaces,
): string[] {
  const servicesAt = (host: string) => services.filter((service) => leadsTo(host, service, namespaces));
  const calledNames = new Set(services.flatMap(({ measured }) => measured?.calls ?? []).map(({ to }) => to));
  const withoutService = limits.filter(({ host }) => servicesAt(host).length === 0);
  const withoutCallers = limits
    .filter((limit) => !withoutService.includes(limit))
    .filter(({ timeoutMs, retries, pool }) => (timeoutMs ?? retries ?? pool) !== undefined)
    .filter(({ host }) => !servicesAt(host).some(({ name }) => calledNames.has(name)));
  return [
    ...limits.flatMap(({ host, unused }) => unused.map((what) => `${serviceOfHost(host)}: ${what}`)),
    ...services.flatMap((service) => service.limits?.unused ?? []),
    ...withoutService.map(({ host }) => `${host}: no service here has this name`),
    ...withoutCallers.map(
      ({ host }) => `timeout, retries and pool of ${serviceOfHost(host)}: no metrics show its callers`,
    ),
  ];
}

function unusedAutoscalers(manifests: readonly Manifest[], workloads: readonly Workload[]): string[] {
  const deployments = new Set(workloads.flatMap((workload) => workload.deployments));
  return manifests
    .filter(isAutoscaler)
    .map(targetOf)
    .filter((target) => !deployments.has(target))
    .map((target) => `autoscaler of ${target}: no servers here have this name`);
}

function unusedCpuUsage(pods: readonly PodUse[]): string[] {
  if (pods.length === 0) return [];
  return [`CPU usage of ${listed(workloadNames(pods))}: no service here has pods of this name`];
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
  const others = Map.groupBy(
    manifests.filter(
      (manifest) =>
        !USED.includes(manifest.kind) && !isAutoscaler(manifest) && podSpecOf(manifest) === undefined,
    ),
    ({ kind }) => kind,
  );
  return [...others].map(([kind, all]) => `${all.length} ${kind}`);
}
