import { expect, test } from "vitest";
import { parse } from "yaml";
import { manifestsIn } from "../../src/import/manifests.ts";
import { systemOf } from "../../src/import/system.ts";
import { importFiles } from "./import-files.ts";
import { deployment } from "./made-up-manifests.ts";

const BEHAVIOR = `{scaleUp: {selectPolicy: Min, stabilizationWindowSeconds: 30, policies: [{type: Pods, value: 10, periodSeconds: 180}]},
    scaleDown: {selectPolicy: Disabled, stabilizationWindowSeconds: 60, policies: [{type: Percent, value: 10, periodSeconds: 60}]}}`;

/** Manifests of which import reads every field, or knows it to be irrelevant. */
const SPECS = parse(`
Service: {selector: {app: api}}
Deployment:
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
        - name: api
          resources: {requests: {cpu: 250m}, limits: {cpu: 1}}
          readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 60, periodSeconds: 5}
          startupProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 20, failureThreshold: 30}
HorizontalPodAutoscaler:
  scaleTargetRef: {name: api}
  maxReplicas: 20
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]
  behavior: ${BEHAVIOR}
ScaledObject:
  scaleTargetRef: {name: api}
  maxReplicaCount: 20
  pollingInterval: 30
  triggers: [{type: cpu, metricType: Utilization, metadata: {value: "70"}}]
  advanced: {horizontalPodAutoscalerConfig: {behavior: ${BEHAVIOR}}}
VirtualService:
  hosts: [api]
  http: [{name: all, route: [{destination: {host: api}, weight: 100}], retries: {attempts: 0}}]
DestinationRule:
  host: api
  subsets: [{name: v1}]
  trafficPolicy: {tls: {mode: ISTIO_MUTUAL}, connectionPool: {tcp: {maxConnections: 0}, http: {http2MaxRequests: 0}}}
`);
const CONTAINER = "template.spec.containers.0";

/** The Deployment, its Service and a manifest of a kind, which has other values at some paths. */
function manifests(kind: string, changes: Readonly<Record<string, unknown>> = {}, annotations = {}): string {
  const specs = structuredClone(SPECS);
  for (const [path, value] of Object.entries(changes)) {
    const keys = path.split(".");
    const last = keys.pop() ?? "";
    keys.reduce((part, key) => part[key], specs[kind])[last] = value;
  }
  const items = [...new Set(["Service", "Deployment", kind])].map((one) => ({
    kind: one,
    metadata: { name: "api", annotations },
    spec: specs[one],
  }));
  return JSON.stringify({ items });
}
const system = (text: string) => systemOf(undefined, [], manifestsIn(text, "k8s.yaml"));

test.for(
  Object.entries({
    Deployment: [
      "strategy.",
      "strategy.rollingUpdate.",
      `${CONTAINER}.readinessProbe.`,
      `${CONTAINER}.startupProbe.`,
    ],
    HorizontalPodAutoscaler: [
      "",
      "metrics.0.",
      "metrics.0.resource.",
      "metrics.0.resource.target.",
      "behavior.",
      "behavior.scaleUp.",
      "behavior.scaleDown.policies.0.",
    ],
    ScaledObject: [
      "",
      "triggers.0.",
      "triggers.0.metadata.",
      "advanced.",
      "advanced.horizontalPodAutoscalerConfig.behavior.scaleUp.",
    ],
    VirtualService: ["", "http.0.", "http.0.route.0.", "http.0.route.0.destination.", "http.0.retries."],
    DestinationRule: [
      "",
      "subsets.0.",
      "trafficPolicy.",
      "trafficPolicy.connectionPool.",
      "trafficPolicy.connectionPool.tcp.",
      "trafficPolicy.connectionPool.http.",
    ],
  }),
)("An unknown field is named at each place of a %s", ([kind, places]) => {
  expect(system(manifests(kind)).unused).toEqual([]);
  for (const path of places.map((place) => `${place}zebra`)) {
    const named = path.replace(`${CONTAINER}.`, "").replaceAll(".0", "");
    expect(system(manifests(kind, { [path]: 1 })).unused).toEqual([expect.stringContaining(named)]);
  }
});

test.for([
  ["Deployment", "strategy.rollingUpdate.maxSurge", 0],
  ["Deployment", `${CONTAINER}.livenessProbe`, { exec: { command: ["secret-word"] } }],
  ["Deployment", `${CONTAINER}.readinessProbe.periodSeconds`, "often"],
  ["HorizontalPodAutoscaler", "behavior.scaleUp.selectPolicy", "Median"],
  ["VirtualService", "http.0.match", [{ uri: { prefix: "/" }, headers: { user: { exact: "secret-word" } } }]],
  ["VirtualService", "http.0.retries.perTryTimeout", "2s"],
] as const)(
  "A value that the model does not follow is named by its field only: %s, %s",
  async ([kind, path, value]) => {
    const { stdout, text } = await importFiles({ "k8s.yaml": manifests(kind, { [path]: value }) });
    for (const output of [stdout, text]) {
      expect(output).toContain(path.split(".").at(-1));
      expect(output).not.toContain("secret-word");
    }
  },
);

