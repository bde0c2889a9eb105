import seedrandom from "seedrandom";
import {
  answer,
  graphSeries,
  istioSeries,
  type MadeUpCalls,
  nativeSeries,
  series,
} from "./made-up-metrics.ts";

/** A service as it really is. */
export interface TrueService {
  readonly name: string;
  readonly servers: number;
  /** CPU limit of a server; undefined without a limit. */
  readonly cores: number | undefined;
  readonly workMs: number;
  /** Mean time of a request, with its calls [ms]. */
  readonly latencyMs: number;
  /** Calls for each request, by the name of the called service. */
  readonly calls: ReadonlyMap<string, number>;
}

export interface RandomCluster {
  readonly truth: readonly TrueService[];
  /** Its saved metrics and manifests, by the names of the files. */
  readonly files: Readonly<Record<string, string>>;
  /** The forms of its metrics and manifests, in words. */
  readonly forms: readonly string[];
}

const NAMES = ["web", "cart", "prices", "users", "mail"] as const;
const SPACE = "shop";
const LENGTH_S = 60;
const NETWORK_MS = 1;
const FORMS = ["Deployment", "StatefulSet", "DaemonSet", "Rollout", "pods", "canary"] as const;
const SCALERS = ["none", "none", "v1", "v2", "v2beta1", "KEDA", "memory"] as const;
const METRICS = ["service graph", "native histograms", "Istio", "Istio with unknown callers"] as const;

/** Five services that call each other, saved in random forms. */
export function randomCluster(seed: number): RandomCluster {
  const random = seedrandom(`cluster ${seed}`);
  const between = (from: number, to: number) => from * (to / from) ** random();
  const isSo = (share: number) => random() < share;
  const oneOf = <T>(values: readonly T[]): T => values[Math.floor(values.length * random())] as T;

  // Each service is called by one before it, and perhaps by others.
  const calls = NAMES.map((_, i) => {
    const callers = NAMES.slice(0, i).map(() => isSo(0.3));
    if (i > 0) callers[Math.floor(i * random())] = true;
    return callers.map((isCaller) => (isCaller ? oneOf([0.5, 1, 2, 3]) : 0));
  });
  const rates: number[] = [];
  for (const [i, callers] of calls.entries())
    rates.push(
      i === 0 ? between(10, 50) : callers.reduce((all, times, from) => all + times * (rates[from] ?? 0), 0),
    );

  const own = NAMES.map((name, i) => {
    const workMs = between(1, 10);
    const waitMs = between(2, 30);
    const limit = oneOf([0.25, 0.5, 1, 2]);
    const busy = ((rates[i] ?? 0) * workMs) / 1000;
    return { name, workMs, waitMs, limit, servers: Math.ceil(busy / (limit * between(0.05, 0.25))) };
  });
  const latencies: number[] = [];
  for (let i = NAMES.length - 1; i >= 0; i--) {
    const { workMs = 0, waitMs = 0 } = own[i] ?? {};
    const called = calls.map((callers, to) => (callers[i] ?? 0) * ((latencies[to] ?? 0) + NETWORK_MS));
    latencies[i] = workMs + waitMs + called.reduce((all, ms) => all + ms, 0);
  }

  const measured: MadeUpCalls[] = [
    {
      from: "user",
      to: "web",
      count: (rates[0] ?? 0) * LENGTH_S,
      waitMs: 0,
      tookMs: latencies[0] ?? 0,
      type: "virtual_node",
    },
    ...calls.flatMap((callers, to) =>
      callers.flatMap((times, from): MadeUpCalls[] => {
        const [took = 0, rate = 0] = [latencies[to], rates[from]];
        if (times === 0) return [];
        const names = { from: NAMES[from] as string, to: NAMES[to] as string };
        return [{ ...names, count: times * rate * LENGTH_S, waitMs: took + NETWORK_MS, tookMs: took }];
      }),
    ),
  ];
  const metrics = oneOf(METRICS);
  const saved = {
    "service graph": () => graphSeries(measured),
    "native histograms": () => nativeSeries(measured),
    Istio: () => istioSeries(measured),
    "Istio with unknown callers": () => istioSeries(measured, "unknown"),
  }[metrics]();

  const parts = own.map(({ name, servers, workMs, limit }, i) => {
    const form = servers < 2 ? "Deployment" : oneOf(FORMS);
    const hasLimit = isSo(0.8);
    const scaler = form === "pods" || form === "DaemonSet" ? "none" : oneOf(SCALERS);
    const hasSidecar = isSo(0.4);
    const cores = ((rates[i] ?? 0) * workMs) / 1000 / servers;
    return {
      name,
      form,
      scaler,
      hasLimit,
      hasSidecar,
      servers,
      truth: {
        name,
        servers,
        workMs,
        cores: hasLimit ? limit : undefined,
        latencyMs: latencies[i] ?? 0,
        calls: new Map(
          calls.flatMap((callers, to) => (callers[i] ? [[NAMES[to] as string, callers[i]] as const] : [])),
        ),
      },
      pods: podNames(name, form, servers).flatMap((pod) =>
        [
          { container: name, cores },
          ...(hasSidecar ? [{ container: "istio-proxy", cores: cores / 4 }] : []),
        ].map(({ container, cores }) =>
          series(
            "container_cpu_usage_seconds_total",
            { namespace: SPACE, pod, container },
            cores * LENGTH_S,
            1,
          ),
        ),
      ),
      manifest: manifestOf({ name, form, scaler, hasSidecar, servers, limit: hasLimit ? limit : undefined }),
    };
  });
  const hasCopy = isSo(0.3);
  const copy = manifestOf({
    name: "web",
    form: "Deployment",
    scaler: "none",
    hasSidecar: false,
    servers: 9,
    limit: 4,
  });
  return {
    truth: parts.map(({ truth }) => truth),
    files: {
      "calls.json": answer(saved),
      "cpu.json": answer(parts.flatMap(({ pods }) => pods)),
      "k8s.yaml": [
        ...parts.map(({ manifest }) => manifest),
        ...(hasCopy ? [copy.replaceAll(SPACE, "staging")] : []),
      ].join("---\n"),
    },
    forms: [
      metrics,
      ...(hasCopy ? ["another web in staging"] : []),
      ...parts.map(({ name, form, scaler, hasLimit, hasSidecar }) =>
        [name, form, scaler, hasLimit ? "limit" : "no limit", hasSidecar ? "sidecar" : ""].join(" ").trim(),
      ),
    ],
  };
}

