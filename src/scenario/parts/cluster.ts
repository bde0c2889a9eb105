import { z } from "zod";
import { mapOf } from "../schema/custom-names.ts";
import { quantity, text } from "../schema/leaf.ts";
import { cores, count } from "../units/unit.ts";

const quota = z.strictObject({
  limits: quantity(
    cores,
    "Maximum sum of the CPU limits of all pods in this namespace, as `limits.cpu` of a ResourceQuota; [[no limit]] by default",
  ).optional(),
  requests: quantity(
    cores,
    "Maximum sum of the CPU requests of all pods in this namespace, as `requests.cpu`; [[no limit]] by default",
  ).optional(),
  pods: quantity(count, "Maximum number of pods in this namespace; [[no limit]] by default").optional(),
});

/** What all services of a Kubernetes cluster may use together. The simulation ignores it, but a run that needs more gets no pass. */
export const clusterSchema = z
  .strictObject({
    cores: quantity(
      cores,
      "Cores that all nodes together have for the services. A lost data centre takes its share along. A run in which the services use or request more gets no pass; [[no limit]] by default",
    ).optional(),
    quotas: mapOf(undefined, quota).optional(),
  })
  .optional();

/** What each server of a service takes from the cluster, even while it is idle, and where it may run. */
export const podSchema = z
  .strictObject({
    namespace: text(
      "The namespace whose quota in `cluster.quotas` applies; by default, [[all quotas]]",
    ).optional(),
    request: quantity(
      cores,
      "CPU requests of all containers of a pod, which count against `cluster`; by default [[`scaling.request`, or none]]",
    ).optional(),
    otherLimits: quantity(
      cores,
      "CPU limits of the pod's other containers, which count against a quota in addition to `cores`; [[none]] by default",
    ).optional(),
    maxSkew: quantity(
      count,
      "`maxSkew` of a spread over zones with `whenUnsatisfiable: DoNotSchedule`. While a data centre is lost, each other one may get only this many more pods than the lost one has. Further pods wait until it is back. With 0, all of them wait, as with `minDomains`; [[no limit]] by default",
    ).optional(),
  })
  .optional();

export type Cluster = NonNullable<z.output<typeof clusterSchema>>;
export type Quota = z.output<typeof quota>;
export type Pod = NonNullable<z.output<typeof podSchema>>;
