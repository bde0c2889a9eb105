import { range, sum } from "d3-array";
import { SERVERS_MAX } from "../scenario/checks/service-sizes.ts";
import { tryParseJson } from "../scenario/measurements/json-lines.ts";
import { stoppingCondition } from "./autoscaler-status.ts";
import { isBacklogTrigger } from "./backlog-triggers.ts";
import type { Containers } from "./containers.ts";
import { Fields, type LeftOut } from "./fields.ts";
import { coresIn, numberIn } from "./kubernetes-units.ts";
import { listed } from "./listed.ts";
import { type Manifest, partAt } from "./manifests.ts";
import { isSelected, type PodGroup } from "./pod-groups.ts";

/** Autoscaling of a service's pods, as the scenario has it. */
export interface Scaling {
  readonly min: number;
  readonly max: number;
  /** Share of the requested cores that the autoscaler aims at, from 0. */
  readonly target: number;
  /** Requested cores of a server. */
  readonly request: number;
  /** Whether the autoscaler has any `behavior`. Kubernetes lets few pods grow faster then. */
  readonly hasBehavior: boolean;
  readonly up: Behavior;
  readonly down: Behavior;
}

/** How an autoscaler changes the number of servers in one direction. Empty with the defaults of Kubernetes. */
export interface Behavior {
  readonly policies: readonly {
    readonly type: "Pods" | "Percent";
    readonly value: number;
    readonly periodS: number;
  }[];
  readonly select: "Max" | "Min" | "Disabled" | undefined;
  /** How long the change must have been needed [s]. */
  readonly windowS: number | undefined;
}

/** An autoscaler as far as the model can have it, and the rest in words. */
interface AutoscalerRead {
  readonly scaling: Scaling | undefined;
  /** What the model lacks, continuing "the autoscaler of web ..." */
  readonly unused: readonly string[];
}

/** What an autoscaler compares with its target. */
interface Metric {
  readonly name: string;
  /** The container whose use counts; undefined for the whole pod. */
  readonly container?: string | undefined;
  /** Share of the requested cores. */
  readonly share?: number | undefined;
  /** Cores of each pod. */
  readonly cores?: number | undefined;
}

const KINDS: readonly string[] = ["HorizontalPodAutoscaler", "ScaledObject"];

/** The target of an autoscaler that names no metric. */
const USUAL: Metric = { name: "cpu", share: 0.8 };

export const isAutoscaler = ({ kind }: Manifest): boolean => KINDS.includes(kind);

/** The name of the Deployment, or the like, that an autoscaler changes. */
export const targetOf = ({ spec }: Manifest): string => String(partAt(spec, "scaleTargetRef").name);

/** The autoscalers of a Deployment, without those that KEDA made from others among them. */
function autoscalersOf(name: string, manifests: readonly Manifest[]): Manifest[] {
  const all = manifests.filter((manifest) => isAutoscaler(manifest) && targetOf(manifest) === name);
  return all.filter(
    ({ owner }) => !all.some((other) => other.kind === owner?.kind && other.name === owner.name),
  );
}

/** What the autoscalers of a Deployment do with it. */
interface Autoscaling extends AutoscalerRead {
  /** Whether any autoscaler names it, so that its manifest does not say how many servers run. */
  readonly isTarget: boolean;
  /** The number of servers at which KEDA holds it. */
  readonly heldAt?: number | undefined;
  readonly leftOut: readonly LeftOut[];
}

/** The pods of a Deployment or the like. */
interface Pods {
  readonly group: PodGroup;
  readonly containers: Containers;
  /** Whether they share the requests of the autoscaler's target, as its canary does. */
  readonly sharesLoad: boolean;
}

/** An autoscaler measures all pods that the selector of its target matches, whatever started them. */
const isMeasuredWith = (pods: PodGroup, target: PodGroup): boolean =>
  isSameGroup(pods, target) || (podCount(pods) > 0 && isSelected(pods.labels, target.spec?.selector));

/** A job may have the name of a Deployment. */
const isSameGroup = (a: PodGroup, b: PodGroup): boolean => a.name === b.name && a.phase === b.phase;

const podCount = ({ listed, replicas }: PodGroup): number => listed ?? replicas ?? 1;

