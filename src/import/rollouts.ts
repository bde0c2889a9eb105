import { fieldsNamed, type LeftOut } from "./fields.ts";
import type { Part } from "./manifests.ts";

/** The settings of a rollout that differ from the defaults of the fault `restartServers`. Import writes no faults, so it cannot use them. */
export function rolloutLeftOut(spec: Part, name: string): LeftOut[] {
  const fields = fieldsNamed(spec, /^(?:strategy|updateStrategy|minReadySeconds)$/);
  fields.oneOf("minReadySeconds", 0);
  const strategy = fields.part("strategy");
  strategy.oneOf("type", "RollingUpdate");
  for (const key of ["maxSurge", "maxUnavailable"]) strategy.part("rollingUpdate").oneOf(key, "25%");
  return fields.leftOut(name);
}
