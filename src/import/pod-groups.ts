import { group } from "d3-array";
import { numberIn } from "./kubernetes-units.ts";
import { type Manifest, type Part, partAt, podSpecOf, wordsIn } from "./manifests.ts";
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
}

/** The pods in manifests, by the object that starts them. `kubectl get pods` lists pods without that object. */
export function podGroupsIn(manifests: readonly Manifest[]): PodGroup[] {
  const nodes = manifests.filter(({ kind }) => kind === "Node").length;
  // A Rollout of Argo may take the template of a Deployment, whose own pods it replaces.
  const isReplaced = ({ name, namespace }: Manifest) =>
    manifests.some(
      (other) =>
        other.kind === "Rollout" && other.namespace === namespace && templateName(other.spec) === name,
    );
  const known = new Set(
    manifests
      .filter((one) => one.kind === "Rollout" || podSpecOf(one) !== undefined)
      .map(({ kind, name }) => `${kind}/${name}`),
  );
  const declared = manifests.flatMap((manifest): PodGroup[] => {
    const { kind, name } = manifest;
    if (kind === "Deployment" && isReplaced(manifest)) return [];
    // The ReplicaSets of a Deployment start its pods. A Deployment that an operator owns counts by itself.
    const owner =
      kind.startsWith("Replica") || known.has(`${manifest.owner?.kind}/${manifest.owner?.name}`)
        ? manifest.owner
        : undefined;
    if (owner !== undefined && (known.has(`${owner.kind}/${owner.name}`) || manifest.spec.replicas === 0))
      return [];
    const template = kind === "Rollout" ? templateName(manifest.spec) : undefined;
    const source = manifests.find(
      (other) =>
        template !== undefined &&
        other.name === template &&
        other.namespace === manifest.namespace &&
        podSpecOf(other) !== undefined,
    );
    const from = source ?? manifest;
    const pod = podSpecOf(from);
    if (pod === undefined) return [];
    const labels = wordsIn(partAt(from.spec, "template", "metadata").labels);
    const replicas =
      kind === "DaemonSet"
        ? (numberIn(manifest.status.desiredNumberScheduled) ?? (nodes || undefined))
        : numberIn(manifest.spec.replicas);
    return [
      {
        ...placeOf(manifest),
        name: owner?.name ?? name,
        labels,
        pod,
        spec: manifest.spec,
        replicas,
        listed: undefined,
      },
    ];
  });
  const pods = manifests.filter(isRunningPod);
  const byOwner = group(pods, (pod) => `${pod.namespace ?? pod.space ?? ""}/${ownerName(pod)}`);
  const keyOf = ({ namespace, space, name }: PodGroup) => `${namespace ?? space ?? ""}/${name}`;
  const counted = declared.map((one) => ({ ...one, listed: byOwner.get(keyOf(one))?.length }));
  const isDeclared = new Set(declared.map(keyOf));
  const others = [...byOwner].flatMap(([key, own]): PodGroup[] => {
    const [first] = own;
    if (first === undefined || isDeclared.has(key)) return [];
    const { labels, spec: pod } = first;
    return [
      {
        ...placeOf(first),
        name: ownerName(first),
        labels,
        pod,
        replicas: own.length,
        listed: own.length,
      },
    ];
  });
  return [...counted, ...others];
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

const isRunningPod = ({ kind, status, owner }: Manifest): boolean =>
  kind === "Pod" && owner?.kind !== "Job" && !/^(?:Succeeded|Failed)$/.test(String(status.phase));
