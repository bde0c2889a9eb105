import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cumsum } from "d3-array";
import { expect, onTestFinished, test } from "vitest";
import { callsIn } from "../../src/import/calls.ts";
import { keepEarlier } from "../../src/import/earlier.ts";
import { manifestsIn, separated } from "../../src/import/manifests.ts";
import { modelOf } from "../../src/import/model.ts";
import { readBack } from "../../src/import/read-back.ts";
import { readFiles } from "../../src/import/read-files.ts";
import { countersIn } from "../../src/import/saved-counters.ts";
import { scenarioText } from "../../src/import/scenario-text.ts";
import { systemOf } from "../../src/import/system.ts";
import { workloadsIn } from "../../src/import/workloads.ts";
import { importFiles } from "./import-files.ts";
import { deployment } from "./made-up-manifests.ts";
import { answer, graphSeries, istioSeries, START_S, series } from "./made-up-metrics.ts";

const call = (from: string, to: string, count: number, ms = 10, type = "") => ({
  from,
  to,
  count,
  waitMs: ms,
  tookMs: ms,
  type,
});
const ENTRY = call("user", "web", 600, 50);

function imported(all: readonly object[], manifests = "") {
  const traffic = callsIn(countersIn(answer(all), "calls.json"));
  const system = systemOf(traffic, [], manifestsIn(manifests, "k8s.yaml"));
  const model = modelOf(system);
  return { system, model, of: Object.fromEntries(model.map((service) => [service.name, service])) };
}

const textOf = (model: ReturnType<typeof modelOf>) => scenarioText(model, { name: "shop", head: [] });
const workloads = (text: string) => workloadsIn(manifestsIn(text, "k8s.yaml"));
const object = (kind: string, name: string, spec: string) =>
  `{kind: ${kind}, metadata: {name: ${name}}, spec: ${spec}}\n---\n`;
const sized = (name: string, replicas: number, cores: number, version = "") =>
  deployment(name, { version, replicas: `replicas: ${replicas}`, cpu: `limits: {cpu: ${cores}}` });
const autoscaler = (name: string) =>
  object(
    "HorizontalPodAutoscaler",
    name,
    `{scaleTargetRef: {name: ${name}}, minReplicas: 5, maxReplicas: 9}`,
  );
const ONLY_V2 = object("VirtualService", "web", "{http: [route: [destination: {host: web, subset: v2}]]}");

test.each([
  ["the wait of a service that users call", /wait: 45ms.*/, "wait: {lognormal: {median: 40ms, p99: 90ms}}"],
  ["crowding", /(?<=wait: 10ms.*)$/m, "\n    crowding: 2%"],
])("a later import keeps a fitted value: %s", (_, before, value) => {
  const { model } = imported(graphSeries([ENTRY, call("web", "cart", 300)]));
  const fitted = textOf(model).replace(before, `${value}  # fitted to day.csv`);
  expect(textOf(keepEarlier(model, fitted))).toContain(value);
});

test("messages to a service do not hide the calls to it", () => {
  const { of } = imported(
    graphSeries([ENTRY, call("web", "cart", 600), call("web", "cart", 60, 10, "messaging_system")]),
  );
  expect([of.web?.calls[0]?.times, of.cart?.entering]).toEqual([1, 1]);
});

test("the wait for a call that would close a cycle stays in its caller's latency", () => {
  const { of } = imported(graphSeries([ENTRY, call("web", "cart", 600, 30), call("cart", "web", 300, 20)]));
  expect(of.cart?.waitMs).toBeCloseTo(30);
});

test("failed calls count if the Collector has separate counters for them", () => {
  const labels = { client: "user", server: "web", connection_type: "", failed: "true" };
  const { of } = imported([
    ...graphSeries([ENTRY], { failed: "false" }),
    ...graphSeries([call("user", "web", 300)], labels),
    series("traces_service_graph_request_failed_total", labels, 300),
  ]);
  expect(of.web?.entering).toBe(15);
});

test("Istio's unknown callers count beside known ones, also without durations", () => {
  const all = istioSeries([ENTRY, call("web", "cart", 600), call("unknown", "cart", 300)]);
  expect(imported(all.filter(({ metric }) => metric.__name__.endsWith("total"))).of.cart?.rate).toBe(15);
});

/** A counter of requests from outside, with a rate for every 5 minutes. */
function varying(figure: string, server: string, rates: readonly number[]) {
  return {
    metric: { __name__: `traces_service_graph_request_${figure}`, client: "user", server },
    values: [0, ...cumsum(rates)].map((total, i) => [START_S + 300 * i, 300 * total]),
  };
}

