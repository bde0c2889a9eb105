import { isDeepStrictEqual } from "node:util";
import { sum } from "d3-array";
import { SERVERS_MAX } from "../scenario/checks/service-sizes.ts";
import type { Pod } from "../scenario/parts/cluster.ts";
import type { RunningPods } from "../scenario/services/cluster-limits.ts";
import { autoscalingOf, type Scaling } from "./autoscalers.ts";
import { type Containers, containersOf } from "./containers.ts";
import type { LeftOut } from "./fields.ts";
import { finishedPodsIn } from "./finished-pods.ts";
import { type Manifest, type Part, partsIn, wordsIn } from "./manifests.ts";
import { isRouted } from "./mesh.ts";
import { coresOfNode } from "./nodes.ts";
import { type PodGroup, podGroupsIn } from "./pod-groups.ts";
import { type Probe, probesOf } from "./probes.ts";
import { type PodUse, workloadOfPod } from "./processors.ts";
import { rolloutOf } from "./rollouts.ts";
import { zoneSpreadOf } from "./zone-spread.ts";

/** The pods of one Deployment. */
export interface Version extends RunningPods {
  readonly group: PodGroup;
  readonly tolerations: readonly Part[];
  /** The pods that were measured or listed, or else those of the manifest. */
  readonly running: number;
  /** Whether the pods get no requests. */
  readonly isIdle: boolean;
}

/** Servers of a service, as Kubernetes starts them: one Deployment, or several versions behind the same Service. */
export interface Workload {
  /** The name of the Service, or of the Deployment if there is no Service. */
  readonly name: string;
  readonly namespace: string | undefined;
  /** The namespace or file, to distinguish services with the same name. */
  readonly space: string | undefined;
  /** Other names by which metrics may call it. */
  readonly aliases: readonly string[];
  /** Names of its Deployments, with which the names of its pods begin. */
  readonly deployments: readonly string[];
  /** The container of each Deployment that answers requests. Only its CPU limit and its processor use count. */
  readonly containers: ReadonlyMap<string, string>;
  /** The other containers of its pods. */
  readonly sidecars: readonly string[];
  readonly servers: number;
  /** Where the number of servers comes from, if it is not the manifest. */
  readonly countedBy: "measured" | "listed" | undefined;
  /** Its Deployments to which Istio sends no requests. Their servers do not count. */
  readonly idle: readonly string[];
  /** Cores of a server: the CPU limit of the container that answers requests, or those of a node; undefined if neither is known. */
  readonly cores: number | undefined;
  /** Why there is no CPU limit, in words; undefined if there is one. */
  readonly whyUnlimited: string | undefined;
  /** What each server takes from the nodes and from a quota. */
  readonly pod: Pod;
  readonly versions: readonly Version[];
  readonly scaling: Scaling | undefined;
  /** Settings that the model does not follow, in sentences without a full stop. */
  readonly unused: readonly string[];
  /** The readiness probe, with the defaults of Kubernetes; undefined if the pods have none. */
  readonly probe: Probe | undefined;
  /** The shortest time from the start of a pod until it is ready [s]. */
  readonly startS: number;
  readonly isStatefulSet: boolean;
  /** Whether a pod starts only when all others are ready. */
  readonly isOrdered: boolean;
  readonly leftOut: readonly LeftOut[];
  /** Whether a Service leads to these servers, so that other services can call them. */
  readonly isCalled: boolean;
  readonly file: string;
}

/** The services that Kubernetes runs. Each group of pods is read by itself, and the groups behind one Service are then joined. */
export function workloadsIn(manifests: readonly Manifest[], pods: readonly PodUse[] = []): Workload[] {
  const groups = podGroupsIn(manifests);
  const groupNames = groups.map(({ name }) => name);
  const podsByGroup = Map.groupBy(pods, ({ pod }) => workloadOfPod(pod, groupNames));
  const byService = new Map<string, Workload>();
  for (const podGroup of groups) {
    const namedPods = podsByGroup.get(podGroup.name) ?? [];
    const measuredPods = namedPods.filter((pod) => mayBeSameNamespace(pod.namespace, podGroup.namespace));
    const version = workloadOf(podGroup, groups, manifests, measuredPods);
    const key = `${version.space ?? ""}/${version.name}`;
    const earlier = byService.get(key);
    byService.set(key, earlier === undefined ? version : joinVersions(earlier, version));
  }
  // A service that is in use has a server, even if its manifest has `replicas: 0`.
  const workloads = [...byService.values()].map((workload): Workload => {
    const { servers, cores, scaling } = workload;
    return { ...workload, ...withScaling(Math.max(1, servers), scaling, cores) };
  });
  return workloads.map((workload) => {
    const { name, space } = workload;
    const isNameShared = workloads.some((other) => other !== workload && other.name === name);
    return isNameShared && space !== undefined ? { ...workload, name: `${name}_${space}` } : workload;
  });
}

/** An unknown namespace matches any other. */
export const mayBeSameNamespace = (a: string | undefined, b: string | undefined): boolean =>
  a === undefined || b === undefined || a === b;