test("Kubernetes, its first version and KEDA give the same policies", async () => {
  const annotated = JSON.stringify(parse(BEHAVIOR)).replaceAll('"scale', '"Scale');
  for (const file of [
    manifests("HorizontalPodAutoscaler"),
    manifests(
      "HorizontalPodAutoscaler",
      { behavior: undefined },
      { "autoscaling.alpha.kubernetes.io/behavior": annotated },
    ),
    manifests("ScaledObject"),
  ])
    expect(parse((await importFiles({ "k8s.yaml": file })).text).services.api.scaling).toEqual({
      min: 1,
      max: 20,
      target: "70%",
      request: 0.25,
      calm: "60s",
      up: { policies: [{ servers: 10, per: "180s" }], select: "min", wait: "30s" },
      down: { policies: [{ share: "10%", per: "60s" }], select: "disabled" },
    });
});

test.for([
  [{ "autoscaling.keda.sh/paused": "true" }, 1],
  [{ "autoscaling.keda.sh/paused-replicas": "4" }, 4],
] as const)("A paused ScaledObject does not scale, and is named: %j", ([annotations, servers]) => {
  const { services, unused } = system(manifests("ScaledObject", {}, annotations));
  expect(services[0]?.workload).toMatchObject({
    servers,
    scaling: undefined,
    unused: [expect.stringContaining("paused")],
  });
  expect(unused).toEqual([]);
});

test("A ScaledObject whose pause is switched off scales", () => {
  const { services, unused } = system(
    manifests("ScaledObject", {}, { "autoscaling.keda.sh/paused": "false" }),
  );
  expect([services[0]?.workload?.scaling?.max, unused]).toEqual([20, []]);
});

/** The manifests of a kind, with a second object of that kind named "other". */
function withSecond(
  kind: string,
  first: Record<string, unknown>,
  second: Record<string, unknown>,
  dates: string[] = [],
) {
  const { items } = JSON.parse(manifests(kind, first));
  const other = JSON.parse(manifests(kind, second)).items.at(-1);
  other.metadata.name = "other";
  for (const [i, one] of [items.at(-1), other].entries()) one.metadata.creationTimestamp = dates[i];
  return system(JSON.stringify({ items: [...items, other] }));
}

test("Two autoscalers of the same pods stop each other", () => {
  const { services } = withSecond("HorizontalPodAutoscaler", {}, {});
  expect(services[0]?.workload).toMatchObject({
    scaling: undefined,
    unused: [expect.stringContaining("other")],
  });
});

test.for([
  ["DestinationRule", "trafficPolicy.connectionPool.tcp.maxConnections", [3, 7], "pool"],
  ["VirtualService", "http.0.timeout", ["3ms", "7ms"], "timeoutMs"],
] as const)(
  "Of two %ss for one host, the older counts, or else the first; the other is named",
  ([kind, path, values, key]) => {
    const read = (dates?: string[]) => {
      const { services, unused } = withSecond(kind, { [path]: values[0] }, { [path]: values[1] }, dates);
      return [services[0]?.limits?.[key], unused.find((text) => text.startsWith(kind))?.split(":")[0]];
    };
    expect(read()).toEqual([3, `${kind} other`]);
    expect(read(["2026-02-01T00:00:00Z", "2026-01-01T00:00:00Z"])).toEqual([7, `${kind} api`]);
  },
);

test("A DestinationRule that only names subsets leaves the traffic policy to a later one", () => {
  const limit = { "trafficPolicy.connectionPool.tcp.maxConnections": 7 };
  expect(withSecond("DestinationRule", { trafficPolicy: undefined }, limit).services[0]?.limits?.pool).toBe(
    7,
  );
});

test.for([
  [{ name: "grpc", appProtocol: "grpc" }, 1000],
  [{ name: "http2-api" }, 1000],
  [{ name: "grpc", appProtocol: "http" }, 1],
  [{ name: "http" }, 1],
] as const)(
  "maxConnections limits calls only without HTTP/2: the port %j has the pool %i",
  ([port, pool]) => {
    const connectionPool = { tcp: { maxConnections: 1 }, http: { http2MaxRequests: 1000 } };
    const { items } = JSON.parse(
      manifests("DestinationRule", { "trafficPolicy.connectionPool": connectionPool }),
    );
    items[0].spec.ports = [port];
    const { services, unused } = system(JSON.stringify({ items }));
    expect([services[0]?.limits?.pool, unused.join().includes("maxConnections")]).toEqual([pool, pool > 1]);
  },
);

