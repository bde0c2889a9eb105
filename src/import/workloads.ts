import { isDeepStrictEqual } from "node:util";
import { group, sum } from "d3-array";
import { SERVERS_MAX } from "../scenario/checks/service-sizes.ts";
import type { Pod } from "../scenario/parts/cluster.ts";
import type { RunningPods } from "../scenario/services/cluster-limits.ts";
import { autoscalingOf, type Scaling } from "./autoscalers.ts";
import { containersOf } from "./containers.ts";
import type { LeftOut } from "./fields.ts";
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

/** The services that Kubernetes runs. */
export function workloadsIn(manifests: readonly Manifest[], pods: readonly PodUse[] = []): Workload[] {
  const found = new Map<string, Workload>();
  const groups = podGroupsIn(manifests);
  const podsOf = group(pods, ({ pod }) =>
    workloadOfPod(
      pod,
      groups.map(({ name }) => name),
    ),
  );
  for (const own of groups) {
    const { name, namespace } = own;
    const used = (podsOf.get(name) ?? []).filter(
      (pod) => (pod.namespace ?? namespace) === (namespace ?? pod.namespace),
    );
    const workload = workloadOf(own, groups, manifests, used);
    const key = `${workload.space ?? ""}/${workload.name}`;
    const before = found.get(key);
    found.set(key, before === undefined ? workload : joinVersions(before, workload));
  }
  // A service that is in use has a server, even if its manifest has `replicas: 0`.
  const all = [...found.values()].map((workload): Workload => {
    const { servers, cores, scaling } = workload;
    return { ...workload, ...withScaling(Math.max(1, servers), scaling, cores) };
  });
  const isShared = (name: string) => all.filter((other) => other.name === name).length > 1;
  return all.map((workload) =>
    isShared(workload.name) && workload.space !== undefined
      ? { ...workload, name: `${workload.name}_${workload.space}` }
      : workload,
  );
}

/** The servers and the autoscaler of a service, whose figures have to fit together. */
function withScaling(
  servers: number,
  scaling: Scaling | undefined,
  cores: number | undefined,
): Pick<Workload, "servers" | "scaling"> {
  if (scaling === undefined) return { servers: Math.min(SERVERS_MAX, servers), scaling };
  const { target, request } = scaling;
  const [min, max] = [scaling.min, scaling.max].map((count) => Math.min(SERVERS_MAX, count)) as [
    number,
    number,
  ];
  // The requests of all containers together may be more than the limit of the one that answers requests.
  const most = Math.min(request, cores ?? request);
  return {
    servers: Math.min(max, Math.max(min, servers)),
    scaling: {
      ...scaling,
      min,
      max,
      request: most,
      target: Number(((target * request) / most).toPrecision(12)),
    },
  };
}

/** All names of the services that Kubernetes lets others call. */
export const callableNames = (manifests: readonly Manifest[]): ReadonlySet<string> =>
  new Set(workloadsIn(manifests).flatMap(({ isCalled, aliases }) => (isCalled ? aliases : [])));

const appsOf = ({ labels }: PodGroup): string[] =>
  ["app", "app.kubernetes.io/name", "k8s-app"].flatMap((label) => labels[label] ?? []);

