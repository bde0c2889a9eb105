import { isJsonRecord } from "../result/resolved.ts";
import { numberIn } from "./kubernetes-units.ts";
import { type Manifest, type Part, partAt, partsIn, podSpecOf, wordsIn } from "./manifests.ts";
import { withoutSuffix } from "./processors.ts";

/** Pods that Kubernetes starts from one template: those of a Deployment, a StatefulSet, a DaemonSet, a Rollout or the like. */
export interface PodGroup {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly space: string | undefined;
  readonly file: string;
  /** Labels of the pods, by which Services find them. */
  readonly labels: Readonly<Record<string, string>>;
  readonly pod: Part;
  /** The spec of the object that starts the pods; undefined if the files have only the pods. */
  readonly spec?: Part;
  /** The number of pods that the manifest asks for; undefined if it does not say. */
  readonly replicas: number | undefined;
  /** The number of pods that the files list; undefined if they list none. */
  readonly listed: number | undefined;
  /** How the pods end; undefined if they keep running. */
  readonly phase?: "Succeeded" | "Failed";
}

/** The pods in manifests, by the object that starts them. `kubectl get pods` lists pods without that object. */
export function podGroupsIn(manifests: readonly Manifest[]): PodGroup[] {
  const declared = declaredGroups(manifests);
  const podsByOwner = Map.groupBy(manifests.filter(isRunningPod), (pod) => keyOf(pod, ownerName(pod)));
  const groups = declared.map((podGroup) => {
    const pods = podsByOwner.get(keyOf(podGroup, podGroup.name));
    return { ...podGroup, listed: pods?.length };
  });
  const declaredKeys = new Set(declared.map((podGroup) => keyOf(podGroup, podGroup.name)));
  for (const [key, pods] of podsByOwner) {
    const [first] = pods;
    if (first === undefined || declaredKeys.has(key)) continue;
    groups.push({
      ...placeOf(first),
      name: ownerName(first),
      labels: first.labels,
      pod: first.spec,
      replicas: pods.length,
      listed: pods.length,
    });
  }
  return groups;
}

/** Whether labels match a label selector of Kubernetes. An empty selector matches all labels, and a missing one matches none. */
export function isSelected(labels: PodGroup["labels"], selector: unknown): boolean {
  if (!isJsonRecord(selector)) return false;
  const hasLabels = Object.entries(wordsIn(selector.matchLabels)).every(
    ([key, word]) => labels[key] === word,
  );
  const holds = ({ key, operator, values }: Part) => {
    const word = labels[String(key)];
    if (operator === "Exists" || operator === "DoesNotExist")
      return (word !== undefined) === (operator === "Exists");
    return [values].flat().some((value) => String(value) === word) === (operator === "In");
  };
  return hasLabels && partsIn(selector.matchExpressions).every(holds);
}

const keyOf = ({ namespace, space }: Manifest | PodGroup, name: string): string =>
  `${namespace ?? space ?? ""}/${name}`;

/** A group for each object with a pod template, unless another object in the files stands for the same pods. */
function declaredGroups(manifests: readonly Manifest[]): PodGroup[] {
  const controllers = new Set(
    manifests
      .filter((manifest) => manifest.kind === "Rollout" || podSpecOf(manifest) !== undefined)
      .map(({ kind, name }) => `${kind}/${name}`),
  );
  const groups: PodGroup[] = [];
  for (const manifest of manifests) {
    const { kind, name, owner, spec } = manifest;
    const isOwnerInFiles = owner !== undefined && controllers.has(`${owner.kind}/${owner.name}`);
    if (isOwnerInFiles || isReplacedByRollout(manifest, manifests)) continue;
    // A ReplicaSet stands for its Deployment, if it has pods. A Deployment that an operator owns counts by itself.
    const standsForOwner = owner !== undefined && kind.startsWith("Replica");
    if (standsForOwner && spec.replicas === 0) continue;
    const source = templateSource(manifest, manifests);
    const pod = podSpecOf(source);
    if (pod === undefined) continue;
    groups.push({
      ...placeOf(manifest),
      name: standsForOwner ? owner.name : name,
      labels: wordsIn(partAt(source.spec, "template", "metadata").labels),
      pod,
      spec,
      replicas: replicasOf(manifest, manifests),
      listed: undefined,
    });
  }
  return groups;
}

/** A Rollout of Argo may take the template of a Deployment, and then replaces that Deployment's pods. */
function isReplacedByRollout({ kind, name, namespace }: Manifest, manifests: readonly Manifest[]): boolean {
  if (kind !== "Deployment") return false;
  return manifests.some(
    (other) => other.kind === "Rollout" && other.namespace === namespace && templateName(other.spec) === name,
  );
}

/** The manifest with the pod template: the one to which a Rollout refers, or else the manifest itself. */
function templateSource(manifest: Manifest, manifests: readonly Manifest[]): Manifest {
  if (manifest.kind !== "Rollout") return manifest;
  const name = templateName(manifest.spec);
  const source = manifests.find(
    (other) =>
      other.name === name && other.namespace === manifest.namespace && podSpecOf(other) !== undefined,
  );
  return source ?? manifest;
}

function replicasOf({ kind, spec, status }: Manifest, manifests: readonly Manifest[]): number | undefined {
  if (kind !== "DaemonSet") return numberIn(spec.replicas);
  // A DaemonSet has a pod on each node.
  const nodes = manifests.filter((manifest) => manifest.kind === "Node").length;
  return numberIn(status.desiredNumberScheduled) ?? (nodes || undefined);
}

/** The name of the Deployment, StatefulSet or DaemonSet of a pod. */
function ownerName({ name, labels, owner }: Manifest): string {
  const end = name.lastIndexOf(`-${labels["pod-template-hash"]}-`);
  if (end > 0) return name.slice(0, end);
  return owner === undefined || owner.kind === "ReplicaSet" ? withoutSuffix(name) : owner.name;
}

const placeOf = ({ kind, namespace, space, file }: Manifest) => ({ kind, namespace, space, file });

const templateName = (spec: Part): string | undefined => {
  const { name } = partAt(spec, "workloadRef");
  return typeof name === "string" ? name : undefined;
};

export const isRunningPod = ({ kind, status, owner }: Manifest): boolean =>
  kind === "Pod" && owner?.kind !== "Job" && !/^(?:Succeeded|Failed)$/.test(String(status.phase));