test("each request type has its own rate of the busiest 5 minutes", () => {
  const { of } = imported([
    varying("total", "web", [100, 100, 100, 100]),
    varying("total", "pay", [2, 2, 50, 2]),
  ]);
  expect([of.web?.entering, of.pay?.entering]).toEqual([expect.closeTo(100), expect.closeTo(50)]);
});

test("the peak is found if only durations were saved", () => {
  expect(imported([varying("server_seconds_count", "pay", [2, 2, 50, 2])]).of.pay?.entering).toBeCloseTo(50);
});

test.each([
  ["has no pods", sized("web", 0, 1, "-v1")],
  ["gets no requests", sized("web", 5, 1, "-v1") + ONLY_V2],
])("a version that %s gives its service neither its limit nor its autoscaler", (_, old) => {
  expect(workloads(old + autoscaler("web-v1") + sized("web", 2, 4, "-v2"))).toMatchObject([
    { servers: 2, cores: 4, scaling: undefined },
  ]);
});

test.each([
  ["a stopped workload reserves nothing", sized("batch", 0, 4), 16],
  ["a version without requests reserves its cores", sized("web", 3, 2, "-v1") + ONLY_V2, 10],
])("%s", (_, other, cores) => {
  const node = "{kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 16}}}";
  expect(imported(graphSeries([ENTRY]), other + sized("web", 2, 1, "-v2") + node).system.cluster?.cores).toBe(
    cores,
  );
});

test("a Service for the pods of several applications does not make them one service", () => {
  const all = object("Service", "metrics", "{selector: {version: v1}}");
  expect(
    workloads(all + sized("web", 2, 1, "-v1") + sized("cart", 3, 1, "-v1")).map(({ servers }) => servers),
  ).toEqual([2, 3]);
});

test.each(["", object("Shop", "ours", "{}")])(
  "an operator's Deployment keeps its name and autoscaler %#",
  (owner) => {
    const owned = sized("web", 5, 1).replace(
      "{name: web}",
      "{name: web, ownerReferences: [{kind: Shop, name: ours}]}",
    );
    expect(workloads(owner + owned + autoscaler("web"))).toMatchObject([
      { deployments: ["web"], scaling: { max: 9 } },
    ]);
  },
);

test("a Rollout replaces only the Deployment in its namespace", () => {
  const inSpace = (space: string) =>
    sized("web", 2, 1).replaceAll("{name: web}", `{name: web, namespace: ${space}}`);
  const rollout = object("Rollout", "web, namespace: a", "{replicas: 7, workloadRef: {name: web}}");
  expect(workloads(rollout + inSpace("a") + inSpace("b")).map(({ servers }) => servers)).toEqual([7, 2]);
});

test("the maximum of a LimitRange is its default limit", () => {
  const range = object("LimitRange", "all", "{limits: [{type: Container, max: {cpu: 500m}}]}");
  expect(workloads(range + deployment("web"))[0]?.cores).toBe(0.5);
});

test("files of the same name in two folders do not replace each other", () => {
  const all = [
    ...manifestsIn(sized("web", 2, 1), "prod/web.yaml"),
    ...manifestsIn(sized("web", 9, 1), "test/web.yaml"),
  ];
  expect(workloadsIn(separated(all))).toMatchObject([
    { name: "web_prod", servers: 2 },
    { name: "web_test", servers: 9 },
  ]);
});

test.skipIf(process.platform === "win32")("a folder's linked manifests are read", () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-links-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "web.yaml"), deployment("web"));
  writeFileSync(join(folder, "shared"), autoscaler("web"));
  symlinkSync("shared", join(folder, "scaling.yaml"));
  expect(readFiles([folder]).manifests).toHaveLength(3);
});

test.each([
  ["replicas: [{name: web, count: 1}]", 1],
  ["", 0],
])("changes by an included kustomization are a doubt: %s", async (change, doubts) => {
  const files = {
    "k8s/kustomization.yaml": "resources: [web]",
    "k8s/web/kustomization.yaml": `resources: [web.yaml]\n${change}`,
    "k8s/web/web.yaml": sized("web", 9, 1),
  };
  const { text } = await importFiles(files, { paths: ["k8s"] });
  expect(readBack(text).doubts ?? []).toHaveLength(doubts);
});

test.each([
  [1, 5000],
  [1e8, 1],
])("%d requests with %d calls give a valid scenario", (requests, calls) => {
  const { model } = imported(graphSeries([call("user", "web", requests), call("web", "db", calls)]));
  expect(() => readBack(textOf(model))).not.toThrow();
});

test("more calls per request than a scenario allows are an error of the input", async () => {
  const calls = graphSeries([call("user", "web", 1), call("web", "db", 200_000)]);
  const { code, stderr } = await importFiles({ "calls.json": answer(calls) });
  expect([code, stderr]).toEqual([2, expect.stringContaining("services.web")]);
});
