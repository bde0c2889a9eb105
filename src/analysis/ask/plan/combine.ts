import type { Thrown } from "../../changes/switches.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { effectOf, isAsGood } from "./effect.ts";
import type { Rehearsal } from "./timing.ts";

export interface Combination {
  /** The switches to turn on, with their times. */
  readonly thrown: readonly Thrown[];
  /** Switches that help alone, but make things worse on top of those. */
  readonly clashing: readonly Thrown[];
}

/**
 * Begins with the most helpful switch, and adds each switch that helps further. If runs are cheap, a second pass tries every switch at the
 * time of each disturbance, and adds it if that meets another budget.
 *
 * @param helpful the switches that help alone, each at its best time, the most helpful first
 * @param others switches that do not help alone. One of them may meet a budget once another switch deals with the other fault
 */
export async function combine(
  rehearsal: Rehearsal,
  helpful: readonly Thrown[],
  others: readonly Thrown[],
): Promise<Combination> {
  const chosen: Thrown[] = helpful.slice(0, 1);
  let best = (await rehearsal.run(...chosen)) as TrialOutcome;

  const clashing: Thrown[] = [];
  for (const candidate of helpful) {
    const outcome = await runWithAddition(rehearsal, chosen, candidate);
    if (outcome === undefined) continue;
    if (isPureGain(best, outcome)) {
      chosen.push(candidate);
      best = outcome;
    } else if (!isAsGood(best, outcome)) clashing.push(candidate);
  }

  const hasSecondPass = rehearsal.isThorough && chosen.length > 0;
  for (const candidate of hasSecondPass ? atEachDisturbance(rehearsal, [...helpful, ...others]) : []) {
    const unmet = [...best.goalsThatAre("missed"), ...best.goalsThatAre("borderline")];
    if (unmet.length === 0) break;
    const outcome = await runWithAddition(rehearsal, chosen, candidate);
    if (outcome === undefined) continue;
    if (isPureGain(best, outcome) && unmet.some((budget) => outcome.stateOf(budget) === "kept")) {
      chosen.push(candidate);
      best = outcome;
    }
  }

  const isChosen = (candidate: Thrown) => chosen.some((member) => member.switch === candidate.switch);
  return { thrown: chosen, clashing: clashing.filter((candidate) => !isChosen(candidate)) };
}

/** Undefined if the switch cannot be added. */
async function runWithAddition(
  rehearsal: Rehearsal,
  chosen: readonly Thrown[],
  addition: Thrown,
): Promise<TrialOutcome | undefined> {
  // `set` is the key that a switch changes, which can have only one value at a time.
  if (chosen.some((member) => member.switch.set === addition.switch.set)) return undefined;
  return rehearsal.run(...chosen, addition);
}

function isPureGain(before: TrialOutcome, after: TrialOutcome): boolean {
  const { does, spoiled } = effectOf(before, after);
  return does === "helps" && spoiled.length === 0;
}

const atEachDisturbance = ({ disturbances }: Rehearsal, candidates: readonly Thrown[]): Thrown[] =>
  candidates.flatMap((candidate) => disturbances.map((times) => ({ switch: candidate.switch, ...times })));
