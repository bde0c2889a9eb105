import { type Headroom, hasNoHeadroom, headroomByPart, headroomFactor } from "../result/parts/headroom.ts";
import type { PartLoad } from "../result/parts/part-loads.ts";
import { isGrowing } from "../result/parts/stuck-queues.ts";
import { faultFreeWindowFilter } from "../result/parts/whole.ts";
import type { Result } from "../result/result.ts";
import { judgementOf } from "./judgement.ts";

/** What limits the load of a whole system. */
export type SystemHeadroom =
  | { readonly state: "no load" }
  | {
      readonly state: "estimated" | "budget missed" | "users affected" | "backlog grows";
      readonly limit: Headroom;
    };

/** The smallest headroom of any component, with the run's faults. */
export function systemHeadroom(result: Result): SystemHeadroom {
  const all = headroomByPart(result);
  const [busiest] = all;
  if (busiest === undefined) return { state: "no load" };
  const failure = failureOf(result);
  if (failure !== undefined) return { state: failure, limit: busiest };
  const growing = all.find((part) => isQueue(part) && isGrowing(result, part));
  return growing === undefined ? estimate(result, all) : { state: "backlog grows", limit: growing };
}

/** Undefined if the system handles its current load, or if the run leaves that in doubt. */
function failureOf(result: Result): "budget missed" | "users affected" | undefined {
  const { tone, doubt } = judgementOf(result);
  const { goals = [] } = result;
  if (doubt !== undefined) return undefined;
  if (goals.some(({ isKept }) => isKept === false)) return "budget missed";
  const isAffected = goals.length > 0 ? tone === "bad" : tone !== "good";
  return isAffected ? "users affected" : undefined;
}

function estimate(result: Result, all: readonly Headroom[]): SystemHeadroom {
  const faultFree = headroomWithoutFaults(result);
  // If parts of a kind were saturated during faults and all goals were met, that does not limit the kind.
  const tolerated = new Set(all.filter(hasNoHeadroom).map(({ load }) => load.kind));
  const limit = all
    .map(
      (part) =>
        (tolerated.has(part.load.kind) && faultFree.find(({ load }) => isSame(load, part.load))) || part,
    )
    .reduce((a, b) => (headroomFactor(b) < headroomFactor(a) ? b : a));
  return { state: "estimated", limit };
}

const isQueue = ({ load }: Headroom): boolean => load.kind.mayLag !== undefined;

const isSame = (a: PartLoad, b: PartLoad): boolean => a.kind === b.kind && a.part === b.part;

/** Empty if there was no fault, or always one. */
function headroomWithoutFaults(result: Result): Headroom[] {
  const isFaultFree = faultFreeWindowFilter(result);
  const hasFaults = result.timeline.some(({ kind }) => kind === "fault");
  return hasFaults && isFaultFree !== undefined ? headroomByPart(result, isFaultFree) : [];
}