/** Keeps the number of servers within the autoscaler's range, and the autoscaler's request within the cores of a server. */
function withScaling(
  servers: number,
  scaling: Scaling | undefined,
  cores: number | undefined,
): Pick<Workload, "servers" | "scaling"> {
  if (scaling === undefined) return { servers: Math.min(SERVERS_MAX, servers), scaling };
  const min = Math.min(SERVERS_MAX, scaling.min);
  const max = Math.min(SERVERS_MAX, scaling.max);
  // The requests of all containers together may be more than the limit of the one that answers requests.
  const request = Math.min(scaling.request, cores ?? scaling.request);
  // The target is a share of the request, and must stand for the same cores as before.
  const target = Number(((scaling.target * scaling.request) / request).toPrecision(12));
  return {
    servers: Math.min(max, Math.max(min, servers)),
    scaling: { ...scaling, min, max, request, target },
  };
}

/** All names of the services that Kubernetes lets others call. */
export const callableNames = (manifests: readonly Manifest[]): ReadonlySet<string> =>
  new Set(
    workloadsIn(manifests)
      .filter(({ isCalled }) => isCalled)
      .flatMap(({ aliases }) => aliases),
  );

const appsOf = ({ labels }: PodGroup): string[] =>
  ["app", "app.kubernetes.io/name", "k8s-app"].flatMap((label) => labels[label] ?? []);

/** Reads one group of pods as a service with a single version. */
function workloadOf(
  podGroup: PodGroup,
  groups: readonly PodGroup[],
  manifests: readonly Manifest[],
  measuredPods: readonly PodUse[],
): Workload {
  const { name, namespace, labels, file, pod, replicas, space = namespace } = podGroup;
  const inNamespace = manifests.filter((other) => mayBeSameNamespace(other.namespace ?? other.space, space));
  const services = inNamespace.filter(({ kind, spec }) => kind === "Service" && selects(spec, labels));
  const serviceName = serviceNameOf(podGroup, services, groups);
  const aliases = [name, ...services.map((service) => service.name), ...appsOf(podGroup)];
  const isIdle = !isRouted(manifests, { name: serviceName, namespace }, labels);

  const defaults = containerDefaults(inNamespace);
  const containers = containersOf(pod, { names: aliases, pods: measuredPods, defaults });
  const { main, limit } = containers;
  const tolerations = partsIn(pod.tolerations);
  const cores = limit ?? coresOfNode(manifests, tolerations);
  const service = services.find((one) => one.name === serviceName)?.spec ?? {};
  const neighbours = {
    groups: [
      ...groups.filter((other) => mayBeSameNamespace(other.namespace ?? other.space, space)),
      ...finishedPodsIn(inNamespace),
    ],
    podsOf: (other: PodGroup) => ({
      group: other,
      containers: containersOf(other.pod, { names: [], pods: [], defaults }),
      sharesLoad:
        other.phase === undefined &&
        selects(service, other.labels) &&
        isRouted(manifests, { name: serviceName, namespace }, other.labels),
    }),
  };
  const autoscaling = autoscalingOf(podGroup, containers, neighbours, inNamespace);
  const { scaling } = autoscaling;
  const probes = probesOf(pod, main, name);
  const rollout = rolloutOf(podGroup);
  const spread = zoneSpreadOf(podGroup);

  const { servers, running, countedBy, notes } = serverCountOf(podGroup, autoscaling, measuredPods);
  const count = replicas === 0 ? 0 : withScaling(servers, scaling, cores).servers;
  const reserved = { namespace: space, ...containers.reserved } as Pod;
  const version: Version = {
    ...reserved,
    cores: cores ?? 0,
    count,
    busyCores: 0,
    group: podGroup,
    tolerations,
    running: running ?? count,
    isIdle,
  };
  return {
    name: serviceName,
    namespace,
    space,
    cores,
    pod: { ...reserved, maxSkew: spread.maxSkew } as Pod,
    versions: [version],
    scaling,
    file,
    aliases,
    deployments: [name],
    containers: new Map(main === undefined ? [] : [[name, main]]),
    sidecars: containers.others,
    servers: isIdle || replicas === 0 ? 0 : servers,
    countedBy,
    idle: isIdle ? [name] : [],
    whyUnlimited: whyUnlimited(containers, file),
    unused: [...autoscaling.unused.map((what) => `the autoscaler of ${name} ${what}`), ...notes],
    ...probes,
    isStatefulSet: rollout.isStatefulSet,
    isOrdered: rollout.isOrdered,
    leftOut: [...autoscaling.leftOut, ...probes.leftOut, ...rollout.leftOut, ...spread.leftOut],
    isCalled: services.length > 0,
  };
}

/** The name of the best of the Services that lead to the pods; without a Service, that of the pods' group. */
function serviceNameOf(
  podGroup: PodGroup,
  services: readonly Manifest[],
  groups: readonly PodGroup[],
): string {
  if (services.some(({ name }) => name === podGroup.name)) return podGroup.name;
  // A Service that also leads to other applications, as for scraping metrics, would join them into one service.
  const isOfSameApp = (other: PodGroup) => isDeepStrictEqual(appsOf(other), appsOf(podGroup));
  const ofThisApp = services.find(({ spec }) =>
    groups.filter(({ labels }) => selects(spec, labels)).every(isOfSameApp),
  );
  return (ofThisApp ?? services[0] ?? podGroup).name;
}

