import { min, sum } from "d3-array";
import { coresIn } from "./kubernetes-units.ts";
import { type Manifest, partAt, partsIn } from "./manifests.ts";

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

/** The whole cores of the smallest worker node; undefined if the files have none. */
export function coresOfNode(manifests: readonly Manifest[]): number | undefined {
  const workers = nodesIn(manifests).filter(({ labels }) => !(CONTROL_PLANE in labels));
  const least = min(workers, coresOf);
  return least === undefined ? undefined : Math.max(1, Math.floor(least));
}

/** The cores of all nodes that accept pods; undefined if the files have none. In small clusters, the control plane accepts them, too. */
export function coresOfAllNodes(manifests: readonly Manifest[]): number | undefined {
  const acceptsPods = ({ spec }: Manifest) =>
    spec.unschedulable !== true &&
    partsIn(spec.taints).every(({ key }) => !CLOSING_TAINTS.includes(String(key)));
  return sum(nodesIn(manifests).filter(acceptsPods), coresOf) || undefined;
}
