import { describe, expect, test } from "vitest";
import { verdictsOf } from "../system/laws/verdicts-of.ts";
import { importFiles, serviceIn } from "./import-files.ts";
import { answer, graphSeries, type MadeUpCalls, processorSeries, series } from "./made-up-metrics.ts";

/** A front end that calls `api` twice for each request. */
const CALLS: readonly MadeUpCalls[] = [
  { from: "user", to: "web", count: 1200, waitMs: 0, tookMs: 30, type: "virtual_node" },
  { from: "web", to: "api", count: 2400, waitMs: 12, tookMs: 10 },
];

/** Processor use of some pods of `api`, with 0.16 cores each, and one of `web`. */
const podsOfApi = (pods: readonly string[], containers: Readonly<Record<string, number>> = { api: 0.16 }) => [
  ...processorSeries({ web: 0.08 }),
  ...pods.flatMap((pod) =>
    Object.entries(containers).map(([container, cores]) =>
      series("container_cpu_usage_seconds_total", { namespace: "default", pod, container }, 60 * cores, 1),
    ),
  ),
];
const TWO = ["api-7c9d8b6f4-b7d4k", "api-7c9d8b6f4-zx9wl"];

const LIMITED = "resources: {requests: {cpu: 250m}, limits: {cpu: 500m}}";
const pod = (app: string, containers: string) =>
  `{metadata: {labels: {app: ${app}}}, spec: {containers: [${containers}]}}`;
const serviceOf = (app: string) => `
---
apiVersion: v1
kind: Service
metadata: {name: ${app}}
spec: {selector: {app: ${app}}}
---
`;
const started = (
  kind: string,
  name: string,
  { spec = "replicas: 2", containers = `{name: api, ${LIMITED}}` } = {},
) => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec: {${spec}, template: ${pod("api", containers)}}`;
const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {replicas: 1, template: ${pod("web", `{name: server, ${LIMITED}}`)}}${serviceOf("web")}`;
const autoscaler = (version: string, rest: string, { kind = "Deployment", about = "" } = {}) => `
apiVersion: autoscaling/${version}
kind: HorizontalPodAutoscaler
metadata: {name: api${about}}
spec: {minReplicas: 1, maxReplicas: 20, scaleTargetRef: {kind: ${kind}, name: api}${rest}}
---
`;
const CPU_70 = ", metrics: [{type: Resource, resource: {name: cpu, target: {averageUtilization: 70}}}]";

/** Imports the system with some manifests of `api`. */
async function withApi(api: string, pods: readonly object[] = podsOfApi(TWO)) {
  const found = await importFiles({
    "calls.json": answer(graphSeries(CALLS)),
    "cpu.json": answer(pods),
    "k8s.yaml": `${WEB}${serviceOf("api")}${api}`,
  });
  return { ...found, api: serviceIn(found.text, "api") };
}

describe("servers", () => {
  test("an autoscaled service begins with the pods that were measured", async () => {
    const pods = ["b7d4k", "zx9wl", "c5f6g", "h7j8k"].map((end) => `api-7c9d8b6f4-${end}`);
    const scaled = started("Deployment", "api", { spec: "replicas: 1" }) + serviceOf("api");
    const { api } = await withApi(scaled + autoscaler("v2", CPU_70), podsOfApi(pods));
    expect(api).toContain("    servers: 4\n    scaling: {min: 1, max: 20, target: 70%, request: 0.25}\n");
  });

  test("a number of replicas that differs from the measured pods is named", async () => {
    const { api, stderr } = await withApi(started("Deployment", "api", { spec: "replicas: 6" }));
    expect(api).toContain("servers: 6\n");
    expect(stderr).toContain("replicas: 6 for api, which the model uses, but 2 pods were measured");
  });

  test.for([
    ["a StatefulSet", started("StatefulSet", "api"), ["api-0", "api-1"]],
    ["a DaemonSet", started("DaemonSet", "api", { spec: "selector: {}" }), ["api-b7d4k", "api-zx9wl"]],
    [
      "a Rollout with the template of a Deployment",
      `${started("Deployment", "api-template", { spec: "replicas: 0" })}
---
kind: Rollout
metadata: {name: api}
spec: {replicas: 2, workloadRef: {kind: Deployment, name: api-template}}`,
      TWO,
    ],
    [
      "a list of pods",
      `kind: List\nitems:\n${TWO.map(
        (name) =>
          `- {kind: Pod, metadata: {name: ${name}, labels: {app: api, pod-template-hash: 7c9d8b6f4}}, spec: {containers: [{name: api, ${LIMITED}}]}}`,
      ).join("\n")}`,
      TWO,
    ],
  ] as const)("%s has its servers and its limit", async ([, manifest, pods]) => {
    const { code, api, stdout } = await withApi(manifest, podsOfApi(pods));
    expect(code).toBe(0);
    expect(api).toMatch(/^ {4}servers: 2\n {4}cores: 0\.5\n/);
    expect(stdout).toContain("api saturates first, at 3.1 times the measured load");
  });

  test("a canary beside an autoscaled service adds its servers", async () => {
    const both = [started("Deployment", "api"), started("Deployment", "api-canary", { spec: "replicas: 1" })];
    const { api, stdout } = await withApi(`${both.join("\n---\n")}\n---\n${autoscaler("v2", CPU_70)}`);
    expect(api).toContain("servers: 3\n    scaling: {min: 2, max: 21,");
    expect(stdout).toContain("web saturates first, at 6.3 times");
  });
});

