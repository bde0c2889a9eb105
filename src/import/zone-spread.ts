import { min } from "d3-array";
import { type Fields, fieldsNamed, type LeftOut } from "./fields.ts";
import { isSelected, type PodGroup } from "./pod-groups.ts";

const ZONE_KEYS = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"];

/** Reads `topologySpreadConstraints`. `maxSkew` is that of a spread which keeps pods pending while a zone is lost. */
export function zoneSpreadOf({ name, pod, labels }: PodGroup): {
  maxSkew: number | undefined;
  leftOut: LeftOut[];
} {
  const fields = fieldsNamed(pod, /^topologySpreadConstraints$/);
  const skews = fields.parts("topologySpreadConstraints").map((constraint) => skewOf(constraint, labels));
  return { maxSkew: min(skews, (skew) => skew), leftOut: fields.leftOut(name) };
}

function skewOf(constraint: Fields, labels: PodGroup["labels"]): number | undefined {
  constraint.skip("nodeAffinityPolicy");
  const isSoft =
    constraint.oneOf("whenUnsatisfiable", "DoNotSchedule", "ScheduleAnyway") === "ScheduleAnyway";
  // With `Honor`, the tainted nodes of a lost zone no longer count.
  const ignoresLostZones = constraint.oneOf("nodeTaintsPolicy", "Honor", "Ignore") === "Honor";
  const maxSkew = constraint.number("maxSkew");
  if (isSoft) {
    constraint.skip("labelSelector", "topologyKey", "matchLabelKeys");
    return undefined;
  }
  const isOwn = constraint.read("labelSelector", (selector) => isSelected(labels, selector) || undefined);
  if (constraint.oneOf("topologyKey", ...ZONE_KEYS) === undefined || !isOwn) return undefined;
  // With fewer zones than `minDomains`, the scheduler compares each zone with an empty one.
  if ((constraint.number("minDomains") ?? 1) > 1) return 0;
  return ignoresLostZones ? undefined : maxSkew || undefined;
}
