import { tryParseJson } from "../scenario/measurements/json-lines.ts";
import { type Manifest, type Part, partAt, partsIn } from "./manifests.ts";

/** The condition in the status of a saved autoscaler that keeps it from scaling on CPU; undefined if there is none. */
export function stoppingCondition(autoscaler: Manifest): Part | undefined {
  const { spec, status, annotations } = autoscaler;
  // Version 1 keeps its conditions in an annotation.
  const annotated = tryParseJson(annotations["autoscaling.alpha.kubernetes.io/conditions"] ?? "");
  const hasCpuReading = partsIn(status.currentMetrics).some((metric) =>
    ["resource", "containerResource"].some((kind) => partAt(metric, kind).name === "cpu"),
  );
  return partsIn(status.conditions ?? annotated).find(({ type, status, reason, message }) => {
    if (!/^false$/i.test(String(status))) return false;
    if (type === "AbleToScale") return reason === "FailedGetScale";
    // While another metric fails, Kubernetes still adds pods for CPU.
    const isOfOtherMetric =
      partsIn(spec.metrics).length > 1 &&
      hasCpuReading &&
      String(reason).endsWith("Metric") &&
      !/\bcpu\b/.test(String(message));
    // An autoscaler is disabled only until its target has a pod, which every service of the model has.
    return type === "ScalingActive" && reason !== "ScalingDisabled" && !isOfOtherMetric;
  });
}