/** @param groups all pods of the namespace, with a function that reads those of one group */
export function autoscalingOf(
  target: PodGroup,
  containers: Containers,
  { groups, podsOf }: { groups: readonly PodGroup[]; podsOf: (group: PodGroup) => Pods },
  manifests: readonly Manifest[],
): Autoscaling {
  const all = autoscalersOf(target.name, manifests);
  const active = all.find((one) => !isPaused(one));
  const none = { scaling: undefined, isTarget: all.length > 0, unused: [], leftOut: [] };
  if (active === undefined) {
    const heldAt = numberIn(all[0]?.annotations[PAUSED_AT]);
    const at = heldAt === undefined ? "" : ` at ${heldAt} replicas`;
    return { ...none, heldAt, unused: all.length === 0 ? [] : [`is paused${at}`] };
  }
  const measured = groups.filter((group) => isMeasuredWith(group, target));
  const rivals = groups
    .filter((group) => group.phase === undefined && measured.some((pods) => isMeasuredWith(pods, group)))
    .flatMap(({ name }) => autoscalersOf(name, manifests))
    .filter((one) => !isPaused(one));
  if (rivals.some((one) => one !== active)) {
    const names = listed(rivals.map((one) => one.name));
    return {
      ...none,
      unused: [`does nothing, because Kubernetes disables autoscalers that target the same pods: ${names}`],
    };
  }
  const others = measured.filter((group) => !isSameGroup(group, target)).map(podsOf);
  const read = scalingOf(active, containers, others);
  // With KEDA, the status is that of the autoscaler which KEDA made.
  const [stopped] = manifests
    .filter((one) => isAutoscaler(one) && targetOf(one) === target.name)
    .map(stoppingCondition)
    .filter((condition) => condition !== undefined);
  if (stopped === undefined || read.scaling === undefined) return { ...none, ...read };
  const why = `does nothing, because its status has ${stopped.type}: False (${stopped.reason ?? "no reason"}). If that was brief, save it again`;
  return { ...none, unused: [why] };
}

const PAUSED = "autoscaling.keda.sh/paused";
const PAUSED_AT = "autoscaling.keda.sh/paused-replicas";

/** KEDA takes any text for true that is no word for false. */
export const isPaused = ({ kind, annotations }: Manifest): boolean =>
  kind === "ScaledObject" &&
  (PAUSED_AT in annotations || !/^(?:0|f|false)$/i.test(annotations[PAUSED] ?? "false"));

/** Kubernetes changes nothing while a metric is this close to its target, as a share of it. */
const TOLERANCE = 0.1;

/** A target above this multiple of the request is out of reach. */
const TARGET_MAX = 100;

/** Reads an autoscaler of Kubernetes, in any version of its API, or of KEDA. */
function scalingOf(
  autoscaler: Manifest,
  containers: Containers,
  others: readonly Pods[],
): AutoscalerRead & { readonly leftOut: readonly LeftOut[] } {
  const fields = new Fields({ ...annotatedFields(autoscaler), ...autoscaler.spec }).skip("scaleTargetRef");
  const settings = autoscaler.kind === "ScaledObject" ? settingsOfKeda(fields) : settingsOf(fields);
  return {
    ...scalingFor(settings, containers, others),
    leftOut: fields.leftOut(`${autoscaler.kind} ${autoscaler.name}`),
  };
}

interface Settings extends Pick<Scaling, "min" | "hasBehavior" | "up" | "down"> {
  readonly max: number | undefined;
  readonly metrics: readonly Metric[];
}

