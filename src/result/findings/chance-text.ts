import { type Key, msg, type Sentence, sumAt, withText } from "../message.ts";
import type { Result } from "../result.ts";
import type { FindingOf } from "./finding.ts";
import { goalsText } from "./verdict-text.ts";

/** "6 of 20 runs", of a result with `missedByChance`, or of its cure at this path. */
export function unluckyRunsText(result: Result, ...path: Key[]): Sentence {
  const runs = (name: string) => withText(sumAt(result, ...path, "missedByChance", name), String);
  return msg`${runs("runs")} of ${runs("of")} runs`;
}

/** The goals that other seeds miss, although the run itself does not. */
export function chanceText(result: Result): Sentence {
  const { goals = [], seed = "", runs, of } = result.missedByChance ?? {};
  const which = { name: goalsText(goals, undefined, "or") };
  if (runs === of)
    return msg`More runs give a verdict: the scenario misses ${which} in ${unluckyRunsText(result)}. To see the causes, use ${{ name: `--seed=${seed}` }}.`;
  return msg`Chance decides: the scenario misses ${which} in ${unluckyRunsText(result)}. To see such a run and its causes, use ${{ name: `--seed=${seed}` }}.`;
}

/** How often the cure at this index misses goals that it meets with the run's seed; undefined if it never does. */
export function chanceOfCure(result: Result, at: number): FindingOf<"remedy">["chance"] {
  const { missedByChance: { goals } = {}, unconfirmedGoals = [], alsoUnchanged } = result.cures?.[at] ?? {};
  if (goals === undefined) return undefined;
  const which = { name: goalsText(goals, undefined, "or") };
  // The sentence before it would seem to be about the same goal.
  const isSecond = unconfirmedGoals.some((goal) => !goals.includes(goal));
  // Without this sentence, the change would seem to endanger a goal that the run shows as met.
  const unchanged =
    alsoUnchanged === undefined
      ? []
      : msg` The unchanged system can miss ${{ name: goalsText(alsoUnchanged) }}, too.`;
  return {
    goals,
    text: msg`Chance decides${isSecond ? " another goal, too" : ""}: with this change, ${unluckyRunsText(result, "cures", at)} missed ${which}.${unchanged}`,
  };
}