interface Settings {
  readonly name: string;
  readonly form: (typeof FORMS)[number];
  readonly scaler: (typeof SCALERS)[number];
  readonly hasSidecar: boolean;
  readonly servers: number;
  readonly limit: number | undefined;
}

/** Names of pods as Kubernetes makes them. */
function podNames(name: string, form: Settings["form"], servers: number): string[] {
  const letters = "bcdfghjklm";
  return Array.from({ length: servers }, (_, i) => {
    const end = `x${[...String(i).padStart(4, "0")].map((digit) => letters[Number(digit)]).join("")}`;
    if (form === "StatefulSet") return `${name}-${i}`;
    if (form === "DaemonSet") return `${name}-${end}`;
    return `${name}${form === "canary" && i === 0 ? "-canary" : ""}-7c9d8b6f4-${end}`;
  });
}

function manifestOf({ name, form, scaler, hasSidecar, servers, limit }: Settings): string {
  const meta = (more = "", own = name) => `{name: ${own}, namespace: ${SPACE}${more}}`;
  const request = `{cpu: ${limit === undefined ? "100m" : `${500 * limit}m`}, memory: 1Gi}`;
  const limits = limit === undefined ? "" : `, limits: {<<: *asked, cpu: ${1000 * limit}m}`;
  const sidecar = hasSidecar
    ? ", {name: istio-proxy, resources: {requests: {cpu: 100m}, limits: {cpu: 2}}}"
    : "";
  const spec = `{containers: [{name: ${name}, resources: {requests: &asked ${request}${limits}}}${sidecar}]}`;
  const labels = `labels: {app: ${name}}`;
  const template = `template: {metadata: {${labels}}, spec: ${spec}}`;
  const started = (kind: string, replicas: number | string, own = name) =>
    `kind: ${kind}\nmetadata: ${meta("", own)}\nspec: {replicas: ${replicas}, ${template}}\n---\n`;
  const isScaled = scaler !== "none" && scaler !== "memory";
  // The manifest of an autoscaled service has an older number of servers.
  const replicas = isScaled ? 1 : servers;
  const pods = podNames(name, form, servers).map(
    (pod) =>
      `kind: Pod\nmetadata: ${meta(`, ${labels}`, pod)}\nspec: ${spec}\nstatus: {phase: Running}\n---\n`,
  );
  const servers_ = {
    Deployment: () => started("Deployment", replicas),
    StatefulSet: () => started("StatefulSet", replicas),
    DaemonSet: () => `kind: DaemonSet\nmetadata: ${meta()}\nspec: {${template}}\n---\n`,
    Rollout: () =>
      `${started("Deployment", 0, `${name}-template`)}kind: Rollout\nmetadata: ${meta()}\nspec: {replicas: ${replicas}, workloadRef: {kind: Deployment, name: ${name}-template}}\n---\n`,
    pods: () => pods.join(""),
    canary: () =>
      started("Deployment", isScaled ? 1 : servers - 1) + started("Deployment", 1, `${name}-canary`),
  }[form]();
  const service = `kind: Service\nmetadata: ${meta()}\nspec: {selector: {app: ${name}}}\n`;
  return `${servers_}${scalerOf(name, scaler, servers)}${service}`;
}

function scalerOf(name: string, scaler: Settings["scaler"], servers: number): string {
  if (scaler === "none") return "";
  const metrics = {
    v1: ", targetCPUUtilizationPercentage: 70",
    v2: ", metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]",
    v2beta1: ", metrics: [{type: Resource, resource: {name: cpu, targetAverageUtilization: 70}}]",
    memory: ", metrics: [{type: Resource, resource: {name: memory, target: {averageUtilization: 70}}}]",
    KEDA: ', triggers: [{type: cpu, metricType: Utilization, metadata: {value: "70"}}]',
  }[scaler];
  const [kind, limits] =
    scaler === "KEDA"
      ? ["ScaledObject", `minReplicaCount: 1, maxReplicaCount: ${4 * servers}`]
      : ["HorizontalPodAutoscaler", `minReplicas: 1, maxReplicas: ${4 * servers}`];
  return `kind: ${kind}\nmetadata: {name: ${name}, namespace: ${SPACE}}\nspec: {scaleTargetRef: {name: ${name}}, ${limits}${metrics}}\n---\n`;
}
