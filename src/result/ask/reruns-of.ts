import type { Result } from "../result.ts";
import type { People } from "../schema/people.ts";
import type { Rerun } from "../schema/reruns.ts";
import { hasPackets } from "../steps.ts";
import type { AskResult } from "./asked.ts";
import { suspectsText } from "./suspects-text.ts";

/** The runs of a `why` answer as reruns of a result, from which the report derives causes. */
export function rerunsOf({ tries }: Pick<AskResult, "tries">, result: Result): Rerun[] {
  // Of the gala's queues, only late payments affect users.
  const relevant = (people: People): People =>
    hasPackets(result) ? { ...people, late: { wallet: people.late.wallet ?? 0 } } : people;
  // Runs that ended early have no counts, so seeds can be told apart only if none did.
  const own = tries.find(({ set, seeds, bySeed }) => set.length === 0 && bySeed?.length === seeds.length);
  return tries.map(
    ({
      what,
      set,
      without = [],
      leftOut,
      enlarged,
      evidence,
      k,
      seeds,
      goals,
      closeGoals,
      people,
      bySeed = [people],
    }): Rerun => {
      const goalsIn = (...states: string[]) =>
        Object.keys(goals).filter((id) => states.includes(goals[id] ?? ""));
      const isMore = set.some((change) => !/^faults\..+\.off=true$/.test(change));
      const [first = people, ...rest] = bySeed.map(relevant);
      const others = rest.map((counts, i) => {
        const seed = seeds[i + 1];
        const unchanged = own?.k === k && set.length > 0 ? own.bySeed?.[i + 1] : undefined;
        return seed === undefined || unchanged === undefined
          ? counts
          : { ...counts, seed, unchanged: relevant(unchanged) };
      });
      return {
        set,
        without,
        k,
        ...first,
        ...(isMore ? { what: leftOut && enlarged ? suspectsText({ leftOut, enlarged }) : what } : {}),
        missed: goalsIn("missed"),
        onEdge: goalsIn("edge", "unseen"),
        ...(leftOut && enlarged && { leftOut, enlarged }),
        ...(evidence && { evidence }),
        ...(closeGoals && { closeGoals }),
        ...(others.length > 0 && { others }),
      };
    },
  );
}
