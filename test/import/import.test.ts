import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mean } from "d3-array";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { run } from "../../src/run/run.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { deployment } from "./made-up-manifests.ts";
import {
  answer,
  graphSeries,
  type MadeUpCalls,
  processorSeries,
  SHOP_CALLS,
  SHOP_CORES,
  series,
} from "./made-up-metrics.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-import-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

const path = (name: string) => join(folder, name);
const read = (name: string) => readFileSync(path(name), "utf8");

const limited = (name: string, cpu: string) => deployment(name, { cpu: `limits: {cpu: ${cpu}}` });
const MANIFESTS = [
  limited("web", "200m"),
  limited("cart", "200m"),
  limited("prices", "300m"),
  limited("redis", "1"),
];

/** Imports the shop with these metrics. */
async function imported({
  calls = SHOP_CALLS,
  cores = SHOP_CORES,
  series: saved = graphSeries(calls),
  more = [],
  manifests = MANIFESTS,
}: {
  calls?: readonly MadeUpCalls[];
  cores?: Readonly<Record<string, number>>;
  series?: readonly object[];
  more?: readonly object[];
  manifests?: readonly string[];
} = {}) {
  writeFileSync(path("calls.json"), answer(saved));
  writeFileSync(path("cpu.json"), answer([...processorSeries(cores), ...more]));
  writeFileSync(path("k8s.yaml"), manifests.join(""));
  const terminal = fakeTerminal();
  const files = ["calls.json", "cpu.json", "k8s.yaml"].map(path);
  const code = await main(["import", path("shop"), ...files], terminal);
  return { code, ...terminal.printed };
}

const changed = (times: number, service: string) =>
  SHOP_CALLS.map((calls) =>
    calls.to === service ? { ...calls, tookMs: times * calls.tookMs, waitMs: times * calls.waitMs } : calls,
  );