test.for([
  ["http", 1],
  ["http-metrics", undefined],
] as const)("Beside a gRPC port, the port %s leaves the pool %s, and the output says so", ([name, pool]) => {
  const connectionPool = { tcp: { maxConnections: 1 } };
  const { items } = JSON.parse(
    manifests("DestinationRule", { "trafficPolicy.connectionPool": connectionPool }),
  );
  items[0].spec.ports = [{ name: "grpc" }, { name }];
  const { services, unused } = system(JSON.stringify({ items }));
  expect([services[0]?.limits?.pool, unused.join().includes("maxConnections")]).toEqual([pool, true]);
});

test.for([
  ["", 2],
  ["gateways: [public],", 5],
] as const)("A version that only an overruled route names has no servers: %s %i", ([gateways, servers]) => {
  const route = (subset: string, more = "") => `
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata: {name: ${subset}}
spec: {${more} hosts: [api], http: [{route: [{destination: {host: api, subset: ${subset}}}]}]}
---`;
  const versions = [2, 3].map((count, i) =>
    deployment("api", { version: `-v${i + 1}`, replicas: `replicas: ${count}` }),
  );
  const { services } = system([...versions, route("v1"), route("v2", gateways)].join(""));
  expect(services[0]?.workload?.servers).toBe(servers);
});

test.for([
  ["1s", undefined, undefined],
  ["1s", "400ms", 2],
  ["1s", "250ms", 3],
  [undefined, "400ms", 3],
] as const)(
  "With timeout %s and perTryTimeout %s, %s of 3 retries can follow a timeout",
  ([timeout, perTryTimeout, retries]) => {
    const changes = {
      "http.0.timeout": timeout,
      "http.0.retries": { attempts: 3, retryOn: "5xx", perTryTimeout },
    };
    const { services, unused } = system(manifests("VirtualService", changes));
    expect([services[0]?.limits?.retries, unused.join().includes("of 3 retries")]).toEqual([
      retries,
      retries !== 3,
    ]);
  },
);

test.for([
  [undefined, undefined],
  [{ scaleDown: { stabilizationWindowSeconds: 60 } }, {}],
] as const)("The scenario has `up` only if the autoscaler has a behavior: %j", async ([behavior, up]) => {
  const { code, text } = await importFiles({
    "k8s.yaml": manifests("HorizontalPodAutoscaler", { behavior }),
  });
  expect([code, parse(text).services.api.scaling.up]).toEqual([0, up]);
});

test.for([
  [{}, "60s"],
  [{ [`${CONTAINER}.startupProbe.initialDelaySeconds`]: 90 }, "90s"],
  [{ [`${CONTAINER}.readinessProbe.successThreshold`]: 3 }, "70s"],
  [{ "template.spec.containers.1": { name: "proxy", readinessProbe: { initialDelaySeconds: 80 } } }, "80s"],
  [{ "template.spec.initContainers": [{ name: "proxy", startupProbe: { initialDelaySeconds: 5 } }] }, "65s"],
] as const)(
  "A pod starts no sooner than the probes of all its containers allow: %j",
  async ([changes, takes]) => {
    const { text } = await importFiles({ "k8s.yaml": manifests("Deployment", changes) });
    expect(parse(text).services.api.start).toEqual({ takes });
  },
);

test.for([
  ["api", "shop", 3],
  ["api.shop.svc.cluster.local", "staging", 3],
  ["api", "staging", undefined],
  ["api.staging.svc.cluster.local", "shop", undefined],
  ["api.shop.com", "shop", undefined],
] as const)(
  "A rule for the host %s in the namespace %s gives api in shop the pool %s",
  ([host, namespace, pool]) => {
    const { items } = JSON.parse(
      manifests("DestinationRule", { host, "trafficPolicy.connectionPool.tcp.maxConnections": 3 }),
    );
    for (const { kind, metadata } of items)
      metadata.namespace = kind === "DestinationRule" ? namespace : "shop";
    const { services, unused } = system(JSON.stringify({ items }));
    expect(services[0]?.limits?.pool).toBe(pool);
    if (pool === undefined) expect(unused).toEqual([expect.stringContaining(host)]);
  },
);

test("A route of a kind that import cannot read is named", () => {
  expect(system(manifests("HTTPRoute")).unused).toEqual([expect.stringContaining("HTTPRoute")]);
  expect(system(manifests("ConfigMap")).unused).toEqual([]);
});
