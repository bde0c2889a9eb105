import { range } from "d3-array";
import type { Json, Simulate } from "./reader/figures.ts";

/** Number of seeds that no search has seen. */
const SEEDS = 10;

const GOALS = "((?:“[^”]+”(?:, | and )?)+)";
/** The words for goals that a change meets, at least probably. Other words limit a verdict to one run. */
const MET = new RegExp(
  `(?:have met|meets) (?:the goals? )?${GOALS}(?![^.]* in this run)|the goals? ${GOALS} would (?:probably )?have been met|(?<!In one of them, )(“[^”]+”) is met if users retry`,
  "g",
);

/** Goals that a cause or a fix is said to meet, although most runs with new seeds miss them. */
export async function missedWithNewSeeds(own: Json, simulate: Simulate): Promise<string[]> {
  const wrong: string[] = [];
  for (const { text, set } of own.findings ?? []) {
    if (set === undefined) continue;
    const lists = [...text.matchAll(MET)]
      .map(([, after, before, withRetries]) => after ?? before ?? withRetries)
      .join();
    const met = (own.goals ?? []).map(({ id }) => id).filter((id) => lists.includes(`“${id}”`));
    const missed: string[] = [];
    for (const n of range(met.length === 0 ? 0 : SEEDS)) {
      const { goals = [] } = await simulate(set, { seed: `new/${n}`, k: own.scale.k });
      for (const { id, value, min, max } of goals)
        if (value !== null && (value < (min ?? value) || value > (max ?? value))) missed.push(id);
    }
    for (const id of met) {
      const runs = missed.filter((one) => one === id).length;
      if (2 * runs > SEEDS) wrong.push(`${text} But ${runs} of ${SEEDS} new seeds miss “${id}”.`);
    }
  }
  return wrong;
}
