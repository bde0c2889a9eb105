import type { Held, Tested } from "../../findings/run/limit-text.ts";
import type { Tried } from "../../result/ask/asked.ts";
import type { CountByName } from "../../result/schema/people.ts";
import type { GoalState } from "./budgets.ts";
import type { TrialOutcome } from "./outcome.ts";

export interface Try extends Pick<Tried, "leftOut" | "enlarged" | "isIntermediate"> {
  readonly what: string;
  readonly outcome: TrialOutcome;
  /** Indexes in the result's `incidents` of the faults that were left out. */
  readonly without?: readonly number[];
}

/** The released format calls a borderline budget `edge`. */
const storedState = (state: GoalState) => (state === "borderline" ? "edge" : state);

/** A trial as the answer's document records it. */
export function trialRecord(
  { what, outcome, without = [], leftOut, enlarged, isIntermediate }: Try,
  commandOf: (set: readonly string[]) => string,
): Tried {
  const { trial, replications, readings } = outcome;
  // A queue that still grows misses a goal here, but leaves it undecided in a single run.
  const isUndecidedInRun = (goal: string) =>
    trial.overrides.length > 0 && !outcome.missedInRun.includes(goal);
  const closeGoals = [...outcome.closeGoals, ...outcome.goalsThatAre("missed").filter(isUndecidedInRun)];
  const set = [...trial.overrides];
  return {
    what,
    set,
    ...(without.length === 0 ? {} : { without: [...without] }),
    ...(leftOut && enlarged && { leftOut, enlarged }),
    ...(isIntermediate && { isIntermediate }),
    k: trial.k,
    seeds: replications.map(({ seed }) => seed),
    goals: Object.fromEntries([...readings.keys()].map((id) => [id, storedState(outcome.stateOf(id))])),
    ...(closeGoals.length > 0 && { closeGoals }),
    people: {
      asked: meansOf(outcome, "asked"),
      unanswered: meansOf(outcome, "unanswered", "asked"),
      waited: meansOf(outcome, "waited"),
      late: meansOf(outcome, "late"),
    },
    bySeed: outcome.peopleBySeed,
    evidence: outcome.evidence,
    command: commandOf(set),
  };
}

/** @param namedAs the count whose names it has. Runs leave out a count of 0 */
function meansOf(outcome: TrialOutcome, kind: CountByName, namedAs = kind): Record<string, number> {
  const names = new Set(outcome.replications.flatMap(({ people }) => Object.keys(people?.[namedAs] ?? {})));
  return Object.fromEntries([...names].map((name) => [name, Math.round(outcome.affectedCount(kind, name))]));
}

/** The goals that a value decides, by default all that its runs did not meet. */
export const testedAt = (at: string, outcome: TrialOutcome, goals?: readonly string[]): Tested => {
  // A single run cannot decide a goal that is close to its limit.
  const stateOf = (goal: string) =>
    outcome.replications.length === 1 && outcome.isClose(goal) ? "borderline" : outcome.stateOf(goal);
  const having = (state: GoalState) =>
    [...outcome.readings.keys()].filter(
      (goal) => stateOf(goal) === state && (goals?.includes(goal) ?? state !== "kept"),
    );
  const missed = having("missed");
  const undecided = having("borderline");
  // A goal counts as missed if a longer run would miss it.
  const unmet = [...missed, ...undecided];
  const why =
    unmet.length > 0 && !unmet.some((goal) => outcome.missedInRun.includes(goal)) && outcome.unsettled;
  return { at, missed, met: having("kept"), undecided, ...(why && { why }) };
};

/** The goals that all these outcomes meet, except those that a search has left out. */
export function heldAt(at: string, outcomes: readonly TrialOutcome[], leftOut: readonly string[] = []): Held {
  const all = [...new Set(outcomes.flatMap(({ readings }) => [...readings.keys()]))];
  const isMet = (goal: string) =>
    !leftOut.includes(goal) && outcomes.every((outcome) => outcome.stateOf(goal) === "kept");
  return { at, met: all.filter(isMet), others: all.filter((goal) => !isMet(goal)) };
}
