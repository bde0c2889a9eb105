import * as fc from "fast-check";
import { expect, test } from "vitest";
import { importSystem } from "../../src/import/import-system.ts";
import { manifestsIn } from "../../src/import/manifests.ts";
import { loadScenario } from "../../src/scenario/load.ts";

const cpu = fc.constantFrom(
  undefined,
  0,
  "50m",
  "200m",
  0.5,
  "1",
  4,
  "1e-1",
  "5u",
  "2k",
  "",
  "$CPU",
  null,
  -1,
);
const count = fc.constantFrom(undefined, 0, 1, 3, 40, 1_000_000, "2", null, -1, 1.5);
const container = fc.record({
  name: fc.constantFrom("shop", "istio-proxy", "null", "a b", "__proto__"),
  resources: fc.option(fc.record({ requests: fc.record({ cpu }), limits: fc.record({ cpu }) })),
  restartPolicy: fc.constantFrom(undefined, "Always"),
  readinessProbe: fc.record({ periodSeconds: count, timeoutSeconds: count, failureThreshold: count }),
});
const target = fc.record({ averageUtilization: count, averageValue: cpu });
const metric = fc.oneof(
  fc.record({ resource: fc.record({ name: fc.constantFrom("cpu", "memory"), target }) }),
  fc.record({
    containerResource: fc.record({ name: fc.constant("cpu"), container: fc.constant("shop"), target }),
  }),
  fc.record({ resource: fc.record({ name: fc.constant("cpu"), targetAverageUtilization: count }) }),
  fc.constant({ pods: { metric: { name: "requests" } } }),
);
const policy = fc.record({ type: fc.constantFrom("Pods", "Percent"), value: count, periodSeconds: count });

const name = fc.constantFrom("shop", "true", "constructor", "x-shop", "9 lives", "a\nb: c", "toString");
const manifests = fc
  .record({
    name,
    file: fc.constantFrom("k8s.yaml", "a\nversion: 9 #.yaml"),
    kind: fc.constantFrom("Deployment", "StatefulSet", "DaemonSet", "Rollout", "ReplicaSet"),
    replicas: count,
    containers: fc.array(container, { maxLength: 3 }),
    initContainers: fc.array(container, { maxLength: 1 }),
    scaler: fc.record({
      minReplicas: count,
      maxReplicas: count,
      targetCPUUtilizationPercentage: count,
      metrics: fc.option(fc.array(metric, { maxLength: 2 })),
      behavior: fc.option(
        fc.record({ scaleUp: fc.record({ policies: fc.array(policy, { maxLength: 2 }) }) }),
      ),
    }),
  })
  .map(({ name, file, kind, replicas, containers, initContainers, scaler }) => {
    const metadata = { name, labels: { app: "shop" } };
    const items = [
      { kind, metadata, spec: { replicas, template: { metadata, spec: { containers, initContainers } } } },
      {
        kind: "Deployment",
        metadata: { name: "canary" },
        spec: { template: { metadata, spec: { containers } } },
      },
      { kind: "Service", metadata: { name }, spec: { selector: { app: "shop" } } },
      { kind: "HorizontalPodAutoscaler", metadata, spec: { ...scaler, scaleTargetRef: { name } } },
    ];
    return manifestsIn(JSON.stringify({ kind: "List", items }), file);
  });

test("import writes a valid scenario for any manifest", async () => {
  await fc.assert(
    fc.property(manifests, async (all) => {
      const { text } = await importSystem(
        { counters: [], manifests: all },
        { name: "a\nb: c", command: "import a\nb: c" },
      ).catch((error) => ({ text: error.message === "" ? "" : `${error.stack}` }));
      const loaded = loadScenario({ text, name: "shop.measured.yaml" });
      expect(loaded.ok ? [] : [text, loaded.problems]).toEqual([]);
    }),
    { numRuns: 100, seed: 1 },
  );
});
