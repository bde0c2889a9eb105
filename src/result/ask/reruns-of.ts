import type { OtherSeed } from "../schema/people.ts";
import type { Rerun } from "../schema/reruns.ts";
import type { Tried } from "./asked.ts";
import { suspectsText } from "./suspects-text.ts";

/** The runs of a `why` answer as reruns of a result, from which the report derives causes. */
export function rerunsOf(tries: readonly Tried[]): Rerun[] {
  // Runs that ended early have no counts, so seeds can be told apart only if none did.
  const own = tries.find(({ set, seeds, bySeed }) => set.length === 0 && bySeed.length === seeds.length);
  return tries.map((tried): Rerun => {
    const { set, without = [], leftOut = [], enlarged = [], evidence, goals, closeGoals } = tried;
    const goalsIn = (...states: string[]) =>
      Object.keys(goals).filter((id) => states.includes(goals[id] ?? ""));
    const isMore = set.some((change) => !/^faults\..+\.off=true$/.test(change));
    const others = otherSeedsOf(tried, own?.k === tried.k && set.length > 0 ? own : undefined);
    return {
      set,
      without,
      leftOut,
      enlarged,
      ...(isMore && { what: suspectsText({ leftOut, enlarged }) }),
      missed: goalsIn("missed"),
      onEdge: goalsIn("edge", "unseen"),
      evidence,
      ...(closeGoals && { closeGoals }),
      ...(others.length > 0 && { others }),
    };
  });
}

const otherSeedsOf = ({ seeds, bySeed }: Tried, unchangedRuns: Tried | undefined): OtherSeed[] =>
  bySeed.slice(1).map((counts, i) => {
    const seed = seeds[i + 1];
    const unchanged = unchangedRuns?.bySeed[i + 1];
    return seed === undefined || unchanged === undefined ? counts : { ...counts, seed, unchanged };
  });
