import { numberIn } from "./kubernetes-units.ts";
import { type Manifest, partAt, wordsIn } from "./manifests.ts";
import { isRunningPod, type PodGroup } from "./pod-groups.ts";

/** Number of successful jobs that a CronJob keeps by default. */
const HISTORY = 3;

/**
 * The pods that stay after they have finished. They serve no requests and reserve no cores, but an autoscaler's selector matches them.
 *
 * @param manifests those of one namespace
 */
export function finishedPodsIn(manifests: readonly Manifest[]): PodGroup[] {
  const owners = new Set(manifests.map(({ owner }) => `${owner?.kind}/${owner?.name}`));
  const arePodsSaved = manifests.some(({ kind, createdAt }) => kind === "Pod" && createdAt !== undefined);
  // The objects that a job or CronJob has created say better what is left of it.
  const isRepresented = ({ kind, name, createdAt }: Manifest) =>
    owners.has(`${kind}/${name}`) || (kind === "Job" && createdAt !== undefined && arePodsSaved);
  return manifests.flatMap((manifest): PodGroup[] => {
    const pods = isRepresented(manifest) ? undefined : podsLeftBy(manifest);
    if (pods === undefined || pods.listed === 0) return [];
    const { kind, name, owner, namespace, space, file } = manifest;
    // A CronJob adds the minute to the name of each job.
    const plainName = (owner?.name ?? name).replace(/-\d{8,}$/, "");
    return [{ kind, name: plainName, namespace, space, file, replicas: undefined, ...pods }];
  });
}

function podsLeftBy(manifest: Manifest): Pick<PodGroup, "labels" | "pod" | "listed" | "phase"> | undefined {
  const { kind, labels, spec, status } = manifest;
  if (kind === "Pod" && !isRunningPod(manifest))
    return { labels, pod: spec, listed: 1, phase: status.phase === "Failed" ? "Failed" : "Succeeded" };
  if (kind !== "Job" && kind !== "CronJob") return undefined;
  const job = kind === "Job" ? spec : partAt(spec, "jobTemplate", "spec");
  const podsPerJob = numberIn(job.completions) ?? numberIn(job.parallelism) ?? 1;
  return {
    labels: wordsIn(partAt(job, "template", "metadata").labels),
    pod: partAt(job, "template", "spec"),
    listed: podsPerJob * keptJobs(manifest, numberIn(job.ttlSecondsAfterFinished)),
    phase: "Succeeded",
  };
}

/** A single job with a time to live is gone after that time, but a CronJob keeps starting new jobs. */
function keptJobs({ kind, spec, annotations, owner }: Manifest, timeToLiveS: number | undefined): number {
  const isDeletedByHelm = annotations["helm.sh/hook-delete-policy"]?.includes("hook-succeeded") === true;
  if (spec.suspend === true || timeToLiveS === 0 || isDeletedByHelm) return 0;
  if (kind === "CronJob") return numberIn(spec.successfulJobsHistoryLimit) ?? HISTORY;
  return timeToLiveS === undefined || owner?.kind === "CronJob" ? 1 : 0;
}