/** @param pods its measured pods */
function workloadOf(
  own: PodGroup,
  groups: readonly PodGroup[],
  manifests: readonly Manifest[],
  pods: readonly PodUse[],
): Workload {
  const { name, namespace, labels, file, pod, replicas, space = namespace } = own;
  const near = manifests.filter(
    (other) => (other.namespace ?? other.space ?? space) === (space ?? other.namespace ?? other.space),
  );
  const leading = near.filter(({ kind, spec }) => kind === "Service" && selects(spec, labels));
  const names = leading.map((service) => service.name);
  const aliases = [name, ...names, ...appsOf(own)];
  const containers = containersOf(pod, { names: aliases, pods, defaults: containerDefaults(near) });
  const { main, limit, unclear } = containers;
  const tolerations = partsIn(pod.tolerations);
  const cores = limit ?? coresOfNode(manifests, tolerations);
  const { scaling, isTarget, heldAt, unused, leftOut } = autoscalingOf(name, near, containers, limit);
  const probes = probesOf(pod, main, name);
  const rollout = rolloutOf(own);
  const spread = zoneSpreadOf(own);
  // A Service that also leads to other applications, as for scraping metrics, would join them.
  const isOfApp = ({ spec }: Manifest) =>
    groups.every((other) => !selects(spec, other.labels) || isDeepStrictEqual(appsOf(other), appsOf(own)));
  const ownName = names.includes(name) ? name : (leading.find(isOfApp)?.name ?? names[0] ?? name);
  const isIdle = !isRouted(manifests, { name: ownName, namespace }, labels);
  // After a new release, the pods of both releases were measured, each for a part of the time.
  const measured = Math.round(sum(pods, ({ share }) => share)) || undefined;
  const running = measured ?? own.listed;
  // An autoscaler changes the number of servers, so the manifest does not say how many run.
  const counted = heldAt ?? (isTarget ? (running ?? replicas) : (replicas ?? running));
  const servers = Math.max(1, counted ?? scaling?.min ?? 1);
  const isMeasured = servers !== (replicas ?? 1) && counted !== undefined && heldAt === undefined;
  const reserved = { namespace: space, ...containers.reserved } as Pod;
  const count = replicas === 0 ? 0 : withScaling(servers, scaling, cores).servers;
  return {
    name: ownName,
    namespace,
    space,
    cores,
    pod: { ...reserved, maxSkew: spread.maxSkew } as Pod,
    versions: [
      {
        ...reserved,
        cores: cores ?? 0,
        count,
        busyCores: 0,
        group: own,
        tolerations,
        running: running ?? count,
        isIdle,
      },
    ],
    scaling,
    file,
    aliases,
    deployments: [name],
    containers: new Map(main === undefined ? [] : [[name, main]]),
    sidecars: containers.others,
    servers: isIdle || replicas === 0 ? 0 : servers,
    countedBy: isMeasured ? (measured === undefined ? "listed" : "measured") : undefined,
    idle: isIdle ? [name] : [],
    whyUnlimited:
      limit !== undefined
        ? undefined
        : unclear === undefined
          ? `none in ${file}`
          : `"${unclear}" in ${file} is not a CPU quantity`,
    unused: [
      ...unused.map((what) => `the autoscaler of ${name} ${what}`),
      ...(!isTarget && replicas && measured !== undefined && measured !== replicas
        ? [
            `${file} has replicas: ${replicas} for ${name}, which the model uses, but ${measured} ${measured === 1 ? "pod was" : "pods were"} measured`,
          ]
        : []),
    ],
    ...probes,
    isStatefulSet: rollout.isStatefulSet,
    isOrdered: rollout.isOrdered,
    leftOut: [...leftOut, ...probes.leftOut, ...rollout.leftOut, ...spread.leftOut],
    isCalled: leading.length > 0,
  };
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

/** A service has the probe, the autoscaler and the zone spread of its first version. */
function differences(first: Workload, other: Workload): LeftOut[] {
  const rulesOf = ({ scaling }: Workload) => scaling && { ...scaling, min: 0, max: 0 };
  const pairs = {
    readinessProbe: [first.probe ?? {}, other.probe ?? {}],
    "autoscaling target and behavior": [rulesOf(first), rulesOf(other)],
    topologySpreadConstraints: [first.pod.maxSkew ?? "none", other.pod.maxSkew],
  };
  return Object.entries(pairs).flatMap(([path, [a, b]]) =>
    a && b && !isDeepStrictEqual(a, b) ? [{ path, owner: other.deployments.join() }] : [],
  );
}

/** A version without an autoscaler keeps its servers, such as a canary beside the stable version. */
function joinedScaling(a: Workload, b: Workload): Scaling | undefined {
  const scaling = a.scaling ?? b.scaling;
  if (scaling === undefined) return undefined;
  const limits = ({ servers, scaling: own }: Workload) => own ?? { min: servers, max: servers };
  const one = limits(a);
  const other = limits(b);
  return { ...scaling, min: one.min + other.min, max: one.max + other.max };
}
