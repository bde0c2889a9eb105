import { expect, test } from "vitest";
import { githubRenewal } from "../../src/cli/check/github-workflow.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { importedShop, NODES, quota, SHOP_BUDGET } from "./small-cluster.ts";

const ONE_CORE = "requests: {cpu: 1}, limits: {cpu: 1}";

/** The budget of a run in which the pods need 0.8 cores for each multiple of the measured load. */
async function budgetAt(text: string, load: number, ...set: string[]) {
  const scenario = scenarioOf(text + SHOP_BUDGET, [`traffic.load=${load}`, ...set]);
  return (await run(scenario, { toMs: 30_000 })).goals?.[0];
}

test.each([
  ["pods without limits", { pods: 8, resources: "requests: {cpu: 250m}", rest: NODES }],
  ["overcommitted limits", { pods: 8, resources: "requests: {cpu: 250m}, limits: {cpu: 2}", rest: NODES }],
])("%s share the cores of the nodes", async (_, cluster) => {
  const { text, stdout } = await importedShop(cluster);
  expect(stdout).toContain(" 5 times");
  expect(await budgetAt(text, 4)).toMatchObject({ isKept: true });
  expect(await budgetAt(text, 7)).toMatchObject({ isKept: null });
  expect(await budgetAt(text, 7, "cluster.cores=8")).toMatchObject({ isKept: true });
  expect(await budgetAt(text, 7, "run.scale=1/2")).toMatchObject({
    unsettled: expect.stringContaining("cluster.cores"),
  });
});

test.each([
  ["cluster.cores", NODES, 4, "5"],
  ["cluster.quotas.default.limits", quota("limits.cpu: 3"), 3, "3.8"],
  ["cluster.quotas.default.requests", quota("cpu: 3000m"), 3, "3.8"],
  ["cluster.quotas.default.pods", quota('pods: "3"'), 3, "3.8"],
])("an autoscaler's pods count against %s, even while they are idle", async (key, rest, fitting, load) => {
  const { text, stdout } = await importedShop({ pods: 2, resources: ONE_CORE, hasAutoscaler: true, rest });
  expect(stdout).toContain(` ${load} times`);
  expect(await budgetAt(text, 2, `services.web.scaling.max=${fitting}`)).toMatchObject({ isKept: true });
  expect(await budgetAt(text, 2, "services.web.scaling.every=5s")).toMatchObject({
    isKept: null,
    unsettled: expect.stringContaining(key),
  });
});

test("other workloads keep what they reserve, and sidecars count", async () => {
  const agent = `{kind: DaemonSet, metadata: {name: agent}, spec: {template: {spec: {containers: [{name: a, resources: {limits: {cpu: 100m}}}]}}}}\n---\n`;
  const cordoned = `{kind: Node, metadata: {name: c}, spec: {unschedulable: true}, status: {allocatable: {cpu: 9}}}\n---\n`;
  const { text } = await importedShop({
    pods: 2,
    resources: ONE_CORE,
    sidecar: "requests: {cpu: 100m}, limits: {cpu: 2}",
    rest: agent + cordoned + NODES + quota("limits.cpu: 6"),
  });
  const { cluster, services } = scenarioOf(text, []);
  expect(cluster).toEqual({ cores: 3.8, quotas: { default: { limits: 5.7 } } });
  expect(services?.web?.pod).toEqual({ namespace: "default", request: 1.1, otherLimits: 2 });
  expect(await budgetAt(text, 1)).toMatchObject({ isKept: null });
  expect(await budgetAt(text, 1, "services.web.pod.otherLimits=1")).toMatchObject({ isKept: true });
  expect(await budgetAt(text, 1, "services.web.pod.namespace=other")).toMatchObject({ isKept: true });
});

test("a quota's pods may be a quantity, and an unreadable limit is named", async () => {
  const { text, stdout } = await importedShop({ resources: ONE_CORE, rest: quota("pods: 1k, cpu: many") });
  expect(scenarioOf(text, []).cluster).toEqual({ quotas: { default: { pods: 1000 } } });
  expect(stdout).toContain("cpu of the quota team");
});

test("a quota that import cannot apply is named", async () => {
  const scoped = quota("limits.cpu: 1").replace("hard:", "scopes: [Terminating], hard:");
  const { text, stdout } = await importedShop({ pods: 2, resources: ONE_CORE, rest: scoped });
  expect(scenarioOf(text, []).cluster).toBeUndefined();
  expect(stdout).toContain("ResourceQuota");
});

test.each([
  ["4", 0.8, ["services.web.cores"]],
  ["4", 2.4, []],
  ["1", 0.8, []],
])("two pods with a limit of %s that used %d cores pass with assumptions on %j", async (cpu, used, keys) => {
  const { text } = await importedShop({ pods: 2, resources: `limits: {cpu: ${cpu}}`, used });
  const { isKept, assumes = [] } = (await budgetAt(text, 1.5)) ?? {};
  expect([isKept, assumes.map(({ key }) => key)]).toEqual([true, keys]);
});

