import { suspectsRunText } from "../../result/ask/suspects-text.ts";
import type { Suspect } from "../changes/suspects/suspects.ts";
import type { Try } from "../search/trial-records.ts";
import type { Why } from "./find-causes.ts";

/** The unchanged run, then those without suspects. */
export const triesOf = ({ own, suspects, without, innocent }: Why): readonly Try[] => [
  { what: "unchanged", outcome: own },
  ...[...without, ...(innocent === undefined ? [] : [innocent])].map((run) => ({
    what: suspectsRunText(namesOf(suspects, run.suspects)),
    ...namesOf(suspects, run.suspects),
    without: run.suspects.flatMap((i) => suspects[i]?.incidents ?? []),
    outcome: run.outcome,
  })),
];

export function namesOf(suspects: readonly Suspect[], group: readonly number[]) {
  const all = group.flatMap((i) => suspects[i] ?? []);
  return {
    leftOut: all.flatMap(({ name, isMore }) => (isMore ? [] : name)),
    enlarged: all.flatMap(({ name, isMore }) => (isMore ? name : [])),
  };
}