describe("hongbao import", () => {
  test("the output has the size of the system, the first saturated service, and the missing measurements", async () => {
    const { code, stdout } = await imported();
    expect(code).toBe(0);
    // Prices uses 100 of 300 millicores.
    expect(stdout).toMatch(
      /^3 services, 3 dependencies, 10 requests\/s\. prices saturates first, at 3 times/,
    );
    expect(stdout).toMatch(/Assumed: 100 threads.*Not measured: redis\./);
  });

  test("it writes work, waiting, calls and limits, each with its source", async () => {
    await imported();
    const text = read("shop.measured.yaml");
    // Cart uses 20 millicores for 5 requests a second, and takes 8 ms without its calls.
    expect(text).toMatch(
      /cart: +# measured: 5 requests\/s, 20 ms each\n.*servers: 1 +# k8s\.yaml\n.*cores: 0\.2 +# k8s\.yaml/,
    );
    expect(text).toContain("- logic: {exponential: 4ms}");
    expect(text).toMatch(/\{call: prices, times: 2\} +# measured/);
    expect(text).not.toContain("secret-word");
  });

  test("the model answers as fast as the system in the mean", async () => {
    await imported();
    const loaded = loadScenario({ file: path("shop.yaml") });
    if (!loaded.ok) throw new Error("the file is invalid");
    const { series } = await run(loaded.scenario);
    const { threadsUtilisation = [], callsRps = [] } = series.parts.services?.web ?? {};
    const latencyMs = (1000 * 100 * (mean(threadsUtilisation, Number) ?? 0)) / (mean(callsRps, Number) ?? 0);
    expect(latencyMs).toBeGreaterThan(47);
    expect(latencyMs).toBeLessThan(55);
  });

  test("a goal on a quantile has no verdict, because only means were measured", async () => {
    await imported();
    const text = read("shop.yaml");
    writeFileSync(
      path("shop.yaml"),
      `${text}  - {id: p99, figure: latency, step: web, clock: service, max: 10s}\n`,
    );
    const loaded = loadScenario({ file: path("shop.yaml") }, { set: ["run.to=1min"] });
    const { goals = [] } = await run((loaded as Extract<typeof loaded, { ok: true }>).scenario);
    expect(goals.map(({ id, isKept }) => [id, isKept])).toEqual([
      ["answered", true],
      ["fast", true],
      ["p99", null],
    ]);
  });
});

test("any names of services give a valid scenario", async () => {
  const names = [
    "load",
    "shake",
    "send",
    "plan",
    "wallet",
    "10.0.0.5:5432",
    "a.b",
    "a-b",
    "Überweisung",
    "x".repeat(80),
  ];
  const calls = names.flatMap((name): MadeUpCalls[] => [
    { from: "user", to: name, count: 60, waitMs: 0, tookMs: 5, type: "virtual_node" },
    { from: name, to: "db one", count: 60, waitMs: 2, tookMs: 2, type: "database" },
  ]);
  expect(await imported({ calls })).toMatchObject({ code: 0, stdout: expect.stringMatching(/^11 services/) });
});

describe("a database", () => {
  const withStore = (name: string): MadeUpCalls[] => [
    ...SHOP_CALLS.map((calls) => (calls.to === "cart" ? { ...calls, tookMs: 35, waitMs: 35 } : calls)),
    { from: "cart", to: name, count: 600, waitMs: 5, tookMs: 5, type: "database" },
  ];

  test.for(["redis", "redis:6379", "redis.default.svc.cluster.local:6379"])(
    "is full first if it uses most of its CPU limit: %s",
    async (name) => {
      const { stdout } = await imported({ calls: withStore(name), cores: { ...SHOP_CORES, redis: 0.8 } });
      expect(stdout).toContain("redis saturates first, at 1.3 times");
    },
  );

  test("leaves its callers the rest of their latency", async () => {
    await imported({ calls: withStore("redis") });
    // Cart takes 35 ms: 4 ms of work, 12 ms for prices, 10 ms for redis, and 9 ms for something else.
    expect(read("shop.measured.yaml")).toMatch(/ cart:.*(?:\n {4}.*)*wait: (?:8\.|9)/);
  });
});

test("messages are no requests, and their receiver is part of the system", async () => {
  const mails: MadeUpCalls = {
    from: "cart",
    to: "mailer",
    count: 120,
    waitMs: 1,
    tookMs: 9,
    type: "messaging_system",
  };
  const mailer = `${deployment("mailer").split("---")[0]}---\n`;
  const { stdout } = await imported({ calls: [...SHOP_CALLS, mails], manifests: [...MANIFESTS, mailer] });
  expect(stdout).toContain("10 requests/s and 2 messages/s");
  expect(read("shop.measured.yaml")).not.toContain("no Service leads to it");
});

test("a service whose own requests nobody measured is part of the system if it has a Service", async () => {
  const calls = SHOP_CALLS.filter(({ from }) => from !== "user");
  const { stdout, stderr } = await imported({ calls, cores: { ...SHOP_CORES, web: 0.18 } });
  expect(stdout).toMatch(/^3 services, 3 dependencies.* web saturates first, at 1\.1 times/);
  expect(stderr).toContain("no metrics show the requests of web");
  expect(read("shop.measured.yaml")).toMatch(/web: {background: .*20\/s}\]} +# assumed/);
});

test("metrics of two clusters are refused", async () => {
  const clusters = ["east", "west"].map((cluster) => ({ cluster }));
  const both = { code: 2, stderr: expect.stringContaining('{cluster="east"}') };
  expect(
    await imported({ series: clusters.flatMap((extra) => graphSeries(SHOP_CALLS, extra)) }),
  ).toMatchObject(both);
  const more = clusters.flatMap((extra) => processorSeries(SHOP_CORES, extra));
  expect(await imported({ cores: {}, more })).toMatchObject(both);
});