/** @param others pods that the autoscaler measures, but does not scale */
function scalingFor(
  { min, max, metrics, ...behaviors }: Settings,
  containers: Containers,
  others: readonly Pods[],
): AutoscalerRead {
  if (max === undefined) return { scaling: undefined, unused: ["has no maxReplicas"] };
  const sizes = { min, max: Math.max(min, max) };
  const notCpu = metrics.filter(({ name }) => name !== "cpu").map(({ name }) => name);
  const unread = `scales on ${notCpu.join(" and ")}, which is not simulated${notCpu.some(isBacklogTrigger) ? " for a service" : ""}`;
  const cpu = metrics.flatMap((metric) => cpuTargetOf(metric, sizes, containers, others) ?? []);
  // The metric that asks for the most servers decides, and that is the one with the lowest use.
  const [first] = cpu.sort((a, b) => a.used - b.used);
  const names = new Set(others.map(({ group }) => `${group.name}${group.phase ? " (finished)" : ""}`));
  const unused = names.size === 0 ? [] : [`also measures the pods of ${listed([...names])}`];
  if (first === undefined) {
    const why =
      notCpu.length === metrics.length ? unread : "does nothing, because not all containers request CPU";
    return { scaling: undefined, unused: [...unused, why] };
  }
  const { used, requested, stallsAt } = first;
  if (used >= (containers.limit ?? TARGET_MAX * requested))
    return {
      scaling: undefined,
      unused: [...unused, "does nothing, because no server can use as much CPU as its target"],
    };
  if (stallsAt !== undefined)
    unused.push(`can stop at ${stallsAt} saturated pods, because the mean is then at its target`);
  if (notCpu.length > 0) unused.push(`also ${unread}`);
  return {
    scaling: { min, max: stallsAt ?? sizes.max, target: used / requested, request: requested, ...behaviors },
    unused,
  };
}

interface CpuTarget {
  /** The use of the main container at which the metric reaches its target [cores]. */
  readonly used: number;
  /** The cores of which the target is a share. */
  readonly requested: number;
  /** The fewest pods that can be saturated while other, idle pods keep the mean at the target. */
  readonly stallsAt: number | undefined;
}

/** Undefined if a metric never reaches its target, or is not about CPU. */
function cpuTargetOf(
  { name, container, share, cores }: Metric,
  { min, max }: Pick<Scaling, "min" | "max">,
  containers: Containers,
  matched: readonly Pods[],
): CpuTarget | undefined {
  // A target in cores needs no request. For a share, a single container without a request stops the autoscaler.
  const divisorOf = (pod: Containers) => cores ?? pod.requestOf(container);
  const target = cores === undefined ? share : 1;
  const requested = divisorOf(containers);
  const ofMain = containers.shareOfMain(container);
  if (name !== "cpu" || !target || !requested || ofMain === undefined) return undefined;
  if (matched.some((pods) => divisorOf(pods.containers) === undefined)) return undefined;
  // A failed pod needs a request, too, but is not part of the mean.
  const others = matched.filter(({ group }) => group.phase !== "Failed");

  // Kubernetes asks for as many pods as the total use needs at the mean target of all measured pods, even if it is below that mean.
  const otherPods = sum(others, ({ group }) => podCount(group));
  const otherCores = sum(others, (pods) => podCount(pods.group) * (divisorOf(pods.containers) ?? 0));
  const usedAt = (size: number) =>
    target * ofMain * (requested + (otherCores - otherPods * requested) / (size + otherPods));
  // It does not ask at all while the mean is near the target. The load of other services is unknown, so their pods count as idle.
  const idlePods = sum(others, ({ group, sharesLoad }) => (sharesLoad ? 0 : podCount(group)));
  const canStall = (size: number) => {
    const meanUse = (containers.limit ?? Number.POSITIVE_INFINITY) * (1 - idlePods / (size + otherPods));
    return idlePods > 0 && Math.abs(meanUse / usedAt(size) - 1) <= TOLERANCE;
  };
  const stallsAt = range(min, Math.min(max, SERVERS_MAX)).find(canStall);
  // Pods that have succeeded have no metrics. Kubernetes adds pods only if the mean is still above the target with these pods at 0.
  const succeeded = sum(others, ({ group }) => (group.phase === "Succeeded" ? podCount(group) : 0));
  const growsAt = (size: number) => usedAt(size) * (1 + succeeded / (size + otherPods - succeeded));
  return { used: Math.max(growsAt(min), growsAt(max)), requested, stallsAt };
}

/** Version 1 keeps the fields of later versions in annotations, some with capital letters. KEDA has annotations of its own. */
export function annotatedFields({ annotations }: Manifest): Record<string, unknown> {
  const fields = Object.entries(annotations).flatMap(([name, text]) => {
    if (name.startsWith("autoscaling.keda.sh/") && name !== PAUSED) return [[name, text]];
    const [, key] = /^autoscaling\.alpha\.kubernetes\.io\/(metrics|behavior)$/.exec(name) ?? [];
    if (key === undefined) return [];
    return [[key, tryParseJson(text.replace(/"[A-Z](?=\w*"\s*:)/g, (start) => start.toLowerCase())) ?? text]];
  });
  return Object.fromEntries(fields);
}