describe("the CPU of a pod with several containers", () => {
  const PROXY = "{name: istio-proxy, resources: {requests: {cpu: 100m}, limits: {cpu: 2}}}";
  const app = (cpu: string) => `{name: api, resources: {${cpu}}}`;
  const scaled = (containers: string, init = "") =>
    `${started("Deployment", "api", { containers }).replace("spec: {containers", `spec: {${init}containers`)}\n---\n${autoscaler("v2", CPU_70)}`;

  test("the autoscaler's target is 70 % of all requests, also where these exceed the limit of the main container", async () => {
    const { code, api } = await withApi(
      scaled(`${app("requests: {cpu: 500m}, limits: {cpu: 500m}")}, ${PROXY}`),
    );
    expect(code).toBe(0);
    // 70 % of 0.6 cores are 84 % of 0.5.
    expect(api).toContain("target: 84%, request: 0.5}\n    cores: 0.5\n");
  });

  test("the measured use of a sidecar counts for the autoscaler, but not as work", async () => {
    const { api } = await withApi(
      scaled(`${app("requests: {cpu: 500m}, limits: {cpu: 1}")}, ${PROXY}`),
      podsOfApi(TWO, { api: 0.16, "istio-proxy": 0.04 }),
    );
    // The main container has four fifths of the use: 0.8 × 70 %.
    expect(api).toContain("target: 56%, request: 0.6}");
    expect(api).toContain("logic: {exponential: 8ms}");
  });

  test("a container without a request has its own limit as its request, and a native sidecar counts", async () => {
    const second = "{name: cache, resources: {limits: {cpu: 200m}}}";
    const { api } = await withApi(scaled(`${app("requests: {cpu: 800m}, limits: {cpu: 2}")}, ${second}`));
    expect(api).toContain("request: 1}");
    const init = `initContainers: [{name: istio-proxy, restartPolicy: Always, resources: {requests: {cpu: 250m}}}, {name: migrate, resources: {requests: {cpu: 4}}}], `;
    const native = await withApi(scaled(app("requests: {cpu: 250m}, limits: {cpu: 1}"), init));
    expect(native.api).toContain("target: 70%, request: 0.5}");
  });

  test("a LimitRange sets what containers omit", async () => {
    const range =
      "kind: LimitRange\nmetadata: {name: usual}\nspec: {limits: [{type: Container, default: {cpu: 500m}}]}";
    const { api } = await withApi(
      `${started("Deployment", "api", { containers: "{name: api}" })}\n---\n${range}`,
    );
    expect(api).toContain("cores: 0.5\n");
  });
});

describe("an autoscaler", () => {
  const api = `${started("Deployment", "api")}\n---\n`;

  test.for([
    ["version 1", autoscaler("v1", ", targetCPUUtilizationPercentage: 60"), "target: 60%"],
    [
      "version 2beta1 with a number of cores",
      autoscaler("v2beta1", ", metrics: [{type: Resource, resource: {name: cpu, targetAverageValue: 100m}}]"),
      "target: 100%, request: 0.1}",
    ],
    [
      "KEDA",
      `kind: ScaledObject
metadata: {name: api}
spec: {scaleTargetRef: {name: api}, maxReplicaCount: 20, triggers: [{type: cpu, metricType: Utilization, metadata: {value: "55"}}]}`,
      "target: 55%",
    ],
    [
      "several metrics, of which the one with the most servers decides",
      autoscaler(
        "v2",
        ", metrics: [{resource: {name: cpu, target: {averageUtilization: 80}}}, {containerResource: {name: cpu, container: api, target: {averageUtilization: 50}}}]",
      ),
      "target: 50%",
    ],
    [
      "a slower step",
      autoscaler(
        "v2",
        `${CPU_70}, behavior: {scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}, scaleDown: {stabilizationWindowSeconds: 60}}`,
      ),
      "calm: 60s, up: {policies: [{servers: 1, per: 60s}]}}",
    ],
  ] as const)("is read as the cluster reads it: %s", async ([, scaler, written]) => {
    expect((await withApi(api + scaler)).api).toContain(written);
  });

  test("that follows memory is named, and the service keeps its servers", async () => {
    const saved = `'[{"type":"Resource","resource":{"name":"memory","targetAverageUtilization":70}}]'`;
    const annotated = autoscaler("v1", "", {
      about: `, annotations: {autoscaling.alpha.kubernetes.io/metrics: ${saved}}`,
    });
    const { api: lines, stderr } = await withApi(api + annotated);
    expect(lines).not.toContain("scaling");
    expect(stderr).toContain("the autoscaler of api scales on memory, which is not simulated");
  });
});

describe("a CPU limit", () => {
  test("is read through YAML's merge keys", async () => {
    const merged = `
kind: Deployment
metadata: {name: api}
spec:
  replicas: 2
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
        - name: api
          resources:
            requests: &small {cpu: 500m, memory: 256Mi}
            limits: {<<: *small, memory: 512Mi}`;
    expect((await withApi(merged)).api).toContain("cores: 0.5\n");
  });

  const UNLIMITED = started("Deployment", "api", { containers: "{name: api}" });

  test("that is unknown is named with its reason", async () => {
    const { stderr, api } = await withApi(UNLIMITED);
    expect(stderr).toContain("no CPU limit is known for api (none in k8s.yaml)");
    expect(api).toContain("measuredCores: 0.16");
    const unclear = started("Deployment", "api", {
      containers: '{name: api, resources: {limits: {cpu: "$CPU"}}}',
    });
    expect((await withApi(unclear)).stderr).toContain('api ("$CPU" in k8s.yaml is not a CPU quantity)');
  });

  test("that is missing gives the cores of the smallest node", async () => {
    const node = (name: string, cpu: string) =>
      `\n---\nkind: Node\nmetadata: {name: ${name}}\nstatus: {allocatable: {cpu: ${cpu}}}`;
    const { stderr, api } = await withApi(UNLIMITED + node("a", "7910m") + node("b", "3920m"));
    expect(api).toContain("cores: 4\n");
    expect(stderr).toContain("Each server there gets the 4 cores of a node");
  });
});

test("pods that are not ready leave their Service, even if all do", async () => {
  const probe = `{name: api, ${LIMITED}, readinessProbe: {periodSeconds: 5}}`;
  const { api } = await withApi(started("Deployment", "api", { containers: probe }));
  expect(api).toContain("health: {every: 5s, whenMore: askNone, nodeMonitorGracePeriod: 50s}");
});

test("pods without a readiness probe get no checks", async () => {
  const { api } = await withApi(started("Deployment", "api"));
  expect(api).toContain("health: {answeredBy: nobody, whenMore: askNone, nodeMonitorGracePeriod: 50s}");
});

test.each([
  ["", "fail"],
  [", readinessProbe: {periodSeconds: 2}", "pass"],
  [", readinessProbe: {periodSeconds: 2, tcpSocket: {port: 80}}", "fail"],
])("an imported service with the probe %j and a pod that hangs: %s", async (probe, verdict) => {
  const { text } = await withApi(
    started("Deployment", "api", { containers: `{name: api, ${LIMITED}${probe}}` }),
  );
  const verdicts = await verdictsOf(
    text,
    "run.to=75s",
    "services.web.calls.api.timeout=1s",
    "faults=[{kind: grayService, service: api, servers: 1, frozen: true, at: 1s}]",
    "budgets=[{id: up, figure: availability, min: 80%, when: {from: 60s}}]",
  );
  expect(verdicts).toEqual({ up: verdict });
});

describe("the way of measuring", () => {
  const imported = (calls: readonly object[], cpu: string) =>
    importFiles({ "calls.json": answer(calls), "cpu.json": cpu });
  const cpuWith = (labels: Record<string, string>) => processorSeries({ web: 0.08, api: 0.32 }, labels);
  const callsOf = (job: string) => graphSeries(CALLS, { job, service: job, instance: "10.0.0.7:8889" });

  test("series that are scraped twice count once", async () => {
    const once = await imported(callsOf("old"), answer(cpuWith({})));
    const kubelets = [
      { id: "/a", service: "old" },
      { id: "/a", service: "new" },
      { metrics_path: "/metrics/resource" },
    ];
    const twice = await imported(["old", "new"].flatMap(callsOf), answer(kubelets.flatMap(cpuWith)));
    expect(once.text).toContain("logic: {exponential: 8ms}");
    expect(twice.text).toBe(once.text);
  });

  test("a partial answer is refused with its warning", async () => {
    const partial = { ...JSON.parse(answer(cpuWith({}))), warnings: ["store zone-b is away"] };
    const { code, stderr } = await imported(callsOf("old"), JSON.stringify(partial));
    expect([code, stderr]).toEqual([2, expect.stringContaining("store zone-b is away")]);
  });
});
