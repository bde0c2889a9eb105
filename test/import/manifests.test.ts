import { describe, expect, test } from "vitest";
import { coresIn, durationIn } from "../../dist/import/kubernetes-units.js";
import { manifestsIn, separated } from "../../dist/import/manifests.js";
import { callLimitsIn } from "../../dist/import/mesh.js";
import { workloadsIn } from "../../dist/import/workloads.js";
import { deployment } from "./made-up-manifests.ts";

const workloads = (text: string) => workloadsIn(manifestsIn(text, "k8s.yaml"));
const limits = (text: string) => callLimitsIn(manifestsIn(text, "istio.yaml")).limits;

describe("Kubernetes", () => {
  test("a Deployment has 1 server by default, and its CPU limit", () => {
    const [shop] = workloads(deployment("shop", { cpu: "requests: {cpu: 100m}, limits: {cpu: 200m}" }));
    expect(shop).toMatchObject({ name: "shop", servers: 1, cores: 0.2, isCalled: true });
    expect(workloads(deployment("shop", { replicas: "replicas: 3" }))).toMatchObject([{ servers: 3 }]);
  });

  test("the CPU limit is that of the container that answers requests", () => {
    const second = (name: string) => `        - {name: ${name}, resources: {limits: {cpu: 2}}}\n`;
    const coresWith = (name: string) =>
      workloads(deployment("shop", { cpu: "limits: {cpu: 0.2}", spec: second(name) }))[0]?.cores;
    expect(["istio-proxy", "cache", "shop"].map(coresWith)).toEqual([0.2, 0.2, 2]);
  });

  test("an autoscaler aims at 80 % of the requested cores by default, and begins with its minimum", () => {
    const scaler = `kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec: {scaleTargetRef: {name: shop}, minReplicas: 2, maxReplicas: 9}`;
    const [shop] = workloads(deployment("shop", { cpu: "requests: {cpu: 100m}, limits: {cpu: 1}" }) + scaler);
    expect(shop).toMatchObject({ servers: 2, scaling: { min: 2, max: 9, target: 0.8, request: 0.1 } });
  });

  test("an autoscaler may follow a single container, or a number of cores", () => {
    const target = (metric: string) => {
      const scaler = `kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec: {scaleTargetRef: {name: shop}, maxReplicas: 9, metrics: [{${metric}}]}`;
      const agent = "        - {name: agent, resources: {requests: {cpu: 100m}}}\n";
      return workloads(deployment("shop", { cpu: "requests: {cpu: 200m}", spec: agent }) + scaler)[0]
        ?.scaling;
    };
    expect(
      target("containerResource: {name: cpu, container: server, target: {averageUtilization: 60}}"),
    ).toMatchObject({ target: 0.6, request: 0.2 });
    expect(target("resource: {name: cpu, target: {averageValue: 150m}}")).toMatchObject({
      target: 1,
      request: 0.15,
    });
    expect(target("resource: {name: memory, target: {averageUtilization: 60}}")).toBeUndefined();
  });

  test("versions to which Istio sends nothing add no servers", () => {
    const versions = ["-v1", "-v2", "-v3"].map((version) => deployment("reviews", { version })).join("");
    const route = `kind: VirtualService
metadata: {name: reviews}
spec: {http: [{route: [{destination: {host: reviews, subset: v1}, weight: 90}, {destination: {host: reviews, subset: v2}, weight: 10}]}]}`;
    expect(workloads(versions)).toMatchObject([{ name: "reviews", servers: 3, idle: [] }]);
    expect(workloads(versions + route)).toMatchObject([{ servers: 2, idle: ["reviews-v3"] }]);
  });

  test("equal names in two namespaces are two services", () => {
    const inSpace = (space: string) =>
      deployment("db").replaceAll("metadata: {name: db}", `metadata: {name: db, namespace: ${space}}`);
    expect(workloads(inSpace("books") + inSpace("travel")).map(({ name }) => name)).toEqual([
      "db_books",
      "db_travel",
    ]);
  });

  test("equal names in two files without namespaces are two services, and copies are one", () => {
    const [agency, portal] = ["agency.yaml", "portal.yaml"].map((file, i) =>
      manifestsIn(deployment("travels", { replicas: `replicas: ${i + 1}` }), file),
    );
    const found = (...files: (typeof agency)[]) =>
      workloadsIn(separated(files.flatMap((file = []) => file))).map(({ name, servers }) => [name, servers]);
    expect(found(agency, agency)).toEqual([["travels", 1]]);
    expect(found(agency, portal)).toEqual([
      ["travels_agency", 1],
      ["travels_portal", 2],
    ]);
  });

  test("a list of manifests in JSON is read, too", () => {
    const items = manifestsIn(deployment("shop"), "k8s.yaml").map(({ kind, name, spec }) => ({
      kind,
      metadata: { name },
      spec,
    }));
    expect(workloads(JSON.stringify({ kind: "List", items }))).toMatchObject([
      { name: "shop", isCalled: true },
    ]);
  });

  test("a template is refused with the command that renders it", () => {
    expect(() => workloads("kind: Deployment\nmetadata: {name: {{ .Values.name }}}")).toThrow(
      /k8s\.yaml:2: .*helm template/,
    );
  });

  test("units are those of Kubernetes and Istio", () => {
    expect(["200m", 0.5, "2", "1500000u", "much"].map(coresIn)).toEqual([0.2, 0.5, 2, 1.5, undefined]);
    expect(["0.5s", "1m30s", "250ms", "0s", "soon"].map(durationIn)).toEqual([
      500,
      90_000,
      250,
      undefined,
      undefined,
    ]);
  });
});

