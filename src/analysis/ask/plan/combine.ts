import type { Thrown } from "../../changes/switches.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { effectOf, isAsGood } from "./effect.ts";
import type { Rehearsal } from "./timing.ts";

/** The switches to throw, and helpful switches that make things worse on top of them. */
export interface Combination {
  readonly thrown: readonly Thrown[];
  readonly clashing: readonly Thrown[];
}

/**
 * Adds switches to the most helpful switch as long as each of them helps further.
 *
 * @param others switches that do not help alone. One of them may meet a goal once another switch deals with the other fault
 */
export async function combine(
  rehearsal: Rehearsal,
  helpful: readonly Thrown[],
  others: readonly Thrown[],
): Promise<Combination> {
  const thrown: Thrown[] = helpful.slice(0, 1);
  const clashing: Thrown[] = [];
  let before = (await rehearsal.run(...thrown)) as TrialOutcome;
  const duringDisturbances =
    rehearsal.isThorough && thrown.length > 0
      ? [...helpful, ...others].flatMap((one) =>
          rehearsal.disturbances.map((time) => ({ switch: one.switch, ...time })),
        )
      : [];
  for (const next of [...helpful, ...duringDisturbances]) {
    const isHelpful = helpful.includes(next);
    // A setting can have only one value at a time.
    const isTaken = thrown.some((one) => one.switch.set === next.switch.set);
    const open = [...before.goalsThatAre("missed"), ...before.goalsThatAre("borderline")];
    if (isTaken || (!isHelpful && open.length === 0)) continue;
    const after = await rehearsal.run(...thrown, next);
    if (after === undefined) continue;
    const { does, spoiled } = effectOf(before, after);
    const meetsGoal = open.some((goal) => after.stateOf(goal) === "kept");
    if (does === "helps" && spoiled.length === 0 && (isHelpful || meetsGoal)) {
      thrown.push(next);
      before = after;
    } else if (isHelpful && !isAsGood(before, after)) clashing.push(next);
  }
  return { thrown, clashing: clashing.filter((one) => !thrown.some((other) => other.switch === one.switch)) };
}
