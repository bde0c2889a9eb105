import { msg, type Sentence, sumAt, withText } from "../message.ts";
import type { Result } from "../result.ts";
import { goalsText } from "./verdict-text.ts";

/** "6 of 20 runs", of a result with `missedByChance`. */
export function unluckyRunsText(result: Result): Sentence {
  const runs = (name: string) => withText(sumAt(result, "missedByChance", name), String);
  return msg`${runs("runs")} of ${runs("of")} runs`;
}

/** The goals that other seeds miss, although the run itself does not. */
export function chanceText(result: Result): Sentence {
  const { goals = [], seed = "" } = result.missedByChance ?? {};
  const which = { name: goalsText(goals, undefined, "or") };
  return msg`Chance decides: the scenario misses ${which} in ${unluckyRunsText(result)}. To see such a run, use ${{ name: `--seed=${seed}` }}.`;
}