test("a CPU limit is at least 10m, which the kubelet grants", async () => {
  const { text } = await importedShop({ pods: 1, resources: "limits: {cpu: 2m}", used: 0.003 });
  expect(scenarioOf(text, []).services?.web?.cores).toBe(0.01);
});

test("a node counts once, and not while it is down", async () => {
  const down = `{kind: Node, metadata: {name: c}, spec: {taints: [{key: node.kubernetes.io/unreachable}]}, status: {allocatable: {cpu: 9}}}\n`;
  const { text } = await importedShop({ resources: ONE_CORE, rest: NODES + NODES + down });
  expect(scenarioOf(text, []).cluster?.cores).toBe(4);
});

const batchNode = (effect = "NoSchedule") =>
  `{kind: Node, metadata: {name: c}, spec: {taints: [{key: pool, value: batch, effect: ${effect}}]}, status: {allocatable: {cpu: 16}}}\n---\n`;

const imported = async (shop: Parameters<typeof importedShop>[0]) =>
  scenarioOf((await importedShop({ resources: ONE_CORE, ...shop })).text, []);

test.each([
  ["NoSchedule", "", 4],
  ["NoSchedule", "{key: pool, value: web}", 4],
  ["NoExecute", "{key: pool, value: batch, effect: NoSchedule}", 4],
  ["NoSchedule", "{key: pool, value: batch}", 20],
  ["NoSchedule", "{operator: Exists}", 20],
  ["PreferNoSchedule", "", 20],
])("a node with a taint of %s and the tolerations [%s] give %d cores", async (effect, toleration, cores) => {
  const { cluster } = await imported({
    podFields: `tolerations: [${toleration}]`,
    rest: NODES + batchNode(effect),
  });
  expect(cluster?.cores).toBe(cores);
});

test.each([
  ["{key: pool, operator: Exists}", 3, 4],
  ["{key: pool, operator: Exists}", 17, 3],
  ["", 3, 1],
])(
  "another workload with the tolerations [%s] and %d cores leaves %d",
  async (toleration, replicas, cores) => {
    const batch = `{kind: Deployment, metadata: {name: batch}, spec: {replicas: ${replicas}, template: {spec: {tolerations: [${toleration}], containers: [{name: a, resources: {${ONE_CORE}}}]}}}}`;
    expect((await imported({ rest: NODES + batchNode() + batch })).cluster?.cores).toBe(cores);
  },
);

const init = (cpu: number) => `{name: migrate, resources: {limits: {cpu: ${cpu}}}}`;
const SIDECAR = "{name: proxy, restartPolicy: Always, resources: {limits: {cpu: 1}}}";

test.each([
  [[init(3), init(2)], 3],
  [[init(0.5)], 1],
  [[SIDECAR, init(3)], 4],
  [[init(3), SIDECAR], 3],
])("a pod reserves the cores of its largest phase: %j", async (containers, cores) => {
  const { services } = await imported({ podFields: `initContainers: [${containers}]`, rest: NODES });
  const { request, otherLimits = 0 } = services?.web?.pod ?? {};
  expect([services?.web?.cores, request, otherLimits]).toEqual([1, cores, cores - 1]);
});

test.each([
  ["limits.memory", { rest: quota("limits.cpu: 9, limits.memory: 1Gi") }],
  ["memory", { rest: NODES, resources: "limits: {cpu: 1, memory: 4Gi}" }],
  ["nodeSelector", { rest: NODES, podFields: "nodeSelector: {pool: web}" }],
  [undefined, { rest: NODES + quota("limits.cpu: 9") }],
])("an unread limit on pods is named: %s", async (field, shop) => {
  const { stdout } = await importedShop({ resources: ONE_CORE, ...shop });
  expect(/Not used: (\S+)/.exec(stdout)?.[1]).toBe(field);
});

test("a pass with more pods than were measured assumes that they fit", async () => {
  const { text } = await importedShop({ resources: ONE_CORE, hasAutoscaler: true });
  const assumed = async (...set: string[]) =>
    (await budgetAt(text, 1, ...set.map((one) => `services.web.${one}`)))?.assumes?.map(({ key }) => key);
  expect(await assumed()).toEqual(["services.web.measuredServers"]);
  expect(await assumed("scaling=null", "servers=3")).toEqual(["services.web.measuredServers"]);
  expect(await assumed("scaling.max=2")).toBeUndefined();
  expect(await assumed("measuredServers=20")).toBeUndefined();
});

test("the weekly workflow saves the CPU usage of the imported namespaces", async () => {
  const { text } = await importedShop({ resources: ONE_CORE });
  const workflow = await githubRenewal("shop.yaml", text.replaceAll(" /", " "), "");
  expect(workflow).toContain('container_cpu_usage_seconds_total{namespace=~"default"}');
});