describe("Istio", () => {
  const route = (rest: string) => `kind: VirtualService
metadata: {name: reviews}
spec: {http: [{route: [{destination: {host: reviews}}], ${rest}}]}`;

  test("a timeout covers all tries, and the default retries are not written", () => {
    const [reviews] = limits(route("timeout: 0.5s"));
    expect(reviews).toMatchObject({ host: "reviews", timeoutMs: 500, unused: [] });
    expect(reviews).not.toHaveProperty("retries");
  });

  test("a timeout for some requests, or for those through a gateway, is not used for all", () => {
    const search = (timeout: string, match = "") =>
      `{route: [{destination: {host: search}}], ${timeout}${match}}`;
    const some = search("timeout: 0.2s", ", match: [{uri: {prefix: /suggest}}]");
    const rule = (routes: string, more = "") => `kind: VirtualService
metadata: {name: search}
spec: {http: [${routes}]${more}}`;
    expect(limits(rule(`${some}, ${search("timeout: 2s")}`))).toMatchObject([{ timeoutMs: 2000 }]);
    expect(limits(rule(`${some}, ${search("")}`))[0]).not.toHaveProperty("timeoutMs");
    expect(limits(rule(search("timeout: 2s"), ", gateways: [shop]"))[0]).not.toHaveProperty("timeoutMs");
  });

  test("retries are used only if they follow all failures", () => {
    const retries = (on: string) =>
      limits(route(`timeout: 3s, retries: {attempts: 2, perTryTimeout: 1s, retryOn: "${on}"}`))[0];
    expect(retries("5xx,reset")).toMatchObject({ timeoutMs: 1000, retries: 2 });
    expect(retries("connect-failure")).toMatchObject({
      timeoutMs: 1000,
      unused: [expect.stringContaining("2 retries")],
    });
  });

  test("perTryTimeout covers the first try, unless the whole timeout is shorter", () => {
    const retries = "retries: {attempts: 3, perTryTimeout: 2s}";
    expect(limits(route(retries))).toMatchObject([{ timeoutMs: 2000 }]);
    expect(limits(route(`timeout: 1s, ${retries}`))).toMatchObject([{ timeoutMs: 1000 }]);
  });

  test("a pool is the lowest limit on connections and requests", () => {
    const [reviews] = limits(`kind: DestinationRule
metadata: {name: reviews}
spec: {host: reviews, trafficPolicy: {connectionPool: {tcp: {maxConnections: 20}, http: {http2MaxRequests: 5}}}}`);
    expect(reviews).toMatchObject({ pool: 5, whenFull: "fail" });
    const [open] = limits(`kind: DestinationRule
metadata: {name: reviews}
spec: {host: reviews, trafficPolicy: {connectionPool: {tcp: {maxConnections: 2147483647}}}}`);
    expect(open).not.toHaveProperty("pool");
  });
});
