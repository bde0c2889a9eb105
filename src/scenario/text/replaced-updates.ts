import { childOf, plainValue, type SourceNode } from "./located.ts";

/** The keys of a fault that matter here, before the schema has checked them. */
type WrittenFault = Readonly<Partial<Record<"kind" | "service" | "off" | (typeof TERMS)[number], unknown>>>;

const TERMS = ["batches", "maxSurge", "maxUnavailable"] as const;

function updatesIn(tree: SourceNode): { fault: WrittenFault; index: number }[] {
  const faults = childOf(tree, "faults");
  return (faults?.kind === "list" ? faults.items : [])
    .map((item, index) => ({ fault: (plainValue(item) ?? {}) as WrittenFault, index }))
    .filter(({ fault }) => fault.kind === "restartServers");
}

/** The services for which a file has a disabled update without a surge, as `hongbao import` writes it for a StatefulSet. */
export const servicesWithoutSurge = (tree: SourceNode): unknown[] =>
  updatesIn(tree).flatMap(({ fault }) => (fault.off === true && fault.maxSurge === 0 ? [fault.service] : []));

/**
 * A file's `faults` replace those that it inherits, so its own update of such a service would silently get the surge of a Deployment.
 *
 * @param withoutSurge `servicesWithoutSurge` of the files that it extends
 */
export const doubtsOnUpdates = (tree: SourceNode, withoutSurge: readonly unknown[]): string[] =>
  updatesIn(tree).flatMap(({ fault, index }) =>
    withoutSurge.includes(fault.service) &&
    fault.off !== true &&
    TERMS.every((key) => fault[key] === undefined)
      ? `faults.${index} starts new servers of ${fault.service} before it stops old ones, but the extended file updates ${fault.service} without a surge: write maxSurge: 0, maxUnavailable: 1 for a StatefulSet, or else maxSurge: 25%`
      : [],
  );
