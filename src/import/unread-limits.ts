import { isQuotaOf, nodesOfServices, QUOTA_KINDS, readLimit, versionsInUse } from "./cluster.ts";
import { Fields, fieldsNamed, type LeftOut, leftOutTexts } from "./fields.ts";
import { listed } from "./listed.ts";
import { type Manifest, partAt, partsIn, wordsIn } from "./manifests.ts";
import { tolerates } from "./nodes.ts";
import type { PodGroup } from "./pod-groups.ts";
import type { Workload } from "./workloads.ts";

/** The parts of nodes, quotas and pods that decide how many pods fit, but that `cluster` does not have, in words. */
export function unreadLimits(manifests: readonly Manifest[], modelled: readonly Workload[]): string[] {
  const { open, tainted } = nodesOfServices(manifests, modelled);
  const quotas = manifests.filter((manifest) => isQuotaOf(manifest, modelled));
  const versions = versionsInUse(modelled);
  const placement = versions.flatMap(({ group }) => fieldsNamed(group.pod, PLACEMENT).leftOut(group.name));
  if (open.length + quotas.length === 0) return leftOutTexts(placement);
  const restricted = open.filter((node) => versions.some(({ tolerations }) => !tolerates(tolerations, node)));
  return [
    ...(tainted.length === 0
      ? []
      : [`nodes whose taints no service tolerates: ${listed(tainted.map(({ name }) => name))}`]),
    ...leftOutTexts([
      ...versions.flatMap(({ group }) => unreadOfPod(group)),
      ...placement,
      ...open.flatMap(({ status }) =>
        fieldsNamed(partAt(status, "allocatable"), /^(?:memory|pods)$/).leftOut("the nodes"),
      ),
      ...restricted.map(({ name }) => ({ path: "taints", owner: name })),
      ...quotas.flatMap(unreadOfQuota),
    ]),
  ];
}

function unreadOfQuota({ name, spec, status }: Manifest): LeftOut[] {
  const fields = new Fields({ ...partAt(spec, "hard"), "status.used": status.used });
  for (const kind of QUOTA_KINDS) readLimit(fields, kind);
  return fields.leftOut(`the quota ${name}`);
}

const PLACEMENT = /^(?:nodeSelector|affinity|overhead|runtimeClassName)$/;

function unreadOfPod({ name, pod, labels, spec = {} }: PodGroup): LeftOut[] {
  const resources = [pod, ...partsIn(pod.containers), ...partsIn(pod.initContainers)].flatMap((part) =>
    ["requests", "limits"].map((kind) => new Fields(partAt(part, "resources", kind)).skip("cpu")),
  );
  const marks = { ...labels, ...wordsIn(partAt(spec, "template", "metadata").annotations) };
  const isInjected = Object.entries(marks).some(
    ([key, value]) => key.endsWith("inject") && /^(?:true|enabled)$/.test(value),
  );
  return [
    ...resources.flatMap((fields) => fields.leftOut(name)),
    ...(isInjected ? [{ path: "injected sidecars", owner: name }] : []),
  ];
}
