/** Reads the first sentences of `hongbao compare` back, and runs both sides with new seeds. */
import { type Changes, goalsIn, goalsOf, NEW_SEEDS, type Runs, verdictOn } from "./answer-runs.ts";
import { type Json, lostOf, offeredOf } from "./figures.ts";

/** A share of unanswered requests is clearly higher if it exceeds the other by this much, and by half. */
const CLEARLY = 0.02;

const lostShare = (run: Json): number => lostOf(run) / offeredOf(run);

/** The ways in which users clearly fare worse in one run than in another. */
const harmsIn = (run: Json, other: Json): string[] => [
  ...(lostShare(run) > Math.max(CLEARLY + lostShare(other), 1.5 * lostShare(other))
    ? ["more requests go unanswered"]
    : []),
  ...goalsOf(run).flatMap((goal) =>
    verdictOn(run, goal) === false && verdictOn(other, goal) === true ? `${goal} is missed` : [],
  ),
];

/** What is wrong with the verdict on a change: a harm or a gain that every new seed shows, and that no sentence mentions. */
export async function falseComparisons(
  { own, simulate }: Runs,
  change: Changes,
  lines: readonly string[],
): Promise<string[]> {
  const pairs: [Json, Json][] = [];
  for (const seed of NEW_SEEDS) {
    const other = { seed, k: own.scale.k };
    pairs.push([await simulate([], other), await simulate(change, other)]);
  }
  const always = (found: readonly string[][]) =>
    found.reduce((all, one) => all.filter((harm) => one.includes(harm)));
  const seen = {
    worse: always(pairs.map(([a, b]) => harmsIn(b, a))),
    better: always(pairs.map(([a, b]) => harmsIn(a, b))),
  };
  const text = lines.join(" ");
  const met = lines.flatMap((line) => {
    const [, both, goals = ""] =
      /^(?:(Both A and )|Only )?B miss(?:es)? (budgets? .+?)(?:, and A may, too)?\.$/.exec(line) ?? [];
    return (both ? ([0, 1] as const) : ([1] as const)).flatMap((side) =>
      goalsIn(goals)
        .filter((goal) => pairs.every((pair) => verdictOn(pair[side], goal) === true))
        .map((goal) => `${line} (${"AB"[side]} meets ${goal})`),
    );
  });
  if (met.length > 0) return met;
  if (text.startsWith("The differences may be chance")) return [];
  return Object.entries(seen).flatMap(([way, [harm]]) =>
    harm === undefined ||
    (new RegExp(`${way === "worse" ? "B" : "A"} (may miss|misses)`).test(text) &&
      text.includes(`“${harm.split(" ")[0]}”`)) ||
    new RegExp(`\\b${way}\\b`, "i").test(text)
      ? []
      : `${text} (B is ${way}: with ${way === "worse" ? "B" : "A"}, ${harm})`,
  );
}