test("an autoscaled service is full when its largest number of servers is", async () => {
  const scaler = `kind: HorizontalPodAutoscaler
apiVersion: autoscaling/v2
metadata: {name: prices}
spec: {scaleTargetRef: {name: prices}, minReplicas: 1, maxReplicas: 4}`;
  const { stdout } = await imported({ manifests: [...MANIFESTS, scaler] });
  expect(stdout).toMatch(/web saturates first, at 5 times/);
  expect(read("shop.measured.yaml")).toContain("scaling: {min: 1, max: 4, target: 80%, request: 0.3}");
});

test("if services exist in two namespaces, only the namespace with saved processor use counts", async () => {
  const inSpace = (space: string, text: string) =>
    text.replaceAll(/metadata: \{name: (\w+)\}/g, `metadata: {name: $1, namespace: ${space}}`);
  const manifests = ["staging", "default"].flatMap((space) => MANIFESTS.map((text) => inSpace(space, text)));
  const saved = { manifests, more: processorSeries(SHOP_CORES, { namespace: "staging" }) };
  expect(await imported(saved)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('{namespace="default"}'),
  });
  expect((await imported({ manifests })).stdout).toContain("prices saturates first, at 3 times");
});

test("the CPU limit and the CPU use of a sidecar do not count", async () => {
  const sidecar = "        - {name: istio-proxy, resources: {limits: {cpu: 2}}}\n";
  const prices = deployment("prices", { cpu: "limits: {cpu: 300m}", spec: sidecar });
  const { stdout } = await imported({
    manifests: [...MANIFESTS.filter((text) => !text.includes("name: prices")), prices],
    more: processorSeries({ prices: 0.15 }, { container: "istio-proxy" }),
  });
  expect(stdout).toMatch(/prices saturates first, at 3 times.*left out: istio-proxy\./s);
  expect(read("shop.measured.yaml")).toMatch(/cores: 0\.3 +# k8s\.yaml, container server/);
});

test("pods are counted where a manifest has no replicas", async () => {
  const second = processorSeries({ prices: 0.1 }).map(({ metric, values }) => ({
    metric: { ...metric, pod: "prices-5f6585d649-x7k2p" },
    values,
  }));
  await imported({ more: second });
  expect(read("shop.measured.yaml")).toMatch(/prices: .*\n +servers: 2 +# measured: pods/);
  const replicas = MANIFESTS.map((text) => text.replace("spec:\n", "spec:\n  replicas: 1\n"));
  await imported({ more: second, manifests: replicas });
  expect(read("shop.measured.yaml")).toMatch(/prices: .*\n +servers: 1 +# k8s\.yaml/);
});

test("settings without an effect in Kubernetes have none here", async () => {
  const off = deployment("web", { replicas: "replicas: 0", cpu: "limits: {cpu: 0}" });
  const scaler = `kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {name: web}, maxReplicas: 5, targetCPUUtilizationPercentage: 300}`;
  expect(await imported({ manifests: [off, scaler] })).toMatchObject({ code: 0 });
  expect(read("shop.measured.yaml")).toMatch(/# Note: the autoscaler of web does nothing/);
  expect(read("shop.measured.yaml")).not.toMatch(/scaling:|cores:|servers: 0/);
});

describe("a second import", () => {
  test("changes nothing where little has moved", async () => {
    await imported();
    const before = read("shop.measured.yaml");
    const { stdout } = await imported({
      calls: changed(1.05, "cart"),
      cores: { ...SHOP_CORES, prices: 0.105 },
    });
    expect(read("shop.measured.yaml")).toBe(before);
    expect(stdout).toContain("unchanged");
  });

  test("says that it wrote a missing file of the user, even if the measured file is unchanged", async () => {
    await imported();
    rmSync(path("shop.yaml"));
    const { stdout } = await imported();
    expect(existsSync(path("shop.yaml"))).toBe(true);
    expect(stdout).toContain(`${path("shop.measured.yaml")} is unchanged. Wrote ${path("shop.yaml")}. Next:`);
  });

  test("changes the values of the service that has moved, and no others", async () => {
    await imported();
    const before = read("shop.measured.yaml").split("\n");
    await imported({ cores: { ...SHOP_CORES, cart: 0.03 } });
    const after = read("shop.measured.yaml").split("\n");
    expect(after.filter((line) => !before.includes(line))).toEqual([
      expect.stringContaining("{exponential: 6ms}"),
    ]);
  });

  test("never touches the user's file, and names what no longer fits there", async () => {
    await imported();
    const own = `${read("shop.yaml")}services: {cart: {cores: 2}}\n`;
    writeFileSync(path("shop.yaml"), own);
    const { code } = await imported();
    expect([code, read("shop.yaml")]).toEqual([0, own]);
    const gone = await imported({ calls: SHOP_CALLS.filter(({ from, to }) => ![from, to].includes("cart")) });
    expect(gone).toMatchObject({ code: 2, stderr: expect.stringContaining("services.cart") });
  });

  test("keeps fitted times until the latency of their service has moved", async () => {
    await imported();
    const fitted = "      - wait: {lognormal: {median: 3ms, p99: 20ms}}  # measured; fitted to dashboard.csv";
    const text = read("shop.measured.yaml")
      .replace(/^ {6}- wait: .*$/m, fitted)
      .replace("spread: unknown, ", "");
    writeFileSync(path("shop.measured.yaml"), text);
    await imported({ calls: changed(1.05, "cart") });
    expect(read("shop.measured.yaml")).toBe(text);
    await imported({ calls: changed(1.5, "cart") });
    expect(read("shop.measured.yaml")).not.toContain("fitted");
    expect(read("shop.measured.yaml")).toContain("spread: unknown");
  });
});

describe("with less data", () => {
  test("manifests alone give services without calls between them", async () => {
    writeFileSync(path("k8s.yaml"), MANIFESTS.join(""));
    const terminal = fakeTerminal();
    expect(await main(["import", path("shop"), path("k8s.yaml")], terminal)).toBe(0);
    expect(terminal.printed.stdout).toMatch(/^4 services\. No calls/);
    expect(read("shop.measured.yaml")).not.toContain("call:");
  });

  test("without processor use, the output says that the first saturated service is unknown", async () => {
    writeFileSync(path("calls.json"), answer(graphSeries()));
    writeFileSync(path("k8s.yaml"), MANIFESTS.join("").replaceAll("300m", "200m"));
    const terminal = fakeTerminal();
    await main(["import", path("shop"), path("calls.json"), path("k8s.yaml")], terminal);
    expect(terminal.printed.stdout).toContain("it is unknown which service saturates first");
    expect(terminal.printed.stderr).toContain("save container_cpu_usage_seconds_total");
    expect(read("shop.measured.yaml")).not.toMatch(/logic: [1-9{]/);
  });

  test("without requests, the missing traffic is the reason", async () => {
    const { stdout } = await imported({ calls: SHOP_CALLS.map((calls) => ({ ...calls, count: 0 })) });
    expect(stdout).toContain("No service had requests");
    expect(stdout).not.toContain("CPU limits");
  });

  test("a service without a pod is named with the nearest pod", async () => {
    const { cart, ...others } = SHOP_CORES;
    const { stderr } = await imported({ cores: { ...others, "cart-api": cart } });
    expect(stderr).toContain("no pod matches cart (nearest: cart-api-5f6585d649-fnmft)");
  });

  test("without latencies, the work still comes from the processor use", async () => {
    const onlyCounts = graphSeries().filter(({ metric }) => metric.__name__.endsWith("_total"));
    const { stderr } = await imported({ series: onlyCounts });
    const text = read("shop.measured.yaml");
    expect(text).toMatch(/cart:[\s\S]*?logic: \{exponential: 4ms\}/);
    expect(text).not.toContain("logic: 0ms");
    expect(stderr).toMatch(/latency of the services was not saved/);
    expect(stderr).not.toContain("traces are recorded");
    expect(read("shop.yaml")).not.toContain("meanLatency");
  });

  test("without CPU limits, no service is full first", async () => {
    const { stdout } = await imported({
      manifests: ["web", "cart", "prices"].map((name) => deployment(name)),
    });
    expect(stdout).toContain("No CPU limits are known");
  });

  test("processor use without calls is refused with the metrics to save", async () => {
    writeFileSync(path("cpu.json"), answer(processorSeries()));
    writeFileSync(path("k8s.yaml"), MANIFESTS.join(""));
    const terminal = fakeTerminal();
    expect(await main(["import", path("shop"), path("cpu.json"), path("k8s.yaml")], terminal)).toBe(2);
    expect(terminal.printed.stderr).toMatch(/No file has calls between services.*traces_service_graph/);
  });

  test("processor use of another day is refused", async () => {
    const later = processorSeries().map(({ metric, values }) => ({
      metric,
      values: values.map(([at, value]) => [Number(at) + 86_400, value]),
    }));
    expect(await imported({ cores: {}, more: later })).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/2026-09-13 .*2026-09-12 .*same period/),
    });
  });

  test.for([
    ["a missing file", "missing.json", undefined, "does not exist"],
    ["a compose file", "compose.yaml", "services: {web: {image: web}}", "no Kubernetes manifests"],
    ["another metric", "other.json", answer([series("http_requests_total", {}, 9)]), "http_requests_total"],
    ["a manifest with the scenario's name", "shop.yaml", MANIFESTS[0], "Choose a name other than"],
    ["an empty file", "empty.json", "", "is empty"],
  ] as const)("%s is refused with its name, and nothing is written", async ([, name, text, reason]) => {
    if (text !== undefined) writeFileSync(path(name), text);
    const terminal = fakeTerminal();
    expect(await main(["import", path("shop"), path(name)], terminal)).toBe(2);
    expect(terminal.printed.stderr).toContain(name);
    expect(terminal.printed.stderr).toContain(reason);
    expect(existsSync(path("shop.measured.yaml"))).toBe(false);
  });

  test("a file that import did not write is not overwritten", async () => {
    writeFileSync(path("shop.measured.yaml"), "version: 1\n");
    expect(await imported()).toMatchObject({ code: 2, stderr: expect.stringContaining("rename it") });
    expect(read("shop.measured.yaml")).toBe("version: 1\n");
  });

  test.for([
    ["tcp: {maxConnections: 20}", "pool: 20, whenFull: wait"],
    ["tcp: {maxConnections: 20}, http: {http1MaxPendingRequests: 1}", "pool: 20, whenFull: fail"],
    ["tcp: {maxConnections: 20}, http: {http1MaxPendingRequests: 1024}", "pool: 20, whenFull: wait"],
    ["http: {http2MaxRequests: 9}", "pool: 9, whenFull: fail"],
  ])("Istio's %s becomes a %s", async ([pool, written]) => {
    const rule = `kind: DestinationRule
metadata: {name: cart}
spec: {host: cart, trafficPolicy: {connectionPool: {${pool}}}}`;
    expect(await imported({ manifests: [...MANIFESTS, rule] })).toMatchObject({ code: 0 });
    expect(read("shop.measured.yaml")).toContain(written);
  });

  test("a timeout of calls that no metrics show is named, not written", async () => {
    const route = `kind: VirtualService
apiVersion: networking.istio.io/v1
metadata: {name: web}
spec: {http: [{route: [{destination: {host: web}}], timeout: 0.5s}, {route: [{destination: {host: cart}}], timeout: 2s}]}`;
    await imported({ manifests: [...MANIFESTS, route] });
    expect(read("shop.measured.yaml")).toMatch(/cart: \{network: \d.*ms, timeout: 2000ms\}/);
    expect(read("shop.measured.yaml")).toMatch(/# Not used: .*pool of web/);
  });
});
