import { importFiles } from "./import-files.ts";
import { answer, graphSeries, series } from "./made-up-metrics.ts";

/** Two nodes of two cores. */
export const NODES = ["a", "b"]
  .map((name) => `{kind: Node, metadata: {name: ${name}}, status: {allocatable: {cpu: "2"}}}\n---\n`)
  .join("");

export const quota = (hard: string) =>
  `{kind: ResourceQuota, metadata: {name: team, namespace: default}, spec: {hard: {${hard}}}}\n---\n`;

export const SHOP_BUDGET = "client: {retries: 0}\nbudgets: [{id: up, figure: availability, min: 95%}]\n";

const AUTOSCALER = `apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 20, targetCPUUtilizationPercentage: 20}
---
`;

/** Imports one service with 20 requests a second. @param used cores that all its pods use together */
export function importedShop({
  kind = "Deployment",
  pods = 2,
  fields = "",
  resources = "",
  sidecar = "",
  readyAfterS = 0,
  hasAutoscaler = false,
  podFields = "",
  rest = "",
  used = 0.8,
}) {
  const proxy = sidecar === "" ? "" : `, {name: istio-proxy, resources: {${sidecar}}}`;
  const probe = readyAfterS === 0 ? "" : `, readinessProbe: {initialDelaySeconds: ${readyAfterS}}`;
  const manifests = `kind: ${kind}
metadata: {name: web, namespace: default}
spec: {replicas: ${pods}, ${fields === "" ? "" : `${fields}, `}template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, resources: {${resources}}${probe}}${proxy}], ${podFields}}}}
---
{kind: Service, metadata: {name: web}, spec: {selector: {app: web}}}
---
${hasAutoscaler ? AUTOSCALER : ""}${rest}`;
  const usage = Array.from({ length: pods }, (_, i) =>
    series(
      "container_cpu_usage_seconds_total",
      { namespace: "default", pod: `web-${i}`, container: "web" },
      (60 * used) / pods,
    ),
  );
  const calls = graphSeries([
    { from: "user", to: "web", count: 1200, waitMs: 0, tookMs: 150, type: "virtual_node" },
  ]);
  return importFiles({ "calls.json": answer(calls), "cpu.json": answer(usage), "k8s.yaml": manifests });
}
