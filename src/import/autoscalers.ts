import { tryParseJson } from "../scenario/tables/json-lines.ts";
import type { Containers } from "./containers.ts";
import { Fields, type LeftOut } from "./fields.ts";
import { coresIn, numberIn } from "./kubernetes-units.ts";
import { type Manifest, partAt } from "./manifests.ts";

/** Autoscaling of a service's pods, as the scenario has it. */
export interface Scaling {
  readonly min: number;
  readonly max: number;
  /** Share of the requested cores that the autoscaler aims at, from 0. */
  readonly target: number;
  /** Requested cores of a server. */
  readonly request: number;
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
export function autoscalersOf(name: string, manifests: readonly Manifest[]): Manifest[] {
  const all = manifests.filter((manifest) => isAutoscaler(manifest) && targetOf(manifest) === name);
  return all.filter(
    ({ owner }) => !all.some((other) => other.kind === owner?.kind && other.name === owner.name),
  );
}

/** A target above this multiple of the request is out of reach. */
const TARGET_MAX = 100;

/** Reads an autoscaler of Kubernetes, in any version of its API, or of KEDA. */
export function scalingOf(
  autoscaler: Manifest,
  containers: Containers,
  /** CPU limit of the main container [cores]. */
  limit: number | undefined,
): AutoscalerRead & { readonly leftOut: readonly LeftOut[] } {
  const fields = new Fields({ ...annotatedFields(autoscaler), ...autoscaler.spec }).skip("scaleTargetRef");
  const settings = autoscaler.kind === "ScaledObject" ? settingsOfKeda(fields) : settingsOf(fields);
  return {
    ...scalingFor(settings, containers, limit),
    leftOut: fields.leftOut(`${autoscaler.kind} ${autoscaler.name}`),
  };
}

interface Settings extends Pick<Scaling, "min" | "up" | "down"> {
  readonly max: number | undefined;
  readonly metrics: readonly Metric[];
}

function scalingFor(
  { min, max, metrics, up, down }: Settings,
  containers: Containers,
  limit: number | undefined,
): AutoscalerRead {
  const others = metrics.filter(({ name }) => name !== "cpu").map(({ name }) => name);
  const cpu = metrics.flatMap((metric) => mainUseAt(metric, containers) ?? []);
  // The metric that asks for the most servers decides, and that is the one with the lowest use.
  const [first] = cpu.sort((a, b) => a.used - b.used);
  if (max === undefined) return { scaling: undefined, unused: ["has no maxReplicas"] };
  if (first === undefined)
    return {
      scaling: undefined,
      unused: [
        others.length === metrics.length
          ? `follows ${others.join(" and ")}, which the model lacks`
          : "does nothing, because not all containers request CPU",
      ],
    };
  const { used, requested } = first;
  if (used >= (limit ?? TARGET_MAX * requested))
    return {
      scaling: undefined,
      unused: ["does nothing, because no server can use as much CPU as its target"],
    };
  return {
    scaling: { min, max: Math.max(min, max), target: used / requested, request: requested, up, down },
    unused: others.length === 0 ? [] : [`also follows ${others.join(" and ")}, which the model lacks`],
  };
}

/** The use of the main container at which a metric reaches its target [cores]; undefined if it never does, or is not about CPU. */
function mainUseAt(
  { name, container, share, cores }: Metric,
  containers: Containers,
): { used: number; requested: number } | undefined {
  const requested = containers.requestOf(container);
  const ofMain = containers.shareOfMain(container);
  if (name !== "cpu" || requested === undefined || requested === 0 || ofMain === undefined) return undefined;
  const used = cores ?? (share === undefined ? undefined : share * requested);
  return used ? { used: used * ofMain, requested } : undefined;
}

/** Version 1 keeps the fields of later versions in annotations, some with capital letters. Annotations pause KEDA. */
function annotatedFields({ annotations }: Manifest): Record<string, unknown> {
  const fields = Object.entries(annotations).flatMap(([name, text]) => {
    if (name.startsWith("autoscaling.keda.sh/")) return [[name, text]];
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
    ...{ min: spec.number("minReplicas") || 1, max: spec.number("maxReplicas") },
    metrics: metrics.length === 0 ? [USUAL] : metrics,
    ...behaviorsOf(spec.part("behavior")),
  };
}

/** KEDA hands CPU triggers to an autoscaler of Kubernetes. Its own periods apply to scaling from and to 0. */
function settingsOfKeda(spec: Fields): Settings {
  spec.skip("pollingInterval", "cooldownPeriod", "initialCooldownPeriod");
  const advanced = spec.part("advanced").skip("restoreToOriginalReplicaCount");
  // A cluster prints an empty map here.
  advanced.part("scalingModifiers");
  return {
    ...{ min: spec.number("minReplicaCount") || 1, max: spec.number("maxReplicaCount") ?? 100 },
    metrics: spec.parts("triggers").map(metricOfTrigger),
    ...behaviorsOf(advanced.part("horizontalPodAutoscalerConfig").skip("name").part("behavior")),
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
    ...{ name, container: own.text("container") },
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

const behaviorsOf = (behavior: Fields): Pick<Scaling, "up" | "down"> => ({
  up: behaviorOf(behavior.part("scaleUp")),
  down: behaviorOf(behavior.part("scaleDown")),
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