function settingsOf(spec: Fields): Settings {
  const percent = spec.number("targetCPUUtilizationPercentage");
  const metrics = [
    ...(percent ? [{ name: "cpu", share: percent / 100 }] : []),
    ...spec.parts("metrics").map(metricIn),
  ];
  return {
    min: spec.number("minReplicas") || 1,
    max: spec.number("maxReplicas"),
    metrics: metrics.length === 0 ? [USUAL] : metrics,
    ...behaviorsOf(spec),
  };
}

/** KEDA hands CPU triggers to an autoscaler of Kubernetes. Its own periods apply to scaling from and to 0. */
function settingsOfKeda(spec: Fields): Settings {
  spec.skip("pollingInterval", "cooldownPeriod", "initialCooldownPeriod");
  const advanced = spec.part("advanced").skip("restoreToOriginalReplicaCount");
  // A cluster prints an empty map here.
  advanced.part("scalingModifiers");
  return {
    min: spec.number("minReplicaCount") || 1,
    max: spec.number("maxReplicaCount") ?? 100,
    metrics: spec.parts("triggers").map(metricOfTrigger),
    ...behaviorsOf(advanced.part("horizontalPodAutoscalerConfig").skip("name")),
  };
}

/** A metric of versions 2, 2beta2 and 2beta1, which have other names for the same values. */
function metricIn(metric: Fields): Metric {
  const kind =
    ["resource", "containerResource", "pods", "object", "external"].find((key) => metric.has(key)) ?? "";
  const own = metric.skip("type").part(kind);
  const name =
    own.text("name") ?? own.part("metric").text("name") ?? own.text("metricName") ?? "another metric";
  if (name !== "cpu") {
    // A note names the whole metric.
    metric.skip(kind);
    return { name };
  }
  const target = own.part("target").skip("type");
  const percent = target.number("averageUtilization") ?? own.number("targetAverageUtilization");
  return {
    name,
    container: own.text("container"),
    share: percent === undefined ? undefined : percent / 100,
    cores: (target.read("averageValue", coresIn) ?? own.read("targetAverageValue", coresIn)) || undefined,
  };
}

/** A trigger of KEDA. */
function metricOfTrigger(trigger: Fields): Metric {
  const name = trigger.skip("name", "authenticationRef").text("type") ?? "another metric";
  if (name !== "cpu") {
    trigger.skip("metadata", "metricType", "useCachedMetrics");
    return { name };
  }
  const metadata = trigger.part("metadata");
  const types = ["Utilization", "AverageValue"];
  const isShare =
    (trigger.oneOf("metricType", ...types) ?? metadata.oneOf("type", ...types)) !== "AverageValue";
  const value = metadata.read("value", coresIn) || undefined;
  return {
    name,
    container: metadata.text("containerName"),
    ...(isShare ? { share: value && value / 100 } : { cores: value }),
  };
}

const behaviorsOf = (spec: Fields): Pick<Scaling, "hasBehavior" | "up" | "down"> => ({
  hasBehavior: spec.has("behavior"),
  up: behaviorOf(spec.part("behavior").part("scaleUp")),
  down: behaviorOf(spec.part("behavior").part("scaleDown")),
});

function behaviorOf(rules: Fields): Behavior {
  const positive = (value: unknown) => numberIn(value) || undefined;
  const policies = rules.parts("policies").flatMap((policy) => {
    if (!policy.has("type")) return [];
    const value = policy.read("value", positive);
    const periodS = policy.read("periodSeconds", positive);
    if (value === undefined || periodS === undefined) return [];
    const type = policy.oneOf("type", "Pods", "Percent");
    return type === undefined ? [] : [{ type, value, periodS }];
  });
  return {
    policies,
    select: rules.oneOf("selectPolicy", "Max", "Min", "Disabled"),
    windowS: rules.number("stabilizationWindowSeconds"),
  };
}
