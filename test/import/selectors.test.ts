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

const LABELS = "{app: shop, role: web, name: web}";
const template = (resources = "{}", labels = LABELS) =>
  `template: {metadata: {labels: ${labels}}, spec: {containers: [{name: main, resources: ${resources}}]}}`;
const job = (spec: string, metadata = "name: migrate") =>
  `{kind: Job, metadata: {namespace: shop, ${metadata}}, spec: {${spec}}}`;
const cronJob = (spec: string, ofJob = template(), name = "cleanup") =>
  `{kind: CronJob, metadata: {name: ${name}, namespace: shop}, spec: {jobTemplate: {spec: {${ofJob}}}, ${spec}}}`;
const pod = (phase: string, resources = "{}", metadata = `name: test, labels: ${LABELS}`) =>
  `{kind: Pod, metadata: {namespace: shop, ${metadata}}, spec: {containers: [{name: main, resources: ${resources}}]}, status: {phase: ${phase}}}`;
const SAVED = "creationTimestamp: '2026-09-12T10:00:00Z'";
const webBeside = (...manifests: string[]) => scalings(deployment("web"), autoscaler("web"), ...manifests);

test.each([
  ["a pod that succeeded", pod("Succeeded")],
  ["a pod that failed", pod("Failed")],
  ["a job", job(template())],
  ["a CronJob", cronJob("")],
  ["a CronJob with the name of the Deployment", cronJob("", template(), "web")],
])("A finished pod without a request stops the autoscaler, and is no service: %s", (_, manifest) => {
  expect(webBeside(manifest)).toStrictEqual({ web: undefined });
});

test.each([
  ["other labels", cronJob("", template("{}", "{app: shop, role: cleanup}"))],
  ["another namespace", cronJob("").replace("namespace: shop", "namespace: other")],
  ["no history", cronJob("successfulJobsHistoryLimit: 0")],
  ["a suspended CronJob", cronJob("suspend: true")],
  ["a time to live", job(`ttlSecondsAfterFinished: 60, ${template()}`)],
  ["a hook", job(template(), "name: migrate, annotations: {helm.sh/hook-delete-policy: hook-succeeded}")],
  [
    "a saved job without pods among the saved pods",
    `${job(template(), `name: migrate, ${SAVED}`)}\n---\n${pod("Succeeded", "{}", `name: other, ${SAVED}`)}`,
  ],
  ["a failed pod with a request", pod("Failed", HALF_A_CORE)],
])("A job changes nothing if it leaves no pod that the autoscaler counts: %s", (_, manifest) => {
  expect(webBeside(manifest).web).toEqual(AS_WRITTEN);
});

test("Pods that succeeded count as idle before an autoscaler adds pods", () => {
  const keeping = (jobs: number) => cronJob(`successfulJobsHistoryLimit: ${jobs}`, template(HALF_A_CORE));
  // Two pods must use 1.5 cores to bring the mean of five to 0.3, and cannot use the 3 cores for ten.
  expect(webBeside(keeping(3)).web).toEqual({ max: 10, cores: 0.75 });
  expect(webBeside(keeping(8)).web).toBeUndefined();
});

test("A pod counts once beside its job and its CronJob", () => {
  const owned = (kind: string, name: string) => `ownerReferences: [{kind: ${kind}, name: ${name}}]`;
  const { web } = webBeside(
    cronJob("", template(HALF_A_CORE)),
    job(template(HALF_A_CORE), `name: cleanup-29983010, ${owned("CronJob", "cleanup")}`),
    pod("Succeeded", HALF_A_CORE, `name: x7k2p, labels: ${LABELS}, ${owned("Job", "cleanup-29983010")}`),
  );
  expect(web).toEqual({ max: 10, cores: 0.45 });
});

const withStatus = (manifest: string, status: string) => manifest.replace(/\}$/, `, status: {${status}}}`);
const inactive = (reason: string, message = "") =>
  `conditions: [{type: ScalingActive, status: "False", reason: ${reason}, message: "${message}"}]`;

test.each([
  [inactive("FailedGetResourceMetric"), undefined],
  [inactive("AmbiguousSelector"), undefined],
  ['conditions: [{type: AbleToScale, status: "False", reason: FailedGetScale}]', undefined],
  [inactive("ScalingDisabled"), AS_WRITTEN],
  [
    'conditions: [{type: ScalingActive, status: "True"}, {type: ScalingLimited, status: "False"}]',
    AS_WRITTEN,
  ],
])("The status of an autoscaler says whether it works: %s", (status, expected) => {
  expect(scalings(deployment("web"), withStatus(autoscaler("web"), status)).web).toEqual(expected);
});

test("An autoscaler still scales on CPU while only another metric fails", () => {
  const both = autoscaler("web").replace("metrics: [", "metrics: [{external: {metric: {name: lag}}}, ");
  const reading = "currentMetrics: [{}, {resource: {name: cpu, current: {averageUtilization: 20}}}]";
  const scalingWith = (status: string) => scalings(deployment("web"), withStatus(both, status)).web;
  expect(scalingWith(`${reading}, ${inactive("FailedGetExternalMetric")}`)).toEqual(AS_WRITTEN);
  expect(scalingWith(inactive("FailedGetExternalMetric"))).toBeUndefined();
  expect(scalingWith(`${reading}, ${inactive("FailedGetResourceMetric", "no cpu")}`)).toBeUndefined();
});

test("The status is also read from an annotation of version 1, and from the autoscaler that KEDA made", () => {
  const annotation = `annotations: {autoscaling.alpha.kubernetes.io/conditions: '[{"type":"ScalingActive","status":"False"}]'}`;
  const old = autoscaler("web").replace("metadata: {", `metadata: {${annotation}, `);
  expect(scalings(deployment("web"), old).web).toBeUndefined();

  const keda = `{kind: ScaledObject, metadata: {name: web, namespace: shop},
    spec: {scaleTargetRef: {name: web}, maxReplicaCount: 10, triggers: [{type: cpu, metadata: {value: 60}}]}}`;
  const made = autoscaler("web").replace(
    "metadata: {",
    "metadata: {ownerReferences: [{kind: ScaledObject, name: web}], ",
  );
  expect(scalings(deployment("web"), keda, made).web).toEqual(AS_WRITTEN);
  const stopped = withStatus(made, inactive("FailedGetResourceMetric"));
  expect(scalings(deployment("web"), keda, stopped).web).toBeUndefined();
});
