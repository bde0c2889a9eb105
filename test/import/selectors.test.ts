/** An autoscaler measures the pods that its target's selector matches. The expected values follow Kubernetes' replica calculator. */
import { expect, test } from "vitest";
import { manifestsIn } from "../../src/import/manifests.ts";
import { workloadsIn } from "../../src/import/workloads.ts";

const HALF_A_CORE = "{requests: {cpu: 500m}, limits: {cpu: 1}}";

/** A Deployment whose pods have the labels `app: shop` and a `role`. By default, its selector matches only these pods. */
function deployment(
  name: string,
  {
    role = name,
    selector = `{matchLabels: {app: shop, role: ${role}, name: ${name}}}`,
    replicas = 2,
    resources = HALF_A_CORE,
    ofPod = "{}",
    namespace = "shop",
  }: Partial<Record<"role" | "selector" | "resources" | "ofPod" | "namespace", string>> & {
    replicas?: number;
  } = {},
): string {
  return `{kind: Deployment, metadata: {name: ${name}, namespace: ${namespace}}, spec: {replicas: ${replicas}, selector: ${selector},
  template: {metadata: {labels: {app: shop, role: ${role}, name: ${name}}}, spec: {resources: ${ofPod}, containers: [{name: main, resources: ${resources}}]}}}}`;
}

const autoscaler = (name: string, target = "averageUtilization: 60") =>
  `{kind: HorizontalPodAutoscaler, metadata: {name: ${name}, namespace: shop},
  spec: {scaleTargetRef: {name: ${name}}, minReplicas: 2, maxReplicas: 10, metrics: [{resource: {name: cpu, target: {${target}}}}]}}`;

const SERVICE = "{kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {role: web}}}";
const WIDE_WEB = deployment("web", { selector: "{matchLabels: {app: shop}}" });

/** By service: the most servers, and the cores in use at which each is at the target. Undefined if it does not scale. */
function scalings(...manifests: string[]) {
  const workloads = workloadsIn(manifestsIn([SERVICE, ...manifests].join("\n---\n"), "k8s.yaml"));
  return Object.fromEntries(
    workloads.map(({ name, scaling }) => [
      name,
      scaling && { max: scaling.max, cores: Number((scaling.target * scaling.request).toFixed(3)) },
    ]),
  );
}

const AS_WRITTEN = { max: 10, cores: 0.3 };

test.each([
  ["{matchLabels: {app: shop}}", undefined],
  ["{matchLabels: {app: shop, role: web}}", AS_WRITTEN],
  ["{matchExpressions: [{key: role, operator: In, values: [web, worker]}]}", undefined],
  ["{matchExpressions: [{key: role, operator: In, values: [web]}]}", AS_WRITTEN],
  [
    "{matchLabels: {app: shop}, matchExpressions: [{key: role, operator: NotIn, values: [worker]}]}",
    AS_WRITTEN,
  ],
  ["{matchExpressions: [{key: role, operator: Exists}]}", undefined],
  ["{matchExpressions: [{key: track, operator: DoesNotExist}]}", undefined],
])("Two autoscalers both stop if one selector matches the pods of the other: %s", (selector, expected) => {
  expect(
    scalings(deployment("web", { selector }), autoscaler("web"), deployment("worker"), autoscaler("worker")),
  ).toEqual({ web: expected, worker: expected });
});

test("Two autoscalers stop each other over the pods of a third Deployment", () => {
  const withJobs = (name: string) =>
    deployment(name, {
      selector: `{matchExpressions: [{key: role, operator: In, values: [${name}, jobs]}]}`,
    });
  const two = [withJobs("web"), autoscaler("web"), withJobs("worker"), autoscaler("worker")];
  expect(scalings(...two, deployment("jobs")).web).toBeUndefined();
  expect(scalings(...two, deployment("jobs", { replicas: 0 })).web).toEqual(AS_WRITTEN);
  expect(scalings(...two, deployment("jobs", { namespace: "other" })).web).toEqual(AS_WRITTEN);
});

test.each([
  // Two saturated pods use 2 cores, and seven pods are at the target with 2.1.
  [5, 2],
  // Three use 3 cores, and eleven are at the target with 3.3.
  [8, 3],
  // The mean is always far from the target, and the total use alone decides the size.
  [1, 10],
  [40, 10],
])(
  "Beside %i idle pods that its selector matches, an autoscaler is sure to reach %i pods",
  (replicas, max) => {
    expect(scalings(WIDE_WEB, autoscaler("web"), deployment("worker", { replicas })).web).toEqual({
      max,
      cores: 0.3,
    });
  },
);

test("The pods of a canary are as busy as the others, and do not stop the autoscaler", () => {
  const canary = deployment("canary", { role: "web", replicas: 5 });
  expect(scalings(WIDE_WEB, autoscaler("web"), canary).web).toEqual({ max: 15, cores: 0.3 });
});

test("The target is a share of the mean request of all matched pods", () => {
  const beside = (cpu: string) =>
    scalings(WIDE_WEB, autoscaler("web"), deployment("worker", { resources: `{requests: {cpu: ${cpu}}}` }))
      .web;
  // With two pods of each kind, the mean request is 0.75 cores, and then 2.25.
  expect(beside("1")).toEqual({ max: 10, cores: 0.45 });
  expect(beside("4")).toBeUndefined();
});

test("A matched pod without a request stops an autoscaler whose target is a share, but not one whose target is in cores", () => {
  const worker = deployment("worker", { resources: "{}" });
  expect(scalings(WIDE_WEB, autoscaler("web"), worker).web).toBeUndefined();
  expect(scalings(WIDE_WEB, autoscaler("web", "averageValue: 300m"), worker).web).toEqual(AS_WRITTEN);
});

test("A target in cores needs no request", () => {
  const web = deployment("web", { resources: "{}" });
  expect(scalings(web, autoscaler("web", "averageValue: 400m")).web).toEqual({ max: 10, cores: 0.4 });
  expect(scalings(web, autoscaler("web")).web).toBeUndefined();
});

test("The request of a whole pod counts instead of those of its containers", () => {
  const requesting = (cpu: number) =>
    scalings(deployment("web", { ofPod: `{requests: {cpu: ${cpu}}}` }), autoscaler("web")).web;
  expect(requesting(1)).toEqual({ max: 10, cores: 0.6 });
  expect(requesting(2)).toBeUndefined();
});
