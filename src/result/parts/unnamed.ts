import { isMemberOf, isSelfOrMemberOf, ownerOf } from "../component-id.ts";
import { scenarioList, scenarioValue, textMember } from "../resolved.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { hasNoHeadroom, headroomByPart } from "./headroom.ts";

/** Parts that every system has, and the key that describes them. */
const UNASKED: Readonly<Record<string, string>> = {
  carriers: "carriers",
  clusters: "access",
  sets: "sets",
  replicas: "sets",
};

/** Removes parts that neither the file, nor a fault, nor a goal mentions, unless they were saturated. */
export function withoutUnnamed(result: Result): Result {
  if (hasPackets(result) || scenarioValue(result, "defaults") !== "neutral") return result;
  const { series } = result;
  const full = new Set(
    headroomByPart(result).flatMap((room) => (hasNoHeadroom(room) ? [room.load.kind.family] : [])),
  );
  const parts = Object.entries(series.parts).flatMap(([family, members]) => {
    if (full.has(family) || isNamed(result, family, Object.keys(members)))
      return [[family, members] as const];
    const ofDatabases = Object.entries(members).filter(
      ([part]) => family === "replicas" && Object.hasOwn(result.databases ?? {}, ownerOf(part)),
    );
    return ofDatabases.length === 0 ? [] : [[family, Object.fromEntries(ofDatabases)] as const];
  });
  return { ...result, series: { ...series, parts: Object.fromEntries(parts) } };
}

function isNamed(result: Result, family: string, parts: readonly string[]): boolean {
  const key = UNASKED[family];
  if (key === undefined) return true;
  const { scenario, timeline, topology } = result;
  const isWritten = scenario.assumptions.some(
    ({ mark, path }) => mark === "yours" && path.startsWith(`${key}.`),
  );
  const isGoal = scenarioList(result, "budgets").some((budget) => textMember(budget, "of") === family);
  const campusOf = new Map(topology.nodes.map((node) => [node.id, node.in]));
  // A fault of the campus "main-1" also affects "main-1/access" and the sets there. A fault of the replica "set-00/1" affects its set.
  const isStruck = (struck: string) =>
    parts.some(
      (part) => isSelfOrMemberOf(part, struck) || isMemberOf(struck, part) || campusOf.get(part) === struck,
    );
  return isWritten || isGoal || timeline.some(({ kind, part }) => kind === "fault" && isStruck(part));
}