interface ServerCount extends Pick<Workload, "servers" | "countedBy"> {
  /** The pods that were measured or listed; undefined if there are none. */
  readonly running: number | undefined;
  readonly notes: readonly string[];
}

/** The manifest gives the number of servers. With an autoscaler, which changes that number, the running pods count instead. */
function serverCountOf(
  { name, file, replicas, listed }: PodGroup,
  { scaling, isTarget: isAutoscaled, heldAt }: ReturnType<typeof autoscalingOf>,
  measuredPods: readonly PodUse[],
): ServerCount {
  // After a new release, the pods of both releases were measured, each for a part of the time.
  const measured = Math.round(sum(measuredPods, ({ share }) => share)) || undefined;
  const running = measured ?? listed;
  const knownCount = isAutoscaled ? (running ?? replicas) : (replicas ?? running);
  const servers = Math.max(1, heldAt ?? knownCount ?? scaling?.min ?? 1);
  const isFromPods = heldAt === undefined && knownCount !== undefined && servers !== (replicas ?? 1);
  const source = measured === undefined ? "listed" : "measured";

  const notes: string[] = [];
  if (!isAutoscaled && replicas && measured !== undefined && measured !== replicas)
    notes.push(
      `${file} has replicas: ${replicas} for ${name}, which the model uses, but ${measured} ${measured === 1 ? "pod was" : "pods were"} measured`,
    );
  return { servers, running, countedBy: isFromPods ? source : undefined, notes };
}

function whyUnlimited({ limit, unclear }: Containers, file: string): string | undefined {
  if (limit !== undefined) return undefined;
  return unclear === undefined ? `none in ${file}` : `"${unclear}" in ${file} is not a CPU quantity`;
}

/** What containers get that set no CPU limit or request. */
const containerDefaults = (manifests: readonly Manifest[]): Part =>
  manifests
    .flatMap(({ kind, spec }) => (kind === "LimitRange" ? partsIn(spec.limits) : []))
    .find(({ type }) => type === "Container") ?? {};

function selects(service: Part, labels: Readonly<Record<string, string>>): boolean {
  const wanted = Object.entries(wordsIn(service.selector));
  return wanted.length > 0 && wanted.every(([label, word]) => labels[label] === word);
}

/** Several versions of a service: their servers add up. A version without servers in use adds no settings. */
function joinVersions(a: Workload, b: Workload): Workload {
  if (a.servers === 0 && b.servers > 0) return joinVersions(b, a);
  const joined = {
    ...a,
    versions: [...a.versions, ...b.versions],
    idle: [...a.idle, ...b.idle],
    aliases: [...a.aliases, ...b.aliases],
    deployments: [...a.deployments, ...b.deployments],
    containers: new Map([...a.containers, ...b.containers]),
  };
  if (a.servers > 0 && b.servers === 0) return joined;
  return {
    ...joined,
    sidecars: [...a.sidecars, ...b.sidecars],
    servers: a.servers + b.servers,
    countedBy: a.countedBy ?? b.countedBy,
    cores: a.cores === undefined || b.cores === undefined ? undefined : Math.min(a.cores, b.cores),
    whyUnlimited: a.whyUnlimited ?? b.whyUnlimited,
    unused: [...a.unused, ...b.unused],
    scaling: joinedScaling(a, b),
    startS: Math.max(a.startS, b.startS),
    isOrdered: a.isOrdered || b.isOrdered,
    leftOut: [...a.leftOut, ...b.leftOut, ...differences(a, b)],
  };
}

/** The settings in which a further version differs. They are left out, as a service has those of its first version. */
function differences(first: Workload, other: Workload): LeftOut[] {
  const paths: string[] = [];
  if (!isDeepStrictEqual(first.probe ?? {}, other.probe ?? {})) paths.push("readinessProbe");
  if (first.scaling && other.scaling && !haveSameRules(first.scaling, other.scaling))
    paths.push("autoscaling target and behavior");
  if (other.pod.maxSkew !== undefined && other.pod.maxSkew !== first.pod.maxSkew)
    paths.push("topologySpreadConstraints");
  return paths.map((path) => ({ path, owner: other.deployments.join() }));
}

/** Whether two autoscalers differ at most in their ranges. */
const haveSameRules = (a: Scaling, b: Scaling): boolean =>
  isDeepStrictEqual({ ...a, min: 0, max: 0 }, { ...b, min: 0, max: 0 });

/** The ranges of the versions add up. A version without an autoscaler keeps its servers, such as a canary beside the stable version. */
function joinedScaling(a: Workload, b: Workload): Scaling | undefined {
  const scaling = a.scaling ?? b.scaling;
  if (scaling === undefined) return undefined;
  const bound = (version: Workload, end: "min" | "max") => version.scaling?.[end] ?? version.servers;
  return { ...scaling, min: bound(a, "min") + bound(b, "min"), max: bound(a, "max") + bound(b, "max") };
}
