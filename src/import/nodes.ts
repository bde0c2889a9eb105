import { min, sum } from "d3-array";
import { coresIn } from "./kubernetes-units.ts";
import { type Manifest, type Part, partAt, partsIn } from "./manifests.ts";

const CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

/** Taints of nodes that are down, or reserved for the cluster itself. Services may tolerate other taints. */
const CLOSING_TAINTS = [
  CONTROL_PLANE,
  "node-role.kubernetes.io/master",
  "CriticalAddonsOnly",
  "node.kubernetes.io/not-ready",
  "node.kubernetes.io/unreachable",
];

const nodesIn = (manifests: readonly Manifest[]) => manifests.filter(({ kind }) => kind === "Node");

const coresOf = ({ status }: Manifest): number | undefined =>
  coresIn(partAt(status, "allocatable").cpu ?? partAt(status, "capacity").cpu);

export const coresOfNodes = (nodes: readonly Manifest[]): number => sum(nodes, coresOf);

/** Whether a pod with these tolerations may run on a node. */
export const tolerates = (tolerations: readonly Part[], { spec }: Manifest): boolean =>
  partsIn(spec.taints).every(
    (taint) => taint.effect === "PreferNoSchedule" || tolerations.some((one) => matches(one, taint)),
  );

const matches = ({ key, operator, value, effect }: Part, taint: Part): boolean =>
  (!effect || effect === taint.effect) &&
  (operator === "Exists"
    ? !key || key === taint.key
    : key === taint.key && String(value ?? "") === String(taint.value ?? ""));

/**
 * The nodes that accept any of some pods, and the nodes whose taints keep them all away. In small clusters, the control plane accepts pods, too.
 *
 * @param tolerations those of each pod
 */
export function nodesFor(
  manifests: readonly Manifest[],
  tolerations: readonly (readonly Part[])[],
): { open: Manifest[]; tainted: Manifest[] } {
  const usable = nodesIn(manifests).filter(
    ({ spec }) =>
      spec.unschedulable !== true &&
      partsIn(spec.taints).every(({ key }) => !CLOSING_TAINTS.includes(String(key))),
  );
  const tolerated = usable.filter((node) => tolerations.some((ofPod) => tolerates(ofPod, node)));
  // The pods run somewhere. If their manifests tolerate no node, the cluster adds tolerations when it admits them.
  const open = tolerated.length > 0 ? tolerated : usable;
  return { open, tainted: usable.filter((node) => !open.includes(node)) };
}

/** The cores of the smallest worker node for a pod; undefined if the files have none. They are rounded, because a fraction would be throttled. */
export function coresOfNode(
  manifests: readonly Manifest[],
  tolerations: readonly Part[],
): number | undefined {
  const { tainted } = nodesFor(manifests, [tolerations]);
  const workers = nodesIn(manifests).filter(
    (node) => !(CONTROL_PLANE in node.labels) && !tainted.includes(node),
  );
  const least = min(workers, coresOf);
  return least === undefined ? undefined : Math.max(1, Math.round(least));
}
