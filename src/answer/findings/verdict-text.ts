import { listText } from "../../result/listed.ts";
import type { Comparison } from "./comparison.ts";

const quoted = (ids: readonly string[], most?: number, word?: "or"): string =>
  listText(
    ids.map((id) => `“${id}”`),
    most,
    word,
  );

/** An id may be any word, so it never stands bare in a sentence: the goal “up”, the goals “up” and “fast”. */
export const goalsText = (ids: readonly string[], most?: number, word?: "or"): string =>
  `the goal${ids.length === 1 ? "" : "s"} ${quoted(ids, most, word)}`;

/** Verbs for goals that a change meets clearly, for those that its run would call undecided, and for those that other seeds miss or leave open. */
const VERBS = {
  remedy: {
    clear: "meets *",
    close: "probably meets *",
    unconfirmed: "meets * in this run, but not in every run",
    open: "meets * in this run, but another run gives no verdict",
  },
  cause: {
    clear: "would have met *",
    close: "would probably have met *",
    unconfirmed: "would have met * in this run, but not in every run",
    open: "would have met * in this run, but another run gives no verdict",
  },
};

/** The goals that a change meets, by how sure that is. */
export function byCertainty(goals: readonly string[], { closeGoals, unconfirmedGoals = [] }: Comparison) {
  const confirmed = goals.filter((goal) => !unconfirmedGoals.includes(goal));
  return {
    clear: confirmed.filter((goal) => !closeGoals.includes(goal)),
    close: confirmed.filter((goal) => closeGoals.includes(goal)),
    unconfirmed: goals.filter((goal) => unconfirmedGoals.includes(goal)),
  };
}

/** What a change does for goals, after a subject: "meets the goal “up”, but still misses “fast”". Empty without goals. */
export function verdictText(
  of: keyof typeof VERBS,
  comparison: Comparison,
  met: readonly string[],
  missed: readonly string[] = [],
  undecided: readonly string[] = [],
  broken: readonly string[] = [],
): string {
  const { clear, close, unconfirmed } = byCertainty(met, comparison);
  const verbs = VERBS[of];
  const { probablyMissed = [], openGoals = [] } = comparison;
  const clauses = (
    [
      [verbs.clear, clear],
      [verbs.close, close],
      [verbs.unconfirmed, unconfirmed.filter((id) => !openGoals.includes(id))],
      [verbs.open, unconfirmed.filter((id) => openGoals.includes(id))],
      ["still misses *", missed],
      ["probably misses *", undecided.filter((id) => probablyMissed.includes(id))],
      ["may still miss *", undecided.filter((id) => !probablyMissed.includes(id))],
      ["newly misses *", broken],
    ] as const
  )
    .filter(([, ids]) => ids.length > 0)
    .map(([verb, ids], i) => verb.replace("*", () => (i === 0 ? goalsText(ids) : quoted(ids))));
  const good = [clear, close, unconfirmed].filter(({ length }) => length > 0).length;
  // A sentence takes two clauses at most, and only if these have no comma of their own.
  return clauses.join(
    clauses.length > 2 || unconfirmed.length > 0 ? ". It " : good === 1 ? ", but " : ", and ",
  );
}

/** Why these goals have no verdict, for a sentence that has named them. The name of a single goal is not repeated. */
export const reasonText = ([only, ...others]: readonly string[], why = ""): string =>
  others.length === 0 ? why.replace(`“${only}” is`, "it is") : why;

/** Whether a reason for a missing verdict begins with this goal. */
export const isAboutGoal = (why: string | undefined, id: string): boolean =>
  why?.startsWith(`“${id}”`) === true;
