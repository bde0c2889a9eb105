import { describe, expect, test } from "vitest";
import { importFiles, serviceIn } from "./import-files.ts";
import { deployment } from "./made-up-manifests.ts";
import {
  answer,
  graphSeries,
  istioSeries,
  nativeSeries,
  processorSeries,
  SHOP_CALLS,
} from "./made-up-metrics.ts";

const web = deployment("web", { cpu: "limits: {cpu: 200m}" });
const METRICS = { "calls.json": answer(graphSeries()), "cpu.json": answer(processorSeries()) };
const withFolder = (files: Readonly<Record<string, string>>) =>
  importFiles({ ...METRICS, ...files }, { paths: [...Object.keys(METRICS), "k8s"] });

describe("manifests", () => {
  test("that kustomize changes are refused with the command that renders them", async () => {
    const files = {
      "k8s/base/web.yaml": web,
      "k8s/base/kustomization.yaml": "resources: [web.yaml]",
      "k8s/prod/kustomization.yaml": "resources: [../base]\nreplicas: [{name: web, count: 6}]",
    };
    const { code, stderr } = await withFolder(files);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/kubectl kustomize \S*k8s\/prod > k8s\.yaml/)]);
    expect(stderr).not.toContain("base >");
  });

  test("that a kustomization only lists are read", async () => {
    const files = {
      "k8s/web.yaml": web,
      "k8s/kustomization.yaml": "resources: [web.yaml]",
      "k8s/values.yaml": "",
    };
    expect(await withFolder(files)).toMatchObject({ code: 0 });
  });

  test("of a Helm chart are refused with the command that renders them", async () => {
    const { code, stderr } = await withFolder({
      "k8s/Chart.yaml": "name: shop",
      "k8s/templates/web.yaml": web,
    });
    expect([code, stderr]).toEqual([2, expect.stringMatching(/helm template NAME \S*k8s -f/)]);
  });

  test("that Helm rendered without the name of the release are named", async () => {
    const rendered = web.replaceAll("{name: web}", "{name: release-name-web}");
    const pods = answer(processorSeries({ "shop-web": 0.04 }));
    const { stderr } = await importFiles({ ...METRICS, "cpu.json": pods, "k8s.yaml": rendered });
    expect(stderr).toContain("save the output of helm template shop");
  });

  test.for([
    ["aliases that multiply", `kind: List\n${multiplying()}items: *a7`],
    ["an alias within its own list", "kind: List\nitems: &a [*a]"],
    ["an alias without an anchor", "kind: List\nitems: *a"],
    ["an object without its kind", "apiVersion: v1\nkind:\nmetadata: {name: web}"],
    ["thousands of levels", `kind: List\nitems: ${"[".repeat(9000)}`],
  ] as const)("with %s are refused", async ([, text]) => {
    const { code, stderr } = await importFiles({ ...METRICS, "k8s.yaml": text });
    expect([code, stderr]).toEqual([2, expect.stringContaining("k8s.yaml")]);
  });

  test("from a web page are read, with its blanks and in its block of code", async () => {
    const copied = `\`\`\`yaml\n${web.replaceAll("    ", "\u00a0\u00a0\u00a0\u00a0")}\n\`\`\`\n`;
    const { text } = await importFiles({ ...METRICS, "k8s.yaml": copied });
    expect(serviceIn(text, "web")).toContain("cores: 0.2\n");
  });
});

/** Lists of ten aliases each, so that the last has a hundred million values. */
function multiplying(): string {
  const lists = Array.from({ length: 7 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(10).fill(`*a${i}`)}]\n`);
  return `a0: &a0 [${Array(10).fill("x")}]\n${lists.join("")}`;
}

describe("metrics", () => {
  const imported = (series: readonly object[], options: readonly string[] = []) =>
    importFiles({ ...METRICS, "calls.json": answer(series) }, { options });

  test("of Istio count a request once, if the called service does not know its caller", async () => {
    const known = await imported(istioSeries());
    const unknown = await imported(istioSeries(SHOP_CALLS, "unknown"));
    expect(unknown.text).toBe(known.text);
    expect(unknown.stdout).toContain("10 requests/s");
  });

  test("with native histograms give the same times as with classic ones", async () => {
    expect((await imported(nativeSeries())).text).toBe((await imported(graphSeries())).text);
  });

  test("in milliseconds that are called seconds are doubted, and read with --milliseconds", async () => {
    const wrong = SHOP_CALLS.map((calls) => ({
      ...calls,
      tookMs: 1000 * calls.tookMs,
      waitMs: 1000 * calls.waitMs,
    }));
    const { stderr } = await imported(graphSeries(wrong));
    expect(stderr).toMatch(/most services take 20 s .* If it is really 20 ms, .*--milliseconds/);
    expect(stderr).not.toContain("on something that no metric shows");
    const { text } = await imported(graphSeries(wrong), ["--milliseconds"]);
    expect(serviceIn(text, "web")).toBe(serviceIn((await imported(graphSeries())).text, "web"));
  });

  test("with more processor time than a request can take leave its latency as it is", async () => {
    const { text, stderr } = await importFiles({
      ...METRICS,
      "cpu.json": answer(processorSeries({ web: 1.2 })),
    });
    // 120 ms for each request, which takes 18 ms without its calls.
    expect(serviceIn(text, "web")).toContain("logic: {exponential: 18ms}");
    expect(stderr).toContain("web: the CPU time per request is longer than the latency");
  });
});

test.for(["null", "true", "constructor", "toString", "x-ray", "a\nb: c"])(
  "a service may be called %j",
  async (name) => {
    const calls = SHOP_CALLS.map((call) => ({
      ...call,
      from: call.from === "cart" ? name : call.from,
      to: call.to === "cart" ? name : call.to,
    }));
    const { code, text } = await importFiles({ "calls.json": answer(graphSeries(calls)) });
    expect(code).toBe(0);
    expect(text.match(/^ {2}\S+: +# measured: /gm)).toHaveLength(3);
  },
);
