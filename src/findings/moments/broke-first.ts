import { isMemberOf, isSelfOrPlaced } from "../../result/component-id.ts";
import type { Result } from "../../result/result.ts";
import { mostLostAt } from "./lost-at.ts";
import type { Moment } from "./moment.ts";

/**
 * The first fault or overloaded part where most requests were lost; if there is none, the first of the run. Symptoms come last.
 * Ladder rungs protect a part, so they do not count.
 */
export function brokeFirst(result: Result, moments: readonly Moment[]): Moment | undefined {
  const broken = moments.filter(({ role }) => role === "fault" || role === "broke");
  const parts = broken.filter(({ part }) => part !== undefined);
  const families = mostLostAt(result)?.families ?? [];
  const atLoss = parts.find(({ part = "" }) => families.some((family) => isIn(result, family, part)));
  return atLoss ?? parts[0] ?? broken[0];
}

/** Whether a part belongs to the family, lies within one of its parts, or contains some of them, as a campus does. */
function isIn({ series, topology }: Result, family: string, hit: string): boolean {
  const members = Object.keys(series.parts[family] ?? {});
  const has = (place: string) =>
    topology.nodes.some((node) => node.in === place && members.includes(node.id)) ||
    members.some((part) => isSelfOrPlaced(part, place) || isMemberOf(part, place));
  const isInside = (place: string) => members.some((part) => isMemberOf(place, part));
  return hit === `all ${family}` || hit.split(", ").some((place) => has(place) || isInside(place));
}
